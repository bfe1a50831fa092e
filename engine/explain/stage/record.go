package stage

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
)

// A record is one box, in two sizes, in both views. Its colour means only the consumer that processed it.

// Sizes of boxes, in CSS pixels.
const (
	boxGap         = 3
	digitWidth     = 8
	minDigits      = 3  // for which a small box has room
	smallPadding   = 15 // a small box's pitch, without its digits
	minLargeHeight = 38
	minLargePitch  = 44
	offsetsHeight  = 16 // the offsets above large boxes
)

// maxLostShown is the number of lost records that a row shows behind the end of its log.
const maxLostShown = 4

// smallPitch returns the distance between small boxes whose offsets are below end.
func smallPitch(end int64) int32 {
	return int32(max(minDigits, len(number(end))))*digitWidth + smallPadding
}

// inRange reports whether a range of one of some kinds has an offset. A range of another group does not count.
func (r *row) inRange(offset int64, kinds ...frame.RangeKind) bool {
	for i := 0; i < len(r.log.Ranges) && !r.scene.past; i++ {
		x := &r.log.Ranges[i]
		if offset >= x.First && offset < x.End && lists.Has(kinds, func(k frame.RangeKind) bool { return k == x.Kind }) &&
			(!isOfGroup(x.Kind) || int(x.Group) == r.scene.index) {
			return true
		}
	}
	return false
}

// lookOf returns the look of an offset, the colour of its last reader, and the colour of the reader before.
func (r *row) lookOf(offset int64, cell *frame.Cell) (look frame.Look, color, under uint8) {
	switch {
	case offset >= r.end || offset < r.log.LogStart && r.inRange(offset, frame.RangeUnread):
		return frame.LookLost, 0, 0
	case offset < r.log.LogStart || cell.Kind == frame.CellGap:
		return frame.LookRemoved, 0, 0
	case !cell.IsRecord():
		return frame.LookMarker, 0, 0
	}
	if name := r.workerOf(offset); name != "" {
		return frame.LookWorking, r.scene.history.ColorOf(name), 0
	}
	for _, run := range r.runs {
		if offset >= run.first && offset < run.end {
			color, under = run.color, color
		}
	}
	switch h := r.handover; {
	case under != 0 || r.inRange(offset, frame.RangeRepeated):
		return frame.LookTwice, color, under
	case color != 0:
		return frame.LookProcessed, color, 0
	case r.inRange(offset, frame.RangeMissed, frame.RangeSkipped), h != nil && offset < int64(h.Offset) && offset >= int64(h.Offset)-h.Missed:
		return frame.LookMissed, 0, 0
	case !r.scene.past && r.log.Leader >= 0 && r.log.HW >= 0 && offset >= r.log.HW:
		return frame.LookUnreadable, 0, 0
	case r.isEarlier(offset):
		return frame.LookEarlier, 0, 0
	}
	return frame.LookWaiting, 0, 0
}

// workerOf returns the name of the consumer that processes a record right now, or "".
func (r *row) workerOf(offset int64) string {
	for i := 0; r.mark != nil && i < len(r.mark.Work); i++ {
		if r.mark.Work[i].Offset == offset {
			return r.mark.Work[i].Name
		}
	}
	return ""
}

// isEarlier reports whether the group has passed a record, although no run says who has read it.
func (r *row) isEarlier(offset int64) bool {
	if r.inRange(offset, frame.RangeAborted, frame.RangeBeforeStart, frame.RangeHandedOver, frame.RangeArchived, frame.RangeGivenUp) {
		return false
	}
	beforeRuns := !lists.Has(r.runs, func(run processed) bool { return run.first <= offset })
	return offset < r.committed && (r.scene.polled || beforeRuns) || beforeRuns && len(r.runs) > 1 && !r.scene.isShare()
}

// cellsOf returns the cells of the offsets from first up to end. It reads those that the frame does not have.
func (l *layout) cellsOf(log *frame.Log, first, end int64) []frame.Cell {
	cells := make([]frame.Cell, max(0, end-first))
	if max(first, log.LogStart) < log.First && l.ReadCells != nil {
		return l.ReadCells(log, first, len(cells))
	}
	for o := max(first, log.First); o < min(end, log.First+int64(len(log.Cells))); o++ {
		cells[o-first] = log.Cells[o-log.First]
	}
	return cells
}

// addRecord adds the box of an offset, and its outline if it is the user's record or has the chosen key.
func (l *layout) addRecord(s *strip, r *row, offset int64, cell *frame.Cell, look frame.Look, color, under uint8) {
	at, form := s.box(offset), frame.FormBox
	if s.large {
		form = frame.FormRecord
		s.addOffset(offset)
	}
	box := s.add("", form, look, at)
	box.Offset, box.Color, box.Under = offset, color, under
	switch {
	case look == frame.LookRemoved:
		box.Text = "–"
	case look == frame.LookLost:
		box.Text = " "
	case r.scene.past && cell.IsRecord(): // a replay from a link has no keys, and must look the same
	case s.large:
		setRecordTexts(box, cell, at.W, valueFont(at))
	default:
		box.Key, box.Text = cell.Key, [...]string{frame.CellTombstone: "∅", frame.CellCommit: "✓", frame.CellAbort: "✕", frame.CellPassed: "–"}[cell.Kind]
	}
	if r.scene.past {
		return
	}
	if own, ok := ownOffset(l.Frame, r.log); ok && own == offset || l.hasChosenKey(cell) {
		s.add("outline "+number(offset), frame.FormBox, frame.LookOutline, at)
	}
}

