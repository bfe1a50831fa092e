package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// CreatePartitions is served in versions 0 to 3. v2 uses the flexible encoding.
func init() { on(37, 0, 3, createPartitions) }

func createPartitions(c *call, q *kmsg.CreatePartitionsRequest, a *kmsg.CreatePartitionsResponse) {
	name := func(t *kmsg.CreatePartitionsRequestTopic) string { return t.Topic }
	named := countByKey(q.Topics, name)
	topics := dedupe(q.Topics, name)
	for i := range topics {
		t := &topics[i]
		if named[t.Topic] > 1 {
			why := "Duplicate topic name."
			a.Topics = append(a.Topics, kmsg.CreatePartitionsResponseTopic{Topic: t.Topic, ErrorCode: int16(protocol.InvalidRequest), ErrorMessage: &why})
			continue
		}
		cmd := &protocol.CreatePartitions{Name: t.Topic, Count: t.Count}
		for j := range t.Assignment {
			cmd.Replicas = append(cmd.Replicas, t.Assignment[j].Replicas)
		}
		r := c.applyOrValidate(cmd, q.ValidateOnly)
		a.Topics = append(a.Topics, kmsg.CreatePartitionsResponseTopic{Topic: t.Topic, ErrorCode: int16(r.Code), ErrorMessage: orNull(r.Reason)})
	}
}
