package engine

import (
	"cmp"
	"slices"

	"partita/engine/lists"
	"partita/engine/protocol"
)

// ShareState is the state of a record in a share group. The numbers are those of Kafka's
// share state records.
type ShareState int8

// The states.
const (
	ShareAvailable    ShareState = iota // may be given out
	ShareAcquired                       // a member has it, for as long as its lock lasts
	ShareAcknowledged                   // processed
	ShareArchiving                      // to be archived, once its dead letter is written
	ShareArchived                       // never given out again: rejected, no record there, or delivered too often
)

// done: the group has nothing more to do with the record.
func (s ShareState) done() bool { return s == ShareAcknowledged || s == ShareArchived }

// sharePartition is what a share group knows of one partition: its in-flight records,
// from the share-partition start offset (SPSO) to its end offset (SPEO). What lies before
// is done with, what lies after has not been given out yet.
type sharePartition struct {
	at          place
	start       protocol.Offset // SPSO
	records     []shareRecord
	batches     []inFlightBatch // in order; records that were never delivered may be in none
	leaderEpoch int32           // of the partition, when the state was last used
	moved       bool            // and nothing was given out since
	told        protocol.Offset // the start offset that its coordinator tells
	// Of its records in the share state topic.
	snapshots  int32           // how many snapshots were written
	updates    int32           // since the last one
	snapshotAt protocol.Offset // offset of the last snapshot
	neededFrom protocol.Offset // offset of the last snapshot that is known to be replicated
	dirty      bool            // something could not be written
}

type shareRecord struct {
	state      ShareState
	deliveries int16
	member     protocol.MemberID // who acquired it
	due        protocol.Time     // when its lock ends
}

// inFlightBatch is the offsets [first, end). It keeps its size while the start offset moves through it.
type inFlightBatch struct{ first, end protocol.Offset }

// batchAt returns the index of the in-flight batch that has an offset, or the index for a new batch there.
func (sp *sharePartition) batchAt(o protocol.Offset) (i int, there bool) {
	i, _ = slices.BinarySearchFunc(sp.batches, o+1, func(b inFlightBatch, end protocol.Offset) int { return cmp.Compare(b.end, end) })
	return i, i < len(sp.batches) && sp.batches[i].first <= o
}

// regroup makes the in-flight batches of a new partition leader. The share coordinator stores neighbours
// with the same state and delivery count as one batch, and stores nothing about undelivered records.
func (sp *sharePartition) regroup() {
	sp.batches = nil
	sp.runs(sp.start, sp.end(), sameState, func(first, end protocol.Offset, r *shareRecord) {
		if *r != (shareRecord{}) {
			sp.batches = append(sp.batches, inFlightBatch{first, end})
		}
	})
}

// shared is the place of what the group knows of a partition, or where that belongs.
func (g *group) shared(at place) (i int, there bool) {
	return lists.Search(len(g.shares), func(i int) int { return cmp.Compare(g.shares[i].at, at) })
}

// end is the offset after the last in-flight record.
func (sp *sharePartition) end() protocol.Offset { return sp.start + protocol.Offset(len(sp.records)) }

// next is the first offset that may be given out: one that is available, or the end.
func (sp *sharePartition) next() protocol.Offset {
	for i := range sp.records {
		if sp.records[i].state == ShareAvailable {
			return sp.start + protocol.Offset(i)
		}
	}
	return sp.end()
}

// runs calls visit for every longest run of offsets in [from, to) that are equal to each
// other, as far as same tells.
func (sp *sharePartition) runs(from, to protocol.Offset, same func(a, b *shareRecord) bool, visit func(first, end protocol.Offset, r *shareRecord)) {
	from, to = max(from, sp.start), min(to, sp.end())
	for from < to {
		r := &sp.records[from-sp.start]
		end := from + 1
		for end < to && same(r, &sp.records[end-sp.start]) {
			end++
		}
		visit(from, end, r)
		from = end
	}
}

func sameState(a, b *shareRecord) bool { return a.state == b.state && a.deliveries == b.deliveries }

func sameShare(a, b *shareRecord) bool { return *a == *b }
