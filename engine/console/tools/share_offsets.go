package tools

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// resetShareOffsets resets the start offsets of a share group without members. It creates the group if the group
// does not exist.
func (r *runner) resetShareOffsets(c *admin, o *options) {
	q := r.resetRequest(o, true)
	name := o.require(r, "group")
	if r.err != nil {
		return
	}
	var known []protocol.FetchedOffset
	if g, err := c.shareGroup(name); codeOf(err) != protocol.GroupIDNotFound {
		if c.failOnError(sharesFailed, err) || r.refuseReset(o, q.CheckState(name, g.State)) {
			return
		}
		for _, s := range c.shareOffsets(name) {
			known = append(known, protocol.FetchedOffset{Topic: s.TopicPartition.Topic, Partition: s.Partition, Offset: s.Start})
		}
	}
	r.printReset(o, c.resetGroup(o, q, name, known))
}

// shareOffsets returns the start offsets of a share group, sorted by topic and partition.
func (c *admin) shareOffsets(group string) []protocol.ShareOffset {
	reply := c.askGroup(group, &protocol.DescribeShareOffsets{Group: group})
	if body, ok := reply.Body.(*protocol.ShareOffsetsReply); ok {
		return body.Offsets
	}
	c.failOnCode(sharesFailed, reply.Code, reply.Reason)
	return nil
}

// deleteShareOffsets deletes a share group's offsets for the given topics. The group must have no members.
func (r *runner) deleteShareOffsets(c *admin, o *options) {
	if !o.has("group") || !o.has("topic") {
		r.fail("Option [delete-offsets] takes the following options: [group], [topic]")
		return
	}
	name := o.require(r, "group")
	r.did.Sent = true
	cmd := &protocol.DeleteShareOffsets{Group: name, Topics: o.all("topic")}
	reply := c.askGroup(name, cmd)
	all := ""
	switch reply.Code {
	case protocol.None:
	case protocol.GroupIDNotFound:
		all = "Group " + texts.Excerpt(name) + " not found."
	default:
		all = defaultErrorText(reply.Code)
	}
	r.say("")
	r.row("TOPIC", "STATUS")
	body, _ := reply.Body.(*protocol.CodesReply)
	for i, topic := range cmd.Topics {
		status := "Successful"
		switch {
		case all != "":
			status = "Error: " + all
		case body == nil || body.Codes[i] == protocol.None:
		case body.Codes[i] == protocol.UnknownTopicOrPartition && c.topic(topic).Code == protocol.None:
			status = "Error: There is no offset information to delete."
		default:
			status = "Error: " + defaultErrorText(body.Codes[i])
		}
		r.row(topic, status)
	}
	if r.printTable(2); all != "" {
		r.fail("Error: " + all)
	}
}
