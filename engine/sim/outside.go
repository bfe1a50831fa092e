package sim

import (
	"slices"

	"partita/engine/protocol"
)

// outside is what a world knows of the consumers that it does not simulate.
type outside struct {
	tabs    []tabReader
	loans   []Loan // oldest first
	clients []groupClient
	doubts  Doubts // without the loans, which Doubts adds
}

// tabReader is a browser tab that has fetched records.
type tabReader struct {
	id          protocol.Session
	group, name string
}

// A Loan is records that were sent to a tab, which has not yet reported whether it processed them.
type Loan struct {
	Offsets
	Reader protocol.Session
	Reply  uint64 // see Reading
	group  string
}

// withoutLoans takes the offsets out of a list that a tab of the group may still process, or may have processed.
func (w *World) withoutLoans(list stretches, group string, id protocol.TopicID, p protocol.Partition) stretches {
	for i := 0; i < len(w.outside.loans) && len(list) > 0; i++ {
		if l := &w.outside.loans[i]; l.Topic == id && l.Partition == p && l.group == group {
			list = list.without(l.First, l.End)
		}
	}
	return list
}

// cutLoans ends the loans of a partition from an offset on, because other records get these offsets.
// Partition -1 stands for all partitions of the topic.
func (o *outside) cutLoans(id protocol.TopicID, p protocol.Partition, end protocol.Offset) {
	for i := range o.loans {
		if l := &o.loans[i]; l.Topic == id && (p < 0 || l.Partition == p) {
			l.End = min(l.End, end)
		}
	}
	o.loans = slices.DeleteFunc(o.loans, func(l Loan) bool { return l.First >= l.End })
}
