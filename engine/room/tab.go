package room

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// A tab can send requests only for the group members that it created itself. In Kafka, any client with read access
// to a group can send requests for all its members. That assumes that clients trust each other, which is not true
// in a class.

// MinKeyLength and MaxKeyLength are the minimum and maximum length of a tab's key, in bytes. The key identifies the tab
// after a reconnect.
const (
	MinKeyLength = 16
	MaxKeyLength = 64
)

// maxMemberships is the maximum number of memberships that the room stores for a tab; the room keeps the newest. A
// tab runs one consumer at a time. Its other members belong to earlier consumers and stay only until they time
// out.
const maxMemberships = 64

// maxAssignmentBytes is the maximum size of the assignment that a tab sends as group leader, in bytes. It is enough
// for a thousand members and all partitions that a room can have.
const maxAssignmentBytes = 256 << 10

// tab is the room's state for a browser tab that is a consumer. It survives reconnects. The tab generates its own
// key and sends it only to the room.
type tab struct {
	key      string // empty: the tab cannot be recognized after a reconnect
	person   string // Guest.Person of the newest session
	members  []membership
	open     []*session // the open sessions, oldest first; more than one only around a reconnect
	closed   []Session  // the closed sessions that are keys of Room.formerTabs
	freeze   freeze
	protocol groupProtocol // what a presenter has chosen for this tab alone; zero: nothing

	group          string          // the group that the tab joined last
	state          rebalance.State // the last reported condition of the consumer's process
	assignment     []byte          // the last SyncGroup reply of the newest member
	progress       []progress
	commitsAtClose bool // true if the tab last reported a running consumer with auto commit
}

// membership is a group member that belongs to a tab. The member has either joined, or has only received its
// member id so far.
type membership struct {
	group    string
	id       protocol.MemberID
	member   string // Kafka's member id
	instance string
	session  Session // the session on which the member joined
	joined   bool
}

// has reports whether a member id belongs to the tab.
func (t *tab) has(member string) bool {
	return lists.Has(t.members, func(m membership) bool { return m.member == member })
}

// tabOf returns the tab with the given key. It creates a new tab if the key is empty or unknown.
func (r *Room) tabOf(key string) *tab {
	for _, t := range r.tabs {
		if key != "" && t.key == key {
			return t
		}
	}
	t := &tab{key: key}
	r.tabs = append(r.tabs, t)
	return t
}

// tabSession returns the open session of a tab, or nil. id can be that open session, or an earlier session on
// which the tab joined a group.
func (r *Room) tabSession(id Session) *session {
	if s := r.session(id); s != nil {
		if s.tab == nil {
			return nil
		}
		return s
	}
	if t := r.formerTabs[id]; t != nil && len(t.open) > 0 && t.joinedOn(id) {
		return t.open[0]
	}
	return nil
}

// joinedOn reports whether one of the tab's members joined on the given session.
func (t *tab) joinedOn(id Session) bool {
	return lists.Has(t.members, func(m membership) bool { return m.session == id })
}

// detachSession removes a closed session from its tab. The room still maps the session to the tab as long as group
// members that joined on this session exist.
func (r *Room) detachSession(s *session) {
	t := s.tab
	t.open = lists.RemoveAt(t.open, lists.Index(len(t.open), func(i int) bool { return t.open[i] == s }))
	r.formerTabs[s.id] = t
	t.closed = lists.RemoveFunc(append(t.closed, s.id), func(id Session) bool {
		if !t.joinedOn(id) {
			delete(r.formerTabs, id)
		}
		return r.formerTabs[id] == nil
	})
	r.noteIfIdle(t)
}

// forgetTabs removes the browser tabs that have no open session, with two exceptions. A tab stays while its consumer
// is still a member of a group. A frozen tab stays for reloadTimeoutMs, because its user may be reloading the page.
func (r *Room) forgetTabs() {
	r.idleTabs = lists.RemoveFunc(r.idleTabs, func(t *tab) bool { return !t.isIdle() })
	var gone []*tab
	r.idleTabs = lists.RemoveFunc(r.idleTabs, func(t *tab) bool {
		if t.key != "" && r.awaitsReload(t) {
			return false
		}
		gone, r.tabs = append(gone, t), lists.RemoveAt(r.tabs, slices.Index(r.tabs, t))
		return true
	})
	for _, t := range gone {
		r.unfreeze(t)
		for _, id := range t.closed {
			delete(r.formerTabs, id)
		}
	}
}

// isIdle reports whether a tab has neither an open session nor a group member.
func (t *tab) isIdle() bool { return len(t.members)+len(t.open) == 0 }

// noteIfIdle lists a tab for forgetTabs if the tab has become idle.
func (r *Room) noteIfIdle(t *tab) {
	if t.isIdle() && !slices.Contains(r.idleTabs, t) {
		r.idleTabs = append(r.idleTabs, t)
	}
}

