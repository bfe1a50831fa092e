package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// AddOffsetsToTxn is served in versions 0 to 4. v2 can return PRODUCER_FENCED, v3 uses the flexible encoding, and
// v4 supports KIP-890.
func init() { on(25, 0, 4, addOffsetsToTxn) }

func addOffsetsToTxn(c *call, q *kmsg.AddOffsetsToTxnRequest, a *kmsg.AddOffsetsToTxnResponse) {
	r := c.apply(&protocol.AddOffsetsToTxn{TransactionalID: q.TransactionalID, ProducerID: q.ProducerID, Epoch: q.ProducerEpoch, Group: q.Group})
	a.ErrorCode = c.txnCode(r.Code, 25)
}
