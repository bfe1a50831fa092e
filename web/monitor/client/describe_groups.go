package client

import (
	"cmp"
	"context"
	"errors"
	"slices"
	"strings"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/base/lists"
	"partita/engine/console/table"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// The group types, as Kafka names them.
const (
	Classic  = "Classic"
	Consumer = "Consumer"
	Share    = "Share"
	Streams  = "Streams" // KIP-1071
)

// Groups returns the cluster's groups that read topics, sorted by name. If a coordinator does not
// respond, its groups are missing and err is set.
func (c *Cluster) Groups(ctx context.Context) (list []protocol.ListedGroup, err error) {
	for _, shard := range c.client.RequestSharded(ctx, kmsg.NewPtrListGroupsRequest()) {
		some, refused := listedGroups(shard.Resp, shard.Err)
		list, err = append(list, some...), errors.Join(err, libraryError(refused))
	}
	list, _ = splitWorkers(list)
	return list, err
}

// GroupsOf is like Groups, but returns only the groups that one broker coordinates. The second result lists the
// groups of Kafka Connect's workers, which read no topics.
func (c *Cluster) GroupsOf(ctx context.Context, broker int32) (list, workers []protocol.ListedGroup, err error) {
	list, err = listedGroups(c.client.Broker(int(broker)).Request(ctx, kmsg.NewPtrListGroupsRequest()))
	list, workers = splitWorkers(list)
	return list, workers, libraryError(err)
}

// listedGroups returns the groups in the result of a ListGroups request.
func listedGroups(answer kmsg.Response, failed error) (list []protocol.ListedGroup, err error) {
	if failed != nil {
		return nil, failed
	}
	a := answer.(*kmsg.ListGroupsResponse)
	for _, g := range a.Groups {
		kind := strings.ToLower(cmp.Or(g.GroupType, Classic)) // brokers before Kafka 3.8 have only classic groups
		list = append(list, protocol.ListedGroup{Group: g.Group, ProtocolType: g.ProtocolType, State: g.GroupState, Type: strings.ToUpper(kind[:1]) + kind[1:]})
	}
	return list, codeError(a.ErrorCode, nil)
}

// splitWorkers returns the groups that read topics and the groups of Kafka Connect's workers, both sorted by name. It
// omits other groups.
func splitWorkers(all []protocol.ListedGroup) (readers, workers []protocol.ListedGroup) {
	slices.SortFunc(all, func(a, b protocol.ListedGroup) int { return strings.Compare(a.Group, b.Group) })
	for _, g := range all {
		switch g.ProtocolType {
		case "", "consumer", "share", "streams":
			readers = append(readers, g)
		case "connect":
			workers = append(workers, g)
		}
	}
	return readers, workers
}

// Group is a group with its members. Its coordinator is not set.
type Group struct {
	*table.Group
	Err error // why the group could not be described
}

// Describe returns the state and members of the listed groups, using the right API for each group type. Static
// members come first, and the members are sorted by their ids.
func (c *Cluster) Describe(ctx context.Context, list []protocol.ListedGroup) (groups []Group, err error) {
	names, found := map[string][]string{}, make(map[string]Group, len(list))
	for _, g := range list {
		names[g.Type] = append(names[g.Type], g.Group)
	}
	for kind, names := range names {
		err = errors.Join(err, c.describeGroups(ctx, kind, names, func(g *table.Group, refused error) {
			slices.SortFunc(g.Members, func(a, b table.Member) int {
				return cmp.Or(strings.Compare(cmp.Or(a.Instance, afterAllNames), cmp.Or(b.Instance, afterAllNames)), strings.Compare(a.ID, b.ID))
			})
			found[g.Name] = Group{g, libraryError(refused)}
		}))
	}
	for _, listed := range list {
		if g, ok := found[listed.Group]; ok {
			groups = append(groups, g)
		}
	}
	return groups, err
}

// afterAllNames sorts after every text in UTF-8.
const afterAllNames = "\xff"

// describeGroups describes groups of one type. It calls found for each group that a coordinator has answered for.
func (c *Cluster) describeGroups(ctx context.Context, kind string, names []string, found func(g *table.Group, refused error)) error {
	switch kind {
	case Streams:
		return c.describeStreams(ctx, names, found)
	case Consumer, Share:
		var topics topicNumbers
		all, err := topics.describeModern(ctx, c.client, kind, names)
		for _, g := range all {
			found(table.ModernGroup(kind, &g.value, topics.TopicName), g.err)
		}
		return err
	}
	all, err := describeClassic(ctx, c.client, names)
	for _, g := range all {
		found(table.ClassicGroup(&g.value, possiblePartitions), g.err)
	}
	return err
}

// possiblePartitions returns the partitions of a classic member's assignment. It drops impossible partition numbers,
// because a client writes the assignment and no broker validates it.
func possiblePartitions(assigned []assignor.TopicPartitions) (list []protocol.TopicPartition) {
	for _, t := range assigned {
		for _, p := range t.Partitions {
			if p >= 0 && p <= maxPartition {
				list = append(list, protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p)})
			}
		}
	}
	return list
}

