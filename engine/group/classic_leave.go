package group

import "partita/engine/kafka/protocol"

// Heartbeat extends a classic member's session, and tells it whether it must rejoin (API key 12).
func (co *Coordinator) Heartbeat(c *protocol.Heartbeat, req protocol.Request) {
	co.k.Reply(req, co.heartbeat(req, c), nil)
}

func (co *Coordinator) heartbeat(req protocol.Request, c *protocol.Heartbeat) protocol.Code {
	code, g := groupError(&req, c.Group), co.groupNamed(c.Group)
	switch {
	case code == protocol.CoordinatorLoadInProgress:
		return protocol.None // members must not lose their sessions while the coordinator loads
	case code != protocol.None:
		return code
	case g == nil:
		return protocol.UnknownMemberID
	case g.state == protocol.GroupDead:
		return protocol.CoordinatorNotAvailable
	}
	if g.kind != protocol.GroupClassic {
		return co.heartbeatConsumer(g, c)
	}
	m, code := g.findMember(c.Member, c.Instance)
	switch {
	case code != protocol.None:
		return code
	case c.Generation != g.generation:
		return protocol.IllegalGeneration
	}
	co.recordHeartbeat(g, m)
	if g.state == protocol.GroupPreparingRebalance {
		return protocol.RebalanceInProgress
	}
	return protocol.None
}

// LeaveGroup removes members of a classic or consumer group (API key 13).
func (co *Coordinator) LeaveGroup(c *protocol.LeaveGroup, req protocol.Request) {
	code, g := groupError(&req, c.Group), co.groupNamed(c.Group)
	if code == protocol.None && g != nil && g.state == protocol.GroupDead {
		code = protocol.CoordinatorNotAvailable
	}
	body := &protocol.LeaveGroupReply{}
	if code != protocol.None {
		co.k.Reply(req, code, body)
		return
	}
	body.Members = make([]protocol.LeftMember, len(c.Members))
	if g != nil && g.kind == protocol.GroupShare {
		g = nil // LeaveGroup cannot remove the members of a share group
	}
	if g != nil && g.kind == protocol.GroupConsumer {
		for i := range c.Members {
			body.Members[i] = protocol.LeftMember{Member: c.Members[i].Member, Instance: c.Members[i].Instance}
		}
		co.leaveConsumer(g, c, body, req.From)
		co.k.Reply(req, protocol.None, body)
		return
	}
	who := protocol.MemberID(0)
	for i := range c.Members {
		l := &c.Members[i]
		left := protocol.LeftMember{Member: l.Member, Instance: l.Instance, Code: protocol.UnknownMemberID}
		if g != nil {
			var id protocol.MemberID
			if id, left.Code = co.leave(g, l, req.From); id != 0 {
				who = id
			}
		}
		body.Members[i] = left
	}
	co.k.Reply(req, protocol.None, body)
	switch {
	case who == 0:
	case g.state == protocol.GroupStable || g.state == protocol.GroupCompletingRebalance:
		// As in Kafka 4.0, the group rebalances even if only a pending member left.
		co.rebalance(g, req.From, protocol.CauseMemberLeft, who)
	default:
		co.tryCompleteJoin(g, req.From, false)
	}
}

// leave removes one member. The request can name only an instance id, which is how administrators remove static
// members (KIP-345).
func (co *Coordinator) leave(g *group, l *protocol.LeavingMember, from protocol.Session) (protocol.MemberID, protocol.Code) {
	m := g.byName[l.Member]
	if l.Member == "" {
		m = g.byInstance[l.Instance]
	}
	if m == nil || !m.pending && l.Member != "" {
		var code protocol.Code
		if m, code = g.findMember(l.Member, l.Instance); code != protocol.None {
			return 0, code
		}
	}
	co.answerJoin(g, m, protocol.UnknownMemberID, &protocol.JoinGroupReply{Generation: -1})
	co.answer(&m.sync, protocol.UnknownMemberID, &protocol.SyncGroupReply{})
	g.remove(m)
	co.emit(protocol.Event{Kind: protocol.KindMemberLeft, Session: from, Group: g.id, Member: m.id, Bytes: []byte(l.Reason)})
	return m.id, protocol.None
}

func (co *Coordinator) sessionTimer(g *group, m *member) {
	m.timerAt = -1
	switch {
	case m.deadline > co.k.Now:
		co.armSession(g, m)
	case g.state == protocol.GroupDead:
	case !m.isNew && (m.join.delayed || m.sync.delayed):
		// The member is waiting for a JoinGroup or SyncGroup reply. That reply restarts its session.
	default:
		co.sessionEnded(g, m)
	}
}

// sessionEnded removes a member whose session has timed out.
func (co *Coordinator) sessionEnded(g *group, m *member) {
	if g.kind != protocol.GroupClassic {
		co.expireMember(g, m, protocol.RemovedSessionTimeout)
		return
	}
	co.answerJoin(g, m, protocol.UnknownMemberID, &protocol.JoinGroupReply{Generation: -1})
	g.remove(m)
	co.emitRemoved(0, g, m, protocol.RemovedSessionTimeout)
	if g.state == protocol.GroupPreparingRebalance {
		co.tryCompleteJoin(g, 0, true)
	} else {
		co.rebalance(g, 0, protocol.CauseMemberExpired, m.id)
	}
}
