package room

import "partita/engine/base/texts"

// Standing is a visitor's permission level in a room.
type Standing uint8

const (
	// Owner can do everything. This level is used where all visitors have the same rights: in a room that runs
	// inside a page, and on a server that accepts only local connections.
	Owner Standing = iota
	// Presenter can do everything. Other visitors see the presenter's name next to each action.
	Presenter
	// Participant can watch, join as a consumer and send records.
	Participant
)

// Visitor is the user behind a session, or the sender of a script that has no session.
type Visitor struct {
	Host string // the client's address, in the form that Kafka shows for a member's host
	Name string // empty: not known
	// Browser is an id that is unique to one browser and shared by all its pages and tabs. It is empty if not
	// known.
	Browser string
	// Muted is the reason why the server accepts no records from this participant, as translatable text. It is
	// empty if the server accepts them.
	Muted string
	Standing
}

// signature returns the name that is shown next to a visitor's actions, as translatable text. It is empty for an
// owner without a name.
func (v *Visitor) signature() string {
	switch {
	case v.Standing == Presenter && v.Name == "":
		return texts.Say("a presenter")
	case v.Standing == Participant && v.Name == "":
		return texts.Say("a participant")
	case v.Standing == Presenter:
		return texts.Say("{0} (presenter)", v.Name)
	}
	return v.Name
}
