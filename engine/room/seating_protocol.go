package room

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/script"
)

// orderProtocols tells a tab the rebalance protocols that presenters have chosen. The argument has a protocol and
// a group for each choice, all separated by tabulators.
const orderProtocols = "protocols"

// groupProtocol is the rebalance protocol that a presenter has chosen for a group.
type groupProtocol struct {
	group    string
	protocol client.RebalanceProtocol
}

// chosenProtocol returns the protocol of a group, or "" if the list has none.
func chosenProtocol(list []groupProtocol, group string) client.RebalanceProtocol {
	if i := slices.IndexFunc(list, func(g groupProtocol) bool { return g.group == group }); i >= 0 {
		return list[i].protocol
	}
	return ""
}

// Protocol implements script.Seats. It sets the rebalance protocol of all current and future tabs in a group.
func (o *order) Protocol(group string, to client.RebalanceProtocol) {
	o.groups = lists.RemoveFunc(o.groups, func(g groupProtocol) bool {
		_, exists := o.r.world.Engine().Group(g.group)
		return g.group == group || !exists
	})
	o.groups = append(o.groups, groupProtocol{group, to})
	for _, t := range o.r.tabs {
		if t.protocol.group == group {
			t.protocol = groupProtocol{}
		}
	}
	o.r.eachTab(o.r.sendRoomSettings)
}

// TabProtocol implements script.Seats. The tab keeps its protocol until Protocol sets that of the whole group.
func (o *order) TabProtocol(name, group string, to client.RebalanceProtocol) string {
	s, wrong := o.findTab(name)
	switch {
	case s == nil:
		return wrong
	case s.tab.group != group:
		return texts.Say("{0} has no consumer called {1}.", texts.Excerpt(group), s.name)
	}
	s.tab.protocol = groupProtocol{group, to}
	s.tab.eachSession(o.r.sendRoomSettings)
	return ""
}

// sendRoomSettings tells a tab the settings that the room decides for its consumer.
func (r *Room) sendRoomSettings(s *session) {
	cluster, list := r.Cluster(), ""
	if r.starts > 0 {
		cluster += "/" + itoa(r.starts)
		r.sendOrder(s, orderSet, script.RoomPollTimeout, "")
		r.sendOrder(s, orderSet, script.RoomHeartbeat, "") // A quicker rebalance would be over before anybody sees it.
	}
	if own := s.tab.protocol; own.group != "" { // The first entry of a group counts.
		list = "\t" + string(own.protocol) + "\t" + own.group
	}
	for _, g := range r.order.groups {
		list += "\t" + string(g.protocol) + "\t" + g.group
	}
	r.sendOrder(s, orderCluster, cluster, "")
	r.sendOrder(s, orderTopics, strings.Join(r.order.topics, ","), "")
	r.sendOrder(s, orderProtocols, strings.TrimPrefix(list, "\t"), "")
}

// setProtocols stores the argument of orderProtocols, and follows it.
func (s *Seat) setProtocols(list string) {
	s.groups = nil
	for fields := strings.Split(list, "\t"); len(fields) >= 2; fields = fields[2:] {
		s.groups = append(s.groups, groupProtocol{fields[1], client.RebalanceProtocol(fields[0])})
	}
	s.followProtocol()
}

// followProtocol applies the protocol that a presenter has chosen for the seat's group. Without such a choice, the
// seat returns to its own settings. Share consumers have only one protocol.
func (s *Seat) followProtocol() {
	c, was := &s.config, s.config.RebalanceProtocol()
	switch to := chosenProtocol(s.groups, c.GroupID); {
	case c.Share:
	case to == "":
		c.GroupProtocol, c.Assignors = s.ownProtocol, s.ownAssignors
	case to == client.KIP848:
		c.GroupProtocol = "consumer"
	default:
		c.GroupProtocol, c.Assignors = "classic", to.Assignors()
	}
	s.outdated = s.outdated || c.RebalanceProtocol() != was
}
