package poller

import (
	"testing"
	"time"
)

// TestSilentUntilAnswer checks that a late response marks a broker as silent, that a retry does not clear the
// mark, and that awaitResult does not wait for a silent broker.
func TestSilentUntilAnswer(t *testing.T) {
	t.Parallel()
	never, over := make(chan struct{}), make(chan struct{})
	close(over)
	var j job[int]
	hang := make(chan struct{})
	j.start(func() int { <-hang; return 1 })
	j.began = time.Now().Add(-lateAfter - time.Second)
	if _, ok := j.awaitResult(over); ok || !j.silent {
		t.Fatal("after lateAfter without a response, want no result and the broker marked as silent")
	}
	if _, ok := j.awaitResult(never); ok { // blocks forever if it waits for a silent broker
		t.Fatal("got a result while the request hangs, want none")
	}
	close(hang)
	for ok := false; !ok; _, ok = j.awaitResult(never) {
	}
	j.due = time.Time{}
	again := make(chan struct{})
	defer close(again)
	j.start(func() int { <-again; return 2 }) // a retry, as after a failed first request
	if j.awaitResult(over); !j.silent {
		t.Error("starting a retry cleared the silent flag, want it to stay set")
	}
}
