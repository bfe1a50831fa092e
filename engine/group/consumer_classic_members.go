package group

import (
	"slices"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// This file handles members of a consumer group (KIP-848) that use the classic protocol. Both protocols can
// coexist in one group while clients are upgraded.

// joinConsumer handles a JoinGroup request for a consumer group. It reconciles the member like any other member,
// and reads the owned partitions from the subscription. The request does not wait for other members.
func (co *Coordinator) joinConsumer(g *group, c *protocol.JoinGroup, req protocol.Request) {
	m, code := g.findJoinSender(c)
	s, err := assignor.Subscription{}, error(nil)
	switch {
	case g.kind != protocol.GroupConsumer || co.settings.Value[config.Migration] == 0:
		code = protocol.InconsistentGroupProtocol
	case co.isFullFor(g, g.kind, c.Member, c.Instance):
		code = protocol.GroupMaxSizeReached
	case !g.supports(c.ProtocolType, c.Protocols):
		code = protocol.InconsistentGroupProtocol
	case code == protocol.None:
		if s, err = assignor.ParseSubscription(c.Protocols[0].Metadata); err != nil {
			code = protocol.UnknownServerError
		}
	}
	if code != protocol.None {
		co.refuseJoin(c, req, code)
		return
	}
	name := c.Member
	if name == "" && c.Instance == "" && joinVersion(c) >= 4 {
		id, name := co.nameMember(c.ClientID)
		co.emitGroup(protocol.KindMemberIDGiven, req.From, g, id, 0, 0, []byte(name))
		co.k.Reply(req, protocol.MemberIDRequired, &protocol.JoinGroupReply{Member: name, Generation: -1})
		return
	}
	if name == "" {
		if name = c.Instance; name == "" {
			name = c.ClientID
		}
		name += "-" + co.k.Random.UUID()
	}
	co.writer.begin()
	m = co.memberFor(g, m, name, c.Instance, req.From)
	bump := co.updateClassic(g, m, c, &s, req.From)
	co.advanceGroup(g, m, req.From, bump, protocol.CauseMetadata)
	co.reconcile(g, m, req.From, bump, true, co.partitionsNamed(s.Owned))
	body := &protocol.JoinGroupReply{Member: m.name, Generation: m.epoch, ProtocolType: g.protocolType, Protocol: m.protocols[0].Name}
	if co.mayDowngrade(g) { // this member replaced the last member of the new protocol
		stale := g.assignmentEpoch < g.generation
		if co.downgrade(g, req.From); stale {
			co.rebalance(g, req.From, protocol.CauseMetadata, m.id)
		}
	} else {
		co.refreshPatterns(g, m, req.From)
		co.flushAndUpdateState(g, req.From)
		co.keepAlive(g, m, m.sessionTimeoutMs)
		co.setDue(g, m, c.RebalanceTimeoutMs)
	}
	co.k.Reply(req, protocol.None, body)
}

// findJoinSender returns the member that sent a JoinGroup to a consumer group. It returns nil and None for a new
// member.
func (g *group) findJoinSender(c *protocol.JoinGroup) (*member, protocol.Code) {
	if c.Instance == "" {
		return g.member(c.Member), protocol.None
	}
	if c.Member == "" {
		return g.byInstance[c.Instance], protocol.None
	}
	return g.findMember(c.Member, c.Instance)
}

// updateClassic copies the fields of a JoinGroup request to the member. It reports whether the member's
// subscription has changed.
func (co *Coordinator) updateClassic(g *group, m *member, c *protocol.JoinGroup, s *assignor.Subscription, from protocol.Session) bool {
	if m.modern {
		m.modern = false
		g.moderns--
	}
	g.vote(m, -1)
	m.protocols = append(m.protocols[:0:0], c.Protocols...)
	g.vote(m, 1)
	m.clientID, m.host, m.session = c.ClientID, c.Host, from
	m.rebalanceTimeoutMs, m.sessionTimeoutMs, m.rack = c.RebalanceTimeoutMs, c.SessionTimeoutMs, s.Rack
	was, regex := m.topics, m.regex
	m.subscribe(s.Topics)
	m.regex = ""
	co.writeMember(g, m)
	return regex != "" || !slices.Equal(was, m.topics)
}

// syncConsumer handles a SyncGroup request for a consumer group. The reply has the member's current assignment.
func (co *Coordinator) syncConsumer(g *group, c *protocol.SyncGroup) (*protocol.SyncGroupReply, protocol.Code) {
	m, code := g.checkClassic(c.Member, c.Instance, c.Generation)
	switch {
	case code != protocol.None:
	case c.ProtocolType != "" && c.ProtocolType != g.protocolType, c.Protocol != "" && c.Protocol != m.protocols[0].Name:
		code = protocol.InconsistentGroupProtocol
	case g.assignmentEpoch > m.epoch && m.progress != ProgressRevoking:
		code = co.mustRejoin(g, m)
	default:
		m.due, m.beatAt = 0, 0
		co.keepAlive(g, m, m.sessionTimeoutMs)
		return &protocol.SyncGroupReply{ProtocolType: g.protocolType, Protocol: m.protocols[0].Name, Assignment: m.assignment}, protocol.None
	}
	return &protocol.SyncGroupReply{}, code
}

// heartbeatConsumer handles a classic Heartbeat request for a consumer group. The member must rejoin in three
// cases: the target assignment is new, it must confirm a revocation, or other members have released its target
// partitions.
//
// Since Kafka 4.3, a new group epoch alone does not cause a rejoin. So if the group has only classic members and
// cannot be downgraded, no request triggers the new assignment.
func (co *Coordinator) heartbeatConsumer(g *group, c *protocol.Heartbeat) protocol.Code {
	m, code := g.checkClassic(c.Member, c.Instance, c.Generation)
	if code != protocol.None {
		return code
	}
	co.recordHeartbeat(g, m)
	if m.epoch < g.assignmentEpoch || m.progress == ProgressRevoking || m.progress == ProgressUnreleased && g.isTargetFree(m) {
		return co.mustRejoin(g, m)
	}
	return protocol.None
}

// leaveConsumer handles a LeaveGroup request for a consumer group. Administrators use this request to remove
// members of either protocol.
func (co *Coordinator) leaveConsumer(g *group, c *protocol.LeaveGroup, body *protocol.LeaveGroupReply, from protocol.Session) {
	var gone []*member
	for i := range c.Members {
		l := &c.Members[i]
		m, code := g.byInstance[l.Instance], protocol.UnknownMemberID
		if l.Member != "" {
			m, code = g.findMember(l.Member, l.Instance)
		} else if m != nil {
			code = protocol.None
		}
		if body.Members[i].Code = code; code == protocol.None && !slices.Contains(gone, m) {
			gone = append(gone, m)
			co.emitGroup(protocol.KindMemberLeft, from, g, m.id, 0, 0, []byte(l.Reason))
		}
	}
	if len(gone) > 0 {
		co.removeMembers(g, from, protocol.CauseMemberLeft, gone...)
	}
}

// checkClassic returns the member for a classic request to a consumer group. The member must use the classic
// protocol, and the request's generation must equal the member epoch. Otherwise it returns an error code.
func (g *group) checkClassic(name, instance string, generation int32) (*member, protocol.Code) {
	m, code := g.findMember(name, instance)
	switch {
	case code != protocol.None:
	case m.modern:
		code = protocol.UnknownMemberID
	case generation != m.epoch:
		code = protocol.IllegalGeneration
	}
	return m, code
}

// isTargetFree reports whether the member can get the rest of its target assignment, because none of those
// partitions has an owner.
func (g *group) isTargetFree(m *member) bool {
	for _, x := range filterPartitions(m.target, m.assigned, false) {
		if g.owner[x] != 0 {
			return false
		}
	}
	return true
}

// mustRejoin starts the rebalance timeout of a classic member, unless it is already running, and returns
// RebalanceInProgress.
func (co *Coordinator) mustRejoin(g *group, m *member) protocol.Code {
	if m.due == 0 {
		co.setDue(g, m, m.rebalanceTimeoutMs)
	}
	return protocol.RebalanceInProgress
}
