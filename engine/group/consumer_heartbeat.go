package group

import (
	"slices"
	"strings"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// This file implements consumer groups (KIP-848) and the membership of share groups (KIP-932). A heartbeat creates
// or updates its member. A changed subscription increases the group epoch, and a new group epoch causes a new
// target assignment. Each heartbeat then moves its member one step towards the target (see reconcile.go).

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
	moderns    int                               // the number of members that do not use the classic protocol
	subscribed []PartitionID                     // each existing topic that a member subscribes to, with its partition count
	topicsSeen uint64                            // the value of Cluster.MetadataVersion at the last update of the field subscribed
	owner      map[PartitionID]protocol.MemberID // the owner of each partition, until its revocation is confirmed
	patterns   []resolvedPattern                 // the members' regular expressions; the list is replaced, never modified
	shares     []*sharePartition                 // a share group's share-partitions, sorted by topic and partition
	// In a share group: each topic that the share coordinator has initialized, with its initialized partition
	// count.
	initialized []PartitionID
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
	assigned      []PartitionID
	revoking      []PartitionID // partitions removed from the assignment whose revocation is not confirmed yet
	assignedIn    []assignedIn  // the epoch in which the member got each assigned or revoking partition, sorted
	target        []PartitionID
	due           protocol.Time // the deadline for the member to revoke, join or sync; 0 for no deadline
}

// ConsumerGroupHeartbeat joins or leaves a consumer group, or moves a member towards its target (API key 68).
func (co *Coordinator) ConsumerGroupHeartbeat(c *protocol.ConsumerGroupHeartbeat, req protocol.Request) {
	co.heartbeatOf(protocol.GroupConsumer, c, req)
}

func (co *Coordinator) heartbeatOf(kind protocol.GroupKind, c *protocol.ConsumerGroupHeartbeat, req protocol.Request) {
	body := &protocol.ConsumerGroupHeartbeatReply{Member: c.Member, Epoch: c.Epoch}
	code, why := co.checkHeartbeat(c, kind)
	switch {
	case code != protocol.None:
	case req.Unserved != protocol.None:
		code = req.Unserved
	case c.Epoch < 0:
		code = co.leaveModern(kind, c.Group, sender{c.Member, c.Instance, c.Epoch}, req.From)
	default:
		code = co.heartbeatModern(kind, c, req.From, body)
	}
	if code == protocol.GroupIDNotFound && kind == protocol.GroupConsumer && c.Epoch == joinEpoch {
		if g := co.groupNamed(c.Group); g.kind == protocol.GroupClassic {
			why = co.upgradeRefusal(g)
		}
	}
	co.k.Reply(req, code, body).Reason = why
}

// checkHeartbeat validates the fields of a heartbeat to a consumer or share group, without looking at the group's
// state. It returns an error code with Kafka's message, if Kafka has one.
func (co *Coordinator) checkHeartbeat(c *protocol.ConsumerGroupHeartbeat, kind protocol.GroupKind) (protocol.Code, string) {
	long := max(len(c.Group), len(c.Member), len(c.Instance), len(c.Rack), len(c.ClientID), len(c.Host), len(c.Regex))
	for _, topic := range c.Topics {
		long = max(long, len(topic))
	}
	joins, isShare := c.Epoch == joinEpoch, kind == protocol.GroupShare
	switch {
	case long > maxName, isShare && c.Member == "":
		return protocol.InvalidRequest, ""
	case !joins && c.Member == "":
		return protocol.InvalidRequest, "MemberId can't be empty."
	case c.Group == "":
		return protocol.InvalidRequest, "GroupId can't be empty."
	case isRefusedID(c.Group):
		return protocol.InvalidGroupID, ""
	case c.Epoch < leaveStaticEpoch, isShare && c.Epoch == leaveStaticEpoch:
		return protocol.InvalidRequest, "MemberEpoch is invalid."
	case c.Epoch == leaveStaticEpoch && c.Instance == "":
		return protocol.InvalidRequest, "InstanceId can't be null."
	case joins && isShare && len(c.Topics) == 0:
		return protocol.InvalidRequest, "SubscribedTopicNames must be set in first request."
	case joins && !isShare && c.RebalanceTimeoutMs < 0:
		return protocol.InvalidRequest, "RebalanceTimeoutMs must be provided in first request."
	case joins && len(c.Owned) > 0:
		return protocol.InvalidRequest, "TopicPartitions must be empty when (re-)joining."
	case joins && !c.Subscribed && !c.Matching:
		return protocol.InvalidRequest, "Either SubscribedTopicNames or SubscribedTopicRegex must be non-null when (re-)joining."
	case c.Assignor != "" && !slices.Contains(assignor.ServerNames[:], c.Assignor):
		return protocol.UnsupportedAssignor, "ServerAssignor " + c.Assignor + " is not supported. Supported assignors: " + strings.Join(assignor.ServerNames[:], ", ") + "."
	case c.Regex != "" && co.compileRegex(c.Regex) == nil:
		return protocol.InvalidRegularExpression, ""
	}
	return protocol.None, ""
}

