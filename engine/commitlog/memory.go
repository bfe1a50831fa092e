package commitlog

import "partita/engine/size"

// CopyHolds is about how much memory a copy of the log takes beside its original, in bytes. The two
// share their records.
func (l *Log) CopyHolds() int64 {
	return size.List(l.segments) + min(1, int64(len(l.segments)))*size.Of[segment]()
}

// Holds is about how much memory the log takes, in bytes.
func (l *Log) Holds() int64 { return l.holds }

// weight counts anew what Holds gives.
func (l *Log) weight() (bytes int64) {
	for _, s := range l.segments {
		bytes += s.holds()
	}
	return bytes
}

// holds is what a piece takes. It goes by what was asked for, not by what there is, so that copies
// of a log count the same.
func (s *segment) holds() int64 {
	return size.Piece + max(int64(s.room), int64(len(s.data))) + size.List(s.batches)
}

// Holds is about how much memory it takes to know the producers, in bytes.
func (ps *Producers) Holds() int64 {
	return size.Sequence*int64(len(ps.List)) + size.List(ps.Open) + size.List(ps.decided) + size.List(ps.Aborted)
}

// Blocks calls visit for each array of the log that copies can share, with the address of its first element
// and its size in bytes.
func (l *Log) Blocks(visit func(id any, bytes int64)) {
	for _, s := range l.segments {
		if len(s.batches) > 0 {
			visit(&s.data[0], max(int64(s.room), int64(cap(s.data))))
			visit(&s.batches[0], size.Piece+size.Of[batchEntry]()*int64(cap(s.batches)))
		}
	}
}
