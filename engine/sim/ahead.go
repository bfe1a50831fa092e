package sim

import (
	"partita/engine"
	"partita/engine/client"
	"partita/engine/protocol"
)

// This file serves package trial, which plays copies of a world ahead.

// NewWorld returns a new world in the state of the snapshot. The world has no hooks, no timeline, no goals and no
// metrics, because no user watches it.
func (s *Snapshot) NewWorld() *World {
	w := &World{engine: new(engine.Engine)}
	w.Restore(s)
	w.goals, w.metrics = goals{}, nil
	return w
}

// SetBursts makes each producer create its records together, at multiples of ms. The rates do not change, but the
// records need fewer requests. Transactional producers keep their pace, because they drop the records that are due
// during a commit.
func (w *World) SetBursts(ms int64) { w.burstMs = protocol.Time(ms) }

// ExpectReading makes the world expect a group to read a partition from the given offset, if the group has never
// polled that partition. Records that the group passes over then count as skipped.
func (w *World) ExpectReading(group string, id protocol.TopicID, p protocol.Partition, from protocol.Offset) {
	if l := w.ledgerNamed(group); l != nil {
		l.account(id, p).open(from)
	}
}

// IsStopped reports whether a fatal error keeps a transactional producer from creating records.
func (p *Producer) IsStopped() bool {
	return p.Config().TransactionalID != "" && p.View().State == client.FatalError
}

// Unacknowledged returns the number of records that wait in simulated producers or for a response. It includes the
// records of replaced processes that still try to send.
func (w *World) Unacknowledged() (records int64) {
	for _, l := range w.links {
		if l != nil && l.producer != nil {
			v := l.producer.View()
			records += v.Queued + v.InFlight
		}
	}
	return records
}

// UnnoticedLosses returns the number of records that a group has committed without processing them, and that its
// Tally does not include yet. The tally counts such a record only when the consumer gives up the partition.
func (w *World) UnnoticedLosses(group string) (records int64) {
	l := w.ledgerNamed(group)
	if l == nil {
		return 0
	}
	for id, parts := range l.topics {
		for p := range parts {
			a := &parts[p]
			records += a.withoutCounted(w.missedOffsets(group, protocol.TopicID(id), protocol.Partition(p), a, 0)).count()
			if a.mishaps != nil {
				records += a.mishaps.unreported
			}
		}
	}
	return records
}
