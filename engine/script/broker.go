package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

func brokerVerbs() []verb {
	return []verb{
		{words: "cluster", settings: "*", run: setUpCluster, time: true,
			equivalent: equivalent{text: "kafka-storage format, and kafka-server-start for each broker"}},
		{words: "broker add", settings: "rack", run: addBroker,
			equivalent: equivalent{text: "kafka-storage format, and kafka-server-start with a new node.id and process.roles=broker"}},
		brokerVerb("crash", "|w", texts.Say("{0}, of the process of broker {1}", "kill -9", "@2"), func(a *args) protocol.Command {
			return &protocol.CrashBroker{Broker: a.broker, LoseUnsynced: a.word(1) == "unsynced"}
		}),
		brokerVerb("stop", "", texts.Say("{0}, on broker {1}", "kafka-server-stop", "@2"), func(a *args) protocol.Command { return &protocol.StopBroker{Broker: a.broker} }),
		brokerVerb("start", "", texts.Say("{0}, on broker {1}", "kafka-server-start server.properties", "@2"), func(a *args) protocol.Command {
			return &protocol.StartBroker{Broker: a.broker}
		}),
		brokerVerb("pause", "", texts.Say("{0}, of the process of broker {1}", "kill -STOP", "@2"), func(a *args) protocol.Command {
			return &protocol.PauseBroker{Broker: a.broker}
		}),
		brokerVerb("resume", "", texts.Say("{0}, of the process of broker {1}", "kill -CONT", "@2"), func(a *args) protocol.Command {
			return &protocol.ResumeBroker{Broker: a.broker}
		}),
		{words: "broker slow", form: "bw", run: slowBroker,
			equivalent: equivalent{text: texts.Say("no Kafka setting: a slow disk, or a machine with too much to do")}},
		fillDisk("broker disk-full", true, texts.Say("no Kafka setting: the disk is full")),
		fillDisk("broker disk-free", false, texts.Say("no Kafka setting: somebody makes room on the disk")),
		{words: "broker config", form: "w", settings: "*", run: configBroker,
			equivalent: equivalent{write: sameBrokerConfig}},
		elect("preferred", false),
		elect("unclean", true),
		{words: "reassign", form: "pw", run: reassign,
			equivalent: equivalent{text: "kafka-reassign-partitions" + server + " --execute --reassignment-json-file move.json  # @1 to @2"}},
		{words: "records delete", form: "pw", run: deleteRecords,
			equivalent: equivalent{text: "kafka-delete-records" + server + " --offset-json-file before.json  # %2 before @3"}},
	}
}

// cluster configures a cluster that is still empty. The settings "brokers", "controllers", "racks", "latency" and
// "date" describe the cluster itself. All other settings apply to every broker.
func setUpCluster(r *Runner, a *args) {
	cfg := sim.Cluster{Brokers: 1, Date: r.World.Config().Cluster.Date}
	for _, s := range a.Settings {
		switch s.Name {
		case "brokers":
			cfg.Brokers = int(r.Number(s.Name, s.Value, 1, maxBrokers))
		case "controllers":
			cfg.Controllers = int(r.Number(s.Name, s.Value, 0, cluster.MaxControllers))
		case "racks":
			cfg.Racks = strings.Split(s.Value, ",")
		case "latency":
			if cfg.LatencyMs = r.duration(s.Value); cfg.LatencyMs > MaxLatencyMs {
				r.Fail(texts.Say("The latency must be at most 1m."))
			}
		case "date":
			cfg.Date = protocol.Time(r.date(s.Value)) - r.World.Now()
		default:
			cfg.Settings = append(cfg.Settings, entry(s))
		}
	}
	if wrong := r.World.CheckCluster(&cfg); wrong != "" {
		r.Fail(wrong)
	}
	switch {
	case r.err != nil:
	case !r.World.SetCluster(cfg):
		r.Fail(texts.Say("The cluster is not empty, so its shape cannot change. First use: clear"))
	}
}

// brokerVerb returns a script command such as "broker stop"; the parameter second is its second word. The script
// command calls cmd to build the request for one broker, and sends that request.
func brokerVerb(second, form, text string, cmd func(a *args) protocol.Command) verb {
	words := "broker " + second
	return verb{words: words, form: "b" + form, equivalent: equivalent{text: text}, run: func(r *Runner, a *args) {
		if a.word(1) != "" && a.word(1) != "unsynced" {
			r.Fail(texts.Say("The only option of broker crash is unsynced, which loses the data that was not flushed to disk."))
		}
		r.brokerCall(cmd(a), second)
	}}
}

func addBroker(r *Runner, a *args) {
	rack, _ := a.setting("rack")
	r.brokerCall(&protocol.AddBroker{Rack: rack}, "")
}

func slowBroker(r *Runner, a *args) {
	ms := r.duration(a.words[1])
	if ms > MaxLatencyMs {
		r.Fail(texts.Say("A broker can be slowed by at most 1m."))
	}
	r.brokerCall(&protocol.SlowBroker{Broker: a.broker, DelayMs: ms}, "be slow")
}

func fillDisk(words string, full bool, text string) verb {
	return verb{words: words, form: "b", equivalent: equivalent{text: text}, run: func(r *Runner, a *args) {
		r.brokerCall(&protocol.FillDisk{Broker: a.broker, Full: full}, "do this")
	}}
}

