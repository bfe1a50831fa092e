package cluster

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/topology"
)

// This file has the rules of membership that consumer groups, share groups and streams groups have in common.

// sender holds the fields with which a heartbeat identifies its member.
type sender struct {
	member, instance string
	epoch            int32
}

// canServe returns None if group g can accept a heartbeat of this kind, and otherwise an error code. g is nil if
// the group does not exist. Classic and consumer groups can be converted into each other. Classic and streams
// groups can be converted only while they are empty, and a share group is never converted (Kafka: the
// getOrMaybeCreate methods of GroupMetadataManager).
func (e *Engine) canServe(g *group, kind protocol.GroupKind, joining bool) protocol.Code {
	switch {
	case g == nil && joining, g != nil && g.kind == kind:
		return protocol.None
	case joining && kind != protocol.GroupShare && g.kind == protocol.GroupClassic && len(g.members) == 0:
		return protocol.None
	case joining && kind == protocol.GroupConsumer && g.kind == protocol.GroupClassic && e.upgradeRefusal(g) == "":
		return protocol.None
	case e.live && !joining:
		return protocol.UnknownMemberID
	}
	return protocol.GroupIDNotFound
}

// findSender returns the member that sent a heartbeat. It returns nil and None for a new member. If a
// static member joins with a new member id, the result is the old member, which the caller replaces.
//
// A member whose last reply was lost can use its previous epoch, if the callback confirms that the heartbeat
// reports nothing beyond the member's assignment.
func (g *group) findSender(c sender, ownsOnlyAssigned func(*member) bool) (*member, protocol.Code) {
	if g == nil {
		return nil, protocol.None
	}
	m := g.member(c.member)
	if c.instance != "" {
		static := g.byInstance[c.instance]
		switch {
		case c.epoch == joinEpoch && static != nil && static.modern && static.epoch != leaveStaticEpoch:
			return nil, protocol.UnreleasedInstanceID
		case static != nil && m != nil && static != m: // the member id belongs to another member
			return nil, protocol.FencedInstanceID
		case c.epoch == joinEpoch && static != nil:
			return static, protocol.None
		case c.epoch != joinEpoch && static == nil:
			return nil, protocol.UnknownMemberID
		case c.epoch != joinEpoch && static != m:
			return nil, protocol.FencedInstanceID
		}
	}
	if m == nil {
		if c.epoch == joinEpoch {
			return nil, protocol.None
		}
		return nil, protocol.UnknownMemberID
	}
	epoch, previous := m.epoch, m.previousEpoch
	if g.kind == protocol.GroupClassic { // a classic group that is about to be converted has no member epochs yet
		epoch, previous = g.generation, g.generation
	}
	// A fenced member is allowed to rejoin with epoch 0 (KAFKA-19233).
	if c.epoch != epoch && c.epoch != joinEpoch && (c.epoch > epoch || c.epoch != previous || !ownsOnlyAssigned(m)) {
		return m, protocol.FencedMemberEpoch
	}
	return m, protocol.None
}

// admitSender completes the result of findSender. It emits an event for a fenced member, and returns
// GroupMaxSizeReached if a new member does not fit into the group.
func (e *Engine) admitSender(g *group, m *member, kind protocol.GroupKind, code protocol.Code, epoch int32, from protocol.Session) protocol.Code {
	switch {
	case code == protocol.FencedMemberEpoch:
		e.emitGroup(protocol.KindMemberFenced, from, g, m.id, epoch, 0, nil)
	case code == protocol.None && m == nil && g != nil && int64(len(g.members)) >= e.settings.Value[kindSettings[kind].maxSize]:
		return protocol.GroupMaxSizeReached
	}
	return code
}

// groupOfKind returns a group of the requested kind. It creates the group if g is nil, converts an empty group, or
// upgrades a classic group with its members.
func (e *Engine) groupOfKind(g *group, kind protocol.GroupKind, from protocol.Session, name string) *group {
	switch {
	case g == nil:
		g = e.makeGroup(from, name)
		g.resetToKind(kind)
	case g.kind == kind:
	case len(g.members) > 0:
		e.upgrade(g, from)
	default:
		e.forgetGroup(g)
		g.resetToKind(kind)
		g.byName, g.pendingJoin = map[string]*member{}, 0
		g.initial, g.newMemberAdded = false, false
		g.joinEpoch++
		g.transition(protocol.GroupEmpty, e.wall())
		e.emitGroup(protocol.KindGroupConverted, from, g, 0, 0, int64(kind), nil)
	}
	return g
}

// memberFor returns the member with the given member id. It adds a new member if m is nil, and renames m if m has
// another id.
func (e *Engine) memberFor(g *group, m *member, name, instance string, from protocol.Session) *member {
	if m != nil && m.name == name {
		return m
	}
	id := e.memberNamed(name)
	if m == nil {
		m = g.addModern(id, name)
		if m.instance, m.session = instance, from; instance != "" {
			g.byInstance[instance] = m
		}
		e.emitGroup(protocol.KindMemberJoined, from, g, id, 0, 0, []byte(name))
		return m
	}
	// A static member returns with a new member id and keeps its assignment. A member of the classic protocol is
	// replaced even though it has not left, because static members of that protocol send no leave request.
	e.forgetMember(g, m)
	e.emitRemoved(from, g, m, protocol.RemovedFenced)
	e.emitGroup(protocol.KindMemberReplaced, from, g, id, 0, int64(m.id), []byte(name))
	delete(g.byName, m.name)
	m.id, m.name, m.session = id, name, from
	m.epoch, m.previousEpoch, m.progress, m.timerAt, m.due = 0, 0, ProgressStable, -1, 0
	g.byName[name] = m
	g.setOwner(m, m.assigned)
	g.setOwner(m, m.revoking)
	if len(m.target) > 0 || m.streams != nil {
		e.writeTarget(g, m)
	}
	return m
}

