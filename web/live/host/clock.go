package host

import (
	"sync"
	"time"

	"partita/engine/kafka/protocol"
)

// A server can stop for a while, for example while a laptop sleeps. Its tabs and clients could send no heartbeat then.
// So a room skips that time instead of catching up with it. Only its date moves on, because brokers compare the
// timestamps of real producers with their own date.

const (
	// clockInterval is the longest time between two readings of a clock while the server runs.
	clockInterval = 250 * time.Millisecond
	// minPause is the shortest time between two readings that counts as a pause of the server.
	minPause = time.Second
)

// clock is the time of a room. It is safe for concurrent use, so the watchdog can read it while the room is busy.
type clock struct {
	zero protocol.Time // the room's creation time, in Unix milliseconds

	mu      sync.Mutex
	read    time.Time     // the last reading
	elapsed time.Duration // the time since zero, without pauses
}

// now returns the room's time in milliseconds. It equals Unix time until the first pause, and never goes backwards.
func (c *clock) now() protocol.Time {
	c.mu.Lock()
	defer c.mu.Unlock()
	now := time.Now()
	if passed := now.Sub(c.read); passed < minPause {
		c.elapsed += passed
	}
	c.read = now
	return c.zero + protocol.Time(c.elapsed.Milliseconds())
}

// skippedMs returns how far the machine's date is ahead of the room's time. This includes a sleep of the machine that
// the monotonic clock has not counted.
func (c *clock) skippedMs() protocol.Time { return protocol.Time(time.Now().UnixMilli()) - c.now() }

// now returns the room's time; see clock.now.
func (h *Host) now() protocol.Time { return h.clock.now() }

// correctDate sets the date of the room's cluster after a pause of the server.
func (h *Host) correctDate() {
	w := h.room.World()
	if late := h.clock.skippedMs() - (protocol.Time(w.Wall()) - w.Now()); late >= protocol.Time(minPause.Milliseconds()) {
		h.room.ShiftDate(late)
	}
}
