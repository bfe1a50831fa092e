package sim

import (
	"partita/engine/lists"
	"partita/engine/protocol"
)

// memberName is what people call a member of a group.
type memberName struct {
	id       protocol.MemberID
	name     string
	consumer *Consumer        // nil for a client from outside
	session  protocol.Session // of the process that joined
}

// uuidLength is the length of "-" and a UUID at the end of a member id.
const uuidLength = 37

// MemberName is what people call a member: its consumer's name, or the client id that
// its member id begins with. "somebody" for 0 and for ids never given.
func (w *World) MemberName(id protocol.MemberID) string {
	if m := w.named(id); m != nil {
		return m.name
	}
	return "somebody"
}

// MemberConsumer is the simulated consumer behind a member, nil for one from outside.
func (w *World) MemberConsumer(id protocol.MemberID) *Consumer {
	if m := w.named(id); m != nil {
		return m.consumer
	}
	return nil
}

// Outlived reports whether the process that joined as a member has ended, and its consumer runs as
// another one since: the coordinator waits for the old one until its session ends.
func (w *World) Outlived(id protocol.MemberID) bool {
	m := w.named(id)
	return m != nil && m.consumer != nil && m.session != m.consumer.link.session
}

// ClientName is what people call the client of a session.
func (w *World) ClientName(s protocol.Session) string {
	if l := w.linkOf(s); l != nil && l.consumer != nil {
		return l.consumer.Name
	} else if l != nil && l.producer != nil {
		return l.producer.Name
	}
	return "a client"
}

// linkOf is the link of a session, nil when it is closed or not ours.
func (w *World) linkOf(s protocol.Session) *link {
	if i := int(s) - int(firstSession); i >= 0 && i < len(w.links) {
		return w.links[i]
	}
	return nil
}

// GroupName is the name of a group, also after it was deleted.
func (w *World) GroupName(id protocol.GroupID) string {
	if l := w.ledgerAt(id); l != nil {
		return l.group
	}
	return ""
}

// PersonName is what to call the owner of a Kafka member id.
func PersonName(member string) string {
	if n := len(member) - uuidLength; n > 0 {
		return member[:n]
	}
	return member
}

// namesKept is how many names outlast their members at least: sentences still tell of them.
const namesKept = 500

// named finds a member; nil for one that was never there, or is long forgotten.
func (w *World) named(id protocol.MemberID) *memberName {
	i, ok := lists.Search(len(w.members), func(i int) int { return int(w.members[i].id) - int(id) })
	if !ok {
		return nil
	}
	return &w.members[i]
}

// forgetMembers leaves the names of those that the cluster knows, and the newest.
func (w *World) forgetMembers() {
	last := len(w.members) - namesKept
	kept := w.members[:0:0]
	for i := range w.members {
		if m := &w.members[i]; i >= last || w.engine.MemberName(m.id) != "" {
			kept = append(kept, *m)
		}
	}
	w.members, w.membersMost = kept, 2*len(kept)+namesKept
}

func (w *World) nameMember(ev *protocol.Event) {
	m := w.named(ev.Member)
	if m == nil {
		if len(w.members) > max(w.membersMost, 2*namesKept) {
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
		m.name = ClientName(PersonName(id))
	}
	if w.Called != nil {
		if name := w.Called(ev.Session); name != "" {
			m.name = name
		}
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
