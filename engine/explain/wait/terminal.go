package wait

import (
	"partita/engine/base/texts"
	"partita/engine/sim"
)

// TerminalLine returns the one line that says why the consumer of a terminal prints nothing. It returns "" for
// any other program, and while the consumer prints.
func (f *Finder) TerminalLine(p *sim.Program) string {
	c := f.World.Consumer(p.Client)
	if c == nil || !p.IsSilent(f.World.Now()) {
		return ""
	}
	return f.Reader(c.Group, c.Name).Silence()[0].Text
}

// LastLine returns the line that a terminal adds when its consumer ends without a record, or "" if no reason is known.
func LastLine(c *sim.Consumer, w *sim.World) string {
	r := New(w).Reader(c.Group, c.Name)
	if !c.HasEnded() {
		return texts.Fill("({0})", r.Silence()[0].Text)
	}
	// A consumer that has ended by itself has no partitions any more, but its start is still known.
	for _, topic := range r.topics() {
		for _, at := range r.Places(topic) {
			p := r.progressIn(at)
			p.position = max(p.committed, w.Ledger.ResetOffset(c.Group, at.ID, at.Partition))
			if p.position >= at.LogEnd && at.LogEnd > at.LogStart {
				return texts.Fill("({0})", r.passed(&p, at.LogEnd-1).Text)
			}
		}
	}
	return ""
}
