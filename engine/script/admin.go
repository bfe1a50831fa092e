package script

import (
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/table"
)

// admin is the client behind Kafka's own tools. It learns what they print from brokers, by
// the requests that Java's AdminClient sends and each from the broker that it would ask, so
// no tool can know more than those brokers do. While it asks, time stands still: where
// Java's client would try again later, it gives up and says so.
type admin struct {
	r     *Runner
	first int32                    // the broker from which it learns of the others
	known []protocol.TopicMetadata // what it has learnt of single topics
}

// admin connects to the first broker that answers.
func (r *Runner) admin() *admin {
	c := &admin{r: r}
	for _, b := range r.World.Engine().Brokers(nil) {
		if c.request(b.ID, &protocol.DescribeCluster{}).Code == protocol.None {
			c.first = b.ID
			return c
		}
	}
	r.fail(sim.Words + "no broker answers: Kafka's own tool would keep trying until one does")
	return c
}

func (c *admin) request(broker int32, cmd protocol.Command) protocol.Reply {
	return c.r.World.Ask(broker, cmd)
}

// wrong fails for any code but None: with what the broker said, or Kafka's sentence for the
// code, after the tool's own words.
func (c *admin) wrong(before string, code protocol.Code, reason string) bool {
	switch {
	case code == protocol.None:
		return false
	case code.Retriable() && code != protocol.UnknownTopicOrPartition:
		c.r.refused(code, notNow)
	default:
		c.r.fail(before + or(reason, kafkaSays(code)))
	}
	return true
}

// kafkaSays is what Kafka's clients say about a code of which a broker says no more
// (Errors).
func kafkaSays(code protocol.Code) string {
	switch code {
	case protocol.GroupIDNotFound:
		return "The group id does not exist."
	case protocol.NonEmptyGroup:
		return "The group is not empty."
	case protocol.GroupSubscribedToTopic:
		return "Deleting offsets of a topic is forbidden while the consumer group is actively subscribed to it."
	case protocol.UnknownTopicOrPartition:
		return "This server does not host this topic-partition."
	case protocol.OffsetOutOfRange:
		return "The requested offset is not within the range of offsets maintained by the server."
	case protocol.InvalidGroupID:
		return "The group id is invalid."
	}
	return code.String()
}

// brokers are those that the first one takes for alive.
func (c *admin) brokers() []protocol.BrokerMetadata {
	if body, ok := c.request(c.first, &protocol.DescribeCluster{}).Body.(*protocol.DescribeClusterReply); ok {
		return body.Brokers
	}
	return nil
}

// topics describes topics: those of the names, or all.
func (c *admin) topics(names []string) []protocol.TopicMetadata {
	if body, ok := c.request(c.first, &protocol.Metadata{All: names == nil, Names: names}).Body.(*protocol.MetadataReply); ok {
		return body.Topics
	}
	return nil
}

// coordinator is who coordinates a group or a transactional id.
func (c *admin) coordinator(key string, transactional bool) int32 {
	reply := c.request(c.first, &protocol.FindCoordinator{Key: key, Transactional: transactional})
	if body, ok := reply.Body.(*protocol.FindCoordinatorReply); ok {
		return body.Broker
	}
	c.wrong("", reply.Code, "")
	return -1
}

// topic describes one topic. One that is not there has a code.
func (c *admin) topic(name string) *protocol.TopicMetadata {
	for i := range c.known {
		if c.known[i].Name == name {
			return &c.known[i]
		}
	}
	list := c.topics([]string{name})
	if len(list) == 0 {
		list = []protocol.TopicMetadata{{Name: name, Code: protocol.UnknownTopicOrPartition}}
	}
	c.known = append(c.known, list[0])
	return &c.known[len(c.known)-1]
}

// offset is what ListOffsets says of a partition: its leader's high watermark for
// protocol.TimestampLatest. It is -1 for a partition without a leader, and where no record is
// as late.
func (c *admin) offset(at protocol.TopicPartition, timestamp int64) protocol.Offset {
	t := c.topic(at.Topic)
	if at.Partition < 0 || int(at.Partition) >= len(t.Partitions) || t.Partitions[at.Partition].Leader < 0 {
		return -1
	}
	reply := c.request(t.Partitions[at.Partition].Leader, &protocol.ListOffsets{Topic: t.Topic, Partition: at.Partition, Timestamp: timestamp})
	if c.wrong("", reply.Code, reply.Reason) {
		return -1
	}
	return reply.Offset
}

