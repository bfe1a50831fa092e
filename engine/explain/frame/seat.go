package frame

// Seat is the data that a tab shows about its own consumer. It is encoded like Frame, but begins with SeatVersion.
type Seat struct {
	Room        string
	Group       string
	Name        string // the consumer's name, such as "c2"
	Generation  int32
	State       MemberState
	Title       string // the tab's state in words: "You own 2 of 6 partitions. 4 other tabs share the rest."
	Online      bool   // the tab is connected and the room responds
	Waiting     bool   // the server has not admitted the tab, and Title says why
	Polling     bool
	Uncommitted int64 // number of records processed but not committed
	ProcessMs   int32
	Session     Countdown
	Poll        Countdown
	Processed   int64 // total number of records processed
	Parts       []SeatPart
	Notes       []Note
	LastNote    int64
}

// SeatPart is one partition that the tab owns.
type SeatPart struct {
	Label     string // topic and partition, such as "orders-1"
	Detail    string // a status line, such as "lag 3 · next to commit 43"
	Committed int64  // the committed offset; -1: none
	Position  int64  // the next offset to poll; -1: not known
	Processed int64  // the offset after the last processed record; -1: none
	HW        int64  // the high watermark; -1: not known
	First     int64  // offset of the first record that is drawn
	Cells     []uint32
}
