package remote

import (
	"context"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"
)

// anyMost is how long all brokers may take together for what any of them can answer, and triesMost how many
// are asked.
const (
	anyMost   = 5 * time.Second
	triesMost = 4
)

// otherAfter is how long one broker has for what any of them can answer before another is asked, too.
const otherAfter = 300 * time.Millisecond

// Anybody asks what any broker can answer, whatever the client's choice. One of them may hang or just have
// ended, so the others are asked soon, and the first answer counts. took is how long that one took.
func Anybody[T any](ctx context.Context, ask func(ctx context.Context) (T, error)) (answer T, took time.Duration, err error) {
	return firstAnswer(ctx, anyMost, triesMost, func(ctx context.Context, _ int) (T, error) { return ask(ctx) })
}

// firstAnswer calls ask with the numbers from 0 to below tries, and returns the first answer or refusal. It makes
// the next call when all earlier calls have failed, or after otherAfter.
func firstAnswer[T any](ctx context.Context, most time.Duration, tries int, ask func(ctx context.Context, i int) (T, error)) (answer T, took time.Duration, err error) {
	ctx, cancel := context.WithTimeout(ctx, most)
	defer cancel() // those that are not needed any more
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
			case r.err == nil || Refused(r.err):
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

// anyBroker is Anybody for a request that says to whom it goes. The client chooses first, and so learns which
// brokers there are. It may choose those that hang again and again, so after that each has its turn, and who
// answered last is the first.
func anyBroker[T any](ctx context.Context, c *Cluster, ask func(ctx context.Context, to kmsg.Requestor) (T, error)) (answer T, took time.Duration, err error) {
	var asked atomic.Uint32
	first := c.answers.Load()
	return Anybody(ctx, func(ctx context.Context) (T, error) {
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
