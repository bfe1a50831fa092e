package tools

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// toolElection implements kafka-leader-election.
func toolElection(r *runner, o *options) {
	kind := strings.ToLower(o.require(r, "election-type"))
	cmd := &protocol.ElectLeaders{Unclean: kind == "unclean"}
	if !cmd.Unclean && kind != "preferred" {
		r.fail(texts.Say("--election-type {0} is unknown. Use preferred or unclean.", texts.Excerpt(kind)))
	}
	c := r.admin()
	if o.has("topic") == o.has("all-topic-partitions") {
		r.fail("One and only one of the following options is required: topic, all-topic-partitions, path-to-json-file")
	} else if o.has("topic") || o.has("partition") {
		at := o.partition(r)
		cmd.Partitions = c.requirePartitions(at.Topic, int32(at.Partition))
	}
	if r.err != nil {
		return
	}
	r.did.Sent = true
	reply := c.request(c.first, cmd)
	body, ok := reply.Body.(*protocol.ElectLeadersReply)
	if !ok {
		c.failOnCode("", reply.Code, reply.Reason)
		return
	}
	var done, valid, failed []string
	kind = strings.ToUpper(kind)
	for _, p := range body.Partitions {
		name := protocol.TopicPartition{Topic: p.Topic, Partition: p.Partition}.String()
		switch p.Code {
		case protocol.None:
			done = append(done, name)
		case protocol.ElectionNotNeeded:
			// With --all-topic-partitions, Kafka's brokers do not report partitions that need no election.
			if cmd.Partitions != nil {
				valid = append(valid, name)
			}
		default:
			failed = append(failed, "Error completing leader election ("+kind+") for partition: "+name+": "+p.Code.String())
		}
	}
	if done != nil {
		r.say("Successfully completed leader election (" + kind + ") for partitions " + strings.Join(done, ", "))
	}
	if valid != nil {
		r.say("Valid replica already elected for partitions " + strings.Join(valid, ", "))
	}
	if failed != nil {
		r.fail(strings.Join(failed, "\n"))
	}
}
