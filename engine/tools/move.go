package tools

import (
	"strings"

	"partita/engine/protocol"
	"partita/engine/sim"
)

// This file implements the tools that read a JSON file. The console has no files, so the user passes the JSON text
// instead of a file name.

// moveEntry is an element of the "partitions" array in a tool's JSON input.
type moveEntry struct {
	protocol.TopicPartition
	offset   int64
	replicas []int32
}

// parseEntries parses JSON of the form {"partitions":[{"topic":"orders","partition":0, …}],"version":1}.
func (r *runner) parseEntries(flag, text string) (list []moveEntry) {
	text = strings.TrimSpace(text)
	if !strings.HasPrefix(text, "{") {
		r.fail(sim.Say("--{0}: there are no files behind this console. Write what would be in it, between quotes: {1}", flag,
			`'{"version":1,"partitions":[{"topic":"orders","partition":0,"replicas":[102,103],"offset":5}]}'`))
		return nil
	}
	_, text, found := strings.Cut(text, `"partitions"`)
	for _, one := range strings.Split(text, "{")[1:] {
		at := moveEntry{offset: -1}
		at.Topic = strings.Trim(jsonField(one, "topic"), `"`)
		if at.Topic == "" || jsonField(one, "partition") == "" {
			r.fail("Each of the \"partitions\" needs a \"topic\" and a \"partition\".")
			return nil
		}
		at.Partition = protocol.Partition(r.parseNumber("a partition", jsonField(one, "partition"), 0, protocol.MaxPartitions-1))
		if text := jsonField(one, "offset"); text != "" {
			at.offset = r.parseNumber("an offset", text, -1, 1<<53)
		}
		for _, id := range strings.Split(strings.Trim(jsonField(one, "replicas"), "[]"), ",") {
			if id = strings.TrimSpace(id); id != "" {
				at.replicas = append(at.replicas, int32(r.parseNumber("a broker", id, 0, 1<<31-1)))
			}
		}
		list = append(list, at)
	}
	if !found || len(list) == 0 {
		r.fail("The JSON has no \"partitions\".")
	}
	return list
}

// jsonField returns the raw text of the named field in a flat JSON object.
func jsonField(object, name string) string {
	_, value, _ := strings.Cut(object, `"`+name+`"`)
	value = strings.TrimLeft(value, ": \t\n")
	end := strings.IndexAny(value, ",}")
	if strings.HasPrefix(value, "[") {
		end = strings.IndexByte(value, ']') + 1
	}
	if end < 0 {
		return ""
	}
	return strings.TrimSpace(value[:end])
}

// toolDeleteRecords implements kafka-delete-records.
func toolDeleteRecords(r *runner, o *options) {
	list := r.parseEntries("offset-json-file", o.require(r, "offset-json-file"))
	c := r.admin()
	if r.err != nil {
		return
	}
	r.changed = true
	r.say("Executing records delete operation")
	r.say("Records delete operation completed:")
	for _, at := range list {
		t := c.topic(at.Topic)
		if t.Code != protocol.None || int(at.Partition) >= len(t.Partitions) {
			r.say("partition: " + at.String() + "\terror: " + defaultErrorText(protocol.UnknownTopicOrPartition))
			continue
		}
		reply := c.request(t.Partitions[at.Partition].Leader, &protocol.DeleteRecords{Topic: t.Topic, Partition: at.Partition, Before: protocol.Offset(at.offset)})
		if reply.Code != protocol.None {
			r.say("partition: " + at.String() + "\terror: " + defaultErrorText(reply.Code))
			continue
		}
		r.say("partition: " + at.String() + "\tlow_watermark: " + itoa(int64(reply.Offset)))
	}
}

