package room

import "partita/engine/base/texts"

// orderProtocol makes a tab's consumer join again with the group.protocol in the order's argument.
const orderProtocol = "protocol"

// Protocol implements script.Seats. It sets the group.protocol of all current and future tabs.
func (o *order) Protocol(name string) string {
	if name != "classic" && name != "consumer" {
		return texts.Say("group.protocol must be classic or consumer (KIP-848).")
	}
	o.speaks = name
	for _, s := range o.r.sessions {
		if s.tab != nil {
			o.r.sendOrder(s, orderProtocol, name, "")
		}
	}
	o.r.Announce(texts.Say("{0} has everybody join again, with group.protocol={1}.", o.author(), name))
	return ""
}

// setProtocol changes the seat's group.protocol and marks the consumer for replacement. Share consumers are not
// affected.
func (s *Seat) setProtocol(name string) {
	if s.config.GroupProtocol != name && !s.config.Share && s.config.Set("group.protocol", name) == nil {
		s.outdated = true
	}
}
