package client

import (
	"context"
	"slices"
	"strconv"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// This file classifies unhealthy partitions by the rules of kafka-topics, so that the console and the stage report
// the same counts.

// IsUnderReplicated reports whether the ISR is smaller than the replica set. Replicas that the reassignment m is
// adding are not counted.
func (p *Partition) IsUnderReplicated(m protocol.OngoingReassignment) bool {
	return len(p.InSync) < len(p.Replicas)-len(m.Adding)
}

// HasLiveLeader reports whether the partition's leader is a live broker. Without a live leader, the partition
// cannot be written or read.
func (p *Partition) HasLiveLeader(live []protocol.BrokerMetadata) bool {
	return p.Leader >= 0 && slices.ContainsFunc(live, func(b protocol.BrokerMetadata) bool { return b.ID == p.Leader })
}

// Reassignments returns all reassignments in progress. It needs the Describe permission on the cluster.
func (c *Cluster) Reassignments(ctx context.Context) (map[protocol.TopicPartition]protocol.OngoingReassignment, error) {
	all, _, err := askAnyBroker(ctx, c, fetchReassignments)
	return all, err
}

func fetchReassignments(ctx context.Context, to kmsg.Requestor) (map[protocol.TopicPartition]protocol.OngoingReassignment, error) {
	q := kmsg.NewPtrListPartitionReassignmentsRequest() // no topic list means all topics
	a, err := q.RequestWith(ctx, to)
	if err == nil {
		err = kerr.ErrorForCode(a.ErrorCode)
	}
	if err != nil {
		return nil, err
	}
	all := map[protocol.TopicPartition]protocol.OngoingReassignment{}
	for _, t := range a.Topics {
		for _, p := range t.Partitions {
			at := protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p.Partition)}
			all[at] = protocol.OngoingReassignment{Topic: at.Topic, Partition: at.Partition, Replicas: p.Replicas, Adding: p.AddingReplicas, Removing: p.RemovingReplicas}
		}
	}
	return all, nil
}

const minInSync = "min.insync.replicas"

// MinInSync returns min.insync.replicas for each topic. If the user may not read a topic's settings, that topic is
// omitted and err is set.
func (c *Cluster) MinInSync(ctx context.Context, topics []string) (all map[string]int, err error) {
	q := kmsg.NewPtrDescribeConfigsRequest()
	for _, name := range topics {
		r := kmsg.NewDescribeConfigsRequestResource()
		r.ResourceType, r.ResourceName, r.ConfigNames = kmsg.ConfigResourceTypeTopic, name, []string{minInSync}
		q.Resources = append(q.Resources, r)
	}
	a, _, err := askAnyBroker(ctx, c, func(ctx context.Context, to kmsg.Requestor) (*kmsg.DescribeConfigsResponse, error) {
		own := *q // copy the request, because the client library sets its version
		return own.RequestWith(ctx, to)
	})
	if err != nil {
		return nil, err
	}
	all = map[string]int{}
	for _, r := range a.Resources {
		if code := kerr.ErrorForCode(r.ErrorCode); code != nil {
			err = code
		}
		for _, config := range r.Configs {
			if n, wrong := strconv.Atoi(stringOrEmpty(config.Value)); wrong == nil && config.Name == minInSync {
				all[r.ResourceName] = n
			}
		}
	}
	return all, err
}

// Open is a transaction that is open in a partition.
type Open struct {
	At    protocol.TopicPartition
	First int64
}

// Transactions returns the open transactions in the given partitions, which must be sorted by topic. It reports
// no error of a single partition, except a lack of permission.
func (c *Cluster) Transactions(ctx context.Context, parts []protocol.TopicPartition) (open []Open, err error) {
	list, err := describeProducers(ctx, c.client, parts)
	for _, in := range list {
		if refused := libraryError(in.err); IsAuthorizationError(refused) {
			err = refused
		}
		for _, p := range in.producers {
			if p.TxnStart >= 0 {
				open = append(open, Open{in.TopicPartition, int64(p.TxnStart)})
			}
		}
	}
	return open, err
}

// partitionProducers holds the producers of one partition, or the broker's error for that partition.
type partitionProducers struct {
	protocol.TopicPartition
	producers []protocol.DescribedProducer
	err       error
}

func describeProducers(ctx context.Context, to kmsg.Requestor, parts []protocol.TopicPartition) (list []partitionProducers, err error) {
	q := &kmsg.DescribeProducersRequest{}
	for _, run := range topicRuns(parts, func(at protocol.TopicPartition) string { return at.Topic }) {
		topic := kmsg.DescribeProducersRequestTopic{Topic: run[0].Topic}
		for _, at := range run {
			topic.Partitions = append(topic.Partitions, int32(at.Partition))
		}
		q.Topics = append(q.Topics, topic)
	}
	a, err := q.RequestWith(ctx, to)
	for i := 0; a != nil && i < len(a.Topics); i++ {
		for _, in := range a.Topics[i].Partitions {
			one := partitionProducers{TopicPartition: protocol.TopicPartition{Topic: a.Topics[i].Topic, Partition: protocol.Partition(in.Partition)}}
			one.err = codeError(in.ErrorCode, in.ErrorMessage)
			for _, p := range in.ActiveProducers {
				one.producers = append(one.producers, protocol.DescribedProducer{ProducerID: p.ProducerID, Epoch: int16(p.ProducerEpoch), LastSequence: p.LastSequence,
					LastTimestamp: p.LastTimestamp, CoordinatorEpoch: p.CoordinatorEpoch, TxnStart: protocol.Offset(p.CurrentTxnStartOffset)})
			}
			list = append(list, one)
		}
	}
	return list, err
}
