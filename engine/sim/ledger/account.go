package ledger

import (
	"math"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// window is the size of a sliding window of offsets. Per group and partition, the ledger counts how often each record in
// that window was processed.
const window = 65_536

// account records what one consumer group has processed in one partition.
type account struct {
	opened    bool
	wasReset  bool            // auto.offset.reset has chosen a position before
	base      protocol.Offset // the oldest offset in the window
	end       protocol.Offset // one past the newest offset in the window
	counts    ring            // processing count per offset; empty while every offset was processed exactly once
	committed protocol.Offset
	// The position that auto.offset.reset chose. It is 0 without such a reset, or if the group later moved back.
	resumed   protocol.Offset
	polled    protocol.Offset // the offset after the last record that a simulated consumer polled
	anomalies *anomalies      // lost and skipped records; usually nil, see ensureAnomalies
	last      protocol.Offset
	by        *Consumer    // the consumer that processed the last record; nil after an assignment or offset reset
	owner     *Consumer    // the consumer that the partition was last assigned to
	moved     bool         // true if the partition has a new owner whose position is not known yet
	handed    offsetRanges // records that were written to an error topic instead of being processed
	unknown   offsetRanges // records that may have been processed more often than the field counts says
	sent      offsetRanges // the newest ranges of records that the group has fetched
	pending   bool         // true if a real Kafka client has committed an offset in a transaction that is still open
	// back is the reason why the group now reads before its committed offset: the name of a setting or tool
	// option. It is cleared when the group reaches a record that it has not processed before.
	back     string
	progress progress
	failures []Failure // records that the application failed to process, oldest first
}

// anomalies is an optional part of an account. It exists only after a group has missed records, or has removed a
// member that was still running.
type anomalies struct {
	lost, skipped missed
	// skippedAtStart is true if the group's first start in the partition was after the oldest record.
	skippedAtStart bool
	firstStart     protocol.Offset // the offset of that start if it does no harm, or 0; see noteFirstStart
	skippedAt      protocol.Time   // when the group last skipped records
	deleted        Deletions
	// unreported counts the lost records that have left the offset window, but are not yet in the group's totals.
	unreported int64
	gap        offsetRange // offsets that are known to be unprocessed; see nextProcessed
	eviction   eviction
}

// eviction describes how a partition's previous owner lost the partition although that consumer was still running.
type eviction struct {
	name    string          // the previous owner
	setting string          // PollTimeout or SessionTimeout
	end     protocol.Offset // the previous owner had polled the records before this offset
}

// ensureAnomalies returns a.anomalies, and creates it if needed.
func (a *account) ensureAnomalies() *anomalies {
	if a.anomalies == nil {
		a.anomalies = &anomalies{}
	}
	return a.anomalies
}

// isMissed reports whether the record at offset o counts as lost or skipped.
func (a *account) isMissed(o protocol.Offset) bool {
	return a.anomalies != nil && (a.anomalies.lost.offsets.has(o) || a.anomalies.skipped.offsets.has(o))
}

// open starts the offset window at the first offset that the group ever polled. Later calls do nothing.
func (a *account) open(at protocol.Offset) {
	if !a.opened {
		a.opened, a.base, a.end = true, at, at
	}
}

func (a *account) count(o protocol.Offset) uint8 {
	switch {
	case o < a.base || o >= a.end:
		return 0
	case a.counts.len() == 0:
		return 1
	}
	return a.counts.count(o)
}

// nextProcessed returns the first offset after o that is counted as processed, or a.end. It caches the unprocessed
// gap that it found. Otherwise a large gap would be searched again for each record that the group processes in it.
func (a *account) nextProcessed(o protocol.Offset) protocol.Offset {
	gap := &a.ensureAnomalies().gap
	if o < gap.first || o >= gap.end {
		*gap = offsetRange{o, max(o+1, a.base)}
		for gap.end < a.end && a.count(gap.end) == 0 {
			gap.end++
		}
	}
	return max(gap.end, a.base)
}

// unseen returns the offsets from first to end that are not counted as processed.
func (a *account) unseen(first, end protocol.Offset) (list offsetRanges) {
	list = list.add(first, min(end, a.base))
	for o := max(first, a.base); a.counts.len() > 0 && o < min(end, a.end); o++ {
		if a.count(o) == 0 {
			list = list.add(o, o+1)
		}
	}
	return list.add(max(first, a.end), end)
}

// markUnknown marks the offsets in [first, end) as having an unknown processing count. It returns how many of them
// were not marked before.
func (a *account) markUnknown(first, end protocol.Offset) int64 {
	before := a.unknown.count()
	a.unknown = a.unknown.cover(first, end)
	return a.unknown.count() - before
}

// add counts the record at offset o as processed once more. If o is beyond the window, the window moves forward.
func (a *account) add(o protocol.Offset) {
	a.open(o)
	if m := a.anomalies; m != nil && o >= m.gap.first && o < m.gap.end {
		m.gap.first = o + 1
	}
	if o < a.base {
		return // the offset has already left the window
	}
	if a.extendInOrder(o, o+1) {
		return
	}
	if o >= a.end {
		a.extendWindow(o + 1)
	}
	if n := &a.counts.span(o, o+1)[0]; *n < 255 {
		*n++
	}
}

// addRun counts the records in [first, end) as processed once. first must not be below a.end.
func (a *account) addRun(first, end protocol.Offset) {
	a.open(first)
	if a.extendInOrder(first, end) {
		return
	}
	a.extendWindow(first + 1) // skip the gap before first, which may be large
	a.extendWindow(end)
	a.markProcessedOnce(first, end)
}

// extendInOrder is the fast path for accounts in which every record was processed once and in order. If the
// offsets [first, end) continue that sequence, it extends the window and returns true. Otherwise it allocates the
// ring buffer of per-offset counts if needed, and returns false. Most accounts never need that buffer.
func (a *account) extendInOrder(first, end protocol.Offset) bool {
	if a.counts.len() > 0 {
		return false
	}
	if first == a.end {
		a.end, a.base = end, max(a.base, end-window)
		return true
	}
	before := a.end
	a.end = a.base
	a.extendWindow(before)
	a.markProcessedOnce(a.base, before)
	return false
}

// markProcessedOnce sets the processing count of each offset in [first, end) to 1.
func (a *account) markProcessedOnce(first, end protocol.Offset) {
	for o := first; o < end; {
		span := a.counts.span(o, end)
		for i := range span {
			span[i] = 1
		}
		o += protocol.Offset(len(span))
	}
}

// truncate removes all state for the offsets at or above the parameter end. The log was truncated there, so new
// records will reuse these offsets.
func (a *account) truncate(end protocol.Offset) {
	a.removeFailures(end, math.MaxInt64)
	a.resumed = min(a.resumed, end)
	if m := a.anomalies; m != nil {
		m.lost.offsets, m.skipped.offsets = m.lost.offsets.within(0, end), m.skipped.offsets.within(0, end)
		m.gap, m.eviction.end = offsetRange{}, min(m.eviction.end, end)
	}
	for _, list := range [...]*offsetRanges{&a.handed, &a.unknown, &a.sent} {
		*list = list.without(end, math.MaxInt64)
	}
	if end >= a.end {
		return
	}
	if a.counts.len() > 0 && end > a.base {
		a.end = end
		return // extendWindow clears the stale counts beyond the new end
	}
	a.base, a.end, a.counts = min(a.base, end), end, ring{}
}

// removeFailures removes the recorded processing failures for the offsets in [first, end).
func (a *account) removeFailures(first, end protocol.Offset) {
	if len(a.failures) > 0 {
		a.failures = lists.RemoveFunc(a.failures, func(f Failure) bool { return f.Offset >= first && f.Offset < end })
	}
}

func (a *account) extendWindow(end protocol.Offset) {
	if end-a.end > window { // after a seek far ahead, no old offset stays in the window
		a.base, a.end = end-1, end-1
		a.counts = ring{}
	}
	for int64(end-a.base) > a.counts.len() && a.counts.len() < window {
		a.counts.grow(a.base, a.end)
	}
	for a.end < end {
		span := a.counts.span(a.end, end)
		for i := range span {
			if a.end-a.base >= window {
				if span[i] == 0 && a.base < a.committed && !a.isMissed(a.base) && !a.handed.has(a.base) && !a.unknown.has(a.base) {
					a.ensureAnomalies().lost.add(offsetRanges{{a.base, a.base + 1}})
					a.anomalies.unreported++
				}
				a.base++
			}
			span[i] = 0
			a.end++
		}
	}
}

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
