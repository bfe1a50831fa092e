package apps

import (
	"slices"
	"strconv"

	"partita/engine/kafka/protocol"
)

// Subtopology is a sub-topology as a streams group describes it. All lists hold topic names.
type Subtopology struct {
	ID                        string
	Reads, Writes, Changelogs []string // Writes lists only repartition topics
}

// AddDescription adds the topology and the tasks of a streams group (KIP-1071) to g. A warm-up task
// counts as a standby.
func (g *Group) AddDescription(d *protocol.StreamsGroupDescription) {
	g.ProtocolType = streamsType
	names := func(topics []protocol.InternalTopic) (list []string) {
		for i := range min(len(topics), maxTopics) {
			list = append(list, topics[i].Name)
		}
		return list
	}
	first := func(list []string) []string { return slices.Clone(list[:min(len(list), maxTopics)]) }
	// One sub-topology more than fits makes the picture say that it is incomplete.
	for _, s := range d.Topology.Subtopologies[:min(len(d.Topology.Subtopologies), maxParts+1)] {
		g.Topology = append(g.Topology, Subtopology{s.ID, append(first(s.Sources), names(s.RepartitionSources)...), first(s.RepartitionSinks), names(s.Changelogs)})
	}
	budget := maxTasks
	tasks := func(sets ...protocol.TaskIDs) (list []Task) {
		for _, set := range sets {
			for i := 0; i < len(set.Partitions) && budget > 0; i++ {
				list, budget = append(list, Task{set.Subtopology, int32(set.Partitions[i])}), budget-1
			}
		}
		return sortTasks(list)
	}
	members := map[string]*Member{}
	for i := range g.Members {
		members[g.Members[i].ID] = &g.Members[i]
	}
	for i := range d.Members {
		in := &d.Members[i]
		m := members[in.Member]
		if m == nil {
			continue
		}
		m.Process, m.Active, m.Standby = in.Process, tasks(in.Tasks.Active...), tasks(slices.Concat(in.Tasks.Standby, in.Tasks.Warmup)...)
		if in.Endpoint.Host != "" {
			m.Endpoint = in.Endpoint.Host + ":" + strconv.Itoa(int(in.Endpoint.Port))
		}
	}
}
