package limit

import (
	"context"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"
)

// waitInLoops starts goroutines that call l.Wait in a loop until ctx ends. It returns a counter of the successful calls.
func waitInLoops(ctx context.Context, l *Limiter, goroutines int) *atomic.Int64 {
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
		alone := waitInLoops(ctx, NewLimiter(10, 20, nil), 64)
		shared := NewLimiter(10, 1, nil)
		greedy, modest := waitInLoops(ctx, NewLimiter(100, 1, shared), 64), waitInLoops(ctx, NewLimiter(100, 1, shared), 1)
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
			waitInLoops(brief, NewLimiter(1, 1, shared), 1)
		}
		<-brief.Done()
		ctx, cancel := context.WithTimeout(t.Context(), time.Second)
		defer cancel()
		if err := shared.Wait(ctx); err != nil {
			t.Errorf("after 999 cancelled requests, the next request got %v, want its turn", err)
		}
	})
}

// TestTakeAndSpend checks that frequent calls lose no fraction of a token, and that a debt delays later calls.
func TestTakeAndSpend(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := NewLimiter(2, 20, nil)
		taken := l.Take(100)
		for range 34 {
			<-time.After(300 * time.Millisecond)
			taken += l.Take(100)
		}
		if taken != 40 {
			t.Errorf("took %d tokens in 10.2 s, want a burst of 20 and then 2 a second", taken)
		}
		l.Spend(10)
		if <-time.After(6 * time.Second); l.Take(100) != 2 {
			t.Error("want 2 tokens 6 s after a debt of 10")
		}
	})
}
