package room

import "partita/engine/sim"

// Standing is what somebody may do in a room.
type Standing uint8

const (
	// Owner is alone with the room, or with others who may do as much: a page with a room of
	// its own, a server that only its own machine reaches.
	Owner Standing = iota
	// Presenter may do everything, and the others see who it was.
	Presenter
	// Participant may look, take a seat and send records.
	Participant
	// Watcher looks at a real cluster, where nobody may change anything.
	Watcher
)

// Visitor is who a session is, or who sends a script without one.
type Visitor struct {
	Host string // where it comes from, as Kafka shows a member's host
	Name string // empty: nobody says
	// Browser is the same for all pages and tabs of one browser, and for nobody else's; empty: not known.
	Browser string
	Standing
}

// signs is how a visitor is called beside what it does, as a phrase; empty for an owner
// without a name.
func (v *Visitor) signs() string {
	switch {
	case v.Standing == Presenter && v.Name == "":
		return sim.Say("a presenter")
	case v.Standing == Participant && v.Name == "":
		return sim.Say("a participant")
	case v.Standing == Presenter:
		return sim.Say("{0} (presenter)", v.Name)
	}
	return v.Name
}
