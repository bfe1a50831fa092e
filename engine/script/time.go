package script

import (
	"strings"

	"partita/engine/protocol"
	"partita/engine/sim"
)

var timeVerbs = []verb{
	{words: "advance", form: "w", time: true, run: advance, example: "advance 500ms"},
	{words: "settle", time: true, run: settle, example: "settle"},
	{words: "play for", form: "w", time: true, run: playFor, example: "play for 6s"},
	{words: "play", time: true, run: func(r *Runner, _ *args) { r.clock(Clock.Play) }, example: "play"},
	{words: "pause", time: true, run: func(r *Runner, _ *args) { r.clock(Clock.Pause) }, example: "pause"},
	{words: "speed", form: "w", time: true, run: speed, example: "speed 2"},
	{words: "trace", form: "w", time: true, run: trace, example: "trace on"},
	{words: "clear", time: true, run: func(r *Runner, _ *args) { r.World.Clear() }, example: "clear"},
}

const (
	maxAdvance  = 30 * 24 * 3_600_000 // ms of one line
	maxLatency  = 60_000              // ms
	defaultWork = 100_000_000
)

func (r *Runner) budget() int {
	if r.MaxWork > 0 {
		return int(r.MaxWork)
	}
	return defaultWork
}

// advance lets time pass.
func advance(r *Runner, a *args) {
	ms := r.duration(a.words[0])
	if ms > maxAdvance {
		r.fail(sim.Say("one line advances by at most 30 days"))
	}
	if r.err != nil {
		return
	}
	to := r.World.Now().Plus(protocol.Time(ms))
	if got := r.World.Advance(to, r.budget()); got < to {
		r.fail(sim.Say("too much happens in one line: time stopped at {0} instead of {1}", seconds(got), seconds(to)))
	}
}

// Leap reads a line that only lets time pass, for who does that in pieces: up to when.
func (r *Runner) Leap(line string) (to protocol.Time, ok bool) {
	words := strings.Fields(line)
	if len(words) != 2 || words[0] != "advance" {
		return 0, false
	}
	ms, ok := milliseconds(words[1])
	return r.World.Now().Plus(protocol.Time(ms)), ok && ms >= 0 && ms <= maxAdvance
}

// settle lets time pass until nothing is left to happen but heartbeats.
func settle(r *Runner, _ *args) {
	if done, why := r.World.Settle(r.budget()); !done {
		r.fail(sim.Say("this does not settle: {0}", why))
	}
}

func (r *Runner) clock(do func(Clock)) {
	switch {
	case r.err != nil:
	case r.Clock == nil:
		r.fail(sim.Say("there is no clock to move here: time goes on by advance and settle"))
	default:
		do(r.Clock)
	}
}

// playFor lets the clock go on for a while, and stand then: it is advance, but one sees it.
func playFor(r *Runner, a *args) {
	ms := r.duration(a.words[0])
	if ms > maxAdvance {
		r.fail(sim.Say("one line advances by at most 30 days"))
	}
	r.clock(func(c Clock) { c.PlayFor(protocol.Time(ms)) })
}

// speed takes times as fast: 1 is the speed of the wall clock.
func speed(r *Runner, a *args) {
	n, ok := thousandths(a.words[0])
	if !ok || n < 10 || n > 100_000 {
		r.fail(sim.Say("speed is from 0.01 to 100, not {0}", clip(a.words[0])))
	}
	r.clock(func(c Clock) { c.SetSpeed(int32(n)) })
}

// trace prints a sentence for each interesting fact, from now on.
func trace(r *Runner, a *args) {
	on := a.words[0] == "on"
	switch {
	case !on && a.words[0] != "off":
		r.fail(sim.Say("trace is on or off, not {0}", clip(a.words[0])))
	case on == r.trace:
	case on:
		r.before = r.World.OnNote
		r.World.OnNote = func(at protocol.Time, tone sim.Tone, text string) {
			if r.before != nil {
				r.before(at, tone, text)
			}
			time := seconds(at)
			r.say(sim.Say("{0} {1}", "         "[min(9, len(time)):]+time, text))
		}
		r.trace = true
	default:
		r.World.OnNote, r.trace = r.before, false
	}
}

// seconds writes 12300 as 12.300.
func seconds(t protocol.Time) string {
	return itoa(int64(t)/1000) + "." + itoa(int64(t)%1000 + 1000)[1:]
}

// link sets how long a request or reply of every simulated client takes, one way.
func link(r *Runner, a *args) {
	text, _ := a.setting("latency")
	ms := r.duration(text)
	if ms > maxLatency {
		r.fail(sim.Say("latency is at most 1m"))
	}
	if r.err == nil {
		r.World.SetLatency(ms)
	}
}
