package engine

import (
	"cmp"
	"maps"

	"partita/engine/protocol"
	"partita/engine/size"
)

// topics is the topics with their partitions, which hold the logs, the replicas and what
// each knows of producers. Internal topics are among them.
type topics struct {
	byID   []*topic // index 0 is unused, nil after a delete
	byName map[string]protocol.TopicID
	serial uint64 // counts topics made, deleted and grown
	asked  bool   // the topic being made is one that a client asked about

	most, mostPartitions int // Config.Topics, Config.Partitions

	open   func(bytes []byte) []byte // Config.Open
	memory func(size int) []byte     // Config.Memory
}

func newTopics(cfg *Config) topics {
	return topics{
		byID: make([]*topic, 1), byName: map[string]protocol.TopicID{},
		most: cmp.Or(cfg.Topics, protocol.MaxTopics), mostPartitions: cmp.Or(cfg.Partitions, protocol.MaxPartitions),
		open: cfg.Open, memory: cfg.Memory,
	}
}

func (t *topics) unshare() {
	t.byID, t.byName = each(t.byID, (*topic).copy), maps.Clone(t.byName)
}

func (t *topics) holds() int64 {
	bytes := size.List(t.byID)
	for _, one := range t.byID {
		if one == nil {
			continue
		}
		bytes += size.Topic + 2*int64(len(one.name))
		for _, p := range one.partitions {
			bytes += p.holds()
		}
	}
	return bytes
}
