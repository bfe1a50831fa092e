package group

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// This file has the rules of membership that consumer groups and share groups have in common.

// sender holds the fields with which a heartbeat identifies its member.
type sender struct {
	member, instance string
	epoch            int32
}

// canServe returns None if group g can accept a heartbeat of this kind, and otherwise an error code. g is nil if
// the group does not exist. Classic and consumer groups can be converted into each other. A share group is never
// converted (Kafka: the getOrMaybeCreate methods of GroupMetadataManager).
func (co *Coordinator) canServe(g *group, kind protocol.GroupKind, joining bool) protocol.Code {
	switch {
	case g == nil && joining, g != nil && g.kind == kind:
		return protocol.None
	case joining && kind == protocol.GroupConsumer && g.kind == protocol.GroupClassic && (len(g.members) == 0 || co.upgradeRefusal(g) == ""):
		return protocol.None
	case co.config.Live && !joining:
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

// isFullFor reports whether the size limit of a consumer group or a share group keeps a sender out. A known member id
// or group.instance.id already has a place (KAFKA-20601). Kafka checks the limit before the member's epoch and
// protocols (GroupMetadataManager.throwIfConsumerGroupIsFull). A classic group has another rule; see hasRoomFor.
func (co *Coordinator) isFullFor(g *group, kind protocol.GroupKind, member, instance string) bool {
	if g == nil || int64(len(g.members)) < co.settings.Value[kindSettings[kind].maxSize] {
		return false
	}
	return g.member(member) == nil && g.byInstance[instance] == nil
}

// groupOfKind returns a group of the requested kind. It creates the group if g is nil, converts an empty group, or
// upgrades a classic group with its members.
func (co *Coordinator) groupOfKind(g *group, kind protocol.GroupKind, from protocol.Session, name string) *group {
	switch {
	case g == nil:
		g = co.makeGroup(from, name)
		g.resetToKind(kind)
	case g.kind == kind:
	case len(g.members) > 0:
		co.upgrade(g, from)
	default:
		co.forgetGroup(g)
		g.resetToKind(kind)
		g.byName, g.pendingJoin = map[string]*member{}, 0
		g.initial, g.newMemberAdded = false, false
		g.joinEpoch++
		g.transition(protocol.GroupEmpty, co.k.Wall())
		co.emitGroup(protocol.KindGroupConverted, from, g, 0, 0, int64(kind), nil)
	}
	return g
}

// memberFor returns the member with the given member id. It adds a new member if m is nil, and renames m if m has
// another id.
func (co *Coordinator) memberFor(g *group, m *member, name, instance string, from protocol.Session) *member {
	if m != nil && m.name == name {
		return m
	}
	id := co.memberNamed(name)
	if m == nil {
		m = g.addModern(id, name)
		if m.instance, m.session = instance, from; instance != "" {
			g.byInstance[instance] = m
		}
		co.emitGroup(protocol.KindMemberJoined, from, g, id, 0, 0, []byte(name))
		return m
	}
	// A static member returns with a new member id and keeps its assignment. A member of the classic protocol is
	// replaced even though it has not left, because static members of that protocol send no leave request.
	co.forgetMember(g, m)
	co.emitRemoved(from, g, m, protocol.RemovedFenced)
	co.emitGroup(protocol.KindMemberReplaced, from, g, id, 0, int64(m.id), []byte(name))
	delete(g.byName, m.name)
	m.id, m.name, m.session = id, name, from
	m.epoch, m.previousEpoch, m.progress, m.timerAt, m.due = 0, 0, ProgressStable, -1, 0
	g.byName[name] = m
	g.setOwner(m, m.assigned)
	g.setOwner(m, m.revoking)
	if len(m.target) > 0 {
		co.writeTarget(g, m)
	}
	return m
}

// addModern adds a member that does not use the classic protocol.
func (g *group) addModern(id protocol.MemberID, name string) *member {
	m := &member{id: id, name: name, timerAt: -1, memberTarget: memberTarget{modern: true}}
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
func (co *Coordinator) leaveModern(kind protocol.GroupKind, group string, c sender, from protocol.Session) protocol.Code {
	g := co.groupNamed(group)
	if g == nil || g.kind != kind {
		return protocol.GroupIDNotFound
	}
	m, code := g.findMember(c.member, c.instance)
	if code != protocol.None {
		return code
	}
	if c.epoch == leaveEpoch {
		co.emitGroup(protocol.KindMemberLeft, from, g, m.id, 0, 0, nil)
		co.removeMembers(g, from, protocol.CauseMemberLeft, m)
		return protocol.None
	}
	co.writer.begin()
	m.epoch, m.due = leaveStaticEpoch, 0
	for _, x := range m.revoking {
		delete(g.owner, x)
	}
	m.revoking = nil
	m.assignedIn = assignedAllIn(m.assigned, joinEpoch) // the returning member starts at epoch 0
	co.emitGroup(protocol.KindMemberAway, from, g, m.id, 0, 0, nil)
	co.writeCurrent(g, m)
	co.flushAndUpdateState(g, from)
	return protocol.None
}

// removeMembers removes members from a group that is not classic. The next heartbeat of a remaining member computes
// the new target assignment.
func (co *Coordinator) removeMembers(g *group, from protocol.Session, cause protocol.Cause, gone ...*member) {
	co.writer.begin()
	for _, m := range gone {
		co.forgetMember(g, m)
		g.remove(m)
	}
	who := gone[len(gone)-1].id
	if co.mayDowngrade(g) {
		co.downgrade(g, from)
		co.rebalance(g, from, cause, who)
		return
	}
	if !co.keepsTopics(g, gone) {
		co.compareTopics(g)
	}
	co.bumpEpoch(g, from, cause, who)
	if len(g.members) == 0 { // an empty group gets its empty target assignment at once
		g.assignmentEpoch, g.assignedAt = g.generation, 0
		co.writeTargetEpoch(g)
	}
	co.flushAndUpdateState(g, from)
}

// expireMember removes a member whose session timeout or rebalance timeout has expired.
func (co *Coordinator) expireMember(g *group, m *member, why protocol.Removal) {
	co.emitRemoved(0, g, m, why)
	co.removeMembers(g, 0, protocol.CauseMemberExpired, m)
}

// flushAndUpdateState writes the buffered records of a group that is not classic, and recomputes the group's state.
// It emits an event if the state changes.
func (co *Coordinator) flushAndUpdateState(g *group, from protocol.Session) {
	if !co.writer.used {
		return
	}
	if co.writer.b.Count() > 0 {
		co.flushRecords(from, g)
	}
	state := protocol.GroupStable
	switch {
	case len(g.members) == 0:
		state = protocol.GroupEmpty
	case g.kind == protocol.GroupShare: // a share group with members is always Stable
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
	g.transition(state, co.k.Wall())
	kind, aux := protocol.KindGroupState, int64(state)
	switch state {
	case protocol.GroupStable:
		kind, aux = protocol.KindGroupStable, 0
	case protocol.GroupEmpty:
		kind, aux = protocol.KindGroupEmpty, 0
	}
	co.emitGroup(kind, from, g, 0, g.generation, aux, nil)
}
