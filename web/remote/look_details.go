package remote

import (
	"cmp"
	"context"
	"strconv"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/protocol"
)

// This file reads the details that only a simulated copy of a cluster needs (package twin).

// Server returns the address of the first bootstrap server.
func (c *Cluster) Server() string { return c.opts.Servers[0] }

// Settings asks a broker for its own settings and for the settings of the named topics. The settings of a resource
// that the user is not allowed to describe are nil.
func (c *Cluster) Settings(ctx context.Context, broker int32, topics []string) (own []protocol.DescribedConfig, byTopic map[string][]protocol.DescribedConfig, err error) {
	q := kmsg.NewPtrDescribeConfigsRequest()
	q.Resources = []kmsg.DescribeConfigsRequestResource{{ResourceType: kmsg.ConfigResourceTypeBroker, ResourceName: strconv.Itoa(int(broker))}}
	for _, name := range topics {
		q.Resources = append(q.Resources, kmsg.DescribeConfigsRequestResource{ResourceType: kmsg.ConfigResourceTypeTopic, ResourceName: name})
	}
	a, err := q.RequestWith(ctx, c.client.Broker(int(broker)))
	if err != nil {
		return nil, nil, err
	}
	byTopic = map[string][]protocol.DescribedConfig{}
	for _, r := range a.Resources {
		body, _ := describedConfigs(r.Configs)
		switch entries := body.(*protocol.DescribeConfigsReply).Entries; {
		case r.ErrorCode != 0:
		case r.ResourceType == kmsg.ConfigResourceTypeBroker:
			own = entries
		default:
			byTopic[r.ResourceName] = entries
		}
	}
	return own, byTopic, nil
}

// Sizes returns the size in bytes of a broker's replicas of the given partitions. It omits a partition whose size
// is hidden (see Shown) or could not be read.
func (c *Cluster) Sizes(ctx context.Context, broker int32, parts []protocol.TopicPartition) map[protocol.TopicPartition]int64 {
	q := kmsg.NewPtrDescribeLogDirsRequest()
	for _, at := range parts {
		if n := len(q.Topics); n == 0 || q.Topics[n-1].Topic != at.Topic {
			q.Topics = append(q.Topics, kmsg.DescribeLogDirsRequestTopic{Topic: at.Topic})
		}
		t := &q.Topics[len(q.Topics)-1]
		t.Partitions = append(t.Partitions, int32(at.Partition))
	}
	sizes := map[protocol.TopicPartition]int64{}
	a, err := q.RequestWith(ctx, c.client.Broker(int(broker)))
	if err != nil {
		return sizes
	}
	for _, dir := range a.Dirs {
		for _, t := range dir.Topics {
			for _, p := range t.Partitions {
				if p.Size >= 0 && !p.IsFuture {
					sizes[protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p.Partition)}] = p.Size
				}
			}
		}
	}
	return sizes
}

// OldestTransaction returns the transactional id of the oldest open transaction in a partition, and the time at
// which that transaction times out. The id is empty if no coordinator reveals the transaction to this user.
func (c *Cluster) OldestTransaction(ctx context.Context, at protocol.TopicPartition) (id string, timeout time.Time, err error) {
	open, err := c.Transactions(ctx, []protocol.TopicPartition{at})
	if len(open) == 0 {
		return "", timeout, err
	}
	oldest := open[0]
	for _, other := range open {
		if other.First < oldest.First {
			oldest = other
		}
	}
	listed, err := c.admin.ListTransactions(ctx, []int64{oldest.Producer}, nil)
	if len(listed) != 1 {
		return "", timeout, err
	}
	id = listed.TransactionalIDs()[0]
	described, err := c.admin.DescribeTransactions(ctx, id)
	txn, ok := described[id]
	if err = cmp.Or(err, txn.Err); err != nil || !ok || txn.State != "Ongoing" {
		return "", timeout, err
	}
	return id, time.UnixMilli(txn.StartTimestamp + int64(txn.TimeoutMillis)), nil
}
