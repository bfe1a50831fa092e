package client

import (
	"net"
	"strconv"

	"github.com/twmb/franz-go/pkg/kadm"

	"partita/engine/console/table"
	"partita/engine/kafka/protocol"
)

// This file converts group descriptions for the page that shows a real cluster. That page describes many groups in
// one request.

// newGroup returns a group that has no members yet.
func newGroup(name, state, assignor string, at kadm.BrokerDetail) *table.Group {
	return &table.Group{Name: name, State: state, Assignor: assignor, Coordinator: at.NodeID,
		Address: net.JoinHostPort(at.Host, strconv.Itoa(int(at.Port))), Epoch: -1, Target: -1}
}

func modernGroup(in *kadm.DescribedConsumerGroup) *table.Group {
	g := newGroup(in.Group, in.State, in.AssignorName, in.Coordinator)
	g.Epoch, g.Target = in.Epoch, in.AssignmentEpoch
	for _, m := range in.Members {
		g.Members = append(g.Members, table.Member{ID: m.MemberID, Instance: stringOrEmpty(m.InstanceID), Host: m.ClientHost, Client: m.ClientID,
			Epoch: m.MemberEpoch, Topics: m.SubscribedTopics, Now: sortedPartitions(m.Assignment), Next: sortedPartitions(m.TargetAssignment)})
	}
	return g
}

func classicGroup(in *kadm.DescribedGroup) *table.Group {
	g := newGroup(in.Group, in.State, in.Protocol, in.Coordinator)
	for _, m := range in.Members {
		topics := kadm.TopicsSet{}
		if a, ok := m.Assigned.AsConsumer(); ok {
			for _, t := range a.Topics {
				topics.Add(t.Topic, t.Partitions...)
			}
		}
		member := table.Member{ID: m.MemberID, Instance: stringOrEmpty(m.InstanceID), Host: m.ClientHost, Client: m.ClientID, Epoch: -1, Now: sortedPartitions(topics)}
		if join, ok := m.Join.AsConsumer(); ok {
			member.Topics = join.Topics
		}
		g.Members = append(g.Members, member)
	}
	return g
}

// Exchanged holds the subscription and the assignment of a member of a classic group. No broker validates them.
type Exchanged struct{ Subscription, Assignment []byte }

// exchangedBytes returns the subscription and the assignment of each member. The client library has decoded the outer
// layer of both, so exchangedBytes encodes that layer again.
func exchangedBytes(in *kadm.DescribedGroup) []Exchanged {
	list := make([]Exchanged, len(in.Members))
	for i, m := range in.Members {
		if join, ok := m.Join.AsConsumer(); ok {
			list[i].Subscription = join.AppendTo(nil)
		} else if join, ok := m.Join.AsConnect(); ok {
			list[i].Subscription = join.AppendTo(nil)
		}
		if assigned, ok := m.Assigned.AsConsumer(); ok {
			list[i].Assignment = assigned.AppendTo(nil)
		} else if assigned, ok := m.Assigned.AsConnect(); ok {
			list[i].Assignment = assigned.AppendTo(nil)
		}
	}
	return list
}

func shareGroup(in *kadm.DescribedShareGroup) *table.Group {
	g := newGroup(in.GroupID, in.GroupState, in.Assignor, in.Coordinator)
	g.Epoch, g.Target = in.GroupEpoch, in.AssignmentEpoch
	for _, m := range in.Members {
		g.Members = append(g.Members, table.Member{ID: m.MemberID, Host: m.ClientHost, Client: m.ClientID, Epoch: m.MemberEpoch,
			Topics: m.SubscribedTopicNames, Now: sortedPartitions(m.Assignment)})
	}
	return g
}

// sortedPartitions returns the partitions of a set, sorted by topic and number. It drops impossible partition
// numbers, because a client writes the assignment of a classic group and no broker validates it.
func sortedPartitions(topics kadm.TopicsSet) (list []protocol.TopicPartition) {
	topics.Each(func(topic string, partition int32) {
		if partition >= 0 && partition <= maxPartition {
			list = append(list, protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(partition)})
		}
	})
	table.Sort(list)
	return list
}

// stringOrEmpty returns *s, or "" if s is nil.
func stringOrEmpty(s *string) string {
	if s == nil {
		return ""
	}
	return *s
}
