package sim

import (
	"math"

	"partita/engine/lists"
	"partita/engine/protocol"
)

// window is how many offsets of a partition a ledger remembers one by one.
const window = 65_536

// account is one partition of a ledger.
type account struct {
	opened    bool
	base      protocol.Offset // the oldest offset remembered
	end       protocol.Offset // one past the newest
	counts    ring            // how often each was processed; empty while each was once, and none left out
	committed protocol.Offset
	skipped   int64 // records that left the window committed and unprocessed, and are not yet counted as lost
	last      protocol.Offset
	by        *Consumer // who processed last; nil after a new start
	owner     *Consumer // who had the partition last
	moved     bool      // to owner, whose position is not known yet
	told      stretches // records that were counted as lost or skipped
	handed    stretches // records that were written to an error topic instead of being processed
	unknown   stretches // records that may have been processed more often than counts says
	sent      stretches // records that Kafka clients of the group have fetched; the newest stretches
	pending   bool      // a Kafka client has committed an offset in a transaction that is open
	back      string    // the setting that sent the group back behind what it had committed, until it reads something new
	unread    bool      // nobody has it since then: it was taken away, or its owner does not run
	since     protocol.Time
	progress  progress
	failures  []Failure // oldest first
}

// find returns the account of a partition, or nil if it has none. The ledger may be nil.
func (l *ledger) find(id protocol.TopicID, p protocol.Partition) *account {
	if l == nil || int(id) >= len(l.topics) || p < 0 || int(p) >= len(l.topics[id]) {
		return nil
	}
	return &l.topics[id][p]
}

// open starts remembering at the first offset that was ever polled.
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

// unseen returns the offsets from first to end that are not counted as processed.
func (a *account) unseen(first, end protocol.Offset) (list stretches) {
	list = list.add(first, min(end, a.base))
	for o := max(first, a.base); a.counts.len() > 0 && o < min(end, a.end); o++ {
		if a.count(o) == 0 {
			list = list.add(o, o+1)
		}
	}
	return list.add(max(first, a.end), end)
}

// doubt marks offsets as unknown, and returns how many of them were not marked before.
func (a *account) doubt(first, end protocol.Offset) int64 {
	before := a.unknown.count()
	a.unknown = a.unknown.cover(first, end)
	return a.unknown.count() - before
}

// add counts one record, and moves the window when it is newer than the newest.
func (a *account) add(o protocol.Offset) {
	a.open(o)
	if o < a.base {
		return // too old to remember
	}
	if a.follows(o, o+1) {
		return
	}
	if o >= a.end {
		a.reach(o + 1)
	}
	if n := &a.counts.span(o, o+1)[0]; *n < 255 {
		*n++
	}
}

// addRun counts records that are all newer than the newest.
func (a *account) addRun(first, end protocol.Offset) {
	a.open(first)
	if a.follows(first, end) {
		return
	}
	a.reach(first + 1) // which may be far ahead
	a.reach(end)
	a.once(first, end)
}

// follows counts records of an account where all is in order, if it still is with them.
// Else the account has a ring from now on; most never need one.
func (a *account) follows(first, end protocol.Offset) bool {
	if a.counts.len() > 0 {
		return false
	}
	if first == a.end {
		a.end, a.base = end, max(a.base, end-window)
		return true
	}
	before := a.end
	a.end = a.base
	a.reach(before)
	a.once(a.base, before)
	return false
}

// once says of offsets in the ring that each was processed once.
func (a *account) once(first, end protocol.Offset) {
	for o := first; o < end; {
		span := a.counts.span(o, end)
		for i := range span {
			span[i] = 1
		}
		o += protocol.Offset(len(span))
	}
}

// cut forgets what was processed from an offset on: the log lost it, and other records get
// those offsets.
func (a *account) cut(end protocol.Offset) {
	a.mended(end, math.MaxInt64)
	for _, list := range [...]*stretches{&a.told, &a.handed, &a.unknown, &a.sent} {
		*list = list.without(end, math.MaxInt64)
	}
	if end >= a.end {
		return
	}
	if a.counts.len() > 0 && end > a.base {
		a.end = end
		return // reach clears what is behind the end
	}
	a.base, a.end, a.counts = min(a.base, end), end, ring{}
}

// mended forgets failures of records that were processed.
func (a *account) mended(first, end protocol.Offset) {
	if len(a.failures) > 0 {
		a.failures = lists.RemoveFunc(a.failures, func(f Failure) bool { return f.Offset >= first && f.Offset < end })
	}
}

func (a *account) reach(end protocol.Offset) {
	if end-a.end > window { // a seek far ahead: nothing older stays in the window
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
				if span[i] == 0 && a.base < a.committed && !a.told.has(a.base) && !a.handed.has(a.base) && !a.unknown.has(a.base) {
					a.skipped++
				}
				a.base++
			}
			span[i] = 0
			a.end++
		}
	}
}
