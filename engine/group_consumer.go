package engine

import (
	"slices"

	"partita/engine/assign"
	"partita/engine/lists"
	"partita/engine/pattern"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// This file implements consumer groups (KIP-848) and the membership of share groups (KIP-932). A heartbeat creates
// or updates its member. A changed subscription increases the group epoch, and a new group epoch causes a new
// target assignment. Each heartbeat then moves its member one step towards the target (see group_reconcile.go).

// Special values of the member epoch in a heartbeat.
const (
	joinEpoch        int32 = 0
	leaveEpoch       int32 = -1
	leaveStaticEpoch int32 = -2 // a static member leaves temporarily
)

// Progress is the reconciliation state of a member of a consumer group. The values are the same as in Kafka's
// ConsumerGroupCurrentMemberAssignmentValue.
type Progress uint8

// The reconciliation states of a member.
const (
	ProgressStable     Progress = iota // the member has the full assignment of its epoch
	ProgressRevoking                   // the member must revoke partitions first (UNREVOKED_PARTITIONS)
	ProgressUnreleased                 // the member waits for partitions that other members still own (UNRELEASED_PARTITIONS)
)

// groupTarget holds the fields that only consumer groups and share groups use.
type groupTarget struct {
	assignmentEpoch int32 // the epoch of the target assignment
	// The wall-clock time of the target assignment. If it is 0, the next assignment does not have to wait.
	assignedAt protocol.Time
	moderns    int                         // the number of members that do not use the classic protocol
	subscribed []place                     // each existing topic that a member subscribes to, with its partition count
	topicsSeen uint64                      // the value of topics.serial at the last update of the field subscribed
	owner      map[place]protocol.MemberID // the owner of each partition, until its revocation is confirmed
	patterns   []resolvedPattern           // the members' regular expressions; the list is replaced, never modified
	shares     []*sharePartition           // a share group's share-partitions, sorted by topic and partition
	// In a share group: each topic that the share coordinator has initialized, with its initialized partition
	// count.
	initialized []place
}

// memberTarget holds the fields that only members of consumer groups and share groups use.
type memberTarget struct {
	modern        bool // the member sends ConsumerGroupHeartbeat or ShareGroupHeartbeat
	epoch         int32
	previousEpoch int32 // the previous member epoch; still accepted, in case a reply was lost
	progress      Progress
	rack          string
	assignor      string
	topics        []string // the topic names that the member subscribes to, sorted
	regex         string   // the regular expression that the member subscribes to
	assigned      []place
	revoking      []place      // partitions removed from the assignment whose revocation is not confirmed yet
	assignedIn    []assignedIn // the epoch in which the member got each assigned or revoking partition, sorted
	target        []place
	due           protocol.Time // the deadline for the member to revoke, join or sync; 0 for no deadline
}

func (h *handler) ConsumerGroupHeartbeat(c *protocol.ConsumerGroupHeartbeat, req protocol.Request) {
	e := (*Engine)(h)
	e.heartbeatOf(protocol.GroupConsumer, c, req)
}

func (e *Engine) heartbeatOf(kind protocol.GroupKind, c *protocol.ConsumerGroupHeartbeat, req protocol.Request) {
	body := &protocol.ConsumerGroupHeartbeatReply{Member: c.Member, Epoch: c.Epoch}
	code := checkHeartbeat(c, kind)
	switch {
	case code != protocol.None:
	case req.Unserved != protocol.None:
		code = req.Unserved
	case c.Epoch < 0:
		code = e.leaveModern(kind, c, req.From)
	default:
		code = e.heartbeatModern(kind, c, req.From, body)
	}
	e.reply(req, code, body)
}

// checkHeartbeat validates the fields of a heartbeat, without looking at the group's state.
func checkHeartbeat(c *protocol.ConsumerGroupHeartbeat, kind protocol.GroupKind) protocol.Code {
	long := max(len(c.Group), len(c.Member), len(c.Instance), len(c.Rack), len(c.ClientID), len(c.Host), len(c.Regex))
	for _, topic := range c.Topics {
		long = max(long, len(topic))
	}
	switch {
	case c.Group == "" || long > maxName || c.Member == "" && (c.Epoch != joinEpoch || kind == protocol.GroupShare):
		return protocol.InvalidRequest
	case c.Epoch == joinEpoch && (!c.Subscribed && !c.Matching || kind == protocol.GroupShare && len(c.Topics) == 0 || kind == protocol.GroupConsumer && (c.RebalanceTimeoutMs < 0 || len(c.Owned) > 0)):
		return protocol.InvalidRequest
	case c.Epoch == leaveStaticEpoch && (c.Instance == "" || kind == protocol.GroupShare) || c.Epoch < leaveStaticEpoch:
		return protocol.InvalidRequest
	case c.Assignor != "" && !slices.Contains(assign.ServerNames[:], c.Assignor):
		return protocol.UnsupportedAssignor
	case c.Regex != "" && pattern.Compile(c.Regex) == nil:
		return protocol.InvalidRegularExpression
	}
	return protocol.None
}

func (e *Engine) heartbeatModern(kind protocol.GroupKind, c *protocol.ConsumerGroupHeartbeat, from protocol.Session, body *protocol.ConsumerGroupHeartbeatReply) protocol.Code {
	g := e.groupNamed(c.Group)
	if code := e.canServe(g, kind, c.Epoch == joinEpoch); code != protocol.None {
		return code
	}
	m, code := g.findHeartbeatSender(c)
	switch {
	case code == protocol.FencedMemberEpoch:
		e.emitGroup(protocol.KindMemberFenced, from, g, m.id, c.Epoch, 0, nil)
		return code
	case code != protocol.None:
		return code
	case m == nil && g != nil && int64(len(g.members)) >= e.settings.Modern(setting.ModernMaxSize, kind == protocol.GroupShare):
		return protocol.GroupMaxSizeReached
	}
	e.writer.begin()
	g = e.groupOfKind(g, kind, from, c.Group)
	if body.Member == "" {
		body.Member = e.random.uuid()
	}
	m = e.memberFor(g, m, body.Member, c.Instance, from)
	most := "" // the group's assignor before this request, set only if the member changes its preference
	if c.Assignor != "" && c.Assignor != m.assignor {
		most = g.serverAssignor()
	}
	cause := protocol.CauseMetadata
	if c.Epoch == joinEpoch {
		cause = protocol.CauseMemberJoined
	}
	changed := e.updateModern(g, m, c, from)
	bump := changed
	if !bump && most != "" && g.serverAssignor() != most { // a new majority assignor bumps the epoch since Kafka 4.4 (KAFKA-20434)
		bump, cause = true, protocol.CauseAssignor
	}
	had := m.assigned
	e.advanceGroup(g, m, from, bump, cause)
	var added []place
	if kind == protocol.GroupShare {
		added = e.initializeShares(g, from)
	}
	e.reconcile(g, m, from, changed, c.Owns, placesOf(c.Owned))
	e.flushAndUpdateState(g, from)
	e.startAtZero(g, added)
	heartbeat, session := g.timingSettings()
	e.keepAlive(g, m, int32(e.groupSetting(g.name, session)))

	body.Epoch, body.HeartbeatIntervalMs = m.epoch, int32(e.groupSetting(g.name, heartbeat))
	full := c.Epoch == joinEpoch || (c.Subscribed || c.Matching) && (kind == protocol.GroupShare || c.RebalanceTimeoutMs >= 0 && c.Owns)
	if full || !slices.Equal(had, m.assigned) {
		body.Assigned, body.Assignment = true, ownedTopics(m.assigned)
	}
	return protocol.None
}

// canServe returns None if group g can accept a heartbeat of this kind, and otherwise an error code. g is nil if
// the group does not exist. Classic and consumer groups can be converted into each other. A share group is never
// converted, even when it is empty (Kafka: the getOrMaybeCreate methods of GroupMetadataManager).
func (e *Engine) canServe(g *group, kind protocol.GroupKind, joining bool) protocol.Code {
	switch {
	case g == nil && joining, g != nil && g.kind == kind:
		return protocol.None
	case joining && kind == protocol.GroupConsumer && g.kind == protocol.GroupClassic && (len(g.members) == 0 || e.mayUpgrade(g)):
		return protocol.None
	case e.live && !joining:
		return protocol.UnknownMemberID
	}
	return protocol.GroupIDNotFound
}

// findHeartbeatSender returns the member that sent a heartbeat. It returns nil and None for a new member. If a
// static member joins with a new member id, the result is the old member, which the caller replaces.
func (g *group) findHeartbeatSender(c *protocol.ConsumerGroupHeartbeat) (*member, protocol.Code) {
	if g == nil {
		return nil, protocol.None
	}
	m := g.member(c.Member)
	if c.Instance != "" {
		static := g.byInstance[c.Instance]
		switch {
		case c.Epoch == joinEpoch && static != nil && static.modern && static.epoch != leaveStaticEpoch:
			return nil, protocol.UnreleasedInstanceID
		case c.Epoch == joinEpoch && static != nil:
			return static, protocol.None
		case c.Epoch != joinEpoch && static == nil:
			return nil, protocol.UnknownMemberID
		case c.Epoch != joinEpoch && static != m:
			return nil, protocol.FencedInstanceID
		}
	}
	if m == nil {
		if c.Epoch == joinEpoch {
			return nil, protocol.None
		}
		return nil, protocol.UnknownMemberID
	}
	epoch, previous := m.epoch, m.previousEpoch
	if g.kind == protocol.GroupClassic { // a classic group that is about to be converted has no member epochs yet
		epoch, previous = g.generation, g.generation
	}
	lost := c.Epoch == previous && (g.kind == protocol.GroupShare || c.Owns && len(filterPlaces(placesOf(c.Owned), m.assigned, false)) == 0)
	// A fenced member is allowed to rejoin with epoch 0 (KAFKA-19233).
	if c.Epoch != epoch && c.Epoch != joinEpoch && (c.Epoch > epoch || !lost) {
		return m, protocol.FencedMemberEpoch
	}
	return m, protocol.None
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
		m = &member{id: id, name: name, instance: instance, session: from, timerAt: -1, memberTarget: memberTarget{modern: true}}
		g.members = append(g.members, m)
		g.byName[name] = m
		g.moderns++
		if instance != "" {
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
	if len(m.target) > 0 {
		e.writeTarget(g, m)
	}
	return m
}

// updateModern copies the fields of a heartbeat to the member. It reports whether the member's subscription has
// changed.
func (e *Engine) updateModern(g *group, m *member, c *protocol.ConsumerGroupHeartbeat, from protocol.Session) (bump bool) {
	was := *m
	if !m.modern { // the member used the classic protocol until now
		g.vote(m, -1)
		m.modern, m.protocols = true, nil
		g.moderns++
	}
	m.session = from
	for _, said := range [...]struct{ now, was *string }{{&c.ClientID, &m.clientID}, {&c.Host, &m.host}, {&c.Rack, &m.rack}} {
		// If the field is empty, keep the old value: some clients send these fields only when they join.
		if *said.now != "" {
			*said.was = *said.now
		}
	}
	if c.RebalanceTimeoutMs >= 0 {
		m.rebalanceTimeoutMs = c.RebalanceTimeoutMs
	}
	if c.Assignor != "" {
		m.assignor = c.Assignor
	}
	if c.Subscribed {
		m.subscribe(c.Topics)
	}
	if c.Matching {
		m.regex = c.Regex
	}
	bump = !slices.Equal(was.topics, m.topics) || was.regex != m.regex
	if bump || m.epoch == joinEpoch || was.modern != m.modern || was.clientID != m.clientID || was.host != m.host || was.rack != m.rack ||
		was.rebalanceTimeoutMs != m.rebalanceTimeoutMs || was.assignor != m.assignor {
		e.writeMember(g, m)
	}
	return bump
}

// leaveModern removes a member, or marks a static member as temporarily away.
func (e *Engine) leaveModern(kind protocol.GroupKind, c *protocol.ConsumerGroupHeartbeat, from protocol.Session) protocol.Code {
	g := e.groupNamed(c.Group)
	if g == nil || g.kind != kind {
		return protocol.GroupIDNotFound
	}
	m, code := g.findMember(c.Member, c.Instance)
	if code != protocol.None {
		return code
	}
	if c.Epoch == leaveEpoch {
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
	m.assignedIn = assignedAllIn(m.assigned, joinEpoch) // the returning member starts at epoch 0
	e.emitGroup(protocol.KindMemberAway, from, g, m.id, 0, 0, nil)
	e.writeCurrent(g, m)
	e.flushAndUpdateState(g, from)
	return protocol.None
}

// removeMembers removes members from a consumer or share group. The next heartbeat of a remaining member computes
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

// flushAndUpdateState writes the buffered records of a consumer or share group and recomputes the group's state.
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
