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
	q.Title(texts.Say("{0} in {1}, generation {2}", p.String(), group, itoa(epoch)))
	if i < 0 {
		q.Sentence(texts.Say("It is not remembered at this instant: it is yet to come, or too many came after it."))
		q.FollowUp(texts.Say("group {0}", group), Question("group", group))
		return
	}
	q.Heading(texts.Say("Who had it?"))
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
		q.Sentence(texts.Say("Nobody in this group: no member subscribed to the topic, or nobody was in."))
	case now == nil:
		q.Sentence(texts.Say("Nobody yet: the old owner had to give it up first. The new one gets it in the next step (KIP-429, KIP-848)."))
	default:
		q.explainOwnerChange(now, before)
	}
	if now != nil && now.Paused > 0 {
		q.Heading(texts.Say("Why was it paused?"))
		q.Formula(texts.Say("{0} ms without a reader", itoa(now.Paused)))
		switch {
		case g.Kind != protocol.GroupClassic:
			q.Sentence(texts.Say("The old owner gives a partition up with a heartbeat, and the new one learns of it with the next one of its own. All others read on (KIP-848)."))
		case cooperative:
			q.Sentence(texts.Say("Cooperative: only what moves is given up, and it waits for a second rebalance. All others read on (KIP-429)."))
		default:
			q.Sentence(texts.Say("Eager: every member gives up all that it has before it joins again, and nobody reads until the new assignment is there, whether a partition moves or not."))
		}
	}
	if now != nil {
		if c := q.w.MemberConsumer(now.Member); c != nil {
			q.consumerSettings(c, "partition.assignment.strategy", "group.protocol", "session.timeout.ms", "group.instance.id")
		}
		who := q.w.MemberName(now.Member)
		q.FollowUp(texts.Say("member {0}", who), Question("member", group, who))
	}
	q.FollowUp(texts.Say("{0} in {1}", group, p.String()), Question("place", group, p.String()))
	q.FollowUp(texts.Say("group {0}", group), Question("group", group))
	if h := q.last(nil, func(o *sim.HistoryEntry) bool {
		return o.What == sim.ByCluster && o.Group == group && o.Event.Epoch == epoch &&
			(o.Event.Kind == protocol.KindGeneration || o.Event.Kind == protocol.KindTargetAssigned || o.Event.Kind == protocol.KindAssigned && now != nil && o.Who == q.w.MemberName(now.Member))
	}); h != nil {
		q.Heading(texts.Say("How did it come to this?"))
		q.chain(h)
	}
}

// explainOwnerChange names the owner of a partition, and the previous owner if the partition moved.
func (q *query) explainOwnerChange(now *sim.Owner, before string) {
	who := q.w.MemberName(now.Member)
	q.Sentence(texts.Say("{0} had it.", who))
	switch {
	case now.Moved && before == "":
		q.Sentence(texts.Say("It moved, and from whom is not remembered any more."))
	case now.Moved:
		q.Heading(texts.Say("Why did it move?"))
		q.Sentence(texts.Say("Before it was with {0}. When somebody comes or goes the assignor divides anew, and this partition fell to {1}.", before, who))
	case before == "":
		q.Sentence(texts.Say("It is the first owner that is remembered."))
	default:
		q.Sentence(texts.Say("It had it before too: the partition did not move."))
	}
}
