package room

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"strconv"
)

// catchUp is the speed factor with which a live room catches up after its clock has fallen behind the caller's
// clock. At a higher speed, the sessions of members would time out between two heartbeats.
const catchUp = 2

// maxCatchUpStepMs is the largest time step of a room that is catching up, in milliseconds.
const maxCatchUpStepMs = 100

// maxWorkPerPacket is the work budget for the Advance call that precedes the handling of a packet. It is nearly always
// enough for all due work. If it is not, the room handles the packet with its clock slightly behind.
const maxWorkPerPacket = 500

// minBehindMs is how far a room's clock must be behind before the room tells its users, in milliseconds.
const minBehindMs = 1000

// advanceLive advances a live room to the caller's time, and reports whether work is left. If the budget is too
// small, the room falls behind. It does not jump ahead later, but catches up at twice the normal speed when the
// load drops.
func (r *Room) advanceLive(now protocol.Time, budget int) bool {
	late, was, elapsed := r.world.Now() < r.clock, r.goal, max(0, now-r.clock)
	r.clock = r.clock.Plus(elapsed)
	r.goal = r.clock
	if at, ok := r.world.Next(); late && ok && at <= r.clock {
		r.goal = min(r.clock, was.Plus(catchUp*elapsed), r.world.Now().Plus(maxCatchUpStepMs))
	}
	reached := r.world.Advance(r.goal, budget)
	r.changed = true
	return reached < r.goal
}

// maxShiftMs limits ShiftDate. It is some 70 years.
const maxShiftMs = 1 << 41

// ShiftDate moves the date of a live room's cluster forward by the time in which its caller did not run. The caller must
// leave that time out of its own clock, so that no timeout expires.
func (r *Room) ShiftDate(ms protocol.Time) {
	ms = min(ms, maxShiftMs)
	r.runDueWork()
	if r.config.Recorder != nil {
		r.config.Recorder.Line("+" + strconv.FormatInt(int64(ms), 10))
	}
	r.world.ShiftDate(ms)
	r.changed = true
}

// callerTime takes a time on a live room's clock, and returns what the caller's clock will show at that moment.
// The two clocks differ while the room is catching up.
func (r *Room) callerTime(at protocol.Time) protocol.Time {
	if r.goal == r.clock || at <= r.goal {
		return at
	}
	left := min(at, r.clock) - r.goal
	return r.clock.Plus(left.Plus(catchUp-1) / catchUp)
}

// BehindMs returns how far a live room's clock is behind the caller's clock, in milliseconds.
func (r *Room) BehindMs() protocol.Time {
	if !r.config.Live {
		return 0
	}
	return r.clock - r.world.Now()
}

// Trouble returns a message that says why the room is not running normally and what would help. It returns "" if
// the room runs normally.
func (r *Room) Trouble() string {
	if r.overBudget != "" {
		return r.overBudget
	}
	if err := r.overspent(); err != nil {
		return texts.ErrorPhrase(err)
	}
	if line, lines, done := r.OpeningProgress(); !done {
		return texts.Say("This run takes long to get to its end: it is at line {0} of {1}. Pause stops it there.", itoa(int32(line+1)), itoa(int32(lines)))
	}
	behind := r.BehindMs()
	if r.world.Full() {
		return texts.Say("The memory of this room is full, so it takes nothing new: delete a topic or a group, or set retention.bytes.")
	}
	if behind < minBehindMs {
		return ""
	}
	rate, busy := int64(0), int64(0)
	for _, p := range r.world.Producers() {
		if p.Busy() {
			rate, busy = rate+p.Generator().Rate/1000, busy+1
		}
	}
	seconds := itoa(int32(min(behind/1000, 1<<30)))
	if busy == 0 {
		return texts.Say("This room is {0} s behind, and is catching up.", seconds)
	}
	return texts.Say("This room is {0} s behind, because of {1} with {2} records a second in all.", seconds, texts.Count(busy, "{0} producer", "{0} producers"), itoa(int32(rate)))
}