// groups lists groups of some types, as each broker knows those that it coordinates.
func (c *admin) groups(types ...string) (list []protocol.ListedGroup) {
	for _, b := range c.brokers() {
		reply := c.request(b.ID, &protocol.ListGroups{Types: types})
		if body, ok := reply.Body.(*protocol.ListGroupsReply); ok && !c.wrong("", reply.Code, "") {
			list = append(list, body.Groups...)
		}
	}
	lists.SortBy(len(list), func(i, j int) bool { return list[i].Group < list[j].Group }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list
}

// newGroup is a group of which only the coordinator is known.
func (c *admin) newGroup(name string) *table.Group {
	at := c.coordinator(name, false)
	return &table.Group{Name: name, Coordinator: at, Address: "localhost:" + port(at), Epoch: -1, Target: -1}
}

// group describes a consumer group; nil: it failed.
func (c *admin) group(name string) *table.Group {
	d := c.find(name)
	if d != nil && d.State == "" {
		c.r.fail(sim.Phrase("", groupsFailed+"Group "+clip(name)+" not found.", " (", c.r.noGroup(name), ")"))
		return nil
	}
	return d
}

// find describes a consumer group: one of KIP-848, or else a classic one. It is without a
// state when there is none, and nil when that cannot be told.
func (c *admin) find(name string) *table.Group {
	d := c.newGroup(name)
	if c.r.err != nil {
		return nil
	}
	reply := c.request(d.Coordinator, &protocol.ConsumerGroupDescribe{Groups: []string{name}})
	modern, ok := reply.Body.(*protocol.ConsumerGroupDescribeReply)
	if ok && modern.Groups[0].Code != protocol.GroupIDNotFound {
		return c.modern(d, &modern.Groups[0])
	}
	reply = c.request(d.Coordinator, &protocol.DescribeGroups{Groups: []string{name}})
	body, ok := reply.Body.(*protocol.DescribeGroupsReply)
	if !ok {
		c.wrong(groupsFailed, reply.Code, "")
		return nil
	}
	g := &body.Groups[0]
	if g.Code == protocol.GroupIDNotFound {
		return d
	}
	if c.wrong(groupsFailed, g.Code, "") {
		return nil
	}
	d.State, d.Assignor = g.State, g.Protocol
	for i := range g.Members {
		m := &g.Members[i]
		one := table.Member{ID: m.Member, Instance: m.Instance, Client: m.ClientID, Host: hostOf(m.Host), Epoch: -1}
		for _, t := range c.r.World.Assigned(m.Assignment) {
			one.Now = appendPlaces(one.Now, t.Topic, t.Partitions)
		}
		d.Members = append(d.Members, one)
	}
	return d
}

// groupsFailed begins what kafka-consumer-groups says when it cannot go on.
const groupsFailed = "Error: Executing consumer group command failed due to "

// failed begins what a tool for groups says when it cannot go on.
func (o *options) failed() string {
	if o.tool.name == "kafka-share-groups" {
		return sharesFailed
	}
	return groupsFailed
}

// shareGroup describes a share group; nil: it failed.
func (c *admin) shareGroup(name string) *table.Group {
	d := c.newGroup(name)
	if c.r.err != nil {
		return nil
	}
	reply := c.request(d.Coordinator, &protocol.ShareGroupDescribe{Groups: []string{name}})
	body, ok := reply.Body.(*protocol.ConsumerGroupDescribeReply)
	if !ok {
		c.wrong(sharesFailed, reply.Code, "")
		return nil
	}
	if body.Groups[0].Code == protocol.GroupIDNotFound {
		c.r.fail(sharesFailed + "Group " + clip(name) + " not found.")
		return nil
	}
	return c.modern(d, &body.Groups[0])
}

func (c *admin) modern(d *table.Group, g *protocol.ConsumerGroupDescription) *table.Group {
	if c.wrong(groupsFailed, g.Code, "") {
		return nil
	}
	d.State, d.Assignor, d.Epoch, d.Target = g.State, g.Assignor, g.Epoch, g.AssignmentEpoch
	for i := range g.Members {
		m := &g.Members[i]
		d.Members = append(d.Members, table.Member{ID: m.Member, Instance: m.Instance, Client: m.ClientID, Host: hostOf(m.Host), Epoch: m.Epoch,
			Now: c.places(m.Assignment), Next: c.places(m.Target), Upgraded: yes(!m.Classic)})
	}
	return d
}

// places names the topics of an assignment, as the reply does on the wire.
func (c *admin) places(owned []protocol.OwnedTopic) (list []protocol.TopicPartition) {
	for i := range owned {
		list = appendPlaces(list, c.r.World.Engine().TopicName(owned[i].Topic), owned[i].Partitions)
	}
	return list
}

func appendPlaces[P ~int32](list []protocol.TopicPartition, topic string, parts []P) []protocol.TopicPartition {
	for _, p := range parts {
		list = append(list, protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(p)})
	}
	table.Sort(list)
	return list
}

// committed lists the committed offsets of a group, by topic and partition.
func (c *admin) committed(d *table.Group) []protocol.FetchedOffset {
	reply := c.request(d.Coordinator, &protocol.OffsetFetch{Group: d.Name, All: true})
	body, ok := reply.Body.(*protocol.OffsetFetchReply)
	if !ok || c.wrong(groupsFailed, reply.Code, "") {
		return nil
	}
	return body.Offsets
}

// address is where a broker of a server listens: on a port of its own.
func port(broker int32) string { return itoa(9092 + int64(broker-protocol.FirstBroker)) }
