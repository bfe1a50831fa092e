package client

import (
	"context"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// From is a partition and the offset at which to start reading it.
type From struct {
	At     protocol.TopicPartition
	Offset int64
}

// Read fetches record batches from the partitions' leader, without waiting for new records. The parameter most
// limits the bytes per partition, but a single batch can be larger. The result has one entry per partition, nil if
// nothing arrived. If Options.Only is set, the batches are complete, uncompressed, and stripped of their hidden
// parts.
func (c *Cluster) Read(ctx context.Context, broker int32, parts []From, maximum int32) (batches [][]byte, err error) {
	q := kmsg.NewPtrFetchRequest()
	q.ReplicaID, q.MaxBytes, q.SessionEpoch = Unknown, maximum*int32(len(parts)), Unknown
	at := map[protocol.TopicPartition]int{}
	for i, part := range parts {
		at[part.At] = i
		p := kmsg.NewFetchRequestTopicPartition()
		p.Partition, p.FetchOffset, p.PartitionMaxBytes = int32(part.At.Partition), part.Offset, maximum
		if n := len(q.Topics); n == 0 || q.Topics[n-1].Topic != part.At.Topic {
			q.Topics = append(q.Topics, kmsg.FetchRequestTopic{Topic: part.At.Topic})
		}
		t := &q.Topics[len(q.Topics)-1]
		t.Partitions = append(t.Partitions, p)
	}
	batches = make([][]byte, len(parts))
	answer, err := c.client.Broker(int(broker)).Request(ctx, q)
	if err != nil {
		return batches, err
	}
	a := answer.(*kmsg.FetchResponse)
	for _, t := range a.Topics {
		for _, p := range t.Partitions {
			if i, ok := at[protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p.Partition)}]; ok {
				if batches[i] = p.RecordBatches; p.ErrorCode != 0 {
					err = kerr.ErrorForCode(p.ErrorCode)
				}
			}
		}
	}
	if a.ErrorCode != 0 {
		err = kerr.ErrorForCode(a.ErrorCode)
	}
	return batches, err
}