func (co *Coordinator) heartbeatModern(kind protocol.GroupKind, c *protocol.ConsumerGroupHeartbeat, from protocol.Session, body *protocol.ConsumerGroupHeartbeatReply) protocol.Code {
	g := co.groupNamed(c.Group)
	if code := co.canServe(g, kind, c.Epoch == joinEpoch); code != protocol.None {
		return code
	}
	if co.isFullFor(g, kind, c.Member, c.Instance) {
		return protocol.GroupMaxSizeReached
	}
	m, code := g.findSender(sender{c.Member, c.Instance, c.Epoch}, func(m *member) bool {
		return kind == protocol.GroupShare || c.Owns && len(filterPartitions(partitionsOf(c.Owned), m.assigned, false)) == 0
	})
	if code == protocol.FencedMemberEpoch {
		co.emitGroup(protocol.KindMemberFenced, from, g, m.id, c.Epoch, 0, nil)
	}
	if code != protocol.None {
		return code
	}
	co.writer.begin()
	g = co.groupOfKind(g, kind, from, c.Group)
	if body.Member == "" {
		body.Member = co.k.Random.UUID()
	}
	m = co.memberFor(g, m, body.Member, c.Instance, from)
	assignorWas := "" // the group's assignor before this request, set only if the member changes its preference
	if c.Assignor != "" && c.Assignor != m.assignor {
		assignorWas = g.serverAssignor()
	}
	cause := protocol.CauseMetadata
	if c.Epoch == joinEpoch {
		cause = protocol.CauseMemberJoined
	}
	topics := m.topics
	changed := co.updateModern(g, m, c, from)
	// A regular expression that is not matched yet adds no topics. It bumps the epoch in refreshPatterns.
	bump := changed && (m.regex == "" || g.pattern(m.regex) != nil || !slices.Equal(topics, m.topics) || co.compareTopics(g))
	if !bump && assignorWas != "" && g.serverAssignor() != assignorWas { // a new majority assignor bumps the epoch since Kafka 4.4 (KAFKA-20434)
		bump, cause = true, protocol.CauseAssignor
	}
	had := m.assigned
	co.advanceGroup(g, m, from, bump, cause)
	var added []PartitionID
	if kind == protocol.GroupShare {
		added = co.initializeShares(g, from)
	}
	co.reconcile(g, m, from, changed, c.Owns, partitionsOf(c.Owned))
	co.refreshPatterns(g, m, from)
	co.flushAndUpdateState(g, from)
	co.startAtZero(g, added)
	heartbeat, session := g.timingSettings()
	co.keepAlive(g, m, int32(co.groupSetting(g.name, session)))

	body.Epoch, body.HeartbeatIntervalMs = m.epoch, int32(co.groupSetting(g.name, heartbeat))
	full := c.Epoch == joinEpoch || (c.Subscribed || c.Matching) && (kind == protocol.GroupShare || c.RebalanceTimeoutMs >= 0 && c.Owns)
	if full || !slices.Equal(had, m.assigned) {
		body.Assigned, body.Assignment = true, ownedTopics(m.assigned)
	}
	return protocol.None
}

// updateModern copies the fields of a heartbeat to the member. It reports whether the member's subscription has
// changed.
func (co *Coordinator) updateModern(g *group, m *member, c *protocol.ConsumerGroupHeartbeat, from protocol.Session) (bump bool) {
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
		co.writeMember(g, m)
	}
	return bump
}
