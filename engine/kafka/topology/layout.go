package topology

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// Layout is the result of matching a topology with the topics of a cluster (Kafka: ConfiguredTopology).
type Layout struct {
	// Problem is the reason why no tasks can be assigned. Its Detail is empty if the layout is ready.
	Problem protocol.StreamsStatus
	Tasks   []int32                  // the number of tasks of each subtopology; valid only if the layout is ready
	Missing []protocol.InternalTopic // the internal topics to create, with their partition counts, sorted by name

	internal []protocol.InternalTopic // all internal topics, with their partition counts, sorted by name
}

// IsReady reports whether all topics exist and have the right numbers of partitions. A nil layout is not ready.
func (l *Layout) IsReady() bool { return l != nil && l.Problem.Detail == "" }

func (l *Layout) partitionsOf(topic string) int32 {
	i, _ := lists.Search(len(l.internal), func(i int) int { return strings.Compare(l.internal[i].Name, topic) })
	return l.internal[i].Partitions
}

// planner decides the partition counts of a topology's internal topics.
type planner struct {
	*Topology
	existing PartitionCounts
	decided  map[string]int32
}

// count returns the number of partitions of a topic, or the decided number if the topic does not exist yet.
func (p *planner) count(topic string) int32 {
	if n := p.existing(topic); n > 0 {
		return n
	}
	return p.decided[topic]
}

// Plan matches a topology with the existing topics (InternalTopicManager.configureTopics). If no set of topics
// can satisfy the topology, the second result is Kafka's message for STREAMS_INVALID_TOPOLOGY.
func (t *Topology) Plan(existing PartitionCounts) (*Layout, string) {
	p := &planner{Topology: t, existing: existing, decided: map[string]int32{}}
	if missing := t.MissingSources(existing); len(missing) > 0 {
		return notReady(protocol.MissingSourceTopics, "Source topics "+Summarize(missing, " additional topics")+" are missing."), ""
	}
	if invalid := p.decideRepartitions(); invalid != "" {
		return nil, invalid
	}
	if wrong := p.enforceCopartitions(); wrong != "" {
		return notReady(protocol.IncorrectlyPartitioned, wrong), ""
	}
	l, total := &Layout{}, int64(0)
	for i := range t.Subtopologies {
		s, tasks := &t.Subtopologies[i], int32(0)
		for _, topic := range inputsOf(s) {
			tasks = max(tasks, p.count(topic))
		}
		if tasks == 0 {
			return nil, "No source topics found for subtopology " + s.ID
		}
		l.Tasks, total = append(l.Tasks, tasks), total+int64(tasks)
	}
	if total > MaxTasks {
		return notReady(protocol.IncorrectlyPartitioned, overLimit(MaxTasks, "tasks")), ""
	}
	l.internal = p.internalTopics(l.Tasks)
	return p.compareInternalTopics(l), ""
}

func notReady(code protocol.StatusCode, detail string) *Layout {
	return &Layout{Problem: protocol.StreamsStatus{Code: code, Detail: detail}}
}

// Summarize joins the first three items. If more items exist, it adds " and ", their number and the suffix.
func Summarize(items []string, suffix string) string {
	const shown = 3
	if len(items) <= shown {
		return strings.Join(items, ", ")
	}
	return strings.Join(items[:shown], ", ") + " and " + strconv.Itoa(len(items)-shown) + suffix
}

// MissingSources returns the sorted names of the source topics that do not exist.
func (t *Topology) MissingSources(existing PartitionCounts) (missing []string) {
	for i := range t.Subtopologies {
		for _, topic := range t.Subtopologies[i].Sources {
			if existing(topic) == 0 {
				missing = append(missing, topic)
			}
		}
	}
	return lists.SortUnique(missing)
}

// decideRepartitions gives each repartition topic without a fixed count as many partitions as the largest input of
// the subtopology that writes it (RepartitionTopics). It returns the reason if that is impossible.
func (p *planner) decideRepartitions() (invalid string) {
	for i := range p.Subtopologies {
		for _, topic := range p.Subtopologies[i].RepartitionSources {
			if topic.Partitions != 0 {
				p.decided[topic.Name] = topic.Partitions
			}
		}
	}
	for open := true; open; {
		before := len(p.decided)
		open = false
		for i := range p.Subtopologies {
			open = !p.decideSinks(&p.Subtopologies[i]) || open
		}
		if open && len(p.decided) == before {
			return "Failed to compute number of partitions for all repartition topics. There may be loops in the topology that cannot be resolved."
		}
	}
	for i := range p.Subtopologies {
		for _, topic := range p.Subtopologies[i].RepartitionSources {
			if p.decided[topic.Name] == 0 {
				return "Failed to compute number of partitions for all repartition topics, because a repartition source topic is never used as a sink topic."
			}
		}
	}
	return ""
}

// decideSinks decides the counts of the repartition topics that a subtopology writes. It returns false if the
// subtopology has no input with a known count yet.
func (p *planner) decideSinks(s *protocol.Subtopology) bool {
	largest := int32(0)
	for _, sink := range s.RepartitionSinks {
		if p.decided[sink] != 0 {
			continue
		}
		if largest == 0 {
			largest = p.largestKnownInput(s)
		}
		if largest == 0 {
			return false
		}
		p.decided[sink] = largest
	}
	return true
}

