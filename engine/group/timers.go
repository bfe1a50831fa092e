package group

import (
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// The kinds of timers. In the comments, "owner=group" means that the field Owner of the timer holds the id of a
// group. "key=" and "epoch=" describe the fields Key and Epoch in the same way.
const (
	timerSession      kernel.TimerKind = iota + 1 // owner=group, key=member: check the session's deadline
	timerJoin                                     // owner=group: the join phase or the initial delay may end
	timerSync                                     // owner=group: the sync phase has lasted too long
	timerPending                                  // owner=group, key=member: a new member id was not used to join in time
	timerDue                                      // owner=group, key=member: the member's deadline to revoke, join or sync
	timerShareLock                                // owner=group, key=topic, epoch=partition: record locks may have expired
	timerShareFetch                               // owner=fetch: a delayed ShareFetch reached its max wait
	timerOffsets                                  // offsets.retention.check.interval.ms has passed
	timerShareWrite                               // owner=delayed reply: a write of share state was not replicated in time
	timerShareRewrite                             // owner=partition of ShareStateTopic: rewrite the share state in that partition
	timerDLQ                                      // owner=dead letters: write the letters, or check whether they are replicated

	LastTimer = timerDLQ // the kinds up to this one belong to the coordinator
)

// Fire runs the action of one of the coordinator's timers. The timer must not be stale.
func (co *Coordinator) Fire(t kernel.Timer) {
	switch t.Kind {
	case timerShareFetch:
		co.completeShareFetch(co.delayedShareFetchAt(t.Owner), true)
	case timerShareWrite:
		co.completeShareReplies(-1, t.Owner)
	case timerShareRewrite:
		co.rewriteShares(co.cluster.Partition(PartitionIDOf(co.shares.topic, protocol.Partition(t.Owner))))
	case timerDLQ:
		co.advanceDeadLetters(t.Owner)
	case timerShareLock:
		// Locks exist only in the leader's memory, so they cannot expire without a running leader.
		if p := co.cluster.Partition(lockedPartition(&t)); p.Serving {
			co.expireLocks(co.byID[t.Owner], p)
		}
	case timerOffsets:
		co.expireOffsets()
		co.forgetNames() // free the names of members that have left
	default:
		if g := co.byID[t.Owner]; co.isServed(g) {
			co.fireGroup(g, t)
		}
	}
}

func (co *Coordinator) fireGroup(g *group, t kernel.Timer) {
	m := g.byName[co.MemberName(protocol.MemberID(t.Key))]
	switch t.Kind {
	case timerJoin:
		co.joinTimedOut(g)
	case timerSync:
		co.syncTimedOut(g)
	case timerPending:
		g.remove(m)
		co.emitRemoved(0, g, m, protocol.RemovedPending)
		co.tryCompleteJoin(g, 0, true)
	case timerDue:
		co.expireMember(g, m, protocol.RemovedRebalanceTimeout)
	case timerSession:
		co.sessionTimer(g, m)
	}
}

// BrokerOf returns the broker that a timer belongs to, or 0 if its action checks the brokers itself. While that broker
// is paused, the timer must not fire. The timer must not be stale.
func (co *Coordinator) BrokerOf(t *kernel.Timer) int32 {
	switch t.Kind {
	case timerShareFetch:
		return co.shares.delayed[co.delayedShareFetchAt(t.Owner)].Broker
	case timerShareWrite:
		return co.shares.replies[co.delayedShareReplyAt(t.Owner)].at
	case timerShareRewrite:
		return co.cluster.Partition(PartitionIDOf(co.shares.topic, protocol.Partition(t.Owner))).Leader
	case timerDLQ:
		return co.cluster.Partition(co.shares.dlqWrites[co.deadLettersIndex(t.Owner)].at).Leader
	case timerShareLock:
		return co.cluster.Partition(lockedPartition(t)).Leader
	case timerOffsets:
		return 0
	}
	return co.cluster.Partition(co.byID[t.Owner].log).Leader
}

// IsStale reports whether a timer is obsolete, because its operation has completed or its owner is gone.
func (co *Coordinator) IsStale(t *kernel.Timer) bool {
	switch t.Kind {
	case timerShareFetch:
		return co.delayedShareFetchAt(t.Owner) < 0
	case timerShareWrite:
		return co.delayedShareReplyAt(t.Owner) < 0
	case timerDLQ:
		return co.deadLettersIndex(t.Owner) < 0
	case timerShareLock:
		return !co.hasDueLock(t)
	case timerShareRewrite, timerOffsets:
		return false
	}
	g := co.byID[t.Owner]
	return g == nil || g.isStaleTimer(t, co.MemberName(protocol.MemberID(t.Key)))
}

func (g *group) isStaleTimer(t *kernel.Timer, name string) bool {
	m := g.byName[name]
	switch t.Kind {
	case timerJoin:
		return t.Epoch != g.joinEpoch
	case timerSync:
		return t.Epoch != g.syncEpoch
	case timerPending:
		return m == nil || !m.pending
	case timerDue:
		return m == nil || m.pending || m.due != t.At || g.kind == protocol.GroupClassic
	}
	return m == nil || m.pending || m.timerAt != t.At
}

// hasDueLock reports whether any record lock of the timer's share-partition has expired when the timer fires.
func (co *Coordinator) hasDueLock(t *kernel.Timer) bool {
	g, at := co.byID[t.Owner], lockedPartition(t)
	for i := 0; g != nil && i < len(g.shares); i++ {
		if sp := g.shares[i]; sp.at == at {
			for j := range sp.records {
				if r := &sp.records[j]; r.state == ShareAcquired && r.due <= t.At {
					return true
				}
			}
		}
	}
	return false
}

func lockedPartition(t *kernel.Timer) PartitionID {
	return PartitionIDOf(protocol.TopicID(t.Key), protocol.Partition(t.Epoch))
}

// keepAlive sets a member's session deadline to ms milliseconds from now. It keeps an existing timer that fires
// earlier, because that timer checks the deadline again. So a heartbeat does not need a new timer.
func (co *Coordinator) keepAlive(g *group, m *member, ms int32) {
	m.deadline = co.k.Now.Plus(protocol.Time(ms))
	if m.timerAt < 0 || m.timerAt > m.deadline {
		co.armSession(g, m)
	}
}

func (co *Coordinator) armSession(g *group, m *member) {
	m.timerAt = co.k.Timers.Set(kernel.Timer{At: m.deadline, Kind: timerSession, Owner: uint32(g.id), Key: uint32(m.id)})
}

// recordHeartbeat extends the session of a classic member and estimates its heartbeat interval. The client does
// not send its heartbeat.interval.ms, so the coordinator must measure it. After one long gap, the estimate shrinks
// by an eighth with each heartbeat.
func (co *Coordinator) recordHeartbeat(g *group, m *member) {
	if m.beatAt > 0 {
		m.beatsMs = max(int32(min(co.k.Now-m.beatAt, protocol.Time(m.sessionTimeoutMs))), m.beatsMs-m.beatsMs/8)
	}
	m.beatAt = co.k.Now
	co.keepAlive(g, m, m.sessionTimeoutMs)
}
