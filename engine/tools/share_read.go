package tools

import (
	"partita/engine/batch"
	"partita/engine/protocol"
)

// shareConsole is the member id of kafka-console-share-consumer, and also its default group.
const shareConsole = "console-share-consumer"

// toolShareConsumer implements kafka-console-share-consumer. It joins a share group, and prints and acknowledges
// each record. It exits when no more records are available, because simulated time does not advance during a
// command.
func toolShareConsumer(r *runner, o *options) {
	r.warnDeprecated(o, "Option --", [2]string{"consumer-property", "command-property"}, [2]string{"consumer-config", "command-config"}, [2]string{"property", "formatter-property"})
	topic := o.require(r, "topic")
	how := protocol.AckAccept
	switch {
	case o.has("reject") && o.has("release"):
		r.fail("At most one of --reject and --release may be specified.")
	case o.has("reject"):
		how = protocol.AckReject
	case o.has("release"):
		how = protocol.AckRelease
	}
	s := r.parseOutputFormat(o)
	group, ok := o.get("group")
	if !ok {
		group = shareConsole
	}
	if r.err == nil {
		r.readShared(group, topic, how, s)
	}
	if r.err == nil {
		r.say("Processed a total of " + itoa(int64(s.count)) + " messages")
	}
}

// readShared joins a share group, prints and acknowledges the available records, and leaves the group.
func (r *runner) readShared(group, topic string, how protocol.AckType, s *outputFormat) {
	c := r.admin()
	if r.err != nil {
		return
	}
	t := c.topic(topic)
	if t.Code != protocol.None {
		r.failNoTopic(topic)
	}
	if r.err != nil {
		return
	}
	r.changed = true
	if reply := c.askGroup(group, &protocol.ShareGroupHeartbeat{Group: group, Member: shareConsole, Topics: []string{topic}, ClientID: shareConsole}); c.failOnCode(sharesFailed, reply.Code, reply.Reason) {
		return
	}
	for p := range t.Partitions {
		if leader := t.Partitions[p].Leader; leader >= 0 && r.err == nil {
			r.readSharedPartition(c, leader, group, protocol.SharePart{Topic: t.Topic, Partition: protocol.Partition(p)}, topic, how, s)
		}
	}
	c.askGroup(group, &protocol.ShareGroupHeartbeat{Group: group, Member: shareConsole, Epoch: -1})
}

// readSharedPartition fetches, prints and acknowledges the records of one partition for a share group.
func (r *runner) readSharedPartition(c *admin, leader int32, group string, part protocol.SharePart, topic string, how protocol.AckType, s *outputFormat) {
	for epoch := int32(0); s.count < s.most && !r.cut && r.err == nil; epoch += 2 {
		reply := c.request(leader, &protocol.ShareFetch{Group: group, Member: shareConsole, SessionEpoch: epoch, MaxBytes: fetchMost,
			MaxRecords: int32(s.most - s.count), Strict: true, Parts: []protocol.SharePart{part}})
		body, ok := reply.Body.(*protocol.ShareFetchReply)
		if !ok || c.failOnCode(sharesFailed, reply.Code, reply.Reason) || len(body.Parts) == 0 || len(body.Parts[0].Acquired) == 0 {
			break
		}
		got := &body.Parts[0]
		acks := part
		for _, a := range got.Acquired {
			s.delivery = a.Deliveries
			in := reader{r: r, from: a.First, visit: func(o protocol.Offset, h *batch.Header, rec *batch.Record) bool {
				if o > a.Last {
					return false
				}
				s.count++
				r.say(s.line(topic, part.Partition, o, h, rec))
				return true
			}}
			in.visitRecords(&protocol.FetchedPart{Records: got.Records})
			acks.Acks = append(acks.Acks, protocol.ShareAck{First: a.First, Last: a.Last, Types: []protocol.AckType{how}})
		}
		c.request(leader, &protocol.ShareAcknowledge{Group: group, Member: shareConsole, SessionEpoch: epoch + 1, Parts: []protocol.SharePart{acks}})
	}
}