// addMembership records that a new group member belongs to a tab. The event's session identifies the tab.
func (r *Room) addMembership(ev *protocol.Event) {
	s := r.session(ev.Session)
	if s == nil || s.tab == nil {
		return
	}
	m := membership{group: r.world.Ledger.GroupName(ev.Group), id: ev.Member, member: string(ev.Bytes), session: s.id, joined: ev.Kind != protocol.KindMemberIDGiven}
	if m.joined {
		m.instance = r.world.Engine().Member(ev.Group, ev.Member).Instance
	}
	if !s.tab.has(m.member) {
		s.tab.progress, s.tab.assignment, s.tab.group, s.tab.state = nil, nil, m.group, rebalance.Running
	}
	r.unlinkMember(s.tab, m.id)
	s.tab.members, r.owners[m.id] = append(s.tab.members, m), append(r.owners[m.id], s.tab)
	if len(s.tab.members) > maxMemberships {
		r.unlinkMember(s.tab, s.tab.members[0].id)
	}
}

// unlinkMember removes a member from a tab's list and from Room.owners.
func (r *Room) unlinkMember(t *tab, id protocol.MemberID) {
	t.members = lists.RemoveFunc(t.members, func(m membership) bool { return m.id == id })
	if r.owners[id] = lists.RemoveFunc(r.owners[id], func(owner *tab) bool { return owner == t }); len(r.owners[id]) == 0 {
		delete(r.owners, id)
	}
}

// removeMembership removes a member that has left its group from the tab that owned it.
func (r *Room) removeMembership(id protocol.MemberID) {
	for len(r.owners[id]) > 0 {
		t := r.owners[id][0]
		r.unlinkMember(t, id)
		r.noteIfIdle(t)
	}
	r.forgetTabs()
}

// ActsFor identifies a member on whose behalf a command is sent: by member id, by group.instance.id, or by both.
type ActsFor struct{ Member, Instance string }

// Speaks returns the group and the members for which a tab's command acts. The list is empty if the command names
// no member. The result known is false for commands that tabs never send.
func Speaks(cmd protocol.Command) (group string, list []ActsFor, known bool) {
	switch c := cmd.(type) {
	case *protocol.JoinGroup:
		return c.Group, []ActsFor{{c.Member, c.Instance}}, true
	case *protocol.SyncGroup:
		return c.Group, []ActsFor{{c.Member, c.Instance}}, true
	case *protocol.Heartbeat:
		return c.Group, []ActsFor{{c.Member, c.Instance}}, true
	case *protocol.OffsetCommit:
		return c.Group, []ActsFor{{c.Member, c.Instance}}, true
	case *protocol.OffsetFetch:
		return c.Group, []ActsFor{{c.Member, ""}}, true
	case *protocol.ConsumerGroupHeartbeat:
		return c.Group, []ActsFor{{c.Member, c.Instance}}, true
	case *protocol.ShareGroupHeartbeat:
		return c.Group, []ActsFor{{c.Member, ""}}, true
	case *protocol.ShareFetch:
		return c.Group, []ActsFor{{c.Member, ""}}, true
	case *protocol.ShareAcknowledge:
		return c.Group, []ActsFor{{c.Member, ""}}, true
	case *protocol.LeaveGroup:
		for i := range c.Members {
			list = append(list, ActsFor{c.Members[i].Member, c.Members[i].Instance})
		}
		return c.Group, list, true
	case *protocol.Produce, *protocol.Fetch, *protocol.ListOffsets, *protocol.Metadata, *protocol.FindCoordinator, *protocol.OffsetForLeaderEpoch,
		*protocol.DescribeGroups, *protocol.ConsumerGroupDescribe, *protocol.ShareGroupDescribe:
		return "", nil, true
	}
	return "", nil, false
}

// refusal returns the Kafka error code with which the room refuses a tab's command, or None if the command is
// allowed. A command for another client's member gets UNKNOWN_MEMBER_ID, which makes a consumer join again.
func (r *Room) refusal(t *tab, cmd protocol.Command) protocol.Code {
	group, list, known := Speaks(cmd)
	if !known {
		return protocol.ClusterAuthorizationFailed
	}
	for _, as := range list {
		member, static := r.world.Engine().MemberIDsOf(group, as.Member, as.Instance)
		switch {
		case member != "" && !t.has(member):
			return protocol.UnknownMemberID
		case static != "" && !t.has(static):
			return protocol.FencedInstanceID
		}
	}
	switch c := cmd.(type) {
	case *protocol.SyncGroup: // Kafka accepts any bytes as an assignment, so limit the size here.
		size := 0
		for i := range c.Assignments {
			size += len(c.Assignments[i].Member) + len(c.Assignments[i].Bytes)
		}
		if size > maxAssignmentBytes {
			return protocol.MessageTooLarge
		}
	case *protocol.OffsetCommit: // Kafka would accept this commit from any client while the group is empty.
		if c.Member == "" && c.Instance == "" {
			return protocol.GroupAuthorizationFailed
		}
		return r.commitRefusal(t, c)
	case *protocol.Produce: // Tabs have no producer id, so any id here belongs to another client.
		if h, err := batch.Parse(c.Batch); err == nil && h.ProducerID >= 0 || c.TransactionalID != "" {
			return protocol.ClusterAuthorizationFailed
		}
	}
	return protocol.None
}
