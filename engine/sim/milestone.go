package sim

import "partita/engine/lists"

// addMilestoneIfDue takes a snapshot (a milestone) if enough work and time have passed since the last one. Its
// cost grows with the number of shared memory blocks, so a large world takes snapshots less often.
func (t *Timeline) addMilestoneIfDue() {
	if t != nil && t.world.Worked()-t.lastWork >= max(milestoneWork, blockWork*t.footprint.newest) && t.world.now-t.lastMilestone >= milestoneMs {
		t.addMilestone()
	}
}

// addMilestone takes a snapshot of the world, unless the timeline already has one near this position. If a limit
// is then exceeded, it drops the least useful milestones.
func (t *Timeline) addMilestone() {
	here := t.place()
	t.lastWork, t.lastMilestone = t.world.Worked(), t.world.now
	for i := range t.milestones {
		m := &t.milestones[i]
		if near := m.worked - t.lastWork; near > -milestoneWork/2 && near < milestoneWork/2 && t.isOnBranch(m) {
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
	extra, _ := t.footprint.extraBytes(t.world, nil)
	return extra
}

// tooLarge reports whether the milestones use too much memory. After a seek backwards, the state at the end of the
// run does not count, because the world needs that memory again when it replays. The limit grows with the logs,
// because the milestones of a long run track every batch, which takes up to half the size of the logs.
func (t *Timeline) tooLarge() bool {
	var end *Snapshot
	if last := t.latestMilestone(func(*milestone) bool { return true }); last.worked > t.world.Worked() {
		end = last.state
	}
	extra, held := t.footprint.extraBytes(t.world, end)
	return extra > t.limit+min(held/2, 2*t.limit)
}

// nearPart defines where milestones are kept closer together: within 1/nearPart of the run's length from the
// current position.
const nearPart = 16

// leastUseful returns the index of the milestone to drop. It prefers a milestone of another branch, and then the
// milestone whose removal leaves the smallest gap. Gaps near the current position weigh more, so that stepping
// back is fast. Elsewhere the gaps become equal, which keeps the longest seek short. The first, the last and the
// most recently added milestone are never dropped; if only these remain, it returns -1.
func (t *Timeline) leastUseful() int {
	newest := len(t.milestones) - 1
	order := make([]int, len(t.milestones))
	for i := range order {
		if order[i] = i; i > 0 && i < newest && !t.isOnBranch(&t.milestones[i]) {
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
