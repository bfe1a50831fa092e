package remote

import (
	"context"
	"sync"
	"sync/atomic"
	"time"
)

// Limiter bounds the rate of the requests that visitors cause in a cluster. A request that exceeds the rate waits,
// as it does under a Kafka quota. A nil Limiter allows every request at once.
type Limiter struct {
	interval time.Duration // time between two requests at the full rate
	credit   time.Duration // unused time that can be saved for a burst
	shared   *Limiter

	turn chan struct{} // semaphore: callers wait in the order of their arrival
	next time.Time     // earliest time of the next request; guarded by the semaphore turn
}

// NewLimiter returns a limiter that allows perSecond requests a second. After a pause, it allows a burst of the
// given size. Each request must also pass the parent limiter "shared", which may be nil. A limiter has at most one
// request waiting in its parent, so a visitor with many requests cannot displace the other visitors.
func NewLimiter(perSecond, burst int, shared *Limiter) *Limiter {
	interval := time.Second / time.Duration(perSecond)
	return &Limiter{interval: interval, credit: time.Duration(burst-1) * interval, shared: shared, turn: make(chan struct{}, 1)}
}

// Wait blocks until one request may be sent, or returns the error of ctx. A cancelled call does not count against
// the rate.
func (l *Limiter) Wait(ctx context.Context) error {
	if l == nil {
		return nil
	}
	select {
	case l.turn <- struct{}{}:
		defer func() { <-l.turn }()
	case <-ctx.Done():
		return ctx.Err()
	}
	if delay := time.Until(l.next); delay > 0 {
		select {
		case <-time.After(delay):
		case <-ctx.Done():
		}
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := l.shared.Wait(ctx); err != nil {
		return err
	}
	if oldest := time.Now().Add(-l.credit); l.next.Before(oldest) {
		l.next = oldest
	}
	l.next = l.next.Add(l.interval)
	return nil
}

// cacheFor is how long the type Cached keeps a result.
const cacheFor = time.Second

// Cached shares one answer of the cluster among all visitors, so that more visitors add no requests. The zero
// value is an empty cache.
type Cached[T any] struct {
	mu      sync.Mutex
	expires time.Time
	err     error
	value   atomic.Pointer[T] // the last value that was loaded without an error
}

// Get returns the cached value or error. If that result is older than a second, it first calls the function load.
// Other callers wait for that call too. So load must have its own timeout, and must not use the caller's context.
func (c *Cached[T]) Get(load func() (T, error)) (value T, err error) {
	c.mu.Lock()
	defer c.mu.Unlock()
	if !time.Now().Before(c.expires) {
		if value, c.err = load(); c.err == nil {
			c.value.Store(new(value))
		}
		c.expires = time.Now().Add(cacheFor)
	}
	if c.err != nil {
		return value, c.err
	}
	return *c.value.Load(), nil
}

// latest returns the last value of any age without waiting. It calls Get only if no value was ever loaded.
func (c *Cached[T]) latest(load func() (T, error)) (T, error) {
	if value := c.value.Load(); value != nil {
		return *value, nil
	}
	return c.Get(load)
}
