package engine

import (
	"partita/engine/lists"
	"partita/engine/protocol"
)

// replacedMember is what a static member was before a restart, should that not be stored.
type replacedMember struct {
	id                                   protocol.MemberID
	name                                 string
	session                              protocol.Session
	protocols                            []protocol.JoinProtocol
	rebalanceTimeoutMs, sessionTimeoutMs int32
}

// replaceStatic gives the place of static member m to a client that has come with
// its group.instance.id and no member id: a restart, as a rule (KIP-345). The old
// member id is fenced. As in Kafka the client id and the host stay what they were.
func (e *Engine) replaceStatic(g *group, m *member, id protocol.MemberID, name string, c *protocol.JoinGroup, req protocol.Request) {
	was := &replacedMember{m.id, m.name, m.session, append(m.protocols[:0:0], m.protocols...), m.rebalanceTimeoutMs, m.sessionTimeoutMs}
	leaderWas := ""
	if g.leader != nil {
		leaderWas = g.leader.name
	}
	e.answerJoin(g, m, protocol.FencedInstanceID, &protocol.JoinGroupReply{Member: m.name, Generation: -1})
	e.answer(&m.sync, protocol.FencedInstanceID, &protocol.SyncGroupReply{})
	e.emitRemoved(req.From, g, m, protocol.RemovedFenced)
	e.emit(protocol.Event{Kind: protocol.KindMemberReplaced, Session: req.From, Group: g.id, Member: id, Aux: int64(m.id), Bytes: []byte(name)})
	delete(g.byName, m.name)
	m.id, m.name = id, name
	g.byName[name] = m
	m.isNew, m.timerAt = false, -1 // the old id's timer will find nobody
	e.keepAlive(g, m, m.sessionTimeoutMs)
	g.update(m, c, req)

	switch {
	case g.state == protocol.GroupStable && g.selectProtocol() == g.protocol:
		// Nothing that was agreed on changes: no rebalance.
		body := g.joined(m, g.leader == m && joinVersion(c) >= 9)
		if body.SkipAssignment = body.Members != nil; joinVersion(c) < 9 {
			body.Leader = leaderWas // so that an old client does not assign anew
		}
		w := delayedWrite{then: landReplaced, group: g.id, reply: protocol.Reply{To: req.From, Body: body}, was: was}
		if code := e.writeGroup(req.From, g, false); code != protocol.None {
			e.replacedStatic(g, &w, code)
			return
		}
		w.end = g.log.End
		e.finishWhenReplicated(g.log, w, coordinatorTimeoutMs)
	case g.canRebalance():
		// While completing, the group leader may already be assigning to the old id.
		e.rebalance(g, req.From, protocol.CauseStaticReplaced, m.id)
	default:
		e.tryCompleteJoin(g, req.From, false)
	}
}

// returning: a static member has come back, and its new member id is not stored yet.
func (g *group) returning(m *member) bool {
	return g.log.rep != nil && lists.Any(len(g.log.rep.writes), func(i int) bool {
		w := &g.log.rep.writes[i]
		return w.then == landReplaced && w.group == g.id && w.reply.Body.(*protocol.JoinGroupReply).Member == m.name
	})
}

// replacedStatic lets the client go on when its new member id is stored. If that fails, the
// old one is the member's again.
func (e *Engine) replacedStatic(g *group, w *delayedWrite, code protocol.Code) {
	body := w.reply.Body.(*protocol.JoinGroupReply)
	m := g.member(body.Member)
	if m == nil {
		return // another has come since
	}
	if code == protocol.None {
		e.answerJoin(g, m, protocol.None, body)
		return
	}
	e.answerJoin(g, m, code, &protocol.JoinGroupReply{Generation: -1})
	delete(g.byName, m.name)
	e.emit(protocol.Event{Kind: protocol.KindMemberReplaced, Session: w.reply.To, Group: g.id, Member: w.was.id, Aux: int64(m.id), Bytes: []byte(w.was.name)})
	m.id, m.name, m.session, m.timerAt = w.was.id, w.was.name, w.was.session, -1
	g.byName[m.name] = m
	g.vote(m, -1)
	m.protocols = w.was.protocols
	g.vote(m, 1)
	m.rebalanceTimeoutMs, m.sessionTimeoutMs = w.was.rebalanceTimeoutMs, w.was.sessionTimeoutMs
	e.keepAlive(g, m, m.sessionTimeoutMs)
}
