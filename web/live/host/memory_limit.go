package host

import (
	"strconv"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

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
