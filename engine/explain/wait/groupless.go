package wait

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
)

// Groupless returns what the real clients wait for that fetch from a partition and are no member of a group, such as
// kcat -C. An empty client id stands for all.
func (f *Finder) Groupless(at Place, clientID string) (list []Reason) {
	e := f.World.Engine()
	accepts := func(s protocol.Session) bool {
		return s >= protocol.WireSessions && (clientID == "" || e.ClientID(s) == clientID)
	}
	for _, fetch := range e.WaitingFetches(at.ID, at.Partition, accepts) {
		r := &Reader{Name: texts.ClientName(e.ClientID(fetch.From)), Finder: f, member: &group.MemberView{Session: fetch.From}}
		if r.isMember() {
			continue
		}
		reason := r.held(&progress{Place: at, position: fetch.Offset, readCommitted: fetch.ReadCommitted, fetch: &fetch}, fetch.Offset)
		if reason.Text == "" {
			reason = because(texts.Say("{0} is in no group, and waits at the end of {1}. Its own settings chose where it started.", r.Name, at.String()))
		}
		list = append(list, reason)
	}
	return list
}

// isMember reports whether a member of any group has the reader's user, address and client id.
func (r *Reader) isMember() (found bool) {
	e := r.World.Engine()
	e.Groups(func(g group.View) bool {
		found = lists.Has(e.Members(g.ID, nil), func(m group.MemberView) bool { return r.hasSession(m.Session) })
		return !found
	})
	return found
}
