package kafka

import (
	"sync"
	"sync/atomic"
	"time"
)

// evictAfter is how long a large request is safe from eviction, while it arrives or while it waits for its
// response. After that time, its connection can be closed to free memory for other requests.
const evictAfter = time.Second

// memory is the server's byte budget for large requests. A request acquires its full size before it is read,
// because partly read requests could otherwise deadlock.
//
// A client that sends very slowly, or whose request waits behind a long poll or a rebalance, could starve all
// others. The server therefore closes such a connection when another request is waiting for memory.
type memory struct {
	mu     sync.Mutex
	free   sync.Cond
	all    int // the total budget, in bytes
	left   int
	ending int // bytes still held by connections that are being closed
	held   map[*claim]struct{}
}

// claim is one large request's share of the memory budget.
type claim struct {
	size          int
	since         time.Time    // when the claim was made; reset when the request has fully arrived
	bytesReceived atomic.Int64 // how many bytes of the request have arrived
	arrived       bool
	ended         bool   // the connection was evicted and is closing
	stop          func() // closes the request's connection
}

func newMemory(size int) *memory {
	size = max(size, 1)
	m := &memory{all: size, left: size, held: map[*claim]struct{}{}}
	m.free.L = &m.mu
	return m
}

// acquire waits until n bytes are free and returns a claim on them. It returns nil if gone is closed while it
// waits. Small requests get nil at once, because the connection limit already bounds their memory. stop is called
// to evict the request. It must close gone, and it is allowed to block.
func (m *memory) acquire(n int, stop func(), gone <-chan struct{}) *claim {
	if n <= smallMost {
		return nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	n = min(n, m.all) // a request larger than the budget waits until the whole budget is free
	for m.left < n {
		m.evictSlowest(n - m.left)
		again := time.AfterFunc(evictAfter, m.free.Broadcast)
		m.free.Wait()
		again.Stop()
		select {
		case <-gone: // stop waiting: other requests may need the memory that this connection holds
			return nil
		default:
		}
	}
	m.left -= n
	c := &claim{size: n, since: time.Now(), stop: stop}
	m.held[c] = struct{}{}
	return c
}

// evictSlowest closes the connections whose requests arrive too slowly. It then closes the connections with the
// oldest complete requests, until at least missing bytes are about to be released.
func (m *memory) evictSlowest(missing int) {
	now := time.Now()
	for c := range m.held {
		on := now.Sub(c.since)
		if !c.arrived && on >= evictAfter && float64(c.bytesReceived.Load()) < paceLeast*on.Seconds() {
			m.hangUp(c)
		}
	}
	for m.ending < missing {
		var oldest *claim
		for c := range m.held {
			if c.arrived && !c.ended && now.Sub(c.since) >= evictAfter && (oldest == nil || c.since.Before(oldest.since)) {
				oldest = c
			}
		}
		if oldest == nil {
			return
		}
		m.hangUp(oldest)
	}
}

func (m *memory) hangUp(c *claim) {
	if !c.ended {
		c.ended = true
		m.ending += c.size
		go c.stop()
	}
}

// markArrived records that the request has been read completely.
func (m *memory) markArrived(c *claim) {
	if c == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	c.arrived, c.since = true, time.Now()
}

// release returns the claim's bytes to the budget.
func (m *memory) release(c *claim) {
	if c == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	delete(m.held, c)
	if m.left += c.size; c.ended {
		m.ending -= c.size
	}
	m.free.Broadcast()
}
