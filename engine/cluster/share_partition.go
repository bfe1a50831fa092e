package cluster

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// shareOf returns a group's share-partition. The first fetch creates it, and share.auto.offset.reset selects its
// start offset. With by_duration, shareOf returns nil until the log has a record that is recent enough.
func (e *Engine) shareOf(g *group, at place, p *partition) *sharePartition {
	i, there := g.findShare(at)
	if !there {
		sp := &sharePartition{at: at, start: p.highWatermark(), leaderEpoch: p.epoch}
		if reset := e.groupSetting(g.name, config.GroupShareReset); reset == config.Earliest {
			sp.start = p.Start
		} else if reset < 0 { // by_duration, measured with the broker's clock
			if sp.start, _ = p.FirstSince(int64(e.wall())+1+reset, sp.start, e.topics.open); sp.start < 0 {
				return nil
			}
		}
		g.shares = lists.InsertAt(g.shares, i, sp)
		e.emitShare(protocol.KindShareStart, g, sp, 0, -1, sp.start, 0)
		e.writeShare(g, sp, sp.start, sp.start)
	}
	sp := g.shares[i]
	sp.moved = false
	e.followLeader(g, sp, p)
	if sp.start > p.End && len(sp.records) == 0 { // the offset was altered to a position beyond the log end
		e.resetShare(g, p, p.End)
	}
	if p.Start > sp.start { // retention has deleted in-flight records
		e.moveShareStart(g, sp, p.Start)
		e.writeShare(g, sp, sp.start, sp.start)
	}
	return sp
}

// followLeader moves a share-partition to the partition's new leader, if the leader epoch has changed. The new
// leader has no locks, and its log may be shorter.
func (e *Engine) followLeader(g *group, sp *sharePartition, p *partition) {
	if sp.leaderEpoch == p.epoch {
		return
	}
	sp.leaderEpoch = p.epoch
	if sp.end() > p.End {
		sp.start = min(sp.start, p.End)
		sp.records = append(sp.records[:0:0], sp.records[:p.End-sp.start]...)
		// Force a snapshot: an update cannot remove stored states or move the start offset back.
		sp.dirty = true
		e.writeShare(g, sp, sp.start, sp.start)
	}
	e.forgetLocks(g, sp)
	e.resumeDeadLetters(g, sp)
}

// resetShare sets a group's start offset in a partition, and drops all of its in-flight records.
func (e *Engine) resetShare(g *group, p *partition, to protocol.Offset) {
	at := placeOf(p.topic.id, p.index)
	i, there := g.findShare(at)
	if !there {
		g.shares = lists.InsertAt(g.shares, i, &sharePartition{at: at, start: -1})
	}
	sp := g.shares[i]
	was := sp.start
	sp.start, sp.records, sp.batches, sp.leaderEpoch, sp.dirty = to, nil, nil, p.epoch, true
	// Count at least one snapshot, so that shareOffset reports the new offset as stored.
	sp.snapshots, sp.moved = max(sp.snapshots, 1), true
	e.resumeDeadLetters(g, sp)
	e.emitShare(protocol.KindShareStart, g, sp, 0, was, to, 0)
	e.writeShare(g, sp, to, to)
}

// moveShareStart advances the start offset to the given offset, and then past all acknowledged and archived
// records.
func (e *Engine) moveShareStart(g *group, sp *sharePartition, minimum protocol.Offset) {
	was, n := sp.start, int(max(minimum-sp.start, 0))
	for n < len(sp.records) && sp.records[n].state.done() {
		n++
	}
	if n == 0 {
		return
	}
	sp.records = append(sp.records[:0:0], sp.records[min(n, len(sp.records)):]...)
	sp.start += protocol.Offset(n)
	done, _ := sp.batchAt(sp.start)
	sp.batches = append(sp.batches[:0], sp.batches[done:]...)
	e.emitShare(protocol.KindShareStart, g, sp, 0, was, sp.start, 0)
}

// acknowledge applies a member's acknowledgements to a share-partition. If any of them is invalid, it applies none
// and returns an error code.
func (e *Engine) acknowledge(g *group, sp *sharePartition, m protocol.MemberID, acks []protocol.ShareAck) protocol.Code {
	for i := range acks {
		a := &acks[i]
		if len(a.Types) == 0 || a.First > a.Last || len(a.Types) > 1 && protocol.Offset(len(a.Types)) != a.Last-a.First+1 || i > 0 && a.First <= acks[i-1].Last {
			return protocol.InvalidRequest
		}
		for _, t := range a.Types {
			if t < protocol.AckGap || t > protocol.AckRenew {
				return protocol.InvalidRequest
			}
			if t == protocol.AckRenew && e.groupSetting(g.name, config.GroupShareRenew) == 0 {
				return protocol.InvalidRecordState
			}
		}
		if a.Last >= sp.start && len(sp.records) == 0 {
			return protocol.InvalidRecordState
		}
		if a.Last >= sp.end() {
			return protocol.InvalidRequest
		}
		for o := max(a.First, sp.start); o <= a.Last; o++ { // records below the start offset are already finished
			if r := &sp.records[o-sp.start]; r.state != ShareAcquired || r.member != m {
				return protocol.InvalidRecordState
			}
		}
	}
	settled := false
	for i := range acks {
		a := &acks[i]
		for o := max(a.First, sp.start); o <= a.Last; {
			t, end := a.TypeAt(o), o+1
			for end <= a.Last && a.TypeAt(end) == t {
				end++
			}
			e.emitShare(protocol.KindShareAcknowledged, g, sp, m, o, end, int64(t))
			if t == protocol.AckRenew {
				e.renewLocks(g, sp, o, end)
				o = end
				continue
			}
			settled = true
			e.settleShared(g, sp, o, end, m, [...]ShareState{ShareArchived, ShareAcknowledged, ShareAvailable, ShareArchiving}[t])
			o = end
		}
	}
	if settled { // a request with only renewals needs no write, because locks are not stored
		e.storeShareChanges(g, sp, acks[0].First, acks[len(acks)-1].Last+1)
	}
	return protocol.None
}

