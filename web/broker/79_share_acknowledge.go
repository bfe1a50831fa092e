package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// ShareAcknowledge is served in versions 1 and 2 (KIP-932). v0 was an early-access version in Kafka 4.0. v2 can
// renew acquisition locks (KIP-1222) and returns the lock timeout.
func init() { on(79, 1, 2, shareAcknowledge) }

func shareAcknowledge(c *call, q *kmsg.ShareAcknowledgeRequest, a *kmsg.ShareAcknowledgeResponse) {
	parts := shareParts{c: c}
	for i := range q.Topics {
		for j := range q.Topics[i].Partitions {
			p := &q.Topics[i].Partitions[j]
			var acks []protocol.ShareAck
			for _, b := range p.AcknowledgementBatches {
				acks = append(acks, shareAck(b.FirstOffset, b.LastOffset, b.AcknowledgeTypes, q.IsRenewAck))
			}
			parts.add(q.Topics[i].TopicID, p.Partition, acks)
		}
	}
	r := c.apply(&protocol.ShareAcknowledge{Group: text(q.GroupID), Member: text(q.MemberID), SessionEpoch: q.ShareSessionEpoch, Parts: parts.parts})
	a.ErrorCode, a.ErrorMessage = int16(r.Code), orNull(r.Reason)
	body, ok := r.Body.(*protocol.ShareAcknowledgeReply)
	if !ok {
		return
	}
	a.AcquisitionLockTimeoutMillis = body.LockTimeoutMs
	n, hints := 0, leaderHints{c: c}
	for i := range q.Topics {
		t := kmsg.ShareAcknowledgeResponseTopic{TopicID: q.Topics[i].TopicID}
		for j := range q.Topics[i].Partitions {
			p := kmsg.NewShareAcknowledgeResponseTopicPartition()
			code := protocol.Code(codeAt(body.Codes, n, r.Code))
			p.Partition, p.ErrorCode = q.Topics[i].Partitions[j].Partition, shareCode(code)
			if code != protocol.None {
				p.CurrentLeader.LeaderID, p.CurrentLeader.LeaderEpoch = hints.of(parts.parts[n].Topic, parts.parts[n].Partition, code)
			}
			t.Partitions = append(t.Partitions, p)
			n++
		}
		a.Topics = append(a.Topics, t)
	}
	for _, b := range hints.endpoints() {
		a.NodeEndpoints = append(a.NodeEndpoints, kmsg.ShareAcknowledgeResponseNodeEndpoint(b))
	}
}
