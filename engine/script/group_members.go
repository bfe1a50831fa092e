package script

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// This file has the lines that change the members of a whole group: "group add" and "group protocol".

// RoomPollTimeout and RoomHeartbeat are settings of the consumers and tabs in a live room's opening state. As in
// Kafka, the poll timeout is longer than the session. Otherwise a frozen consumer would never wake up as a zombie.
const RoomPollTimeout, RoomHeartbeat = "max.poll.interval.ms=30s", "heartbeat.interval.ms=1s"

// RoomConsumer holds the settings of the consumers in a live room's opening state. The timeouts are short, so that
// a story ends while people watch. A poll returns few records, because a consumer can rejoin only at its next poll.
var RoomConsumer = "process=" + itoa(client.QuickProcessMs) + "ms auto.offset.reset=earliest max.poll.records=5 " + RoomPollTimeout + " session.timeout.ms=10s " + RoomHeartbeat

// addToGroup runs "group add". It runs and records a "consumer add" line, because a replay has no tabs, and would
// choose another name.
func addToGroup(r *Runner, a *args) {
	group := a.words[0]
	var like *sim.Consumer
	for _, c := range r.subscribers(group) {
		if like == nil || c.Config().App.ProcessMs < like.Config().App.ProcessMs { // Do not copy a consumer that was made slow.
			like = c
		}
	}
	settings, classic := "", ""
	if like != nil {
		settings, classic = mergeSettings(like.Settings, []Setting{{Name: "group.instance.id"}, {Name: "crash.at"}}), like.ClassicSettings
	} else if topics := r.topicsOf(group); topics == "" {
		r.Fail(texts.Say("{0} reads no topic yet. Example: consumer add c1 group=billing topics=orders", texts.Excerpt(group)))
		return
	} else {
		settings = settingsText([]Setting{{Name: "group", Value: group}, {Name: "topics", Value: topics}}) + " " + RoomConsumer
		settings, classic = withProtocol(settings, "", r.protocolOf(group))
	}
	taken := func(name string) bool { return r.World.Consumer(name) != nil || r.World.Producer(name) != nil }
	if r.Seats != nil {
		taken = r.Seats.TakenNames()
	}
	l, _ := Parse(settings)
	a.words, a.Settings = []string{or(a.word(1), FreeConsumerName("", taken))}, l.Settings
	if addConsumer(r, a); r.err == nil {
		r.World.Consumer(a.words[0]).ClassicSettings = classic
		r.recordAs = "consumer add " + texts.Quote(a.words[0]) + " " + settings
	}
}

// subscribers returns the simulated consumers that join a group, whether they are running or not.
func (r *Runner) subscribers(group string) (list []*sim.Consumer) {
	for _, c := range r.World.Consumers() {
		if c.Group == group && c.Config().Assigned == nil {
			list = append(list, c)
		}
	}
	return list
}

// topicsOf returns the topics for the first simulated consumer of a group, separated by commas. They are the topics
// of a member, or of the tabs, or of the first consumer of another group.
func (r *Runner) topicsOf(group string) string {
	e := r.World.Engine()
	g, _ := e.Group(group)
	if members := e.Members(g.ID, nil); len(members) > 0 {
		return strings.Join(e.SubscribedTopics(g.ID, members[0].Name), ",")
	}
	if r.Seats != nil {
		return strings.Join(r.Seats.ReadTopics(), ",")
	}
	if others := r.World.Consumers(); len(others) > 0 {
		return strings.Join(others[0].Config().Topics, ",")
	}
	return ""
}

// protocolOf returns the rebalance protocol that the members of a group use now.
func (r *Runner) protocolOf(group string) client.RebalanceProtocol {
	switch g, _ := r.World.Engine().Group(group); {
	case g.Kind == protocol.GroupConsumer:
		return client.KIP848
	case g.Protocol == client.Cooperative.Assignors()[0]:
		return client.Cooperative
	}
	return client.Eager
}

// withProtocol returns a consumer's settings for another protocol. Kafka refuses the timeouts of the classic
// protocol under KIP-848. They move to the text classic, and return with the classic protocol.
func withProtocol(settings, classic string, to client.RebalanceProtocol) (_, _ string) {
	changes := []Setting{{Name: "group.protocol"}, {Name: "partition.assignment.strategy"}, {Name: "group.remote.assignor"}}
	if to != client.KIP848 {
		if to == client.Cooperative {
			changes[1].Value = to.Assignors()[0]
		}
		kept, _ := Parse(classic)
		return mergeSettings(settings, append(changes, kept.Settings...)), ""
	}
	changes[0].Value = "consumer"
	all, _ := Parse(settings)
	for _, s := range all.Settings {
		if s.Name == "session.timeout.ms" || s.Name == "heartbeat.interval.ms" {
			classic, changes = mergeSettings(classic, []Setting{s}), append(changes, Setting{Name: s.Name})
		}
	}
	return mergeSettings(settings, changes), classic
}

