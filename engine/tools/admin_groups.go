package tools

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"partita/engine/assign"
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/table"
)

// askCoordinator sends a command to the coordinator of a group or a transactional id. It tries again while
// the coordinator moves or loads its state.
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

// askGroup is askCoordinator for a group.
func (a *Admin) askGroup(name string, cmd protocol.Command) protocol.Reply {
	reply, _ := a.askCoordinator(protocol.FindCoordinator{Key: name}, cmd)
	return reply
}

// CoordinatorMoves reports whether a code says that the coordinator is another broker, or is not ready yet.
// A Cluster whose Wait can report true must return such a code as Reply.Code.
func CoordinatorMoves(code protocol.Code) bool {
	return code == protocol.NotCoordinator || code == protocol.CoordinatorNotAvailable || code == protocol.CoordinatorLoadInProgress
}

// findCoordinator returns the coordinator of a group or a transactional id. FindCoordinator makes a broker
// create the coordinators' topic. With createsNone it is therefore sent only if that topic is seen to exist.
func (a *Admin) findCoordinator(of protocol.FindCoordinator) (int32, error) {
	if broker, ok := a.coordinators[of]; ok {
		return broker, nil
	}
	topic := "__consumer_offsets"
	if of.Transactional {
		topic = "__transaction_state"
	}
	if a.createsNone && (a.learn(topic) != nil || a.known[topic].Code != protocol.None) {
		return a.searchCoordinator(of)
	}
	for {
		reply := a.request(a.first, &of)
		if body, ok := reply.Body.(*protocol.FindCoordinatorReply); ok {
			a.coordinators[of] = body.Broker
			return body.Broker, nil
		}
		if !CoordinatorMoves(reply.Code) || !a.cluster.Wait() {
			return -1, unanswered(reply.Code, reply.Reason)
		}
	}
}

// searchCoordinator returns the broker that lists a group or a transactional id.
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

// Groups lists the groups of some types (Classic, Consumer, Share), or all groups, by name. failed has an
// error for each broker whose groups are missing.
func (a *Admin) Groups(types ...string) (list []protocol.ListedGroup, failed []error) {
	calls, err := a.askAll(&protocol.ListGroups{Types: types})
	if err != nil {
		return nil, []error{err}
	}
	for i := range calls {
		reply := &calls[i].Reply
		body, ok := reply.Body.(*protocol.ListGroupsReply)
		if !ok || reply.Code != protocol.None {
			failed = append(failed, unanswered(reply.Code, reply.Reason))
			continue
		}
		for _, g := range body.Groups {
			list, a.coordinators[protocol.FindCoordinator{Key: g.Group}] = append(list, g), calls[i].Broker
		}
	}
	lists.SortBy(len(list), func(i, j int) bool { return list[i].Group < list[j].Group }, func(i, j int) { list[i], list[j] = list[j], list[i] })
	return list, failed
}

// Group describes a consumer group of KIP-848, or else a classic group. The code of the error is
// GroupIDNotFound if there is neither.
func (a *Admin) Group(name string) (*table.Group, error) {
	g, err := a.modernGroup(name, "Consumer", &protocol.ConsumerGroupDescribe{Groups: []string{name}})
	if code := Code(err); code != protocol.GroupIDNotFound && code != protocol.UnsupportedVersion {
		return g, err
	}
	reply, at := a.askCoordinator(protocol.FindCoordinator{Key: name}, &protocol.DescribeGroups{Groups: []string{name}})
	body, ok := reply.Body.(*protocol.DescribeGroupsReply)
	if !ok {
		return nil, unanswered(reply.Code, reply.Reason)
	}
	in := &body.Groups[0]
	if in.Code != protocol.None {
		return nil, &Error{Code: in.Code}
	} else if !ofConsumers(in.ProtocolType) {
		return nil, &Error{protocol.InvalidRequest, "GroupId " + clip(name) + " is not a consumer group (" + clip(in.ProtocolType) + ")."}
	}
	g = &table.Group{Name: name, Type: "Classic", State: in.State, Assignor: in.Protocol, Coordinator: at, Address: a.cluster.Address(at), Epoch: -1, Target: -1}
	for i := range in.Members {
		m := &in.Members[i]
		subscription, _ := assign.ParseSubscription(m.Metadata) // members write what they like
		g.Members = append(g.Members, table.Member{ID: m.Member, Instance: m.Instance, Client: m.ClientID, Host: hostOf(m.Host), Epoch: -1,
			Topics: subscription.Topics, Now: a.assigned(m.Assignment)})
	}
	return g, nil
}

