package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// TxnOffsetCommit is served in versions 0 to 6.
//   - v2 adds the leader epoch.
//   - v3 uses the flexible encoding and adds the member id (KIP-447).
//   - v4 and v5 support KIP-890. v5 adds the group to the transaction implicitly.
//   - v6 uses topic ids instead of names.
func init() { on(28, 0, 6, txnOffsetCommit) }

func txnOffsetCommit(c *call, q *kmsg.TxnOffsetCommitRequest, a *kmsg.TxnOffsetCommitResponse) {
	cmd := &protocol.TxnOffsetCommit{TransactionalID: q.TransactionalID, Group: q.Group, ProducerID: q.ProducerID, Epoch: q.ProducerEpoch, Generation: -1, Version: max(1, c.version)}
	if c.version >= 3 {
		cmd.Member, cmd.Instance, cmd.Generation = q.MemberID, text(q.InstanceID), q.Generation
	}
	byID := c.version >= 6
	names := c.topicNames(byID, len(q.Topics), func(i int) (string, [16]byte) { return q.Topics[i].Topic, q.Topics[i].TopicID })
	for i := range q.Topics {
		t := &q.Topics[i]
		for j := range t.Partitions {
			p := &t.Partitions[j]
			cmd.Offsets = append(cmd.Offsets, commitOf(names[i], p.Partition, p.Offset, p.LeaderEpoch, p.Metadata, c.version >= 2))
		}
	}
	code := c.commit(cmd, &cmd.Offsets, byID)
	for i := range q.Topics {
		t := kmsg.TxnOffsetCommitResponseTopic{Topic: q.Topics[i].Topic, TopicID: q.Topics[i].TopicID}
		for j := range q.Topics[i].Partitions {
			t.Partitions = append(t.Partitions, kmsg.TxnOffsetCommitResponseTopicPartition{Partition: q.Topics[i].Partitions[j].Partition, ErrorCode: code(names[i])})
		}
		a.Topics = append(a.Topics, t)
	}
}
