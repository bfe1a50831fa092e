package sim

import (
	"strconv"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// memberName holds the display name of a group member.
type memberName struct {
	id        protocol.MemberID
	name      string
	consumer  *Consumer        // nil for an external client
	session   protocol.Session // session of the process that joined
	joined    bool             // false while the member has only received its id
	sessionMs int32            // session.timeout.ms at the member's last assignment
	evictedBy string           // the timeout that ended the membership: PollTimeout, SessionTimeout or empty
}

// uuidLength is the length of "-" and a UUID at the end of a member id.
const uuidLength = 37

// MemberName returns the display name of a member: the name of its consumer, or its client id.
// It returns "somebody" for 0 and for unknown ids.
func (w *World) MemberName(id protocol.MemberID) string {
	if m := w.findMember(id); m != nil {
		return m.name
	}
	return "somebody"
}

// MemberConsumer returns the simulated consumer of a member, or nil for an external client.
func (w *World) MemberConsumer(id protocol.MemberID) *Consumer {
	if m := w.findMember(id); m != nil {
		return m.consumer
	}
	return nil
}

// Outlived reports whether a member's consumer has restarted since the member joined. The coordinator keeps such
// an old member until its session times out.
func (w *World) Outlived(id protocol.MemberID) bool {
	m := w.findMember(id)
	return m != nil && m.consumer != nil && m.session != m.consumer.link.session
}

// ClientName returns the name of the simulated client of a session, or "a client".
func (w *World) ClientName(s protocol.Session) string {
	if l := w.linkOf(s); l != nil && l.consumer != nil {
		return l.consumer.Name
	} else if l != nil && l.producer != nil {
		return l.producer.Name
	}
	return "a client"
}

// linkOf returns the link of a session, or nil if the session is closed or external.
func (w *World) linkOf(s protocol.Session) *link {
	if i := int(s) - int(firstSession); i >= 0 && i < len(w.links) {
		return w.links[i]
	}
	return nil
}

// GroupName returns the name of a group, even after the group was deleted.
func (w *World) GroupName(id protocol.GroupID) string {
	if l := w.ledgerAt(id); l != nil {
		return l.group
	}
	return ""
}

// PersonName returns a Kafka member id without its UUID suffix.
func PersonName(member string) string {
	if n := len(member) - uuidLength; n > 0 {
		return member[:n]
	}
	return member
}

// namesKept is how many names of former members the world keeps, at least. Event sentences may still mention these
// members.
const namesKept = 500

// findMember returns the name entry of a member, or nil if the member is unknown or its entry was dropped.
func (w *World) findMember(id protocol.MemberID) *memberName {
	i, ok := lists.Search(len(w.members), func(i int) int { return int(w.members[i].id) - int(id) })
	if !ok {
		return nil
	}
	return &w.members[i]
}

// forgetMembers drops the names of former members. It keeps the newest entries; namesKept says how many.
func (w *World) forgetMembers() {
	last := len(w.members) - namesKept
	kept := w.members[:0:0]
	for i := range w.members {
		if m := &w.members[i]; i >= last || w.engine.MemberName(m.id) != "" {
			kept = append(kept, *m)
		}
	}
	w.members, w.maxMembers = kept, 2*len(kept)+namesKept
}

func (w *World) nameMember(ev *protocol.Event) {
	m := w.findMember(ev.Member)
	if m == nil {
		if len(w.members) > max(w.maxMembers, 2*namesKept) {
			w.forgetMembers()
		}
		i, _ := lists.Search(len(w.members), func(i int) int { return int(w.members[i].id) - int(ev.Member) })
		w.members = lists.InsertAt(w.members, i, memberName{id: ev.Member})
		m = &w.members[i]
	}
	if l := w.linkOf(ev.Session); l != nil && l.consumer != nil {
		m.name, m.consumer, m.session = l.consumer.Name, l.consumer, ev.Session
	} else if m.session = max(m.session, ev.Session); m.name == "" {
		id := string(ev.Bytes)
		if id == "" {
			id = w.engine.MemberName(ev.Member)
		}
		name := PersonName(id)
		// Only the classic protocol begins a member id with the client id.
		if clientID := w.engine.ClientID(ev.Session); name == id && clientID != "" {
			name = clientID
		}
		m.name = texts.ClientName(name)
	}
	if w.joiningTab.name != "" && ev.Session == w.joiningTab.id {
		m.name = w.joiningTab.name
	}
	if m.consumer != nil {
		m.consumer.member = ev.Member
	}
}

func (w *World) ledgerAt(id protocol.GroupID) *ledger {
	if int(id) < len(w.ledgers) {
		return w.ledgers[id]
	}
	return nil
}

func partitionName(topic string, p protocol.Partition) string {
	return protocol.TopicPartition{Topic: topic, Partition: p}.String()
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }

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
