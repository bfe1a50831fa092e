package broker

import (
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/protocol"
)

// InitProducerId is served in versions 0 to 5. v2 uses the flexible encoding. v3 lets a producer recover with its
// current id and epoch (KIP-360). v4 can return PRODUCER_FENCED, and v5 supports the transactions of KIP-890.
func init() { on(22, 0, 5, initProducerID) }

func initProducerID(c *call, q *kmsg.InitProducerIDRequest, a *kmsg.InitProducerIDResponse) {
	cmd := &protocol.InitProducerID{TransactionalID: text(q.TransactionalID), Transactional: q.TransactionalID != nil,
		TimeoutMs: q.TransactionTimeoutMillis, ProducerID: -1, Epoch: -1}
	if c.version >= 3 {
		cmd.ProducerID, cmd.Epoch = q.ProducerID, q.ProducerEpoch
	}
	if (cmd.ProducerID == -1) != (cmd.Epoch == -1) {
		a.ErrorCode, a.ProducerID, a.ProducerEpoch = int16(protocol.InvalidRequest), -1, -1
		return
	}
	r := c.apply(cmd)
	a.ErrorCode, a.ProducerID, a.ProducerEpoch = c.txnCode(r.Code, 22), -1, -1
	if body, ok := r.Body.(*protocol.InitProducerIDReply); ok && r.Code == protocol.None {
		a.ProducerID, a.ProducerEpoch = body.ProducerID, body.Epoch
	}
}