// addModern adds a member that does not use the classic protocol.
func (g *group) addModern(id protocol.MemberID, name string) *member {
	m := &member{id: id, name: name, timerAt: -1, memberTarget: memberTarget{modern: true}}
	if g.streams != nil {
		m.streams = &topology.Member{TopologyEpoch: unsetTopologyEpoch}
	}
	g.members = append(g.members, m)
	g.byName[name] = m
	g.moderns++
	return m
}

// updateClient copies the fields that all kinds of heartbeats have. An empty string or a negative timeout keeps the
// old value, because some clients send these fields only when they join.
func (m *member) updateClient(from protocol.Session, clientID, host, rack string, rebalanceTimeoutMs int32) {
	m.session = from
	for _, said := range [...]struct{ now, was *string }{{&clientID, &m.clientID}, {&host, &m.host}, {&rack, &m.rack}} {
		if *said.now != "" {
			*said.was = *said.now
		}
	}
	if rebalanceTimeoutMs >= 0 {
		m.rebalanceTimeoutMs = rebalanceTimeoutMs
	}
}

// leaveModern removes a member, or marks a static member as temporarily away.
func (e *Engine) leaveModern(kind protocol.GroupKind, group string, c sender, from protocol.Session) protocol.Code {
	g := e.groupNamed(group)
	if g == nil || g.kind != kind {
		return protocol.GroupIDNotFound
	}
	m, code := g.findMember(c.member, c.instance)
	if code != protocol.None {
		return code
	}
	if c.epoch == leaveEpoch {
		e.emitGroup(protocol.KindMemberLeft, from, g, m.id, 0, 0, nil)
		e.removeMembers(g, from, protocol.CauseMemberLeft, m)
		return protocol.None
	}
	e.writer.begin()
	m.epoch, m.due = leaveStaticEpoch, 0
	for _, x := range m.revoking {
		delete(g.owner, x)
	}
	m.revoking = nil
	// The returning member starts at epoch 0.
	if s := m.streams; s != nil {
		s.Grants = nil
		s.SetTasks(s.Assigned, topology.Assignment{}, joinEpoch)
	} else {
		m.assignedIn = assignedAllIn(m.assigned, joinEpoch)
	}
	e.emitGroup(protocol.KindMemberAway, from, g, m.id, 0, 0, nil)
	e.writeCurrent(g, m)
	e.flushAndUpdateState(g, from)
	return protocol.None
}

// removeMembers removes members from a group that is not classic. The next heartbeat of a remaining member computes
// the new target assignment.
func (e *Engine) removeMembers(g *group, from protocol.Session, cause protocol.Cause, gone ...*member) {
	e.writer.begin()
	for _, m := range gone {
		e.forgetMember(g, m)
		g.remove(m)
	}
	who := gone[len(gone)-1].id
	if e.mayDowngrade(g) {
		e.downgrade(g, from)
		e.rebalance(g, from, cause, who)
		return
	}
	if !e.keepsTopics(g, gone) {
		e.compareTopics(g)
	}
	e.bumpEpoch(g, from, cause, who)
	if len(g.members) == 0 { // an empty group gets its empty target assignment at once
		g.assignmentEpoch, g.assignedAt = g.generation, 0
		e.writeTargetEpoch(g)
	}
	e.flushAndUpdateState(g, from)
}

// expireMember removes a member whose session timeout or rebalance timeout has expired.
func (e *Engine) expireMember(g *group, m *member, why protocol.Removal) {
	e.emitRemoved(0, g, m, why)
	e.removeMembers(g, 0, protocol.CauseMemberExpired, m)
}

// flushAndUpdateState writes the buffered records of a group that is not classic, and recomputes the group's state.
// It emits an event if the state changes.
func (e *Engine) flushAndUpdateState(g *group, from protocol.Session) {
	if !e.writer.used {
		return
	}
	if e.writer.b.Count() > 0 {
		e.flushRecords(from, g)
	}
	state := protocol.GroupStable
	switch {
	case len(g.members) == 0:
		state = protocol.GroupEmpty
	case g.kind == protocol.GroupShare: // a share group with members is always Stable
	case g.streams != nil && g.streams.validatedEpoch != g.streams.topology.Epoch:
		state = protocol.GroupNotReady
	case g.generation > g.assignmentEpoch:
		state = protocol.GroupAssigning
	case lists.Any(len(g.members), func(i int) bool {
		return g.members[i].progress != ProgressStable || g.members[i].epoch != g.assignmentEpoch
	}):
		state = protocol.GroupReconciling
	}
	if state == g.state {
		return
	}
	g.transition(state, e.wall())
	kind, aux := protocol.KindGroupState, int64(state)
	switch state {
	case protocol.GroupStable:
		kind, aux = protocol.KindGroupStable, 0
	case protocol.GroupEmpty:
		kind, aux = protocol.KindGroupEmpty, 0
	}
	e.emitGroup(kind, from, g, 0, g.generation, aux, nil)
}
