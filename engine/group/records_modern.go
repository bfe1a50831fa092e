package group

import (
	"math"
	"slices"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kafka/wire"
)

// The record types of consumer and share groups in OffsetsTopic. recordKeys maps them to the apiKey of
// Kafka's schemas, such as ConsumerGroupMetadataKey. Keys have no version. All values have version 0 and use the flexible
// encoding, and most have no tagged fields.
const (
	recordEpoch       = iota // Kafka's ConsumerGroupMetadata, or the same for share groups
	recordTopics             // Kafka's ConsumerGroupPartitionMetadata or ShareGroupPartitionMetadata
	recordMember             // Kafka's ConsumerGroupMemberMetadata, or the same for share groups
	recordTargetEpoch        // Kafka's ConsumerGroupTargetAssignmentMetadata, or the same for share groups
	recordTarget             // Kafka's ConsumerGroupTargetAssignmentMember, or the same for share groups
	recordCurrent            // Kafka's ConsumerGroupCurrentMemberAssignment, or the same for share groups
	recordInitialized        // Kafka's ShareGroupStatePartitionMetadata
	recordPattern            // Kafka's ConsumerGroupRegularExpression
)

var recordKeys = [...][]uint16{
	protocol.GroupConsumer: {3, 4, 5, 6, 7, 8, recordInitialized: math.MaxUint16, recordPattern: 16},
	protocol.GroupShare:    {11, 9, 10, 12, 13, 14, 15},
}

// TopicUUID returns the 16-byte topic id that group records use. The engine derives it from the topic's number,
// whereas Kafka generates a random id.
func TopicUUID(id protocol.TopicID) [16]byte {
	u := [16]byte{'P', 'a', 'r', 't', 'i', 't', 'a'}
	batch.PutUint32(u[12:], uint32(id))
	return u
}

// put adds one record of the group to the batch that is being built. A nil value is a
// tombstone.
func (co *Coordinator) put(g *group, kind int, member string, value []byte) {
	co.touch(g.id)
	w := &co.writer
	w.key = wire.AppendString(batch.AppendUint16(w.key[:0], recordKeys[g.kind][kind]), g.name)
	if kind == recordMember || kind == recordTarget || kind == recordCurrent || kind == recordPattern {
		w.key = wire.AppendString(w.key, member)
	}
	if value != nil {
		if w.value = append(value, 0); kind == recordTargetEpoch && g.assignedAt != 0 {
			w.value = appendInt64(append(value, 1, 0, 8), int64(g.assignedAt)) // one tagged field: tag 0, 8 bytes
		}
		value = w.value
	}
	w.b.Add(int64(co.k.Wall()), w.key, value, nil)
	if int64(w.b.Size()) > co.cluster.Partition(g.log).Config.Value[config.MaxBatchBytes]/2 {
		co.flushRecords(0, g)
		w.begin()
	}
	w.used = true
}

// version0 starts a new record value in the writer's buffer with the version number 0.
func (w *recordWriter) version0() []byte { return append(w.value[:0], 0, 0) }

//go:noinline
func (co *Coordinator) writeEpoch(g *group) {
	co.put(g, recordEpoch, "", appendInt32(co.writer.version0(), g.generation))
}

//go:noinline
func (co *Coordinator) writeTargetEpoch(g *group) {
	co.put(g, recordTargetEpoch, "", appendInt32(co.writer.version0(), int32(g.assignmentEpoch)))
}

func (co *Coordinator) writeSubscribed(g *group) {
	v := appendCount(co.writer.version0(), len(g.subscribed))
	for _, s := range g.subscribed {
		v = appendCompact(appendTopicID(v, s.Topic()), co.topicName(s.Topic()))
		v = appendInt32(v, int32(s.Index()))
		v = append(v, 1, 0) // an empty list of racks, and no tagged fields
	}
	co.put(g, recordTopics, "", v)
}

// writeInitialized writes the record with a share group's initialized partitions. The lists of initializing and
// deleting topics are always empty, because both steps are instant in this engine.
func (co *Coordinator) writeInitialized(g *group) {
	v := appendCount(co.writer.version0(), 0)
	v = appendCount(v, len(g.initialized))
	for _, t := range g.initialized {
		v = appendCompact(appendTopicID(v, t.Topic()), co.topicName(t.Topic()))
		v = appendCount(v, int(t.Index()))
		for p := range t.Index() {
			v = appendInt32(v, int32(p))
		}
		v = append(v, 0)
	}
	co.put(g, recordInitialized, "", appendCount(v, 0))
}

func (co *Coordinator) writeMember(g *group, m *member) {
	v := co.writer.version0()
	if g.kind != protocol.GroupShare {
		v = appendCompactNullable(v, m.instance)
	}
	v = appendCompactNullable(v, m.rack)
	v = appendCompact(appendCompact(v, m.clientID), m.host)
	v = appendTexts(v, m.topics)
	if g.kind == protocol.GroupConsumer {
		v = appendCompactNullable(v, m.regex)
		v = appendInt32(v, int32(m.rebalanceTimeoutMs))
		v = appendCompactNullable(v, m.assignor)
		if !m.modern {
			co.put(g, recordMember, m.name, appendClassic(v, m))
			return
		}
	}
	co.put(g, recordMember, m.name, v)
}

