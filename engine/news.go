package engine

import "partita/engine/protocol"

// What happens to a partition, and who waits to hear of it: fetches of consumers, produces with
// acks=all, what coordinators have stored, transactions that end. Logs and replicas know none of
// them, and tell it here.

// changed: there is more to read in a partition, or less, or at another broker.
func (e *Engine) changed(p *partition) {
	if p.waiting > 0 {
		e.wake(p.topic.id, p.index)
	}
}

// wake answers who waits to read from a partition, or from any of a topic, for -1, or any at all, for
// topic 0.
func (e *Engine) wake(id protocol.TopicID, index protocol.Partition) {
	e.wakeFetches(id, index)
	e.wakeShares(id, index)
}

// watermarkMoved: the leader r knows of more that all in-sync replicas have. The offsets are
// the last stable one and the high watermark, as they were before.
func (e *Engine) watermarkMoved(p *partition, r *replica, stable, was protocol.Offset) {
	if r == p.rep.main {
		e.settleTxns(p, stable, was)
		e.replicated(p)
	}
	e.completeProduces(p, r)
	e.changed(p)
}

// replicated lets coordinators go on, and transactions, that wait for a partition's replicas.
func (e *Engine) replicated(p *partition) {
	if p.topic.internal {
		e.writesReplicated(p)
	}
	if len(e.shares.replies) > 0 && p.topic.id == e.shares.topic {
		e.sharesWritten(-1, 0)
	}
	if len(e.shares.letters) > 0 {
		e.lettersReplicated(p)
	}
	if p.topic.id != e.txns.topic && len(p.producers.List) == 0 {
		return
	}
	if p.topic.id == e.txns.topic && len(e.txns.delayed) > 0 {
		e.retryDelayed(0)
	}
	for _, x := range e.txns.byID {
		if x != nil && x.state.in(preparing) && (p.topic.id == e.txns.topic && p.index == x.log || x.waitsFor(p)) {
			e.later(x, 0, 0)
		}
	}
}

// leaderCame: r leads the partition from now on; goesOn says that it did so before.
func (e *Engine) leaderCame(p *partition, r *replica, goesOn bool) {
	if p.topic.internal && r == p.rep.main && !(goesOn && p.topic.id == e.groups.topic) { // a group coordinator that is active stays so (CoordinatorRuntime)
		if !goesOn {
			e.unloadPartition(p, protocol.NotCoordinator) // another that is cut off may not know yet
		}
		e.loadPartition(p)
	}
	e.changed(p)
}

// leaderGone: r leads no more, and l is what it knew as a leader. The code is why, for those
// whom it kept waiting.
func (e *Engine) leaderGone(p *partition, r *replica, l *leadership, code protocol.Code) {
	e.failProduces(r, l, code)
	e.changed(p)
	if p.topic.internal && r == p.rep.main {
		if code == protocol.NotLeaderOrFollower {
			code = protocol.NotCoordinator
		}
		e.unloadPartition(p, code)
	}
}

// loadPartition makes the broker that now leads a partition of a coordinator's topic the
// coordinator of what is in it.
func (e *Engine) loadPartition(p *partition) {
	if p.topic.id == e.groups.topic {
		e.loadGroups(p)
	} else if p.topic.id == e.txns.topic {
		e.loadTransactions(p.index)
	} else if p.topic.id == e.shares.topic {
		e.timers.set(timer{at: e.now, kind: timerShareRewrite, owner: uint32(p.index)}) // once the broker knows all
	}
}

// unloadPartition forgets what the coordinator of a partition knew, and answers whom it
// kept waiting.
func (e *Engine) unloadPartition(p *partition, code protocol.Code) {
	switch p.topic.id {
	case e.txns.topic:
		e.unloadTransactions(p.index)
	case e.shares.topic:
		e.failShareWrites(p.index)
	}
	e.dropWrites(p, code)
	for _, g := range e.groups.byID {
		if g == nil || g.log != p {
			continue
		}
		for _, m := range g.members {
			e.answer(&m.join, code, &protocol.JoinGroupReply{Generation: -1})
			e.answer(&m.sync, code, &protocol.SyncGroupReply{})
		}
	}
}
