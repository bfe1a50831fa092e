package sim

import "partita/engine/protocol"

// LagStart returns the offset from which a group's lag in a partition counts, or -1 for the log start offset. That
// is normally the committed offset. If auto.offset.reset has moved a simulated consumer beyond that offset, the
// lag counts from the new position until a commit is visible, because the group will not read the records in between.
func (w *World) LagStart(group string, id protocol.TopicID, p protocol.Partition, committed protocol.Offset) protocol.Offset {
	v, _ := w.engine.Partition(id, p)
	if a := w.ledgerNamed(group).find(id, p); a != nil && a.resumed > max(committed, v.LogStart) {
		return a.resumed
	}
	return committed
}

// Lag returns the number of records that a group still has to read and commit in a partition. committed is -1 if
// the group has no committed offset. See LagStart.
func (w *World) Lag(group string, id protocol.TopicID, p protocol.Partition, committed protocol.Offset) int64 {
	v, _ := w.engine.Partition(id, p)
	return v.Lag(w.LagStart(group, id, p, committed))
}
