package cluster

import (
	"cmp"
	"maps"

	"partita/engine/base/lists"
	"partita/engine/base/size"
	"partita/engine/group"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// topics holds all topics, including the internal topics. Each partition holds its log, its replicas and its
// producer state.
type topics struct {
	byID   []*topic // index 0 is unused; the entry of a deleted topic is nil
	byName map[string]protocol.TopicID
	serial uint64 // incremented when a topic is created, is deleted or gets more partitions
	asked  bool   // true while a Metadata request auto-creates a topic

	refusals [len(internalTopics)]topicRefusal

	maximum, maxPartitions int // limits from Config.Topics and Config.Partitions

	open   func(bytes []byte) []byte // the callback Config.Open
	memory func(size int) []byte     // the allocator Config.Memory
}

func newTopics(cfg *Config) topics {
	return topics{
		byID: make([]*topic, 1), byName: map[string]protocol.TopicID{},
		maximum: cmp.Or(cfg.Topics, protocol.MaxTopics), maxPartitions: cmp.Or(cfg.Partitions, protocol.MaxPartitions),
		open: cfg.Open, memory: cfg.Memory,
	}
}

func (t *topics) unshare() {
	t.byID, t.byName = lists.CopyEach(t.byID, (*topic).copy), maps.Clone(t.byName)
}

func (t *topics) memoryBytes() int64 {
	bytes := size.List(t.byID)
	for _, one := range t.byID {
		if one == nil {
			continue
		}
		bytes += size.Topic + 2*int64(len(one.name))
		for _, p := range one.partitions {
			bytes += p.memoryBytes()
		}
	}
	return bytes
}

type topic struct {
	id         protocol.TopicID
	name       string
	metricName string // the name with an underscore for each dot, as in Kafka's metrics
	internal   bool
	told       protocol.Time // the time from which Metadata replies include the topic
	lastWrite  protocol.Time // when the newest batch was appended to any partition
	config     config.Topic
	partitions []*partition
}

func (e *Engine) topicNamed(name string) *topic {
	if id, ok := e.topics.byName[name]; ok {
		return e.topics.byID[id]
	}
	return nil
}

// topicID returns the id of the topic with that name, or 0 if no such topic exists.
func (e *Engine) topicID(name string) protocol.TopicID { return e.topics.byName[name] }

func (e *Engine) topicAt(id protocol.TopicID) *topic {
	if int(id) < len(e.topics.byID) {
		return e.topics.byID[id]
	}
	return nil
}

func (e *Engine) partitionAt(id protocol.TopicID, p protocol.Partition) *partition {
	if int(id) >= len(e.topics.byID) {
		return nil
	}
	t := e.topics.byID[id]
	if t == nil || uint(p) >= uint(len(t.partitions)) {
		return nil
	}
	return t.partitions[p]
}

// factor returns the replication factor for a new partition, which is the replica count of partition 0
// (ReplicationControlManager).
func (t *topic) factor() int {
	if rep := t.partitions[0].rep; rep != nil {
		return len(rep.reg().replicas)
	}
	return 1
}

func (e *Engine) partitionOf(id group.PartitionID) *partition {
	return e.partitionAt(id.Topic(), id.Index())
}

func (p *partition) id() group.PartitionID { return group.PartitionIDOf(p.topic.id, p.index) }
