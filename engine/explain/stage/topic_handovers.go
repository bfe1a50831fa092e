package stage

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
)

// This file marks in the rows what the receipt of a rebalance says.

// drawHandover marks the place where a new reader began.
func (t *topicView) drawHandover(p *partition) {
	h := p.handover
	if h == nil || p.stripAt(int64(h.Offset)) == nil {
		return
	}
	s := p.stripAt(int64(h.Offset))
	x := s.edge(int64(h.Offset))
	bottom := min(p.tray.bottom()+4, p.bottom)
	for _, text := range [...]string{texts.Say("{0} started at this commit", h.To.Name), texts.Say("{0} started here", h.To.Name)} {
		if i := lists.Index(len(p.lanes), func(i int) bool { return labelBeside(s, &p.lanes[i], "began", x, text) }); i >= 0 {
			bottom = p.lanes[i].y + 6
			for j := range i + 1 {
				p.lanes[j].reserve(x-4, 8)
			}
			break
		}
	}
	s.add("start", frame.FormBox, frame.LookStart, Rect{x - 1, p.tray.Y, 2, bottom - p.tray.Y})
}

// drawDueRepeats marks the records that a receipt counts as repeated, and that have been processed only once so far.
func (t *topicView) drawDueRepeats(p *partition) {
	if !t.tellsRebalance || t.past {
		return
	}
	for _, run := range p.repeats {
		first, end := p.firstReadOnce(int64(run.First)), int64(run.End)
		id := "due " + number(run.First)
		for i := range p.marks {
			if left, width := p.marks[i].span(first, end); width > 0 {
				p.marks[i].add(id, frame.FormLine, frame.LookPending, Rect{left, p.tray.bottom() - max(1, t.pad/2), width, 0})
			}
		}
		p.noteRecords(id+" label", frame.LookPending, first, end, texts.Say("to be repeated"))
	}
}

// labelZombie names the consumer that processed a row's repeated records without owning them.
func (t *topicView) labelZombie(p *partition) {
	if !t.tellsRebalance || p.zombie == nil || len(p.repeats) == 0 {
		return
	}
	first := int64(p.repeats[0].First)
	s := p.stripAt(first)
	if s == nil || len(p.lanes) == 0 {
		return
	}
	for _, text := range [...]string{texts.Say("also processed by the zombie {0}", p.zombie.Reader.Name), texts.Say("zombie")} {
		if s.label(&p.lanes[0], "zombie", frame.LookAlert, s.x(first), labelWidth(frame.LookAlert, text), text) != nil {
			return
		}
	}
}
