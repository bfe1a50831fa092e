package host

import (
	"sync"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/web/limit"
)

// open starts the room's goroutine and its watchdog. Rooms.Stop waits for the room's end, and not for these
// goroutines, because a stuck goroutine never ends.
func (h *Host) open() {
	h.rooms.wait.Add(1)
	h.finish = sync.OnceFunc(func() {
		close(h.quit)
		h.rooms.wait.Done()
	})
	go h.run()
	go h.watch()
}

// run is the room's goroutine. It advances time and publishes frames until the room ends.
func (h *Host) run() {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-h.quit:
			return
		case <-h.wake:
		case <-timer.C:
		}
		timer.Reset(h.turn())
	}
}

// turn does the room's due work and returns the time until more work is due.
func (h *Host) turn() (wait time.Duration) {
	// In the queue for CPU time, each room counts as one address, so all rooms get equal shares.
	defer h.rooms.door.Processors.EnterFor(limit.Guest{Address: h.code}, maxProcessorTurn)()
	wait = idleCheck
	h.do(func(r *room.Room) {
		if h.isIdle() {
			h.end(ErrIdle)
			return
		}
		h.correctDate()
		now := h.now()
		at, ok := r.Deadline()
		if ok && at <= now {
			h.version++
		}
		if r.Advance(now, maxSliceWork) {
			// More work is due. Continue as soon as the other goroutines have had the lock.
			wait = 0
		}
		if at, ok = r.Deadline(); ok {
			wait = min(wait, time.Duration(max(at-now, 1))*time.Millisecond)
		}
		again, moves := h.advanceClass(r, now)
		wait = min(wait, again, h.publish(h.visibleRoom(r), moves || ok && at-now <= nearDeadline))
		h.planned = now + protocol.Time(wait.Milliseconds())
	})
	return wait
}

// isIdle reports whether the room has been empty for long enough to be closed. A room that no visitor has changed
// is idle as soon as it is empty, because it can be created again in the same state.
func (h *Host) isIdle() bool {
	return h.code != MainCode && len(h.guests)+len(h.wires) == 0 && (!h.touched && h.visited || time.Since(h.used) >= maxIdle)
}
