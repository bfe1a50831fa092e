package why

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// explainOwnership explains which member owned a partition in one generation or epoch of a group. It also explains
// why the partition moved and why reading paused.
func (q *query) explainOwnership(group string, p place, epoch int32) {
	if q.bad != "" {
		return
	}
	eras := q.w.Eras(group)
	i := lists.Index(len(eras), func(i int) bool { return eras[i].Epoch == epoch })
	g, ok := q.e.Group(group)
	if !ok {
		q.bad = texts.Say("The {0} {1} does not exist now.", texts.Say("group"), group)
		return
	}
	q.put('t', "{0} in {1}, generation {2}", p.String(), group, itoa(epoch))
	if i < 0 {
		q.put('n', "It is not remembered at this instant: it is yet to come, or too many came after it.")
		q.put('o', Question("group", group), "group {0}", group)
		return
	}
	q.put('h', "Who had it?")
	var now *sim.Owner
	for j := range eras[i].Owners {
		if o := &eras[i].Owners[j]; o.TopicPartition == p.TopicPartition {
			now = o
		}
	}
	before := ""
	for j := range i {
		for _, o := range eras[j].Owners {
			if o.TopicPartition == p.TopicPartition {
				before = q.w.MemberName(o.Member)
			}
		}
	}
	cooperative := g.Protocol == "cooperative-sticky"
	switch {
	case now == nil && g.Kind == protocol.GroupClassic && !cooperative:
		q.put('n', "Nobody in this group: no member subscribed to the topic, or nobody was in.")
	case now == nil:
		q.put('n', "Nobody yet: the old owner had to give it up first. The new one gets it in the next step (KIP-429, KIP-848).")
	default:
		q.explainOwnerChange(now, before)
	}
	if now != nil && now.Paused > 0 {
		q.put('h', "Why was it paused?")
		q.put('=', "{0} ms without a reader", itoa(now.Paused))
		switch {
		case g.Kind != protocol.GroupClassic:
			q.put('n', "The old owner gives a partition up with a heartbeat, and the new one learns of it with the next one of its own. All others read on (KIP-848).")
		case cooperative:
			q.put('n', "Cooperative: only what moves is given up, and it waits for a second rebalance. All others read on (KIP-429).")
		default:
			q.put('n', "Eager: every member gives up all that it has before it joins again, and nobody reads until the new assignment is there, whether a partition moves or not.")
		}
	}
	if now != nil {
		if c := q.w.MemberConsumer(now.Member); c != nil {
			q.consumerSettings(c, "partition.assignment.strategy", "group.protocol", "session.timeout.ms", "group.instance.id")
		}
		who := q.w.MemberName(now.Member)
		q.put('o', Question("member", group, who), "member {0}", who)
	}
	q.put('o', Question("place", group, p.String()), "{0} in {1}", group, p.String())
	q.put('o', Question("group", group), "group {0}", group)
	if h := q.last(nil, func(o *sim.HistoryEntry) bool {
		return o.What == sim.ByCluster && o.Group == group && o.Event.Epoch == epoch &&
			(o.Event.Kind == protocol.KindGeneration || o.Event.Kind == protocol.KindTargetAssigned || o.Event.Kind == protocol.KindAssigned && now != nil && o.Who == q.w.MemberName(now.Member))
	}); h != nil {
		q.put('h', "How did it come to this?")
		q.chain(h)
	}
}

// explainOwnerChange names the owner of a partition, and the previous owner if the partition moved.
func (q *query) explainOwnerChange(now *sim.Owner, before string) {
	who := q.w.MemberName(now.Member)
	q.put('n', "{0} had it.", who)
	switch {
	case now.Moved && before == "":
		q.put('n', "It moved, and from whom is not remembered any more.")
	case now.Moved:
		q.put('h', "Why did it move?")
		q.put('n', "Before it was with {0}. When somebody comes or goes the assignor divides anew, and this partition fell to {1}.", before, who)
	case before == "":
		q.put('n', "It is the first owner that is remembered.")
	default:
		q.put('n', "It had it before too: the partition did not move.")
	}
}
