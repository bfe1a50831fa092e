package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// ElectLeaders is served in versions 0 to 2. v1 adds unclean elections, and v2 uses the flexible encoding. A null
// topic list means all partitions.
func init() { on(43, 0, 2, electLeaders) }

func electLeaders(c *call, q *kmsg.ElectLeadersRequest, a *kmsg.ElectLeadersResponse) {
	cmd := &protocol.ElectLeaders{Unclean: q.ElectionType == 1}
	for i := range q.Topics {
		cmd.Partitions = appendPartitions(cmd.Partitions, q.Topics[i].Topic, q.Topics[i].Partitions)
	}
	if q.Topics != nil && len(cmd.Partitions) == 0 {
		// The request names no partitions. Stop here, because the engine would read an empty list as "all
		// partitions".
		return
	}
	r := c.apply(cmd)
	body, ok := r.Body.(*protocol.ElectLeadersReply)
	if !ok {
		a.ErrorCode = int16(r.Code)
		return
	}
	for i := range body.Partitions {
		p := &body.Partitions[i]
		if q.Topics == nil && p.Code == protocol.ElectionNotNeeded {
			// If the client asked for all partitions, the response omits the partitions that need no election.
			continue
		}
		if n := len(a.Topics); n == 0 || a.Topics[n-1].Topic != p.Topic {
			a.Topics = append(a.Topics, kmsg.ElectLeadersResponseTopic{Topic: p.Topic})
		}
		t := &a.Topics[len(a.Topics)-1]
		t.Partitions = append(t.Partitions, kmsg.ElectLeadersResponseTopicPartition{Partition: int32(p.Partition), ErrorCode: int16(p.Code), ErrorMessage: reason(p.Code, p.Why)})
	}
}
