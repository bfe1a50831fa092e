package group

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// shareOf returns a group's share-partition. The first fetch creates it, and share.auto.offset.reset selects its
// start offset. With by_duration, shareOf returns nil until the log has a record that is recent enough.
func (co *Coordinator) shareOf(g *group, at PartitionID, p Partition) *sharePartition {
	i, there := g.findShare(at)
	if !there {
		sp := &sharePartition{at: at, start: p.HighWatermark, leaderEpoch: p.LeaderEpoch}
		if reset := co.groupSetting(g.name, config.GroupShareReset); reset == config.Earliest {
			sp.start = p.Start
		} else if reset < 0 { // by_duration, measured with the broker's clock
			if sp.start, _ = p.FirstSince(int64(co.k.Wall())+1+reset, sp.start, co.config.Open); sp.start < 0 {
				return nil
			}
		}
		g.shares = lists.InsertAt(g.shares, i, sp)
		co.emitShare(protocol.KindShareStart, g, sp, 0, -1, sp.start, 0)
		co.writeShare(g, sp, sp.start, sp.start)
	}
	sp := g.shares[i]
	sp.moved = false
	co.followLeader(g, sp, p)
	if sp.start > p.End && len(sp.records) == 0 { // the offset was altered to a position beyond the log end
		co.resetShare(g, p, p.End)
	}
	if p.Start > sp.start { // retention has deleted in-flight records
		co.moveShareStart(g, sp, p.Start)
		co.writeShare(g, sp, sp.start, sp.start)
	}
	return sp
}

// followLeader moves a share-partition to the partition's new leader, if the leader epoch has changed. The new
// leader has no locks, and its log may be shorter.
func (co *Coordinator) followLeader(g *group, sp *sharePartition, p Partition) {
	if sp.leaderEpoch == p.LeaderEpoch {
		return
	}
	sp.leaderEpoch = p.LeaderEpoch
	if sp.end() > p.End {
		sp.start = min(sp.start, p.End)
		sp.records = append(sp.records[:0:0], sp.records[:p.End-sp.start]...)
		// Force a snapshot: an update cannot remove stored states or move the start offset back.
		sp.dirty = true
		co.writeShare(g, sp, sp.start, sp.start)
	}
	co.forgetLocks(g, sp)
	co.resumeDeadLetters(g, sp)
}

// resetShare sets a group's start offset in a partition, and drops all of its in-flight records.
func (co *Coordinator) resetShare(g *group, p Partition, to protocol.Offset) {
	at := p.ID
	i, there := g.findShare(at)
	if !there {
		g.shares = lists.InsertAt(g.shares, i, &sharePartition{at: at, start: -1})
	}
	sp := g.shares[i]
	was := sp.start
	sp.start, sp.records, sp.batches, sp.leaderEpoch, sp.dirty = to, nil, nil, p.LeaderEpoch, true
	// Count at least one snapshot, so that shareOffset reports the new offset as stored.
	sp.snapshots, sp.moved = max(sp.snapshots, 1), true
	co.resumeDeadLetters(g, sp)
	co.emitShare(protocol.KindShareStart, g, sp, 0, was, to, 0)
	co.writeShare(g, sp, to, to)
}

// moveShareStart advances the start offset to the given offset, and then past all acknowledged and archived
// records.
func (co *Coordinator) moveShareStart(g *group, sp *sharePartition, minimum protocol.Offset) {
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
	co.emitShare(protocol.KindShareStart, g, sp, 0, was, sp.start, 0)
}

