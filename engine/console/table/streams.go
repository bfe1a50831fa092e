package table

import (
	"strconv"

	"partita/engine/kafka/protocol"
)

// maxInputs bounds the partitions that StreamsGroup derives. A small response from a real cluster can name many
// tasks and many topics, and each task reads a partition of each topic.
const maxInputs = 200_000

// StreamsGroup converts the description of a streams group (KIP-1071). The partitions of a member are the inputs
// of its active tasks. If a subtopology merges topics of different sizes, some of these partitions do not exist.
// The caller fills in the coordinator.
func StreamsGroup(d *protocol.StreamsGroupDescription) *Group {
	topicsOf := map[string][]string{}
	for i := range d.Topology.Subtopologies {
		s := &d.Topology.Subtopologies[i]
		topics := append([]string(nil), s.Sources...)
		for j := range s.RepartitionSources {
			topics = append(topics, s.RepartitionSources[j].Name)
		}
		topicsOf[s.ID] = topics
	}
	left := maxInputs
	inputs := func(tasks []protocol.TaskIDs) (list []protocol.TopicPartition) {
		for _, ids := range tasks {
			for _, p := range ids.Partitions {
				topics := topicsOf[ids.Subtopology]
				for i := 0; i < len(topics) && p >= 0 && left > 0; i++ {
					list, left = append(list, protocol.TopicPartition{Topic: topics[i], Partition: p}), left-1
				}
			}
		}
		protocol.SortPartitions(list)
		return list
	}
	g := &Group{Name: d.Group, Type: "Streams", State: d.State, Assignor: d.Assignor, Epoch: d.Epoch, Target: d.AssignmentEpoch, Streams: d}
	for i := range d.Members {
		m := &d.Members[i]
		g.Members = append(g.Members, Member{ID: m.Member, Instance: m.Instance, Client: m.ClientID, Host: m.Host, Epoch: m.Epoch, Rack: m.Rack,
			Now: inputs(m.Tasks.Active), Next: inputs(m.Target.Active)})
	}
	return g
}

// Tasks formats a member's tasks as kafka-streams-groups does: "ACTIVE: 0:[0,1]; STANDBY: 1:[2]; ". The prefix
// comes before the name of each role.
func Tasks(prefix string, a *protocol.TaskAssignment) string {
	var text []byte
	roles := [...]string{"ACTIVE: ", "STANDBY: ", "WARMUP: "}
	for role, tasks := range [...][]protocol.TaskIDs{a.Active, a.Standby, a.Warmup} {
		if len(tasks) > 0 {
			text = append(append(text, prefix...), roles[role]...)
		}
		for _, ids := range tasks {
			text = append(append(text, ids.Subtopology...), ":["...)
			for i, p := range ids.Partitions {
				if i > 0 {
					text = append(text, ',')
				}
				text = strconv.AppendInt(text, int64(p), 10)
			}
			text = append(text, "]; "...)
		}
	}
	return string(text)
}
