package group

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// newMemberJoinTimeoutMs is how long a new member's JoinGroup can wait before the member is removed. A new member
// cannot send heartbeats yet, so without this limit a broken connection would go unnoticed (Kafka:
// classicGroupNewMemberJoinTimeoutMs).
const newMemberJoinTimeoutMs = 5 * 60 * 1000

// group is a classic, consumer or share group. Classic groups use the fields for JoinGroup and SyncGroup, and the
// other kinds use groupTarget. All members have the same Go type, because a consumer group can mix members of both
// protocols.
type group struct {
	id         protocol.GroupID
	name       string
	kind       protocol.GroupKind
	log        PartitionID     // the partition that stores the group's records; its leader is the coordinator
	born       protocol.Offset // the group is visible to clients once the log is replicated up to this offset
	state      protocol.GroupState
	previous   protocol.GroupState
	stateSince protocol.Time

	protocolType string // kept when the group becomes empty; "" for a group that only stores offsets
	protocol     string // the assignor that the members agreed on, or ""
	generation   int32  // the generation, or the group epoch of a consumer or share group
	leader       *member
	members      []*member          // the members, in the order in which they joined
	byName       map[string]*member // all members by member id, including pending members
	byInstance   map[string]*member
	votes        []protocolVotes
	offsets      []*topicOffsets // the committed offsets, sorted by topic name
	pending      []pendingOffset // the offsets of open transactions, in log order

	awaitingJoin int // the number of delayed JoinGroup requests
	pendingJoin  int // the number of member ids that were issued but not used yet (KIP-394)
	pendingSync  int // the number of members that have not sent SyncGroup in this generation

	joinEpoch      uint64 // identifies the current join timer; timers with another epoch are stale
	syncEpoch      uint64
	initial        bool // the join timer measures the initial rebalance delay
	newMemberAdded bool // a member joined during the initial delay, so the delay is extended
	delayMs        int64
	remainingMs    int64 // the time by which the initial delay can still be extended

	groupTarget
}

// member is a member of a group. A pending member has received its member id but has not joined with it yet.
type member struct {
	id                 protocol.MemberID
	name               string
	instance           string // group.instance.id of a static member
	clientID           string
	host               string
	session            protocol.Session // the session from which the member joined
	sessionTimeoutMs   int32
	rebalanceTimeoutMs int32
	protocols          []protocol.JoinProtocol
	assignment         []byte
	given              []byte // the assignment from the group leader, until it is stored
	join               call
	sync               call
	pending            bool
	isNew              bool // not in a generation yet; newMemberJoinTimeoutMs replaces the session timeout
	pendingSync        bool
	deadline           protocol.Time // when the session times out; every heartbeat extends it
	timerAt            protocol.Time // when the session timer fires, or -1 for no timer; can be before the deadline
	beatAt             protocol.Time // the time of the last heartbeat in this generation, or 0
	beatsMs            int32         // the longest recent interval between two heartbeats, or 0 if unknown

	memberTarget
}

// call is a JoinGroup or SyncGroup request that can wait for its reply.
type call struct {
	protocol.Request
	delayed bool
	storing bool // a restarted static member waits until its new member id is replicated
	dropped bool // the client has disconnected: the call still counts as waiting, but gets no reply
}

type protocolVotes struct {
	name  string
	count int
}

// GroupID returns the id of the named group, or 0 if the group does not exist.
func (st *Store) GroupID(name string) protocol.GroupID { return st.byName[name] }

func (st *Store) groupNamed(name string) *group {
	if id, ok := st.byName[name]; ok {
		return st.byID[id]
	}
	return nil
}

func (st *Store) groupAt(id protocol.GroupID) *group {
	if int(id) < len(st.byID) {
		return st.byID[id]
	}
	return nil
}

// nameMember generates a member id in Kafka's format: the prefix, a hyphen and a random UUID. The prefix is the
// client id, or the instance id of a static member.
func (co *Coordinator) nameMember(prefix string) (protocol.MemberID, string) {
	name := prefix + "-" + co.k.Random.UUID()
	return co.numberMember(name), name
}

// maxName is the best length of a string in Kafka's protocol, in bytes.
const maxName = 1<<15 - 1

// groupError returns the error code with which the coordinator rejects a request for a group, or None. In a
// cluster of one broker that is always up, only an invalid group id is rejected.
func groupError(r *protocol.Request, group string) protocol.Code {
	if group == "" || isRefusedID(group) {
		return protocol.InvalidGroupID
	}
	return r.Unserved
}

// isRefusedID reports whether no group can have an id. Kafka accepts an id that begins like a phrase. Here such an id
// would pass for Partita's own words in every sentence about its group.
func isRefusedID(group string) bool { return len(group) > maxName || texts.IsPhrase(group) }

// member returns the member with the given member id, or nil if the id is unknown or pending.
func (g *group) member(name string) *member {
	if m := g.byName[name]; m != nil && !m.pending {
		return m
	}
	return nil
}

// findMember returns the member that a request names. It returns UnknownMemberID for an unknown instance id or
// member id, and FencedInstanceID if the instance id belongs to another member id.
func (g *group) findMember(name, instance string) (*member, protocol.Code) {
	if instance != "" {
		m := g.byInstance[instance]
		if m == nil {
			return nil, protocol.UnknownMemberID
		}
		if m.name != name {
			return nil, protocol.FencedInstanceID
		}
	}
	if m := g.member(name); m != nil {
		return m, protocol.None
	}
	return nil, protocol.UnknownMemberID
}

func (g *group) transition(to protocol.GroupState, now protocol.Time) {
	g.previous, g.state, g.stateSince = g.state, to, now
}

