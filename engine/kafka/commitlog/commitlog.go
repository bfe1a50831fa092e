// Package commitlog implements the log of a partition, like Kafka's UnifiedLog: record batches in segments, leader
// epochs, and the state of producers and transactions. It has no brokers, topics or clock. The caller passes in
// the topic's settings and the time, and publishes any events.
//
// # Offsets
//
// Offsets increase by one from the log start offset, Log.Start, to the log end offset, Log.End, which the next
// record gets. Only compaction leaves gaps. The first segment may begin before the log start offset, because only
// whole segments are deleted. The log does not store the high watermark: the caller passes it where it is needed.
//
// # Bytes
//
// An appended record batch never changes and never moves. Therefore readers, copies of a log and the logs of other
// replicas can share the bytes. Only the end of the active segment is written to. Truncate, Clean and DeleteOld
// replace or drop segments instead of modifying them.
//
// # Leader epochs
//
// EpochCache records the offset at which each leader epoch begins. A follower uses it to find where its log
// diverges from the leader's (KIP-101, LeaderEpochFileCache).
//
// # Producers
//
// Producers is derived from the log alone, so every replica with the same log has the same state
// (ProducerStateManager, ProducerAppendInfo). Its rules are:
//
//   - The last five batches of each producer id are remembered and are not appended again.
//   - A producer's next batch continues its sequence numbers, or begins at 0 in a new epoch.
//   - Neither the producer epoch nor the coordinator epoch in markers ever decreases.
//   - An expired or unknown producer may begin with any sequence number.
//   - The last stable offset is the first offset of a transaction that is open, or whose marker is not yet below
//     the high watermark.
//
// # Time
//
// Times come from the broker's clock and are Unix milliseconds, like record timestamps.
package commitlog

// Offset is the position of a record in a partition, counted from 0. The value -1 means no offset.
type Offset int64

// Log is a sequence of record batches. It holds either a partition's whole log, or only the batches that exist on
// a single replica. The zero value is an empty log that starts at offset 0.
type Log struct {
	Start    Offset // log start offset; earlier records cannot be read
	End      Offset // log end offset
	Cleaned  Offset // the first offset that has not been compacted yet
	Bytes    int64  // total size of all segments
	holds    int64  // estimated memory use in bytes; see MemoryBytes
	segments []*segment
}

// segmentAt returns the index of the segment that contains offset o, or len(segments).
func (l *Log) segmentAt(o Offset) int {
	lo, hi := 0, len(l.segments)
	for lo < hi {
		mid := int(uint(lo+hi) / 2)
		if l.endOf(mid) <= o {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	return lo
}

// endOf returns the offset after the last offset of segment i.
func (l *Log) endOf(i int) Offset {
	if i+1 < len(l.segments) {
		return l.segments[i+1].base
	}
	return l.End
}

// measure returns the total size and the largest timestamp of segments[i:next].
func (l *Log) measure(i, next int) (bytes, newest int64) {
	newest = -1
	for _, s := range l.segments[i:next] {
		bytes += int64(len(s.data))
		newest = max(newest, s.maxTime)
	}
	return bytes, newest
}

// Read returns whole batches from one segment, and the offset after them. It starts with the batch that contains
// offset o, so the first batch may begin before o. If compaction removed o, it starts with the next batch. It
// returns only batches that lie entirely below end. The result has at most limit bytes, but the first batch is
// returned even if it is larger (KIP-74).
func (l *Log) Read(o, end Offset, limit int64) (batches []byte, next Offset) {
	for i := l.segmentAt(o); i < len(l.segments); i++ {
		s := l.segments[i]
		if b := s.find(o); b < len(s.batches) {
			return s.from(b, s.find(end), limit)
		}
	}
	return nil, end
}

// Fill tracks how many whole batches fit into a response of limited size.
type Fill struct {
	End  Offset // the offset after the batches that fit so far
	Room int64  // bytes still available in the response
	some bool   // whether a batch was added; only the first batch may exceed Room
	full bool
}

// Fill computes how many batches fit into a response, without reading them. It goes from f.End towards the offset
// stop. For each batch that fits, it advances f.End and reduces f.Room. If all batches fit, f.End reaches stop, and
// the caller can continue with the same f in another log.
func (l *Log) Fill(f *Fill, stop Offset) {
	for i := l.segmentAt(f.End); i < len(l.segments) && f.End < stop && !f.full; i++ {
		s := l.segments[i]
		for b := s.find(f.End); b < s.find(stop); b++ {
			if f.Room -= int64(s.end(b+1) - s.batches[b].pos); f.Room < 0 && f.some {
				f.full = true
				return
			}
			f.End, f.some = s.batches[b].last+1, true
		}
	}
	if !f.full {
		f.End = max(f.End, stop)
	}
}

// Batches iterates over the batches of a log:
//
//	for it := l.Batches(); it.Next(&stored); {
type Batches struct {
	rest []*segment
	next int // index of the next batch in rest[0]
}

// Batches returns an iterator that starts at the first batch, even if that batch is below the log start offset.
func (l *Log) Batches() Batches { return Batches{rest: l.segments} }

// Next sets *stored to the next batch, or returns false at the end. The caller must not modify the bytes.
func (it *Batches) Next(stored *[]byte) bool {
	for len(it.rest) > 0 {
		if s := it.rest[0]; it.next < len(s.batches) {
			*stored = s.batch(it.next)
			it.next++
			return true
		}
		it.rest, it.next = it.rest[1:], 0
	}
	return false
}
