package limit

import (
	"cmp"
	"errors"
	"slices"
	"sync"
	"sync/atomic"
	"time"
)

// Thresholds for the bytes that one connection holds.
const (
	// tinyBytes is the memory that every connection can always use, even if the budget is used up. Up to this
	// amount, a connection never waits and is never evicted. Heartbeats, votes and page requests fit. The
	// connection limits bound the total.
	tinyBytes = 16 << 10
	// smallBytes is the threshold between small and large requests. Connections that hold more than this can
	// together fill only three quarters of the budget. The last quarter stays free for smaller requests.
	smallBytes = 64 << 10
)

const (
	// evictAfter is how long a connection can hold memory without progress before it can be evicted.
	evictAfter = time.Second
	// maxWait is how long a request for memory can wait before it is refused.
	maxWait = 30 * time.Second
	// timePerByte is the extra time that each received byte earns before the connection counts as stalled. So a
	// request must arrive at 1 MB/s or faster.
	timePerByte = time.Microsecond
)

// ErrMemory is the refusal for a connection that was evicted to free memory for other requests.
var ErrMemory = errors.New("the server is short of memory, and this request arrived too slowly or waited too long: try again later")

// errGone is the error when a connection closes while it waits for memory.
var errGone = errors.New("the connection has closed")

// epoch is the origin of the monotonic times that accounts store as integers.
var epoch = time.Now()

// memory is the budget for the bytes of requests (Budgets.RequestMemory).
type memory struct {
	door  *Door
	limit int64
	used  atomic.Int64
	// When the field used drops below wakeAt, the first waiting request for memory fits. wakeAt is 0 while no
	// request waits.
	wakeAt atomic.Int64

	mu       sync.Mutex
	accounts map[*Account]struct{}
	waiting  []*claim
	demand   map[Guest]*int64 // bytes that each person and each address is waiting for
	retry    *time.Timer      // looks for stalled connections again; nil if it is not running
}

// Account counts the bytes that one connection has sent and that the server still holds.
//
// A connection reserves memory with Claim. If the bytes fit into the budget, this costs two atomic additions.
// Otherwise the connection waits, and the address that waits for the fewest bytes is served first. Meanwhile the
// door evicts stalled connections, the largest first. A connection is stalled if its request arrives too slowly,
// or waits behind a long poll or a rebalance.
type Account struct {
	memory *memory
	held   atomic.Int64
	since  atomic.Int64 // time of the last progress, in nanoseconds since epoch
	stop   func(why error)

	guest   Guest // guarded by memory.mu
	evicted bool  // guarded by memory.mu
}

// claim is a request for memory that does not fit yet.
type claim struct {
	account         *Account
	bytes           int64
	guest           Guest
	address, person *int64     // this sender's two counters in memory.demand
	done            chan error // receives nil when the bytes are granted, or ErrMemory
}

// OpenAccount starts to count the memory of a connection. If the door evicts the connection, the callback stop
// runs in a new goroutine. The callback must interrupt the connection's reader, so that the memory is released.
func (d *Door) OpenAccount(g Guest, stop func(why error)) *Account {
	a := &Account{memory: &d.memory, guest: g, stop: stop}
	d.memory.mu.Lock()
	defer d.memory.mu.Unlock()
	d.memory.accounts[a] = struct{}{}
	return a
}

// RequestBytes returns the number of bytes that all requests hold now.
func (d *Door) RequestBytes() int64 { return d.memory.used.Load() }

// SetGuest changes the account's owner, for example after a login.
func (a *Account) SetGuest(g Guest) {
	a.memory.mu.Lock()
	defer a.memory.mu.Unlock()
	a.guest = g
}

// Close releases all memory of the account. The connection's goroutines must have stopped using the account.
func (a *Account) Close() {
	a.releaseAll()
	a.memory.mu.Lock()
	defer a.memory.mu.Unlock()
	delete(a.memory.accounts, a)
}

