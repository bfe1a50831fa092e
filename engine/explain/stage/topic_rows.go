package stage

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/history"
	"partita/engine/sim/picture"
)

// drawHeading draws the name of a topic, and what it is.
func (t *topicView) drawHeading(topic *frame.Topic, at Rect) {
	size := min(20, at.H-8)
	name := Rect{at.X, at.Y, min(TextWidth(topic.Name, size), at.W), at.H}
	t.Text("topic "+topic.Name, frame.FormText, frame.LookStrong, at.X, at.middle()-1, name.W, topic.Name).Size = size
	count := texts.Count(int64(topic.Partitions), "{0} partition", "{0} partitions")
	kinds := []string{texts.Say("topic, {0}", count), texts.Say("topic")}
	if topic.Compacted {
		kinds = append([]string{texts.Say("compacted topic, {0}", count), texts.Say("compacted topic")}, kinds...)
	}
	if t.legend.H == 0 && t.parts.Has(picture.Legend) && t.hasClient() && !t.Polled { // the legend has had no room
		note := texts.Say("A real client's colour means “fetched”.")
		kinds = append([]string{texts.Say("{0}. {1}", kinds[0], note), note, texts.Say("real client: fetched")}, kinds...)
	}
	if t.plain {
		kinds = []string{texts.Say("a list that Kafka keeps")}
	}
	if !t.plain || len(t.partitions) == 1 {
		t.say("kind "+topic.Name, frame.FormText, frame.LookFaint, Rect{name.right() + 6, at.middle(), at.W - name.W - 6, 0}, 14, kinds...)
	}
	if !t.past && !t.plain {
		name.W = max(name.W, min(touchSize, at.W))
		t.inspect("topic "+topic.Name, "topics", about("topic", topic.Name), topic.Name, name)
	}
}

// drawRow draws a partition: its name, its records, and the place of the next record.
func (t *topicView) drawRow(p *partition) {
	t.Add("tray "+p.id, frame.FormBox, frame.LookTray, p.tray)
	t.drawPartitionName(p)
	pitch := t.pitch
	if !t.large {
		pitch = smallPitch(p.end)
	}
	at := Rect{p.tray.X + t.inset + 2, p.tray.Y + t.pad, 0, t.boxHeight}
	n := max(1, (p.tray.right()-at.X-8)/pitch)
	end := p.end + 1 // with the place of the next record
	if !t.past {
		end = max(end, lostEnd(p.log))
	}
	first := max(0, end-int64(n))
	if from, kept := t.oldRecords(p, first, n); kept > 0 {
		at.W = kept * pitch
		t.drawStrip(p, "old ", at, pitch, from)
		first += int64(kept) + 1
		t.Text("gap "+p.id, frame.FormCentered, frame.LookStrong, at.right()+pitch/2+2, at.middle(), pitch, counter(first-from-int64(kept))).Size = min(15, max(SmallFont, pitch/4))
		at.X, n = at.right()+pitch, n-kept-1
	}
	at.W = n * pitch
	t.drawStrip(p, "new ", at, pitch, first)
	for i := range p.strips {
		p.marks = append(p.marks, p.strips[i].wider(Rect{max(0, p.tray.X-6), p.top, p.tray.W + 6, min(p.bottom+2, t.Height) - p.top}))
	}
}

// counter returns the text for records that do not fit. It has at most four characters.
func counter(records int64) string {
	switch {
	case records >= 100_000_000:
		return "…"
	case records >= 1_000_000:
		return "+" + number(records/1_000_000) + "M"
	case records >= 100_000:
		return "+." + number(records/100_000) + "M"
	case records >= 1000:
		return "+" + number(records/1000) + "k"
	}
	return "+" + number(records)
}

// drawStrip draws consecutive records of a partition.
func (t *topicView) drawStrip(p *partition, name string, at Rect, pitch int32, first int64) {
	top := p.tray.Y
	if t.large {
		top -= offsetsHeight
	}
	slot := len(t.Shapes)
	isNewest := name == "new "
	if isNewest { // below the layer, so that a new record glides out of this place
		t.Add("next "+p.id, frame.FormBox, frame.LookNext, Rect{})
	}
	s := t.newStrip(name+p.id, p.logIndex, at, top, min(p.tray.bottom()+2, t.Height), pitch, first, t.large)
	t.Strips[len(t.Strips)-1].Bottom = p.bottom
	from, end := max(0, first-glidingOut), min(s.end, p.end)
	if !t.past {
		end = min(s.end, lostEnd(p.log))
	}
	cells := t.cellsOf(p.log, from, end)
	for o := from; o < end; o++ {
		look, color, under := p.lookOf(o, &cells[o-from])
		if !t.past || look != frame.LookRemoved {
			t.addRecord(&s, p.row, o, &cells[o-from], look, color, under)
		}
	}
	if p.strips = append(p.strips, s); isNewest {
		p.next = s.box(p.end)
		next := &t.Shapes[slot]
		next.X, next.Y, next.W, next.H, next.Size = p.next.X, p.next.Y, p.next.W, p.next.H, SmallFont
		if end <= p.end { // no lost record lies here
			next.Text = firstFitting(frame.LookNext, SmallFont, p.next.W, texts.Say("next"), "+")
		}
		if !t.past {
			next.About = aboutLog(t.Frame, "cell", p.log, number(p.end))
		}
	}
}

