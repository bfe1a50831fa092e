package commitlog

import "partita/engine/base/size"

// CopyMemoryBytes estimates the additional memory that a copy of the log needs. The copy shares its records with
// the original.
func (l *Log) CopyMemoryBytes() int64 {
	return size.List(l.segments) + min(1, int64(len(l.segments)))*size.Of[segment]()
}

// MemoryBytes returns the log's estimated memory use.
func (l *Log) MemoryBytes() int64 { return l.holds }

// countMemoryBytes recomputes the value that MemoryBytes returns.
func (l *Log) countMemoryBytes() (bytes int64) {
	for _, s := range l.segments {
		bytes += s.memoryBytes()
	}
	return bytes
}

// memoryBytes estimates the memory use of a segment piece. It counts the requested size, not the slice capacity,
// so that all copies of a log report the same number.
func (s *segment) memoryBytes() int64 {
	return size.Piece + max(int64(s.room), int64(len(s.data))) + size.List(s.batches)
}

// MemoryBytes estimates the memory use of the producer state.
func (ps *Producers) MemoryBytes() int64 {
	return size.Sequence*int64(len(ps.List)) + size.List(ps.Open) + size.List(ps.decided) + size.List(ps.Aborted)
}

// Blocks calls visit for each data array and batch array of the log. Copies of the log can share these arrays.
// visit gets the address of the array's first element, and the array's size in bytes.
func (l *Log) Blocks(visit func(id any, bytes int64)) {
	for _, s := range l.segments {
		if len(s.batches) > 0 {
			visit(&s.data[0], max(int64(s.room), int64(cap(s.data))))
			visit(&s.batches[0], size.Piece+size.Of[batchEntry]()*int64(cap(s.batches)))
		}
	}
}