// Claim reserves n more bytes of the budget, and waits until they are available. Call it before you allocate the
// bytes. It fails if the given channel is closed, if the connection is evicted, or after maxWait. The connection
// must end after an error. Only one goroutine at a time can call Claim.
func (a *Account) Claim(n int, gone <-chan struct{}) error {
	m := a.memory
	bytes := m.counted(n)
	held := a.held.Load()
	if held+bytes <= tinyBytes {
		m.used.Add(bytes)
		a.held.Add(bytes)
		return nil
	}
	if held <= tinyBytes {
		a.markProgress()
	}
	// A large claim does not overtake waiting claims.
	if (held+bytes <= smallBytes || m.wakeAt.Load() == 0) && m.grant(a, bytes) {
		return nil
	}
	c := m.enqueue(a, bytes)
	timeout := time.NewTimer(maxWait)
	defer timeout.Stop()
	select {
	case <-timeout.C:
		m.door.RefuseAt(RequestMemoryLimit)
		return m.cancel(c, ErrMemory)
	case err := <-c.done:
		return err
	case <-gone:
		return m.cancel(c, errGone)
	}
}

// Received records that n more bytes of a request have arrived. This progress keeps the connection from counting
// as stalled.
func (a *Account) Received(n int) {
	if a.held.Load() > tinyBytes {
		a.since.Store(min(a.since.Load()+int64(n)*int64(timePerByte), int64(time.Since(epoch))))
	}
}

// Release gives n bytes back to the budget. An earlier Claim must have reserved them.
func (a *Account) Release(n int) { a.release(a.memory.counted(n)) }

func (a *Account) releaseAll() { a.release(a.held.Load()) }

func (a *Account) release(bytes int64) {
	if a.held.Add(-bytes) > tinyBytes {
		a.markProgress()
	}
	if m := a.memory; m.used.Add(-bytes) < m.wakeAt.Load() {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.serve()
	}
}

func (a *Account) markProgress() { a.since.Store(int64(time.Since(epoch))) }

// counted returns how many bytes of the budget a request of n bytes uses. A request above half of the budget
// counts as exactly half. So one such request fits, but two do not.
func (m *memory) counted(n int) int64 { return min(int64(n), max(m.limit/2, smallBytes)) }

// ceiling returns a threshold for m.used. The account can get the given number of bytes only while m.used is at or
// below this threshold.
func (m *memory) ceiling(a *Account, bytes int64) int64 {
	if a.held.Load()+bytes <= smallBytes {
		return max(0, m.limit-bytes)
	}
	return max(0, m.limit/4*3-bytes)
}

// grant adds bytes to an account if they fit, and reports whether they did.
func (m *memory) grant(a *Account, bytes int64) bool {
	for ceiling := m.ceiling(a, bytes); ; {
		used := m.used.Load()
		if used > ceiling {
			return false
		}
		if m.used.CompareAndSwap(used, used+bytes) {
			a.held.Add(bytes)
			return true
		}
	}
}

// enqueue adds a waiting claim.
func (m *memory) enqueue(a *Account, bytes int64) *claim {
	m.mu.Lock()
	defer m.mu.Unlock()
	c := &claim{account: a, bytes: bytes, guest: a.guest, done: make(chan error, 1)}
	if a.evicted {
		c.done <- ErrMemory
		return c
	}
	c.address, c.person = m.addDemand(c.guest.atAddress(), bytes), m.addDemand(c.guest, bytes)
	m.waiting = append(m.waiting, c)
	m.serve()
	return c
}

// addDemand changes the bytes that a person or an address waits for, and returns the counter.
func (m *memory) addDemand(key Guest, bytes int64) *int64 {
	if m.demand == nil {
		m.demand = map[Guest]*int64{}
	}
	sum := m.demand[key]
	if sum == nil {
		sum = new(int64)
		m.demand[key] = sum
	}
	if *sum += bytes; *sum == 0 {
		delete(m.demand, key)
	}
	return sum
}

