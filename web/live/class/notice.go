package class

import (
	"strings"

	"partita/engine/base/texts"
)

// Notice is a presenter's request for the attention of all users. It works with or without a running lesson.
type Notice struct {
	Kind string `json:"kind"`
	// What names the subject of the notice. It is the picked participant's name, or the object that users should
	// look at. An object is named in script syntax, such as "member billing Zoe".
	What  string `json:"what,omitempty"`
	Yours bool   `json:"yours,omitempty"` // true only for the picked participant
	Seat  string `json:"-"`               // seat of the picked participant
}

// Kinds of notices.
const (
	Hold = "hold" // participants look at the presenter and cannot change anything
	Pick = "pick" // one participant is picked to answer
	Look = "look" // all pages show one object; each user can dismiss it
)

// ErrHeld is the error for a participant's script lines while a presenter has put the room on hold.
var ErrHeld = texts.Refusal(texts.Say("The presenter has paused the room. Try again when a presenter resumes it."))

// ErrNobody is the error when a presenter wants to pick a participant, but no participant has joined the room with
// a consumer.
var ErrNobody = texts.Refusal(texts.Say("Nobody has taken a seat yet."))

// things lists the kinds of objects that a presenter can point at.
var things = []string{"topic", "partition", "group", "member", "broker"}

// LookAt returns a Look notice for an object that is named in script syntax, such as "member billing Zoe".
func LookAt(thing string) (*Notice, error) {
	kind, name, _ := strings.Cut(thing, " ")
	for _, known := range things {
		if kind == known && name != "" && len(thing) <= texts.MaxNameBytes {
			return &Notice{Kind: Look, What: thing}, nil
		}
	}
	return nil, texts.Refusal(texts.Say("class look needs an object. Example: class look member billing Zoe"))
}
