package commitlog

import "partita/engine/kafka/batch"

// CopyTo makes c a copy of the log. The two logs share all segment pieces except the last, which is the only piece
// that is written to. Code that changes another piece, such as Truncate, must first replace it with a copy.
func (l *Log) CopyTo(c *Log) {
	*c = *l
	c.segments = append(l.segments[:0:0], l.segments...)
	if n := len(c.segments); n > 0 {
		s := *c.segments[n-1]
		s.data, s.batches = s.data[:len(s.data):len(s.data)], s.batches[:len(s.batches):len(s.batches)]
		c.segments[n-1] = &s
	}
}

// Truncate removes all records at or after the given offset. It replaces segments instead of modifying them,
// because snapshots may share them.
//
// If the offset lies inside a batch, the whole batch is removed. That happens when the log start offset lies inside
// a batch that a power failure takes. The log is then empty and continues at its start offset (Kafka's LogLoader).
func (l *Log) Truncate(to Offset) {
	if to >= l.End {
		return
	}
	n := len(l.segments)
	for n > 0 && l.segments[n-1].base >= to {
		n--
		l.Bytes -= int64(len(l.segments[n].data))
	}
	l.segments = append([]*segment(nil), l.segments[:n]...)
	if n > 0 {
		s := l.segments[n-1]
		l.Bytes -= int64(len(s.data))
		if i := s.find(to); to <= l.Start && i < len(s.batches) && s.offset(i) < to {
			*l = Log{Start: to, End: to, Cleaned: min(l.Cleaned, to)}
			return
		}
		s = s.part(0, s.find(to))
		l.Bytes += int64(len(s.data))
		if l.segments[n-1] = s; len(s.batches) == 0 { // the truncation point was inside the piece's first batch
			l.segments = l.segments[:n-1]
		}
	}
	l.holds = l.countMemoryBytes()
	l.End, l.Cleaned = to, min(l.Cleaned, to)
	l.Start = min(l.Start, to)
}

// FillEnd appends an empty batch if compaction has removed the last offsets of the log. That can be so after a
// truncation. Without the batch, no consumer could reach the log end. Kafka's log cleaner keeps an empty batch for
// the same reason.
func (l *Log) FillEnd(epoch int32) {
	next := l.Start
	if n := len(l.segments); n > 0 {
		s := l.segments[n-1]
		next = max(next, s.batches[len(s.batches)-1].last+1)
	}
	if next >= l.End {
		return
	}
	var b batch.Builder
	b.Reset(nil)
	b.Header.BaseOffset, b.Header.LastOffsetDelta, b.Header.LeaderEpoch = int64(l.End-1), 0, epoch
	s := &segment{base: l.End - 1, data: b.Finish(), batches: []batchEntry{{last: l.End - 1, maxTime: -1}}, maxTime: -1, first: -1}
	l.segments = append(l.segments, s)
	l.Bytes += int64(len(s.data))
	l.holds += s.memoryBytes()
}

// AppendRange appends the batches at offsets [from, to) of another log, without copying their bytes.
func (l *Log) AppendRange(other *Log, from, to Offset) {
	for i := other.segmentAt(from); i < len(other.segments); i++ {
		s := other.segments[i]
		if a, b := s.find(from), s.find(to); a < b {
			s = s.part(a, b)
			l.segments = append(l.segments, s)
			l.Bytes += int64(len(s.data))
			l.holds += s.memoryBytes()
		}
	}
	l.End = to
}

// FirstUnsynced returns the first offset that is not yet flushed to disk, or the parameter end if all earlier
// batches are flushed. A batch counts as unflushed if its timestamp is > since (Unix milliseconds) and its first
// offset is >= least.
//
// Only the active segment can have unflushed batches, because a segment is flushed when it rolls. Otherwise
// compaction could remove a record in favor of a newer record that is then lost.
func (l *Log) FirstUnsynced(end, minimum Offset, since int64) Offset {
	if len(l.segments) == 0 {
		return end
	}
	for i, active := len(l.segments)-1, l.activeSegment(); i >= active; i-- {
		s := l.segments[i]
		for n := s.find(end); n > 0; n-- {
			if s.batches[n-1].maxTime <= since || s.offset(n-1) < max(minimum, l.Cleaned) { // Compacted batches count as flushed.
				return end
			}
			end = s.offset(n - 1)
		}
	}
	return end
}
