package room

import (
	"slices"
)

// This file has the parts of Room with which the server keeps unwanted visitors out (web/host).

const (
	// orderWait tells a tab that the server has not admitted it. The seat starts when FromWelcome arrives.
	orderWait = "wait"
	// orderClear makes a seat drop its notes and the records that it shows.
	orderClear = "clear"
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
			r.removeMember(m.session, &m, "a presenter took it out")
		}
	}
}

// Mask hides record content from all pages, seats and script lines from now on; see sim.Hooks.Mask. It also drops
// the notes, which quote the lines that sent the records. The logs do not change, so Kafka clients still read the
// content.
func (r *Room) Mask(mask func(batches []byte) []byte) {
	r.world.Mask, r.changed = mask, true
	r.builder.Clear()
	r.builder.ClearNotes()
	for _, s := range r.sessions {
		if s.tab != nil {
			r.sendOrder(s, orderClear, "", "")
		}
	}
}
