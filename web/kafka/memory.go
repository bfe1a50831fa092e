package kafka

import (
	"sync"
	"sync/atomic"
	"time"
)

// patience is how long a large request may be held, on its way or waiting for something,
// before it has to make room for others that wait for its memory.
const patience = time.Second

// memory is what is left of the budget for large requests. One takes all that it claims
// before it comes, as its parts could not all be finished otherwise. Who then hardly sends
// it, or has it wait behind a long poll or in a rebalance, would starve all others: while
// somebody waits, such a connection is hung up on.
type memory struct {
	mu     sync.Mutex
	free   sync.Cond
	all    int // the budget
	left   int
	ending int // held by those who were hung up on
	held   map[*claim]struct{}
}

// claim is what one large request holds.
type claim struct {
	size    int
	since   time.Time    // when it was made, or when the request had come
	came    atomic.Int64 // bytes
	arrived bool
	ended   bool   // its connection was hung up on
	stop    func() // ends its connection
}

func newMemory(size int) *memory {
	size = max(size, 1)
	m := &memory{all: size, left: size, held: map[*claim]struct{}{}}
	m.free.L = &m.mu
	return m
}

// acquire waits until n bytes are free, or gone is closed: then there is no claim. Small requests
// never wait, and have none: they are bounded by the number of connections. stop closes gone,
// and may take its time.
func (m *memory) acquire(n int, stop func(), gone <-chan struct{}) *claim {
	if n <= smallMost {
		return nil
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	n = min(n, m.all) // one that is larger than the budget comes when there is no other
	for m.left < n {
		m.evictSlowest(n - m.left)
		again := time.AfterFunc(patience, m.free.Broadcast)
		m.free.Wait()
		again.Stop()
		select {
		case <-gone: // its end may be what others wait for
			return nil
		default:
		}
	}
	m.left -= n
	c := &claim{size: n, since: time.Now(), stop: stop}
	m.held[c] = struct{}{}
	return c
}

// evictSlowest hangs up on those whose requests come too slowly, and then on who has held one for
// longest, until so many bytes are on their way back.
func (m *memory) evictSlowest(missing int) {
	now := time.Now()
	for c := range m.held {
		on := now.Sub(c.since)
		if !c.arrived && on >= patience && float64(c.came.Load()) < paceLeast*on.Seconds() {
			m.hangUp(c)
		}
	}
	for m.ending < missing {
		var oldest *claim
		for c := range m.held {
			if c.arrived && !c.ended && now.Sub(c.since) >= patience && (oldest == nil || c.since.Before(oldest.since)) {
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

// arrived notes that a request has come.
func (m *memory) arrived(c *claim) {
	if c == nil {
		return
	}
	m.mu.Lock()
	defer m.mu.Unlock()
	c.arrived, c.since = true, time.Now()
}

// release gives back what a request held.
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
