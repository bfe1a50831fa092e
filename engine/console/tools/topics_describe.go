package tools

import (
	"encoding/base64"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// describedTopic holds the data that kafka-topics --describe prints for a topic.
type describedTopic struct {
	*protocol.TopicMetadata
	Settings []protocol.DescribedConfig     // all settings, including the defaults
	moving   []protocol.OngoingReassignment // the topic's ongoing reassignments
}

// moveOf returns the ongoing reassignment of a partition, or the zero value if the partition is not being
// reassigned.
func (t *describedTopic) moveOf(partition int) protocol.OngoingReassignment {
	for i := range t.moving {
		if int(t.moving[i].Partition) == partition {
			return t.moving[i]
		}
	}
	return protocol.OngoingReassignment{}
}

// replicationFactor counts the replicas of a partition, without the replicas that a reassignment adds.
func (t *describedTopic) replicationFactor(partition int) int {
	if m := t.moveOf(partition); len(m.Replicas) > 0 {
		return len(m.Replicas) - len(m.Adding)
	} else if partition >= len(t.Partitions) {
		return 0
	}
	return len(t.Partitions[partition].Replicas)
}

// changedSettings returns a text with the topic's settings that do not come from Kafka's defaults. It also returns
// the value of min.insync.replicas.
func (t *describedTopic) changedSettings() (text string, minISR int) {
	for i := range t.Settings {
		s := &t.Settings[i]
		if s.Source != config.DefaultConfig {
			text += "," + s.Name + "=" + s.Value
		}
		if s.Name == "min.insync.replicas" {
			n, _ := strconv.ParseInt(s.Value, 10, 32)
			minISR = int(n)
		}
	}
	return strings.TrimPrefix(text, ","), minISR
}

// reassignments returns the ongoing partition reassignments, sorted by topic and partition.
func (c *admin) reassignments() ([]protocol.OngoingReassignment, error) {
	reply := c.request(c.first, &protocol.ListReassignments{})
	if body, ok := reply.Body.(*protocol.ListReassignmentsReply); ok {
		return body.Partitions, nil
	}
	return nil, missingBodyError(reply.Code, reply.Reason)
}

// topicUUID returns the id of a topic in the Kafka protocol, as Kafka's tools print it.
func (r *runner) topicUUID(id protocol.TopicID) string {
	return uuidText(protocol.TopicUUIDIn(r.script.Cluster, id))
}

// reports lists the options of --describe that select only unhealthy partitions.
var reports = []string{"under-replicated-partitions", "unavailable-partitions", "under-min-isr-partitions", "at-min-isr-partitions"}

// describeTopics prints topics and their partitions. With a filter such as --unavailable-partitions, it prints
// only the matching partitions.
func (r *runner) describeTopics(c *admin, o *options) {
	for _, report := range reports {
		o.checkExclusive(r, []string{report, "topics-with-overrides"})
	}
	topics := c.requireTopics(o)
	if topics == nil {
		return
	}
	live, moving := c.brokers(), map[string][]protocol.OngoingReassignment{}
	all, _ := c.reassignments() // Kafka's tool ignores this error too
	for _, m := range all {
		moving[m.Topic] = append(moving[m.Topic], m)
	}
	for i := range topics {
		t := describedTopic{TopicMetadata: &topics[i], moving: moving[topics[i].Name]}
		r.runPart(func() {
			if c.failOnCode(topicFailed+texts.Excerpt(t.Name)+": ", t.Code, "") {
				return
			}
			reply := c.request(c.first, &protocol.DescribeConfigs{Topic: t.Name})
			if body, ok := reply.Body.(*protocol.DescribeConfigsReply); ok {
				t.Settings = body.Entries
			}
			r.describeTopic(o, &t, live)
			c.failOnCode(topicFailed+"The settings of "+texts.Excerpt(t.Name)+" are missing: ", reply.Code, reply.Reason)
		})
	}
}

func (r *runner) describeTopic(o *options, t *describedTopic, live []protocol.BrokerMetadata) {
	troubled, overrides := o.count(reports) > 0, o.has("topics-with-overrides")
	settings, minimum := t.changedSettings()
	if !troubled && (settings != "" || !overrides) {
		r.say("Topic: " + t.Name + "\tTopicId: " + r.topicUUID(t.Topic) + "\tPartitionCount: " + strconv.Itoa(len(t.Partitions)) +
			"\tReplicationFactor: " + strconv.Itoa(t.replicationFactor(0)) + "\tConfigs: " + settings)
	}
	for p := range t.Partitions {
		part := &t.Partitions[p]
		inSync := len(part.ISR)
		if !troubled && !overrides ||
			o.has("under-replicated-partitions") && t.replicationFactor(p) > inSync ||
			o.has("unavailable-partitions") && !lists.Any(len(live), func(i int) bool { return live[i].ID == part.Leader }) ||
			o.has("under-min-isr-partitions") && (part.Leader < 0 || inSync < minimum) ||
			o.has("at-min-isr-partitions") && inSync == minimum {
			r.describePartition(t, p)
		}
	}
}

func (r *runner) describePartition(t *describedTopic, index int) {
	p, leader := &t.Partitions[index], "none"
	if p.Leader >= 0 {
		leader = itoa(int64(p.Leader))
	}
	line := "\tTopic: " + t.Name + "\tPartition: " + strconv.Itoa(index) + "\tLeader: " + leader + "\tReplicas: " + ids(p.Replicas) + "\tIsr: " + ids(p.ISR)
	if m := t.moveOf(index); len(m.Replicas) > 0 {
		line += "\tAdding Replicas: " + ids(m.Adding) + "\tRemoving Replicas: " + ids(m.Removing)
	}
	r.say(line + "\tElr: " + ids(p.ELR) + "\tLastKnownElr: " + ids(p.LastELR))
}

func ids(list []int32) string {
	text := ""
	for _, id := range list {
		text += "," + itoa(int64(id))
	}
	return strings.TrimPrefix(text, ",")
}

// uuidText formats a UUID as Kafka does: URL-safe base64 without padding.
func uuidText(id [16]byte) string { return base64.RawURLEncoding.EncodeToString(id[:]) }
