package limit

import (
	"context"
	"sync"
	"time"
)

// Limiter is a token bucket. A caller either takes the available tokens and refuses the rest of its work (Take), or
// waits for a token, as under a Kafka quota (Wait). A Limiter is safe for concurrent use.
type Limiter struct {
	rate, burst float64 // tokens per second, and the capacity in tokens
	shared      *Limiter
	turn        chan struct{} // semaphore: callers of Wait pass in the order of their arrival

	mu     sync.Mutex
	tokens float64   // negative after Spend has overdrawn the bucket
	at     time.Time // time of the last refill
}

// NewLimiter returns a full limiter that gains perSecond tokens a second, up to burst tokens. Wait must also pass
// the parent limiter "shared", which can be nil. A limiter has at most one call waiting in its parent, so a guest
// with many requests cannot displace the other guests.
func NewLimiter(perSecond, burst int, shared *Limiter) *Limiter {
	return &Limiter{rate: float64(perSecond), burst: float64(burst), shared: shared, turn: make(chan struct{}, 1), tokens: float64(burst), at: time.Now()}
}

// refill adds the tokens that the limiter has gained since the last call. The caller must hold l.mu.
func (l *Limiter) refill() {
	now := time.Now()
	l.tokens, l.at = min(l.burst, l.tokens+now.Sub(l.at).Seconds()*l.rate), now
}

// Tokens returns the number of tokens in the bucket. The number can be negative after Spend.
func (l *Limiter) Tokens() float64 {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.refill()
	return l.tokens
}

// Take removes up to n tokens, and returns how many it removed.
func (l *Limiter) Take(n int) int {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.refill()
	n = max(0, min(n, int(l.tokens)))
	l.tokens -= float64(n)
	return n
}

// Spend removes n tokens, even if the bucket has fewer. It is for work whose cost is known only afterwards.
func (l *Limiter) Spend(n int) {
	l.mu.Lock()
	defer l.mu.Unlock()
	l.refill()
	l.tokens -= float64(n)
}

// Wait blocks until it has removed one token, or returns the error of ctx. A cancelled call removes no token. A nil
// Limiter allows every call at once.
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
	if missing := 1 - l.Tokens(); missing > 0 {
		select {
		case <-time.After(time.Duration(missing / l.rate * float64(time.Second))):
		case <-ctx.Done():
		}
	}
	if err := ctx.Err(); err != nil {
		return err
	}
	if err := l.shared.Wait(ctx); err != nil {
		return err
	}
	l.Spend(1)
	return nil
}