// groupResult is a coordinator's answer about one group. A function that returns such results can return some of them
// together with an error, if the client library has asked several coordinators.
type groupResult[T any] struct {
	group string
	value T
	err   error // the coordinator's error for this group
}

func describeClassic(ctx context.Context, to kmsg.Requestor, names []string) (list []groupResult[protocol.DescribedGroup], err error) {
	a, err := (&kmsg.DescribeGroupsRequest{Groups: names}).RequestWith(ctx, to)
	if a == nil {
		return nil, err
	}
	for _, in := range a.Groups {
		g := protocol.DescribedGroup{Group: in.Group, State: in.State, ProtocolType: in.ProtocolType, Protocol: in.Protocol}
		for _, m := range in.Members {
			g.Members = append(g.Members, protocol.DescribedMember{Member: m.MemberID, Instance: stringOrEmpty(m.InstanceID), ClientID: m.ClientID, Host: m.ClientHost,
				Metadata: m.ProtocolMetadata, Assignment: m.MemberAssignment})
		}
		list = append(list, groupResult[protocol.DescribedGroup]{g.Group, g, codeError(in.ErrorCode, nil)})
	}
	return list, err
}

type modernResult = groupResult[protocol.ConsumerGroupDescription]

// describeModern describes groups of the type Consumer or Share, and numbers their topics.
func (t *topicNumbers) describeModern(ctx context.Context, to kmsg.Requestor, kind string, names []string) (list []modernResult, err error) {
	if kind == Share {
		return t.describeSharers(ctx, to, names)
	}
	a, err := (&kmsg.ConsumerGroupDescribeRequest{Groups: names}).RequestWith(ctx, to)
	if a == nil {
		return nil, err
	}
	owned := func(a kmsg.Assignment) (list []protocol.OwnedTopic) {
		for _, of := range a.TopicPartitions {
			list = append(list, protocol.OwnedTopic{Topic: t.number(of.Topic, of.TopicID), Partitions: lists.Convert[protocol.Partition](of.Partitions)})
		}
		return list
	}
	for _, in := range a.Groups {
		g := protocol.ConsumerGroupDescription{Group: in.Group, State: in.State, Epoch: in.Epoch, AssignmentEpoch: in.AssignmentEpoch, Assignor: in.AssignorName}
		for _, m := range in.Members {
			g.Members = append(g.Members, protocol.ConsumerMemberDescription{Member: m.MemberID, Instance: stringOrEmpty(m.InstanceID), Rack: stringOrEmpty(m.RackID), ClientID: m.ClientID,
				Host: m.ClientHost, Epoch: m.MemberEpoch, Topics: m.SubscribedTopics, Regex: stringOrEmpty(m.SubscribedTopicRegex),
				Assignment: owned(m.Assignment), Target: owned(m.TargetAssignment), Classic: m.MemberType == 0})
		}
		list = append(list, modernResult{g.Group, g, codeError(in.ErrorCode, in.ErrorMessage)})
	}
	return list, err
}

func (t *topicNumbers) describeSharers(ctx context.Context, to kmsg.Requestor, names []string) (list []modernResult, err error) {
	a, err := (&kmsg.ShareGroupDescribeRequest{GroupIDs: names}).RequestWith(ctx, to)
	if a == nil {
		return nil, err
	}
	for _, in := range a.Groups {
		g := protocol.ConsumerGroupDescription{Group: in.GroupID, State: in.GroupState, Epoch: in.GroupEpoch, AssignmentEpoch: in.AssignmentEpoch, Assignor: in.Assignor}
		for _, m := range in.Members {
			member := protocol.ConsumerMemberDescription{Member: m.MemberID, Rack: stringOrEmpty(m.RackID), ClientID: m.ClientID, Host: m.ClientHost, Epoch: m.MemberEpoch, Topics: m.SubscribedTopicNames}
			for _, of := range m.Assignment.TopicPartitions {
				member.Assignment = append(member.Assignment, protocol.OwnedTopic{Topic: t.number(of.Topic, of.TopicID), Partitions: lists.Convert[protocol.Partition](of.Partitions)})
			}
			g.Members = append(g.Members, member)
		}
		list = append(list, modernResult{g.Group, g, codeError(in.ErrorCode, in.ErrorMessage)})
	}
	return list, err
}
