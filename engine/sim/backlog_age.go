package sim

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// BacklogAgeMs returns the age of the oldest record that a group has not processed, in ms.
func (w *World) BacklogAgeMs(group string) (longest int64) {
	l := w.ledgerNamed(group)
	if l == nil {
		return 0
	}
	for id, parts := range l.topics {
		for p := range parts {
			a := &parts[p]
			next := max(a.end, a.committed)
			v, ok := w.engine.Partition(protocol.TopicID(id), protocol.Partition(p))
			if !a.opened || !ok || next >= v.HighWatermark {
				continue
			}
			if at, ok := w.writtenAt(protocol.TopicID(id), protocol.Partition(p), max(next, v.LogStart)); ok {
				longest = max(longest, w.Wall()-at)
			}
		}
	}
	return longest
}

// writtenAt returns the timestamp of the first record at or after an offset. ok is false if it finds no record.
func (w *World) writtenAt(id protocol.TopicID, p protocol.Partition, from protocol.Offset) (ms int64, ok bool) {
	bytes, _ := w.engine.Read(id, p, from, 1<<16)
	for len(bytes) > 0 {
		h, err := batch.Parse(bytes)
		if err != nil {
			return 0, false
		}
		var r batch.Record
		for it := batch.Records(bytes[:h.Size()]); !h.IsControl() && it.Next(&r); {
			if protocol.Offset(h.BaseOffset)+protocol.Offset(r.OffsetDelta) >= from {
				return h.Timestamp(&r), true
			}
		}
		bytes = bytes[h.Size():]
	}
	return 0, false
}
