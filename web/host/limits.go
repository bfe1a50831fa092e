package host

import (
	"time"

	"partita/engine/protocol"
	"partita/engine/size"
)

// Limits holds the resource limits of a server, both in total and for each address or room. Every limit and its
// default is defined only here. A request over a limit is refused or trimmed with an explanation, and never waits
// forever.
//
// Other packages get the limits from Rooms.Limits. This package enforces the limits for rooms, web/live and
// web/kafka the limits for connections, and web/api the limits for requests. cmd/partita has flags for the limits
// that operators can set.
//
// Presenters have a separate budget of the same size for rooms, connections and script lines, so participants
// cannot lock them out (see budgetKey).
type Limits struct {
	// Rooms is the maximum number of open rooms. Opening another room fails with ErrTooMany.
	Rooms int
	// AddressRooms is the maximum number of open rooms that were created from one address. A whole school can
	// share one address. Opening another room fails with ErrRooms.
	AddressRooms int
	// RoomMemory is the memory limit of one room, in bytes. It covers records, data in flight and all cluster
	// state. Above the limit, the room refuses new data (see engine.Weigh) and pauses simulated producers.
	RoomMemory int64
	// ServerMemory is the memory limit of all rooms together, in bytes.
	ServerMemory int64
	// Topics and Partitions are the maximum numbers in one room, not counting internal topics. They apply to
	// scripts, pages and Kafka clients. A request for more fails with POLICY_VIOLATION.
	Topics, Partitions int

	// Processors is the number of CPUs that all rooms together can use for simulated clients. 0 means half of the
	// available CPUs. A room that needs more than its share falls behind the wall clock and reports this.
	Processors int

	// Connections is the maximum number of open WebSocket and Kafka client connections together.
	// AddressConnections is the maximum for one address, which a whole school can share. See Rooms.Admit.
	Connections, AddressConnections int
	// PageConnections is the maximum number of HTTP connections for pages and JSON, and AddressPageConnections is
	// the maximum for one address. A browser keeps up to six connections open for a while. At the limit, a new
	// connection evicts an idle connection (see Rooms.AdmitRequests).
	PageConnections, AddressPageConnections int
	// FirstRequest is the timeout for a connection's first request, and Login is the timeout for its
	// authentication. The server closes the connection when either expires.
	FirstRequest, Login time.Duration
	// WrongPassword is the delay after the first wrong password for a user from one address. The delay doubles
	// with each further wrong password, up to WrongPasswordMost. See Guesses for the exceptions.
	WrongPassword, WrongPasswordMost time.Duration
	// RequestMemory is the memory limit for all large Kafka requests together, in bytes. At the limit, the server
	// does not read more of them until memory is free. It then closes connections that have held memory for over a
	// second, because they wait or send slowly.
	RequestMemory int64
	// AnswerMemory is the memory limit for all large responses that are being built or are not yet read, in bytes.
	// At the limit, new responses wait, and the server closes connections that have not read their response for a
	// second. See Answers.
	AnswerMemory int64

	// Lines is the number of script lines a second that one address can run, and RoomLines is the number for one
	// room. Bursts of up to one minute's worth are allowed. Lines over the limit are not run, and the response
	// reports this.
	Lines, RoomLines int
	// GuestLines is the number of script lines a second that one participant's browser can run. Participants use
	// these lines to send records. Bursts of up to ten seconds' worth are allowed.
	GuestLines int
	// Unpacked is the number of bytes a second that one room can decompress for drawing, for seats and for log
	// compaction. Above the limit, records are drawn without keys, and reading and compaction are delayed.
	Unpacked int
}

// Usual holds the default limits. They are sized for a class of 200 on a machine with two CPUs and 4 GB of memory.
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

// Memory estimates how many bytes the whole process needs with these limits. It adds up the memory limits, 25 %
// for garbage and the program itself, and the memory of the connections.
//
// The result is meant for runtime/debug.SetMemoryLimit. Without that limit, the garbage collector lets the heap
// grow to twice the live data.
func (l *Limits) Memory() int64 {
	return (l.ServerMemory+l.RequestMemory+l.AnswerMemory)/4*5 + int64(l.Connections)*size.Connection
}
