package frame

import "partita/engine/sim/history"

// Seat is the data that a tab shows about its own consumer. It is encoded like Frame, but begins with SeatVersion.
type Seat struct {
	Room     string
	Group    string
	Name     string // the consumer's name, such as "Heron"
	Color    uint8  // from 1 to 8, as on the stage; 0 until the room has told it
	State    MemberState
	Heading  string // "You are Heron. You read partitions 0 and 1."
	Title    string // the tab's state in words: "You own 2 of 6 partitions. One other member has the rest."
	News     string // the last thing that happened to this consumer; may be empty
	NewsTone history.Tone
	Online   bool // the tab is connected and the room responds
	Waiting  bool // the server has not admitted the tab, and Title says why
	Polling  bool
	CanThaw  bool // the tab's own user has frozen the consumer
	// CanChange is true if the user can change the group and the group.instance.id. A real cluster allows neither.
	CanChange bool
	Instance  string // group.instance.id; empty for a dynamic member
	ProcessMs int32
	Processed int64 // total number of records processed
	// Partitions has the tab's partitions in words, for a screen reader: "orders-1, lag 5".
	Partitions []string
	Stage      Stage // the picture of the partitions; empty until the page has told its size
}
