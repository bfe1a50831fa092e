package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// ListPartitionReassignments is served in version 0 (KIP-455). A null topic list means all partitions.
func init() { on(46, 0, 0, listReassignments) }

func listReassignments(c *call, q *kmsg.ListPartitionReassignmentsRequest, a *kmsg.ListPartitionReassignmentsResponse) {
	cmd := &protocol.ListReassignments{}
	for i := range q.Topics {
		cmd.Partitions = appendPartitions(cmd.Partitions, q.Topics[i].Topic, q.Topics[i].Partitions)
	}
	if q.Topics != nil && len(cmd.Partitions) == 0 {
		// The request names no partitions. Stop here, because the engine would read an empty list as "all
		// partitions".
		return
	}
	r := c.apply(cmd)
	a.ErrorCode, a.ErrorMessage = int16(r.Code), orNull(r.Reason)
	body, ok := r.Body.(*protocol.ListReassignmentsReply)
	if !ok {
		return
	}
	for i := range body.Partitions {
		p := &body.Partitions[i]
		if n := len(a.Topics); n == 0 || a.Topics[n-1].Topic != p.Topic {
			a.Topics = append(a.Topics, kmsg.ListPartitionReassignmentsResponseTopic{Topic: p.Topic})
		}
		t := &a.Topics[len(a.Topics)-1]
		t.Partitions = append(t.Partitions, kmsg.ListPartitionReassignmentsResponseTopicPartition{Partition: int32(p.Partition),
			Replicas: p.Replicas, AddingReplicas: p.Adding, RemovingReplicas: p.Removing})
	}
}