// acknowledge applies a member's acknowledgements to a share-partition. If any of them is invalid, it applies none
// and returns an error code.
func (co *Coordinator) acknowledge(g *group, sp *sharePartition, m protocol.MemberID, acks []protocol.ShareAck) protocol.Code {
	for i := range acks {
		a := &acks[i]
		if len(a.Types) == 0 || a.First > a.Last || len(a.Types) > 1 && protocol.Offset(len(a.Types)) != a.Last-a.First+1 || i > 0 && a.First <= acks[i-1].Last {
			return protocol.InvalidRequest
		}
		for _, t := range a.Types {
			if t < protocol.AckGap || t > protocol.AckRenew {
				return protocol.InvalidRequest
			}
			if t == protocol.AckRenew && co.groupSetting(g.name, config.GroupShareRenew) == 0 {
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
			co.emitShare(protocol.KindShareAcknowledged, g, sp, m, o, end, int64(t))
			if t == protocol.AckRenew {
				co.renewLocks(g, sp, o, end)
				o = end
				continue
			}
			settled = true
			co.settleShared(g, sp, o, end, m, [...]ShareState{ShareArchived, ShareAcknowledged, ShareAvailable, ShareArchiving}[t])
			o = end
		}
	}
	if settled { // a request with only renewals needs no write, because locks are not stored
		co.storeShareChanges(g, sp, acks[0].First, acks[len(acks)-1].Last+1)
	}
	return protocol.None
}

// renewLocks restarts the lock duration of the acquired records in [from, to).
func (co *Coordinator) renewLocks(g *group, sp *sharePartition, from, to protocol.Offset) {
	due := co.lockEnd(g)
	for o := from; o < to; o++ {
		sp.records[o-sp.start].due = due
	}
	co.watchLocks(g, sp, due)
}

// lockEnd returns the expiry time of a lock that starts now.
func (co *Coordinator) lockEnd(g *group) protocol.Time {
	return co.k.Now.Plus(protocol.Time(co.groupSetting(g.name, config.GroupShareLockMs)))
}

// watchLocks sets a timer that expires the locks of a share-partition at the given time.
func (co *Coordinator) watchLocks(g *group, sp *sharePartition, due protocol.Time) {
	co.k.Timers.Set(kernel.Timer{At: due, Kind: timerShareLock, Owner: uint32(g.id), Key: uint32(sp.at.Topic()), Epoch: uint64(sp.at.Index())})
}

// settleShared sets a new state for the records in [from, to) that member m has acquired. m is 0 for any member. A
// released record is archived if it has reached share.delivery.count.limit. A lowered limit therefore takes effect
// here, not when records are acquired.
func (co *Coordinator) settleShared(g *group, sp *sharePartition, from, to protocol.Offset, m protocol.MemberID, state ShareState) {
	sp.eachRun(from, to, sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state != ShareAcquired || m != 0 && r.member != m {
			return
		}
		state, rejected := state, state == ShareArchiving
		if state == ShareAvailable && int64(r.deliveries) >= co.groupSetting(g.name, config.GroupShareDeliveries) {
			state = ShareArchiving
			co.emitArchived(g, sp, first, end, r)
		}
		if state == ShareArchiving {
			if state = co.giveUpState(g); state == ShareArchiving {
				co.queueDeadLetters(g, sp, first, end, r.deliveries, rejected)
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
func (co *Coordinator) storeShareChanges(g *group, sp *sharePartition, from, to protocol.Offset) {
	told := sp.start
	co.moveShareStart(g, sp, sp.start)
	co.writeShare(g, sp, from, to)
	// Keep reporting the old start offset. Kafka writes the state before it moves the offset, so its coordinator
	// gets the new offset only with the next write.
	sp.reportedStart = told
	co.WakeShareFetches(sp.at.Topic(), sp.at.Index())
}

// releaseMemberRecords releases the records that a member has acquired, when its share session ends. The delivery
// still counts, so a record that crashes every consumer is eventually archived (KAFKA-19972).
func (co *Coordinator) releaseMemberRecords(g *group, sp *sharePartition, m protocol.MemberID) {
	any := false
	sp.eachRun(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state == ShareAcquired && r.member == m {
			any = true
			co.emitShare(protocol.KindShareReleased, g, sp, m, first, end, int64(r.deliveries))
		}
	})
	if any {
		co.settleShared(g, sp, sp.start, sp.end(), m, ShareAvailable)
		co.storeShareChanges(g, sp, sp.start, sp.end())
	}
}

// forgetLocks releases all acquired records after a leader change. Their current delivery does not count, because
// locks are not stored and the new leader has no record of them.
func (co *Coordinator) forgetLocks(g *group, sp *sharePartition) {
	any := false
	sp.eachRun(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state != ShareAcquired {
			return
		}
		any = true
		co.emitShare(protocol.KindShareReleased, g, sp, r.member, first, end, int64(r.deliveries-1))
		for o := first; o < end; o++ {
			r := &sp.records[o-sp.start]
			*r = shareRecord{deliveries: r.deliveries - 1}
		}
	})
	sp.rebuildBatches()
	co.touch(g.id) // the batches can change without an event
	if any {
		co.storeShareChanges(g, sp, sp.start, sp.end())
	}
}

// expireLocks releases the records whose locks have expired.
func (co *Coordinator) expireLocks(g *group, p Partition) {
	// The share-partition exists, because the timer would otherwise be stale.
	i, _ := g.findShare(p.ID)
	sp, any := g.shares[i], false
	co.followLeader(g, sp, p)
	sp.eachRun(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state == ShareAcquired && r.due <= co.k.Now {
			any = true
			co.emitShare(protocol.KindShareLockExpired, g, sp, r.member, first, end, int64(r.deliveries))
			co.settleShared(g, sp, first, end, r.member, ShareAvailable)
		}
	})
	if any {
		co.storeShareChanges(g, sp, sp.start, sp.end())
	}
}
