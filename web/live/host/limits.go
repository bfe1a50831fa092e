package host

import (
	"strconv"
	"time"

	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim"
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
	// ScriptWork is the sim.Limits.Work of a room's opening script.
	ScriptWork int64
}

// Usual holds the default limits. They are sized for a class of 200 on a machine with two CPUs and 4 GB of memory.
var Usual = Limits{
	Budgets:      limit.Usual,
	RoomMemory:   sim.UsualMemory,
	ServerMemory: 1 << 30,
	Topics:       sim.UsualTopics,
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

// memoryCheckInterval is the minimum time between two measurements of a room's memory. memoryCheckShare limits the share of
// time that is spent on measuring. Between measurements, the engine adds up the new data.
const (
	memoryCheckInterval = 50 * time.Millisecond
	memoryCheckShare    = 20 // measuring takes at most about 1/memoryCheckShare of the time
)

// checkMemory compares the room's memory use with its budget. Above half of the budget, it applies log retention
// at once instead of at the next scheduled check. A room that exceeds the budget refuses new data until an eighth
// of the budget is free again.
func (h *Host) checkMemory(r *room.Room) {
	began := time.Now()
	if began.Before(h.weighs) {
		return
	}
	budget, w := h.rooms.budget(), r.World()
	was := w.Full()
	budget -= h.record.Size()
	holds := w.MeasureMemory(budget)
	if holds > budget/2 {
		h.record.End() // stop recording, because a replay cannot reproduce the early cleanup
		w.Retain()
		holds = w.MeasureMemory(budget)
	}
	// Discard the room's recording to free memory, because accepting new data is more important.
	if w.Full() && h.record.Size() > 0 {
		h.record.Forget()
		holds = w.MeasureMemory(h.rooms.budget())
	}
	holds += h.record.Size()
	// Trials get only spare memory, so they never make this room or another room refuse data.
	others := h.rooms.held.Load() - h.holds
	holds += r.LimitTrials(min(h.rooms.budget(), h.rooms.limits.ServerMemory-others) - holds)
	h.rooms.held.Add(holds - h.holds)
	h.holds = holds
	if w.Full() != was {
		h.log.Warn("the memory of a room", "full", w.Full(), "bytes", holds, "budget", budget, "options", "--max-room-memory and --max-memory")
		h.version++
	}
	h.weighs = time.Now().Add(max(memoryCheckInterval, memoryCheckShare*time.Since(began)))
}

// maxRetentionBytes and minRetentionBytes are the upper and lower bounds of the default log.retention.bytes.
const maxRetentionBytes, minRetentionBytes = 8 << 20, 1 << 20

// IsBare reports whether the rooms serve tests, and so keep Kafka's defaults.
func (rs *Rooms) IsBare() bool { return rs.bare }

// retention returns the default log.retention.bytes setting for rooms. The value scales with the room's memory
// limit, so that old records are deleted before the room is full. A bare room has Kafka's default.
func (rs *Rooms) retention() []protocol.ConfigEntry {
	if rs.bare {
		return nil
	}
	keeps := min(maxRetentionBytes, max(minRetentionBytes, rs.limits.RoomMemory/64))
	return []protocol.ConfigEntry{{Name: "log.retention.bytes", Value: strconv.FormatInt(keeps, 10)}}
}

// budget returns the current memory limit of one room, in bytes. When all rooms together exceed ServerMemory, each
// room gets at most an equal share.
func (rs *Rooms) budget() int64 {
	if held := rs.held.Load(); held > rs.limits.ServerMemory {
		return min(rs.limits.RoomMemory, rs.limits.ServerMemory/max(1, rs.opened.Load()))
	}
	return rs.limits.RoomMemory
}

// unpack decompresses record batches for the parts of a room that have no codecs. If the room has used up its rate
// limit for decompression, unpack returns the batches unchanged. A batch can exceed the limit, because its
// decompressed size is known only afterwards. The room must then wait longer before it can decompress again.
func (h *Host) unpack(batches []byte) []byte {
	if h.unpacked.Tokens() <= 0 {
		return batches
	}
	opened := h.rooms.open(batches)
	if len(opened) != len(batches) {
		h.unpacked.Spend(len(opened))
	}
	return opened
}
