package broker

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// OffsetCommit is served in versions 0 to 10.
//   - v1 adds the member id.
//   - v2 to v4 have a retention time, which is ignored.
//   - v6 adds the leader epoch.
//   - v7 adds the instance id.
//   - v8 uses the flexible encoding.
//   - v9 supports members of KIP-848 groups, and can return GROUP_ID_NOT_FOUND and STALE_MEMBER_EPOCH.
//   - v10 uses topic ids instead of names.
func init() { on(8, 0, 10, offsetCommit) }

func offsetCommit(c *call, q *kmsg.OffsetCommitRequest, a *kmsg.OffsetCommitResponse) {
	cmd := &protocol.OffsetCommit{Group: q.Group, Member: q.MemberID, Instance: text(q.InstanceID), Generation: q.Generation, Version: max(1, c.version)}
	if c.version == 0 {
		cmd.Generation = -1
	}
	byID := c.version >= 10
	names := c.topicNames(byID, len(q.Topics), func(i int) (string, [16]byte) { return q.Topics[i].Topic, q.Topics[i].TopicID })
	for i := range q.Topics {
		t := &q.Topics[i]
		for j := range t.Partitions {
			p := &t.Partitions[j]
			cmd.Offsets = append(cmd.Offsets, commitOf(names[i], p.Partition, p.Offset, p.LeaderEpoch, p.Metadata, c.version >= 6))
		}
	}
	code := c.commit(cmd, &cmd.Offsets, byID)
	for i := range q.Topics {
		t := kmsg.OffsetCommitResponseTopic{Topic: q.Topics[i].Topic, TopicID: q.Topics[i].TopicID}
		for j := range q.Topics[i].Partitions {
			t.Partitions = append(t.Partitions, kmsg.OffsetCommitResponseTopicPartition{
				Partition: q.Topics[i].Partitions[j].Partition, ErrorCode: code(names[i])})
		}
		a.Topics = append(a.Topics, t)
	}
}

// commitOf builds one offset to commit. The leader epoch is -1 if the request's version has no such field.
func commitOf(topic string, partition int32, offset int64, epoch int32, metadata *string, hasEpoch bool) protocol.CommitOffset {
	if !hasEpoch {
		epoch = -1
	}
	return protocol.CommitOffset{Topic: topic, Partition: protocol.Partition(partition), Offset: protocol.Offset(offset), LeaderEpoch: epoch, Metadata: text(metadata)}
}

// commit commits offsets and returns a function that returns their error codes. Call that function once for each
// offset, in request order, and pass the offset's topic name. Offsets with an empty topic name are not committed.
// The name is empty if the client sent no name, or if the client sent an unknown topic id (with byID).
func (c *call) commit(cmd protocol.Command, offsets *[]protocol.CommitOffset, byID bool) func(topic string) int16 {
	asked, nameless := len(*offsets), protocol.UnknownTopicOrPartition
	if byID {
		nameless = protocol.UnknownTopicID
	}
	*offsets = slices.DeleteFunc(*offsets, func(o protocol.CommitOffset) bool { return o.Topic == "" })
	var r protocol.Reply
	if len(*offsets) > 0 || asked == 0 {
		r = c.apply(cmd)
	}
	var codes []protocol.Code
	if body, ok := r.Body.(*protocol.OffsetCommitReply); ok {
		codes = body.Codes
	}
	n := -1
	return func(topic string) int16 {
		if topic == "" {
			return int16(nameless)
		}
		n++
		return codeAt(codes, n, r.Code)
	}
}

// codeAt returns the n-th error code of a reply. If the reply has no such entry, it returns the last argument,
// which is the reply's top-level code.
func codeAt(codes []protocol.Code, n int, whole protocol.Code) int16 {
	if n < len(codes) {
		return int16(codes[n])
	}
	return int16(whole)
}
