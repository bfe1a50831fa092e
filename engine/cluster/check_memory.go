package cluster

import (
	"strconv"

	"partita/engine/kafka/protocol"
)

// MemoryCounted is the invariant that the cached memory sizes match the actual state.
const MemoryCounted Invariant = "memory-counted"

// checkMemory verifies the cached memory size of each group and transactional id. Each cached size must be
// correct, or else marked for recounting.
func (e *Engine) checkMemory() error {
	if id := e.groups.sizeCache.findUntouched(e.groups.groupBytes); id >= 0 {
		return broken(MemoryCounted, "group "+strconv.Itoa(id), "it takes "+itoa(protocol.Offset(e.groups.groupBytes(id)))+" bytes, and "+itoa(protocol.Offset(e.groups.sizeCache.each[id]))+" were counted")
	}
	if id := e.txns.sizeCache.findUntouched(e.txns.txnBytes); id >= 0 {
		return broken(MemoryCounted, "transactional id "+strconv.Itoa(id), "it takes "+itoa(protocol.Offset(e.txns.txnBytes(id)))+" bytes, and "+itoa(protocol.Offset(e.txns.sizeCache.each[id]))+" were counted")
	}
	return nil
}
