package sim

import (
	"partita/engine/kafka/protocol"
)

// pageSize is the number of counts in one page of a ring.
const pageSize = 1024

// ring is a ring buffer with one small counter per offset. Its pages are copy-on-write to keep snapshots cheap. A
// world with a million records per second takes two snapshots per second, and most counters do not change between
// them.
type ring struct {
	pages [][]uint8 // the length is a power of two; a nil page has only zero counts
	own   []bool    // true for each page that is not shared; empty if all are shared
}

// len returns how many offsets the ring can hold.
func (r *ring) len() int64 { return int64(len(r.pages)) * pageSize }

func (r *ring) page(o protocol.Offset) int { return int(o/pageSize) & (len(r.pages) - 1) }

func (r *ring) count(o protocol.Offset) uint8 {
	if len(r.pages) == 0 {
		return 0
	}
	if page := r.pages[r.page(o)]; page != nil {
		return page[o%pageSize]
	}
	return 0
}

// span returns the writable counts of the offsets in [from, end). The result stops at the end of the page.
func (r *ring) span(from, end protocol.Offset) []uint8 {
	i := r.page(from)
	if len(r.own) == 0 {
		r.own = make([]bool, len(r.pages))
	}
	if !r.own[i] {
		page := make([]uint8, pageSize)
		copy(page, r.pages[i])
		r.pages[i], r.own[i] = page, true
	}
	at := from % pageSize
	return r.pages[i][at:min(at+end-from, pageSize)]
}

// grow doubles the capacity, and keeps the counts of the offsets in [base, end).
func (r *ring) grow(base, end protocol.Offset) {
	grown := ring{pages: make([][]uint8, max(1, 2*len(r.pages)))}
	for o := base; o < end; {
		span := grown.span(o, end)
		for i := range span {
			span[i] = r.count(o)
			o++
		}
	}
	*r = grown
}

// share returns a copy that shares the pages. Both rings copy a page before they write to it.
func (r *ring) share() ring {
	if r.own != nil { // avoid a write if r belongs to a read-only snapshot
		r.own = nil
	}
	return ring{pages: append(r.pages[:0:0], r.pages...)}
}
