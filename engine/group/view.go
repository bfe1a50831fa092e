package group

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// View describes the current state of a group.
type View struct {
	ID           protocol.GroupID
	Name         string
	Kind         protocol.GroupKind
	State        protocol.GroupState
	ProtocolType string            // "consumer" for consumers, empty if the group only stores offsets
	Protocol     string            // the assignor; empty in a classic group until the members have agreed on one
	Generation   int32             // the generation, or the group epoch of a consumer or share group
	Leader       protocol.MemberID // the group leader, 0 for none
	MemberCount  int

	AssignmentEpoch int32 // the epoch of the target assignment in a consumer or share group
	InInitialDelay  bool  // the coordinator waits for group.initial.rebalance.delay.ms
}

// MemberView describes the current state of a group member.
type MemberView struct {
	ID                 protocol.MemberID
	Name               string
	Instance           string // group.instance.id, empty for a dynamic member
	ClientID           string
	Host               string
	Rack               string           // client.rack, empty for none
	Session            protocol.Session // the session from which the member joined
	Assignment         []byte           // the encoded assignment; callers must not modify it
	SessionTimeoutMs   int32            // the member's own value, or the group's setting if Modern is true
	RebalanceTimeoutMs int32
	HeartbeatMs        int32         // the longest recent interval between heartbeats, or 0 if not known yet
	Deadline           protocol.Time // when the session times out if no heartbeat arrives
	AwaitingJoin       bool          // the member waits for a JoinGroup reply
	AwaitingSync       bool          // the member waits for a SyncGroup reply

	// The following fields are not set in classic groups.
	Modern   bool                  // the member does not use the classic protocol
	Epoch    int32                 // the member epoch; -2 for a static member that has left temporarily
	Previous int32                 // the previous member epoch
	Target   []protocol.OwnedTopic // the member's partitions in the target assignment
	Revoking []protocol.OwnedTopic // the partitions that the member must revoke before it gets new ones
}

// Groups calls visit for every group, in the order of creation, until visit returns false.
func (st *Store) Groups(visit func(View) bool) {
	for _, g := range st.byID {
		if g != nil && !visit(g.view()) {
			return
		}
	}
}

// Group returns the named group, or false if it does not exist.
func (st *Store) Group(name string) (View, bool) {
	if g := st.groupNamed(name); g != nil {
		return g.view(), true
	}
	return View{}, false
}

// assignor returns the assignor that the members of a classic group agreed on, or the server-side assignor of
// other groups.
func (g *group) assignor() string {
	switch g.kind {
	case protocol.GroupConsumer:
		return g.serverAssignor()
	case protocol.GroupShare:
		return simpleAssignor
	}
	return g.protocol
}

func (g *group) view() View {
	v := View{ID: g.id, Name: g.name, State: g.state, ProtocolType: g.protocolType,
		Protocol: g.assignor(), Generation: g.generation, MemberCount: len(g.members),
		Kind: g.kind, AssignmentEpoch: g.assignmentEpoch, InInitialDelay: g.initial && g.state == protocol.GroupPreparingRebalance}
	if g.leader != nil {
		v.Leader = g.leader.id
	}
	return v
}

// memberTiming returns a member's session timeout and heartbeat interval. In the new protocols, the group's
// settings define both values.
func (st *Store) memberTiming(g *group, m *member) (sessionMs, heartbeatMs int32) {
	if !m.modern {
		return m.sessionTimeoutMs, m.beatsMs
	}
	heartbeat, session := g.timingSettings()
	return int32(st.groupSetting(g.name, session)), int32(st.groupSetting(g.name, heartbeat))
}

// SessionTimeoutMs returns the session timeout of a group's member, or 0 if the member does not exist.
func (st *Store) SessionTimeoutMs(group protocol.GroupID, id protocol.MemberID) (ms int32) {
	if g := st.groupAt(group); g != nil {
		if m := g.member(st.MemberName(id)); m != nil {
			ms, _ = st.memberTiming(g, m)
		}
	}
	return ms
}

// Members appends the members of a group to dst, in the order in which they joined.
func (st *Store) Members(id protocol.GroupID, dst []MemberView) []MemberView {
	if g := st.groupAt(id); g != nil {
		for _, m := range g.members {
			dst = append(dst, st.memberView(g, m))
		}
	}
	return dst
}

// Member returns one member of a group. The view is zero if the group has no such member.
func (st *Store) Member(group protocol.GroupID, id protocol.MemberID) MemberView {
	if g := st.groupAt(group); g != nil {
		if m := g.member(st.MemberName(id)); m != nil {
			return st.memberView(g, m)
		}
	}
	return MemberView{}
}

func (st *Store) memberView(g *group, m *member) MemberView {
	timeout, beats := st.memberTiming(g, m)
	return MemberView{ID: m.id, Name: m.name, Instance: m.instance, ClientID: m.clientID,
		Host: m.host, Rack: m.rack, Session: m.session, Assignment: m.assignment, SessionTimeoutMs: timeout,
		RebalanceTimeoutMs: m.rebalanceTimeoutMs, HeartbeatMs: beats, Deadline: m.deadline,
		AwaitingJoin: m.join.delayed, AwaitingSync: m.sync.delayed,
		Modern: m.modern, Epoch: m.epoch, Previous: m.previousEpoch, Target: ownedTopics(m.target), Revoking: ownedTopics(m.revoking)}
}

