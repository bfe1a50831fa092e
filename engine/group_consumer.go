package engine

import (
	"slices"

	"partita/engine/assign"
	"partita/engine/lists"
	"partita/engine/pattern"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// Consumer groups (KIP-848) and the membership of share groups (KIP-932). A heartbeat
// creates or updates the member; what members subscribe to moves the group epoch; a
// higher group epoch makes a new target assignment; and each member is taken from what
// it has to its target, one heartbeat at a time (see group_reconcile.go).

// Member epochs of a heartbeat that have a meaning of their own.
const (
	joinEpoch        int32 = 0
	leaveEpoch       int32 = -1
	leaveStaticEpoch int32 = -2 // a static member that will come back
)

// Progress is how far a member of a consumer group has come. The numbers are Kafka's, in
// ConsumerGroupCurrentMemberAssignmentValue.
type Progress uint8

// The states of a member.
const (
	ProgressStable     Progress = iota // it has reached its epoch
	ProgressRevoking                   // it has to give partitions up first: UNREVOKED_PARTITIONS
	ProgressUnreleased                 // it waits for partitions that others still have: UNRELEASED_PARTITIONS
)

// groupTarget is what a consumer or share group has beside a classic one.
type groupTarget struct {
	assignmentEpoch int32                       // of the target assignment
	assignedAt      protocol.Time               // when that was made, by the wall clock; 0: the next one need not wait
	moderns         int                         // members that do not speak the classic protocol
	subscribed      []place                     // each existing topic that some member subscribes to, with its partition count
	topicsSeen      uint64                      // Engine.topicSerial when subscribed was last compared
	owner           map[place]protocol.MemberID // who has a partition, or has not given it up yet
	patterns        []resolvedPattern           // the regular expressions of the members; the list is replaced, never changed
	shares          []*sharePartition           // of a share group, by topic and partition
	initialized     []place                     // of a share group: each topic that the share coordinator knows of, with how many of its partitions
}

// memberTarget is what a member of a consumer or share group has beside one of a
// classic group.
type memberTarget struct {
	modern        bool // it sends ConsumerGroupHeartbeat or ShareGroupHeartbeat
	epoch         int32
	previousEpoch int32 // accepted when the reply with the present one was lost
	progress      Progress
	rack          string
	assignor      string
	topics        []string // that it subscribes to by name, sorted
	regex         string   // and by expression
	assigned      []place
	revoking      []place      // given up in its assignment, and not yet confirmed
	assignedIn    []assignedIn // one for each partition of assigned and revoking, sorted
	target        []place
	due           protocol.Time // when it must have revoked, joined or synced; 0 for nothing to do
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

// checkHeartbeat refuses what makes no sense in itself.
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
	m, code := g.admit(c)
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
	most := "" // what most members want, where this one changes its mind
	if c.Assignor != "" && c.Assignor != m.assignor {
		most = g.serverAssignor()
	}
	cause := protocol.CauseMetadata
	if c.Epoch == joinEpoch {
		cause = protocol.CauseMemberJoined
	}
	changed := e.updateModern(g, m, c, from)
	bump := changed
	if !bump && most != "" && g.serverAssignor() != most { // since Kafka 4.4 (KAFKA-20434)
		bump, cause = true, protocol.CauseAssignor
	}
	had := m.assigned
	e.advanceGroup(g, m, from, bump, cause)
	var added []place
	if kind == protocol.GroupShare {
		added = e.initializeShares(g, from)
	}
	e.reconcile(g, m, from, changed, c.Owns, placesOf(c.Owned))
	e.finish(g, from)
	e.startAtZero(g, added)
	heartbeat, session := g.rules()
	e.keepAlive(g, m, int32(e.groupSetting(g.name, session)))

	body.Epoch, body.HeartbeatIntervalMs = m.epoch, int32(e.groupSetting(g.name, heartbeat))
	full := c.Epoch == joinEpoch || (c.Subscribed || c.Matching) && (kind == protocol.GroupShare || c.RebalanceTimeoutMs >= 0 && c.Owns)
	if full || !slices.Equal(had, m.assigned) {
		body.Assigned, body.Assignment = true, ownedTopics(m.assigned)
	}
	return protocol.None
}

// canServe says whether a heartbeat may go to group g, nil for one that is not there. Classic and
// consumer groups become each other; a share group is none of them, even when it is empty
// (GroupMetadataManager's getOrMaybeCreate methods).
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

// admit finds the member that a heartbeat comes from. No member and no error: it is a
// new one. A static member of another name gives its place to the one that joins.
func (g *group) admit(c *protocol.ConsumerGroupHeartbeat) (*member, protocol.Code) {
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
	if g.kind == protocol.GroupClassic { // about to be converted
		epoch, previous = g.generation, g.generation
	}
	lost := c.Epoch == previous && (g.kind == protocol.GroupShare || c.Owns && len(pick(placesOf(c.Owned), m.assigned, false)) == 0)
	if c.Epoch != epoch && c.Epoch != joinEpoch && (c.Epoch > epoch || !lost) { // who was fenced may join again (KAFKA-19233)
		return m, protocol.FencedMemberEpoch
	}
	return m, protocol.None
}

// groupOfKind gives the group in the kind that is asked for: a new one, an empty one
// that changes, a classic one that is upgraded with its members.
func (e *Engine) groupOfKind(g *group, kind protocol.GroupKind, from protocol.Session, name string) *group {
	switch {
	case g == nil:
		g = e.makeGroup(from, name)
		g.begin(kind)
	case g.kind == kind:
	case len(g.members) > 0:
		e.upgrade(g, from)
	default:
		e.forgetGroup(g)
		g.begin(kind)
		g.byName, g.pendingJoin = map[string]*member{}, 0
		g.initial, g.newMemberAdded = false, false
		g.joinEpoch++
		g.transition(protocol.GroupEmpty, e.wall())
		e.emitGroup(protocol.KindGroupConverted, from, g, 0, 0, int64(kind), nil)
	}
	return g
}

// memberFor gives the member m under that name, or a new one.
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
	// A static member comes back under a new id and goes on where it left. A member of the classic protocol
	// is replaced although it has not left, because that protocol has no goodbye for static members.
	e.forgetMember(g, m)
	e.emitRemoved(from, g, m, protocol.RemovedFenced)
	e.emitGroup(protocol.KindMemberReplaced, from, g, id, 0, int64(m.id), []byte(name))
	delete(g.byName, m.name)
	m.id, m.name, m.session = id, name, from
	m.epoch, m.previousEpoch, m.progress, m.timerAt, m.due = 0, 0, ProgressStable, -1, 0
	g.byName[name] = m
	g.own(m, m.assigned)
	g.own(m, m.revoking)
	if len(m.target) > 0 {
		e.writeTarget(g, m)
	}
	return m
}

