package broker

import (
	"fmt"
	"slices"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// AlterPartitionReassignments is served in versions 0 and 1 (KIP-455). A null replica list cancels a reassignment.
// v1 can forbid a change of the replication factor (KIP-860).
func init() { on(45, 0, 1, alterReassignments) }

func alterReassignments(c *call, q *kmsg.AlterPartitionAssignmentsRequest, a *kmsg.AlterPartitionAssignmentsResponse) {
	cmd := &protocol.AlterReassignments{}
	a.AllowReplicationFactorChange = q.AllowReplicationFactorChange
	var refused []string // an error message for each requested partition; "" if accepted
	c.withEngine(func(e *cluster.Engine) {
		for i := range q.Topics {
			t, _ := e.Topic(q.Topics[i].Topic)
			for _, p := range q.Topics[i].Partitions {
				now := len(e.Replicas(t.ID, protocol.Partition(p.Partition), nil))
				other := ""
				if !q.AllowReplicationFactorChange && len(p.Replicas) > 0 && now > 0 && now != len(p.Replicas) {
					other = fmt.Sprintf("The replication factor is changed from %d to %d", now, len(p.Replicas))
				}
				if refused = append(refused, other); other == "" {
					cmd.Partitions = append(cmd.Partitions, protocol.Reassignment{Topic: q.Topics[i].Topic, Partition: protocol.Partition(p.Partition), Replicas: slices.Clone(p.Replicas)})
				}
			}
		}
	})
	if c.gone {
		return
	}
	r := c.apply(cmd)
	body, ok := r.Body.(*protocol.AlterReassignmentsReply)
	if !ok || len(body.Partitions) != len(cmd.Partitions) {
		a.ErrorCode, a.ErrorMessage = int16(r.Code), orNull(r.Reason)
		return
	}
	n, done := 0, 0
	for i := range q.Topics {
		t := kmsg.AlterPartitionAssignmentsResponseTopic{Topic: q.Topics[i].Topic}
		for j := range q.Topics[i].Partitions {
			code, why := protocol.InvalidReplicationFactor, refused[n]
			if why == "" {
				code, why = body.Partitions[done].Code, body.Partitions[done].Why
				done++
			}
			n++
			t.Partitions = append(t.Partitions, kmsg.AlterPartitionAssignmentsResponseTopicPartition{Partition: q.Topics[i].Partitions[j].Partition, ErrorCode: int16(code), ErrorMessage: reason(code, why)})
		}
		a.Topics = append(a.Topics, t)
	}
}
