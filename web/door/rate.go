package door

import (
	"maps"
	"sync"
	"time"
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
func (d *Door) GrantLines(g Guest, n int64) int64 {
	if g.Address == "" {
		return n // the server's own scripts have no limit
	}
	if !g.Trusted {
		n = d.browserLines.take(g, n, int64(d.budgets.GuestLines), GuestBurst)
	}
	return d.addressLines.take(g.atAddress(), n, int64(d.budgets.Lines), LineBurst)
}

// Bucket is a token bucket. The zero Bucket is full. It is not safe for concurrent use.
type Bucket struct {
	left int64
	at   time.Time // time of the last refill; zero if the bucket was never used
}

// Refill adds rate tokens for each second since the last refill, up to burst tokens. It returns the number of
// tokens in the bucket, which can be negative after Spend.
func (b *Bucket) Refill(rate, burst int64) int64 {
	now := time.Now()
	if b.at.IsZero() {
		b.left, b.at = burst, now
	}
	if more := now.Sub(b.at).Milliseconds() * rate / 1000; more > 0 {
		b.left, b.at = min(burst, b.left+more), now
	}
	return b.left
}

// Take refills the bucket, removes up to n tokens, and returns how many it removed.
func (b *Bucket) Take(n, rate, burst int64) int64 {
	n = max(0, min(n, b.Refill(rate, burst)))
	b.left -= n
	return n
}

// Spend removes n tokens, even if the bucket has fewer. It is for work whose cost is known only afterwards.
func (b *Bucket) Spend(n int64) { b.left -= n }

// pruneLeast is the minimum size for pruning a table of guests. A smaller table keeps its unused entries.
const pruneLeast = 1000

// rates holds one token bucket for each guest.
type rates struct {
	mu      sync.Mutex
	buckets map[Guest]*Bucket
	kept    int // number of buckets after the last pruning
}

// take removes up to n tokens from a guest's bucket, and returns how many it removed. The rate is in tokens per
// second. The bucket's capacity is the rate times the parameter burst, which is in seconds.
func (r *rates) take(g Guest, n, rate, burst int64) int64 {
	r.mu.Lock()
	defer r.mu.Unlock()
	// Prune only when the table has doubled, so that a flood of new browser ids costs constant time for each id.
	if len(r.buckets) >= max(pruneLeast, 2*r.kept) {
		maps.DeleteFunc(r.buckets, func(_ Guest, b *Bucket) bool { return b.Refill(rate, rate*burst) == rate*burst })
		r.kept = len(r.buckets)
	}
	if r.buckets == nil {
		r.buckets = map[Guest]*Bucket{}
	}
	b := r.buckets[g]
	if b == nil {
		b = &Bucket{}
		r.buckets[g] = b
	}
	return b.Take(n, rate, rate*burst)
}
