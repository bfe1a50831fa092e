package tools

import (
	"math"
	"slices"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
)

// topicFailed is the prefix of fatal errors of kafka-topics.
const topicFailed = "Error while executing topic command : "

// toolTopics implements kafka-topics.
func toolTopics(r *runner, o *options) {
	action := o.topicsAction(r)
	if r.err != nil {
		return
	}
	c := r.admin()
	switch {
	case r.err != nil:
	case action == "list":
		for _, t := range c.selectedTopics(o) {
			r.say(t.Name)
		}
	case action == "describe":
		r.describeTopics(c, o)
	case action == "create":
		r.createTopic(c, o)
	case action == "alter":
		r.addPartitions(c, o)
	default:
		for _, t := range c.requireTopics(o) {
			r.runPart(func() { c.sendChange(topicFailed, &protocol.DeleteTopic{Name: t.Name}) })
		}
	}
}

// topicsActions lists the actions of kafka-topics, and the options that each action accepts.
var topicsActions = [...]struct{ name, options string }{
	{"list", "topic exclude-internal"},
	{"describe", "topic topic-id if-exists exclude-internal under-replicated-partitions unavailable-partitions under-min-isr-partitions at-min-isr-partitions topics-with-overrides"},
	{"create", "topic partitions replication-factor replica-assignment config if-not-exists"},
	{"alter", "topic partitions replica-assignment if-exists"},
	{"delete", "topic if-exists"},
}

// topicsAction returns the selected action, such as "list". Like Kafka's TopicCommandOptions, it rejects options
// that this action does not accept.
func (o *options) topicsAction(r *runner) (name string) {
	n, allowed := 0, []string(nil)
	for _, a := range topicsActions {
		if o.has(a.name) {
			name, n, allowed = a.name, n+1, strings.Fields(a.options)
		}
	}
	if n != 1 {
		r.fail("Command must include exactly one action: --list, --describe, --create, --alter or --delete")
	}
	if name != "list" && name != "describe" {
		if topic := o.require(r, "topic"); name == "alter" && o.has("config") {
			r.fail(texts.Say("kafka-topics --alter no longer changes settings. Use: {0}", "kafka-configs --alter --entity-type topics --entity-name "+topic+" --add-config …"))
		}
	}
	for _, a := range topicsActions {
		for option := range strings.FieldsSeq(a.options) {
			if !slices.Contains(allowed, option) {
				o.checkExclusive(r, []string{option, name})
			}
		}
	}
	return name
}

// selectedTopics returns the topics that match --topic or --topic-id, or all topics if neither is set. --topic is
// a comma-separated list of regular expressions.
func (c *admin) selectedTopics(o *options) (list []protocol.TopicMetadata) {
	like, some := o.get("topic")
	like = strings.ReplaceAll(strings.ReplaceAll(like, " ", ""), ",", "|")
	id, byID := o.get("topic-id")
	for _, t := range c.topics() {
		switch fits := !some || c.r.matchesPattern(like, t.Name); {
		case c.r.err != nil:
			return nil
		case byID && c.r.topicUUID(t.Topic) != id, !byID && !fits, t.Internal && o.has("exclude-internal"):
		default:
			list = append(list, t)
		}
	}
	return list
}

// requireTopics is like selectedTopics, but fails the command if no topic matches and --if-exists is not set.
func (c *admin) requireTopics(o *options) []protocol.TopicMetadata {
	list := c.selectedTopics(o)
	name, some := o.get("topic")
	id, byID := o.get("topic-id")
	switch {
	case c.r.err != nil:
	case len(list) > 0 || o.has("if-exists"):
		return list
	case byID:
		c.r.fail(topicFailed + "TopicId '" + texts.Excerpt(id) + "' does not exist as expected")
	case some:
		c.r.failNoTopic(topicFailed+"Topic '"+texts.Excerpt(name)+"' does not exist as expected", name)
	}
	return nil
}

func (r *runner) createTopic(c *admin, o *options) {
	cmd := &protocol.CreateTopic{Name: o.require(r, "topic"), Partitions: -1, ReplicationFactor: -1, Replicas: r.replicaAssignment(o)}
	o.checkExclusive(r, []string{"replica-assignment", "partitions"})
	o.checkExclusive(r, []string{"replica-assignment", "replication-factor"})
	if text, ok := o.get("replication-factor"); ok {
		n := r.parseNumber("--replication-factor", text, math.MinInt32, math.MaxInt32)
		if cmd.ReplicationFactor = int16(n); n < 1 || n > math.MaxInt16 {
			r.fail(topicFailed + "The replication factor must be between 1 and 32767 inclusive")
		}
	}
	if text, ok := o.get("partitions"); ok {
		if cmd.Partitions = int32(r.parseNumber("--partitions", text, math.MinInt32, math.MaxInt32)); cmd.Partitions < 1 {
			r.fail(topicFailed + "The partitions must be greater than 0")
		}
	}
	for _, text := range o.all("config") {
		cmd.Config = append(cmd.Config, r.configEntry("--config", text))
	}
	if r.err != nil {
		return
	}
	if strings.ContainsAny(cmd.Name, "._") {
		r.say("WARNING: Due to limitations in metric names, topics with a period ('.') or underscore ('_') could collide. To avoid issues it is best to use either, but not both.")
	}
	code, reason := c.askController(cmd)
	if code == protocol.TopicAlreadyExists && o.has("if-not-exists") {
		return
	}
	r.did.Sent = true
	if code == protocol.InvalidReplicationFactor {
		r.fail(texts.Say("{0} ({1})", topicFailed+reason, r.script.MoreBrokersHint(cmd)))
	}
	if !c.failOnCode(topicFailed, code, reason) {
		r.say("Created topic " + cmd.Name + ".")
	}
}

// configEntry parses a setting of the form name=value.
func (r *runner) configEntry(option, text string) protocol.ConfigEntry {
	name, value, ok := strings.Cut(text, "=")
	if !ok {
		r.fail(texts.Say("{0} {1} is not name=value.", option, texts.Excerpt(text)))
	}
	r.settings = append(r.settings, script.Setting{Name: name, Value: value})
	return protocol.ConfigEntry{Name: strings.TrimSpace(name), Value: strings.TrimSpace(value)}
}

// replicaAssignment parses --replica-assignment, such as 101:102,102:103, into the brokers of each partition. It
// returns nil if the option is not set.
func (r *runner) replicaAssignment(o *options) (replicas [][]int32) {
	text, ok := o.get("replica-assignment")
	if !ok {
		return nil
	}
	for _, partition := range strings.Split(text, ",") {
		var brokers []int32
		for _, id := range strings.Split(partition, ":") {
			brokers = append(brokers, r.parseBroker(strings.TrimSpace(id)))
		}
		replicas = append(replicas, brokers)
	}
	return replicas
}

func (r *runner) addPartitions(c *admin, o *options) {
	count := int32(r.parseNumber("--partitions", o.require(r, "partitions"), math.MinInt32, math.MaxInt32))
	replicas := r.replicaAssignment(o)
	for _, t := range c.requireTopics(o) {
		cmd := &protocol.CreatePartitions{Name: t.Name, Count: count}
		// The option also lists the existing partitions. Send only the new partitions.
		if replicas != nil {
			cmd.Replicas = replicas[min(len(replicas), len(t.Partitions)):]
		}
		r.runPart(func() { c.sendChange(topicFailed, cmd) })
	}
}
