package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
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
	// Close makes a tab's consumer commit and leave its group. The page stays open.
	Close(name string) (wrong string)
	// Restart closes a tab's consumer if it is running, and starts a new one.
	Restart(name string) (wrong string)
	// FreezeAtNextRecords freezes a tab's consumer as soon as a poll has returned records.
	FreezeAtNextRecords(name string) (wrong string)
	// Thaw resumes a consumer that has frozen in this way, or that the tab's own user has frozen. It reports whether such a tab exists.
	Thaw(name string) bool
	// Set changes a setting of a tab's consumer. Every setting but process restarts the consumer.
	Set(name, setting, value string) (wrong string)
	// Protocol sets the rebalance protocol of all current and future tabs in a group.
	Protocol(group string, to client.RebalanceProtocol)
	// TabProtocol sets the rebalance protocol of one tab in a group.
	TabProtocol(name, group string, to client.RebalanceProtocol) (wrong string)
	// Topics sets the topics that all current and future tabs read. The topics must exist.
	Topics(names []string) (wrong string)
	// ReadTopics returns the topics that tabs read.
	ReadTopics() []string
	// TakenNames returns a function that reports whether a tab, a presenter or a simulated client has a name.
	TakenNames() func(name string) bool
	// Start replaces the room's cluster with the opening state: one producer and three consumers.
	Start() (wrong string)
	// Open calls Start if nobody uses the room, and does nothing otherwise.
	Open() (wrong string)
}

// enabledSeatVerbs returns the "seat" and "room" script commands, or nil until EnableSeatVerbs is called. Only a
// live room has tabs, so other programs leave these commands out.
var enabledSeatVerbs = func() []verb { return nil }

// EnableSeatVerbs enables the "seat" and "room" verbs. A program with live rooms must call it before the first line runs.
func EnableSeatVerbs() { enabledSeatVerbs = seatVerbs }

// seatVerbs returns the verbs with which a presenter moderates a live room.
func seatVerbs() []verb {
	set := onSeat("seat set", "w", setSeat)
	set.settings = "process group.instance.id"
	return []verb{
		onSeat("seat remove", "w", func(s Seats, a *args) string { return s.Remove(a.words[0]) }),
		onSeat("seat rename", "ww", func(s Seats, a *args) string { return s.Rename(a.words[0], a.words[1]) }),
		onSeat("seat mute", "w", func(s Seats, a *args) string { return s.Mute(muteTarget(a.words[0]), true) }),
		onSeat("seat unmute", "w", func(s Seats, a *args) string { return s.Mute(muteTarget(a.words[0]), false) }),
		onSeat("seat poll", "w", func(s Seats, a *args) string { return s.Poll(a.words[0]) }),
		onSeat("seat topics", "w", func(s Seats, a *args) string { return s.Topics(strings.Split(a.words[0], ",")) }),
		onSeat("seat crash", "w", func(s Seats, a *args) string { return s.Crash(a.words[0]) }),
		onSeat("seat close", "w", func(s Seats, a *args) string { return s.Close(a.words[0]) }),
		onSeat("seat restart", "w", func(s Seats, a *args) string { return s.Restart(a.words[0]) }),
		onSeat("seat freeze", "w", func(s Seats, a *args) string { return s.FreezeAtNextRecords(a.words[0]) }),
		set,
		onSeat("room start", "", func(s Seats, _ *args) string { return s.Start() }),
		onSeat("room open", "", func(s Seats, _ *args) string { return s.Open() }),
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

func setSeat(s Seats, a *args) (wrong string) {
	if len(a.Settings) == 0 {
		return texts.Say("seat set needs a setting. Example: seat set Hana process=2s")
	}
	for i := 0; i < len(a.Settings) && wrong == ""; i++ {
		wrong = s.Set(a.words[0], a.Settings[i].Name, a.Settings[i].Value)
	}
	return wrong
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
