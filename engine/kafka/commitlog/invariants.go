package commitlog

import (
	"strconv"

	"partita/engine/kafka/batch"
)

// The names of the invariants that Log.Check and Producers.Check verify.
const (
	OffsetsContiguous = "offsets-contiguous" // offsets increase by one; only compaction leaves gaps
	LogIndex          = "log-index"          // the batch index matches the batch headers
	SequencesKnown    = "sequences-known"    // producers are sorted by id, and their batches by offset
	// OpenTransactions requires that every open transaction is listed and that the last stable offset is not
	// beyond its start.
	OpenTransactions = "open-transactions"
	AbortedIndex     = "aborted-index" // aborted transactions are sorted by marker offset
)

func itoa(o Offset) string { return strconv.FormatInt(int64(o), 10) }

// Check verifies the log's offsets, its batch index and its byte counts. Offsets must be contiguous, or at least
// ascending in a compacted log. Check returns the name of the first violated invariant and a description, or empty
// strings.
func (l *Log) Check() (rule, what string) {
	compacted := l.Cleaned > 0
	next, bytes := l.Start, int64(0)
	if len(l.segments) > 0 && l.segments[0].base < next { // the log start offset can lie inside the first segment
		next = l.segments[0].base
	}
	for i, s := range l.segments {
		if s.base < next || s.base > next && !compacted {
			return OffsetsContiguous, "segment " + strconv.Itoa(i) + " starts at " + itoa(s.base) + ", want " + itoa(next)
		}
		pos := int32(0)
		for b := range s.batches {
			entry, raw := &s.batches[b], s.batch(b)
			h, err := batch.Parse(raw)
			at := Offset(h.BaseOffset)
			switch {
			case err != nil || h.Size() != len(raw) || entry.pos != pos:
				return LogIndex, "the index of segment " + strconv.Itoa(i) + " does not fit its batches"
			case at < next || at > next && !compacted:
				return OffsetsContiguous, "a batch at " + itoa(at) + ", want " + itoa(next)
			case Offset(h.LastOffset()) != entry.last || h.Count != entry.count || h.MaxTimestamp != entry.maxTime || entry.maxTime > s.maxTime:
				return LogIndex, "the index says something else than the batch at " + itoa(at)
			case h.Count > h.LastOffsetDelta+1 || h.Count <= h.LastOffsetDelta && !compacted:
				return LogIndex, "a batch counts wrong at " + itoa(at)
			}
			next = entry.last + 1
			pos += int32(len(raw))
		}
		bytes += int64(pos)
	}
	if next > l.End || next < l.End && !compacted {
		return OffsetsContiguous, "log end offset " + itoa(l.End) + ", but the last batch ends at " + itoa(next)
	}
	if bytes != l.Bytes {
		return LogIndex, "bytes are counted wrong"
	}
	if l.holds != l.countMemoryBytes() {
		return LogIndex, "what it takes of memory is counted wrong"
	}
	return "", ""
}

// Check verifies that the producer state is consistent for a log with offsets from start to end. Its results are
// the same as for Log.Check.
func (ps *Producers) Check(start, end Offset) (rule, what string) {
	open := 0
	for i := range ps.List {
		one := &ps.List[i]
		if i > 0 && ps.List[i-1].ID >= one.ID {
			return SequencesKnown, "producer ids are not in order"
		}
		for j := 1; j < int(one.Count); j++ {
			if one.batches[j].Base <= one.batches[j-1].Base {
				return SequencesKnown, "batches of producer " + itoa(Offset(one.ID)) + " are not in order"
			}
		}
		if one.TxnFirst >= 0 {
			open++
		}
	}
	for i, o := range ps.Open {
		one := ps.Lookup(o.Producer)
		if one == nil || one.TxnFirst != o.First || i > 0 && ps.Open[i-1].First >= o.First {
			return OpenTransactions, "the one from " + itoa(o.First) + " on"
		}
	}
	if open != len(ps.Open) {
		return OpenTransactions, "a producer has one that is not listed"
	}
	if stable := ps.StableBelow(end, start); len(ps.Open) > 0 && stable > max(ps.Open[0].First, start) {
		return OpenTransactions, "last stable " + itoa(stable) + " is beyond the one from " + itoa(ps.Open[0].First) + " on"
	}
	for i, a := range ps.Aborted {
		if a.First >= a.Marker || a.Marker >= end || i > 0 && ps.Aborted[i-1].Marker >= a.Marker {
			return AbortedIndex, "the one from " + itoa(a.First) + " to " + itoa(a.Marker)
		}
	}
	return "", ""
}