// finish ends the wait of the claim at index i with the given result.
func (m *memory) finish(i int, err error) {
	c := m.waiting[i]
	m.waiting = slices.Delete(m.waiting, i, i+1)
	m.addDemand(c.guest.atAddress(), -c.bytes)
	m.addDemand(c.guest, -c.bytes)
	c.done <- err
}

// cancel ends the wait of a claim. It returns nil if the claim was granted in the meantime.
func (m *memory) cancel(c *claim, why error) error {
	m.mu.Lock()
	defer m.mu.Unlock()
	if i := slices.Index(m.waiting, c); i >= 0 {
		m.finish(i, why)
		m.serve()
	}
	return <-c.done
}

// servedBefore reports whether c should get its memory first, although the other claim has waited longer.
func (c *claim) servedBefore(older *claim) bool {
	switch {
	case *c.address != *older.address:
		return *c.address < *older.address
	case *c.person != *older.person:
		return *c.person < *older.person
	}
	return c.bytes < older.bytes
}

// serve grants waiting claims in their order. If the next claim does not fit, serve evicts stalled connections and
// schedules another try. The caller must hold m.mu.
func (m *memory) serve() {
	for len(m.waiting) > 0 {
		next := 0
		for i, c := range m.waiting {
			if c.servedBefore(m.waiting[next]) {
				next = i
			}
		}
		c := m.waiting[next]
		ceiling := m.ceiling(c.account, c.bytes)
		// Store the threshold before trying to grant the bytes, so that a concurrent release is not missed.
		m.wakeAt.Store(ceiling + 1)
		if !m.grant(c.account, c.bytes) {
			m.evictStalled(m.used.Load()-ceiling, c.account)
			m.scheduleRetry()
			return
		}
		c.account.markProgress()
		m.finish(next, nil)
	}
	m.wakeAt.Store(0)
}

func (m *memory) scheduleRetry() {
	if m.retry != nil {
		return
	}
	m.retry = time.AfterFunc(evictAfter/8, func() {
		m.mu.Lock()
		defer m.mu.Unlock()
		m.retry = nil
		m.serve()
	})
}

// evictStalled evicts stalled connections until their memory covers the missing bytes. The parameter needy is the
// account that waits for these bytes. That account is evicted only if all other accounts together hold too little,
// because then its request can never fit.
func (m *memory) evictStalled(missing int64, needy *Account) {
	type holder struct {
		*Account
		bytes, since int64
	}
	var stalled []holder
	now, others, ending := int64(time.Since(epoch)), int64(0), int64(0)
	for a := range m.accounts {
		h := holder{a, a.held.Load(), a.since.Load()}
		if a == needy {
			continue
		}
		others += h.bytes
		switch late := now-h.since >= int64(evictAfter); {
		// An evicted connection has the time evictAfter to release its memory.
		case a.evicted && !late:
			ending += h.bytes
		case !a.evicted && late && h.bytes > tinyBytes:
			stalled = append(stalled, h)
		}
	}
	if others < missing && now-needy.since.Load() >= int64(evictAfter) {
		m.evict(needy)
		return
	}
	slices.SortFunc(stalled, func(a, b holder) int { return cmp.Or(cmp.Compare(b.bytes, a.bytes), cmp.Compare(a.since, b.since)) })
	for ; ending < missing && len(stalled) > 0; stalled = stalled[1:] {
		ending += stalled[0].bytes
		m.evict(stalled[0].Account)
	}
}

func (m *memory) evict(a *Account) {
	a.evicted = true
	a.markProgress()
	m.door.RefuseAt(RequestMemoryLimit)
	if i := slices.IndexFunc(m.waiting, func(c *claim) bool { return c.account == a }); i >= 0 {
		m.finish(i, ErrMemory)
	}
	go a.stop(ErrMemory)
}

func (a *Account) isEvicted() bool {
	a.memory.mu.Lock()
	defer a.memory.mu.Unlock()
	return a.evicted
}