func (l *layout) hasChosenKey(cell *frame.Cell) bool {
	return cell.Key != "" && cell.Key == frame.CellText([]byte(l.Frame.Picture.Key))
}

// valueFont returns the size of a short value in a large box.
func valueFont(box Rect) int32 { return max(SmallFont, min(box.H*34/100, box.W*10/30)) }

// KeyFont returns the size of the key above a value of the given size.
func KeyFont(value int32) int32 { return max(SmallFont, value*7/10) }

// setRecordTexts gives a large box its key and its value. A long value gets a smaller font.
func setRecordTexts(box *frame.Shape, cell *frame.Cell, width, font int32) {
	key, value := cell.Key, cell.Value
	switch cell.Kind {
	case frame.CellUnknown:
		value = "?"
	case frame.CellPassed:
		value = "–"
	case frame.CellTombstone:
		value = "∅"
	case frame.CellCommit:
		key, value = "commit", "✓"
	case frame.CellAbort:
		key, value = "abort", "✕"
	}
	width -= 4
	box.Size = max(SmallFont, min(font, (width-5)*10/max(1, monoTenths(value))))
	box.Key, box.Text = shorten(key, KeyFont(font), width), shorten(value, box.Size, width)
	if !cell.IsRecord() && box.Key != key {
		box.Key = "" // Only a user's text can end in an ellipsis.
	}
	if value == "" {
		box.Text = " " // without a text, a box shows its offset
	}
}

// ownOffset returns the offset of the record that the user has just sent, if it is in this log of the frame.
func ownOffset(f *frame.Frame, log *frame.Log) (offset int64, ok bool) {
	if len(f.Answers) == 0 {
		return 0, false
	}
	return f.Answers[0].Offset, &f.Logs[f.Answers[0].Log] == log
}

// lostEnd returns the offset after the last lost record that a row shows, or the log end offset if that is greater.
func lostEnd(log *frame.Log) int64 {
	end := log.LEO
	for _, r := range log.Ranges {
		if r.Kind == frame.RangeLost {
			end = max(end, r.End)
		}
	}
	return min(end, log.LEO+maxLostShown)
}

// isOfGroup reports whether a kind of range is about one group, and not about the log itself.
func isOfGroup(kind frame.RangeKind) bool {
	switch kind {
	case frame.RangeOpen, frame.RangeCommitted, frame.RangeAborted, frame.RangeLost, frame.RangeUnread, frame.RangeDuplicated, frame.RangeReordered:
		return false
	}
	return true
}

// rangeMark returns the look of the bar below a range of records, and its label.
func rangeMark(f *frame.Frame, r *frame.Range) (look frame.Look, label string) {
	switch n := int64(r.Count); r.Kind {
	case frame.RangeOpen:
		return frame.LookPending, texts.Say("open transaction")
	case frame.RangeCommitted:
		return frame.LookSettled, texts.Say("committed transaction")
	case frame.RangeAborted:
		return frame.LookHarm, texts.Say("aborted")
	case frame.RangeLost:
		return frame.LookHarm, texts.Say("{0} lost here", number(r.End-r.First))
	case frame.RangeUnread:
		return frame.LookHarm, texts.Say("{0} deleted unread", number(r.End-r.First))
	case frame.RangeDuplicated:
		return frame.LookHarm, texts.Say("written twice")
	case frame.RangeReordered:
		return frame.LookHarm, texts.Say("written out of order")
	case frame.RangeAcquired:
		if members := f.Groups[r.Group].Members; n < 2 && r.Member >= 0 && int(r.Member) < len(members) {
			return frame.LookTaken, members[r.Member].Name
		}
		return frame.LookTaken, texts.Say("in hand, delivery {0}", number(n))
	case frame.RangeAvailable:
		return frame.LookPending, texts.Say("to be delivered again")
	case frame.RangeAcknowledged:
		return frame.LookSettled, texts.Say("acknowledged")
	case frame.RangeArchived:
		return frame.LookHarm, texts.Say("archived")
	case frame.RangeArchiving:
		return frame.LookPending, texts.Say("dead letter under way")
	case frame.RangeGivenUp:
		return frame.LookHarm, texts.Say("no dead letter")
	case frame.RangeRepeated:
		if g := &f.Groups[r.Group]; g.Effects > 0 && g.Repeats == 0 {
			return frame.LookSettled, texts.Say("read twice, done once")
		}
		if n > 2 {
			return frame.LookHarm, texts.Say("processed {0} times", number(n))
		}
		return frame.LookHarm, texts.Say("processed twice")
	case frame.RangeMissed:
		return frame.LookHarm, texts.Say("never processed")
	case frame.RangeSkipped:
		return frame.LookHarm, texts.Say("skipped")
	case frame.RangeBeforeStart:
		return frame.LookSettled, texts.Say("before the group began")
	case frame.RangeFailed:
		return frame.LookHarm, texts.Count(n, "failed {0} time", "failed {0} times")
	case frame.RangeHandedOver:
		if n < 0 || int(n) >= len(f.Topics) {
			return frame.LookPending, texts.Say("to another topic")
		}
		return frame.LookPending, texts.Say("to {0}", f.Topics[n].Name)
	}
	return frame.LookHarm, texts.Say("after a newer one") // RangeOvertaken
}
