package engine

import (
	"partita/engine/protocol"
	"partita/engine/size"
)

// What the cluster takes of memory, and may take. Its owner counts it now and then (Weigh). In
// between, what commands may bring is added to the last count before they are applied (take), so
// that no flood gets past it; and what adds to a cluster that has no memory left is refused there,
// whoever asks for it and however he came.

// memory is in bytes.
type memory struct {
	most  int64 // that the cluster may take; 0: nobody bounds it
	held  int64 // when it was counted last
	since int64 // that may have come since then
	full  bool  // nothing new comes in until an eighth is free
}

// NoMemory is the reason for a refusal by a cluster that has no memory left.
const NoMemory = "There is no memory left for this. Delete a topic or a group, or set retention.bytes, and try again."

// Weigh counts about how much memory the cluster takes, in bytes, and says how much it may take
// until the next call; 0 is without a bound. Beyond it whatever is new is refused, with the reason
// NoMemory: records with KafkaStorageError, as by a broker whose disk is full; topics, rules and
// settings with PolicyViolation; members, offsets and transactions with CoordinatorNotAvailable, as
// by a coordinator that cannot write. Clients try again after the first and the last. Who is there
// goes on: with heartbeats, fetches, rebalances, commits of offsets that are there; and everybody
// may leave and delete. It looks at all of the state, so it is not for every command.
func (e *Engine) Weigh(most int64) (bytes int64) {
	was, held := e.memory.full, e.holds()
	full := most > 0 && (held >= most-most/64 || was && held > most-most/8)
	e.memory = memory{most: most, held: held, full: full}
	return held
}

// Full tells whether what is new is refused, until the owner finds an eighth of the memory free.
func (e *Engine) Full() bool { return e.memory.full }

// lacks tells whether there is no memory for so many bytes more. An eighth beyond the bound is a
// reserve for what is not fresh.
func (e *Engine) lacks(bytes int64, fresh bool) bool {
	m := &e.memory
	bytes += m.held + m.since
	return m.most > 0 && (fresh && (m.full || bytes > m.most) || bytes > m.most+m.most/8)
}

// waits notes a request that is kept until later, and tells whether there is no memory for it.
func (e *Engine) waits(cmd protocol.Command) (lacks bool) {
	if e.memory.most == 0 {
		return false
	}
	bytes := sizeOf(cmd)
	if e.lacks(bytes, false) {
		return true
	}
	e.memory.since += bytes
	return false
}

// holds counts everything.
func (e *Engine) holds() int64 {
	return size.List(e.timers.heap) + e.settings.Holds() +
		e.cluster.holds() + e.topics.holds() + e.fetches.holds() + e.groups.holds() + e.txns.holds() + e.shares.holds() + e.access.holds()
}
