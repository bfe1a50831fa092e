package watch

import (
	"slices"
	"strconv"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/trouble"
)

// clusterProblems holds the broker and partition problems that a Kafka client can observe. It extends
// trouble.Cluster, which simulated clusters use too, with problems that only an outside observer has, such as a
// broker that does not respond.
type clusterProblems struct {
	trouble.Cluster

	led trouble.Affected // partitions whose leader does not respond
	// The silent leaders have stayed registered for so long that the controller must still receive their
	// heartbeats.
	heard    bool
	silent   trouble.Affected // brokers that are in the metadata but do not respond
	diskless trouble.Affected // partitions with replicas on a failed disk of a running broker
	headless trouble.Affected // non-empty if no controller responds
	// Leaderless partitions of __consumer_offsets that leave groups without a coordinator.
	orphans trouble.Affected
	groups  []string // groups that have no coordinator
}

// kinds is the number of problem kinds in clusterProblems. The start time of each kind is tracked separately.
const kinds = 11

// hurts returns a pointer to the field of each problem kind, in a fixed order.
func (o *clusterProblems) hurts() [kinds]*trouble.Affected {
	return [...]*trouble.Affected{&o.Gone, &o.UnderMinISR, &o.Down, &o.Late, &o.Moving, &o.led, &o.headless, &o.orphans, &o.silent, &o.diskless, &o.Slow}
}

// Indexes into the array that clusterProblems.hurts returns.
const (
	atLate     = 3
	atMoving   = 4
	atLed      = 5
	atHeadless = 6
)

// troubles returns a description of each problem for users.
func (o *clusterProblems) troubles() []trouble.Trouble {
	list := o.Troubles(nil)
	add := func(kind trouble.Kind, h *trouble.Affected, why, text, ends string) {
		if len(h.Parts) > 0 {
			list = append(list, trouble.Trouble{Kind: kind, Since: h.Since, Longer: h.Longer, Text: text, Ends: ends, Why: why})
		}
	}
	broker := func(h *trouble.Affected) string {
		if len(h.Brokers) == 0 {
			return ""
		}
		return "broker " + strconv.Itoa(int(h.Brokers[0]))
	}
	ends := sim.Say("The controller notices when heartbeats are missing. Then a replica that is in sync leads.")
	switch {
	case len(o.headless.Parts) > 0:
		ends = sim.Say("There is no controller that could choose other leaders: start these brokers again.")
	case o.heard:
		ends = sim.Say("The controller still hears from there: look whether it hangs, and at the network between here and there.")
	}
	add(trouble.Leaderless, &o.led, broker(&o.led), o.LeadersSilent(&o.led), ends)
	add(trouble.Leaderless, &o.orphans, "", sim.Say("Nobody can commit or join in {0}: there is no group coordinator.", groupsText(o.groups)),
		sim.Say("It ends when these partitions have a leader again: {0}.", trouble.Places(o.orphans.Parts, true)))
	add(trouble.Uncontrolled, &o.headless, "", sim.Say("No controller answers: no partition gets another leader, and no topic can be made or changed."),
		sim.Say("It ends when most of the controllers run and reach each other."))
	text := sim.Say("Broker {0} does not answer.", o.silent.List())
	if len(o.silent.Brokers) > 1 {
		text = sim.Say("Brokers {0} do not answer.", o.silent.List())
	}
	add(trouble.Down, &o.silent, broker(&o.silent), text, sim.Say("If this lasts, look whether it hangs, and at the network. What only it knows is not drawn."))
	text = sim.Say("A disk of broker {0} has failed or is full: its replicas of {1} are offline.", o.diskless.List(), trouble.Places(o.diskless.Parts, o.Several))
	if len(o.diskless.Brokers) > 1 {
		text = sim.Say("Disks of brokers {0} have failed or are full: their replicas of {1} are offline.", o.diskless.List(), trouble.Places(o.diskless.Parts, o.Several))
	}
	add(trouble.Down, &o.diskless, broker(&o.diskless), text,
		sim.Say("Make room there or replace the disk, then start the broker again: it catches up by itself."))
	return list
}

// groupsText returns the names of up to three groups, or only the count if there are more.
func groupsText(groups []string) string {
	if len(groups) > 3 {
		return sim.Count(int64(len(groups)), "{0} group", "{0} groups")
	}
	return trouble.MemberList(groups)
}

// findOrphanedGroups adds to o the groups that have no coordinator, because the leader of their __consumer_offsets
// partition is missing or does not respond.
func (p *snapshot) findOrphanedGroups(o *clusterProblems) {
	var unled []protocol.TopicPartition
	for _, at := range slices.Concat(o.Gone.Parts, o.led.Parts) {
		if at.Topic == protocol.OffsetsTopic {
			unled = append(unled, at)
		}
	}
	if unled == nil {
		return
	}
	partitions := int32(len(p.topic(protocol.OffsetsTopic).Partitions))
	for _, name := range p.known {
		at := protocol.TopicPartition{Topic: protocol.OffsetsTopic, Partition: protocol.Partition(protocol.CoordinatorPartition(name, partitions))}
		if !slices.Contains(unled, at) {
			continue
		}
		if o.groups = append(o.groups, sim.Name(name)); !slices.Contains(o.orphans.Parts, at) {
			o.orphans.Add(at, 0)
		}
	}
}

// trouble describes a rebalance that does not finish. It names the members that may be blocking the rebalance, if
// they are known.
func (s *pendingRebalance) trouble() trouble.Trouble {
	group := sim.Name(s.group)
	t := trouble.Trouble{Kind: trouble.Waiting, Since: protocol.Time(s.since.UnixMilli()), Why: "group " + group, Text: sim.Say("{0} cannot finish its rebalance.", group),
		Ends: sim.Say("It goes on when every member has joined again, or without those that are late: session.timeout.ms and max.poll.interval.ms say when.")}
	switch {
	case len(s.waits) == 1 || s.known && len(s.waits) > 0:
		t.Text = sim.Say("{0} cannot finish its rebalance: it waits for {1}.", group, trouble.MemberList(s.waits))
	case len(s.waits) > 0:
		t.Text = sim.Say("{0} cannot finish its rebalance: it waits for one or more of {1}.", group, trouble.MemberList(s.waits))
	}
	return t
}

// abandonedGroupTrouble describes a group that has unread records but no members.
func abandonedGroupTrouble(group string, since protocol.Time, longer bool, waits []protocol.TopicPartition) trouble.Trouble {
	return trouble.Trouble{Kind: trouble.Unread, Since: since, Longer: longer, Why: "group " + group,
		Text: sim.Say("Nobody reads for {0}: it has no members, and records wait in {1}.", group, trouble.Places(waits, true)),
		Ends: sim.Say("Start its consumers again, or delete the group if nobody needs it.")}
}

// laggingGroupTrouble describes a group that has left records uncommitted for a long time. The parameter who lists
// the owners of the affected partitions, and is empty if they are unknown.
func laggingGroupTrouble(group string, since protocol.Time, waits []protocol.TopicPartition, who []string) trouble.Trouble {
	t := trouble.Trouble{Kind: trouble.Behind, Since: since, Longer: true, Why: "group " + group,
		Text: sim.Say("{0} is behind: records wait for long in {1}.", group, trouble.Places(waits, true)),
		Ends: sim.Say("If its lag does not shrink, look at its members: one may hang, fail at a record, or be too slow.")}
	if len(who) > 0 {
		t.Ends = sim.Say("If its lag does not shrink, look at {0}: does it hang, fail at a record, or is it too slow?", trouble.MemberList(who))
	}
	return t
}