// drawPartitionName writes which partition a row is: in its tray, or above it together with its reader.
func (t *topicView) drawPartitionName(p *partition) {
	name, look := number(p.log.Partition), lineOrStrong(p.log.Problem != "")
	place, x, y := Rect{p.tray.X, p.tray.Y, t.inset, p.tray.H}, p.tray.X+8, p.tray.middle()
	switch {
	case t.readers == readersBelow:
		place = Rect{p.tray.X, p.top, p.tray.W * 2 / 5, touchSize}
		if !t.plain || len(t.partitions) > 1 {
			t.say("label "+p.id, frame.FormText, look, Rect{p.tray.X + 2, p.top + labelHeight/2, place.W, 0}, 14, texts.Say("partition {0}", name), name)
			t.drawReaderName(p, Rect{p.tray.right() - 2, p.top + labelHeight/2, p.tray.W - place.W - 4, 0})
		}
	case t.inset == 0:
	case t.inset < 70:
		t.Text("label "+p.id, frame.FormCentered, look, p.tray.X+t.inset/2+3, y, 0, name).Size = max(SmallFont, min(17, p.tray.H-4, 30/int32(len(name))))
	case t.large:
		t.small("word "+p.id, frame.FormText, frame.LookFaint, x+2, y-11, t.inset-8, texts.Say("partition"))
		t.Text("label "+p.id, frame.FormText, look, x+2, y+10, t.inset-8, name).Size = 19
	default:
		t.small("word "+p.id, frame.FormText, frame.LookFaint, x, y, 62, texts.Say("partition"))
		t.Text("label "+p.id, frame.FormText, look, x+64, y, 28, name)
	}
	if place.W > 0 && !t.past && !t.plain {
		t.inspect("partition "+p.id, "partitions", aboutLog(t.Frame, "log", p.log), texts.Say("Partition {0}", name), place)
	}
}

// drawReaderName says above a row who reads it. The text ends at the place's X.
func (t *topicView) drawReaderName(p *partition, at Rect) {
	switch {
	case p.reader == nil && p.scene.index >= 0:
		t.say("unread "+p.id, frame.FormRight, frame.LookAlert, at, 14, p.unreadText(), texts.Say("nobody reads"))
	case p.reader != nil && !p.scene.isShare():
		if s := t.say("reader "+p.id, frame.FormRight, frame.LookName, at, 14, texts.Say("read by {0}", p.reader.Name)); s != nil {
			s.Color = p.reader.Color
		}
	}
}

// oldRecords returns the records before first that must stay in sight, in a row of n places. They are those that the
// headline is about, or else those at which the group is.
func (t *topicView) oldRecords(p *partition, first int64, n int32) (from int64, kept int32) {
	const minPlaces = 4
	before, kept := int64(1), min((n-1)/2, 7)
	if n > 10 {
		before = 2
	}
	anchor, found := t.namedOffset(p, first)
	if t.tellsRebalance && p.zombie != nil && len(p.repeats) > 0 {
		anchor, found, before = int64(p.repeats[0].First), true, 0 // The repeats before it have another cause.
		kept = max(kept, int32(min(int64(n)*3/4-1, p.zombie.Records+1)))
	}
	if h := p.handover; !found && h != nil && t.tellsRebalance { // keep the repeated records in sight too
		anchor, found = int64(h.Offset), true
		kept = max(kept, int32(min(int64(n)*3/4-1, before+h.Again+1)))
	}
	if !found {
		anchor = p.groupPlace()
	}
	if anchor < 0 && !t.past { // nobody reads, so one old record is enough
		anchor, kept = t.oldestOfInterest(p), max(1, kept-1)
	}
	if anchor < 0 || anchor >= first || n < minPlaces {
		return 0, 0
	}
	if kept < 2 {
		before = 0
	}
	return min(max(anchor-before, 0), first-1), min(kept, n-3)
}

// groupPlace returns the offset at which the group of a row goes on, or -1.
func (r *row) groupPlace() int64 {
	switch {
	case r.reader == nil && r.committed >= 0:
		return r.committed
	case r.progress() < 0 && r.mark != nil:
		return r.mark.Processed
	}
	return r.progress()
}

// oldestOfInterest returns the first record with the chosen key, or the log start offset if segments are shown, or -1.
func (t *topicView) oldestOfInterest(p *partition) int64 {
	if i := slices.IndexFunc(p.log.Cells, func(c frame.Cell) bool { return t.hasChosenKey(&c) }); i >= 0 {
		return p.log.First + int64(i)
	}
	if t.parts.Has(picture.Segments) {
		return p.log.LogStart
	}
	return -1
}

// namedOffset returns an offset that the headline is about: the user's record, or records with a fault.
func (t *topicView) namedOffset(p *partition, first int64) (offset int64, ok bool) {
	f := t.Frame
	if t.past {
		return 0, false
	}
	if own, ok := ownOffset(f, p.log); ok {
		return own, true
	}
	if f.Headline.Tone != history.ToneBad && len(f.Troubles) == 0 && !f.Paused && t.Space == nil || t.tellsRebalance && p.handover != nil {
		return 0, false
	}
	for i := range p.log.Ranges {
		x := &p.log.Ranges[i]
		switch look, _ := rangeMark(f, x); {
		case x.Kind == frame.RangeOpen:
			return x.First, true
		case look != frame.LookHarm || x.Kind == frame.RangeAborted:
		case x.End > first:
			return max(x.First, x.End-3), true
		case x.End > offset:
			offset, ok = max(x.First, x.End-2), true
		}
	}
	return offset, ok
}

func lineOrStrong(faulty bool) frame.Look {
	if faulty {
		return frame.LookAlert
	}
	return frame.LookStrong
}
