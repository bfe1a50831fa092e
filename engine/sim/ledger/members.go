package ledger

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// memberName holds the display name of a group member.
type memberName struct {
	id        protocol.MemberID
	group     protocol.GroupID
	name      string
	consumer  *Consumer        // nil for an external client
	session   protocol.Session // session of the process that joined
	joined    bool             // false while the member has only received its id
	isInGroup bool             // true from its join until it leaves, or is removed or replaced
	sessionMs int32            // session.timeout.ms at the member's last assignment
	evictedBy string           // the timeout that ended the membership: PollTimeout, SessionTimeout or empty
}

// uuidLength is the length of "-" and a UUID at the end of a member id.
const uuidLength = 37

// MemberName returns the display name of a member: the name of its consumer, or its client id.
// It returns "somebody" for 0 and for unknown ids.
func (l *Ledger) MemberName(id protocol.MemberID) string {
	if m := l.findMember(id); m != nil {
		return m.name
	}
	return "somebody"
}

// MemberConsumer returns the simulated consumer of a member, or nil for an external client.
func (l *Ledger) MemberConsumer(id protocol.MemberID) *Consumer {
	if m := l.findMember(id); m != nil {
		return m.consumer
	}
	return nil
}

// Outlived reports whether a member's consumer has restarted since the member joined. The coordinator keeps such
// an old member until its session times out.
func (l *Ledger) Outlived(id protocol.MemberID) bool {
	m := l.findMember(id)
	return m != nil && m.consumer != nil && m.session != m.consumer.Session
}

// clientIDOf returns a Kafka member id without its UUID suffix.
func clientIDOf(member string) string {
	if n := len(member) - uuidLength; n > 0 {
		return member[:n]
	}
	return member
}

// namesKept is how many names of former members the ledger keeps, at least. Event sentences may still mention these members.
const namesKept = 500

// findMember returns the name entry of a member, or nil if the member is unknown or its entry was dropped.
func (l *Ledger) findMember(id protocol.MemberID) *memberName {
	i, ok := lists.Search(len(l.members), func(i int) int { return int(l.members[i].id) - int(id) })
	if !ok {
		return nil
	}
	return &l.members[i]
}

// forgetMembers drops the names of former members. It keeps the newest entries; namesKept says how many.
func (l *Ledger) forgetMembers() {
	last := len(l.members) - namesKept
	kept := l.members[:0:0]
	for i := range l.members {
		if m := &l.members[i]; i >= last || l.engine.MemberName(m.id) != "" {
			kept = append(kept, *m)
		}
	}
	l.members, l.maxMembers = kept, 2*len(kept)+namesKept
}

func (l *Ledger) nameMember(ev *protocol.Event) {
	m := l.findMember(ev.Member)
	if m == nil {
		if len(l.members) > max(l.maxMembers, 2*namesKept) {
			l.forgetMembers()
		}
		i, _ := lists.Search(len(l.members), func(i int) int { return int(l.members[i].id) - int(ev.Member) })
		l.members = lists.InsertAt(l.members, i, memberName{id: ev.Member, group: ev.Group})
		m = &l.members[i]
	}
	i := lists.Index(len(l.Consumers), func(i int) bool { return l.Consumers[i].Session == ev.Session })
	if i >= 0 && !l.Consumers[i].Process.HasEnded() {
		m.name, m.consumer, m.session = l.Consumers[i].Name, l.Consumers[i], ev.Session
	} else if m.session = max(m.session, ev.Session); m.name == "" || kindOf(m.session) == rebalance.Client && !m.isInGroup {
		m.name = l.externalName(ev)
	}
	if l.joiningTab.name != "" && ev.Session == l.joiningTab.id {
		m.name = l.joiningTab.name
	}
	if m.consumer != nil {
		m.consumer.Member = ev.Member
	}
	if old := l.findMember(protocol.MemberID(ev.Aux)); old != nil && ev.Kind == protocol.KindMemberReplaced {
		old.isInGroup = false
	}
	if ev.Kind != protocol.KindMemberIDGiven {
		m.joined, m.isInGroup = true, true
	}
}

// externalName returns the display name for the new member of an external client. The name is safe to show.
func (l *Ledger) externalName(ev *protocol.Event) string {
	isClient := kindOf(ev.Session) == rebalance.Client
	if old := l.findMember(protocol.MemberID(ev.Aux)); isClient && ev.Kind == protocol.KindMemberReplaced && old != nil && kindOf(old.session) == rebalance.Client {
		return old.name // a static member has restarted
	}
	id := string(ev.Bytes)
	if id == "" {
		id = l.engine.MemberName(ev.Member)
	}
	name := clientIDOf(id)
	// Only the classic protocol begins a member id with the client id.
	if clientID := l.engine.ClientID(ev.Session); name == id && clientID != "" {
		name = clientID
	}
	if !isClient {
		return texts.ClientName(name) // The room has made the names of tabs unique.
	}
	return l.freeName(texts.ClientName(name), ev.Group)
}

// freeName adds a number to the name of a real client if the name is taken. Real clients often share one client id, and
// those of different groups can keep it. The name of a tab or a simulated consumer stays taken, because they can return.
func (l *Ledger) freeName(name string, group protocol.GroupID) string {
	taken := map[string]bool{}
	for i := range l.members {
		m := &l.members[i]
		if strings.HasPrefix(m.name, name) && (kindOf(m.session) != rebalance.Client || m.group == group && m.isInGroup) {
			taken[m.name] = true
		}
	}
	free := name
	for n := 2; taken[free]; n++ {
		free = name + " " + strconv.Itoa(n)
	}
	return free
}

