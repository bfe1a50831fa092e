package host

import (
	"time"

	"partita/engine/protocol"
	"partita/engine/room"
)

// run is the room's goroutine: it lets time pass and publishes frames, until the room ends.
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

// turn does what is due and returns the time until something is due again.
func (h *Host) turn() (wait time.Duration) {
	h.rooms.turns.take(h.effort.load)
	began := time.Now()
	defer func() {
		h.effort.add(time.Since(began))
		h.rooms.turns.give()
	}()
	h.do(func(r *room.Room) {
		if h.idle() {
			h.end(ErrIdle)
			return
		}
		now := h.now()
		at, ok := r.Deadline()
		if ok && at <= now {
			h.version++
		}
		wait = idleCheck
		if r.Advance(now, sliceMost) {
			wait = 0 // the rest comes after whoever waits for the lock
		}
		if at, ok = r.Deadline(); ok {
			wait = min(wait, time.Duration(max(at-now, 1))*time.Millisecond)
		}
		again, moves := h.teach(r, now)
		wait = min(wait, again, h.publish(h.onStage(r), moves || ok && at-now <= nearDeadline))
		h.planned = now + protocol.Time(wait.Milliseconds())
	})
	return wait
}

// publish sends frames to the viewers that wait for one and have something new to see,
// and returns the time until the next ones are due. A viewer whose picture is not new
// gets another one when stillInterval has passed, because clocks drain in it.
func (h *Host) publish(r *room.Room, moving bool) time.Duration {
	began := time.Now()
	since := began.Sub(h.published)
	next, sent := idleCheck, false
	for s, g := range h.guests {
		if !g.waits {
			continue
		}
		if h.taught.owes(s) { // or its page would take the lesson for over
			next = min(next, frameInterval)
			continue
		}
		interval := stillInterval
		if moving || g.seen != h.version {
			interval = frameInterval
		}
		if since < interval {
			next = min(next, interval-since)
			continue
		}
		g.waits, g.seen, sent = false, h.version, true
		h.shown++
		packet := h.frame(r, g.view)
		if g.unpacks {
			packet, g.last = h.packer.pack(g.view, packet, g.last)
		}
		g.peer.Show(packet)
		if time.Since(began) > holdMost {
			next = frameInterval // the others then
			break
		}
	}
	if sent {
		clear(h.frames)
		clear(h.packer.round)
		h.published = time.Now()
	}
	return next
}

// frame encodes a frame once for all viewers of one round that ask the same. Its bytes
// are never used again: a slow socket may hold them for long.
func (h *Host) frame(r *room.Room, view viewport) []byte {
	packet := h.frames[view]
	if packet == nil {
		packet = r.Frame(nil, view.cells, view.topic)
		h.frames[view] = packet
	}
	return packet
}

// idle tells whether the room has been empty for so long that it may go. One that is still
// as it was made goes at once: it will be the same when it is made again.
func (h *Host) idle() bool {
	return h.code != MainCode && len(h.guests)+len(h.wires) == 0 && (!h.touched && h.visited || time.Since(h.used) >= idleMost)
}
