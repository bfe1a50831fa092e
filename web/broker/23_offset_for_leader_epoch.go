package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// OffsetForLeaderEpoch is served in versions 0 to 4. v1 also returns the epoch, and v2 adds the client's current
// leader epoch (KIP-320). v3 adds the replica id, and v4 uses the flexible encoding.
func init() { on(23, 0, 4, offsetForLeaderEpoch) }

func offsetForLeaderEpoch(c *call, q *kmsg.OffsetForLeaderEpochRequest, a *kmsg.OffsetForLeaderEpochResponse) {
	for i := range q.Topics {
		t := &q.Topics[i]
		replies := c.applyAll(len(t.Partitions), func(d host.Commands, j int) protocol.Command {
			view, _ := d.Engine().Topic(t.Topic)
			p := &t.Partitions[j]
			return &protocol.OffsetForLeaderEpoch{Topic: view.ID, Partition: protocol.Partition(p.Partition), Epoch: p.LeaderEpoch,
				CheckEpoch: c.version >= 2 && p.CurrentLeaderEpoch >= 0, Current: p.CurrentLeaderEpoch}
		})
		out := kmsg.OffsetForLeaderEpochResponseTopic{Topic: t.Topic}
		for j := range t.Partitions {
			p := kmsg.OffsetForLeaderEpochResponseTopicPartition{Partition: t.Partitions[j].Partition, ErrorCode: int16(replies[j].Code), LeaderEpoch: -1, EndOffset: -1}
			if body, ok := replies[j].Body.(*protocol.OffsetForLeaderEpochReply); ok && replies[j].Code == protocol.None {
				p.LeaderEpoch, p.EndOffset = body.Epoch, int64(body.End)
			}
			out.Partitions = append(out.Partitions, p)
		}
		a.Topics = append(a.Topics, out)
	}
}
