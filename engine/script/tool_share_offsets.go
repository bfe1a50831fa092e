package script

import (
	"partita/engine/protocol"
	"partita/engine/reset"
	"partita/engine/table"
)

// resetShareOffsets moves the start offsets of a share group without members. A group that does not exist is created.
func (r *Runner) resetShareOffsets(c *admin, o *options) {
	q, err := reset.Parse(o.all, true, r.World.Wall())
	r.refuseReset(o, err)
	name := o.need(r, "group")
	if r.err != nil {
		return
	}
	at := c.coordinator(name, false)
	if body, ok := c.request(at, &protocol.ShareGroupDescribe{Groups: []string{name}}).Body.(*protocol.ConsumerGroupDescribeReply); ok && r.refuseReset(o, q.CheckState(name, body.Groups[0].State)) {
		return
	}
	var known []protocol.FetchedOffset
	if body, ok := c.request(at, &protocol.DescribeShareOffsets{Group: name}).Body.(*protocol.ShareOffsetsReply); ok {
		for i := range body.Offsets {
			s := &body.Offsets[i]
			known = append(known, protocol.FetchedOffset{Topic: s.TopicPartition.Topic, Partition: s.Partition, Offset: s.Start})
		}
	}
	plan, err := q.Plan(resetCluster{c}, known)
	if r.refuseReset(o, err) {
		return
	}
	if q.Execute && len(plan.Offsets) > 0 {
		c.alterOffsets(o, at, &protocol.AlterShareOffsets{Group: name, Offsets: plan.Offsets})
	}
	r.warnReset(plan)
	r.printReset(appendResetRows(nil, name, plan))
}

// deleteShareOffsets forgets what a share group without members knows of topics.
func (r *Runner) deleteShareOffsets(c *admin, o *options) {
	if !o.has("group") || !o.has("topic") {
		r.fail("Option [delete-offsets] takes the following options: [group], [topic]")
		return
	}
	name := o.need(r, "group")
	at := c.coordinator(name, false)
	if r.err != nil {
		return
	}
	r.touched = true
	cmd := &protocol.DeleteShareOffsets{Group: name, Topics: o.all("topic")}
	reply := c.request(at, cmd)
	all := ""
	switch reply.Code {
	case protocol.None:
	case protocol.GroupIDNotFound:
		all = "Group " + clip(name) + " not found."
	default:
		all = kafkaSays(reply.Code)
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
			status = "Error: " + kafkaSays(body.Codes[i])
		}
		r.row(topic, status)
	}
	r.lines(table.Columns(r.cells, 2, 15))
	if r.cells = r.cells[:0]; all != "" {
		r.fail("Error: " + all)
	}
}
