package script

import "partita/engine/sim"

// Seats are the browser tabs that are consumers in a live room, and the people behind them. Each of its
// methods gives what was wrong, as a phrase; empty when all went well.
type Seats interface {
	// Remove takes a tab out of its group. It comes back when the person says so.
	Remove(name string) (wrong string)
	// Rename calls a person otherwise, and as long as the room is there.
	Rename(name, to string) (wrong string)
	// Mute refuses the records of a person, or takes them again; of all participants without a name.
	Mute(name string, muted bool) (wrong string)
	// Poll lets a tab poll again that has stopped.
	Poll(name string) (wrong string)
	// Crash ends a tab's consumer without a goodbye: its session runs out.
	Crash(name string) (wrong string)
	// Limit says how many seats one participant's browser may have.
	Limit(seats int)
	// Protocol has all tabs join anew with a group.protocol, and those that come later, too.
	Protocol(name string) (wrong string)
}

// ofSeats gives the lines that keep order in a live room. Pages have nobody to keep in order, so their engine
// goes without.
var ofSeats = func() []verb { return nil }

// KeepOrder lets lines keep order among people. A server calls it before the first line is run.
func KeepOrder() { ofSeats = seatVerbs }

// seatVerbs keep order in a live room.
func seatVerbs() []verb {
	return []verb{
		onSeat("seat remove", "w", "seat remove Hana", func(s Seats, a *args) string { return s.Remove(a.words[0]) }),
		onSeat("seat rename", "ww", "seat rename Hana \"Hana K\"", func(s Seats, a *args) string { return s.Rename(a.words[0], a.words[1]) }),
		onSeat("seat mute", "w", "seat mute Hana", func(s Seats, a *args) string { return s.Mute(everybody(a.words[0]), true) }),
		onSeat("seat unmute", "w", "seat unmute Hana", func(s Seats, a *args) string { return s.Mute(everybody(a.words[0]), false) }),
		onSeat("seat poll", "w", "seat poll Hana", func(s Seats, a *args) string { return s.Poll(a.words[0]) }),
		onSeat("seat protocol", "w", "seat protocol consumer", func(s Seats, a *args) string { return s.Protocol(a.words[0]) }),
		onSeat("seat crash", "w", "seat crash Hana", func(s Seats, a *args) string { return s.Crash(a.words[0]) }),
		{words: "seat limit", form: "w", example: "seat limit 3", same: same{text: ofRooms}, run: func(r *Runner, a *args) {
			if n := r.number("how many seats a browser may have", a.words[0], 0, 1000); r.seats() && r.err == nil {
				r.Seats.Limit(int(n))
			}
		}},
	}
}

// ofRooms is what Kafka has for it.
const ofRooms = "nothing in Kafka: this keeps order among the people in a room"

func onSeat(words, form, example string, do func(s Seats, a *args) (wrong string)) verb {
	return verb{words: words, form: form, example: example, same: same{text: ofRooms}, run: func(r *Runner, a *args) {
		if r.seats() {
			if wrong := do(r.Seats, a); wrong != "" {
				r.fail(wrong)
			}
		}
	}}
}

// everybody is how all participants are called together.
func everybody(name string) string {
	if name == "all" {
		return ""
	}
	return name
}

func (r *Runner) seats() bool {
	if r.Seats == nil {
		r.fail(sim.Say("only a live room has seats"))
	}
	return r.Seats != nil
}
