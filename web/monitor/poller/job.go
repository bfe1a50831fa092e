package poller

import (
	"time"

	"partita/web/monitor/client"
)

// cooldownFactor limits the load on a broker: after a response, a job pauses for 20 times the response time.
const cooldownFactor = 20

// maxCooldown caps the pause after a response, because a slow response does not always mean a busy broker.
const maxCooldown = 10 * time.Second

// cooldown returns how long to wait before the next request to a broker, given the last response time.
func cooldown(took time.Duration) time.Duration { return min(cooldownFactor*took, maxCooldown) }

// responseWait is how long a poll waits for a response. A later response goes into the next snapshot.
const responseWait = 500 * time.Millisecond

// job runs a repeated request in the background, so a request that hangs blocks nothing else. At most one request
// is in flight, and the next request starts only after a cooldown.
type job[T any] struct {
	answer chan T // nil if no request is in flight
	began  time.Time
	due    time.Time
	took   time.Duration
	// The request's panic, if any. It is set before the (then empty) result is sent.
	panicked *client.Panic
	// A response was late or failed, and none has succeeded since. A retry does not reset this flag.
	silent bool
}

// start runs the given function in a new goroutine, unless a request is in flight or the next request is not due
// yet.
func (j *job[T]) start(ask func() T) {
	if j.answer != nil || time.Now().Before(j.due) {
		return
	}
	answer := make(chan T, 1) // buffered, because the result may never be received
	j.answer = answer
	began := time.Now()
	j.began = began
	go func() {
		var a T
		j.panicked = client.Try(func() { a = ask() })
		j.took = time.Since(began) // read only after the result is received
		answer <- a
	}()
}

// lateAfter is how long a request may stay unanswered before the broker counts as silent.
const lateAfter = 2 * time.Second

// awaitResult waits for the result of the request in flight. It gives up when the given channel is closed. It does
// not wait if the broker is marked as silent (not responding).
func (j *job[T]) awaitResult(over <-chan struct{}) (answer T, ok bool) {
	if j.answer == nil {
		return answer, false
	}
	select {
	case answer = <-j.answer:
		return answer, j.finish()
	default:
	}
	if !j.silent {
		select {
		case answer = <-j.answer:
			return answer, j.finish()
		case <-over:
		}
	}
	j.silent = j.silent || time.Since(j.began) > lateAfter
	return answer, false
}

// hasFinishedOnce reports whether at least one request has finished.
func (j *job[T]) hasFinishedOnce() bool { return !j.due.IsZero() }

// finish ends the request and starts the cooldown. If the request panicked, finish panics again in the caller's
// goroutine.
func (j *job[T]) finish() bool {
	j.answer, j.due = nil, time.Now().Add(cooldown(j.took))
	if j.panicked != nil {
		panic(j.panicked)
	}
	return true
}
