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

// Reassignment is a partition reassignment in progress (KIP-455): all replicas, the replicas being added, and the
// replicas being removed. The zero value means no reassignment.
type Reassignment struct{ Replicas, Adding, Removing []int32 }

// IsUnderReplicated reports whether the ISR is smaller than the replica set. Replicas that the reassignment m is
// adding are not counted.
func (p *Partition) IsUnderReplicated(m Reassignment) bool {
	return len(p.InSync) < len(p.Replicas)-len(m.Adding)
}

// HasLiveLeader reports whether the partition's leader is a live broker. Without a live leader, the partition
// cannot be written or read.
func (p *Partition) HasLiveLeader(live []Broker) bool {
	return p.Leader >= 0 && slices.ContainsFunc(live, func(b Broker) bool { return b.ID == p.Leader })
}

// Reassignments returns all reassignments in progress. It needs the Describe permission on the cluster.
func (c *Cluster) Reassignments(ctx context.Context) (map[protocol.TopicPartition]Reassignment, error) {
	all, _, err := askAnyBroker(ctx, c, fetchReassignments)
	return all, err
}

func fetchReassignments(ctx context.Context, to kmsg.Requestor) (map[protocol.TopicPartition]Reassignment, error) {
	q := kmsg.NewPtrListPartitionReassignmentsRequest() // no topic list means all topics
	a, err := q.RequestWith(ctx, to)
	if err == nil {
		err = kerr.ErrorForCode(a.ErrorCode)
	}
	if err != nil {
		return nil, err
	}
	all := map[protocol.TopicPartition]Reassignment{}
	for _, t := range a.Topics {
		for _, p := range t.Partitions {
			all[protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p.Partition)}] = Reassignment{p.Replicas, p.AddingReplicas, p.RemovingReplicas}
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
