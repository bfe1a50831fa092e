package broker

import (
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
	"partita/web/live/host"
)

// DescribeProducers is served in version 0 (KIP-664).
func init() { on(61, 0, 0, describeProducers) }

func describeProducers(c *call, q *kmsg.DescribeProducersRequest, a *kmsg.DescribeProducersResponse) {
	named := map[partKey]bool{}
	for i := range q.Topics {
		t := &q.Topics[i]
		t.Partitions = slices.DeleteFunc(t.Partitions, func(p int32) (again bool) {
			key := partKey{topic: t.Topic, partition: p}
			again, named[key] = named[key], true
			return again
		})
		replies := c.applyAll(len(t.Partitions), func(d host.Commands, j int) protocol.Command {
			view, _ := d.Engine().Topic(t.Topic)
			return &protocol.DescribeProducers{Topic: view.ID, Partition: protocol.Partition(t.Partitions[j])}
		})
		out := kmsg.DescribeProducersResponseTopic{Topic: t.Topic}
		for j := range t.Partitions {
			p := kmsg.DescribeProducersResponseTopicPartition{Partition: t.Partitions[j], ErrorCode: int16(replies[j].Code)}
			if body, ok := replies[j].Body.(*protocol.DescribeProducersReply); ok {
				for k := range body.Producers {
					d := &body.Producers[k]
					p.ActiveProducers = append(p.ActiveProducers, kmsg.DescribeProducersResponseTopicPartitionActiveProducer{
						ProducerID: d.ProducerID, ProducerEpoch: int32(d.Epoch), LastSequence: d.LastSequence, LastTimestamp: d.LastTimestamp,
						CoordinatorEpoch: d.CoordinatorEpoch, CurrentTxnStartOffset: int64(d.TxnStart)})
				}
			}
			out.Partitions = append(out.Partitions, p)
		}
		a.Topics = append(a.Topics, out)
	}
}
