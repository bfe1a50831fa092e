package room

import (
	"partita/engine/sim"
)

// orderProtocol has a tab's consumer join with the group.protocol that follows.
const orderProtocol = "protocol"

// Protocol is script.Seats.
func (o *order) Protocol(name string) string {
	if name != "classic" && name != "consumer" {
		return sim.Say("group.protocol is classic or consumer (KIP-848)")
	}
	o.speaks = name
	for _, s := range o.r.sessions {
		if s.tab != nil {
			o.r.tell(s, orderProtocol, name, sim.Say("{0} has everybody join again, with group.protocol={1}.", o.author(), name))
		}
	}
	return ""
}

// speak has the tab's consumer join anew with another group.protocol.
func (s *Seat) speak(name string) {
	if s.config.GroupProtocol != name && !s.config.Share && s.config.Set("group.protocol", name) == nil {
		s.outdated = true
	}
}
