package engine

import "partita/engine/size"

// Snapshot is the whole state of an Engine at one instant. It does not change, and any
// number of engines can be restored from it.
type Snapshot struct{ state *Engine }

// Snapshot captures the state. Take it after Advance: what Ready holds is not part of
// it. It shares the bytes of the logs, which are written once, and costs about as much
// as the rest of the state is large.
func (e *Engine) Snapshot() *Snapshot { return &Snapshot{e.copy()} }

// Restore makes the engine what it was when the snapshot was taken, its digest, its
// random numbers and its timers included. The snapshot may come from another engine.
func (e *Engine) Restore(s *Snapshot) { *e = *s.state.copy() }

// copy is a deep copy: plain values come along with the struct, and each part replaces what a
// copy must not share. TestSnapshotCopiesEveryField knows every field of the state that holds
// a reference, and fails when a new one is not decided on.
func (e *Engine) copy() *Engine {
	c := *e
	c.kernel.unshare()
	c.settings.Unshare()
	c.writer = recordWriter{} // buffers
	c.cluster.unshare()
	c.topics.unshare()
	c.fetches.unshare()
	c.txns.unshare()
	c.shares.unshare()
	c.access.unshare()
	c.groups.unshare(&c) // whose topics are there by now
	return &c
}

// Size is about what the snapshot takes by itself, in bytes. That is what Weigh counts, without the
// parts that never change and are therefore shared: records, rules, quotas, settings and assignments.
func (s *Snapshot) Size() int64 {
	e := *s.state
	n := size.Of[Engine]() + size.List(e.access.acls) + size.List(e.access.quotas) + size.List(e.groups.settings)
	e.access.acls, e.access.quotas, e.groups.settings = nil, nil, nil
	e.groups.tally, e.txns.tally = tally{}, tally{} // counting writes to them, and a snapshot does not change
	n += e.holds()
	e.eachPartition(func(p *partition) { n += p.CopyHolds() - p.Log.Holds() })
	for _, g := range e.groups.byID {
		for i := 0; g != nil && i < len(g.members); i++ {
			n -= size.Owned * g.members[i].partitionCount()
		}
	}
	return n
}

// Blocks is Engine.Blocks for the snapshot.
func (s *Snapshot) Blocks(visit func(id any, bytes int64)) { s.state.Blocks(visit) }

// Blocks calls visit for each array of the logs that snapshots can share, with its size in bytes. Two engines
// that share an array pass the same id, which is a pointer.
func (e *Engine) Blocks(visit func(id any, bytes int64)) {
	e.eachPartition(func(p *partition) { p.Log.Blocks(visit) })
}
