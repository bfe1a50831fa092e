package tools

import (
	"cmp"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/console/table"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// askCoordinator sends a command to the coordinator of a group or a transactional id.
func (c *admin) askCoordinator(of protocol.FindCoordinator, cmd protocol.Command) (reply protocol.Reply, coordinator int32) {
	coordinator, known := c.coordinators[of]
	if !known {
		found := c.request(c.first, &of)
		body, ok := found.Body.(*protocol.FindCoordinatorReply)
		if !ok {
			return protocol.Reply{Code: cmp.Or(found.Code, protocol.RequestTimedOut), Reason: found.Reason}, -1
		}
		coordinator, c.coordinators[of] = body.Broker, body.Broker
	}
	return c.request(coordinator, cmd), coordinator
}

// askGroup sends a command to a group's coordinator and returns the reply.
func (c *admin) askGroup(name string, cmd protocol.Command) protocol.Reply {
	reply, _ := c.askCoordinator(protocol.FindCoordinator{Key: name}, cmd)
	return reply
}

// groups returns the groups of the given types (Classic, Consumer, Share), sorted by name. Without types, it returns
// all groups. The errors of single brokers are reported when the command ends.
func (c *admin) groups(types ...string) (list []protocol.ListedGroup) {
	for _, b := range c.brokers() {
		reply := c.request(b.ID, &protocol.ListGroups{Types: types})
		body, ok := reply.Body.(*protocol.ListGroupsReply)
		if !ok || reply.Code != protocol.None {
			c.deferFailures("Error: Some groups are missing: ", missingBodyError(reply.Code, reply.Reason))
			continue
		}
		for _, g := range body.Groups {
			list, c.coordinators[protocol.FindCoordinator{Key: g.Group}] = append(list, g), b.ID
		}
	}
	lists.SortBy(len(list), func(i, j int) bool { return list[i].Group < list[j].Group }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list
}

// findGroup describes a consumer group. If the group does not exist, its State is empty. On other errors,
// findGroup fails the command and returns nil.
func (c *admin) findGroup(name string) *table.Group {
	g, err := c.consumerGroup(name)
	if codeOf(err) == protocol.GroupIDNotFound {
		return &table.Group{Name: name}
	}
	c.failOnError(groupsFailed, err)
	return g
}

// consumerGroup describes a consumer group. It tries the KIP-848 protocol first, then the classic protocol. If the group
// does not exist, the error has the code GroupIDNotFound.
func (c *admin) consumerGroup(name string) (*table.Group, error) {
	g, err := c.modernGroup(name, &protocol.ConsumerGroupDescribe{Groups: []string{name}})
	if codeOf(err) != protocol.GroupIDNotFound {
		return g, err
	}
	reply, at := c.askCoordinator(protocol.FindCoordinator{Key: name}, &protocol.DescribeGroups{Groups: []string{name}})
	body, ok := reply.Body.(*protocol.DescribeGroupsReply)
	if !ok {
		return nil, missingBodyError(reply.Code, reply.Reason)
	}
	in := &body.Groups[0]
	if in.Code != protocol.None {
		return nil, &clusterError{Code: in.Code}
	} else if !isConsumerProtocol(in.ProtocolType) {
		return nil, &clusterError{protocol.InvalidRequest, "GroupId " + texts.Excerpt(name) + " is not a consumer group (" + texts.Excerpt(in.ProtocolType) + ")."}
	}
	return withCoordinator(table.ClassicGroup(in, c.existingPartitions), at), nil
}

func withCoordinator(g *table.Group, broker int32) *table.Group {
	g.Coordinator, g.Address = broker, address(broker)
	return g
}

// isConsumerProtocol reports whether a classic group's protocol type is "consumer" or empty. The type is empty
// until the first member joins.
func isConsumerProtocol(protocolType string) bool {
	return protocolType == "" || protocolType == "consumer"
}

// existingPartitions returns the partitions of a classic member's assignment. Brokers do not validate an assignment,
// so partitions that do not exist are left out.
func (c *admin) existingPartitions(assigned []assignor.TopicPartitions) (list []protocol.TopicPartition) {
	var names []string
	for _, t := range assigned {
		names = append(names, t.Topic)
	}
	_ = c.loadTopics(names...) // if this fails, the partitions are kept unchecked
	for _, t := range assigned {
		topic := c.known[t.Topic]
		hidden := topic.Code != protocol.None && topic.Code != protocol.UnknownTopicOrPartition && topic.Code != protocol.InvalidTopic
		for _, p := range t.Partitions {
			if p >= 0 && (hidden || int(p) < len(topic.Partitions)) {
				list = append(list, protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)})
			}
		}
	}
	return list
}

// shareGroup describes a share group. If the group does not exist, the error has the code GroupIDNotFound.
func (c *admin) shareGroup(name string) (*table.Group, error) {
	return c.modernGroup(name, &protocol.ShareGroupDescribe{Groups: []string{name}})
}

func (c *admin) modernGroup(name string, cmd protocol.Command) (*table.Group, error) {
	reply, at := c.askCoordinator(protocol.FindCoordinator{Key: name}, cmd)
	body, ok := reply.Body.(*protocol.ConsumerGroupDescribeReply)
	if !ok {
		return nil, missingBodyError(reply.Code, reply.Reason)
	}
	in := &body.Groups[0]
	if in.Code != protocol.None {
		return nil, &clusterError{Code: in.Code}
	}
	return withCoordinator(table.ModernGroup(in, c.r.world.Engine().TopicName), at), nil
}

// committed returns the committed offsets of a group, sorted by topic and partition. It fails the command if any offset
// cannot be read. An incomplete list would be dangerous: a reset with --to-current would move the missing partition to
// the end of the log.
func (c *admin) committed(group string) []protocol.FetchedOffset {
	reply := c.askGroup(group, &protocol.OffsetFetch{Group: group, All: true})
	body, ok := reply.Body.(*protocol.OffsetFetchReply)
	if !ok || reply.Code != protocol.None {
		c.failOnError(groupsFailed, missingBodyError(reply.Code, reply.Reason))
		return nil
	}
	for i := range body.Offsets {
		if c.failOnCode(groupsFailed, body.Offsets[i].Code, "") {
			return nil
		}
	}
	return body.Offsets
}
