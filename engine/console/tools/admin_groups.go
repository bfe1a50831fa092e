package tools

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/console/table"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// askCoordinator sends a command to the coordinator of a group or a transactional id. It retries while the
// coordinator is moving or loading its state.
func (a *Admin) askCoordinator(of protocol.FindCoordinator, cmd protocol.Command) (reply protocol.Reply, coordinator int32) {
	for {
		coordinator, err := a.findCoordinator(of)
		if e, failed := err.(*Error); failed {
			return protocol.Reply{Code: e.Code, Reason: e.Reason}, -1
		}
		if reply = a.request(coordinator, cmd); !CoordinatorMoves(reply.Code) || !a.cluster.Wait() {
			return reply, coordinator
		}
		delete(a.coordinators, of)
	}
}

// askGroup sends a command to a group's coordinator and returns the reply.
func (a *Admin) askGroup(name string, cmd protocol.Command) protocol.Reply {
	reply, _ := a.askCoordinator(protocol.FindCoordinator{Key: name}, cmd)
	return reply
}

// CoordinatorMoves reports whether an error code means that the coordinator has moved or is not ready yet. Admin
// retries a request if Reply.Code is such a code. So an implementation of Cluster that supports retries must
// report these codes in Reply.Code.
func CoordinatorMoves(code protocol.Code) bool {
	return code == protocol.NotCoordinator || code == protocol.CoordinatorNotAvailable || code == protocol.CoordinatorLoadInProgress
}

// findCoordinator returns the coordinator of a group or a transactional id. A FindCoordinator request makes the
// broker create the coordinator's internal topic. So if createsNone is set, the request is sent only if that topic
// already exists.
func (a *Admin) findCoordinator(of protocol.FindCoordinator) (int32, error) {
	if broker, ok := a.coordinators[of]; ok {
		return broker, nil
	}
	topic := "__consumer_offsets"
	if of.Transactional {
		topic = "__transaction_state"
	}
	if a.createsNone && (a.loadTopics(topic) != nil || a.known[topic].Code != protocol.None) {
		return a.searchCoordinator(of)
	}
	for {
		reply := a.request(a.first, &of)
		if body, ok := reply.Body.(*protocol.FindCoordinatorReply); ok {
			a.coordinators[of] = body.Broker
			return body.Broker, nil
		}
		if !CoordinatorMoves(reply.Code) || !a.cluster.Wait() {
			return -1, missingBodyError(reply.Code, reply.Reason)
		}
	}
}

// searchCoordinator finds a coordinator without a FindCoordinator request. It asks every broker for its groups or
// transactions, and returns the broker that lists the wanted group or transactional id.
func (a *Admin) searchCoordinator(of protocol.FindCoordinator) (int32, error) {
	var failed []error
	missing := protocol.GroupIDNotFound
	if of.Transactional {
		_, failed = a.transactions(protocol.ListTransactions{})
		missing = protocol.TransactionalIDNotFound
	} else {
		_, failed = a.Groups()
	}
	if broker, ok := a.coordinators[of]; ok {
		return broker, nil
	}
	return -1, append(failed, &Error{Code: missing})[0]
}

