package cluster

import (
	"math"

	"partita/engine/group"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// groupCluster is the Engine as the group coordinator sees it. The interface group.Cluster documents the methods.
type groupCluster struct{ e *Engine }

func (t *topic) metadata() group.Topic {
	if t == nil {
		return group.Topic{}
	}
	return group.Topic{ID: t.id, Name: t.name, Partitions: protocol.Partition(len(t.partitions))}
}

func (c *groupCluster) Topic(name string) group.Topic {
	return c.e.topicNamed(name).metadata()
}

func (c *groupCluster) TopicByID(id protocol.TopicID) group.Topic {
	return c.e.topicAt(id).metadata()
}

func (c *groupCluster) MetadataVersion() uint64 { return c.e.topics.serial }

func (c *groupCluster) NextTopicID() protocol.TopicID { return protocol.TopicID(len(c.e.topics.byID)) }

func (c *groupCluster) CreateTopic(cmd *protocol.CreateTopic, from protocol.Session) (protocol.Code, string) {
	bytes, _ := c.e.estimateAdminGrowth(cmd)
	if c.e.k.Memory.Lacks(bytes, true) {
		return protocol.PolicyViolation, NoMemory
	}
	_, code, reason := c.e.createTopic(cmd, from)
	if code == protocol.None {
		c.e.k.Memory.Since += bytes
	}
	return code, reason
}

func (c *groupCluster) CreateInternalTopic(name string) protocol.TopicID {
	if name == protocol.OffsetsTopic {
		return c.e.makeInternalTopic(offsetsKind).id
	}
	return c.e.makeInternalTopic(shareStateKind).id
}

func (c *groupCluster) RefuseShareState() bool { return c.e.refuseInternalTopic(shareStateKind) }

func (c *groupCluster) Authorize(from protocol.Session, op, resource, name string, audit bool) protocol.Code {
	switch {
	case !c.e.access.authorizing:
	case audit:
		return c.e.checkAuthorization(from, op, resource, name)
	case !c.e.isAllowed(from, op, resource, name):
		return protocol.ClusterAuthorizationFailed // without an audit, the caller needs only a refusal
	}
	return protocol.None
}

func (c *groupCluster) Partition(id group.PartitionID) group.Partition {
	p := c.e.partitionOf(id)
	if p == nil {
		return group.Partition{}
	}
	serving := c.e.isServed(p)
	return group.Partition{ID: id, Log: &p.Log, Producers: &p.producers, Config: p.config(), HighWatermark: p.highWatermark(),
		LeaderEpoch: p.epoch, Leader: p.actingLeader(), Leading: p.rep == nil || p.rep.main.lead != nil, Serving: serving,
		Confirmed: serving && p.actingLeader() == p.leader(), Lossy: p.rep != nil && p.rep.lossy}
}

func (c *groupCluster) CheckCoordinator(broker int32, name string) (code protocol.Code) {
	if !c.e.isSingleBroker() || !c.e.CanHaveGroups() {
		_, code = c.e.coordinatorFor(broker, name, false)
	}
	return code
}

func (c *groupCluster) Append(from protocol.Session, id group.PartitionID, bytes []byte, h *batch.Header) (protocol.Offset, protocol.Code) {
	base, _, code := c.e.append(from, c.e.partitionOf(id), bytes, h, false)
	return base, code
}

func (c *groupCluster) AwaitReplication(id group.PartitionID, w *group.Write) {
	p := c.e.partitionOf(id)
	c.e.finishWhenReplicated(p, delayedWrite{end: p.End, then: w}, group.WriteTimeoutMs)
}

func (c *groupCluster) DeleteRecords(id group.PartitionID, before protocol.Offset) {
	p := c.e.partitionOf(id)
	was := p.Start
	p.Start = before
	c.e.moveLogStart(0, p, was)
}

func (c *groupCluster) AddPartitionToTxn(req protocol.Request, id group.PartitionID, by *group.Producer) protocol.Code {
	p := c.e.partitionOf(id)
	if code := c.e.enlist(req, p, by.TransactionalID, by.ID, by.Epoch, by.Adds); code != protocol.None {
		return code
	}
	return protocol.Code(p.producers.CheckMarker(by.ID, by.Epoch, math.MaxInt32))
}

// CheckLeader refuses a replaced leader even if it still acts as leader, because in Kafka the share coordinator fences
// its leader epoch.
func (c *groupCluster) CheckLeader(broker int32, id group.PartitionID) protocol.Code {
	p := c.e.partitionOf(id)
	if p == nil {
		return protocol.UnknownTopicOrPartition
	}
	r, code := c.e.checkedLeader(broker, p, &protocol.FetchPart{})
	if code == protocol.None && r != nil && r != p.rep.main {
		return protocol.NotLeaderOrFollower
	}
	return code
}

func (c *groupCluster) Fetch(broker int32, part protocol.FetchPart, first, readCommitted bool) protocol.FetchedPart {
	return c.e.readPart(broker, &part, int64(part.MaxBytes), first, readCommitted, "")
}

func (c *groupCluster) Watch(id group.PartitionID, by int32) {
	if p := c.e.partitionOf(id); p != nil {
		p.waiting += by
	}
}

func (c *groupCluster) Produce(id group.PartitionID, bytes []byte) protocol.Code {
	req := protocol.Request{Broker: c.e.partitionOf(id).leader()}
	_, _, code := c.e.produce(req, &protocol.Produce{Topic: id.Topic(), Partition: id.Index(), Acks: -1, Batch: bytes})
	return code
}

func (c *groupCluster) FetchLimits(req protocol.Request, minBytes, maxBytes int32) (minimum, maximum int32) {
	return c.e.fetchLimits(req, minBytes, maxBytes)
}

func (c *groupCluster) CanReach(a, b int32) bool { return c.e.canReach(a, b) }

func (c *groupCluster) IsPaused(broker int32) bool { return c.e.isPaused(broker) }

func (c *groupCluster) SendReply(broker int32, r protocol.Reply) { c.e.sendReply(broker, r) }
