package remote

import (
	"context"
	"errors"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// flood starts goroutines that call l.Wait in a loop until ctx ends. It returns a counter of the successful calls.
func flood(ctx context.Context, l *Limiter, goroutines int) *atomic.Int64 {
	var passed atomic.Int64
	for range goroutines {
		go func() {
			for l.Wait(ctx) == nil {
				passed.Add(1)
			}
		}()
	}
	return &passed
}

// TestLimiter checks the rate of one visitor and of all visitors, in virtual time.
func TestLimiter(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		ctx, stop := context.WithTimeout(t.Context(), 10*time.Second)
		defer stop()
		alone := flood(ctx, NewLimiter(10, 20, nil), 64)
		shared := NewLimiter(10, 1, nil)
		greedy, modest := flood(ctx, NewLimiter(100, 1, shared), 64), flood(ctx, NewLimiter(100, 1, shared), 1)
		<-ctx.Done()
		synctest.Wait()
		if n := alone.Load(); n < 119 || n > 120 {
			t.Errorf("%d requests passed in 10 s, want a burst of 20 and then 10 a second", n)
		}
		if a, b := greedy.Load(), modest.Load(); a+b > 101 || b < 49 {
			t.Errorf("two visitors sent %d and %d requests, want half of 100 for each", a, b)
		}
	})
}

// TestCancelledWaitsAreFree checks that a visitor cannot use up the shared rate by sending requests and then
// disconnecting.
func TestCancelledWaitsAreFree(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		shared := NewLimiter(1, 1, nil)
		brief, stop := context.WithTimeout(t.Context(), time.Second/2)
		defer stop()
		for range 1000 {
			flood(brief, NewLimiter(1, 1, shared), 1)
		}
		<-brief.Done()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := shared.Wait(ctx); err != nil {
			t.Errorf("after 999 cancelled requests, the next request got %v, want its turn", err)
		}
	})
}

func TestCached(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var c Cached[int]
		loads, failure := 0, error(nil)
		load := func() (int, error) { loads++; return loads, failure }
		for range 2 {
			if n, err := c.Get(load); n != 1 || err != nil {
				t.Errorf("got %d, %v; want the first value", n, err)
			}
		}
		<-time.After(cacheFor)
		failure = errors.New("no broker answers")
		for range 2 {
			if _, err := c.Get(load); err != failure || loads != 2 {
				t.Errorf("got the error %v after %d loads, want the cached error of the second load", err, loads)
			}
		}
		if n, err := c.latest(load); n != 1 || err != nil {
			t.Errorf("latest returned %d, %v; want the first value", n, err)
		}
	})
}
