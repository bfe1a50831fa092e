package tools

import (
	"math"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// This file implements the tools that read a JSON file. The user can also pass the JSON text instead of a file
// name.

// moveEntry is an element of the "partitions" array in a tool's JSON input.
type moveEntry struct {
	protocol.TopicPartition
	offset   int64
	replicas []int32
}

// readJSONList parses the JSON object of a flag, and returns the elements of its array with the given name.
func (r *runner) readJSONList(o *options, flag, name string) []jsonValue {
	text := o.require(r, flag)
	if r.err == nil && !strings.HasPrefix(strings.TrimSpace(text), "{") {
		text = o.file(r, flag)
	}
	root, wrongAt := parseJSON(text)
	if wrongAt >= 0 {
		r.fail(texts.Say("The input is not valid JSON. The error is near byte {0}.", itoa(int64(wrongAt+1))))
	}
	if version := root.field("version"); version.kind != jsonMissing && r.parseNumber("version", r.numberText(version), 0, math.MaxInt32) != 1 {
		r.fail("Not supported version field value " + version.text)
	}
	list := root.field(name)
	if list.kind != jsonArray || len(list.items) == 0 {
		r.fail("The JSON has no \"" + name + "\".")
		return nil
	}
	return list.items
}

// numberText returns a JSON number as it is written. Any other value fails the command.
func (r *runner) numberText(v jsonValue) string {
	if v.kind != jsonNumber {
		r.fail(texts.Say("In the JSON, a version, a partition, an offset and a broker must be numbers without quotes."))
	}
	return v.text
}

// parseEntries parses the JSON of a flag: {"partitions":[{"topic":"orders","partition":0, …}],"version":1}. The
// last argument names one more JSON field that each entry must have: "offset" or "replicas".
func (r *runner) parseEntries(o *options, flag, required string) (list []moveEntry) {
	seen := map[protocol.TopicPartition]bool{}
	for _, object := range r.readJSONList(o, flag, "partitions") {
		at := r.parseEntry(object, required)
		if seen[at.TopicPartition] {
			r.fail("The JSON contains duplicate topic partitions: " + texts.Excerpt(at.String()))
		}
		list, seen[at.TopicPartition] = append(list, at), true
	}
	return list
}

func (r *runner) parseEntry(object jsonValue, required string) (at moveEntry) {
	topic, partition, value := object.field("topic"), object.field("partition"), object.field(required)
	if topic.kind != jsonString || partition.kind == jsonMissing || value.kind == jsonMissing {
		r.fail("Each of the \"partitions\" needs \"topic\", \"partition\" and \"" + required + "\".")
	}
	at.Topic = topic.text
	at.Partition = protocol.Partition(r.parseNumber("a partition", r.numberText(partition), 0, math.MaxInt32))
	if required == "offset" {
		at.offset = r.parseNumber("an offset", r.numberText(value), -1, 1<<53)
		return at
	}
	if value.kind != jsonArray || len(value.items) == 0 {
		r.fail("Partition replica list cannot be empty")
	}
	for _, id := range value.items {
		at.replicas = append(at.replicas, r.parseBroker(r.numberText(id)))
	}
	r.checkLogDirs(object.field("log_dirs"), len(at.replicas))
	return at
}

// checkLogDirs fails the command unless the optional field "log_dirs" leaves each replica in its broker's only directory.
func (r *runner) checkLogDirs(dirs jsonValue, replicas int) {
	isOther := func(dir jsonValue) bool { return dir.text != "any" && dir.text != protocol.DefaultLogDir }
	if dirs.kind != jsonMissing && (dirs.kind != jsonArray || len(dirs.items) != replicas || lists.Has(dirs.items, isOther)) {
		r.fail(texts.Say("A broker has one log directory here. In log_dirs, write {0} once for each replica.", `"any"`))
	}
}

// toolDeleteRecords implements kafka-delete-records.
func toolDeleteRecords(r *runner, o *options) {
	list := r.parseEntries(o, "offset-json-file", "offset")
	c := r.admin()
	if r.err != nil {
		return
	}
	r.did.Sent = true
	r.say("Executing records delete operation")
	r.say("Records delete operation completed:")
	for _, at := range list {
		var reply protocol.Reply
		topic, leader, err := c.leader(at.TopicPartition)
		if err == nil {
			reply = c.request(leader, &protocol.DeleteRecords{Topic: topic, Partition: at.Partition, Before: protocol.Offset(at.offset)})
			err = failure(reply.Code, reply.Reason)
		}
		if err != nil {
			r.say("partition: " + at.String() + "\terror: " + err.Error())
		} else {
			r.say("partition: " + at.String() + "\tlow_watermark: " + itoa(int64(reply.Offset)))
		}
	}
}

// toolReassign implements kafka-reassign-partitions.
func toolReassign(r *runner, o *options) {
	if o.requireOne(r, "execute", "verify", "cancel", "list", "generate") && o.has("generate") {
		r.generateMoves(o)
		return
	}
	var list []moveEntry
	if !o.has("list") {
		list = r.parseEntries(o, "reassignment-json-file", "replicas")
	}
	lists.SortBy(len(list), func(i, j int) bool {
		return list[i].Topic < list[j].Topic || list[i].Topic == list[j].Topic && list[i].Partition < list[j].Partition
	}, func(i, j int) { list[i], list[j] = list[j], list[i] })
	c := r.admin()
	if r.err != nil {
		return
	}
	ongoing, err := c.reassignments()
	moving := map[protocol.TopicPartition]bool{}
	for i := range ongoing {
		moving[protocol.TopicPartition{Topic: ongoing[i].Topic, Partition: ongoing[i].Partition}] = true
	}
	switch {
	case c.failOnError("", err):
	case o.has("list"):
		r.listMoves(ongoing)
	case o.has("verify"):
		r.verifyMoves(c, list, moving)
	case o.has("cancel"):
		r.cancelMoves(c, list, moving)
	case len(ongoing) > 0 && !o.has("additional"):
		r.fail("Cannot execute because there is an existing partition assignment.  Use --additional to override this and create a new partition assignment in addition to the existing one.")
	default:
		r.startMoves(c, list)
	}
}

// replicas returns the brokers of a partition, or fails the command.
func (c *admin) replicas(at protocol.TopicPartition) []int32 {
	if c.requirePartitions(at.Topic, int32(at.Partition)); c.r.err != nil {
		return nil
	}
	return c.topic(at.Topic).Partitions[at.Partition].Replicas
}

// startMoves starts reassignments, and prints the JSON that reverts them.
func (r *runner) startMoves(c *admin, list []moveEntry) {
	var before []string
	for _, at := range list {
		before = append(before, moveJSON(at.TopicPartition, c.replicas(at.TopicPartition)))
	}
	if r.err != nil {
		return
	}
	// Print the JSON first, because the controller can accept some partitions and reject others.
	r.sayAsIs("Current partition replica assignment\n\n" + movesJSON(before) + "\n\nSave this to use as the --reassignment-json-file option during rollback")
	c.alterReassignments(list, "Error reassigning partition(s):", "Successfully started partition reassignment", " for ")
}

// cancelMoves cancels the reassignments in list that are in progress.
func (r *runner) cancelMoves(c *admin, list []moveEntry, moving map[protocol.TopicPartition]bool) {
	var active []moveEntry
	for _, at := range list {
		if moving[at.TopicPartition] {
			active = append(active, moveEntry{TopicPartition: at.TopicPartition})
		}
	}
	if active == nil {
		r.say("None of the specified partition reassignments are active.")
	} else {
		c.alterReassignments(active, "Error cancelling partition reassignment for:", "Successfully cancelled partition reassignment", " for: ")
	}
	// This message is about moves between log directories, not about reassignments.
	r.say("None of the specified partition moves are active.")
}

// alterReassignments sends the entries to the controller. An entry without replicas cancels a reassignment. The
// parameter failed is the start of the error message. The success message consists of the parameter done (plus "s"
// for several partitions), the separator and the partition names.
func (c *admin) alterReassignments(list []moveEntry, failed, done, separator string) {
	cmd := &protocol.AlterReassignments{}
	var names []string
	for _, at := range list {
		cmd.Partitions, names = append(cmd.Partitions, protocol.Reassignment{Topic: at.Topic, Partition: at.Partition, Replicas: at.replicas}), append(names, at.String())
	}
	c.r.did.Sent = true
	reply := c.request(c.first, cmd)
	body, ok := reply.Body.(*protocol.AlterReassignmentsReply)
	if !ok {
		c.failOnError("", missingBodyError(reply.Code, reply.Reason))
		return
	}
	var rejected []string
	for _, p := range body.Partitions {
		if err := failure(p.Code, p.Why); err != nil {
			rejected = append(rejected, "\n"+protocol.TopicPartition{Topic: p.Topic, Partition: p.Partition}.String()+": "+err.Error())
		}
	}
	if rejected != nil {
		c.r.fail(failed + strings.Join(rejected, ""))
		return
	}
	if len(list) > 1 {
		done += "s"
	}
	c.r.say(done + separator + strings.Join(names, ","))
}

// listMoves prints the partition reassignments that are in progress.
func (r *runner) listMoves(ongoing []protocol.OngoingReassignment) {
	if len(ongoing) == 0 {
		r.say("No partition reassignments found.")
		return
	}
	r.say("Current partition reassignments:")
	for i := range ongoing {
		p := &ongoing[i]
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
func (r *runner) verifyMoves(c *admin, list []moveEntry, moving map[protocol.TopicPartition]bool) {
	r.say("Status of partition reassignment:")
	for _, at := range list {
		r.runPart(func() {
			switch now := ids(c.replicas(at.TopicPartition)); {
			case r.err != nil:
			case moving[at.TopicPartition]:
				r.say("Reassignment of partition " + at.String() + " is still in progress.")
			case now != ids(at.replicas):
				r.say("There is no active reassignment of partition " + at.String() + ", but replica set is " + now + " rather than " + ids(at.replicas) + ".")
			default:
				r.say("Reassignment of partition " + at.String() + " is completed.")
			}
		})
	}
}