// renewLocks restarts the lock duration of the acquired records in [from, to).
func (e *Engine) renewLocks(g *group, sp *sharePartition, from, to protocol.Offset) {
	due := e.lockEnd(g)
	for o := from; o < to; o++ {
		sp.records[o-sp.start].due = due
	}
	e.watchLocks(g, sp, due)
}

// lockEnd returns the expiry time of a lock that starts now.
func (e *Engine) lockEnd(g *group) protocol.Time {
	return e.now.Plus(protocol.Time(e.groupSetting(g.name, config.GroupShareLockMs)))
}

// watchLocks sets a timer that expires the locks of a share-partition at the given time.
func (e *Engine) watchLocks(g *group, sp *sharePartition, due protocol.Time) {
	e.timers.set(timer{at: due, kind: timerShareLock, owner: uint32(g.id), key: uint32(sp.at.topic()), epoch: uint64(sp.at.partition())})
}

// settleShared sets a new state for the records in [from, to) that member m has acquired. m is 0 for any member. A
// released record is archived if it has reached share.delivery.count.limit. A lowered limit therefore takes effect
// here, not when records are acquired.
func (e *Engine) settleShared(g *group, sp *sharePartition, from, to protocol.Offset, m protocol.MemberID, state ShareState) {
	sp.eachRun(from, to, sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state != ShareAcquired || m != 0 && r.member != m {
			return
		}
		state, rejected := state, state == ShareArchiving
		if state == ShareAvailable && int64(r.deliveries) >= e.groupSetting(g.name, config.GroupShareDeliveries) {
			state = ShareArchiving
			e.emitArchived(g, sp, first, end, r)
		}
		if state == ShareArchiving {
			if state = e.giveUpState(g); state == ShareArchiving {
				e.queueDeadLetters(g, sp, first, end, r.deliveries, rejected)
			}
		}
		for o := first; o < end; o++ {
			r := &sp.records[o-sp.start]
			*r = shareRecord{state: state, deliveries: r.deliveries}
		}
	})
}

// storeShareChanges advances the start offset past finished records, writes the state of the records in [from,
// to), and wakes the delayed ShareFetches.
func (e *Engine) storeShareChanges(g *group, sp *sharePartition, from, to protocol.Offset) {
	told := sp.start
	e.moveShareStart(g, sp, sp.start)
	e.writeShare(g, sp, from, to)
	// Keep reporting the old start offset. Kafka writes the state before it moves the offset, so its coordinator
	// gets the new offset only with the next write.
	sp.told = told
	e.wakeShares(sp.at.topic(), sp.at.partition())
}

// releaseMemberRecords releases the records that a member has acquired, when its share session ends. The delivery
// still counts, so a record that crashes every consumer is eventually archived (KAFKA-19972).
func (e *Engine) releaseMemberRecords(g *group, sp *sharePartition, m protocol.MemberID) {
	any := false
	sp.eachRun(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state == ShareAcquired && r.member == m {
			any = true
			e.emitShare(protocol.KindShareReleased, g, sp, m, first, end, int64(r.deliveries))
		}
	})
	if any {
		e.settleShared(g, sp, sp.start, sp.end(), m, ShareAvailable)
		e.storeShareChanges(g, sp, sp.start, sp.end())
	}
}

// forgetLocks releases all acquired records after a leader change. Their current delivery does not count, because
// locks are not stored and the new leader has no record of them.
func (e *Engine) forgetLocks(g *group, sp *sharePartition) {
	any := false
	sp.eachRun(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state != ShareAcquired {
			return
		}
		any = true
		e.emitShare(protocol.KindShareReleased, g, sp, r.member, first, end, int64(r.deliveries-1))
		for o := first; o < end; o++ {
			r := &sp.records[o-sp.start]
			*r = shareRecord{deliveries: r.deliveries - 1}
		}
	})
	sp.rebuildBatches()
	if any {
		e.storeShareChanges(g, sp, sp.start, sp.end())
	}
}

// shareLockTimer handles a timerShareLock. It does nothing while the partition has no running leader, because
// locks exist only in the leader's memory.
func (e *Engine) shareLockTimer(t timer) {
	at := placeOf(protocol.TopicID(t.key), protocol.Partition(t.epoch))
	if g, p := e.groups.byID[t.owner], e.partitionAt(at.topic(), at.partition()); g != nil && p != nil && e.isServed(p) {
		e.expireLocks(g, p)
	}
}

// expireLocks releases the records whose locks have expired.
func (e *Engine) expireLocks(g *group, p *partition) {
	// The share-partition exists, because the timer would otherwise be stale.
	i, _ := g.findShare(placeOf(p.topic.id, p.index))
	sp, any := g.shares[i], false
	e.followLeader(g, sp, p)
	sp.eachRun(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state == ShareAcquired && r.due <= e.now {
			any = true
			e.emitShare(protocol.KindShareLockExpired, g, sp, r.member, first, end, int64(r.deliveries))
			e.settleShared(g, sp, first, end, r.member, ShareAvailable)
		}
	})
	if any {
		e.storeShareChanges(g, sp, sp.start, sp.end())
	}
}
