package scene

import (
	"partita/engine/sim"
	"partita/engine/trouble"
)

// buildTroubles adds the cluster's current problems to a frame. It returns the most severe problem, or nil if the
// cluster is healthy.
func (b *Builder) buildTroubles(f *Frame) *trouble.Trouble {
	f.Troubles = f.Troubles[:0]
	list := b.trouble.Find(b.world)
	for i := range list[:min(len(list), TroublesMost)] {
		t := &list[i]
		f.Troubles = append(f.Troubles, Trouble{Since: int64(t.Since), Text: t.Text, Ends: t.Ends, Longer: t.Longer})
		b.markAwaited(f, t)
		if b.theirs > 0 && b.asks == b.world.Now() {
			f.Troubles[i].Ends = "" // Hide the remedy while a lesson may be asking for it.
		}
	}
	if len(list) == 0 {
		return nil
	}
	return &list[0]
}

// markAwaited sets Member.Awaited for the members that a trouble's group is waiting for.
func (b *Builder) markAwaited(f *Frame, t *trouble.Trouble) {
	for _, id := range t.For {
		name := b.world.Engine().MemberName(id)
		for g := range f.Groups {
			for i := range f.Groups[g].Members {
				if m := &f.Groups[g].Members[i]; m.ID == name {
					m.Awaited = b.countdown(t.Until, int64(t.Until-t.Since))
				}
			}
		}
	}
}

// buildHeadline sets the headline of an otherwise complete frame. A current problem has priority over a recent
// event, and a recent event over the welcome. The exception is that lost or duplicated records have priority over
// a problem that has caused no harm yet.
//
// The line below a problem shows only events since the problem began, because older events may contradict it.
func (b *Builder) buildHeadline(f *Frame, wrong *trouble.Trouble) {
	if wrong == nil {
		b.setNewsHeadline(f, 0)
		return
	}
	since := wrong.Since
	if wrong.Kind == trouble.Late || wrong.Kind == trouble.Moving {
		since++ // Skip the event that began the problem: it says the same.
	}
	if b.setNewsHeadline(f, since); f.Headline.Tone == sim.ToneBad && wrong.Kind.Tone() != sim.ToneBad {
		return
	}
	f.Headline = Headline{Seq: int64(wrong.Since) + 1, Tone: wrong.Kind.Tone(), Text: wrong.Text, Why: wrong.Why,
		Instead: f.Headline.Instead, News: f.Headline.Text}
}
