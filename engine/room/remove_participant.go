package room

import (
	"slices"
	"strings"

	"partita/engine/group"
	"partita/engine/kafka/protocol"
)

// This file has the methods of Room that keep unwanted visitors out. The server (web/live/host) calls them.

const (
	// orderWait tells a tab that the server has not admitted it yet. The tab starts its consumer when a
	// FromWelcome packet arrives.
	orderWait = "wait"
	// hiddenName replaces the name of a removed tab in the history of its groups.
	hiddenName = "•••"
)

// WaitPacket returns the packet that makes a seat wait for its admission. why is translatable text.
func WaitPacket(why string) []byte {
	return append([]byte{FromOrder}, orderWait+" \n"+why...)
}

// Expel removes all group members of the given people (see Guest.Person), even if their tabs are no longer
// connected. The caller must close their sessions.
func (r *Room) Expel(expelled func(person string) bool) {
	for _, t := range slices.Clone(r.tabs) { // Iterate over copies, because leaving changes both lists.
		if !expelled(t.person) {
			continue
		}
		r.unfreeze(t)
		for _, m := range slices.Clone(t.members) {
			if h := r.world.Ledger.GroupHistory(m.group); h != nil && h.ReaderOf(m.id) != nil {
				r.world.Ledger.RenameTab(h.ReaderOf(m.id).Name, hiddenName)
			}
			r.removeMember(m.session, &m, "a presenter took it out")
		}
	}
}

// ClientMember is a group member that belongs to a Kafka client.
type ClientMember struct{ group, member, instance string }

// ClientMembers returns the group members of the Kafka clients that match, even if those clients are no longer
// connected.
func (r *Room) ClientMembers(matches func(host, clientID string) bool) (list []ClientMember) {
	e := r.world.Engine()
	e.Groups(func(g group.View) bool {
		for _, m := range e.Members(g.ID, nil) {
			if m.Session >= WireBase && matches(m.Host, m.ClientID) {
				list = append(list, ClientMember{g.Name, m.Name, m.Instance})
			}
		}
		return true
	})
	return list
}

// ExpelMembers removes members of Kafka clients from their groups.
func (r *Room) ExpelMembers(list []ClientMember) {
	for _, m := range list {
		r.removeMember(protocol.AdminSession, &membership{group: m.group, member: m.member, instance: m.instance}, "a presenter took it out")
	}
}

// Mask hides record content from all pages and script lines from now on; see sim.Hooks.Mask. It also clears the
// event sentences, and masks earlier script lines that send records. The partition logs do not change, so Kafka
// clients still read the content.
func (r *Room) Mask(mask func(batches []byte) []byte) {
	r.world.Mask, r.changed = mask, true
	r.world.History.MaskLines(sendsRecords, "send ****")
	r.builder.Clear()
	r.builder.ClearNotes()
}

// sendsRecords reports whether a script line writes records, directly or through one of Kafka's tools.
func sendsRecords(line string) bool {
	verb := strings.TrimLeft(line, `"' `)
	return strings.HasPrefix(verb, "send") || strings.Contains(line, "kafka-console-producer") || strings.Contains(line, "kcat")
}
