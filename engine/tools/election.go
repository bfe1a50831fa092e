package tools

import (
	"partita/engine/ascii"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// toolElection implements kafka-leader-election.
func toolElection(r *runner, o *options) {
	kind := ascii.Lower(o.require(r, "election-type"))
	cmd := &protocol.ElectLeaders{Unclean: kind == "unclean"}
	if !cmd.Unclean && kind != "preferred" {
		r.fail(sim.Say("--election-type {0}: there are preferred and unclean", clip(kind)))
	}
	if !o.has("all-topic-partitions") {
		cmd.Partitions = []protocol.TopicPartition{o.partition(r)}
	}
	c := r.admin()
	for _, at := range cmd.Partitions {
		if t := c.topic(at.Topic); t.Code != protocol.None {
			r.failNoTopic(at.Topic)
		} else if int(at.Partition) >= len(t.Partitions) {
			r.fail(sim.Say("there is no {0}: {1} has the partitions 0 to {2}", clip(at.String()), at.Topic, itoa(int64(len(t.Partitions))-1)))
		}
	}
	if r.err != nil {
		return
	}
	r.changed = true
	reply := c.request(c.first, cmd)
	body, ok := reply.Body.(*protocol.ElectLeadersReply)
	if !ok {
		c.failOnCode("", reply.Code, reply.Reason)
		return
	}
	done, valid, failed := "", "", ""
	for _, p := range body.Partitions {
		name := protocol.TopicPartition{Topic: p.Topic, Partition: p.Partition}.String()
		switch p.Code {
		case protocol.None:
			done += ", " + name
		case protocol.ElectionNotNeeded:
			valid += ", " + name
		default:
			failed += "\nError completing leader election (" + kind + ") for partition: " + name + ": " + p.Code.String()
		}
	}
	if done != "" {
		r.say("Successfully completed leader election (" + kind + ") for partitions " + done[2:])
	}
	if valid != "" {
		r.say("Valid replica already elected for partitions " + valid[2:])
	}
	if failed != "" {
		r.say(failed[1:])
	}
}