// ofConsumers reports whether a classic group is one of consumers, or has had no member yet.
func ofConsumers(protocolType string) bool { return protocolType == "" || protocolType == "consumer" }

// assigned returns the partitions of a classic member, in order. A client has written the bytes and no
// broker has checked them, so partitions that do not exist are left out.
func (a *Admin) assigned(bytes []byte) (list []protocol.TopicPartition) {
	assignment, err := assign.ParseAssignment(bytes)
	if err != nil {
		return nil
	}
	var names []string
	for _, t := range assignment.Partitions {
		names = append(names, t.Topic)
	}
	_ = a.learn(names...) // then the partitions are kept
	for _, t := range assignment.Partitions {
		topic := a.known[t.Topic]
		hidden := topic.Code != protocol.None && topic.Code != protocol.UnknownTopicOrPartition && topic.Code != protocol.InvalidTopic
		for _, p := range t.Partitions {
			if p >= 0 && (hidden || int(p) < len(topic.Partitions)) {
				list = append(list, protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)})
			}
		}
	}
	table.Sort(list)
	return slices.Compact(list)
}

// ShareGroup describes a share group. The code of the error is GroupIDNotFound if there is none.
func (a *Admin) ShareGroup(name string) (*table.Group, error) {
	return a.modernGroup(name, "Share", &protocol.ShareGroupDescribe{Groups: []string{name}})
}

func (a *Admin) modernGroup(name, kind string, cmd protocol.Command) (*table.Group, error) {
	reply, at := a.askCoordinator(protocol.FindCoordinator{Key: name}, cmd)
	body, ok := reply.Body.(*protocol.ConsumerGroupDescribeReply)
	if !ok {
		return nil, unanswered(reply.Code, reply.Reason)
	}
	in := &body.Groups[0]
	if in.Code != protocol.None {
		return nil, &Error{Code: in.Code}
	}
	g := &table.Group{Name: name, Type: kind, State: in.State, Assignor: in.Assignor, Coordinator: at, Address: a.cluster.Address(at), Epoch: in.Epoch, Target: in.AssignmentEpoch}
	for i := range in.Members {
		m := &in.Members[i]
		g.Members = append(g.Members, table.Member{ID: m.Member, Instance: m.Instance, Client: m.ClientID, Host: hostOf(m.Host), Epoch: m.Epoch,
			Rack: m.Rack, Topics: m.Topics, Regex: m.Regex, Now: a.places(m.Assignment), Next: a.places(m.Target), Upgraded: strconv.FormatBool(!m.Classic)})
	}
	return g, nil
}

// places returns the partitions of an assignment, in order.
func (a *Admin) places(owned []protocol.OwnedTopic) (list []protocol.TopicPartition) {
	for i := range owned {
		for _, p := range owned[i].Partitions {
			list = append(list, protocol.TopicPartition{Topic: a.cluster.TopicName(owned[i].Topic), Partition: p})
		}
	}
	table.Sort(list)
	return list
}

// hostOf returns a member's address as Java writes it.
func hostOf(host string) string { return "/" + strings.TrimPrefix(cmp.Or(host, "127.0.0.1"), "/") }

// Committed returns the committed offsets of a group, by topic and partition. An offset that cannot be read
// is an error, because a reset with --to-current would move its partition to the end.
func (a *Admin) Committed(group string) ([]protocol.FetchedOffset, error) {
	reply := a.askGroup(group, &protocol.OffsetFetch{Group: group, All: true})
	body, ok := reply.Body.(*protocol.OffsetFetchReply)
	if reply.Code == protocol.GroupIDNotFound { // some brokers answer so for a group that has committed nothing
		return nil, nil
	} else if !ok || reply.Code != protocol.None {
		return nil, unanswered(reply.Code, reply.Reason)
	}
	for i := range body.Offsets {
		if code := body.Offsets[i].Code; code != protocol.None {
			return nil, &Error{Code: code}
		}
	}
	return body.Offsets, nil
}
