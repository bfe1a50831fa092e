package class

import (
	"strings"

	"partita/engine/sim"
)

// Notice is what a presenter wants everybody to attend to, with a lesson or without one.
type Notice struct {
	Kind string `json:"kind"`
	// What is the name of who was picked, or the thing that is pointed at, in the words of a line: "member tabs Zoe".
	What  string `json:"what,omitempty"`
	Yours bool   `json:"yours,omitempty"` // a seat's: it was picked
	Seat  string `json:"-"`               // of who was picked
}

// Kinds of notices.
const (
	Hold = "hold" // everybody looks at the presenter; participants change nothing
	Pick = "pick" // one of them is asked
	Look = "look" // all pages show a thing; each has a way out
)

// Held is why a participant's lines are not run while a presenter holds the room.
var Held = sim.Refusal(sim.Say("the presenter holds the room for a moment: try again when it goes on. Any presenter can let it go on"))

// ErrNobody is said where nobody can be picked.
var ErrNobody = sim.Refusal(sim.Say("nobody has taken a seat yet"))

// things are what one can point at, by their first words.
var things = []string{"topic", "partition", "group", "member", "broker"}

// LookAt makes a notice of the words that name a thing, as in "member tabs Zoe".
func LookAt(thing string) (*Notice, error) {
	kind, name, _ := strings.Cut(thing, " ")
	for _, known := range things {
		if kind == known && name != "" && len(thing) <= sim.NameMost {
			return &Notice{Kind: Look, What: thing}, nil
		}
	}
	return nil, sim.Refusal(sim.Say("say what to look at, as in: class look member tabs Zoe"))
}