// switchProtocol runs "group protocol". It restarts the group's simulated consumers and tabs with new settings.
// With the name of a member, it restarts only that member.
func switchProtocol(r *Runner, a *args) {
	name, to := a.words[0], client.RebalanceProtocol(a.words[1])
	g, exists := r.World.Engine().Group(name)
	consumers := r.subscribers(name)
	switch {
	case to != client.Eager && to != client.Cooperative && to != client.KIP848:
		r.Fail(texts.Say("The protocol must be eager, cooperative or consumer (KIP-848)."))
	case !exists && consumers == nil:
		r.failUnmet(r.NoGroup(name))
	case g.Kind == protocol.GroupShare || consumers != nil && consumers[0].Config().Share:
		r.Fail(texts.Say("{0} is not a consumer group, so it has only one protocol.", texts.Excerpt(name)))
	}
	if a.word(2) != "" && r.err == nil {
		r.migrateMember(&g, name, a.word(2), to)
		return
	}
	members := r.World.Engine().Members(g.ID, nil)
	for i := range members {
		if members[i].Session >= protocol.WireSessions && r.err == nil {
			r.checkRealClient(&g, &members[i], to)
		}
	}
	if r.err != nil {
		return
	}
	allClose := !lists.Has(consumers, func(c *sim.Consumer) bool { return c.State() == sim.Frozen || c.State() == sim.Running && !canClose(c) })
	for _, c := range consumers {
		if cfg := c.Config(); cfg.RebalanceProtocol() != to {
			r.restartWith(c, &g, to, allClose)
		}
	}
	if r.Seats != nil {
		r.Seats.Protocol(name, to)
	}
}

// migrateMember restarts one simulated consumer or tab with a protocol. This is one step of a rolling restart.
func (r *Runner) migrateMember(g *group.View, groupName, name string, to client.RebalanceProtocol) {
	e := r.World.Engine()
	for _, m := range e.Members(g.ID, nil) {
		other := r.World.Ledger.MemberName(m.ID)
		switch {
		case other == name && m.Session >= protocol.WireSessions:
			r.Fail(texts.Say("{0} is a real client. Restart it yourself, with the new settings.", name))
		case other != name && g.Kind == protocol.GroupClassic && !sharesAssignor(e.Assignors(g.ID, m.Name), to):
			r.Fail(texts.Say("{0} has no assignor for this protocol, so {1} could not join. First restart all members with partition.assignment.strategy={2}.",
				other, texts.Excerpt(name), strings.Join(client.Eager.Assignors(), ",")))
		}
	}
	switch c := r.World.Consumer(name); {
	case r.err != nil:
	case slices.Contains(r.subscribers(groupName), c):
		r.restartWith(c, g, to, true)
	case r.Seats == nil:
		r.Fail(texts.Say("{0} has no consumer called {1}.", texts.Excerpt(groupName), texts.Excerpt(name)))
	default:
		// A replay has no tabs. It gets the requests of the restarted tab instead.
		if wrong := r.Seats.TabProtocol(name, groupName, to); wrong != "" {
			r.Fail(wrong)
		}
	}
}

// checkRealClient says what a real client must change to follow its group to a protocol. It fails the line if the
// client would lock out the other members.
func (r *Runner) checkRealClient(g *group.View, m *group.MemberView, to client.RebalanceProtocol) {
	offered, setting := r.World.Engine().Assignors(g.ID, m.Name), "group.protocol=consumer"
	if to != client.KIP848 {
		if setting = "partition.assignment.strategy=" + to.Assignors()[0]; m.Modern {
			setting = "group.protocol=classic " + setting
		}
	}
	switch {
	case !m.Modern && !sharesAssignor(offered, to):
		r.Fail(texts.Say("The real client {0} has no assignor for this protocol, so the others could not join. Stop it, switch, and start it with {1}.", texts.Name(m.ClientID), setting))
	case m.Modern != (to == client.KIP848) || !m.Modern && !slices.Contains(offered, to.Assignors()[0]):
		r.Print(texts.Say("The real client {0} keeps its own protocol. Restart it with {1}.", texts.Name(m.ClientID), setting))
	}
}

// sharesAssignor reports whether a classic member with the given assignors can be in one group with members that
// use a protocol. A KIP-848 group accepts any classic member, because the coordinator assigns the partitions.
func sharesAssignor(offered []string, to client.RebalanceProtocol) bool {
	return to == client.KIP848 || lists.Has(to.Assignors(), func(name string) bool { return slices.Contains(offered, name) })
}

func canClose(c *sim.Consumer) bool { return c.State() == sim.Running && c.View().Polling }

// restartWith restarts a simulated consumer with another protocol. A member that would stay behind, and delay or
// lock out the new members, is removed as by Admin.removeMembersFromConsumerGroup. Unless allClose is set,
// some consumer is killed, and its new process joins before the others have left.
func (r *Runner) restartWith(c *sim.Consumer, g *group.View, to client.RebalanceProtocol, allClose bool) {
	old, settings := c.Config(), ""
	settings, c.ClassicSettings = withProtocol(c.Settings, c.ClassicSettings, to)
	l, _ := Parse(settings)
	cfg, _ := r.consumerConfig(c.Name, l.Settings)
	cfg.App.CrashAt = old.App.CrashAt // The crash may have happened already.
	leavesInTime := allClose && old.GroupInstanceID == ""
	if id, in := c.Member(); in && (!canClose(c) || !leavesInTime && !sharesAssignor(old.Assignors, to)) {
		r.World.Call(&protocol.LeaveGroup{Group: g.Name, Members: []protocol.LeavingMember{
			{Member: r.World.Engine().MemberName(id), Instance: old.GroupInstanceID, Reason: "the group changes its protocol"}}}, nil)
	}
	if c.Reconfigure(cfg, settings); c.State() == sim.Frozen {
		c.Restart()
	}
}
