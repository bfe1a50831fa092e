package cluster

import "partita/engine/kafka/protocol"

func (h *handler) SyncGroup(c *protocol.SyncGroup, req protocol.Request) {
	e := (*Engine)(h)
	code, g := groupError(&req, c.Group), e.groupNamed(c.Group)
	if code == protocol.None && (g == nil || g.state == protocol.GroupEmpty) {
		code = protocol.UnknownMemberID
	}
	if code == protocol.None && g.kind != protocol.GroupClassic {
		body, code := e.syncConsumer(g, c)
		e.reply(req, code, body)
		return
	}
	var m *member
	if code == protocol.None {
		m, code = g.checkSync(c)
	}
	if code != protocol.None {
		e.reply(req, code, &protocol.SyncGroupReply{})
		return
	}
	g.clearPendingSync(m)
	if g.pendingSync == 0 {
		g.syncEpoch++ // all members have synced, so invalidate the sync timer
	}
	if g.state == protocol.GroupStable {
		e.reply(req, protocol.None, g.syncReply(m))
		return
	}
	m.sync = call{Request: req, delayed: true}
	if g.leader == m {
		e.storeAssignments(g, c, req.From)
	}
}

func (g *group) checkSync(c *protocol.SyncGroup) (*member, protocol.Code) {
	if g.state == protocol.GroupDead {
		return nil, protocol.CoordinatorNotAvailable
	}
	m, code := g.findMember(c.Member, c.Instance)
	switch {
	case code != protocol.None:
	case c.Generation != g.generation:
		code = protocol.IllegalGeneration
	case c.ProtocolType != "" && c.ProtocolType != g.protocolType, c.Protocol != "" && c.Protocol != g.protocol:
		code = protocol.InconsistentGroupProtocol
	case g.state == protocol.GroupPreparingRebalance:
		code = protocol.RebalanceInProgress
	}
	return m, code
}

func (g *group) syncReply(m *member) *protocol.SyncGroupReply {
	return &protocol.SyncGroupReply{ProtocolType: g.protocolType, Protocol: g.protocol, Assignment: m.assignment}
}

// storeAssignments writes the group's record with the assignments from the group leader's SyncGroup. A member that
// the leader omitted gets an empty assignment.
func (e *Engine) storeAssignments(g *group, c *protocol.SyncGroup, from protocol.Session) {
	for _, m := range g.members {
		m.given = nil
	}
	for i := range c.Assignments {
		if m := g.member(c.Assignments[i].Member); m != nil {
			m.given = c.Assignments[i].Bytes
		}
	}
	w := delayedWrite{then: thenAssign, reply: protocol.Reply{To: from}, group: g.id, generation: g.generation}
	if code := e.writeGroup(from, g, true); code != protocol.None {
		e.finishAssignments(g, &w, code)
		return
	}
	w.end = g.log.End
	e.finishWhenReplicated(g.log, w, coordinatorTimeoutMs)
}

// finishAssignments sends the assignments to the members after they are stored. If storing failed, it starts a new
// rebalance. It does nothing if another rebalance has started in the meantime.
func (e *Engine) finishAssignments(g *group, w *delayedWrite, code protocol.Code) {
	from := w.reply.To
	if g.state != protocol.GroupCompletingRebalance || g.generation != w.generation {
		return
	}
	if code != protocol.None {
		e.failSyncs(g, code)
		e.rebalance(g, from, protocol.CauseNotStored, g.leader.id)
		return
	}
	for _, m := range g.members {
		m.assignment, m.given = m.given, nil
		e.emit(protocol.Event{Kind: protocol.KindAssigned, Session: from, Group: g.id, Member: m.id, Epoch: g.generation, Bytes: m.assignment})
		e.answerSync(g, m, protocol.None, g.syncReply(m))
	}
	g.transition(protocol.GroupStable, e.wall())
	e.emit(protocol.Event{Kind: protocol.KindGroupStable, Session: from, Group: g.id, Epoch: g.generation})
}

// syncTimedOut removes the members that have not sent SyncGroup in time, and starts a rebalance.
func (e *Engine) syncTimedOut(g *group) {
	if g.pendingSync == 0 {
		return
	}
	who := protocol.MemberID(0)
	g.removeAll(func(m *member) bool {
		if m.pendingSync {
			who = max(who, m.id)
			e.emitRemoved(0, g, m, protocol.RemovedSyncTimeout)
			return true
		}
		return false
	})
	e.rebalance(g, 0, protocol.CauseMemberExpired, who)
}