func (g *group) canRebalance() bool {
	return g.state == protocol.GroupStable || g.state == protocol.GroupCompletingRebalance || g.state == protocol.GroupEmpty
}

func (g *group) allJoined() bool {
	return len(g.members) == g.awaitingJoin && g.pendingJoin == 0
}

// rebalanceTimeoutMs returns the largest rebalance timeout of all members.
func (g *group) rebalanceTimeoutMs() int64 {
	ms := int32(0)
	for _, m := range g.members {
		ms = max(ms, m.rebalanceTimeoutMs)
	}
	return int64(ms)
}

// remove removes a member or a pending member from the group.
func (g *group) remove(m *member) {
	g.unlink(m)
	if i := slices.Index(g.members, m); i >= 0 {
		g.members = lists.RemoveAt(g.members, i)
	}
	g.replaceLeader()
}

// removeAll removes all members for which the callback returns true, in one pass.
func (g *group) removeAll(gone func(*member) bool) {
	g.members = lists.RemoveFunc(g.members, func(m *member) bool {
		if !gone(m) {
			return false
		}
		g.unlink(m)
		return true
	})
	g.replaceLeader()
}

func (g *group) unlink(m *member) {
	delete(g.byName, m.name)
	if m.pending {
		g.pendingJoin--
		return
	}
	if m.instance != "" {
		delete(g.byInstance, m.instance)
	}
	if m.join.delayed {
		g.awaitingJoin--
	}
	g.clearPendingSync(m)
	g.vote(m, -1)
	if m.modern {
		g.moderns--
	}
	g.release(m)
	if g.leader == m {
		g.leader = nil
	}
}

// replaceLeader makes the oldest member the leader of a classic group that has no leader.
func (g *group) replaceLeader() {
	if g.leader == nil && len(g.members) > 0 && g.kind == protocol.GroupClassic {
		g.leader = g.members[0]
	}
}

// clearPendingSync stops waiting for a member's SyncGroup, because the request has arrived or the member has left.
func (g *group) clearPendingSync(m *member) {
	if m.pendingSync {
		m.pendingSync = false
		g.pendingSync--
	}
}

// vote updates how many members offer each assignor. Pass 1 to add the assignors of m, and -1 to remove them.
func (g *group) vote(m *member, by int) {
	for i := range m.protocols {
		name := m.protocols[i].Name
		if offers(m.protocols[:i], name) {
			continue // count an assignor only once if the member lists it twice
		}
		v := lists.Index(len(g.votes), func(i int) bool { return g.votes[i].name == name })
		if v < 0 {
			v = len(g.votes)
			g.votes = append(g.votes, protocolVotes{name: name})
		}
		if g.votes[v].count += by; g.votes[v].count == 0 {
			g.votes = lists.RemoveAt(g.votes, v)
		}
	}
}

func offers(protocols []protocol.JoinProtocol, name string) bool {
	return lists.Any(len(protocols), func(i int) bool { return protocols[i].Name == name })
}

// allOffer reports whether every member of the classic protocol offers the assignor.
func (g *group) allOffer(name string) bool {
	n := len(g.members) - g.moderns
	for i := range g.votes {
		if g.votes[i].name == name {
			return g.votes[i].count == n
		}
	}
	return n == 0
}

// supports reports whether the group can accept a member with this protocol type and these assignors.
func (g *group) supports(protocolType string, protocols []protocol.JoinProtocol) bool {
	if g.state == protocol.GroupEmpty {
		return protocolType != "" && len(protocols) > 0
	}
	return protocolType == g.protocolType &&
		lists.Any(len(protocols), func(i int) bool { return g.allOffer(protocols[i].Name) })
}

// selectProtocol elects the group's assignor. Each member votes for the first assignor in its list that all
// members offer. In a tie, the assignor that was offered first wins.
func (g *group) selectProtocol() string {
	counts := make([]int, len(g.votes))
	for _, m := range g.members {
		for i := range m.protocols {
			if name := m.protocols[i].Name; g.allOffer(name) {
				v := lists.Index(len(g.votes), func(i int) bool { return g.votes[i].name == name })
				counts[v]++
				break
			}
		}
	}
	best := 0
	for i := range counts {
		if counts[i] > counts[best] {
			best = i
		}
	}
	return g.votes[best].name
}

// answer replies to c if c is delayed, and clears c. It reports whether c was delayed.
func (co *Coordinator) answer(c *call, code protocol.Code, body protocol.Body) bool {
	was := *c
	*c = call{}
	if was.delayed && !was.dropped {
		co.k.Reply(was.Request, code, body)
	}
	return was.delayed
}

func (co *Coordinator) answerJoin(g *group, m *member, code protocol.Code, body *protocol.JoinGroupReply) {
	if co.answer(&m.join, code, body) {
		g.awaitingJoin--
	}
}

// release removes a member's ownership of its assigned partitions and of the partitions that it is revoking.
//
//go:noinline
func (g *group) release(m *member) {
	for _, x := range m.assigned {
		delete(g.owner, x)
	}
	for _, x := range m.revoking {
		delete(g.owner, x)
	}
}

func (co *Coordinator) makeGroup(from protocol.Session, name string) *group {
	log := co.PartitionFor(name)
	g := &group{
		id:         protocol.GroupID(len(co.byID)),
		name:       name,
		log:        log,
		previous:   protocol.GroupDead,
		stateSince: co.k.Wall(),
		byName:     map[string]*member{},
		byInstance: map[string]*member{},
	}
	g.born = co.cluster.Partition(log).End + 1
	co.byID = append(co.byID, g)
	co.byName[name] = g.id
	co.emit(protocol.Event{Kind: protocol.KindGroupCreated, Session: from, Group: g.id, Bytes: []byte(name)})
	return g
}
