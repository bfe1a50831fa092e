package cluster

import (
	"slices"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/topology"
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

// groupTarget holds the fields that classic groups do not use.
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
	streams     *streamsGroup // nil unless the group is a streams group
}

// memberTarget holds the fields that members of classic groups do not use.
type memberTarget struct {
	modern        bool // the member does not use the classic protocol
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
	due           protocol.Time    // the deadline for the member to revoke, join or sync; 0 for no deadline
	streams       *topology.Member // nil unless the group is a streams group
}

func (h *handler) ConsumerGroupHeartbeat(c *protocol.ConsumerGroupHeartbeat, req protocol.Request) {
	e := (*Engine)(h)
	e.heartbeatOf(protocol.GroupConsumer, c, req)
}

func (e *Engine) heartbeatOf(kind protocol.GroupKind, c *protocol.ConsumerGroupHeartbeat, req protocol.Request) {
	body := &protocol.ConsumerGroupHeartbeatReply{Member: c.Member, Epoch: c.Epoch}
	code := e.checkHeartbeat(c, kind)
	switch {
	case code != protocol.None:
	case req.Unserved != protocol.None:
		code = req.Unserved
	case c.Epoch < 0:
		code = e.leaveModern(kind, c.Group, sender{c.Member, c.Instance, c.Epoch}, req.From)
	default:
		code = e.heartbeatModern(kind, c, req.From, body)
	}
	if code == protocol.GroupIDNotFound && kind == protocol.GroupConsumer && c.Epoch == joinEpoch {
		if g := e.groupNamed(c.Group); g.kind == protocol.GroupClassic {
			e.refuse(req, code, e.upgradeRefusal(g))
			return
		}
	}
	e.reply(req, code, body)
}

// checkHeartbeat validates the fields of a heartbeat, without looking at the group's state.
func (e *Engine) checkHeartbeat(c *protocol.ConsumerGroupHeartbeat, kind protocol.GroupKind) protocol.Code {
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
	case c.Assignor != "" && !slices.Contains(assignor.ServerNames[:], c.Assignor):
		return protocol.UnsupportedAssignor
	case c.Regex != "" && e.compileRegex(c.Regex) == nil:
		return protocol.InvalidRegularExpression
	}
	return protocol.None
}

func (e *Engine) heartbeatModern(kind protocol.GroupKind, c *protocol.ConsumerGroupHeartbeat, from protocol.Session, body *protocol.ConsumerGroupHeartbeatReply) protocol.Code {
	g := e.groupNamed(c.Group)
	if code := e.canServe(g, kind, c.Epoch == joinEpoch); code != protocol.None {
		return code
	}
	m, code := g.findSender(sender{c.Member, c.Instance, c.Epoch}, func(m *member) bool {
		return kind == protocol.GroupShare || c.Owns && len(filterPlaces(placesOf(c.Owned), m.assigned, false)) == 0
	})
	if code = e.admitSender(g, m, kind, code, c.Epoch, from); code != protocol.None {
		return code
	}
	e.writer.begin()
	g = e.groupOfKind(g, kind, from, c.Group)
	if body.Member == "" {
		body.Member = e.random.uuid()
	}
	m = e.memberFor(g, m, body.Member, c.Instance, from)
	maximum := "" // the group's assignor before this request, set only if the member changes its preference
	if c.Assignor != "" && c.Assignor != m.assignor {
		maximum = g.serverAssignor()
	}
	cause := protocol.CauseMetadata
	if c.Epoch == joinEpoch {
		cause = protocol.CauseMemberJoined
	}
	topics := m.topics
	changed := e.updateModern(g, m, c, from)
	// A regular expression that is not matched yet adds no topics. It bumps the epoch in refreshPatterns.
	bump := changed && (m.regex == "" || g.pattern(m.regex) != nil || !slices.Equal(topics, m.topics) || e.compareTopics(g))
	if !bump && maximum != "" && g.serverAssignor() != maximum { // a new majority assignor bumps the epoch since Kafka 4.4 (KAFKA-20434)
		bump, cause = true, protocol.CauseAssignor
	}
	had := m.assigned
	e.advanceGroup(g, m, from, bump, cause)
	var added []place
	if kind == protocol.GroupShare {
		added = e.initializeShares(g, from)
	}
	e.reconcile(g, m, from, changed, c.Owns, placesOf(c.Owned))
	e.refreshPatterns(g, m, from)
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

// updateModern copies the fields of a heartbeat to the member. It reports whether the member's subscription has
// changed.
func (e *Engine) updateModern(g *group, m *member, c *protocol.ConsumerGroupHeartbeat, from protocol.Session) (bump bool) {
	was := *m
	if !m.modern { // the member used the classic protocol until now
		g.vote(m, -1)
		m.modern, m.protocols = true, nil
		g.moderns++
	}
	m.updateClient(from, c.ClientID, c.Host, c.Rack, c.RebalanceTimeoutMs)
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
