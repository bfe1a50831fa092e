package cluster

import "partita/engine/kafka/protocol"

// fire runs the action of a timer. If the timer belongs to a paused broker, fire queues it until the broker
// resumes.
func (e *Engine) fire(t timer) {
	if e.isStale(&t) {
		return
	}
	if id := e.brokerOfTimer(&t); e.isPaused(id) {
		b := e.brokerAt(id)
		b.late = append(b.late, t)
		return
	}
	switch t.kind {
	case timerShareFetch:
		e.shareTimedOut(t.owner)
	case timerShareWrite:
		e.completeShareReplies(-1, t.owner)
	case timerShareRewrite:
		e.rewriteShares(e.topics.byID[e.shares.topic].partitions[t.owner])
	case timerDLQ:
		e.advanceDeadLetters(t.owner)
	case timerFetch:
		e.fetchTimedOut(t.owner)
	case timerLogRetention:
		e.retainLogs(int32(t.owner))
	case timerSizeRetention:
		e.retainSizes(int32(t.owner))
	case timerProducers:
		e.txns.expiringProducers = false
		if e.expireProducers(e.wall()) {
			e.watchProducers()
		}
	case timerShareLock:
		e.shareLockTimer(t)
	case timerUnmute:
		e.unmute(protocol.Session(t.owner))
	case timerOffsets:
		e.expireOffsets()
		e.forgetNames() // free the names of members that have left
	case timerLogCleaner:
		e.cleanLogs(int32(t.owner))
	case timerTxnTimeout, timerTxnMarkers, timerTxnComplete, timerTxnDelayed, timerTxnExpiry:
		e.fireTxnAt(t)
	case timerWrites:
		e.writesTimedOut(t)
	case timerReplica, timerISR, timerProduce, timerAlterISR:
		e.fireReplica(t)
	case timerMetadata, timerLiveness, timerController, timerHeld, timerStop, timerBalance:
		e.fireBroker(t)
	default:
		if g := e.groups.byID[t.owner]; e.isServed(g.log) {
			e.fireGroup(g, t)
		}
	}
}

// brokerOfTimer returns the broker that a timer belongs to. The timer must not be stale. Each broker owns the
// timers of its requests, logs, groups and transactions. The result is 0 for the controller's timers, and for
// timers whose action checks the broker's state itself.
func (e *Engine) brokerOfTimer(t *timer) int32 {
	switch t.kind {
	case timerLogRetention, timerSizeRetention, timerLogCleaner:
		return int32(t.owner)
	case timerFetch:
		return e.fetches.delayed[e.delayedFetchAt(t.owner)].Broker
	case timerShareFetch:
		return e.shares.delayed[e.delayedShareFetchAt(t.owner)].Broker
	case timerShareWrite:
		return e.shares.replies[e.delayedShareReplyAt(t.owner)].at
	case timerDLQ:
		at := e.shares.dlqWrites[e.deadLettersIndex(t.owner)].at
		return e.actingLeaderOf(at.topic(), at.partition())
	case timerProduce:
		return protocol.FirstBroker + int32(t.key&15)
	case timerWrites:
		return e.actingLeaderOf(protocol.TopicID(t.owner), protocol.Partition(t.key))
	case timerShareLock:
		return e.actingLeaderOf(protocol.TopicID(t.key), protocol.Partition(t.epoch))
	case timerShareRewrite:
		return e.actingLeaderOf(e.shares.topic, protocol.Partition(t.owner))
	case timerTxnTimeout, timerTxnMarkers, timerTxnComplete:
		return e.txnLog(e.txns.byID[t.owner]).actingLeader()
	case timerSession, timerJoin, timerSync, timerPending, timerDue:
		return e.groups.byID[t.owner].log.actingLeader()
	}
	return 0
}

func (e *Engine) actingLeaderOf(id protocol.TopicID, index protocol.Partition) int32 {
	if p := e.partitionAt(id, index); p != nil {
		return p.actingLeader()
	}
	return 0
}

func (e *Engine) fireBroker(t timer) {
	if t.kind == timerController {
		e.electController(t.epoch)
		return
	}
	if t.kind == timerBalance {
		e.balanceLeaders()
		return
	}
	b := e.brokerAt(int32(t.owner))
	switch t.kind {
	case timerMetadata:
		b.sent = -1
		if e.reachesController(b.id) {
			e.applyMetadataLog(b, t.epoch)
		}
	case timerLiveness:
		e.fenceOrUnfence(b)
	case timerHeld:
		e.handleQueued(b)
	case timerStop:
		switch {
		case t.epoch != b.epoch || b.state != BrokerShutdown:
		case e.cluster.electing: // wait for the next controller, which must approve the shutdown
			t.at = e.now.Plus(max(1, e.cluster.latency))
			e.timers.set(t)
		default:
			e.endBroker(b, protocol.BrokerStopped)
		}
	}
}

func (e *Engine) fireReplica(t timer) {
	p := e.partitionAt(protocol.TopicID(t.owner), protocol.Partition(t.key>>4))
	r := p.rep.at(protocol.FirstBroker + int32(t.key&15))
	switch t.kind {
	case timerReplica:
		e.advanceFetch(p, r)
	case timerISR:
		r.lead.watching = false
		if b := e.brokerAt(r.broker); b.isRunning() {
			e.shrinkISR(p, r)
			e.expandISR(p, r)
		}
		e.watchISR(p, r)
	case timerAlterISR:
		e.alterISR(p, r)
	case timerProduce:
		e.expireProduces(p, r)
	}
}

// fireTxnAt fires a transaction timer, unless the coordinator of that transaction is not running.
func (e *Engine) fireTxnAt(t timer) {
	if t.kind == timerTxnExpiry || t.kind == timerTxnDelayed || int(t.owner) >= len(e.txns.byID) || e.txns.byID[t.owner] == nil {
		e.fireTxn(t)
		return
	}
	if e.isServed(e.txnLog(e.txns.byID[t.owner])) {
		e.fireTxn(t)
	}
}

func (e *Engine) fireTxn(t timer) {
	if t.kind == timerTxnExpiry {
		e.expireTxns()
		return
	}
	if t.kind == timerTxnDelayed {
		e.applyDelayed()
		return
	}
	x := e.txns.byID[t.owner]
	switch t.kind {
	case timerTxnTimeout:
		if e.txnCoordinatorError(0, x.name) != protocol.None {
			e.resetTxnTimer(x, timerTxnTimeout, e.now.Plus(txnAbortRetryMs))
			return
		}
		e.emitTxn(0, protocol.KindTxnTimedOut, x)
		e.fenceTxn(0, x)
	case timerTxnMarkers:
		e.writeMarkers(x, int32(t.key))
	case timerTxnComplete:
		e.completeTxn(x)
	}
}

func (e *Engine) fireGroup(g *group, t timer) {
	m := g.byName[e.MemberName(protocol.MemberID(t.key))]
	switch t.kind {
	case timerJoin:
		if g.streams != nil {
			e.endInitialDelay(g)
		} else {
			e.joinTimedOut(g)
		}
	case timerSync:
		e.syncTimedOut(g)
	case timerPending:
		g.remove(m)
		e.emitRemoved(0, g, m, protocol.RemovedPending)
		e.tryCompleteJoin(g, 0, true)
	case timerDue:
		e.expireMember(g, m, protocol.RemovedRebalanceTimeout)
	case timerSession:
		e.sessionTimer(g, m)
	}
}
