package engine

import (
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// shareOf gives the state of a partition in a share group. It begins where
// share.auto.offset.reset says, when the partition is first fetched; nil while that is a
// time since which nothing was written.
func (e *Engine) shareOf(g *group, at place, p *partition) *sharePartition {
	i, there := g.shared(at)
	if !there {
		sp := &sharePartition{at: at, start: p.highWatermark(), leaderEpoch: p.epoch}
		if reset := e.groupSetting(g.name, setting.GroupShareReset); reset == setting.Earliest {
			sp.start = p.Start
		} else if reset < 0 { // by_duration, by the broker's clock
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
	if sp.start > p.End && len(sp.records) == 0 { // somebody has moved it there
		e.moveShare(g, p, p.End)
	}
	if p.Start > sp.start { // retention has taken records away
		e.moveShareStart(g, sp, p.Start)
		e.writeShare(g, sp, sp.start, sp.start)
	}
	return sp
}

// followLeader hands a share-partition to the partition's new leader, if the leader epoch has changed. The new
// leader knows no locks, and its log may be shorter.
func (e *Engine) followLeader(g *group, sp *sharePartition, p *partition) {
	if sp.leaderEpoch == p.epoch {
		return
	}
	sp.leaderEpoch = p.epoch
	if sp.end() > p.End {
		sp.start = min(sp.start, p.End)
		sp.records = append(sp.records[:0:0], sp.records[:p.End-sp.start]...)
		sp.dirty = true // Only a snapshot removes stored states and moves the start offset back.
		e.writeShare(g, sp, sp.start, sp.start)
	}
	e.forgetLocks(g, sp)
	e.resumeLetters(g, sp)
}

// moveShare has a group begin at an offset, as if nothing had been given out.
func (e *Engine) moveShare(g *group, p *partition, to protocol.Offset) {
	at := placeOf(p.topic.id, p.index)
	i, there := g.shared(at)
	if !there {
		g.shares = lists.InsertAt(g.shares, i, &sharePartition{at: at, start: -1})
	}
	sp := g.shares[i]
	was := sp.start
	sp.start, sp.records, sp.batches, sp.leaderEpoch, sp.dirty = to, nil, nil, p.epoch, true
	sp.snapshots, sp.moved = max(sp.snapshots, 1), true // see shareOffset
	e.resumeLetters(g, sp)
	e.emitShare(protocol.KindShareStart, g, sp, 0, was, to, 0)
	e.writeShare(g, sp, to, to)
}

// moveShareStart moves the start offset to least, and past what is done with.
func (e *Engine) moveShareStart(g *group, sp *sharePartition, least protocol.Offset) {
	was, n := sp.start, int(max(least-sp.start, 0))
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

// acknowledge settles records that a member has acquired, all of them or none.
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
			if t == protocol.AckRenew && e.groupSetting(g.name, setting.GroupShareRenew) == 0 {
				return protocol.InvalidRecordState
			}
		}
		if a.Last >= sp.start && len(sp.records) == 0 {
			return protocol.InvalidRecordState
		}
		if a.Last >= sp.end() {
			return protocol.InvalidRequest
		}
		for o := max(a.First, sp.start); o <= a.Last; o++ { // what lies before is done with anyway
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
				e.renew(g, sp, o, end)
				o = end
				continue
			}
			settled = true
			e.settleShared(g, sp, o, end, m, [...]ShareState{ShareArchived, ShareAcknowledged, ShareAvailable, ShareArchiving}[t])
			o = end
		}
	}
	if settled { // locks are not written down
		e.stored(g, sp, acks[0].First, acks[len(acks)-1].Last+1)
	}
	return protocol.None
}

// renew makes the locks of acquired records last as long as new ones do.
func (e *Engine) renew(g *group, sp *sharePartition, from, to protocol.Offset) {
	due := e.lockEnd(g)
	for o := from; o < to; o++ {
		sp.records[o-sp.start].due = due
	}
	e.watchLocks(g, sp, due)
}