// Groups returns the groups of the given types (Classic, Consumer, Share), sorted by name. Without types,
// it returns all groups. The second result has an error for each broker that did not list its groups.
func (a *Admin) Groups(types ...string) (list []protocol.ListedGroup, failed []error) {
	calls, err := a.askAll(&protocol.ListGroups{Types: types})
	if err != nil {
		return nil, []error{err}
	}
	for i := range calls {
		reply := &calls[i].Reply
		body, ok := reply.Body.(*protocol.ListGroupsReply)
		if !ok || reply.Code != protocol.None {
			failed = append(failed, missingBodyError(reply.Code, reply.Reason))
			continue
		}
		for _, g := range body.Groups {
			list, a.coordinators[protocol.FindCoordinator{Key: g.Group}] = append(list, g), calls[i].Broker
		}
	}
	lists.SortBy(len(list), func(i, j int) bool { return list[i].Group < list[j].Group }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list, failed
}

// Group describes a consumer group. It tries the KIP-848 protocol first, then the classic protocol. If the group
// does not exist, the error has the code GroupIDNotFound.
func (a *Admin) Group(name string) (*table.Group, error) {
	g, err := a.modernGroup(name, "Consumer", &protocol.ConsumerGroupDescribe{Groups: []string{name}})
	if code := Code(err); code != protocol.GroupIDNotFound && code != protocol.UnsupportedVersion {
		return g, err
	}
	reply, at := a.askCoordinator(protocol.FindCoordinator{Key: name}, &protocol.DescribeGroups{Groups: []string{name}})
	body, ok := reply.Body.(*protocol.DescribeGroupsReply)
	if !ok {
		return nil, missingBodyError(reply.Code, reply.Reason)
	}
	in := &body.Groups[0]
	if in.Code != protocol.None {
		return nil, &Error{Code: in.Code}
	} else if !isConsumerProtocol(in.ProtocolType) {
		return nil, &Error{protocol.InvalidRequest, "GroupId " + texts.Excerpt(name) + " is not a consumer group (" + texts.Excerpt(in.ProtocolType) + ")."}
	}
	return a.withCoordinator(table.ClassicGroup(in, a.existingPartitions), at), nil
}

func (a *Admin) withCoordinator(g *table.Group, broker int32) *table.Group {
	g.Coordinator, g.Address = broker, a.cluster.Address(broker)
	return g
}

// isConsumerProtocol reports whether a classic group's protocol type is "consumer" or empty. The type is empty
// until the first member joins.
func isConsumerProtocol(protocolType string) bool {
	return protocolType == "" || protocolType == "consumer"
}

// existingPartitions returns the partitions of a classic member's assignment. Brokers do not validate an assignment,
// so partitions that do not exist are left out.
func (a *Admin) existingPartitions(assigned []assignor.TopicPartitions) (list []protocol.TopicPartition) {
	var names []string
	for _, t := range assigned {
		names = append(names, t.Topic)
	}
	_ = a.loadTopics(names...) // if this fails, the partitions are kept unchecked
	for _, t := range assigned {
		topic := a.known[t.Topic]
		hidden := topic.Code != protocol.None && topic.Code != protocol.UnknownTopicOrPartition && topic.Code != protocol.InvalidTopic
		for _, p := range t.Partitions {
			if p >= 0 && (hidden || int(p) < len(topic.Partitions)) {
				list = append(list, protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)})
			}
		}
	}
	return list
}

// ShareGroup describes a share group. If the group does not exist, the error has the code GroupIDNotFound.
func (a *Admin) ShareGroup(name string) (*table.Group, error) {
	return a.modernGroup(name, "Share", &protocol.ShareGroupDescribe{Groups: []string{name}})
}

func (a *Admin) modernGroup(name, kind string, cmd protocol.Command) (*table.Group, error) {
	reply, at := a.askCoordinator(protocol.FindCoordinator{Key: name}, cmd)
	body, ok := reply.Body.(*protocol.ConsumerGroupDescribeReply)
	if !ok {
		return nil, missingBodyError(reply.Code, reply.Reason)
	}
	in := &body.Groups[0]
	if in.Code != protocol.None {
		return nil, &Error{Code: in.Code}
	}
	return a.withCoordinator(table.ModernGroup(kind, in, a.cluster.TopicName), at), nil
}

// Committed returns the committed offsets of a group, sorted by topic and partition. It fails if any offset cannot
// be read. An incomplete list would be dangerous: a reset with --to-current would move the missing partition to
// the end of the log.
func (a *Admin) Committed(group string) ([]protocol.FetchedOffset, error) {
	reply := a.askGroup(group, &protocol.OffsetFetch{Group: group, All: true})
	body, ok := reply.Body.(*protocol.OffsetFetchReply)
	// Some brokers return this code for a group without committed offsets.
	if reply.Code == protocol.GroupIDNotFound {
		return nil, nil
	} else if !ok || reply.Code != protocol.None {
		return nil, missingBodyError(reply.Code, reply.Reason)
	}
	for i := range body.Offsets {
		if code := body.Offsets[i].Code; code != protocol.None {
			return nil, &Error{Code: code}
		}
	}
	return body.Offsets, nil
}
