package limit

import (
	"maps"
	"sync"
)

// Burst sizes of the rate limits for script lines, in seconds of the allowed rate. LineBurst applies to an address
// and to a room. GuestBurst applies to one participant's browser, and is small so that one participant cannot
// flood the room.
const (
	LineBurst  = 60
	GuestBurst = 10
)

// GrantLines returns how many of n script lines a guest is allowed to run now. Each participant's browser has its
// own limit, so a participant that floods a room does not use up the limit of other users at the same address.
func (d *Door) GrantLines(g Guest, n int) int {
	if !g.Trusted {
		n = d.browserLines.take(g, n, d.budgets.GuestLines, GuestBurst)
	}
	return d.addressLines.take(g.atAddress(), n, d.budgets.Lines, LineBurst)
}

// minPruneSize is the minimum size for pruning a table of guests. A smaller table keeps its unused entries.
const minPruneSize = 1000

// rates holds one token bucket for each guest.
type rates struct {
	mu      sync.Mutex
	buckets map[Guest]*Limiter
	kept    int // number of buckets after the last pruning
}

// take removes up to n tokens from a guest's bucket, and returns how many it removed. The rate is in tokens per
// second. The bucket's capacity is the rate times the parameter burst, which is in seconds.
func (r *rates) take(g Guest, n, rate, burst int) int {
	r.mu.Lock()
	defer r.mu.Unlock()
	// Prune only when the table has doubled, so that a flood of new browser ids costs constant time for each id.
	if len(r.buckets) >= max(minPruneSize, 2*r.kept) {
		maps.DeleteFunc(r.buckets, func(_ Guest, b *Limiter) bool { return b.Tokens() == b.burst })
		r.kept = len(r.buckets)
	}
	if r.buckets == nil {
		r.buckets = map[Guest]*Limiter{}
	}
	b := r.buckets[g]
	if b == nil {
		b = NewLimiter(rate, rate*burst, nil)
		r.buckets[g] = b
	}
	return b.Take(n)
}
