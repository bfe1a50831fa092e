package remote

import (
	"context"
	"slices"
	"strconv"

	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/protocol"
)

// What is wrong with a partition, by the rules of kafka-topics: the console and the picture of a
// cluster count alike.

// Moving is a reassignment under way (KIP-455): all replicas of a partition, those that it gets, and those
// that it gives up. The zero Moving is none.
type Moving struct{ Replicas, Adding, Removing []int32 }

// Lacks tells whether fewer replicas are in sync than there should be. Those that a reassignment
// adds do not count yet.
func (p *Partition) Lacks(m Moving) bool { return len(p.InSync) < len(p.Replicas)-len(m.Adding) }

// Led tells whether a broker that lives leads the partition. Where none does, nothing can be written
// or read.
func (p *Partition) Led(live []Broker) bool {
	return p.Leader >= 0 && slices.ContainsFunc(live, func(b Broker) bool { return b.ID == p.Leader })
}

// Refuses tells whether a led partition refuses writes with acks=all, as min.insync.replicas says.
// 0: nobody knows that setting.
func (p *Partition) Refuses(minInSync int) bool { return p.Leader >= 0 && len(p.InSync) < minInSync }

// Movings gives the reassignments that are under way in the whole cluster. That takes the right to
// describe the cluster.
func (c *Cluster) Movings(ctx context.Context) (map[protocol.TopicPartition]Moving, error) {
	all, _, err := anyBroker(ctx, c, movings)
	return all, err
}

func movings(ctx context.Context, to kmsg.Requestor) (map[protocol.TopicPartition]Moving, error) {
	q := kmsg.NewPtrListPartitionReassignmentsRequest() // without topics: all
	a, err := q.RequestWith(ctx, to)
	if err == nil {
		err = kerr.ErrorForCode(a.ErrorCode)
	}
	if err != nil {
		return nil, err
	}
	all := map[protocol.TopicPartition]Moving{}
	for _, t := range a.Topics {
		for _, p := range t.Partitions {
			all[protocol.TopicPartition{Topic: t.Topic, Partition: protocol.Partition(p.Partition)}] = Moving{p.Replicas, p.AddingReplicas, p.RemovingReplicas}
		}
	}
	return all, nil
}

const minInSync = "min.insync.replicas"

// MinInSync gives the min.insync.replicas of topics. It leaves out those whose settings this user may
// not see, and then says so.
func (c *Cluster) MinInSync(ctx context.Context, topics []string) (all map[string]int, err error) {
	q := kmsg.NewPtrDescribeConfigsRequest()
	for _, name := range topics {
		r := kmsg.NewDescribeConfigsRequestResource()
		r.ResourceType, r.ResourceName, r.ConfigNames = kmsg.ConfigResourceTypeTopic, name, []string{minInSync}
		q.Resources = append(q.Resources, r)
	}
	a, _, err := anyBroker(ctx, c, func(ctx context.Context, to kmsg.Requestor) (*kmsg.DescribeConfigsResponse, error) {
		own := *q // a client notes a version in it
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
			if n, wrong := strconv.Atoi(text(config.Value)); wrong == nil && config.Name == minInSync {
				all[r.ResourceName] = n
			}
		}
	}
	return all, err
}
