package topology

import (
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// Limits of a topology. Kafka has no such limits. Here they bound the time and memory that one heartbeat can use.
const (
	MaxSubtopologies = 500
	MaxTopicUses     = 2000   // each mention of a topic counts, also in a set of copartitioned topics
	MaxTasks         = 10_000 // without standby tasks
	maxIDBytes       = 100    // the length of a subtopology's id
)

// Topology is a validated topology, with its subtopologies sorted by id. The zero value has no subtopologies.
type Topology struct {
	protocol.Topology
	readers []reader // one entry for each source and repartition source, sorted by topic
}

// reader names the subtopology that reads a topic.
type reader struct {
	topic       string
	subtopology int
}

// NewTopology validates a topology from a member. If the topology is invalid, the second result is the reason.
// The new topology shares the lists inside the given subtopologies.
func NewTopology(given protocol.Topology) (*Topology, string) {
	if wrong := checkSize(&given); wrong != "" {
		return nil, wrong
	}
	subs := append(given.Subtopologies[:0:0], given.Subtopologies...)
	lists.SortBy(len(subs), func(i, j int) bool { return subs[i].ID < subs[j].ID }, func(i, j int) { subs[i], subs[j] = subs[j], subs[i] })
	t := &Topology{Topology: protocol.Topology{Epoch: given.Epoch, Subtopologies: subs}}
	var topics []string
	readerOf := map[string]int{}
	for i := range subs {
		if i > 0 && subs[i].ID == subs[i-1].ID {
			return nil, "Two subtopologies have the id " + subs[i].ID + "."
		}
		if wrong := checkSubtopology(&subs[i]); wrong != "" {
			return nil, wrong
		}
		for _, topic := range inputsOf(&subs[i]) {
			topics, readerOf[topic] = append(topics, topic), i
		}
	}
	for _, topic := range lists.SortUnique(topics) {
		t.readers = append(t.readers, reader{topic, readerOf[topic]})
	}
	return t, ""
}

func checkSize(t *protocol.Topology) string {
	uses := 0
	for i := range t.Subtopologies {
		s := &t.Subtopologies[i]
		if len(s.ID) > maxIDBytes {
			return overLimit(maxIDBytes, "bytes in the id of a subtopology")
		}
		uses += len(s.Sources) + len(s.RepartitionSources) + len(s.RepartitionSinks) + len(s.Changelogs)
		for _, c := range s.Copartitions {
			uses += max(1, len(c.Sources)+len(c.RepartitionSources))
		}
	}
	switch {
	case len(t.Subtopologies) > MaxSubtopologies:
		return overLimit(MaxSubtopologies, "subtopologies")
	case uses > MaxTopicUses:
		return overLimit(MaxTopicUses, "mentions of topics")
	}
	return ""
}

func overLimit(limit int, what string) string {
	return "The topology is too large for Partita, which allows at most " + strconv.Itoa(limit) + " " + what + "."
}

func checkSubtopology(s *protocol.Subtopology) string {
	for _, topic := range s.Changelogs {
		if topic.Partitions != 0 {
			return "Changelog topic " + topic.Name + " must have an undefined partition count, but it is set to " + itoa(topic.Partitions) + "."
		}
	}
	for _, topic := range s.RepartitionSources {
		if topic.Partitions < 0 {
			return "Repartition topic " + topic.Name + " has a negative partition count."
		}
	}
	for _, c := range s.Copartitions {
		if !areBelow(c.Sources, len(s.Sources)) || !areBelow(c.RepartitionSources, len(s.RepartitionSources)) {
			return "A copartition group of subtopology " + s.ID + " has an index that is out of range."
		}
	}
	return ""
}

func areBelow(indexes []int16, n int) bool {
	return !lists.Any(len(indexes), func(i int) bool { return indexes[i] < 0 || int(indexes[i]) >= n })
}

func itoa(n int32) string { return strconv.Itoa(int(n)) }

// inputsOf returns the sources and repartition sources of a subtopology.
func inputsOf(s *protocol.Subtopology) []string {
	return appendNames(append([]string(nil), s.Sources...), s.RepartitionSources)
}

func appendNames(dst []string, topics []protocol.InternalTopic) []string {
	for i := range topics {
		dst = append(dst, topics[i].Name)
	}
	return dst
}

// TopicsOf returns each topic that a topology names, in order of first appearance.
func TopicsOf(t *protocol.Topology) (names []string) {
	for i := range t.Subtopologies {
		s := &t.Subtopologies[i]
		names = append(append(names, s.Sources...), s.RepartitionSinks...)
		names = appendNames(appendNames(names, s.RepartitionSources), s.Changelogs)
	}
	return lists.Unique(names)
}

// RequiredTopics returns the sorted names of the topics that must exist before tasks are assigned: sources,
// repartition sources and changelogs.
func (t *Topology) RequiredTopics() (names []string) {
	for i := range t.Subtopologies {
		names = appendNames(append(names, inputsOf(&t.Subtopologies[i])...), t.Subtopologies[i].Changelogs)
	}
	return lists.SortUnique(names)
}

// IndexOf returns the index of the subtopology with the given id, or false if the id is unknown.
func (t *Topology) IndexOf(id string) (int, bool) {
	return lists.Search(len(t.Subtopologies), func(i int) int { return strings.Compare(t.Subtopologies[i].ID, id) })
}

// ReaderOf returns the index of the subtopology that reads a topic, or false if no subtopology reads it. Kafka
// Streams never builds two subtopologies with a common input. In such a topology, the last reader counts
// (StreamsTopology.sourceTopicMap).
func (t *Topology) ReaderOf(topic string) (int, bool) {
	i, found := lists.Search(len(t.readers), func(i int) int { return strings.Compare(t.readers[i].topic, topic) })
	if !found {
		return 0, false
	}
	return t.readers[i].subtopology, true
}

// PartitionCounts returns the number of partitions of a topic, or 0 if the topic does not exist.
type PartitionCounts func(topic string) int32

// Inputs returns the existing partitions that the given tasks read, sorted by topic.
func (t *Topology) Inputs(tasks Tasks, count PartitionCounts) (inputs []protocol.NamedPartitions) {
	if len(tasks) == 0 {
		return nil
	}
	for _, r := range t.readers {
		first, _ := tasks.find(TaskOf(r.subtopology, 0))
		end, _ := tasks.find(TaskOf(r.subtopology, protocol.Partition(count(r.topic))))
		if first == end {
			continue
		}
		input := protocol.NamedPartitions{Topic: r.topic}
		for _, task := range tasks[first:end] {
			input.Partitions = append(input.Partitions, task.Partition())
		}
		inputs = append(inputs, input)
	}
	return inputs
}

// Describe returns the topology as StreamsGroupDescribe shows it: with sorted topics and without copartitions. If
// the layout is ready, the internal topics have their partition counts. The layout can be nil.
func (t *Topology) Describe(l *Layout) protocol.Topology {
	describe := func(given []protocol.InternalTopic) []protocol.InternalTopic {
		topics := append(given[:0:0], given...)
		sortTopics(topics)
		for i := range topics {
			if l.IsReady() {
				topics[i].Partitions = l.partitionsOf(topics[i].Name)
			}
		}
		return topics
	}
	described := protocol.Topology{Epoch: t.Epoch}
	for _, s := range t.Subtopologies {
		described.Subtopologies = append(described.Subtopologies, protocol.Subtopology{ID: s.ID,
			Sources: sortedCopy(s.Sources), RepartitionSinks: sortedCopy(s.RepartitionSinks),
			RepartitionSources: describe(s.RepartitionSources), Changelogs: describe(s.Changelogs)})
	}
	return described
}

func sortedCopy(names []string) []string { return lists.SortUnique(append(names[:0:0], names...)) }

func sortTopics(topics []protocol.InternalTopic) {
	lists.SortBy(len(topics), func(i, j int) bool { return topics[i].Name < topics[j].Name }, func(i, j int) { topics[i], topics[j] = topics[j], topics[i] })
}
