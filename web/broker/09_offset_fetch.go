package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// OffsetFetch is served in versions 0 to 10.
//   - v2 adds a group-level error code, and a null topic list means all topics.
//   - v5 adds the leader epoch.
//   - v6 uses the flexible encoding.
//   - v7 can require stable offsets (KIP-447).
//   - v8 can ask for several groups.
//   - v9 adds the member id and epoch.
//   - v10 uses topic ids instead of names.
//
// An unknown group is not an error. It just has no offsets.
func init() { on(9, 0, 10, offsetFetch) }

func offsetFetch(c *call, q *kmsg.OffsetFetchRequest, a *kmsg.OffsetFetchResponse) {
	if c.version < 8 {
		offsetFetchOne(c, q, a)
		return
	}
	groups := dedupe(q.Groups, func(g *kmsg.OffsetFetchRequestGroup) string { return g.Group })
	for i := range groups {
		g := &groups[i]
		cmd := &protocol.OffsetFetch{Group: g.Group, All: g.Topics == nil, RequireStable: q.RequireStable, Member: text(g.MemberID), Epoch: g.MemberEpoch}
		out := kmsg.OffsetFetchResponseGroup{Group: g.Group}
		names := c.topicNames(c.version >= 10, len(g.Topics), func(i int) (string, [16]byte) { return g.Topics[i].Topic, g.Topics[i].TopicID })
		for j := range g.Topics {
			if names[j] == "" && c.version >= 10 {
				out.Topics = append(out.Topics, unknownTopicOffsets(&g.Topics[j]))
				continue
			}
			cmd.Partitions = appendPartitions(cmd.Partitions, names[j], g.Topics[j].Partitions)
		}
		offsets, code := c.committed(cmd)
		out.ErrorCode = int16(code)
		for _, o := range offsets {
			if n := len(out.Topics); n == 0 || out.Topics[n-1].Topic != o.Topic {
				out.Topics = append(out.Topics, kmsg.OffsetFetchResponseGroupTopic{Topic: o.Topic, TopicID: c.idOf(o.Topic)})
			}
			t := &out.Topics[len(out.Topics)-1]
			t.Partitions = append(t.Partitions, kmsg.OffsetFetchResponseGroupTopicPartition{Partition: int32(o.Partition),
				Offset: int64(o.Offset), LeaderEpoch: o.LeaderEpoch, Metadata: &o.Metadata, ErrorCode: int16(o.Code)})
		}
		a.Groups = append(a.Groups, out)
	}
}

// unknownTopicOffsets returns UNKNOWN_TOPIC_ID for every requested partition of a topic.
func unknownTopicOffsets(t *kmsg.OffsetFetchRequestGroupTopic) kmsg.OffsetFetchResponseGroupTopic {
	a := kmsg.OffsetFetchResponseGroupTopic{TopicID: t.TopicID}
	for _, p := range t.Partitions {
		a.Partitions = append(a.Partitions, kmsg.OffsetFetchResponseGroupTopicPartition{Partition: p, Offset: -1, LeaderEpoch: -1,
			Metadata: new(string), ErrorCode: int16(protocol.UnknownTopicID)})
	}
	return a
}

// idOf returns a topic's id. It returns the zero id before version 10, or if the topic does not exist.
func (c *call) idOf(topic string) (id [16]byte) {
	if c.version >= 10 {
		id = c.topicUUIDNamed(topic)
	}
	return id
}

// offsetFetchOne handles versions 0 to 7, which ask for a single group.
func offsetFetchOne(c *call, q *kmsg.OffsetFetchRequest, a *kmsg.OffsetFetchResponse) {
	cmd := &protocol.OffsetFetch{Group: q.Group, All: q.Topics == nil && c.version >= 2, RequireStable: c.version >= 7 && q.RequireStable}
	for j := range q.Topics {
		cmd.Partitions = appendPartitions(cmd.Partitions, q.Topics[j].Topic, q.Topics[j].Partitions)
	}
	offsets, code := c.committed(cmd)
	a.ErrorCode = int16(code)
	// Versions 0 and 1 have no group-level error code, so report the error for each partition.
	if code != protocol.None && c.version < 2 {
		for _, p := range cmd.Partitions {
			offsets = append(offsets, protocol.FetchedOffset{Topic: p.Topic, Partition: p.Partition, Code: code, Offset: -1})
		}
	}
	for _, o := range offsets {
		if n := len(a.Topics); n == 0 || a.Topics[n-1].Topic != o.Topic {
			a.Topics = append(a.Topics, kmsg.OffsetFetchResponseTopic{Topic: o.Topic})
		}
		t := &a.Topics[len(a.Topics)-1]
		t.Partitions = append(t.Partitions, kmsg.OffsetFetchResponseTopicPartition{Partition: int32(o.Partition),
			Offset: int64(o.Offset), LeaderEpoch: o.LeaderEpoch, Metadata: &o.Metadata, ErrorCode: int16(o.Code)})
	}
}

func (c *call) committed(cmd *protocol.OffsetFetch) ([]protocol.FetchedOffset, protocol.Code) {
	cmd.Partitions = dedupe(cmd.Partitions, itself)
	r := c.apply(cmd)
	if body, ok := r.Body.(*protocol.OffsetFetchReply); ok && r.Code == protocol.None {
		return body.Offsets, protocol.None
	}
	return nil, r.Code
}

func appendPartitions(dst []protocol.TopicPartition, topic string, partitions []int32) []protocol.TopicPartition {
	for _, p := range partitions {
		dst = append(dst, protocol.TopicPartition{Topic: topic, Partition: protocol.Partition(p)})
	}
	return dst
}
