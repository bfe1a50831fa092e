package sim

import (
	"slices"
	"strings"

	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// This file serves the packages remedy, grader and lint, which play copies of a world ahead.

// NewWorld returns a new world in the state of the snapshot. The world has no hooks, no timeline and no goals, because
// no user watches it.
func (s *Snapshot) NewWorld() *World {
	w := &World{engine: new(cluster.Engine)}
	w.Restore(s)
	w.goals = goals{}
	return w
}

// SliceWork is the most work that PlayAhead does between two calls of its function look.
const SliceWork = 10_000

// PlayAhead advances the world towards the time *stop in slices, and calls look after each slice. The argument arrived
// is true if nothing was left to do up to *stop. Then look examines the world, runs lines or moves *stop. It returns
// its own cost, and whether to go on. PlayAhead also ends after about the given work, and returns the work done. Work
// and cost have the units of Advance.
func (w *World) PlayAhead(work int64, stop *protocol.Time, look func(arrived bool) (cost int64, more bool)) (done int64) {
	for done < work {
		before, to := w.Worked(), max(w.now, *stop)
		at, due := w.Next()
		arrived := w.now == to && !(due && at <= to)
		if !arrived {
			w.Advance(to, int(min(work-done, SliceWork)))
		}
		cost, more := look(arrived)
		if done += 1 + cost + w.Worked() - before; !more {
			break
		}
	}
	return done
}

// WaitOf returns the duration of an "advance" line. ok is false for any other line. A caller of PlayAhead does not run
// such a line, but moves its stop, so that a long wait is played in slices too.
func WaitOf(line string) (ms protocol.Time, ok bool) {
	text, waits := strings.CutPrefix(line, "advance ")
	n, err := client.Duration(strings.TrimSpace(text))
	return protocol.Time(n), waits && err == nil && n >= 0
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
// records of replaced processes that still try to send, and leaves out the producers with the given names.
func (w *World) Unacknowledged(except []string) (records int64) {
	for _, l := range w.links {
		if l != nil && l.producer != nil && !slices.Contains(except, l.producer.Name) {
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
			if a.anomalies != nil {
				records += a.anomalies.unreported
			}
		}
	}
	return records
}

// LostWrites returns the number of acknowledged records that the logs have lost.
func (w *World) LostWrites() int64 { return w.delivery.totals.Lost }

// MissedRecords returns the number of records of a partition that a group has passed over without processing them.
// Unlike Tally, it includes the records that the group has not noticed yet, such as records that retention has
// deleted.
func (w *World) MissedRecords(group string, id protocol.TopicID, p protocol.Partition) (records int64) {
	a := w.ledgerNamed(group).find(id, p)
	if a == nil || !a.opened {
		return 0
	}
	if m := a.anomalies; m != nil {
		records = m.lost.records + m.skipped.records
	}
	v, _ := w.engine.Partition(id, p)
	reachable := v.LogStart // the first offset that the group can still get
	if g, ok := w.engine.Group(group); ok && g.Kind == protocol.GroupShare {
		for _, s := range w.engine.SharePartitions(g.ID, nil) {
			if s.Topic == id && s.Partition == p {
				reachable = max(reachable, s.Start)
			}
		}
	}
	if first := max(a.base, a.committed); first < reachable {
		records += w.withoutHidden(a.withoutCounted(a.unseen(first, reachable).minus(a.handed)), id, p).count()
	}
	return records + a.withoutCounted(w.missedOffsets(group, id, p, a, 0)).count()
}

// WaitingRecords returns the number of readable offsets after the newest record that a group has processed or
// committed in a partition.
func (w *World) WaitingRecords(group string, id protocol.TopicID, p protocol.Partition) int64 {
	v, _ := w.engine.Partition(id, p)
	next := v.LogStart
	if a := w.ledgerNamed(group).find(id, p); a != nil {
		next = max(next, a.end, a.committed, a.resumed)
	}
	return v.Lag(next)
}

// HostOf returns the clock skew of a client in milliseconds, and its principal. The principal is empty if the
// client has not logged in.
func (w *World) HostOf(client string) (skewMs int64, principal string) {
	if c := w.networkOf(client); c != nil {
		return int64(c.skew), c.user
	}
	return 0, ""
}