// brokerCall sends a command about a broker. The parameter doing names the action for the error message, such as
// "stop".
func (r *Runner) brokerCall(cmd protocol.Command, doing string) {
	if r.err != nil {
		return
	}
	reason := ""
	code := r.World.Call(cmd, func(reply *protocol.Reply) { reason = reply.Reason })
	text := refuses
	switch code {
	case protocol.BrokerNotAvailable, protocol.InvalidRequest:
		text = texts.Say("The broker does not exist, or cannot {0} in its current state. Use: show brokers", or(doing, "do this"))
	case protocol.InvalidConfig:
		text = texts.Say("A setting is unknown, or its value is out of range.")
	}
	r.failWithCode(code, or(reason, text))
}

// allBrokers is the word that selects every broker in a line.
const allBrokers = "all"

func configBroker(r *Runner, a *args) {
	cmd := protocol.AlterBrokerConfig{}
	if a.words[0] != allBrokers {
		cmd.Broker = r.broker(a.words[0])
	}
	for _, s := range a.Settings {
		cmd.Entries = append(cmd.Entries, entry(s))
	}
	if cmd.Entries == nil {
		r.Fail(texts.Say("broker config needs a setting. Example: broker config 102 replica.lag.time.max.ms=10s"))
	}
	r.brokerCall(&cmd, "take this")
}

func sameBrokerConfig(l *Line) string {
	entity := " --entity-name " + texts.Quote(l.Words[2])
	if l.Words[2] == allBrokers {
		entity = " --entity-default"
	}
	return configText(l, "brokers"+entity)
}

// broker parses a broker id.
func (r *Runner) broker(text string) int32 {
	return int32(r.Number("a broker", text, int64(protocol.FirstBroker), int64(protocol.FirstBroker)+maxBrokers-1))
}

// brokers parses a comma-separated list of broker ids, such as 101,102.
func (r *Runner) brokers(text string) (list []int32) {
	for _, id := range strings.Split(text, ",") {
		list = append(list, r.broker(id))
	}
	return list
}

func elect(second string, unclean bool) verb {
	words := "elect " + second
	return verb{words: words, form: "|p",
		equivalent: equivalent{write: func(l *Line) string {
			s := equivalent{text: "kafka-leader-election" + server + " --election-type " + second + " --all-topic-partitions"}
			if len(l.Words) > 2 {
				topic, p := new(Runner).splitPartition(l.Words[2])
				s.text = "kafka-leader-election" + server + " --election-type " + second + " --topic " + texts.Quote(topic) + " --partition " + itoa(int64(p))
			}
			return s.text
		}},
		run: func(r *Runner, a *args) {
			cmd := &protocol.ElectLeaders{Unclean: unclean}
			if a.at != nil {
				cmd.Partitions = append(cmd.Partitions, a.at.TopicPartition)
			}
			r.partitionsCall(cmd)
		}}
}

// partitionsCall sends a command whose reply has one result per partition. The line fails with the first error.
// ELECTION_NOT_NEEDED counts as an error only if the reply has a single partition.
func (r *Runner) partitionsCall(cmd protocol.Command) {
	var list []protocol.PartitionResult
	code := r.World.Call(cmd, func(reply *protocol.Reply) {
		switch body := reply.Body.(type) {
		case *protocol.ElectLeadersReply:
			list = body.Partitions
		case *protocol.AlterReassignmentsReply:
			list = body.Partitions
		}
	})
	r.failWithCode(code, refuses)
	for _, p := range list {
		if p.Code != protocol.ElectionNotNeeded || len(list) == 1 {
			r.failWithCode(p.Code, texts.Say("{0}: {1}", protocol.TopicPartition{Topic: p.Topic, Partition: p.Partition}.String(), partitionRefusal(cmd, p.Code)))
		}
	}
}

func partitionRefusal(cmd protocol.Command, code protocol.Code) string {
	switch code {
	case protocol.ElectionNotNeeded:
		return texts.Say("The partition already has the right leader.")
	case protocol.PreferredLeaderNotAvailable:
		return texts.Say("The preferred replica is down or out of sync.")
	case protocol.InvalidReplicaAssignment:
		if c, ok := cmd.(*protocol.AlterReassignments); ok && c.Partitions[0].Replicas == nil {
			return texts.Say("None of the old replicas is in sync, so cancelling would lose records.")
		}
		return texts.Say("The replicas must be different brokers of this cluster.")
	case protocol.NoReassignmentInProgress:
		return texts.Say("The partition is not being reassigned.")
	}
	return texts.Say("No replica that is allowed to lead is up.")
}

// reassign moves a partition to other replicas. The argument "cancel" cancels a running reassignment.
func reassign(r *Runner, a *args) {
	move := protocol.Reassignment{Topic: a.at.Topic, Partition: a.at.Partition}
	if a.words[1] != "cancel" {
		move.Replicas = r.brokers(a.words[1])
	}
	if r.err == nil {
		r.partitionsCall(&protocol.AlterReassignments{Partitions: []protocol.Reassignment{move}})
	}
}

// deleteRecords advances a partition's log start offset. The argument "latest" means the high watermark.
func deleteRecords(r *Runner, a *args) {
	cmd := protocol.DeleteRecords{Topic: a.at.id, Partition: a.at.Partition, Before: -1}
	if a.words[1] != "latest" {
		cmd.Before = protocol.Offset(r.Number("an offset", a.words[1], 0, 1<<53))
	}
	if r.err == nil {
		code := r.World.Call(&cmd, nil)
		if code.Retriable() {
			r.failWithCode(code, NotNow)
		}
		r.failWithCode(code, texts.Say("The offset must be between the log start offset and the high watermark, and the topic must not be compacted only."))
	}
}

const maxBrokers = 9
