package cluster

import (
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// This file creates the topics of the three coordinators. Each topic is created on first use.

// internalKind is an index into internalTopics.
type internalKind uint8

const (
	offsetsKind internalKind = iota
	transactionsKind
	shareStateKind
)

// internalTopics names the broker settings of each internal topic.
var internalTopics = [...]struct {
	name                             string
	partitions, factor, segmentBytes config.OfBroker
}{
	offsetsKind:      {protocol.OffsetsTopic, config.OffsetsPartitions, config.OffsetsReplication, config.OffsetsSegmentBytes},
	transactionsKind: {protocol.TransactionsTopic, config.TxnPartitions, config.TxnReplication, config.TxnSegmentBytes},
	shareStateKind:   {protocol.ShareStateTopic, config.SharePartitions, config.ShareReplication, config.ShareSegmentBytes},
}

// makeInternalTopic creates an internal topic. Callers ask refuseInternalTopic first.
func (e *Engine) makeInternalTopic(kind internalKind) *topic {
	of, value := &internalTopics[kind], &e.settings.Value
	cfg := *e.settings.TopicDefaults()
	cfg.Set(config.CleanupPolicy, config.Compact)
	cfg.Set(config.SegmentBytes, value[of.segmentBytes])
	switch kind {
	case transactionsKind:
		cfg.Set(config.MinISR, value[config.TxnMinISR])
	case shareStateKind:
		// This topic is not compacted, because an update record holds only the changes. As in Kafka, the coordinator
		// deletes old records when every share-partition has a newer snapshot.
		cfg.Set(config.CleanupPolicy, config.Delete)
		cfg.Set(config.MinISR, value[config.ShareMinISR])
		cfg.Set(config.RetentionMs, -1)
		cfg.Set(config.RetentionBytes, -1)
	}
	return e.makeTopic(0, of.name, int32(value[of.partitions]), value[of.factor], nil, cfg, true)
}

// lacksBrokersFor reports whether the user has asked for more replicas of an internal topic than the cluster has
// brokers. Kafka's controller then refuses the topic with INVALID_REPLICATION_FACTOR until enough brokers have
// registered. Kafka also does so for its default of 3, but here a default is capped, so that one broker needs no settings.
func (e *Engine) lacksBrokersFor(kind internalKind) bool {
	factor := internalTopics[kind].factor
	return e.settings.IsSet(factor) && e.settings.Value[factor] > int64(len(e.cluster.brokers))
}

// refuseInternalTopic is like lacksBrokersFor, for a request that needs the topic. It notes the first refusal.
func (e *Engine) refuseInternalTopic(kind internalKind) bool {
	if !e.lacksBrokersFor(kind) {
		return false
	}
	if first := &e.topics.refusals[kind]; !first.happened {
		first.happened, first.at = true, e.k.Now
	}
	return true
}

// topicRefusal is the first time that a request needed an internal topic that could not be created.
type topicRefusal struct {
	happened bool
	at       protocol.Time
}

// MissingTopic is an internal topic that cannot be created, because the cluster has too few brokers.
type MissingTopic struct {
	Name     string
	Setting  string        // the name of the setting with the replication factor
	Replicas int64         // the value of that setting
	Needed   bool          // a request has failed for lack of the topic
	Since    protocol.Time // the time of the first such request
}

// MissingInternalTopics returns the internal topics that cannot be created.
func (e *Engine) MissingInternalTopics() (list []MissingTopic) {
	for kind, first := range e.topics.refusals {
		if of := &internalTopics[kind]; e.lacksBrokersFor(internalKind(kind)) {
			list = append(list, MissingTopic{of.name, of.factor.String(), e.settings.Value[of.factor], first.happened, first.at})
		}
	}
	return list
}

// CanHaveGroups reports whether OffsetsTopic exists or can be created.
func (e *Engine) CanHaveGroups() bool { return !e.lacksBrokersFor(offsetsKind) }
