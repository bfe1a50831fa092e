package cluster

import (
	"bytes"
	"slices"

	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// newestJoinVersion is the JoinGroup version that the engine assumes when a request has Version 0.
const newestJoinVersion = 9

// maxProtocols limits the assignors of one member, because the coordinator compares each with each. Kafka has no
// such limit. Its consumer offers two assignors by default.
const maxProtocols = 16

// joinTooLong reports whether a JoinGroup has too many assignors, or a string that is too long for Kafka's protocol
// and records.
func joinTooLong(c *protocol.JoinGroup) bool {
	long := max(len(c.Instance), len(c.ClientID), len(c.Host), len(c.ProtocolType))
	for i := range c.Protocols {
		long = max(long, len(c.Protocols[i].Name))
	}
	return len(c.Protocols) > maxProtocols || long > maxName-37 // a member id adds a hyphen and a UUID (37 bytes) to the client id
}

func (h *handler) JoinGroup(c *protocol.JoinGroup, req protocol.Request) {
	e := (*Engine)(h)
	code, g := groupError(&req, c.Group), e.groupNamed(c.Group)
	timeout := int64(c.SessionTimeoutMs)
	switch {
	case code == protocol.InvalidGroupID:
	case joinTooLong(c):
		code = protocol.InvalidRequest
	case timeout < e.settings.Value[config.GroupMinSession] || timeout > e.settings.Value[config.GroupMaxSession]:
		code = protocol.InvalidSessionTimeout
	case code == protocol.None && g == nil && c.Member != "":
		code = protocol.UnknownMemberID
	}
	if code != protocol.None {
		e.refuseJoin(c, req, code)
		return
	}
	made := g == nil
	if g != nil && g.kind != protocol.GroupClassic {
		if g.kind == protocol.GroupShare || len(g.members) > 0 {
			e.joinConsumer(g, c, req)
			return
		}
		e.writer.begin() // an empty consumer or streams group is converted to a classic group
		e.groupOfKind(g, protocol.GroupClassic, req.From, c.Group)
		e.flushRecords(req.From, g)
		made = true
		if c.Member != "" {
			e.refuseJoin(c, req, protocol.UnknownMemberID)
			return
		}
	}
	if g == nil {
		g = e.makeGroup(req.From, c.Group)
	}
	switch {
	case !e.hasRoomFor(g, c.Member):
		if m := g.byName[c.Member]; m != nil {
			g.remove(m)
			e.emitRemoved(req.From, g, m, protocol.RemovedGroupFull)
		}
		e.reply(req, protocol.GroupMaxSizeReached, &protocol.JoinGroupReply{Generation: -1})
	case g.state == protocol.GroupDead:
		e.refuseJoin(c, req, protocol.CoordinatorNotAvailable)
	case !g.supports(c.ProtocolType, c.Protocols):
		e.refuseJoin(c, req, protocol.InconsistentGroupProtocol)
	case c.Member == "":
		e.joinNew(g, c, req)
	default:
		e.joinKnown(g, c, req)
	}
	if !made {
		return
	}
	w := delayedWrite{then: thenCheckCreated, group: g.id, reply: protocol.Reply{To: req.From, Token: req.Token}}
	if code := e.writeGroup(req.From, g, false); code != protocol.None { // store a new group at once
		e.refuseCreated(g, &w, code)
		return
	}
	w.end = g.log.End
	e.finishWhenReplicated(g.log, w, coordinatorTimeoutMs)
}

// refuseCreated fails the JoinGroup that created a group, because the group could not be stored. As in Kafka, the
// group still counts the request as waiting.
func (e *Engine) refuseCreated(g *group, w *delayedWrite, code protocol.Code) {
	for _, m := range g.members {
		if c := &m.join; c.delayed && !c.dropped && c.From == w.reply.To && c.Token == w.reply.Token {
			c.dropped = true
			e.reply(c.Request, code, &protocol.JoinGroupReply{Generation: -1})
		}
	}
}

// hasRoomFor reports whether group.max.size allows the named member to join. During a rebalance only the members
// that have already rejoined count, so the last member to rejoin is rejected.
func (e *Engine) hasRoomFor(g *group, name string) bool {
	m := g.member(name)
	switch g.state {
	case protocol.GroupEmpty, protocol.GroupDead:
		return true
	case protocol.GroupPreparingRebalance:
		return m != nil && m.join.delayed || int64(g.awaitingJoin) < e.settings.Value[config.GroupMaxSize]
	}
	return m != nil || int64(len(g.members)) < e.settings.Value[config.GroupMaxSize]
}

// joinNew handles a JoinGroup without a member id.
func (e *Engine) joinNew(g *group, c *protocol.JoinGroup, req protocol.Request) {
	if c.Instance != "" {
		id, name := e.nameMember(c.Instance)
		if m := g.byInstance[c.Instance]; m != nil {
			e.replaceStatic(g, m, id, name, c, req)
		} else {
			e.addMember(g, &member{id: id, name: name}, c, req)
		}
		return
	}
	id, name := e.nameMember(c.ClientID)
	m := &member{id: id, name: name}
	if joinVersion(c) < 4 {
		e.addMember(g, m, c, req)
		return
	}
	m.pending, m.clientID, m.host, m.session = true, c.ClientID, c.Host, req.From
	g.byName[name] = m
	g.pendingJoin++
	e.timers.set(timer{at: e.now.Plus(protocol.Time(c.SessionTimeoutMs)), kind: timerPending, owner: uint32(g.id), key: uint32(id)})
	e.emit(protocol.Event{Kind: protocol.KindMemberIDGiven, Session: req.From, Group: g.id, Member: id, Bytes: []byte(name)})
	e.reply(req, protocol.MemberIDRequired, &protocol.JoinGroupReply{Member: name, Generation: -1})
}

// joinKnown handles a JoinGroup with a member id.
func (e *Engine) joinKnown(g *group, c *protocol.JoinGroup, req protocol.Request) {
	if m := g.byName[c.Member]; m != nil && m.pending {
		if c.Instance != "" { // only dynamic members get a pending member id
			e.refuseJoin(c, req, protocol.UnknownServerError)
			return
		}
		m.pending = false
		g.pendingJoin--
		e.addMember(g, m, c, req)
		return
	}
	m, code := g.findMember(c.Member, c.Instance)
	if code != protocol.None {
		e.refuseJoin(c, req, code)
		return
	}
	changed := !sameProtocols(m.protocols, c.Protocols)
	leading := g.leader == m
	switch {
	case g.state == protocol.GroupStable && leading:
		// A JoinGroup from the group leader always starts a rebalance, even if its metadata is unchanged. For
		// example, a topic may have new partitions (Kafka: classicGroupJoinExistingMember).
		e.rejoin(g, m, c, req, protocol.CauseLeaderRejoined)
	case g.state == protocol.GroupPreparingRebalance || changed:
		e.rejoin(g, m, c, req, protocol.CauseMetadata)
	default:
		// Nothing has changed, so send the current generation again. The first reply may have been lost.
		e.reply(req, protocol.None, g.joinReply(m, leading && g.state == protocol.GroupCompletingRebalance))
	}
}

func sameProtocols(a, b []protocol.JoinProtocol) bool {
	return slices.EqualFunc(a, b, func(x, y protocol.JoinProtocol) bool {
		return x.Name == y.Name && bytes.Equal(x.Metadata, y.Metadata)
	})
}

// addMember adds m to the group and starts a rebalance.
func (e *Engine) addMember(g *group, m *member, c *protocol.JoinGroup, req protocol.Request) {
	m.instance, m.clientID, m.host = c.Instance, c.ClientID, c.Host
	m.isNew, m.timerAt = true, -1
	if g.state == protocol.GroupPreparingRebalance && g.previous == protocol.GroupEmpty {
		g.newMemberAdded = true
	}
	if len(g.members) == 0 {
		g.protocolType = c.ProtocolType
	}
	if g.leader == nil {
		g.leader = m
	}
	g.members = append(g.members, m)
	g.byName[m.name] = m
	if m.instance != "" {
		g.byInstance[m.instance] = m
	}
	g.update(m, c, req)
	e.keepAlive(g, m, newMemberJoinTimeoutMs)
	e.emit(protocol.Event{Kind: protocol.KindMemberJoined, Session: req.From, Group: g.id, Member: m.id, Bytes: []byte(m.name)})
	e.rebalance(g, req.From, protocol.CauseMemberJoined, m.id)
}

// rejoin adds an existing member to the running rebalance, or starts a rebalance.
func (e *Engine) rejoin(g *group, m *member, c *protocol.JoinGroup, req protocol.Request, cause protocol.Cause) {
	g.update(m, c, req)
	begin := g.canRebalance()
	if begin {
		e.beginRebalance(g, req.From, cause, m.id)
	}
	e.emit(protocol.Event{Kind: protocol.KindMemberRejoined, Session: req.From, Group: g.id, Member: m.id})
	if begin {
		e.joinOrWait(g, req.From)
	} else {
		e.tryCompleteJoin(g, req.From, false)
	}
}
