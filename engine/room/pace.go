package room

import (
	"partita/engine/protocol"
	"partita/engine/sim"
)

// catchUp is how fast the clock of a live room goes that has fallen behind, against the
// caller's, once it can: faster, and members' sessions would run out between two heartbeats.
const catchUp = 2

// owedMost is how much of its time a room that is behind may make up for at once, in
// milliseconds.
const owedMost = 100

// packetMost is how much work a room does before it looks at a packet, as Advance counts it:
// what is due nearly always. A room with more to do may be a little late then.
const packetMost = 500

// behindLeast is from when on a room says that it is behind, in milliseconds.
const behindLeast = 1000

// follow lets a live room's time pass up to the caller's. A room that has more to do than
// the budget lets it falls behind: what it could not do in time it does not do in one leap
// later, but goes on from where it is, at twice the pace once it has less to do.
func (r *Room) follow(now protocol.Time, budget int) bool {
	late, was, elapsed := r.world.Now() < r.clock, r.goal, max(0, now-r.clock)
	r.clock = r.clock.Plus(elapsed)
	r.goal = r.clock
	if at, ok := r.world.Next(); late && ok && at <= r.clock {
		r.goal = min(r.clock, was.Plus(catchUp*elapsed), r.world.Now().Plus(owedMost))
	}
	reached := r.world.Advance(r.goal, budget)
	r.changed = true
	return reached < r.goal
}

// comes is when a live room gets to something that is due at a time of its own clock, in
// the caller's time.
func (r *Room) comes(at protocol.Time) protocol.Time {
	if r.goal == r.clock || at <= r.goal {
		return at
	}
	left := min(at, r.clock) - r.goal
	return r.clock.Plus(left.Plus(catchUp-1) / catchUp)
}

// Behind is how far a live room's clock is behind the caller's, in milliseconds.
func (r *Room) Behind() protocol.Time {
	if !r.config.Live {
		return 0
	}
	return r.clock - r.world.Now()
}

// Trouble says in one sentence what keeps the room from going on as it should, and what
// would help; empty when nothing does.
func (r *Room) Trouble() string {
	if line, lines, done := r.Opening(); !done {
		return sim.Say("This run takes long to get to its end: it is at line {0} of {1}. Pause stops it there.", itoa(int32(line+1)), itoa(int32(lines)))
	}
	behind := r.Behind()
	if r.world.Full() {
		return sim.Say("The memory of this room is full, so it takes nothing new: delete a topic or a group, or set retention.bytes.")
	}
	if behind < behindLeast {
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
		return sim.Say("This room is {0} s behind, and is catching up.", seconds)
	}
	return sim.Say("This room is {0} s behind, because of {1} with {2} records a second in all.", seconds, sim.Count(busy, "producer"), itoa(int32(rate)))
}
