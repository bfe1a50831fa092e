package host

import (
	"runtime"
	"sync"
	"time"
)

// turns schedules the work of rooms. At most Limits.Processors rooms work at the same time, so that CPUs stay free
// for clients and viewers.
//
// The room with the least recent work goes first, so a quiet room rarely waits. To prevent starvation, a room that
// has waited for as long as its recent work took goes before all rooms that arrive later.
type turns struct {
	mu      sync.Mutex
	free    int
	waiting []*turn
}

// turn is a waiting room's entry in the queue.
type turn struct {
	due  time.Time // arrival time plus the room's recent work; the earliest goes first
	come chan struct{}
}

func newTurns(processors int) turns {
	if processors <= 0 {
		processors = runtime.GOMAXPROCS(0) / 2
	}
	return turns{free: max(1, processors)}
}

// acquire blocks until the caller's room is allowed to work. load is the room's recent work time.
func (t *turns) acquire(load time.Duration) {
	t.mu.Lock()
	if t.free > 0 {
		t.free--
		t.mu.Unlock()
		return
	}
	mine := &turn{time.Now().Add(load), make(chan struct{})}
	t.waiting = append(t.waiting, mine)
	t.mu.Unlock()
	<-mine.come
}

// release ends a turn and wakes the waiting room with the earliest due time.
func (t *turns) release() {
	t.mu.Lock()
	defer t.mu.Unlock()
	if len(t.waiting) == 0 {
		t.free++
		return
	}
	next := 0
	for i, w := range t.waiting {
		if w.due.Before(t.waiting[next].due) {
			next = i
		}
	}
	close(t.waiting[next].come)
	t.waiting = append(t.waiting[:next], t.waiting[next+1:]...)
}

// effort measures a room's recent work time. The value decays over time, and reaches zero after one second without
// work.
type effort struct {
	load time.Duration
	at   time.Time // when load was last updated
}

func (e *effort) add(took time.Duration) {
	now := time.Now()
	past := min(now.Sub(e.at), time.Second)
	e.load, e.at = e.load-time.Duration(int64(e.load)/1000*past.Milliseconds())+took, now
}
