package sim

import (
	"slices"

	"partita/engine/kafka/protocol"
)

// outside holds the world's state for external consumers: tabs and real Kafka clients.
type outside struct {
	tabs             []tabReader       // sorted by id
	unreportedRanges []UnreportedRange // ranges of records that wait for a tab's report, oldest first
	clients          []groupClient
	uncertain        Doubts // counts of records with an unknown fate; World.Doubts adds the pending loans

	consumers externals // the external clients that have joined a group or fetched records
	producers bool      // true if an external client may have sent records, even if none arrived
}

// tabReader is a browser tab that has fetched records.
type tabReader struct {
	id          protocol.Session
	group, name string
}

// An UnreportedRange is a range of records that was sent to a tab. The tab has not yet reported whether it processed them.
type UnreportedRange struct {
	Offsets
	Reader protocol.Session
	Reply  uint64 // the number of the fetch response; see Reading.Reply
	group  string
}

// withoutUnreported removes from list the offsets that a tab of the group has received but not yet reported on.
func (w *World) withoutUnreported(list offsetRanges, group string, id protocol.TopicID, p protocol.Partition) offsetRanges {
	for i := 0; i < len(w.outside.unreportedRanges) && len(list) > 0; i++ {
		if l := &w.outside.unreportedRanges[i]; l.Topic == id && l.Partition == p && l.group == group {
			list = list.without(l.First, l.End)
		}
	}
	return list
}

// cutUnreported removes the offsets at or above end from a partition's loans (ranges sent to tabs), because new records
// will reuse these offsets. Partition -1 means all partitions of the topic.
func (o *outside) cutUnreported(id protocol.TopicID, p protocol.Partition, end protocol.Offset) {
	for i := range o.unreportedRanges {
		if l := &o.unreportedRanges[i]; l.Topic == id && (p < 0 || l.Partition == p) {
			l.End = min(l.End, end)
		}
	}
	o.unreportedRanges = slices.DeleteFunc(o.unreportedRanges, func(l UnreportedRange) bool { return l.First >= l.End })
}
