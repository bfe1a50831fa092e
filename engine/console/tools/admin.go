package tools

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// admin queries the cluster like Java's AdminClient: each request goes to the responsible leader or coordinator, so
// admin sees only that broker's view. It caches topic metadata and coordinators for one command.
type admin struct {
	r            *runner
	first        int32 // the bootstrap broker, which gets the requests that any broker can answer
	known        map[string]*protocol.TopicMetadata
	coordinators map[protocol.FindCoordinator]int32
}

// admin connects to the first broker that answers. If no broker answers, it fails the command.
func (r *runner) admin() *admin {
	c := &admin{r: r, known: map[string]*protocol.TopicMetadata{}, coordinators: map[protocol.FindCoordinator]int32{}}
	for _, b := range r.world.Engine().Brokers(nil) {
		if r.world.Ask(b.ID, &protocol.DescribeCluster{}).Code == protocol.None {
			c.first = b.ID
			return c
		}
	}
	r.fail(texts.Say("No broker answers. Kafka's own tool would retry until a broker does."))
	return c
}

// address returns the host and port of a broker.
func address(broker int32) string { return brokerHost + ":" + brokerPort(broker) }

const brokerHost = "localhost"

// brokerPort numbers the ports as a server does by default: from 9092 up.
func brokerPort(broker int32) string { return itoa(9092 + int64(broker-protocol.FirstBroker)) }

// request sends a command to a broker. The caller must not modify the body of the reply.
func (c *admin) request(broker int32, cmd protocol.Command) protocol.Reply {
	reply := c.r.world.Ask(broker, cmd)
	c.r.world.MaskReply(&reply)
	return reply
}

// askController sends a command that changes topics or settings, and returns the result.
func (c *admin) askController(cmd protocol.Command) (code protocol.Code, reason string) {
	code = c.r.world.Call(cmd, func(reply *protocol.Reply) { reason = reply.Reason })
	return code, reason
}

// sendChange sends a command to the controller and reports whether it succeeded. It sends nothing if the tool has
// already failed.
func (c *admin) sendChange(before string, cmd protocol.Command) bool {
	if c.r.err != nil {
		return false
	}
	c.r.did.Sent = true
	code, reason := c.askController(cmd)
	return !c.failOnCode(before, code, reason)
}

// brokers returns the live brokers, sorted by id.
func (c *admin) brokers() []protocol.BrokerMetadata {
	reply := c.request(c.first, &protocol.DescribeCluster{})
	if body, ok := reply.Body.(*protocol.DescribeClusterReply); ok {
		return body.Brokers
	}
	c.failOnCode("", reply.Code, reply.Reason)
	return nil
}

// metadata returns the metadata of the named topics, in the given order. If names is nil, it returns all topics,
// sorted by name. A topic that does not exist or is not visible to the client has an error code.
func (c *admin) metadata(names []string) ([]protocol.TopicMetadata, error) {
	reply := c.request(c.first, &protocol.Metadata{All: names == nil, Names: names})
	body, ok := reply.Body.(*protocol.MetadataReply)
	if !ok {
		return nil, failure(reply.Code, reply.Reason)
	}
	for i := range body.Topics {
		c.known[body.Topics[i].Name] = &body.Topics[i]
	}
	return body.Topics, nil
}

// loadTopics fetches the metadata of the named topics that are not in the cache yet. It sends at most one request.
func (c *admin) loadTopics(names ...string) error {
	var missing []string
	for _, name := range names {
		if c.known[name] == nil {
			c.known[name] = &protocol.TopicMetadata{Name: name, Code: protocol.UnknownTopicOrPartition}
			missing = append(missing, name)
		}
	}
	if missing == nil {
		return nil
	}
	_, err := c.metadata(missing)
	if err != nil {
		for _, name := range missing {
			c.known[name].Code = codeOf(err)
		}
	}
	return err
}

// leader returns the numeric id of a partition's topic and the partition's leader. If the partition has no leader,
// the error has the code LeaderNotAvailable.
func (c *admin) leader(at protocol.TopicPartition) (topic protocol.TopicID, leader int32, err error) {
	if err := c.loadTopics(at.Topic); err != nil {
		return 0, -1, err
	}
	switch t := c.known[at.Topic]; {
	case t.Code != protocol.None:
		return 0, -1, failure(t.Code, "")
	case at.Partition < 0 || int(at.Partition) >= len(t.Partitions):
		return 0, -1, failure(protocol.UnknownTopicOrPartition, "")
	case t.Partitions[at.Partition].Leader < 0:
		return 0, -1, failure(protocol.LeaderNotAvailable, "")
	default:
		return t.Topic, t.Partitions[at.Partition].Leader, nil
	}
}

// listedOffset is the result of ListOffsets for one partition.
type listedOffset struct {
	// The offset, or -1 if Err is set or all records are older than the timestamp.
	Offset protocol.Offset
	Err    error // why the partition could not be read
}

// listOffsets sends ListOffsets to the leader of each partition and returns the results. The timestamp is in Unix
// milliseconds, or protocol.TimestampEarliest or protocol.TimestampLatest (the high watermark).
func (c *admin) listOffsets(parts []protocol.TopicPartition, timestamp int64) []listedOffset {
	list, names := make([]listedOffset, len(parts)), make([]string, len(parts))
	for i := range parts {
		names[i] = parts[i].Topic
	}
	_ = c.loadTopics(names...) // c.leader reports the error for each partition
	for i, at := range parts {
		topic, leader, err := c.leader(at)
		list[i] = listedOffset{-1, err}
		if err != nil {
			continue
		}
		reply := c.request(leader, &protocol.ListOffsets{Topic: topic, Partition: at.Partition, Timestamp: timestamp})
		list[i].Err = failure(reply.Code, reply.Reason)
		if list[i].Err == nil {
			list[i].Offset = reply.Offset
		}
	}
	return list
}

// topics returns the metadata of all topics.
func (c *admin) topics() []protocol.TopicMetadata {
	list, err := c.metadata(nil)
	c.failOnError("", err)
	return list
}

// topic returns the metadata of one topic. If the topic does not exist, the metadata has an error code.
func (c *admin) topic(name string) *protocol.TopicMetadata {
	c.failOnError("", c.loadTopics(name))
	return c.known[name]
}

// requirePartitions returns the partition of a topic whose number is in the parameter only. For -1, it returns all
// partitions. It fails the command if the topic or the partition does not exist.
func (c *admin) requirePartitions(topic string, only int32) (list []protocol.TopicPartition) {
	if c.r.err != nil {
		return nil
	}
	t := c.topic(topic)
	switch {
	case t.Code == protocol.UnknownTopicOrPartition || t.Code == protocol.InvalidTopic:
		c.r.fail(c.r.script.NoTopic(topic))
	case c.failOnCode(texts.Excerpt(topic)+": ", t.Code, ""):
	case int(only) >= len(t.Partitions):
		c.r.fail(texts.Say("Partition {0} does not exist. {1} has partitions 0 to {2}.", texts.Excerpt(topic+"-"+itoa(int64(only))), topic, itoa(int64(len(t.Partitions))-1)))
	}
	for p := range protocol.Partition(len(t.Partitions)) {
		if only < 0 || int32(p) == only {
			list = append(list, protocol.TopicPartition{Topic: topic, Partition: p})
		}
	}
	return list
}

// isLeaderless reports whether an error means that a partition has no leader or does not exist.
func isLeaderless(err error) bool {
	return codeOf(err) == protocol.LeaderNotAvailable || codeOf(err) == protocol.UnknownTopicOrPartition
}
