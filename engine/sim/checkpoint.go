package sim

import "partita/engine/base/lists"

// addCheckpointIfDue takes a snapshot (a checkpoint) if enough work and time have passed since the last snapshot. A
// snapshot's cost grows with the number of shared memory blocks, so a large world takes snapshots less often.
func (t *Timeline) addCheckpointIfDue() {
	if t != nil && t.world.Worked()-t.lastWork >= max(checkpointWork, blockWork*t.footprint.newest) && t.world.now-t.lastCheckpoint >= checkpointMs {
		t.addCheckpoint()
	}
}

// addCheckpoint takes a snapshot of the world (a checkpoint), unless the timeline already has one near this
// position. If a limit is then exceeded, it drops the least useful snapshots.
func (t *Timeline) addCheckpoint() {
	here := t.place()
	t.lastWork, t.lastCheckpoint = t.world.Worked(), t.world.now
	for i := range t.checkpoints {
		m := &t.checkpoints[i]
		if near := m.worked - t.lastWork; near > -checkpointWork/2 && near < checkpointWork/2 && t.isOnBranch(m) {
			return
		}
	}
	m := checkpoint{place: here, branch: t.branch, worked: t.lastWork, state: t.world.Capture()}
	if t.save != nil {
		m.otherBytes = t.save()
	}
	t.checkpoints = append(t.checkpoints, m)
	t.footprint.add(m.state)
	for len(t.checkpoints) > maxCheckpoints || t.tooLarge() {
		drop := t.leastUseful()
		if drop < 0 {
			return
		}
		t.footprint.remove(t.checkpoints[drop].state)
		t.checkpoints = lists.RemoveAt(t.checkpoints, drop)
	}
}

// Bytes returns about how much memory would be freed by dropping the timeline's snapshots (checkpoints). Memory
// that several snapshots share counts once. Memory that the world also holds does not count.
func (t *Timeline) Bytes() int64 {
	extra, _ := t.footprint.extraBytes(t.world, nil)
	return extra
}

// tooLarge reports whether the timeline's snapshots (checkpoints) use too much memory. After a seek backwards, the
// latest snapshot does not count, because the world needs that memory again when it replays. The limit grows with
// the size of the logs. The reason is that snapshots track every batch, which takes up to half as much memory as
// the logs.
func (t *Timeline) tooLarge() bool {
	var end *Snapshot
	if last := t.latestCheckpoint(func(*checkpoint) bool { return true }); last.worked > t.world.Worked() {
		end = last.state
	}
	extra, held := t.footprint.extraBytes(t.world, end)
	return extra > t.limit+min(held/2, 2*t.limit)
}

// nearPart defines the area around the current position in which snapshots are kept closer together. The area
// extends 1/nearPart of the timeline's length in each direction.
const nearPart = 16

// leastUseful returns the index of the snapshot (checkpoint) to drop. It prefers a snapshot of another branch.
// Otherwise it picks the snapshot whose removal leaves the smallest gap, which keeps the longest seek short. Gaps
// near the current position count as larger, so that stepping back is fast. It never picks the first, the last or
// the most recently added snapshot; if only these remain, it returns -1.
func (t *Timeline) leastUseful() int {
	newest := len(t.checkpoints) - 1
	order := make([]int, len(t.checkpoints))
	for i := range order {
		if order[i] = i; i > 0 && i < newest && !t.isOnBranch(&t.checkpoints[i]) {
			return i
		}
	}
	worked := func(i int) int64 { return t.checkpoints[order[i]].worked }
	lists.SortBy(len(order), func(i, j int) bool { return worked(i) < worked(j) || worked(i) == worked(j) && order[i] < order[j] },
		func(i, j int) { order[i], order[j] = order[j], order[i] })
	now, near := t.world.Worked(), (worked(newest)-worked(0))/nearPart
	drop, minimum := -1, int64(0)
	for i := 1; i < newest; i++ {
		distance := min(max(now-worked(i), worked(i)-now), near) + checkpointWork
		if worth := (worked(i+1) - worked(i-1)) * 1024 / distance; order[i] != newest && (drop < 0 || worth < minimum) {
			drop, minimum = order[i], worth
		}
	}
	return drop
}
