package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// DeleteShareGroupOffsets is served in version 0 (KIP-932).
func init() { on(92, 0, 0, deleteShareGroupOffsets) }

func deleteShareGroupOffsets(c *call, q *kmsg.DeleteShareGroupOffsetsRequest, a *kmsg.DeleteShareGroupOffsetsResponse) {
	cmd := &protocol.DeleteShareOffsets{Group: q.GroupID}
	q.Topics = dedupe(q.Topics, func(t *kmsg.DeleteShareGroupOffsetsRequestTopic) string { return t.Topic })
	for i := range q.Topics {
		cmd.Topics = append(cmd.Topics, q.Topics[i].Topic)
	}
	r := c.apply(cmd)
	a.ErrorCode, a.ErrorMessage = int16(r.Code), c.shareGroupError(q.GroupID, r.Code)
	body, ok := r.Body.(*protocol.CodesReply)
	if !ok || r.Code != protocol.None {
		return
	}
	for i, name := range cmd.Topics {
		out := kmsg.DeleteShareGroupOffsetsResponseTopic{Topic: name, TopicID: c.topicUUIDNamed(name), ErrorCode: codeAt(body.Codes, i, r.Code)}
		if out.ErrorCode == int16(protocol.UnknownTopicOrPartition) {
			if out.ErrorMessage = &notHosted; out.TopicID != [16]byte{} {
				out.ErrorMessage = &nothingToDelete
			}
		}
		a.Topics = append(a.Topics, out)
	}
}

var nothingToDelete = "There is no offset information to delete."
