package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

var topicVerbs = []verb{
	{words: "topic create", form: "w", settings: "*", run: createTopic,
		equivalent: equivalent{text: "kafka-topics" + server + " --create --topic @2", props: " --config ",
			flags: "partitions=--partitions replication=--replication-factor replicas=--replica-assignment"}},
	{words: "topic delete", form: "w",
		run:        func(r *Runner, a *args) { r.topicCall(&protocol.DeleteTopic{Name: a.words[0]}, a.words[0], "") },
		equivalent: equivalent{text: "kafka-topics" + server + " --delete --topic @2"}},
	{words: "topic partitions", form: "ww", run: addPartitions,
		equivalent: equivalent{text: "kafka-topics" + server + " --alter --topic @2 --partitions @3"}},
	{words: "topic config", form: "w", settings: "*", run: configTopic,
		equivalent: equivalent{write: sameConfig}},
}

// createTopic runs "topic create". The settings partitions=, replication= and replicas= become fields of the
// request. All other settings become the topic's configuration.
func createTopic(r *Runner, a *args) {
	cmd := protocol.CreateTopic{Name: a.words[0], Partitions: -1, ReplicationFactor: -1}
	for _, s := range a.Settings {
		switch s.Name {
		case "partitions":
			cmd.Partitions = int32(r.Number(s.Name, s.Value, 1, protocol.MaxPartitions))
		case "replication":
			cmd.ReplicationFactor = int16(r.Number(s.Name, s.Value, 1, maxBrokers))
		case "replicas":
			for _, list := range strings.Split(s.Value, ",") {
				cmd.Replicas = append(cmd.Replicas, r.brokers(strings.ReplaceAll(list, ":", ",")))
			}
		default:
			if own := spellingSuggestion(s.Name, "partitions, replication, replicas"); own != "" {
				r.Fail(texts.Say("Use {0} instead of {1}.", own+"="+s.Value, texts.Excerpt(s.Name)))
			}
			cmd.Config = append(cmd.Config, entry(s))
		}
	}
	r.topicCall(&cmd, cmd.Name, "")
}

func addPartitions(r *Runner, a *args) {
	cmd := protocol.CreatePartitions{Name: a.words[0], Count: int32(r.Number("the number of partitions", a.words[1], 1, protocol.MaxPartitions))}
	t, _ := r.World.Engine().Topic(cmd.Name)
	r.topicCall(&cmd, cmd.Name, texts.Say("{0} has {1} partitions, and that number can only grow.", cmd.Name, itoa(int64(t.Partitions))))
}

func configTopic(r *Runner, a *args) {
	cmd := protocol.AlterConfig{Topic: a.words[0]}
	for _, s := range a.Settings {
		cmd.Entries = append(cmd.Entries, entry(s))
	}
	if cmd.Entries == nil {
		r.Fail(texts.Say("topic config needs a setting. Example: topic config orders retention.ms=60000"))
	}
	r.topicCall(&cmd, cmd.Topic, "")
}

// NoEffectNote returns a phrase that names the settings that are accepted and change nothing, or "".
func NoEffectNote(settings []Setting) string {
	var names []string
	for _, s := range settings {
		if config.HasNoEffect(entry(s)) {
			names = append(names, s.Name)
		}
	}
	if names == nil {
		return ""
	}
	return texts.Say("Note: these settings have no effect here: {0}", strings.Join(names, ", "))
}

// entry converts a script setting to a config entry. An empty value restores the default.
func entry(s Setting) protocol.ConfigEntry {
	return protocol.ConfigEntry{Name: s.Name, Value: kafkaValue(s), Unset: s.Value == ""}
}

// TopicLimitPhrase returns the error text for a world that has reached its maximum number of topics or partitions.
func (r *Runner) TopicLimitPhrase() string {
	topics, partitions := 0, int64(0)
	r.World.Engine().Topics(func(t cluster.TopicView) bool {
		if !t.Internal {
			topics, partitions = topics+1, partitions+int64(t.Partitions)
		}
		return true
	})
	maxTopics, maxPartitions := r.World.Engine().TopicLimits()
	if topics >= maxTopics {
		return texts.Say("The cluster can have at most {0} topics. Delete one first. To raise the limit, start partita with --max-topics.", itoa(int64(maxTopics)))
	}
	return texts.Say("The cluster can have at most {0} partitions, and already has {1}. To raise the limit, start partita with --max-partitions.", itoa(int64(maxPartitions)), itoa(partitions))
}

