package host

import (
	"maps"
	"sync"
	"time"

	"partita/engine/room"
)

// Burst sizes of the rate limits for script lines, in seconds of the allowed rate. lineBurst applies to an address
// and to a room. guestBurst applies to one participant's browser, and is small so that one participant cannot
// flood the room.
const (
	lineBurst  = 60
	guestBurst = 10
)

// allowance is a token bucket. It is refilled at a fixed rate, up to a maximum.
type allowance struct {
	left int64
	at   time.Time // time of the last refill; zero if the bucket was never used
}

// refill adds the tokens for the time since the last refill, at rate tokens a second. The bucket holds no more
// than most tokens, and a new bucket starts full.
func (a *allowance) refill(rate, most int64) {
	now := time.Now()
	if a.at.IsZero() {
		a.left, a.at = most, now
	}
	if more := now.Sub(a.at).Milliseconds() * rate / 1000; more > 0 {
		a.left, a.at = min(most, a.left+more), now
	}
}

// lineLimiter limits the rate of script lines, with one token bucket for each address or browser.
type lineLimiter struct {
	mu   sync.Mutex
	from map[budgetKey]*allowance
}

// grantLines returns how many of n script lines a visitor is allowed to run now. Each participant's browser has
// its own limit, so a participant who floods a room does not use up the limit of other users at the same address.
func (rs *Rooms) grantLines(who *room.Visitor, n int64) int64 {
	if who.Host == "" {
		return n // the server's own scripts have no limit
	}
	l := &rs.limits
	if who.Standing == room.Participant && who.Browser != "" {
		n = rs.guests.grant(budgetKey{home: who.Browser}, n, int64(l.GuestLines), guestBurst)
	}
	return rs.lines.grant(budgetKeyOf(who), n, int64(l.Lines), lineBurst)
}

// addressesMost is the number of buckets at which lineLimiter starts to delete the buckets that are full.
const addressesMost = 1000

// grant returns how many of n lines the given address or browser is allowed to run now. rate is in lines a second,
// and burst is in seconds.
func (l *lineLimiter) grant(mine budgetKey, n, rate, burst int64) int64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	if len(l.from) >= addressesMost {
		maps.DeleteFunc(l.from, func(_ budgetKey, a *allowance) bool {
			a.refill(rate, rate*burst)
			return a.left == rate*burst
		})
	}
	if l.from == nil {
		l.from = map[budgetKey]*allowance{}
	}
	a := l.from[mine]
	if a == nil {
		a = &allowance{}
		l.from[mine] = a
	}
	return a.acquire(n, rate, rate*burst)
}

// acquire removes up to n tokens from the bucket and returns how many it removed.
func (a *allowance) acquire(n, rate, most int64) int64 {
	a.refill(rate, most)
	n = max(0, min(n, a.left))
	a.left -= n
	return n
}

// unpack decompresses record batches for the parts of a room that have no codecs. If the room has used up its
// decompression budget, it returns the batches unchanged. The decompressed size is known only afterwards, so a
// batch can exceed the budget. The room then waits longer for the refill.
func (h *Host) unpack(batches []byte) []byte {
	rate := int64(h.rooms.limits.Unpacked)
	h.unpacked.refill(rate, rate)
	if h.unpacked.left <= 0 {
		return batches
	}
	opened := h.rooms.open(batches)
	if len(opened) != len(batches) {
		h.unpacked.left -= int64(len(opened))
	}
	return opened
}
