package cluster

import "partita/engine/kafka/protocol"

// Timers are never cancelled. Instead, a timer is stale when its fields no longer match the state of its owner.
// This file detects stale timers of all kinds, so that they neither fire nor accumulate.

// spareTimers is added to the threshold of dropStale, so that a small timer heap is never scanned.
const spareTimers = 1000

// dropStale removes the stale timers whenever the heap has about doubled since the last removal. Kafka purges its
// purgatories in the same way.
func (e *Engine) dropStale() {
	ts := &e.timers
	if len(ts.heap) < 2*(ts.kept+spareTimers) {
		return
	}
	all := ts.heap
	ts.heap = make([]timer, 0, len(all)/2)
	for i := range all {
		if !e.isStale(&all[i]) {
			ts.push(all[i])
		}
	}
	ts.kept = len(ts.heap)
}

// isStale reports whether a timer is obsolete, because its operation has completed or its owner is gone.
func (e *Engine) isStale(t *timer) bool {
	switch t.kind {
	case timerFetch:
		return e.delayedFetchAt(t.owner) < 0
	case timerShareFetch:
		return e.delayedShareFetchAt(t.owner) < 0
	case timerShareWrite:
		return e.delayedShareReplyAt(t.owner) < 0
	case timerDLQ:
		return e.deadLettersIndex(t.owner) < 0
	case timerShareLock:
		return !e.hasDueLock(t)
	case timerUnmute:
		_, there := e.findCaller(protocol.Session(t.owner))
		return !there
	case timerLogRetention, timerSizeRetention:
		return t.epoch != e.brokerAt(int32(t.owner)).epoch
	case timerLogCleaner:
		return t.epoch != e.brokerAt(int32(t.owner)).cleanings
	case timerLiveness:
		return t.epoch != e.brokerAt(int32(t.owner)).watch
	case timerWrites:
		p := e.partitionAt(protocol.TopicID(t.owner), protocol.Partition(t.key))
		return p == nil || p.rep == nil || !p.rep.timing || p.rep.timers != t.epoch
	case timerReplica, timerISR, timerAlterISR, timerProduce:
		return e.isStaleReplicaTimer(t)
	case timerTxnTimeout, timerTxnMarkers, timerTxnComplete:
		x := e.txns.byID[t.owner]
		return x == nil || x.serial != t.epoch
	case timerSession, timerJoin, timerSync, timerPending, timerDue:
		g := e.groups.byID[t.owner]
		return g == nil || g.isStaleTimer(t, e.MemberName(protocol.MemberID(t.key)))
	}
	return false
}

func (e *Engine) isStaleReplicaTimer(t *timer) bool {
	p := e.partitionAt(protocol.TopicID(t.owner), protocol.Partition(t.key>>4))
	if p == nil || p.rep == nil {
		return true
	}
	r := p.rep.at(protocol.FirstBroker + int32(t.key&15))
	switch {
	case r == nil:
		return true
	case t.kind == timerReplica:
		return t.epoch != uint64(r.fetch.serial)
	case r.lead == nil:
		return true
	case t.kind == timerAlterISR:
		return r.lead.proposed == nil || t.epoch != uint64(uint32(r.epoch))
	case t.kind == timerProduce:
		return t.at != r.lead.wakes
	}
	return false
}

func (g *group) isStaleTimer(t *timer, name string) bool {
	m := g.byName[name]
	switch t.kind {
	case timerJoin:
		return t.epoch != g.joinEpoch
	case timerSync:
		return t.epoch != g.syncEpoch
	case timerPending:
		return m == nil || !m.pending
	case timerDue:
		return m == nil || m.pending || m.due != t.at || g.kind == protocol.GroupClassic
	}
	return m == nil || m.pending || m.timerAt != t.at
}

// hasDueLock reports whether any record lock of the timer's share-partition has expired when the timer fires.
func (e *Engine) hasDueLock(t *timer) bool {
	g, at := e.groups.byID[t.owner], placeOf(protocol.TopicID(t.key), protocol.Partition(t.epoch))
	for i := 0; g != nil && i < len(g.shares); i++ {
		if sp := g.shares[i]; sp.at == at {
			for j := range sp.records {
				if r := &sp.records[j]; r.state == ShareAcquired && r.due <= t.at {
					return true
				}
			}
		}
	}
	return false
}