// toolReassign implements kafka-reassign-partitions.
func toolReassign(r *runner, o *options) {
	if !o.requireOne(r, "execute", "verify", "cancel", "list", "generate") {
		return
	}
	if o.has("generate") {
		r.fail(sim.Say("--generate draws replicas by chance: say yourself where they are to be, as in: {0}", "reassign orders-0 102,103"))
		return
	}
	c := r.admin()
	if o.has("list") {
		r.listMoves(c)
		return
	}
	list := r.parseEntries("reassignment-json-file", o.require(r, "reassignment-json-file"))
	if r.err != nil {
		return
	}
	if o.has("verify") {
		r.verifyMoves(c, list)
		return
	}
	cmd := &protocol.AlterReassignments{}
	before, names := "", ""
	for _, at := range list {
		t := c.topic(at.Topic)
		if t.Code != protocol.None || int(at.Partition) >= len(t.Partitions) {
			r.fail("Error: " + defaultErrorText(protocol.UnknownTopicOrPartition))
			return
		}
		before += `,{"topic":"` + at.Topic + `","partition":` + itoa(int64(at.Partition)) + `,"replicas":[` + ids(t.Partitions[at.Partition].Replicas) + `]}`
		names += "," + at.String()
		move := protocol.Reassignment{Topic: at.Topic, Partition: at.Partition}
		if o.has("execute") {
			move.Replicas = at.replicas
		}
		cmd.Partitions = append(cmd.Partitions, move)
	}
	r.changed = true
	reply := c.request(c.first, cmd)
	body, ok := reply.Body.(*protocol.AlterReassignmentsReply)
	if !ok {
		c.failOnCode("", reply.Code, reply.Reason)
		return
	}
	for _, p := range body.Partitions {
		if p.Code != protocol.None {
			c.failOnCode("Error reassigning partition(s):\n"+protocol.TopicPartition{Topic: p.Topic, Partition: p.Partition}.String()+": ", p.Code, p.Why)
			return
		}
	}
	if o.has("cancel") {
		r.say("Successfully cancelled partition reassignments for: " + names[1:])
		return
	}
	r.say("Current partition replica assignment\n\n{\"version\":1,\"partitions\":[" + before[1:] + "]}\n\nSave this to use as the --reassignment-json-file option during rollback")
	plural := ""
	if len(list) > 1 {
		plural = "s"
	}
	r.say("Successfully started partition reassignment" + plural + " for " + names[1:])
}

// listMoves prints the partition reassignments that are in progress.
func (r *runner) listMoves(c *admin) {
	if r.err != nil {
		return
	}
	body, ok := c.request(c.first, &protocol.ListReassignments{}).Body.(*protocol.ListReassignmentsReply)
	if !ok || len(body.Partitions) == 0 {
		r.say("No partition reassignments found.")
		return
	}
	r.say("Current partition reassignments:")
	for i := range body.Partitions {
		p := &body.Partitions[i]
		text := p.Topic + "-" + itoa(int64(p.Partition)) + ": replicas: " + ids(p.Replicas) + "."
		if len(p.Adding) > 0 {
			text += " adding: " + ids(p.Adding) + "."
		}
		if len(p.Removing) > 0 {
			text += " removing: " + ids(p.Removing) + "."
		}
		r.say(text)
	}
}

// verifyMoves prints the status of each reassignment in list.
func (r *runner) verifyMoves(c *admin, list []moveEntry) {
	r.say("Status of partition reassignment:")
	under := c.reassignments()
	for _, at := range list {
		t := c.topic(at.Topic)
		name := at.String()
		if t.Code != protocol.None || int(at.Partition) >= len(t.Partitions) {
			r.say("Reassignment of partition " + name + " is not there.")
			continue
		}
		moving := false
		for _, m := range under {
			moving = moving || m.Topic == at.Topic && m.Partition == at.Partition
		}
		switch now := ids(t.Partitions[at.Partition].Replicas); {
		case moving:
			r.say("Reassignment of partition " + name + " is still in progress.")
		case now != ids(at.replicas):
			r.say("There is no active reassignment of partition " + name + ", but replica set is " + now + " rather than " + ids(at.replicas) + ".")
		default:
			r.say("Reassignment of partition " + name + " is completed.")
		}
	}
}
