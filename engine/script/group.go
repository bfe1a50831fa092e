package script

import (
	"partita/engine/protocol"
	"partita/engine/sim"
)

var groupVerbs = []verb{
	{words: "group delete", form: "w", run: deleteGroup, example: "group delete billing",
		same: same{text: kafkaGroups + " --delete --group @2"}},
	{words: "group reset", form: "wp|w", settings: "time shift", run: resetGroup, example: "group reset billing orders-0 5", same: same{write: sameReset}},
	{words: "group forget", form: "gp", run: forgetOffset, example: "group forget billing orders-0",
		same: same{text: kafkaGroups + " --delete-offsets --group @2 --topic %3"}},
	{words: "group config", form: "w", settings: "*", run: configGroup, example: "group config crew share.auto.offset.reset=earliest",
		same: same{write: func(l *Line) string { return configText(l, "groups --entity-name "+arg(l.Words[2])) }}},
}

const kafkaGroups = "kafka-consumer-groups" + server

func deleteGroup(r *Runner, a *args) {
	name := a.words[0]
	code := protocol.None
	r.World.Call(&protocol.DeleteGroups{Groups: []string{name}}, func(reply *protocol.Reply) {
		code = reply.Body.(*protocol.DeleteGroupsReply).Codes[0]
	})
	switch {
	case code == protocol.NonEmptyGroup:
		r.failWithCode(code, sim.Say("{0} still has members: let them leave first", clip(name)))
	case code.Retriable():
		r.failWithCode(code, notNow)
	default:
		r.failWithCode(code, r.noGroup(name))
	}
}

// resetGroup runs "group reset", which sets a committed offset of a group without members. The target is an
// offset, earliest, latest, a time or a shift. The group need not exist yet, so this can also prepare its first
// start.
func resetGroup(r *Runner, a *args) {
	g, there := r.World.Engine().Group(a.words[0])
	if !there {
		g.Name = r.checkName(a.words[0])
	}
	at := a.at
	offset := at.view.LogStart
	time, byTime := a.setting("time")
	shift, byShift := a.setting("shift")
	switch to := a.word(2); {
	case len(a.words) == 3 && len(a.Settings) > 0 || len(a.words) == 2 && len(a.Settings) != 1:
		r.fail(sim.Say("group reset needs one of an offset, earliest, latest, time=12s (since the beginning) and shift=-5"))
	case byTime:
		r.World.Call(&protocol.ListOffsets{Topic: at.id, Partition: at.Partition, Timestamp: r.World.Wall() - int64(r.World.Now()) + r.duration(time)}, func(reply *protocol.Reply) {
			if offset = reply.Offset; offset < 0 {
				offset = at.view.HighWatermark // no record is at or after that time
			}
		})
	case byShift:
		by, from := protocol.Offset(r.number("shift", shift, -1<<53, 1<<53)), r.groupPartitionAt(&g, at).committed
		if from < 0 {
			r.fail(sim.Say("{0} has no committed offset for {1} that could be shifted", clip(g.Name), at.String()))
		}
		offset = min(max(from+by, at.view.LogStart), at.view.HighWatermark)
	case to == "earliest":
	case to == "latest":
		offset = at.view.HighWatermark
	default:
		offset = protocol.Offset(r.number("an offset", to, int64(offset), int64(at.view.HighWatermark)))
	}
	if g.MemberCount > 0 {
		r.failWithCode(protocol.UnknownMemberID, sim.Say("{0} has members, and only they may commit: let them leave first", g.Name))
	}
	offsets := []protocol.CommitOffset{{Topic: at.Topic, Partition: at.Partition, Offset: offset, LeaderEpoch: -1}}
	switch {
	case r.err != nil:
	case g.Kind == protocol.GroupShare:
		r.callForCodes(&protocol.AlterShareOffsets{Group: g.Name, Offsets: offsets})
	default:
		r.failWithCode(r.World.Call(&protocol.OffsetCommit{Group: g.Name, Generation: -1, Offsets: offsets}, nil), refuses)
	}
}

// forgetOffset deletes a committed offset. The group must not be subscribed to the topic.
func forgetOffset(r *Runner, a *args) {
	if a.group.Kind == protocol.GroupShare { // a share group can only delete the offsets of a whole topic
		r.callForCodes(&protocol.DeleteShareOffsets{Group: a.group.Name, Topics: []string{a.at.Topic}})
		return
	}
	r.callForCodes(&protocol.OffsetDelete{Group: a.group.Name, Partitions: []protocol.TopicPartition{a.at.TopicPartition}})
}

// configGroup changes settings of a consumer or share group, which need not exist yet.
func configGroup(r *Runner, a *args) {
	cmd := protocol.AlterGroupConfig{Group: a.words[0]}
	for _, s := range a.Settings {
		cmd.Entries = append(cmd.Entries, entry(s))
	}
	if cmd.Entries == nil {
		r.fail(sim.Say("group config needs a setting, as in: group config crew share.auto.offset.reset=earliest"))
	}
	if r.err == nil {
		r.failWithCode(r.World.Call(&cmd, nil), sim.Say("a setting is not one of a group, or its value is out of range"))
	}
}

func sameReset(l *Line) string {
	if by, ok := l.setting("shift"); ok {
		s := same{text: kafkaGroups + " --group @2 --topic %3 --reset-offsets --shift-by " + by + " --execute"}
		s.flags = "shift="
		return s.expand(l)
	}
	if _, ok := l.setting("time"); ok || len(l.Words) < 5 {
		s := same{text: kafkaGroups + " --group @2 --topic %3 --reset-offsets --to-datetime (a time) --execute"}
		s.flags = "time="
		return s.expand(l)
	}
	s := same{text: kafkaGroups + " --group @2 --topic %3 --reset-offsets --to-offset @4 --execute"}
	if to := l.Words[4]; to == "earliest" || to == "latest" {
		s.text = kafkaGroups + " --group @2 --topic %3 --reset-offsets --to-@4 --execute"
	}
	return s.expand(l)
}
