package group

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// DescribeShareOffsets returns a share group's start offsets and lags (API key 90).
func (co *Coordinator) DescribeShareOffsets(c *protocol.DescribeShareOffsets, req protocol.Request) {
	g := co.groupNamed(c.Group)
	code := req.Unserved
	if code == protocol.None && (g == nil || g.kind != protocol.GroupShare) {
		code = protocol.GroupIDNotFound
	}
	if code != protocol.None {
		co.k.Reply(req, code, nil)
		return
	}
	body := &protocol.ShareOffsetsReply{}
	for _, at := range co.sharedPartitions(g) {
		if p := co.cluster.Partition(at); p.Exists() {
			body.Offsets = append(body.Offsets, co.shareOffset(g, p))
		}
	}
	co.k.Reply(req, protocol.None, body)
}

// AlterShareOffsets sets the start offsets of an empty share group (API key 91).
func (co *Coordinator) AlterShareOffsets(c *protocol.AlterShareOffsets, req protocol.Request) {
	g, code := co.groupNamed(c.Group), groupError(&req, c.Group)
	if code == protocol.None && g != nil {
		code = g.checkAlterShareOffsets()
	}
	if code == protocol.None && co.cluster.RefuseShareState() {
		code = protocol.CoordinatorNotAvailable
	}
	if code != protocol.None {
		co.k.Reply(req, code, nil)
		return
	}
	co.writer.begin()
	if g == nil {
		g = co.groupOfKind(nil, protocol.GroupShare, req.From, c.Group)
		co.writeEpoch(g)
	}
	co.flushAndUpdateState(g, req.From)
	body := &protocol.CodesReply{Codes: make([]protocol.Code, len(c.Offsets))}
	for i := range c.Offsets {
		o := &c.Offsets[i]
		p := co.cluster.Partition(PartitionIDOf(co.topicID(o.Topic), o.Partition))
		body.Codes[i] = co.cluster.Authorize(req.From, protocol.OpRead, protocol.OnTopic, o.Topic, true)
		switch {
		case body.Codes[i] != protocol.None:
		case !p.Exists():
			body.Codes[i] = protocol.UnknownTopicOrPartition
		case o.Offset < 0:
			co.forgetShared(g, func(sp *sharePartition) bool { return sp.at == p.ID })
		default:
			co.resetShare(g, p, o.Offset)
		}
	}
	co.k.Reply(req, protocol.None, body)
}

// checkAlterShareOffsets returns None if the group's offsets can be altered or deleted. The group must be a share
// group without members.
func (g *group) checkAlterShareOffsets() protocol.Code {
	switch {
	case g.kind != protocol.GroupShare:
		return protocol.GroupIDNotFound
	case len(g.members) > 0:
		return protocol.NonEmptyGroup
	}
	return protocol.None
}

// DeleteShareOffsets removes topics from the state of an empty share group (API key 92).
func (co *Coordinator) DeleteShareOffsets(c *protocol.DeleteShareOffsets, req protocol.Request) {
	g, code := co.groupNamed(c.Group), groupError(&req, c.Group)
	if code == protocol.None && g == nil {
		code = protocol.GroupIDNotFound
	} else if code == protocol.None {
		code = g.checkAlterShareOffsets()
	}
	if code != protocol.None {
		co.k.Reply(req, code, nil)
		return
	}
	body := &protocol.CodesReply{Codes: make([]protocol.Code, len(c.Topics))}
	for i, name := range c.Topics {
		if body.Codes[i] = co.cluster.Authorize(req.From, protocol.OpRead, protocol.OnTopic, name, true); body.Codes[i] != protocol.None {
			continue
		}
		body.Codes[i] = protocol.UnknownTopicOrPartition
		if id := co.topicID(name); id != 0 && g.hasUsedTopic(id) {
			body.Codes[i] = protocol.None
			co.forgetShares(g, id)
			co.uninitializeTopic(g, id, req.From)
		}
	}
	co.k.Reply(req, protocol.None, body)
}

// sharedPartitions returns the sorted partitions that DescribeShareOffsets lists. These are all partitions of the
// topics that the group subscribes to or has fetched from, and the partitions whose offset was altered.
func (co *Coordinator) sharedPartitions(g *group) (all []PartitionID) {
	for _, sp := range g.shares {
		if all = append(all, sp.at); !sp.moved {
			for p := range co.cluster.TopicByID(sp.at.Topic()).Partitions {
				all = append(all, PartitionIDOf(sp.at.Topic(), p))
			}
		}
	}
	for _, t := range g.subscribed {
		for i := range t.Index() { // in g.subscribed, Index() is the topic's partition count
			all = append(all, PartitionIDOf(t.Topic(), i))
		}
	}
	lists.Sort(all)
	return slices.Compact(all)
}

// shareOffset returns the group's start offset and lag in a partition. Both are -1 before the first
// acknowledgement, as in Kafka, where only the partition leader knows the start offset until then.
func (co *Coordinator) shareOffset(g *group, p Partition) protocol.ShareOffset {
	out := protocol.ShareOffset{TopicPartition: protocol.TopicPartition{Topic: co.topicName(p.ID.Topic()), Partition: p.ID.Index()}, Topic: p.ID.Topic(), Start: -1, LeaderEpoch: p.LeaderEpoch, Lag: -1}
	for _, sp := range g.shares {
		if sp.at != p.ID || sp.snapshots <= 1 && sp.updates == 0 {
			continue
		}
		out.Start, out.LeaderEpoch, out.Lag = sp.reportedStart, sp.leaderEpoch, int64(max(0, p.HighWatermark-sp.start))
		for i := range sp.records {
			if sp.records[i].state.done() {
				out.Lag--
			}
		}
		if out.Lag = max(0, out.Lag); out.Start > p.HighWatermark {
			out.Lag = -1
		}
	}
	return out
}
