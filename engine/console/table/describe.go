package table

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// ClassicGroup converts the description of a classic group. Clients write the assignments, so the function valid must
// choose the partitions to keep. The caller fills in the coordinator.
func ClassicGroup(d *protocol.DescribedGroup, valid func([]assignor.TopicPartitions) []protocol.TopicPartition) *Group {
	g := &Group{Name: d.Group, State: d.State, Assignor: d.Protocol, Epoch: -1, Target: -1}
	for i := range d.Members {
		in := &d.Members[i]
		m := Member{ID: in.Member, Instance: in.Instance, Client: in.ClientID, Host: hostOf(in.Host), Epoch: -1}
		if d.ProtocolType == "consumer" {
			if assignment, err := assignor.ParseAssignment(in.Assignment); err == nil {
				m.Now = sortUnique(valid(assignment.Partitions))
			}
		}
		g.Members = append(g.Members, m)
	}
	return g
}

// ModernGroup converts the description of a consumer group (KIP-848) or a share group. The caller fills in
// the coordinator.
func ModernGroup(d *protocol.ConsumerGroupDescription, topicName func(protocol.TopicID) string) *Group {
	partitions := func(owned []protocol.OwnedTopic) (list []protocol.TopicPartition) {
		for i := range owned {
			for _, p := range owned[i].Partitions {
				list = append(list, protocol.TopicPartition{Topic: topicName(owned[i].Topic), Partition: p})
			}
		}
		return sortUnique(list)
	}
	g := &Group{Name: d.Group, State: d.State, Assignor: d.Assignor, Epoch: d.Epoch, Target: d.AssignmentEpoch}
	for i := range d.Members {
		m := &d.Members[i]
		g.Members = append(g.Members, Member{ID: m.Member, Instance: m.Instance, Client: m.ClientID, Host: hostOf(m.Host), Epoch: m.Epoch,
			Now: partitions(m.Assignment), Next: partitions(m.Target), Upgraded: strconv.FormatBool(!m.Classic)})
	}
	return g
}

func sortUnique(list []protocol.TopicPartition) []protocol.TopicPartition {
	protocol.SortPartitions(list)
	return slices.Compact(list)
}

// hostOf formats a member's host address as Java does, with a leading slash.
func hostOf(host string) string { return "/" + strings.TrimPrefix(cmp.Or(host, "127.0.0.1"), "/") }
