package stage

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
)

// marks is the table of the marks that a legend explains, in all views. A look has no other meaning anywhere. The
// caption of a view explains the colours of its records.
var marks = [frame.Looks]struct {
	form    frame.Form
	meaning string
}{
	frame.LookWaiting:     {frame.FormBox, texts.Say("not processed")},
	frame.LookEarlier:     {frame.FormBox, texts.Say("read earlier")},
	frame.LookTwice:       {frame.FormBox, texts.Say("processed twice")},
	frame.LookMissed:      {frame.FormBox, texts.Say("never processed")},
	frame.LookNoRecord:    {frame.FormBox, texts.Say("no record")},
	frame.LookCommitted:   {frame.FormPointer, texts.Say("committed offset")},
	frame.LookBusy:        {frame.FormBox, texts.Say("does not poll")},
	frame.LookNoReader:    {frame.FormBox, texts.Say("nobody reads")},
	frame.LookLag:         {frame.FormBox, texts.Say("records that wait")},
	frame.LookPale:        {frame.FormBox, texts.Say("processed")},
	frame.LookTombstone:   {frame.FormBox, texts.Say("tombstone")},
	frame.LookUnreadable:  {frame.FormBox, texts.Say("not readable yet")},
	frame.LookOffline:     {frame.FormBox, texts.Say("out of reach")},
	frame.LookDiverged:    {frame.FormBox, texts.Say("not in the leader's log")},
	frame.LookLost:        {frame.FormBox, texts.Say("lost")},
	frame.LookWatermark:   {frame.FormPointer, texts.Say("high watermark")},
	frame.LookPosition:    {frame.FormDiamond, texts.Say("position")},
	frame.LookUncommitted: {frame.FormLine, texts.Say("not committed")},
	frame.LookTaken:       {frame.FormLine, texts.Say("taken")},
	frame.LookLeader:      {frame.FormBox, texts.Say("partition leader")},
	frame.LookReply:       {frame.FormFlight, texts.Say("reply (✕: error)")},
}

// explain adds marks to the legend. A view calls it for the marks that come and go, so that its legend stands still.
func (c Canvas) explain(looks ...frame.Look) {
	for _, look := range looks {
		if m := marks[look]; m.meaning != "" && !lists.Has(c.Legend, func(s frame.Shape) bool { return s.Look == look }) {
			c.Legend = append(c.Legend, sample(look))
		}
	}
}

// sample returns the entry of a mark in the legend. Its shape fits into 20 by 16 pixels.
func sample(look frame.Look) frame.Shape {
	s := frame.Shape{Form: marks[look].form, Look: look, Text: marks[look].meaning, Color: 1, X: 10, Y: 8, H: 11}
	switch {
	case look == frame.LookWatermark:
		s.Y, s.H = 12, -8
	case look == frame.LookCommitted:
		s.Y, s.H, s.Color = 4, 8, 0
	case s.Form == frame.FormBox:
		s.X, s.Y, s.W, s.H = 2, 2, 16, 12
	case s.Form == frame.FormLine:
		s.X, s.W, s.H = 1, 18, 0
	case s.Form == frame.FormFlight:
		s.H = 0
	}
	if look == frame.LookTwice {
		s.Under = 2
	}
	return s
}

// reword replaces the meaning of a mark in the legend, where Partita knows less than the mark usually says.
func (c Canvas) reword(look frame.Look, meaning string) {
	if entry := c.legendEntry(look); entry != nil {
		entry.Text = meaning
	}
}

// legendEntry returns the entry of a mark in the legend, or nil if it has none.
func (c Canvas) legendEntry(look frame.Look) *frame.Shape {
	if i := slices.IndexFunc(c.Legend, func(s frame.Shape) bool { return s.Look == look }); i >= 0 {
		return &c.Legend[i]
	}
	return nil
}

