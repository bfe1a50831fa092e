package host

import (
	"errors"
	"runtime/pprof"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/web/limit"
)

// This file is the outer limit on a room's work. It needs no help from the code that holds the room's lock, so it
// also covers an endless loop. Go cannot end a goroutine. So a stuck room is set aside: its goroutine keeps the
// room's memory, and everybody who waits for the room gets ErrStuck.

// ErrStuck is the answer of a room that was set aside.
var ErrStuck = errors.New("this room got stuck because of a bug in Partita. Its presenter can open it to begin again")

// maxProcessorTurn is how long one piece of work can keep a processor from the other rooms. The work then goes on
// without its turn. Work that respects its limits takes a few milliseconds.
const maxProcessorTurn = 100 * time.Millisecond

// stuckChecks is how often the watchdog looks at the lock within Limits.Stuck. It counts these looks and reads no
// clock, so a suspended machine does not make a room look stuck.
const stuckChecks = 10

// roomLock is a mutex that can be revoked from its holder. After that, nobody can acquire it.
type roomLock struct {
	mu sync.Mutex
	// hold counts the calls of lock and unlock, so it is odd while the lock is held. It is -1 after revoke.
	hold atomic.Int64
}

// lock returns the number of the hold, for unlock. It returns false if the lock is revoked.
func (l *roomLock) lock() (hold int64, ok bool) {
	if l.mu.Lock(); l.isRevoked() {
		l.mu.Unlock()
		return 0, false
	}
	return l.hold.Add(1), true
}

// unlock reports whether the caller still had the lock.
func (l *roomLock) unlock(hold int64) bool { return l.release(hold, hold+1) }

// revoke reports whether the given hold was still going on.
func (l *roomLock) revoke(hold int64) bool { return l.release(hold, -1) }

func (l *roomLock) release(hold, next int64) bool {
	held := l.hold.CompareAndSwap(hold, next)
	if held {
		l.mu.Unlock() // Any goroutine can unlock a sync.Mutex.
	}
	return held
}

func (l *roomLock) isRevoked() bool { return l.hold.Load() < 0 }

// watch is the room's watchdog. It sets the room aside if one hold of the lock lasts for Limits.Stuck. It also reads the
// room's clock, which so can tell a pause of the server from a busy or an idle room.
func (h *Host) watch() {
	ticker := time.NewTicker(h.rooms.limits.Stuck / stuckChecks)
	defer ticker.Stop()
	readings := time.NewTicker(clockInterval)
	defer readings.Stop()
	var last, checks int64
	var skipped protocol.Time
	for {
		select {
		case <-h.quit:
			return
		case <-readings.C:
			if ms := h.clock.skippedMs(); ms > skipped+protocol.Time(clockInterval.Milliseconds()) {
				skipped = ms
				h.wakeLoop() // The room's goroutine corrects the date.
			}
			continue
		case <-ticker.C:
		}
		if hold := h.mu.hold.Load(); hold != last || hold%2 == 0 {
			last, checks = hold, 0
		} else if checks++; checks == stuckChecks && h.setAside(hold) {
			return
		}
	}
}

// setAside revokes the room's lock, and ends the room's sessions. It reports false if the hold has just ended. It
// touches no field that the lock guards.
func (h *Host) setAside(hold int64) bool {
	stack := lockHolderStacks()
	h.rooms.mu.Lock()
	revoked := h.mu.revoke(hold)
	if revoked {
		h.rooms.stuck = append(h.rooms.stuck, h)
	}
	h.rooms.mu.Unlock()
	if !revoked {
		return false
	}
	h.log.Error("a room is stuck, and was set aside", "for", h.rooms.limits.Stuck, "stack", stack)
	h.queue.Disable()
	h.trials.Disable()
	h.finish()
	h.sessions.Range(func(_, s any) bool {
		s.(*session).end(ErrStuck)
		return true
	})
	return true
}

// lockHolderStacks returns the stacks of the goroutines that work under a room's lock.
func lockHolderStacks() string {
	var all strings.Builder
	pprof.Lookup("goroutine").WriteTo(&all, 1)
	stacks := slices.DeleteFunc(strings.Split(all.String(), "\n\n"), func(stack string) bool {
		// The profile has only the innermost calls of a deep stack.
		return !strings.Contains(stack, "(*Host).do+") && !strings.Contains(stack, "partita/engine/cluster") || strings.Contains(stack, "(*roomLock).lock+")
	})
	return strings.Join(stacks, "\n\n")
}

// releaseStuck frees a room that was set aside, after its stuck work has ended after all.
func (h *Host) releaseStuck() {
	h.log.Warn("the work of a stuck room has ended")
	if h.ended == nil {
		h.end(ErrStuck)
	}
	h.rooms.mu.Lock()
	defer h.rooms.mu.Unlock()
	h.rooms.stuck = slices.DeleteFunc(h.rooms.stuck, func(other *Host) bool { return other == h })
}

// Stuck returns the code of each room whose work is stuck, even if the room has begun again. That work uses a
// processor until the server restarts.
func (rs *Rooms) Stuck() (codes []string) {
	rs.mu.Lock()
	defer rs.mu.Unlock()
	for _, h := range rs.stuck {
		codes = append(codes, h.code)
	}
	return codes
}

// replaceStuck begins a stuck room again, because a presenter has opened its page. A reconnect must never do that: the
// cause may repeat, and each stuck room keeps a processor busy.
func (rs *Rooms) replaceStuck(who *room.Visitor, h *Host) {
	if who.Standing == room.Participant || !h.mu.isRevoked() {
		return
	}
	rs.mu.Lock()
	defer rs.mu.Unlock()
	if rs.hosts[h.code] == h {
		rs.restarted[h.code] = texts.Say("The room got stuck because of a bug in Partita. Its topics and groups begin anew.")
		rs.remove(h)
	}
}

// RequestQueue returns the queue for the HTTP requests to a room, or nil if the room is not open. See limit.Door.Handler.
func (rs *Rooms) RequestQueue(code string) *limit.Queue {
	if h := rs.lookUp(code); h != nil {
		return h.requests
	}
	return nil
}
