package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

var timeVerbs = []verb{
	{words: "advance", form: "w", time: true, run: advance},
	{words: "settle owners", time: true, run: settleOwners},
	{words: "settle traffic", time: true, run: func(r *Runner, _ *args) { r.World.Arrive(r.Budget()) }},
	{words: "settle", time: true, run: settle},
	{words: "play for", form: "w", time: true, run: playFor},
	{words: "play", time: true, run: func(r *Runner, _ *args) { r.clock(Clock.Play) }},
	{words: "pause", time: true, run: func(r *Runner, _ *args) { r.clock(Clock.Pause) }},
	{words: "speed", form: "w", time: true, run: speed},
	{words: "trace", form: "w", time: true, run: trace},
	{words: "clear", time: true, run: func(r *Runner, _ *args) { r.World.Clear() }},
}

// MaxLatencyMs is the longest latency or delay that a script or a saved run can set.
const MaxLatencyMs = 60_000

// MaxAdvanceMs is the longest time that one line can advance, and the length of the longest saved run.
const MaxAdvanceMs = 30 * 24 * 3_600_000

const defaultWork = 100_000_000

// Budget returns the work that one line may do, in the units of World.Advance.
func (r *Runner) Budget() int {
	if r.MaxWork > 0 {
		return int(r.MaxWork)
	}
	return defaultWork
}

// advance moves simulated time forward by the given duration.
func advance(r *Runner, a *args) {
	ms := r.duration(a.words[0])
	if ms > MaxAdvanceMs {
		r.Fail(texts.Say("One line can advance time by at most 30 days."))
	}
	if r.err != nil {
		return
	}
	to := r.World.Now().Plus(protocol.Time(ms))
	if got := r.World.Advance(to, r.Budget()); got < to {
		r.failTooMuch(got, to)
	}
}

// failTooMuch fails a line whose work has ended at the time got, before its target time.
func (r *Runner) failTooMuch(got, to protocol.Time) {
	r.Fail(texts.Say("Too much happens in this line. Time stopped at {0} instead of {1}.", seconds(got), seconds(to)))
}

// ParseAdvance returns the target time of a valid "advance" line, for callers that advance the world in small
// steps. ok is false for any other line.
func (r *Runner) ParseAdvance(line string) (to protocol.Time, ok bool) {
	words := strings.Fields(line)
	if len(words) != 2 || words[0] != "advance" {
		return 0, false
	}
	ms, ok := milliseconds(words[1])
	return r.World.Now().Plus(protocol.Time(ms)), ok && ms >= 0 && ms <= MaxAdvanceMs
}

// settle advances time until only heartbeats are left to happen.
func settle(r *Runner, _ *args) {
	if done, why := r.World.Settle(r.Budget()); !done {
		r.Fail(texts.Say("The cluster does not settle: {0}", why))
	}
}

// settleOwners advances time until each partition has its leader and its consumer again.
func settleOwners(r *Runner, _ *args) {
	if why := r.World.SettleOwners(r.Budget()); why != "" {
		r.Fail(texts.Say("The cluster does not settle: {0}", why))
	}
}

func (r *Runner) clock(do func(Clock)) {
	switch {
	case r.err != nil:
	case r.Clock == nil:
		r.Fail(texts.Say("This run has no running clock. Use advance or settle to move time."))
	default:
		do(r.Clock)
	}
}

// playFor runs the room's clock for a duration and then pauses it. The user can watch the time pass, whereas the
// command "advance" jumps ahead.
func playFor(r *Runner, a *args) {
	ms := r.duration(a.words[0])
	if ms > MaxAdvanceMs {
		r.Fail(texts.Say("One line can advance time by at most 30 days."))
	}
	r.clock(func(c Clock) { c.PlayFor(protocol.Time(ms)) })
}

// speed sets the speed of the room's clock as a factor. 1 is real time.
func speed(r *Runner, a *args) {
	n, ok := thousandths(a.words[0])
	if !ok || n < 10 || n > 100_000 {
		r.Fail(texts.Say("The speed must be from 0.01 to 100, not {0}.", texts.Excerpt(a.words[0])))
	}
	r.clock(func(c Clock) { c.SetSpeed(int32(n)) })
}

// trace turns tracing on or off. While tracing is on, each notable event prints a sentence.
func trace(r *Runner, a *args) {
	on := a.words[0] == "on"
	switch {
	case !on && a.words[0] != "off":
		r.Fail(texts.Say("trace must be on or off, not {0}.", texts.Excerpt(a.words[0])))
	case on == r.trace:
	case on:
		r.before = r.World.History.OnNote
		r.World.History.OnNote = func(at protocol.Time, tone history.Tone, text string) {
			if r.before != nil {
				r.before(at, tone, text)
			}
			time := seconds(at)
			r.Print(texts.Say("{0} {1}", "         "[min(9, len(time)):]+time, text))
		}
		r.trace = true
	default:
		r.World.History.OnNote, r.trace = r.before, false
	}
}

// seconds formats a time in milliseconds as seconds: 12300 becomes "12.300". The time of a live room becomes a time of day.
func seconds(t protocol.Time) string {
	if t >= texts.MinUnixMs {
		return texts.TimeOfDay(int64(t))
	}
	return itoa(int64(t)/1000) + "." + itoa(int64(t)%1000 + 1000)[1:]
}

// link sets the one-way latency between all simulated clients and the brokers.
func link(r *Runner, a *args) {
	text, _ := a.setting("latency")
	ms := r.duration(text)
	if ms > MaxLatencyMs {
		r.Fail(texts.Say("The latency must be at most 1m."))
	}
	if r.err == nil {
		r.World.SetLatency(ms)
	}
}
