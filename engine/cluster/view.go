package cluster

import (
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// The methods in this file read the cluster's state without changing it, and emit no events or replies. Viewers
// and tests use them.

// TopicView is the current state of one topic.
type TopicView struct {
	ID             protocol.TopicID
	Name           string
	Partitions     int32
	Internal       bool
	Compacted      bool  // cleanup.policy has compact
	MinISR         int64 // min.insync.replicas
	RetentionMs    int64 // retention.ms; -1: no limit
	RetentionBytes int64 // retention.bytes; -1: no limit
	// LastWrite is when the newest batch was appended to any partition. It is 0 before the first batch.
	LastWrite protocol.Time
}

// PartitionView is the current state of one partition.
type PartitionView struct {
	LogStart      protocol.Offset
	HighWatermark protocol.Offset
	LastStable    protocol.Offset
	LogEnd        protocol.Offset
	Cleaned       protocol.Offset // the offset up to which the log is compacted
	Leader        int32           // the leader's broker id, or -1 without a leader
	LeaderEpoch   int32
	Replicas      int32 // number of assigned replicas
	InSync        int32 // number of replicas in the ISR
	Bytes         int64 // total size of the partition's record batches
}

// IsUnderMinISR reports whether the ISR is too small for acks=all. The argument is the topic's min.insync.replicas.
func (v *PartitionView) IsUnderMinISR(setting int64) bool {
	return int(v.InSync) < config.EffectiveMinISR(setting, int(v.Replicas))
}

// Lag returns the number of offsets from a group's committed offset to the high watermark. If committed is -1, it
// counts from the log start offset. Consumers cannot read past the high watermark, and ListOffsets reports it to
// them as the end (Partition.fetchOffsetForTimestamp).
func (v *PartitionView) Lag(committed protocol.Offset) int64 {
	if committed < 0 {
		committed = v.LogStart
	}
	return int64(max(0, v.HighWatermark-committed))
}

// Topics calls visit for every topic in order of creation, until visit returns false.
func (e *Engine) Topics(visit func(TopicView) bool) {
	for _, t := range e.topics.byID {
		if t != nil && !visit(t.view()) {
			return
		}
	}
}

// Topic returns the topic with the given name, and reports whether it exists.
func (e *Engine) Topic(name string) (TopicView, bool) {
	if t := e.topicNamed(name); t != nil {
		return t.view(), true
	}
	return TopicView{}, false
}

// TopicName returns the name of a topic, or "" if the topic was deleted.
func (e *Engine) TopicName(id protocol.TopicID) string {
	if t := e.topicAt(id); t != nil {
		return t.name
	}
	return ""
}

func (t *topic) view() TopicView {
	return TopicView{ID: t.id, Name: t.name, Partitions: int32(len(t.partitions)), Internal: t.internal, Compacted: t.config.Has(config.Compact),
		MinISR: t.config.Value[config.MinISR], RetentionMs: t.config.Value[config.RetentionMs],
		RetentionBytes: t.config.Value[config.RetentionBytes], LastWrite: t.lastWrite}
}

// Partition returns one partition of a topic, and reports whether it exists.
func (e *Engine) Partition(id protocol.TopicID, index protocol.Partition) (PartitionView, bool) {
	p := e.partitionAt(id, index)
	if p == nil {
		return PartitionView{}, false
	}
	v := PartitionView{
		LogStart:      p.Start,
		HighWatermark: p.highWatermark(),
		LastStable:    p.lastStable(),
		LogEnd:        p.End,
		Cleaned:       p.Cleaned,
		Leader:        p.home,
		Replicas:      1,
		InSync:        1,
		Bytes:         p.Bytes,
	}
	if p.rep != nil {
		reg := p.rep.reg()
		v.LogEnd, v.Leader, v.LeaderEpoch = p.rep.main.leo, reg.leader, reg.epoch
		v.Replicas, v.InSync = int32(len(reg.replicas)), int32(len(reg.isr))
	}
	return v, true
}

// Read returns whole record batches of a partition, starting with the batch that contains offset. It returns up to
// limit bytes but at least one batch, and nothing past the high watermark. The result aliases the log and must not
// be modified.
func (e *Engine) Read(id protocol.TopicID, index protocol.Partition, offset protocol.Offset, limit int) ([]byte, protocol.Code) {
	p := e.partitionAt(id, index)
	switch {
	case p == nil:
		return nil, protocol.UnknownTopicOrPartition
	case offset < p.Start || offset > p.End:
		return nil, protocol.OffsetOutOfRange
	}
	records, _ := p.Read(offset, p.highWatermark(), int64(limit))
	return records, protocol.None
}

// Peek is like Read, but reads up to the leader's log end offset, for display. Records that are not yet replicated
// can still be truncated.
func (e *Engine) Peek(id protocol.TopicID, index protocol.Partition, offset protocol.Offset, limit int) []byte {
	p := e.partitionAt(id, index)
	if p == nil || offset < p.Start || offset > p.End {
		return nil
	}
	records, _ := p.Read(offset, p.End, int64(limit))
	return records
}

// PeekDiverged returns the first batches that a broker's replica has from ReplicaView.Diverged on, for display.
func (e *Engine) PeekDiverged(id protocol.TopicID, index protocol.Partition, broker int32, limit int) (records []byte) {
	if p := e.partitionAt(id, index); p != nil && p.rep != nil {
		if r := p.rep.at(broker); r != nil && r.tail != nil {
			records, _ = r.tail.Read(r.tail.Start, min(r.leo, r.tail.End), int64(limit))
		}
	}
	return records
}

// Segments returns the base offset of each segment in a partition's log. An empty log has one segment, as in Kafka.
func (e *Engine) Segments(id protocol.TopicID, index protocol.Partition) []int64 {
	p := e.partitionAt(id, index)
	if p == nil {
		return nil
	} else if bases := p.Segments(); bases != nil {
		return bases
	}
	return []int64{int64(p.End)}
}
