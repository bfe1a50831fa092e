package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// DeleteRecords is served in versions 0 to 2. v2 uses the flexible encoding.
func init() { on(21, 0, 2, deleteRecords) }

func deleteRecords(c *call, q *kmsg.DeleteRecordsRequest, a *kmsg.DeleteRecordsResponse) {
	for i := range q.Topics {
		t := &q.Topics[i]
		replies := c.applyAll(len(t.Partitions), func(d host.Commands, j int) protocol.Command {
			view, _ := d.Engine().Topic(t.Topic)
			return &protocol.DeleteRecords{Topic: view.ID, Partition: protocol.Partition(t.Partitions[j].Partition), Before: protocol.Offset(t.Partitions[j].Offset)}
		})
		out := kmsg.DeleteRecordsResponseTopic{Topic: t.Topic}
		for j := range t.Partitions {
			p := kmsg.DeleteRecordsResponseTopicPartition{Partition: t.Partitions[j].Partition, LowWatermark: -1, ErrorCode: int16(replies[j].Code)}
			if replies[j].Code == protocol.None {
				p.LowWatermark = int64(replies[j].Offset)
			}
			out.Partitions = append(out.Partitions, p)
		}
		a.Topics = append(a.Topics, out)
	}
}
