package commitlog

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
)

// This file maintains the last stable offset and the aborted index. They decide which records read_committed
// consumers see.

// StableBelow returns the last stable offset of a replica with the given high watermark and log start offset. That
// is the first offset of the earliest unfinished transaction, or the high watermark if all are finished. A
// transaction is unfinished until its marker is replicated.
func (ps *Producers) StableBelow(hw, start Offset) Offset {
	stable := hw
	if len(ps.Open) > 0 {
		stable = min(stable, ps.Open[0].First)
	}
	for i := range ps.decided {
		if d := &ps.decided[i]; d.Marker >= hw {
			stable = min(stable, d.First)
		}
	}
	return min(hw, max(stable, start))
}

// Settle stops tracking ended transactions whose marker is below the high watermark. It also removes entries below
// the log start offset from the aborted index.
func (ps *Producers) Settle(hw, start Offset) {
	kept := ps.decided[:0]
	for _, d := range ps.decided {
		if d.Marker >= hw {
			kept = append(kept, d)
		}
	}
	ps.decided = kept
	for len(ps.Aborted) > 0 && ps.Aborted[0].Marker < start {
		ps.Aborted = ps.Aborted[1:]
	}
}

// AbortedIn returns the aborted transactions that overlap the offsets [from, to).
func (ps *Producers) AbortedIn(from, to Offset) []AbortedTxn {
	var found []AbortedTxn
	for i := range ps.Aborted {
		a := &ps.Aborted[i]
		if a.Marker >= from && a.First < to {
			found = append(found, AbortedTxn{a.Producer, a.First})
		}
	}
	return found
}

// HasAborted reports whether the producer's record at the given offset belongs to an aborted transaction.
func (ps *Producers) HasAborted(producer int64, at Offset) bool {
	return lists.Any(len(ps.Aborted), func(i int) bool {
		a := &ps.Aborted[i]
		return a.Producer == producer && a.First <= at && at <= a.Marker
	})
}

// Rebuild recomputes the state from the log, for a new leader and after a truncation. It keeps a producer even if
// all its records were deleted from the start of the log. Kafka does the same with its snapshot files.
func (ps *Producers) Rebuild(l *Log) {
	was := ps.List
	*ps = Producers{}
	first := l.Start // the log start offset can lie inside the first segment
	if len(l.segments) > 0 {
		first = l.segments[0].base
	}
	for i := range was {
		if w := &was[i]; w.TxnFirst < 0 && w.Count > 0 && w.batches[w.Count-1].Base < first {
			ps.List = append(ps.List, *w)
		}
	}
	ps.Replay(l, l.End)
}

// Replay updates the state with every batch of the log below offset end.
func (ps *Producers) Replay(l *Log, end Offset) {
	for _, s := range l.segments {
		for i := range s.find(end) {
			stored := s.batch(i)
			h, err := batch.Parse(stored)
			if err != nil || h.ProducerID < 0 {
				continue
			}
			at := int64(-1) // the log append time, as in the original Produce reply
			if h.IsLogAppendTime() {
				at = h.MaxTimestamp
			}
			ps.Update(&h, stored, Offset(h.BaseOffset), at)
		}
	}
}
