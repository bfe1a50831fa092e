package timeline

import "partita/engine/kafka/protocol"

// Mark is an exact position on a timeline. Unlike a time, it tells apart two lines of the same millisecond.
type Mark struct {
	place
	branch int
	begun  int // the value of Timeline.begun
}

// Time returns the time of the position.
func (m Mark) Time() protocol.Time { return m.at }

// Mark returns the present position.
func (t *Timeline) Mark() Mark { return Mark{t.place(), t.branch, t.begun} }

// Has reports whether the timeline still has a position. Begin discards all earlier positions.
func (t *Timeline) Has(m Mark) bool { return m.begun == t.begun }

// GoTo moves the world to a position that the timeline has, also on another branch.
func (t *Timeline) GoTo(m Mark) error {
	if err := t.mayGoBack(); err != nil {
		return err
	}
	t.updateBranchEnd()
	t.branch = m.branch
	t.rewind(t.latestCheckpoint(func(c *checkpoint) bool { return c.notAfter(&m.place) && c.at <= m.at }))
	t.PlayTo(m, m.at, 0)
	return nil
}

// PlayTo advances the world towards a later position of its branch, but not beyond the time until. It reports whether
// it has reached that time or the position. The parameter budget limits the work, as in World.Advance.
func (t *Timeline) PlayTo(m Mark, until protocol.Time, budget int) bool {
	w, began := t.world, t.world.Worked()
	for w.Steps() < m.steps || t.done < m.entries {
		at, ok := w.Next()
		if !ok || at > until {
			break
		}
		if budget > 0 && w.Worked()-began >= int64(budget) {
			return false
		}
		w.Step(at)
	}
	w.Idle(min(until, m.at))
	return true
}

// DropFuture starts a branch without the recorded lines that have not run yet.
func (t *Timeline) DropFuture() {
	b := &t.branches[t.branch]
	t.updateBranchEnd()
	here := t.place()
	if t.done < len(b.entries) || !b.end.notAfter(&here) {
		t.branches = append(t.branches, branch{parent: t.branch, fork: here, entries: b.entries[:t.done:t.done]})
		t.branch = len(t.branches) - 1
	}
}
