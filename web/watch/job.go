package watch

import (
	"time"

	"partita/web/remote"
)

// share is how much of its time a broker may spend on answers: one part of so many.
const share = 20

// restMost is the longest rest after an answer, which may have been slow for other reasons.
const restMost = 10 * time.Second

// rest is how long a broker is left alone after an answer that took so long.
func rest(took time.Duration) time.Duration { return min(share*took, restMost) }

// patience is how long a look waits for an answer. One that comes later is in the next picture.
const patience = 500 * time.Millisecond

// job is something that is asked again and again, beside other things: one request at a time, and
// the next only when the broker has had its rest. So what hangs holds up nothing else.
type job[T any] struct {
	answer   chan T // nil: nothing is under way
	began    time.Time
	due      time.Time
	took     time.Duration
	panicked *remote.Panic // set before the answer is sent, which is empty then
	silent   bool          // nothing has come since an answer was late or failed, however often it was asked
}

// ask begins to ask, if nothing is under way and the time has come.
func (j *job[T]) start(ask func() T) {
	if j.answer != nil || time.Now().Before(j.due) {
		return
	}
	answer := make(chan T, 1) // nobody may be there any more to take it
	j.answer = answer
	began := time.Now()
	j.began = began
	go func() {
		var a T
		j.panicked = remote.Try(func() { a = ask() })
		j.took = time.Since(began) // read after the answer
		answer <- a
	}()
}

// lateAfter is how long an answer takes that one does not count on any more.
const lateAfter = 2 * time.Second

// take gives an answer that comes before a look is over. Nobody waits for who is silent.
func (j *job[T]) take(over <-chan struct{}) (answer T, ok bool) {
	if j.answer == nil {
		return answer, false
	}
	select {
	case answer = <-j.answer:
		return answer, j.done()
	default:
	}
	if !j.silent {
		select {
		case answer = <-j.answer:
			return answer, j.done()
		case <-over:
		}
	}
	j.silent = j.silent || time.Since(j.began) > lateAfter
	return answer, false
}

// asked tells whether there has been an answer.
func (j *job[T]) asked() bool { return !j.due.IsZero() }

// done ends a request. If it has panicked, the look that takes its answer panics, too.
func (j *job[T]) done() bool {
	j.answer, j.due = nil, time.Now().Add(rest(j.took))
	if j.panicked != nil {
		panic(j.panicked)
	}
	return true
}
