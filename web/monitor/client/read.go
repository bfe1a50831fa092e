package client

import (
	"cmp"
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
	found, err := fetch(ctx, c.client.Broker(int(broker)), parts, maximum, maximum*int32(len(parts)), false)
	batches = make([][]byte, len(parts))
	for i, p := range found {
		if p != nil {
			batches[i], err = p.RecordBatches, cmp.Or(err, kerr.ErrorForCode(p.ErrorCode))
		}
	}
	return batches, libraryError(err)
}

// fetch sends one Fetch request that does not wait for new records. It returns the response for each partition, or
// nil for a partition that the response leaves out.
func fetch(ctx context.Context, to kmsg.Requestor, parts []From, partitionBytes, totalBytes int32, committed bool) ([]*kmsg.FetchResponseTopicPartition, error) {
	q := kmsg.NewPtrFetchRequest()
	if q.ReplicaID, q.MaxBytes, q.SessionEpoch = Unknown, totalBytes, Unknown; committed {
		q.IsolationLevel = 1
	}
	index := map[protocol.TopicPartition]int{}
	for i, part := range parts {
		if index[part.At] = i; i == 0 || parts[i-1].At.Topic != part.At.Topic {
			q.Topics = append(q.Topics, kmsg.FetchRequestTopic{Topic: part.At.Topic})
		}
		t, p := &q.Topics[len(q.Topics)-1], kmsg.NewFetchRequestTopicPartition()
		p.Partition, p.FetchOffset, p.PartitionMaxBytes = int32(part.At.Partition), part.Offset, partitionBytes
		t.Partitions = append(t.Partitions, p)
	}
	answer, err := to.Request(ctx, cappedRequest{q, fetchVersion})
	if err != nil {
		return nil, err
	}
	a, found := answer.(*kmsg.FetchResponse), make([]*kmsg.FetchResponseTopicPartition, len(parts))
	for _, t := range a.Topics {
		for j, p := range t.Partitions {
			if i, ok := index[protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p.Partition)}]; ok {
				found[i] = &t.Partitions[j]
			}
		}
	}
	return found, codeError(a.ErrorCode, nil)
}
