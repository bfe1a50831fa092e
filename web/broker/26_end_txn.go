package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// EndTxn is served in versions 0 to 5. v2 can return PRODUCER_FENCED, and v3 uses the flexible encoding. v5 bumps
// the producer epoch after each transaction and returns the new epoch (KIP-890).
func init() { on(26, 0, 5, endTxn) }

func endTxn(c *call, q *kmsg.EndTxnRequest, a *kmsg.EndTxnResponse) {
	r := c.apply(&protocol.EndTxn{TransactionalID: q.TransactionalID, ProducerID: q.ProducerID, Epoch: q.ProducerEpoch, Commit: q.Commit, Version: max(1, c.version)})
	a.ErrorCode, a.ProducerID, a.ProducerEpoch = c.txnCode(r.Code, 26), -1, -1
	if body, ok := r.Body.(*protocol.EndTxnReply); ok && r.Code == protocol.None {
		a.ProducerID, a.ProducerEpoch = body.ProducerID, body.Epoch
	}
}
