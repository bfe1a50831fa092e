package client

import (
	"sync"
	"sync/atomic"
	"time"
)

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
