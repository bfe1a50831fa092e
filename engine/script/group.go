package script

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/reset"
	"partita/engine/sim"
)

// groupVerbs is a function, because a variable whose value needs calls would link these commands into every program.
func groupVerbs() []verb {
	return []verb{
		{words: "group add", form: "w|w", run: addToGroup, equivalent: equivalent{text: texts.Say("one more process of the application, with group.id={0}", "@2")}},
		{words: "group protocol", form: "ww|w", run: switchProtocol,
			equivalent: equivalent{text: texts.Say("consumer.properties: {0}, and a new process", "group.protocol, partition.assignment.strategy")}},
		{words: "group delete", form: "w", run: deleteGroup,
			equivalent: equivalent{text: kafkaGroups + " --delete --group @2"}},
		{words: "group reset", form: "wp|w", settings: "time shift", run: resetGroup, equivalent: equivalent{write: sameReset}},
		{words: "group forget", form: "gp", run: forgetOffset,
			equivalent: equivalent{text: kafkaGroups + " --delete-offsets --group @2 --topic %3"}},
		{words: "group config", form: "w", settings: "*", run: configGroup,
			equivalent: equivalent{write: func(l *Line) string { return configText(l, "groups --entity-name "+texts.Quote(l.Words[2])) }}},
	}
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
		r.failWithCode(code, texts.Say("{0} still has members. Make them leave first.", texts.Excerpt(name)))
	case code.Retriable():
		r.failWithCode(code, NotNow)
	default:
		r.failWithCode(code, r.NoGroup(name))
	}
}

// resetGroup runs "group reset", which sets a committed offset of a group without members. The group need not
// exist yet, so a script can also choose where a new group starts. The rules are those of --reset-offsets; see
// package reset.
func resetGroup(r *Runner, a *args) {
	g, exists := r.World.Engine().Group(a.words[0])
	state, current := "", protocol.FetchedOffset{Topic: a.at.Topic, Partition: a.at.Partition, Offset: -1}
	if exists {
		state, current.Offset = g.State.String(), r.groupPartitionAt(&g, a.at).committed
	} else {
		g.Name = r.checkName(a.words[0])
	}
	q := r.parseReset(a)
	if q.CheckState(g.Name, state) != nil {
		r.failWithCode(protocol.UnknownMemberID, texts.Say("{0} has members, and only members can commit. Make them leave first.", g.Name))
	}
	if r.err != nil {
		return
	}
	plan, err := q.Plan(resetWorld{r.World, a.at}, g.Name, []protocol.FetchedOffset{current})
	switch {
	case err != nil:
		r.Fail(err.Error())
	case g.Kind == protocol.GroupShare:
		r.callForCodes(&protocol.AlterShareOffsets{Group: g.Name, Offsets: plan.Offsets})
	default:
		r.failWithCode(r.World.Call(&protocol.OffsetCommit{Group: g.Name, Generation: -1, Offsets: plan.Offsets}, nil), refuses)
	}
	for _, warning := range plan.Warnings {
		r.Print(warning)
	}
}

// parseReset parses the target of "group reset": an offset, earliest, latest, a time or a shift.
func (r *Runner) parseReset(a *args) *reset.Request {
	scenario, number := reset.ToEarliest, int64(0)
	time, byTime := a.setting("time")
	shift, byShift := a.setting("shift")
	switch to := a.word(2); {
	case len(a.words)+len(a.Settings) != 3:
		r.Fail(texts.Say("group reset needs one target. Use an offset, earliest, latest, time=12s (since the run began) or shift=-5."))
	case byTime:
		scenario, number = reset.ToDatetime, r.World.Wall()-int64(r.World.Now())+r.duration(time)
	case byShift:
		scenario, number = reset.ShiftBy, r.Number("shift", shift, -1<<53, 1<<53)
	case to == "latest":
		scenario = reset.ToLatest
	case to != "earliest":
		scenario, number = reset.ToOffset, r.Number("an offset", to, 0, 1<<53)
	}
	return reset.OnePartition(a.at.TopicPartition, scenario, number)
}

// resetWorld implements reset.Cluster for one partition of a world. Unlike Kafka's tool, it does not ask a broker
// for metadata. A script can therefore reset a group right after creating the topic.
type resetWorld struct {
	world *sim.World
	at    *place
}

func (w resetWorld) Leaders(string) ([]bool, error) {
	leaders := make([]bool, w.at.Partition+1)
	leaders[w.at.Partition] = w.at.view.Leader >= 0
	return leaders, nil
}

func (w resetWorld) Offsets(_ []protocol.TopicPartition, timestamp int64) ([]protocol.Offset, error) {
	offset := reset.Unanswered
	switch timestamp {
	case protocol.TimestampEarliest:
		offset = w.at.view.LogStart
	case protocol.TimestampLatest:
		offset = w.at.view.HighWatermark
	default:
		w.world.Call(&protocol.ListOffsets{Topic: w.at.id, Partition: w.at.Partition, Timestamp: timestamp}, func(reply *protocol.Reply) {
			if reply.Code == protocol.None {
				offset = reply.Offset
			}
		})
	}
	return []protocol.Offset{offset}, nil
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
		r.Fail(texts.Say("group config needs a setting. Example: group config crew share.auto.offset.reset=earliest"))
	}
	if r.err == nil {
		r.failWithCode(r.World.Call(&cmd, nil), texts.Say("A setting is not a group setting, or its value is out of range."))
	}
}

func sameReset(l *Line) string {
	if by, ok := l.setting("shift"); ok {
		s := equivalent{text: kafkaGroups + " --group @2 --topic %3 --reset-offsets --shift-by " + by + " --execute"}
		s.flags = "shift="
		return s.expand(l)
	}
	if _, ok := l.setting("time"); ok || len(l.Words) < 5 {
		s := equivalent{text: kafkaGroups + " --group @2 --topic %3 --reset-offsets --to-datetime YYYY-MM-DDThh:mm:ss.sss --execute"}
		s.flags = "time="
		return s.expand(l)
	}
	s := equivalent{text: kafkaGroups + " --group @2 --topic %3 --reset-offsets --to-offset @4 --execute"}
	if to := l.Words[4]; to == "earliest" || to == "latest" {
		s.text = kafkaGroups + " --group @2 --topic %3 --reset-offsets --to-@4 --execute"
	}
	return s.expand(l)
}