// updateModern takes over what a heartbeat says of its member, and tells whether that
// changes what the group subscribes to.
func (e *Engine) updateModern(g *group, m *member, c *protocol.ConsumerGroupHeartbeat, from protocol.Session) (bump bool) {
	was := *m
	if !m.modern { // it spoke the classic protocol
		g.vote(m, -1)
		m.modern, m.protocols = true, nil
		g.moderns++
	}
	m.session = from
	for _, said := range [...]struct{ now, was *string }{{&c.ClientID, &m.clientID}, {&c.Host, &m.host}, {&c.Rack, &m.rack}} {
		if *said.now != "" { // a client says it when it joins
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

// leaveModern takes a member out, or lets a static one be away for a while.
func (e *Engine) leaveModern(kind protocol.GroupKind, c *protocol.ConsumerGroupHeartbeat, from protocol.Session) protocol.Code {
	g := e.groupNamed(c.Group)
	if g == nil || g.kind != kind {
		return protocol.GroupIDNotFound
	}
	m, code := g.check(c.Member, c.Instance)
	if code != protocol.None {
		return code
	}
	if c.Epoch == leaveEpoch {
		e.emitGroup(protocol.KindMemberLeft, from, g, m.id, 0, 0, nil)
		e.depart(g, from, protocol.CauseMemberLeft, m)
		return protocol.None
	}
	e.writer.begin()
	m.epoch, m.due = leaveStaticEpoch, 0
	for _, x := range m.revoking {
		delete(g.owner, x)
	}
	m.revoking = nil
	m.assignedIn = assignedAllIn(m.assigned, joinEpoch) // the member that comes back begins at this epoch
	e.emitGroup(protocol.KindMemberAway, from, g, m.id, 0, 0, nil)
	e.writeCurrent(g, m)
	e.finish(g, from)
	return protocol.None
}

// depart takes a member out of a consumer or share group. The next heartbeat of another
// member makes the new target assignment.
func (e *Engine) depart(g *group, from protocol.Session, cause protocol.Cause, gone ...*member) {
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
	e.compareTopics(g)
	e.bumpEpoch(g, from, cause, who)
	if len(g.members) == 0 { // there is nobody to assign anything to
		g.assignmentEpoch, g.assignedAt = g.generation, 0
		e.writeTargetEpoch(g)
	}
	e.finish(g, from)
}

// expire takes out a member whose time is up.
func (e *Engine) expire(g *group, m *member, why protocol.Removal) {
	e.emitRemoved(0, g, m, why)
	e.depart(g, 0, protocol.CauseMemberExpired, m)
}

// finish stores what has changed and says in which state the group is now.
func (e *Engine) finish(g *group, from protocol.Session) {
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
	case g.kind == protocol.GroupShare: // Empty or Stable, nothing else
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
