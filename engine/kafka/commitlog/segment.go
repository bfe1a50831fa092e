package commitlog

// chunkBytes limits the size of one in-memory piece of a segment. Small pieces keep the active end of the log in the
// CPU cache. They also keep snapshots cheap, because a snapshot shares all pieces except the last (see CopyTo).
const chunkBytes = 64 << 10

// minZeroCopyBytes is the smallest batch size at which Append keeps the caller's bytes instead of copying them.
const minZeroCopyBytes = chunkBytes / 2

// segment is one in-memory piece of a Kafka segment (a file of up to segment.bytes). It holds whole record
// batches. Written bytes never change or move, because readers and snapshots alias them. The field "before" is 0
// in the first piece of a Kafka segment, and positive in its other pieces.
type segment struct {
	base     Offset // offset of the first record
	data     []byte
	room     int32 // capacity preallocated for data, in bytes; 0 if none
	batches  []batchEntry
	maxTime  int64
	modified int64 // when the last batch was appended

	// These fields describe the whole Kafka segment and are copied to each new piece.
	before    int64 // bytes in the segment's earlier pieces
	first     int64 // largest timestamp of the first batch, for segment.ms; -1 if none
	created   int64
	jitterMs  int64 // how much earlier the segment rolls (segment.jitter.ms)
	indexed   int64 // number of entries in the offset index
	unindexed int64 // bytes appended since the last index entry
}

// batchEntry locates a batch in its segment. It has no pointers, so the garbage collector does not scan it.
type batchEntry struct {
	last    Offset // offset of the batch's last record
	maxTime int64
	pos     int32
	count   int32
}

// find returns the index of the batch that contains offset o, or len(batches).
func (s *segment) find(o Offset) int {
	lo, hi := 0, len(s.batches)
	for lo < hi {
		mid := int(uint(lo+hi) / 2)
		if s.batches[mid].last < o {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	return lo
}

// from returns as many whole batches of batches[i:to] as fit in limit bytes, but at least one (KIP-74). next is
// the offset after the returned batches.
func (s *segment) from(i, to int, limit int64) (batches []byte, next Offset) {
	if i >= to {
		return nil, 0
	}
	start := s.batches[i].pos
	lo, hi := i+1, to // binary search for the first batch that does not fit
	for lo < hi {
		mid := int(uint(lo+hi+1) / 2)
		if int64(s.end(mid)-start) <= limit {
			lo = mid
		} else {
			hi = mid - 1
		}
	}
	end := s.end(lo)
	return s.data[start:end:end], s.batches[lo-1].last + 1
}

// end returns the byte position after the first n batches.
func (s *segment) end(n int) int32 {
	if n == len(s.batches) {
		return int32(len(s.data))
	}
	return s.batches[n].pos
}

// batch returns the bytes of batch i.
func (s *segment) batch(i int) []byte {
	return s.data[s.batches[i].pos:s.end(i+1)]
}

// offset returns the offset at which batch i begins.
func (s *segment) offset(i int) Offset {
	if i == 0 {
		return s.base
	}
	return s.batches[i-1].last + 1
}

// part returns a segment with batches[a:b] that shares the bytes of s.
func (s *segment) part(a, b int) *segment {
	lo, hi := s.end(a), s.end(b)
	n := *s
	n.base, n.before, n.maxTime, n.room = s.offset(a), s.before+int64(lo), -1, 0
	n.data, n.batches = s.data[lo:hi:hi], append([]batchEntry(nil), s.batches[a:b]...)
	for i := range n.batches {
		n.batches[i].pos -= lo
		n.maxTime = max(n.maxTime, n.batches[i].maxTime)
	}
	return &n
}
