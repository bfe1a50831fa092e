package limit

import (
	"testing"
	"testing/synctest"
	"time"
)

// TestAnswers checks that small responses are not counted and that large responses wait while the memory limit is
// reached. The connection that has held memory the longest must be closed first.
func TestAnswers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		a := newAnswers(3 << 20)
		ended := ""
		hold := func(name string, size int) *Answer {
			var h *Answer
			h = a.Track(func() { ended += name; h.SetSize(0) })
			h.SetSize(size)
			time.Sleep(time.Minute)
			return h
		}
		for range 1000 {
			a.Track(nil).SetSize(answerFree)
		}
		first := hold("first ", 1<<20)
		hold("second ", 1<<20)
		if a.Full() || !a.Wait(nil) {
			t.Error("Full is true or Wait failed although only 2 of 3 MiB are used")
		}
		hold("third ", 3<<19)
		if !a.Full() {
			t.Error("Full is false although the responses exceed the limit")
		}
		if !a.Wait(nil) || ended != "first " {
			t.Errorf("Wait closed the connections %q, want only the first", ended)
		}
		first.SetSize(4 << 20) // memory still counts while the connection is closing
		gone := make(chan struct{})
		close(gone)
		if a.Wait(gone) {
			t.Error("Wait returned true although gone was closed, want false")
		}
	})
	synctest.Test(t, func(t *testing.T) { // Wait returns as soon as memory is released.
		a := newAnswers(1 << 20)
		h := a.Track(func() { t.Error("a connection was closed before answerPatience had passed") })
		h.SetSize(1 << 20)
		go h.SetSize(0)
		start := time.Now()
		if a.Wait(nil); time.Since(start) > 0 {
			t.Errorf("Wait took %v after the memory was released, want no delay", time.Since(start))
		}
	})
}