// rangeMark returns the look of the bar below a range of records, and its label. The result ofGroup is false if the
// range is a property of the log itself.
func rangeMark(f *frame.Frame, r *frame.Range) (look frame.Look, label string, ofGroup bool) {
	switch n := int64(r.Count); r.Kind {
	case frame.RangeOpen:
		return frame.LookPending, texts.Say("open transaction"), false
	case frame.RangeCommitted:
		return frame.LookSettled, texts.Say("committed"), false
	case frame.RangeAborted:
		return frame.LookHarm, texts.Say("aborted"), false
	case frame.RangeLost:
		return frame.LookHarm, texts.Say("{0} lost here", number(r.End-r.First)), false
	case frame.RangeUnread:
		return frame.LookHarm, texts.Say("{0} deleted unread", number(r.End-r.First)), false
	case frame.RangeDuplicated:
		return frame.LookHarm, texts.Say("written twice"), false
	case frame.RangeReordered:
		return frame.LookHarm, texts.Say("written out of order"), false
	case frame.RangeAcquired:
		if members := f.Groups[r.Group].Members; n < 2 && r.Member >= 0 && int(r.Member) < len(members) {
			return frame.LookTaken, members[r.Member].Name, true
		}
		return frame.LookTaken, texts.Say("in hand, delivery {0}", number(n)), true
	case frame.RangeAvailable:
		return frame.LookPending, texts.Say("to be delivered again"), true
	case frame.RangeAcknowledged:
		return frame.LookSettled, texts.Say("acknowledged"), true
	case frame.RangeArchived:
		return frame.LookHarm, texts.Say("archived"), true
	case frame.RangeArchiving:
		return frame.LookPending, texts.Say("dead letter under way"), true
	case frame.RangeGivenUp:
		return frame.LookHarm, texts.Say("no dead letter"), true
	case frame.RangeRepeated:
		if n > 2 {
			return frame.LookTwice, texts.Say("processed {0} times", number(n)), true
		}
		return frame.LookTwice, texts.Say("processed twice"), true
	case frame.RangeMissed:
		return frame.LookMissed, texts.Say("never processed"), true
	case frame.RangeSkipped:
		return frame.LookMissed, texts.Say("skipped"), true
	case frame.RangeBeforeStart:
		return frame.LookSettled, texts.Say("before the group began"), true
	case frame.RangeFailed:
		return frame.LookHarm, texts.Count(n, "failed {0} time", "failed {0} times"), true
	case frame.RangeHandedOver:
		if n < 0 || int(n) >= len(f.Topics) {
			return frame.LookPending, texts.Say("to another topic"), true
		}
		return frame.LookPending, texts.Say("to {0}", f.Topics[n].Name), true
	}
	return frame.LookHarm, texts.Say("after a newer one"), true // RangeOvertaken
}

// isHarm reports whether a range's bar shows a fault.
func isHarm(look frame.Look) bool {
	return look == frame.LookHarm || look == frame.LookTwice || look == frame.LookMissed
}

// lostEnd returns the offset after the last lost record, or the log end offset if that is greater.
func lostEnd(log *frame.Log) int64 {
	end := log.LEO
	for _, r := range log.Ranges {
		if r.Kind == frame.RangeLost {
			end = max(end, r.End)
		}
	}
	return end
}

// cellLook returns the look of a record that no group has processed, and the text of an offset without a record.
func cellLook(log *frame.Log, offset int64, cell uint32) (look frame.Look, text string) {
	switch {
	case cell&frame.CellGap != 0:
		return frame.LookNoRecord, "–"
	case cell&frame.CellCommit != 0:
		return frame.LookNoRecord, "✓"
	case cell&frame.CellAbort != 0:
		return frame.LookNoRecord, "✕"
	case log.HW >= 0 && offset >= log.HW:
		return frame.LookUnreadable, ""
	case cell&frame.CellTombstone != 0:
		return frame.LookTombstone, ""
	}
	return frame.LookKeyed, ""
}

// cellAt returns the cell of an offset, and its whole key if the frame has it. An unknown record has no key.
func cellAt(log *frame.Log, offset int64) (cell uint32, word string) {
	i := offset - log.First
	if i < 0 || i >= int64(len(log.Cells)) {
		return 0, ""
	}
	if len(log.Words) > 0 {
		word = log.Words[i]
	}
	return log.Cells[i], word
}
