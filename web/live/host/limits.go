package host

import (
	"time"

	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
	"partita/web/limit"
)

// Limits holds the resource limits of a server: the budgets for guests, and the limits of rooms. A request over a
// limit is refused or trimmed with an explanation, and never waits forever. cmd/partita has flags for the limits
// that operators can set.
type Limits struct {
	limit.Budgets

	// RoomMemory is the memory limit of one room, in bytes. It covers records, data in flight and all cluster
	// state. Above the limit, the room refuses new data (see Engine.MeasureMemory) and pauses simulated producers.
	RoomMemory int64
	// ServerMemory is the memory limit of all rooms together, in bytes. It includes the replays that verify
	// students' solutions, and the copies for "What helps?".
	ServerMemory int64
	// Topics and Partitions are the maximum numbers in one room, not counting internal topics. They apply to
	// scripts, pages and Kafka clients. A request for more fails with POLICY_VIOLATION.
	Topics, Partitions int
	// Unpacked is the number of bytes per second that one room can decompress. A room decompresses records for
	// drawing, for consumer tabs and for log compaction. Above the limit, records are drawn without keys, and
	// reading and compaction are delayed.
	Unpacked int
	// Stuck is how long one piece of work can hold a room's lock. The room is then set aside; see ErrStuck.
	Stuck time.Duration
}

// Usual holds the default limits. They are sized for a class of 200 on a machine with two CPUs and 4 GB of memory.
var Usual = Limits{
	Budgets:      limit.Usual,
	RoomMemory:   512 << 20,
	ServerMemory: 1 << 30,
	Topics:       1000, // One Kafka Streams application can need dozens.
	Partitions:   protocol.MaxPartitions,
	Unpacked:     16 << 20,
	Stuck:        10 * time.Second,
}

// Memory estimates how many bytes the whole process needs with these limits. It adds up the memory limits, 25 %
// for garbage and the program itself, and the memory of the connections.
//
// The result is meant for runtime/debug.SetMemoryLimit. Without that limit, the garbage collector lets the heap
// grow to twice the live data.
func (l *Limits) Memory() int64 {
	return (l.ServerMemory+l.RequestMemory+l.AnswerMemory)/4*5 + int64(l.Connections)*size.Connection
}
