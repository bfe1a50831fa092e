package host

import (
	"time"

	"partita/engine/protocol"
	"partita/engine/size"
)

// Limits are the budgets of a server: what all who reach it may take of it together, and
// each of them alone. Every budget has its name and its default here and nowhere else;
// Rooms.Limits hands them to whoever keeps them: this package keeps those of rooms, web/live
// and web/kafka those of connections, web/api those of requests, cmd/partita has flags for
// what operators set. What is over a budget is refused or trimmed with a sentence that says
// so, never left to wait for ever.
//
// What is counted by people is there twice: presenters have as many rooms, connections and lines
// again, and guests use up their own only (purse).
type Limits struct {
	// Rooms is how many rooms may be open at one time. Nobody comes into one more
	// (ErrTooMany).
	Rooms int
	// AddressRooms is how many of them may have been opened by pages from one address, which
	// may be a whole school's. One more is not (ErrRooms).
	AddressRooms int
	// RoomMemory is what one room may hold, in bytes: its records, what is on its way, and
	// all state of its cluster. Beyond it whatever is new is refused (see engine.Weigh), and
	// simulated producers are paused.
	RoomMemory int64
	// ServerMemory is the same for all rooms together.
	ServerMemory int64
	// Topics and Partitions are how many a room may have, internal ones not counted, whoever
	// makes them: a script, a page or a Kafka client. One more is refused with
	// POLICY_VIOLATION.
	Topics, Partitions int

	// Processors is how many of them all rooms may keep busy with what simulated clients do; 0
	// stands for half of those that there are. A room that needs more than its share falls
	// behind its clock and says so.
	Processors int

	// Connections is how many may be open at one time, of pages' sockets and Kafka clients
	// together; AddressConnections, how many of them from one address, which may be a whole
	// school's. See Rooms.Admit.
	Connections, AddressConnections int
	// PageConnections and AddressPageConnections are the same for connections by which pages
	// and JSON are asked for. A browser keeps up to six of them for a while. For one more the
	// quietest has to go (Rooms.AdmitRequests).
	PageConnections, AddressPageConnections int
	// FirstRequest is how long a connection may be silent before its first request, and
	// Login how long it may take until it has said who it is. Then it is closed.
	FirstRequest, Login time.Duration
	// WrongPassword is how long an address waits after its first wrong password for a user
	// until the next one is looked at. It doubles with each that follows, up to
	// WrongPasswordMost. Guesses says who never waits.
	WrongPassword, WrongPasswordMost time.Duration
	// RequestMemory is what large requests of Kafka clients may hold together, in bytes.
	// Beyond it they are not read until there is room: who has held some for a second by then,
	// waiting for something or sending slowly, is hung up on.
	RequestMemory int64
	// AnswerMemory is what large answers may take together while they are made, and until they
	// are read, in bytes, whoever asked. Beyond it the next ones wait, and those who have not read
	// theirs for a second are hung up on. See Answers.
	AnswerMemory int64

	// Lines is how many lines of script a second one address may run, and RoomLines how many
	// may run in one room. Who was quiet may run as many as a minute's at once. The lines
	// beyond are not run, and the answer says so.
	Lines, RoomLines int
	// GuestLines is how many the browser of one participant may run, who sends records by them; ten
	// seconds' worth at once.
	GuestLines int
	// Unpacked is how many bytes the records of one room may unpack to a second, for drawing,
	// for tabs that read them, and for the cleaner of logs. Beyond it they are drawn without
	// keys, and read and cleaned later.
	Unpacked int
}

// Usual are the budgets of a server that is told nothing else: a class of two hundred on a
// machine with two processors and 4 GB.
var Usual = Limits{
	Rooms:        64,
	AddressRooms: 32,
	RoomMemory:   512 << 20,
	ServerMemory: 1 << 30,
	Topics:       protocol.MaxTopics,
	Partitions:   protocol.MaxPartitions,

	Connections:        4000,
	AddressConnections: 1000,

	PageConnections:        4000,
	AddressPageConnections: 2000,

	FirstRequest:      10 * time.Second,
	Login:             30 * time.Second,
	WrongPassword:     250 * time.Millisecond,
	WrongPasswordMost: 30 * time.Second,
	RequestMemory:     256 << 20,
	AnswerMemory:      128 << 20,

	Lines:      50,
	RoomLines:  200,
	GuestLines: 2,
	Unpacked:   16 << 20,
}

// Memory is about how much the whole program needs to keep its budgets, in bytes: what they allow, a
// quarter of that for garbage and the program itself, and what open connections take. The
// collector works harder when it comes near (runtime/debug.SetMemoryLimit), instead of letting as
// much garbage pile up as there is to keep.
func (l *Limits) Memory() int64 {
	return (l.ServerMemory+l.RequestMemory+l.AnswerMemory)/4*5 + int64(l.Connections)*size.Connection
}
