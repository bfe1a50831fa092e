package sim

import (
	"slices"

	"partita/engine/protocol"
)

// outside holds the world's state for external consumers: tabs and real Kafka clients.
type outside struct {
	tabs    []tabReader // sorted by id
	loans   []Loan      // ranges of records that wait for a tab's report, oldest first
	clients []groupClient
	doubts  Doubts // counts of records with an unknown fate; World.Doubts adds the pending loans

	consumers externals // the external clients that have joined a group or fetched records
	producers bool      // true if an external client may have sent records, even if none arrived
}

// tabReader is a browser tab that has fetched records.
type tabReader struct {
	id          protocol.Session
	group, name string
}

// A Loan is a range of records that was sent to a tab. The tab has not yet reported whether it processed them.
type Loan struct {
	Offsets
	Reader protocol.Session
	Reply  uint64 // the number of the fetch response; see Reading.Reply
	group  string
}

// withoutLoans removes from list the offsets that a tab of the group has received but not yet reported on.
func (w *World) withoutLoans(list stretches, group string, id protocol.TopicID, p protocol.Partition) stretches {
	for i := 0; i < len(w.outside.loans) && len(list) > 0; i++ {
		if l := &w.outside.loans[i]; l.Topic == id && l.Partition == p && l.group == group {
			list = list.without(l.First, l.End)
		}
	}
	return list
}

// cutLoans removes the offsets at or above end from a partition's loans (ranges sent to tabs), because new records
// will reuse these offsets. Partition -1 means all partitions of the topic.
func (o *outside) cutLoans(id protocol.TopicID, p protocol.Partition, end protocol.Offset) {
	for i := range o.loans {
		if l := &o.loans[i]; l.Topic == id && (p < 0 || l.Partition == p) {
			l.End = min(l.End, end)
		}
	}
	o.loans = slices.DeleteFunc(o.loans, func(l Loan) bool { return l.First >= l.End })
}