// lockEnd is when a lock ends that begins now.
func (e *Engine) lockEnd(g *group) protocol.Time {
	return e.now.Plus(protocol.Time(e.groupSetting(g.name, setting.GroupShareLockMs)))
}

// watchLocks has somebody look at a partition's locks when some end.
func (e *Engine) watchLocks(g *group, sp *sharePartition, due protocol.Time) {
	e.timers.set(timer{at: due, kind: timerShareLock, owner: uint32(g.id), key: uint32(sp.at.topic()), epoch: uint64(sp.at.partition())})
}

// settleShared takes acquired records of a member (0 for anyone) from it. One that was
// given out as often as share.delivery.count.limit allows does not become available
// again. A limit that was lowered meanwhile counts here, not when records are acquired.
func (e *Engine) settleShared(g *group, sp *sharePartition, from, to protocol.Offset, m protocol.MemberID, state ShareState) {
	sp.runs(from, to, sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state != ShareAcquired || m != 0 && r.member != m {
			return
		}
		state, rejected := state, state == ShareArchiving
		if state == ShareAvailable && int64(r.deliveries) >= e.groupSetting(g.name, setting.GroupShareDeliveries) {
			state = ShareArchiving
			e.emitArchived(g, sp, first, end, r)
		}
		if state == ShareArchiving {
			if state = e.archiving(g); state == ShareArchiving {
				e.giveUp(g, sp, first, end, r.deliveries, rejected)
			}
		}
		for o := first; o < end; o++ {
			r := &sp.records[o-sp.start]
			*r = shareRecord{state: state, deliveries: r.deliveries}
		}
	})
}

// stored writes what has changed, moves the start offset past what is done with, and
// lets those in that wait for records.
func (e *Engine) stored(g *group, sp *sharePartition, from, to protocol.Offset) {
	told := sp.start
	e.moveShareStart(g, sp, sp.start)
	e.writeShare(g, sp, from, to)
	sp.told = told // Kafka stores what has changed before it moves the offset, and moves it with what changes next
	e.wakeShares(sp.at.topic(), sp.at.partition())
}

// closeShare gives back what a member has acquired whose session ends. It was delivered, so that a
// record that kills whoever takes it is archived in the end (KAFKA-19972).
func (e *Engine) closeShare(g *group, sp *sharePartition, m protocol.MemberID) {
	any := false
	sp.runs(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state == ShareAcquired && r.member == m {
			any = true
			e.emitShare(protocol.KindShareReleased, g, sp, m, first, end, int64(r.deliveries))
		}
	})
	if any {
		e.settleShared(g, sp, sp.start, sp.end(), m, ShareAvailable)
		e.stored(g, sp, sp.start, sp.end())
	}
}

// forgetLocks gives back what anybody has acquired, for a new leader, which knows of no locks and
// not of these deliveries: nothing was written down of them.
func (e *Engine) forgetLocks(g *group, sp *sharePartition) {
	any := false
	sp.runs(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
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
	sp.regroup()
	if any {
		e.stored(g, sp, sp.start, sp.end())
	}
}

// shareLockTimer looks at the locks of a partition, which its leader keeps: with one that
// has ended they are gone.
func (e *Engine) shareLockTimer(t timer) {
	at := placeOf(protocol.TopicID(t.key), protocol.Partition(t.epoch))
	if g, p := e.groups.byID[t.owner], e.partitionAt(at.topic(), at.partition()); g != nil && p != nil && e.served(p) {
		e.expireLocks(g, p)
	}
}

// expireLocks gives back the records whose locks have ended.
func (e *Engine) expireLocks(g *group, p *partition) {
	i, _ := g.shared(placeOf(p.topic.id, p.index)) // The timer is stale if the share-partition is gone.
	sp, any := g.shares[i], false
	e.followLeader(g, sp, p)
	sp.runs(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
		if r.state == ShareAcquired && r.due <= e.now {
			any = true
			e.emitShare(protocol.KindShareLockExpired, g, sp, r.member, first, end, int64(r.deliveries))
			e.settleShared(g, sp, first, end, r.member, ShareAvailable)
		}
	})
	if any {
		e.stored(g, sp, sp.start, sp.end())
	}
}
