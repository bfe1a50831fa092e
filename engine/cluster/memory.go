package cluster

import (
	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
)

// This file limits the memory of a cluster. The engine's caller measures the usage periodically with MeasureMemory.
// Between two measurements, the estimated growth of each command is added before the command is applied, so a
// flood of requests cannot bypass the limit. A full cluster refuses commands that add state, from any client and
// over any transport.

// memory holds the cluster's memory limit and usage, in bytes.
type memory struct {
	maximum int64 // the limit; 0 means no limit
	held    int64 // usage at the last measurement
	since   int64 // estimated growth since the last measurement
	full    bool  // true while new state is refused; cleared when an eighth of the limit is free
}

// NoMemory is the reason in the reply when a cluster refuses a request because it is out of memory.
const NoMemory = "The cluster has no memory left for this. Delete a topic or a group, or set retention.bytes, and try again. To raise the limit, start partita serve with --max-room-memory and --max-memory."

// MeasureMemory returns the cluster's approximate memory usage in bytes. The parameter sets the memory limit until the
// next call; 0 means no limit. MeasureMemory scans the whole state, so do not call it for every command.
//
// At the limit, the cluster refuses new state with the reason NoMemory. Records get KafkaStorageError, as from a
// broker with a full disk. Members, offsets and transactions get CoordinatorNotAvailable, as from a coordinator
// that cannot write. Clients retry both errors. Topics, rules and settings get PolicyViolation.
//
// Existing clients can still send heartbeats, fetch, rebalance and update committed offsets. Leaving a group and
// deleting are always allowed.
func (e *Engine) MeasureMemory(maximum int64) (bytes int64) {
	was, held := e.memory.full, e.memoryBytes()
	full := maximum > 0 && (held >= maximum-maximum/64 || was && held > maximum-maximum/8)
	e.memory = memory{maximum: maximum, held: held, full: full}
	return held
}

// Bytes returns the same size as MeasureMemory, but leaves the memory limit unchanged.
func (e *Engine) Bytes() int64 { return e.memoryBytes() }

// Full reports whether the cluster refuses new state. It stays full until MeasureMemory finds an eighth of the limit free.
func (e *Engine) Full() bool { return e.memory.full }

// lacksMemory reports whether adding the given bytes would exceed the memory limit. The parameter fresh is true
// for new state. Updates of existing state are allowed to exceed the limit by an eighth.
func (e *Engine) lacksMemory(bytes int64, fresh bool) bool {
	m := &e.memory
	bytes += m.held + m.since
	return m.maximum > 0 && (fresh && (m.full || bytes > m.maximum) || bytes > m.maximum+m.maximum/8)
}

// lacksMemoryToWait reports whether the cluster lacks the memory to keep cmd as a pending request. If the memory
// suffices, it adds the size of cmd to the usage.
func (e *Engine) lacksMemoryToWait(cmd protocol.Command) (lacks bool) {
	if e.memory.maximum == 0 {
		return false
	}
	bytes := sizeOf(cmd)
	if e.lacksMemory(bytes, false) {
		return true
	}
	e.memory.since += bytes
	return false
}

// memoryBytes returns the estimated size of the engine's whole state.
func (e *Engine) memoryBytes() int64 {
	return size.List(e.timers.heap) + e.settings.TextBytes() +
		e.cluster.memoryBytes() + e.topics.memoryBytes() + e.fetches.memoryBytes() + e.groups.memoryBytes() + e.txns.memoryBytes() + e.shares.memoryBytes() + e.access.memoryBytes()
}
