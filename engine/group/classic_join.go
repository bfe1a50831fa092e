package group

import (
	"bytes"
	"slices"

	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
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

// JoinGroup adds a member of the classic protocol. The reply usually waits until all members have joined (API key 11).
func (co *Coordinator) JoinGroup(c *protocol.JoinGroup, req protocol.Request) {
	code, g := groupError(&req, c.Group), co.groupNamed(c.Group)
	timeout := int64(c.SessionTimeoutMs)
	switch {
	case code == protocol.InvalidGroupID:
	case joinTooLong(c):
		code = protocol.InvalidRequest
	case timeout < co.settings.Value[config.GroupMinSession] || timeout > co.settings.Value[config.GroupMaxSession]:
		code = protocol.InvalidSessionTimeout
	case code == protocol.None && g == nil && c.Member != "":
		code = protocol.UnknownMemberID
	}
	if code != protocol.None {
		co.refuseJoin(c, req, code)
		return
	}
	made := g == nil
	if g != nil && g.kind != protocol.GroupClassic {
		if g.kind == protocol.GroupShare || len(g.members) > 0 {
			co.joinConsumer(g, c, req)
			return
		}
		co.writer.begin() // an empty consumer group is converted to a classic group
		co.groupOfKind(g, protocol.GroupClassic, req.From, c.Group)
		co.flushRecords(req.From, g)
		made = true
		if c.Member != "" {
			co.refuseJoin(c, req, protocol.UnknownMemberID)
			return
		}
	}
	if g == nil {
		g = co.makeGroup(req.From, c.Group)
	}
	switch {
	case !co.hasRoomFor(g, c.Member):
		if m := g.byName[c.Member]; m != nil {
			g.remove(m)
			co.emitRemoved(req.From, g, m, protocol.RemovedGroupFull)
		}
		co.k.Reply(req, protocol.GroupMaxSizeReached, &protocol.JoinGroupReply{Generation: -1})
	case g.state == protocol.GroupDead:
		co.refuseJoin(c, req, protocol.CoordinatorNotAvailable)
	case !g.supports(c.ProtocolType, c.Protocols):
		co.refuseJoin(c, req, protocol.InconsistentGroupProtocol)
	case c.Member == "":
		co.joinNew(g, c, req)
	default:
		co.joinKnown(g, c, req)
	}
	if made { // store a new group at once
		co.storeGroup(g, &Write{then: thenCheckCreated, req: req})
	}
}

// refuseCreated fails the JoinGroup that created a group, because the group could not be stored. As in Kafka, the
// group still counts the request as waiting.
func (co *Coordinator) refuseCreated(g *group, w *Write, code protocol.Code) {
	for _, m := range g.members {
		if c := &m.join; c.delayed && !c.dropped && c.From == w.req.From && c.Token == w.req.Token {
			c.dropped = true
			co.k.Reply(c.Request, code, &protocol.JoinGroupReply{Generation: -1})
		}
	}
}

// hasRoomFor reports whether group.max.size allows the named member to join. During a rebalance only the members
// that have already rejoined count, so the last member to rejoin is rejected. Unlike in a consumer group, a known
// group.instance.id does not help (GroupMetadataManager.acceptJoiningMember).
func (co *Coordinator) hasRoomFor(g *group, name string) bool {
	m := g.member(name)
	switch g.state {
	case protocol.GroupEmpty, protocol.GroupDead:
		return true
	case protocol.GroupPreparingRebalance:
		return m != nil && m.join.delayed || int64(g.awaitingJoin) < co.settings.Value[config.GroupMaxSize]
	}
	return m != nil || int64(len(g.members)) < co.settings.Value[config.GroupMaxSize]
}

// joinNew handles a JoinGroup without a member id.
func (co *Coordinator) joinNew(g *group, c *protocol.JoinGroup, req protocol.Request) {
	if c.Instance != "" {
		id, name := co.nameMember(c.Instance)
		if m := g.byInstance[c.Instance]; m != nil {
			co.replaceStatic(g, m, id, name, c, req)
		} else {
			co.addMember(g, &member{id: id, name: name}, c, req)
		}
		return
	}
	id, name := co.nameMember(c.ClientID)
	m := &member{id: id, name: name}
	if joinVersion(c) < 4 {
		co.addMember(g, m, c, req)
		return
	}
	m.pending, m.clientID, m.host, m.session = true, c.ClientID, c.Host, req.From
	g.byName[name] = m
	g.pendingJoin++
	co.k.Timers.Set(kernel.Timer{At: co.k.Now.Plus(protocol.Time(c.SessionTimeoutMs)), Kind: timerPending, Owner: uint32(g.id), Key: uint32(id)})
	co.emit(protocol.Event{Kind: protocol.KindMemberIDGiven, Session: req.From, Group: g.id, Member: id, Bytes: []byte(name)})
	co.k.Reply(req, protocol.MemberIDRequired, &protocol.JoinGroupReply{Member: name, Generation: -1})
}

// joinKnown handles a JoinGroup with a member id.
func (co *Coordinator) joinKnown(g *group, c *protocol.JoinGroup, req protocol.Request) {
	if m := g.byName[c.Member]; m != nil && m.pending {
		if c.Instance != "" { // only dynamic members get a pending member id
			co.refuseJoin(c, req, protocol.UnknownServerError)
			return
		}
		m.pending = false
		g.pendingJoin--
		co.addMember(g, m, c, req)
		return
	}
	m, code := g.findMember(c.Member, c.Instance)
	if code != protocol.None {
		co.refuseJoin(c, req, code)
		return
	}
	changed := !sameProtocols(m.protocols, c.Protocols)
	leading := g.leader == m
	switch {
	case g.state == protocol.GroupStable && leading:
		// A JoinGroup from the group leader always starts a rebalance, even if its metadata is unchanged. For
		// example, a topic may have new partitions (Kafka: classicGroupJoinExistingMember).
		co.rejoin(g, m, c, req, protocol.CauseLeaderRejoined)
	case g.state == protocol.GroupPreparingRebalance || changed:
		co.rejoin(g, m, c, req, protocol.CauseMetadata)
	default:
		// Nothing has changed, so send the current generation again. The first reply may have been lost.
		co.k.Reply(req, protocol.None, g.joinReply(m, leading && g.state == protocol.GroupCompletingRebalance))
	}
}

func sameProtocols(a, b []protocol.JoinProtocol) bool {
	return slices.EqualFunc(a, b, func(x, y protocol.JoinProtocol) bool {
		return x.Name == y.Name && bytes.Equal(x.Metadata, y.Metadata)
	})
}

// addMember adds m to the group and starts a rebalance.
func (co *Coordinator) addMember(g *group, m *member, c *protocol.JoinGroup, req protocol.Request) {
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
	co.keepAlive(g, m, newMemberJoinTimeoutMs)
	co.emit(protocol.Event{Kind: protocol.KindMemberJoined, Session: req.From, Group: g.id, Member: m.id, Bytes: []byte(m.name)})
	co.rebalance(g, req.From, protocol.CauseMemberJoined, m.id)
}

// rejoin adds an existing member to the running rebalance, or starts a rebalance.
func (co *Coordinator) rejoin(g *group, m *member, c *protocol.JoinGroup, req protocol.Request, cause protocol.Cause) {
	g.update(m, c, req)
	begin := g.canRebalance()
	if begin {
		co.beginRebalance(g, req.From, cause, m.id)
	}
	co.emit(protocol.Event{Kind: protocol.KindMemberRejoined, Session: req.From, Group: g.id, Member: m.id})
	if begin {
		co.joinOrWait(g, req.From)
	} else {
		co.tryCompleteJoin(g, req.From, false)
	}
}

// replacedMember holds a static member's fields from before its restart. They are restored if the new member id
// cannot be stored.
type replacedMember struct {
	id                                   protocol.MemberID
	name                                 string
	session                              protocol.Session
	protocols                            []protocol.JoinProtocol
	rebalanceTimeoutMs, sessionTimeoutMs int32
}

// replaceStatic gives static member m a new member id and fences the old id. It handles a JoinGroup with m's
// group.instance.id and no member id, which usually means that the client restarted (KIP-345). As in Kafka, the
// client id and the host are not updated.
func (co *Coordinator) replaceStatic(g *group, m *member, id protocol.MemberID, name string, c *protocol.JoinGroup, req protocol.Request) {
	was := &replacedMember{m.id, m.name, m.session, append(m.protocols[:0:0], m.protocols...), m.rebalanceTimeoutMs, m.sessionTimeoutMs}
	leaderWas := ""
	if g.leader != nil {
		leaderWas = g.leader.name
	}
	co.answerJoin(g, m, protocol.FencedInstanceID, &protocol.JoinGroupReply{Member: m.name, Generation: -1})
	co.answer(&m.sync, protocol.FencedInstanceID, &protocol.SyncGroupReply{})
	co.emitRemoved(req.From, g, m, protocol.RemovedFenced)
	co.emit(protocol.Event{Kind: protocol.KindMemberReplaced, Session: req.From, Group: g.id, Member: id, Aux: int64(m.id), Bytes: []byte(name)})
	delete(g.byName, m.name)
	m.id, m.name = id, name
	g.byName[name] = m
	m.isNew, m.timerAt = false, -1 // the session timer of the old member id becomes stale
	co.keepAlive(g, m, m.sessionTimeoutMs)
	g.update(m, c, req)

	switch {
	case g.state == protocol.GroupStable && g.selectProtocol() == g.protocol:
		// The group's protocol stays the same, so no rebalance is needed.
		body := g.joinReply(m, g.leader == m && joinVersion(c) >= 9)
		if body.SkipAssignment = body.Members != nil; joinVersion(c) < 9 {
			body.Leader = leaderWas // name the old leader id, so that an old client does not compute an assignment
		}
		m.join.storing = true
		co.storeGroup(g, &Write{then: thenReplaceMember, req: req, joined: body, was: was})
	case g.canRebalance():
		// Rebalance even in CompletingRebalance, because the group leader may be assigning partitions to the old
		// member id.
		co.rebalance(g, req.From, protocol.CauseStaticReplaced, m.id)
	default:
		co.tryCompleteJoin(g, req.From, false)
	}
}

// finishReplaceStatic answers the JoinGroup of a restarted static member after its new member id is stored. If
// storing failed, it restores the old member id.
func (co *Coordinator) finishReplaceStatic(g *group, w *Write, code protocol.Code) {
	body := w.joined
	m := g.member(body.Member)
	if m == nil {
		return // the member was replaced again or removed in the meantime
	}
	if code == protocol.None {
		co.answerJoin(g, m, protocol.None, body)
		return
	}
	co.answerJoin(g, m, code, &protocol.JoinGroupReply{Generation: -1})
	delete(g.byName, m.name)
	co.emit(protocol.Event{Kind: protocol.KindMemberReplaced, Session: w.req.From, Group: g.id, Member: w.was.id, Aux: int64(m.id), Bytes: []byte(w.was.name)})
	m.id, m.name, m.session, m.timerAt = w.was.id, w.was.name, w.was.session, -1
	g.byName[m.name] = m
	g.vote(m, -1)
	m.protocols = w.was.protocols
	g.vote(m, 1)
	m.rebalanceTimeoutMs, m.sessionTimeoutMs = w.was.rebalanceTimeoutMs, w.was.sessionTimeoutMs
	co.keepAlive(g, m, m.sessionTimeoutMs)
}
