package client

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// Limits for a request that any broker can answer: anyBrokerTimeout is the total timeout, and maxTries is the maximum
// number of attempts.
const (
	anyBrokerTimeout = 5 * time.Second
	maxTries         = 4
)

// otherAfter is how long to wait for a response before the same request is also sent to another broker.
const otherAfter = 300 * time.Millisecond

// AskAny sends a request that any broker can answer, and returns the first response. The function ask makes one
// attempt. A broker may hang or may have just stopped, so AskAny starts more attempts in parallel after a short
// delay. The result took is the duration of the successful attempt.
func AskAny[T any](ctx context.Context, ask func(ctx context.Context) (T, error)) (answer T, took time.Duration, err error) {
	return firstAnswer(ctx, anyBrokerTimeout, maxTries, func(ctx context.Context, _ int) (T, error) { return ask(ctx) })
}

// firstAnswer calls the function ask with i from 0 to tries-1, and returns the first success or authorization
// error. It starts the next call when all earlier calls have failed, or when the delay otherAfter has passed.
func firstAnswer[T any](ctx context.Context, maximum time.Duration, tries int, ask func(ctx context.Context, i int) (T, error)) (answer T, took time.Duration, err error) {
	ctx, cancel := context.WithTimeout(ctx, maximum)
	defer cancel() // cancels the attempts that are still running
	type result struct {
		answer   T
		err      error
		took     time.Duration
		panicked *Panic
	}
	results, asked, failed := make(chan result, tries), 0, 0
	another := func() {
		i, began := asked, time.Now()
		asked++
		go func() {
			var r result
			r.panicked = Try(func() { r.answer, r.err = ask(ctx, i) })
			r.took = time.Since(began)
			results <- r
		}()
	}
	late := time.NewTicker(otherAfter)
	defer late.Stop()
	for another(); ; {
		select {
		case r := <-results:
			failed++
			switch {
			case r.panicked != nil:
				panic(r.panicked)
			case r.err == nil || IsAuthorizationError(r.err):
				return r.answer, r.took, r.err
			case failed == tries || ctx.Err() != nil:
				return answer, 0, r.err
			case failed == asked:
				another()
			}
		case <-late.C:
			if asked < tries {
				another()
			}
		}
	}
}

// askAnyBroker is like AskAny, but also chooses the broker for each attempt. The client library picks the first
// broker, and so discovers the others. The library may pick a hung broker repeatedly, so later attempts go to each
// broker in turn, starting with the broker that responded last.
func askAnyBroker[T any](ctx context.Context, c *Cluster, ask func(ctx context.Context, to kmsg.Requestor) (T, error)) (answer T, took time.Duration, err error) {
	var asked atomic.Uint32
	first := c.answers.Load()
	return AskAny(ctx, func(ctx context.Context) (T, error) {
		all, n := c.client.DiscoveredBrokers(), asked.Add(1)-1
		if n == 0 || len(all) == 0 {
			return ask(ctx, c.client)
		}
		turn := first + n - 1
		answer, err := ask(ctx, all[int(turn)%len(all)])
		if err == nil {
			c.answers.Store(turn % uint32(len(all)))
		}
		return answer, err
	})
}
