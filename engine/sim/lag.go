package sim

import (
	"math"

	"partita/engine/kafka/protocol"
)

// LagStart returns the offset from which a group's lag in a partition is measured, or -1 for the log start offset.
// This is normally the committed offset. But auto.offset.reset can move a simulated consumer past the commit, and
// the group never reads the skipped records. Then the result is the new position, until a new commit is visible.
func (w *World) LagStart(group string, id protocol.TopicID, p protocol.Partition, committed protocol.Offset) protocol.Offset {
	v, _ := w.engine.Partition(id, p)
	if a := w.ledgerNamed(group).find(id, p); a != nil && a.resumed > max(committed, v.LogStart) {
		return a.resumed
	}
	return committed
}

// Lag returns the number of records that a group still has to read and commit in a partition. The parameter
// committed is -1 if the group has no committed offset. See LagStart.
func (w *World) Lag(group string, id protocol.TopicID, p protocol.Partition, committed protocol.Offset) int64 {
	v, _ := w.engine.Partition(id, p)
	return v.Lag(w.LagStart(group, id, p, committed))
}

// Missed returns the records of a partition that a group has passed over, and that its lag therefore leaves out.
// The parameter start is the partition's log start offset.
func (w *World) Missed(group string, id protocol.TopicID, p protocol.Partition, start protocol.Offset) (s Skips, d Deletions) {
	a := w.ledgerNamed(group).find(id, p)
	if a == nil || a.anomalies == nil {
		return s, d
	}
	m := a.anomalies
	if list := m.skipped.offsets.within(start, math.MaxInt64); len(list) > 0 {
		s = Skips{list[0].first, min(m.skipped.records, list.count()), m.skippedAt, m.skippedAtStart}
	}
	if d = m.deleted; d.Since > 0 { // auto.offset.reset=latest counts deleted records as skipped
		d.Records += m.skipped.records - s.Records
	}
	return s, d
}