// MoreBrokersHint returns a phrase that says how to get the brokers for a command that asks for too many replicas.
func (r *Runner) MoreBrokersHint(cmd protocol.Command) string {
	brokers := int64(len(r.World.Engine().Brokers(nil))) + 1
	if c, ok := cmd.(*protocol.CreateTopic); ok {
		brokers = max(brokers, int64(c.ReplicationFactor))
	}
	switch {
	case brokers > maxBrokers:
		return texts.Say("A cluster can have at most 9 brokers here.")
	case r.Live:
		return texts.Say("For more brokers, start partita serve with --brokers {0}.", itoa(brokers))
	}
	return texts.Say("For more brokers, begin with the line {0}, or use: broker add", "cluster brokers="+itoa(brokers))
}

// topicCall sends a command about a topic, and fails the script line with an explanation if the cluster rejects
// the command. The parameter partitions is the explanation to use for the error INVALID_PARTITIONS.
func (r *Runner) topicCall(cmd protocol.Command, topic, partitions string) {
	if r.err != nil {
		return
	}
	reason := ""
	code := r.World.Call(cmd, func(reply *protocol.Reply) { reason = reply.Reason })
	text := refuses
	switch code {
	case protocol.TopicAlreadyExists:
		text = texts.Say("A topic called {0} already exists.", texts.Excerpt(topic))
	case protocol.UnknownTopicOrPartition:
		text = r.NoTopic(topic)
	case protocol.InvalidTopic:
		text = texts.Say("{0} is not a valid topic name, or is an internal topic. Use up to 249 letters, digits, dots, _ and -.", texts.Excerpt(topic))
	case protocol.InvalidPartitions:
		text = partitions
	case protocol.PolicyViolation:
		text = r.TopicLimitPhrase()
	case protocol.InvalidReplicationFactor:
		text = texts.Say("{0} {1}", texts.Say("A partition has at most one replica on each broker. Brokers that are down count, too."), r.MoreBrokersHint(cmd))
	case protocol.InvalidReplicaAssignment:
		text = texts.Say("Each partition needs the same number of different brokers, and one of them must be running. Example: replicas=101:102,102:103")
	case protocol.InvalidConfig:
		text = or(reason, texts.Say("A setting is unknown, or its value is out of range."))
	}
	r.failWithCode(code, text)
}

func sameConfig(l *Line) string {
	return configText(l, "topics --entity-name "+texts.Quote(l.Words[2]))
}

// configText returns the kafka-configs command that applies the settings of a line to an entity, such as a topic.
func configText(l *Line, entity string) string {
	set, unset := "", ""
	for _, s := range l.Settings {
		if e := entry(s); e.Unset {
			unset += "," + e.Name
		} else if strings.Contains(e.Value, ",") {
			set += "," + e.Name + "=[" + e.Value + "]"
		} else {
			set += "," + e.Name + "=" + e.Value
		}
	}
	text := "kafka-configs" + server + " --alter --entity-type " + entity
	if set != "" {
		text += " --add-config " + texts.Quote(set[1:])
	}
	if unset != "" {
		text += " --delete-config " + texts.Quote(unset[1:])
	}
	return text
}

// WritableTopic returns the named topic. It fails the line and returns nil if the topic is missing or internal.
func (r *Runner) WritableTopic(name string) *cluster.TopicView {
	t := r.topic(name)
	if t != nil && t.Internal {
		r.Fail(texts.Say("{0} is an internal topic. Only the cluster writes to it.", name))
		return nil
	}
	return t
}

// settingsText formats settings as name=value pairs in script syntax.
func settingsText(settings []Setting) string {
	return strings.TrimLeft(string(appendSettings(nil, settings)), " ")
}
