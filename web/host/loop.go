package host

import (
	"time"

	"partita/engine/protocol"
	"partita/engine/room"
)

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
	h.rooms.turns.acquire(h.effort.load)
	began := time.Now()
	defer func() {
		h.effort.add(time.Since(began))
		h.rooms.turns.release()
	}()
	h.do(func(r *room.Room) {
		if h.isIdle() {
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
			wait = 0 // more work is due; continue after other users of the lock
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

// publish sends frames to the viewers that have requested a frame, and returns the time until the next frames are
// due. If nothing has changed, a viewer still gets a frame after stillInterval, because the timers in the picture
// count down.
func (h *Host) publish(r *room.Room, moving bool) time.Duration {
	began := time.Now()
	since := began.Sub(h.published)
	next, sent := idleCheck, false
	for s, g := range h.guests {
		if !g.waits {
			continue
		}
		// Send the class state before any frame, or the page would assume that the lesson has ended.
		if h.taught.isUpdatePending(s) {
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
			next = frameInterval // the remaining viewers get their frames in the next round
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

// frame returns the encoded frame for a viewport, and caches it for the current round of publishing. The buffer is
// never reused, because a slow socket can hold it for a long time.
func (h *Host) frame(r *room.Room, view viewport) []byte {
	packet := h.frames[view]
	if packet == nil {
		packet = r.Frame(nil, view.cells, view.topic)
		h.frames[view] = packet
	}
	return packet
}

// isIdle reports whether the room has been empty for long enough to be closed. A room that no visitor has changed
// is idle as soon as it is empty, because it can be created again in the same state.
func (h *Host) isIdle() bool {
	return h.code != MainCode && len(h.guests)+len(h.wires) == 0 && (!h.touched && h.visited || time.Since(h.used) >= idleMost)
}
