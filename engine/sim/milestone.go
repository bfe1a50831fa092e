package sim

import "partita/engine/lists"

// due makes a milestone when enough was done since the last one. A milestone costs time for each block
// of the world, so a world with many blocks gets milestones less often.
func (t *Timeline) due() {
	if t != nil && t.world.Worked()-t.lastWork >= max(milestoneWork, blockWork*t.footprint.newest) && t.world.now-t.lastMilestone >= milestoneMs {
		t.milestone()
	}
}

// milestone captures the state, and drops the milestones that are worth least when there are too
// many. A place that has a milestone already gets no second one.
func (t *Timeline) milestone() {
	here := t.place()
	t.lastWork, t.lastMilestone = t.world.Worked(), t.world.now
	for i := range t.milestones {
		m := &t.milestones[i]
		if near := m.worked - t.lastWork; near > -milestoneWork/2 && near < milestoneWork/2 && t.shares(m) {
			return
		}
	}
	m := milestone{place: here, branch: t.branch, worked: t.lastWork, state: t.world.Capture()}
	if t.save != nil {
		m.beside = t.save()
	}
	t.milestones = append(t.milestones, m)
	t.footprint.add(m.state)
	for len(t.milestones) > milestonesMost || t.tooLarge() {
		drop := t.leastUseful()
		if drop < 0 {
			return
		}
		t.footprint.remove(t.milestones[drop].state)
		t.milestones = lists.RemoveAt(t.milestones, drop)
	}
}

// Bytes returns about how much memory would be freed without the milestones. Memory that several
// milestones share counts once, and memory that the world also holds does not count.
func (t *Timeline) Bytes() int64 {
	extra, _ := t.footprint.beyond(t.world, nil)
	return extra
}

// tooLarge reports whether the milestones take too much memory. The state at the end of the run does not count after
// the world has gone back: the world took that memory before, and takes it again on its way there. The milestones of
// a long run keep the custody of every batch, which takes at most half of what the logs take; so the limit grows with
// the logs.
func (t *Timeline) tooLarge() bool {
	var end *Snapshot
	if last := t.best(func(*milestone) bool { return true }); last.worked > t.world.Worked() {
		end = last.state
	}
	extra, held := t.footprint.beyond(t.world, end)
	return extra > t.limit+min(held/2, 2*t.limit)
}

// nearPart says how far milestones lie closer together: within this fraction (1/n) of the run from where the world is.
const nearPart = 16

// leastUseful returns the milestone to drop: one of another branch if there is one, else the one that leaves the
// smallest gap. Near the world a gap counts for more, so that stepping back is quick. Elsewhere the gaps become equal,
// which keeps the longest seek short. The start, the end and the newest milestone stay; it returns -1 if only they are left.
func (t *Timeline) leastUseful() int {
	newest := len(t.milestones) - 1
	order := make([]int, len(t.milestones))
	for i := range order {
		if order[i] = i; i > 0 && i < newest && !t.shares(&t.milestones[i]) {
			return i
		}
	}
	worked := func(i int) int64 { return t.milestones[order[i]].worked }
	lists.SortBy(len(order), func(i, j int) bool { return worked(i) < worked(j) || worked(i) == worked(j) && order[i] < order[j] },
		func(i, j int) { order[i], order[j] = order[j], order[i] })
	now, near := t.world.Worked(), (worked(newest)-worked(0))/nearPart
	drop, least := -1, int64(0)
	for i := 1; i < newest; i++ {
		distance := min(max(now-worked(i), worked(i)-now), near) + milestoneWork
		if worth := (worked(i+1) - worked(i-1)) * 1024 / distance; order[i] != newest && (drop < 0 || worth < least) {
			drop, least = order[i], worth
		}
	}
	return drop
}