// appendClassic appends ClassicMemberMetadata as tagged field 0. It omits the struct's last byte, a 0 for "no
// tagged fields", because put appends that byte.
func appendClassic(v []byte, m *member) []byte {
	var c []byte
	c = append(c, 1) // marks the nullable struct as present
	c = appendInt32(c, int32(m.sessionTimeoutMs))
	c = appendCount(c, len(m.protocols))
	for _, p := range m.protocols {
		c = appendCompact(c, p.Name)
		c = append(appendCount(c, len(p.Metadata)), p.Metadata...)
		c = append(c, 0)
	}
	c = append(c, 0)
	v = append(v, 1, 0) // one tagged field, with tag 0
	v = batch.AppendUvarint(v, uint64(len(c)))
	return append(v, c[:len(c)-1]...)
}

//go:noinline
func (co *Coordinator) writeTarget(g *group, m *member) {
	co.put(g, recordTarget, m.name, appendPartitions(co.writer.version0(), m.target, nil))
}

func (co *Coordinator) writeCurrent(g *group, m *member) {
	v := appendInt32(co.writer.version0(), int32(m.epoch))
	v = appendInt32(v, int32(m.previousEpoch))
	v = appendPartitions(append(v, byte(m.progress)), m.assigned, m.assignedIn)
	if g.kind == protocol.GroupConsumer {
		v = appendPartitions(v, m.revoking, m.assignedIn)
	}
	co.put(g, recordCurrent, m.name, v)
}

// forgetMember writes the tombstones of a member of a group that is not classic.
func (co *Coordinator) forgetMember(g *group, m *member) {
	for _, kind := range [...]int{recordCurrent, recordTarget, recordMember} {
		co.put(g, kind, m.name, nil)
	}
}

// forgetGroup writes the tombstones of a group without members.
func (co *Coordinator) forgetGroup(g *group) {
	if g.kind == protocol.GroupClassic {
		w := &co.writer
		w.groupKey(g.name)
		w.b.Add(int64(co.k.Wall()), w.key, nil, nil)
		return
	}
	for _, p := range g.patterns {
		co.put(g, recordPattern, p.regex, nil)
	}
	if len(g.initialized) > 0 {
		co.put(g, recordInitialized, "", nil)
	}
	for _, kind := range [...]int{recordTargetEpoch, recordTopics, recordEpoch} {
		co.put(g, kind, "", nil)
	}
}

//go:noinline
func appendTopicID(dst []byte, id protocol.TopicID) []byte {
	u := TopicUUID(id)
	return append(dst, u[:]...)
}

// appendPartitions appends an array of topic ids with their partitions. If epochs is not nil, each topic gets the
// tagged field AssignmentEpochs.
func appendPartitions(dst []byte, list []PartitionID, epochs []assignedIn) []byte {
	topics := ownedTopics(list)
	dst = appendCount(dst, len(topics))
	for _, t := range topics {
		dst = appendCount(appendTopicID(dst, t.Topic), len(t.Partitions))
		for _, p := range t.Partitions {
			dst = appendInt32(dst, int32(p))
		}
		if epochs == nil {
			dst = append(dst, 0)
			continue
		}
		field := appendCount(nil, len(t.Partitions))
		for _, p := range t.Partitions {
			epoch, _ := epochOf(epochs, PartitionIDOf(t.Topic, p))
			field = appendInt32(field, epoch)
		}
		dst = append(batch.AppendUvarint(append(dst, 1, 0), uint64(len(field))), field...) // one tagged field, with tag 0
	}
	return dst
}

// setTarget sets and writes the partitions of a member's target assignment. It reports whether they have changed.
func (co *Coordinator) setTarget(g *group, m *member, target []PartitionID, from protocol.Session) bool {
	if slices.Equal(m.target, target) {
		return false
	}
	m.target = target
	co.writeTarget(g, m)
	co.emitGroup(protocol.KindMemberTarget, from, g, m.id, g.generation, 0, co.assignmentOf(target))
	return true
}

// The code below has the field types of the flexible encoding, which the records of all groups but classic groups use.

// appendInt32, appendInt64 and appendCount are not inlined, to keep the code small. They have many
// callers and are not on a hot path.
//
//go:noinline
func appendInt32(dst []byte, v int32) []byte { return batch.AppendUint32(dst, uint32(v)) }

//go:noinline
func appendInt64(dst []byte, v int64) []byte { return batch.AppendUint64(dst, uint64(v)) }

//go:noinline
func appendCount(dst []byte, n int) []byte { return batch.AppendUvarint(dst, uint64(n+1)) }

//go:noinline
func appendCompact(dst []byte, s string) []byte {
	return append(appendCount(dst, len(s)), s...)
}

func appendCompactNullable(dst []byte, s string) []byte {
	if s == "" {
		return append(dst, 0)
	}
	return appendCompact(dst, s)
}

func appendTexts(dst []byte, list []string) []byte {
	dst = appendCount(dst, len(list))
	for _, s := range list {
		dst = appendCompact(dst, s)
	}
	return dst
}

func readTexts(r *wire.Reader) (list []string) {
	for n := r.Elements(); n > 0 && !r.Bad; n-- {
		list = append(list, r.Compact())
	}
	return list
}