// Subscriptions returns the members of a classic group as its group leader sees them in the JoinGroup reply.
// Callers must not modify their Metadata.
func (st *Store) Subscriptions(id protocol.GroupID) (list []protocol.JoinMember) {
	if g := st.groupAt(id); g != nil {
		for _, m := range g.members {
			list = append(list, protocol.JoinMember{Member: m.name, Instance: m.instance, Metadata: m.metadata(g.protocol)})
		}
	}
	return list
}

// Subscription returns the metadata of the first protocol in a classic member's newest JoinGroup, or nil. Callers must
// not modify it.
func (st *Store) Subscription(group protocol.GroupID, id protocol.MemberID) []byte {
	if g := st.groupAt(group); g != nil {
		if m := g.member(st.MemberName(id)); m != nil && len(m.protocols) > 0 {
			return m.protocols[0].Metadata
		}
	}
	return nil
}

// Assignors returns the names of the assignors that a classic member offers, in its order of preference.
func (st *Store) Assignors(group protocol.GroupID, member string) (names []string) {
	if g := st.groupAt(group); g != nil && g.member(member) != nil {
		for _, p := range g.member(member).protocols {
			names = append(names, p.Name)
		}
	}
	return names
}

// SubscribedTopics returns the topics that a member names in its subscription. Callers must not modify the list.
func (st *Store) SubscribedTopics(group protocol.GroupID, member string) []string {
	g := st.groupAt(group)
	if g == nil || g.member(member) == nil {
		return nil
	}
	m := g.member(member)
	if g.kind != protocol.GroupClassic || g.protocolType != "consumer" {
		return m.topics
	}
	s, _ := assignor.ParseSubscription(m.metadata(g.protocol)) // no broker validates a subscription, so it can be empty
	return s.Topics
}

// MemberIDsOf returns the members that a request could act for. The first result is the member with the given
// member id. The second is the member with the given group.instance.id. Each result is a member id, or "" if no
// such member exists.
func (st *Store) MemberIDsOf(group, member, instance string) (named, static string) {
	g := st.groupNamed(group)
	if g == nil {
		return "", ""
	}
	if m := g.byName[member]; m != nil {
		named = m.name
	}
	if m := g.byInstance[instance]; m != nil {
		static = m.name
	}
	return named, static
}

// Committed returns the last replicated offset that a group has committed for a partition, or false if the
// group has no commit.
func (st *Store) Committed(id protocol.GroupID, topic string, p protocol.Partition) (protocol.FetchedOffset, bool) {
	g := st.groupAt(id)
	if g != nil && g.kind == protocol.GroupShare {
		for _, o := range st.Offsets(id, nil) {
			if o.Topic == topic && o.Partition == p {
				return o, true
			}
		}
	}
	f := g.fetchedOffset(topic, p, false)
	return f, f.Offset >= 0
}

// Offsets appends all committed offsets of a group to dst, sorted by topic and partition. For a share group it
// appends the start offsets: all records before a start offset are finished (KIP-932).
func (st *Store) Offsets(id protocol.GroupID, dst []protocol.FetchedOffset) []protocol.FetchedOffset {
	g := st.groupAt(id)
	switch {
	case g == nil:
	case g.kind == protocol.GroupShare:
		for _, sp := range g.shares {
			if name := st.topicName(sp.at.Topic()); name != "" {
				dst = append(dst, protocol.FetchedOffset{Topic: name, Partition: sp.at.Index(), Offset: sp.start, LeaderEpoch: sp.leaderEpoch})
			}
		}
	default: // omit negative offsets, which consumers treat as no commit; see Committed
		dst = lists.RemoveFunc(g.appendOffsets(dst, false), func(f protocol.FetchedOffset) bool { return f.Offset < 0 })
	}
	return dst
}

// SharePartitionView describes a share group's state for one partition.
type SharePartitionView struct {
	Topic     protocol.TopicID
	Partition protocol.Partition
	Start     protocol.Offset // share-partition start offset; all earlier records are finished
	End       protocol.Offset // share-partition end offset; no record from here on was delivered yet
	Runs      []ShareRun
}

// ShareRun is a range of consecutive in-flight records with the same state.
type ShareRun struct {
	First, End protocol.Offset
	State      ShareState
	Deliveries int16
	Member     protocol.MemberID // the member that has acquired the records; 0 for none
	Due        protocol.Time     // when the member's lock on the records expires
}

// SharePartitions appends to dst the share-partitions of a group, ordered by topic and partition. A partition
// appears after its first fetch, or after its offset was set.
func (st *Store) SharePartitions(id protocol.GroupID, dst []SharePartitionView) []SharePartitionView {
	g := st.groupAt(id)
	if g == nil {
		return dst
	}
	for _, sp := range g.shares {
		v := SharePartitionView{Topic: sp.at.Topic(), Partition: sp.at.Index(), Start: sp.start, End: sp.end()}
		sp.eachRun(sp.start, sp.end(), sameShare, func(first, end protocol.Offset, r *shareRecord) {
			v.Runs = append(v.Runs, ShareRun{first, end, r.state, r.deliveries, r.member, r.due})
		})
		dst = append(dst, v)
	}
	return dst
}