func (p *planner) largestKnownInput(s *protocol.Subtopology) (n int32) {
	for _, topic := range s.Sources {
		n = max(n, p.existing(topic))
	}
	for i := range s.RepartitionSources {
		n = max(n, p.decided[s.RepartitionSources[i].Name])
	}
	return n
}

// enforceCopartitions gives the repartition topics of each join the partition count of the topics that they are
// joined with (CopartitionedTopicsEnforcer). It returns Kafka's message if the counts cannot be made equal.
func (p *planner) enforceCopartitions() (wrong string) {
	var fixed []string
	for i := range p.Subtopologies {
		for _, topic := range p.Subtopologies[i].RepartitionSources {
			if topic.Partitions != 0 {
				fixed = append(fixed, topic.Name)
			}
		}
	}
	fixed = lists.SortUnique(fixed)
	for i := range p.Subtopologies {
		s := &p.Subtopologies[i]
		for _, c := range s.Copartitions {
			var sources, repartitions []string
			for _, at := range c.Sources {
				sources = append(sources, s.Sources[at])
			}
			for _, at := range c.RepartitionSources {
				repartitions = append(repartitions, s.RepartitionSources[at].Name)
			}
			if wrong := p.enforceCopartition(lists.SortUnique(sources), lists.SortUnique(repartitions), fixed); wrong != "" {
				return wrong
			}
		}
	}
	return ""
}

// enforceCopartition handles one join. The list fixed has the repartition topics whose partition count the
// application has set. As in Kafka, a join without sources uses the count of these topics, even if they are not
// part of the join.
func (p *planner) enforceCopartition(sources, repartitions, fixed []string) (wrong string) {
	deciding, shown := sources, sources
	switch {
	case len(sources) > 0:
	case len(repartitions) == 0:
		return ""
	case len(fixed) > 0:
		deciding, shown = fixed, repartitions
	}
	n := int32(0)
	for _, topic := range deciding {
		if n != 0 && p.count(topic) != n {
			return "Following topics do not have the same number of partitions: [{" + p.formatCounts(shown) + "}]"
		}
		n = p.count(topic)
	}
	if len(deciding) == 0 {
		for _, topic := range repartitions {
			n = max(n, p.count(topic))
		}
	}
	for _, topic := range repartitions {
		if _, isFixed := slices.BinarySearch(fixed, topic); isFixed && p.count(topic) != n {
			return "Number of partitions [" + itoa(p.count(topic)) + "] of repartition topic [" + topic +
				"] doesn't match number of partitions [" + itoa(n) + "] of the source topic."
		}
		p.decided[topic] = n
	}
	return ""
}

func (p *planner) formatCounts(topics []string) string {
	counts := make([]string, len(topics))
	for i, topic := range topics {
		counts[i] = topic + "=" + itoa(p.count(topic))
	}
	return strings.Join(counts, ", ")
}

// internalTopics returns each internal topic once, with its partition count, sorted by name. A changelog has one
// partition for each task of its subtopology.
func (p *planner) internalTopics(tasks []int32) (topics []protocol.InternalTopic) {
	indexOf := map[string]int{}
	add := func(topic protocol.InternalTopic, partitions int32) {
		if topic.Partitions == 0 {
			topic.Partitions = partitions
		}
		if i, seen := indexOf[topic.Name]; seen {
			topics[i] = topic
			return
		}
		indexOf[topic.Name], topics = len(topics), append(topics, topic)
	}
	for i := range p.Subtopologies {
		for _, topic := range p.Subtopologies[i].RepartitionSources {
			add(topic, p.decided[topic.Name])
		}
		for _, topic := range p.Subtopologies[i].Changelogs {
			add(topic, tasks[i])
		}
	}
	sortTopics(topics)
	return topics
}

// compareInternalTopics completes a layout with the internal topics that are missing or have the wrong number of
// partitions.
func (p *planner) compareInternalTopics(l *Layout) *Layout {
	for _, topic := range l.internal {
		switch found := p.existing(topic.Name); {
		case found == 0:
			l.Missing = append(l.Missing, topic)
		case found != topic.Partitions:
			return notReady(protocol.IncorrectlyPartitioned,
				"Existing topic "+topic.Name+" has different number of partitions: expected "+itoa(topic.Partitions)+", found "+itoa(found))
		}
	}
	if len(l.Missing) > 0 {
		l.Problem = protocol.StreamsStatus{Code: protocol.MissingInternalTopics,
			Detail: "Internal topics are missing: " + Summarize(appendNames(nil, l.Missing), " additional topics")}
	}
	return l
}

// CheckTasks returns Kafka's message if a member reports a task that a ready layout does not have.
func (t *Topology) CheckTasks(l *Layout, owned *protocol.TaskAssignment) (wrong string) {
	for _, ids := range [...][]protocol.TaskIDs{owned.Active, owned.Standby, owned.Warmup} {
		for _, id := range ids {
			s, found := t.IndexOf(id.Subtopology)
			if !found {
				return "Subtopology " + id.Subtopology + " does not exist in the topology."
			}
			for _, p := range id.Partitions {
				if p < 0 || int32(p) >= l.Tasks[s] {
					return "Task " + itoa(int32(p)) + " for subtopology " + id.Subtopology + " is invalid. Number of tasks for this subtopology: " + itoa(l.Tasks[s])
				}
			}
		}
	}
	return ""
}
