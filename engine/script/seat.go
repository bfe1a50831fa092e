package script

import (
	"strings"

	"partita/engine/base/texts"
)

// Seats controls the browser tabs that are consumers in a live room, and their users. In each method, the result
// named wrong is a translatable error text, or "" on success.
type Seats interface {
	// Remove removes a tab from its group. The tab rejoins only when its user chooses to.
	Remove(name string) (wrong string)
	// Rename changes a user's name for as long as the room exists.
	Rename(name, to string) (wrong string)
	// Mute rejects a user's records, or accepts them again if muted is false. An empty name means all
	// participants.
	Mute(name string, muted bool) (wrong string)
	// Poll makes a tab that has stopped polling poll again.
	Poll(name string) (wrong string)
	// Crash stops a tab's consumer without leaving the group, so its session times out.
	Crash(name string) (wrong string)
	// Limit sets how many tabs of one participant's browser can be consumers.
	Limit(seats int)
	// Protocol sets group.protocol for all current and future tabs. Current tabs rejoin their group.
	Protocol(name string) (wrong string)
	// Topics sets the topics that all current and future tabs read. The topics must exist.
	Topics(names []string) (wrong string)
}

// enabledSeatVerbs returns the "seat" script commands, or nil until EnableSeatVerbs is called. These commands
// moderate other users. An engine that runs inside a page has no other users, so it leaves them out.
var enabledSeatVerbs = func() []verb { return nil }

// EnableSeatVerbs enables the "seat" verbs. A server must call it before the first line runs.
func EnableSeatVerbs() { enabledSeatVerbs = seatVerbs }

// seatVerbs returns the verbs with which a presenter moderates a live room.
func seatVerbs() []verb {
	return []verb{
		onSeat("seat remove", "w", func(s Seats, a *args) string { return s.Remove(a.words[0]) }),
		onSeat("seat rename", "ww", func(s Seats, a *args) string { return s.Rename(a.words[0], a.words[1]) }),
		onSeat("seat mute", "w", func(s Seats, a *args) string { return s.Mute(muteTarget(a.words[0]), true) }),
		onSeat("seat unmute", "w", func(s Seats, a *args) string { return s.Mute(muteTarget(a.words[0]), false) }),
		onSeat("seat poll", "w", func(s Seats, a *args) string { return s.Poll(a.words[0]) }),
		onSeat("seat protocol", "w", func(s Seats, a *args) string { return s.Protocol(a.words[0]) }),
		onSeat("seat topics", "w", func(s Seats, a *args) string { return s.Topics(strings.Split(a.words[0], ",")) }),
		onSeat("seat crash", "w", func(s Seats, a *args) string { return s.Crash(a.words[0]) }),
		{words: "seat limit", form: "w", equivalent: equivalent{text: seatEquivalent}, run: func(r *Runner, a *args) {
			if n := r.Number("how many seats a browser may have", a.words[0], 0, 1000); r.checkSeats() && r.err == nil {
				r.Seats.Limit(int(n))
			}
		}},
	}
}

// seatEquivalent is the text that Equivalent returns for the seat verbs, which have no counterpart in Kafka.
const seatEquivalent = "nothing in Kafka: this keeps order among the people in a room"

func onSeat(words, form string, do func(s Seats, a *args) (wrong string)) verb {
	return verb{words: words, form: form, equivalent: equivalent{text: seatEquivalent}, run: func(r *Runner, a *args) {
		if r.checkSeats() {
			if wrong := do(r.Seats, a); wrong != "" {
				r.Fail(wrong)
			}
		}
	}}
}

// muteTarget converts the name "all" to "", which Seats.Mute reads as all participants.
func muteTarget(name string) string {
	if name == "all" {
		return ""
	}
	return name
}

func (r *Runner) checkSeats() bool {
	if r.Seats == nil {
		r.Fail(texts.Say("Only a live room has seats."))
	}
	return r.Seats != nil
}
