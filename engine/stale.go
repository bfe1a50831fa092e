package engine

import "partita/engine/protocol"

// Owners do not cancel timers: a timer tells by what it carries that it means nothing any
// more. Here is how, for all kinds, so that such timers neither do anything nor pile up.

// spareTimers is how many may be stale, whatever the number of those that are not.
const spareTimers = 1000

// dropStale forgets the timers that mean nothing any more, each time that there are twice
// as many as it left (Kafka purges its purgatories in the same way).
func (e *Engine) dropStale() {
	ts := &e.timers
	if len(ts.heap) < 2*(ts.kept+spareTimers) {
		return
	}
	all := ts.heap
	ts.heap = make([]timer, 0, len(all)/2)
	for i := range all {
		if !e.stale(&all[i]) {
			ts.push(all[i])
		}
	}
	ts.kept = len(ts.heap)
}

// stale: what the timer was set for has happened, or is gone.
func (e *Engine) stale(t *timer) bool {
	switch t.kind {
	case timerFetch:
		return e.delayedFetchAt(t.owner) < 0
	case timerShareFetch:
		return e.delayedShareFetchAt(t.owner) < 0
	case timerShareWrite:
		return e.delayedShareReplyAt(t.owner) < 0
	case timerLetters:
		return e.lettersAt(t.owner) < 0
	case timerShareLock:
		return !e.locks(t)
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
		return e.staleReplica(t)
	case timerTxnTimeout, timerTxnMarkers, timerTxnComplete:
		x := e.txns.byID[t.owner]
		return x == nil || x.serial != t.epoch
	case timerSession, timerJoin, timerSync, timerPending, timerDue:
		g := e.groups.byID[t.owner]
		return g == nil || g.stale(t, e.MemberName(protocol.MemberID(t.key)))
	}
	return false
}

func (e *Engine) staleReplica(t *timer) bool {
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

func (g *group) stale(t *timer, name string) bool {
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

// locks: some record's lock ends with the timer.
func (e *Engine) locks(t *timer) bool {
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