// ClientNames returns the display names of the real clients that are members of a group.
func (l *Ledger) ClientNames() (names []string) {
	for i := range l.members {
		if m := &l.members[i]; kindOf(m.session) == rebalance.Client && m.isInGroup {
			names = append(names, m.name)
		}
	}
	return names
}

// joiningTabName returns the name of the tab that asks to join with a request, or "". The room writes the name into the
// request, so a saved run has it too.
func joiningTabName(from protocol.Session, cmd protocol.Command) string {
	if kindOf(from) != rebalance.Tab {
		return ""
	}
	switch cmd := cmd.(type) {
	case *protocol.JoinGroup:
		return cmd.ClientID
	case *protocol.ConsumerGroupHeartbeat:
		return cmd.ClientID
	case *protocol.ShareGroupHeartbeat:
		return cmd.ClientID
	}
	return ""
}

// SessionTimeout returns a member's session.timeout.ms at its last assignment. ok is false for an unknown member.
func (l *Ledger) SessionTimeout(id protocol.MemberID) (ms protocol.Time, ok bool) {
	if m := l.findMember(id); m != nil {
		return protocol.Time(m.sessionMs), true
	}
	return 0, false
}

// Assigned parses the assignment that a group leader sent for a member, and returns the partitions in it that
// exist. Kafka stores whatever bytes the leader sends, so the bytes may name missing partitions or belong to
// another protocol. Assigned returns nil if it cannot parse them.
func (l *Ledger) Assigned(bytes []byte) (list []assignor.TopicPartitions) {
	a, err := assignor.ParseAssignment(bytes)
	if err != nil {
		return nil
	}
	list = a.Partitions[:0]
	for _, given := range a.Partitions {
		t, there := l.engine.Topic(given.Topic)
		parts := lists.RemoveFunc(given.Partitions, func(p int32) bool { return p < 0 || p >= t.Partitions })
		if !there || len(parts) == 0 {
			continue
		}
		at := lists.Index(len(list), func(i int) bool { return list[i].Topic == given.Topic })
		if at < 0 {
			at, list = len(list), append(list, assignor.TopicPartitions{Topic: given.Topic})
		}
		all := append(list[at].Partitions, parts...)
		if len(all) > int(t.Partitions) { // more entries than partitions: remove the duplicates
			lists.Sort(all)
			all = slices.Compact(all)
		}
		list[at].Partitions = all
	}
	return list
}

// The rest of this file finds the cause when a group processes records twice because a running member lost its partitions.
// Such a member cannot commit, but it goes on with the records of its last poll.

// PollTimeout and SessionTimeout are the values of Violation.Setting when a running member lost its partitions.
const (
	PollTimeout    = "max.poll.interval.ms"
	SessionTimeout = "session.timeout.ms"
)

// notePollTimeout records that max.poll.interval.ms has expired for a simulated consumer. If expired is false, it
// records that the consumer has joined its group again.
func (l *Ledger) notePollTimeout(c *Consumer, expired bool) {
	if m := l.findMember(c.Member); m != nil {
		if m.evictedBy = ""; expired {
			m.evictedBy = PollTimeout
		}
	}
}

// noteMemberGone records which timeout, if any, ended a membership. c is nil for an external client.
func (l *Ledger) noteMemberGone(ev *protocol.Event, c *Consumer) {
	m := l.findMember(ev.Member)
	if m == nil {
		return
	}
	m.isInGroup = false
	switch removal := protocol.Removal(ev.Aux); {
	case m.evictedBy != "":
	case ev.Kind == protocol.KindMemberRemoved && removal == protocol.RemovedSessionTimeout:
		m.evictedBy = SessionTimeout
	case ev.Kind == protocol.KindMemberRemoved && removal == protocol.RemovedRebalanceTimeout,
		// This is recorded for every external member that leaves. It matters only if a tab still processes records
		// afterwards, and then the tab has left because of max.poll.interval.ms.
		ev.Kind == protocol.KindMemberLeft && c == nil:
		m.evictedBy = PollTimeout
	}
	if c == nil || c.group == nil || c.Member != ev.Member {
		return
	}
	running := m.evictedBy != "" && c.Process.IsRunning() && !l.Outlived(ev.Member)
	for _, parts := range c.group.topics {
		for p := range parts {
			switch a := &parts[p]; {
			case a.owner == c && running:
				a.ensureAnomalies().eviction = eviction{c.Name, m.evictedBy, a.polled}
			case a.owner == c && a.anomalies != nil:
				a.anomalies.eviction = eviction{}
			}
		}
	}
}

// EvictedBy returns which timeout removed the named consumer from its group. It returns "" if the consumer has
// joined again, or left the group for another reason.
func (l *Ledger) EvictedBy(name string) string {
	for i := len(l.members) - 1; i >= 0; i-- {
		// Skip a new member that has only received its id. It has no assignment yet, so its process still works on
		// the old member's records.
		if m := &l.members[i]; m.name == name && m.joined {
			return m.evictedBy
		}
	}
	return ""
}

// blameRepeat sets the cause of the duplicates that begin at b.Offset. On entry, b.Setting must hold the
// consumer's commit policy. That policy remains the cause if nothing else explains the duplicates.
func (l *Ledger) blameRepeat(a *account, b *Violation) {
	if a.back != "" {
		b.Setting = a.back
		return
	}
	if b.Setting == ShareLimit || b.Setting == ByHand {
		return
	}
	if setting := l.EvictedBy(b.Client); setting != "" {
		b.Setting, b.EvictedMember, b.ByEvictedMember = setting, b.Client, true
	} else if m := a.anomalies; m != nil && b.Offset < m.eviction.end {
		b.Setting, b.EvictedMember = m.eviction.setting, m.eviction.name
	}
}
