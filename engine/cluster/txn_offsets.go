package cluster

import "partita/engine/kafka/protocol"

// The first versions of TxnOffsetCommit that have each feature. Version 0 in a command means the newest version.
const (
	txnCommitAbortable   = 4 // the client understands TRANSACTION_ABORTABLE (KIP-890)
	txnCommitEnlists     = 5 // the request adds the group's partition to the transaction (KIP-890)
	txnCommitKnowsEpochs = 6 // the client understands STALE_MEMBER_EPOCH and GROUP_ID_NOT_FOUND (KIP-1319)
)

func (h *handler) TxnOffsetCommit(c *protocol.TxnOffsetCommit, req protocol.Request) {
	e := (*Engine)(h)
	body := &protocol.OffsetCommitReply{Codes: make([]protocol.Code, len(c.Offsets))}
	by := &txnProducer{c.TransactionalID, c.ProducerID, c.Epoch, c.Version == 0 || c.Version >= txnCommitEnlists}
	commit := &protocol.OffsetCommit{Group: c.Group, Member: c.Member, Instance: c.Instance, Generation: c.Generation, Offsets: c.Offsets}
	if c.Version > 0 && c.Version < txnCommitKnowsEpochs {
		commit.Version = commitKnowsEpochs - 1
	}
	code := e.commitOffsets(commit, req, body.Codes, by)
	if code == notYet {
		e.postponeTxnCommit(c, req)
		return
	}
	for i := range body.Codes {
		if c.Version > 0 && c.Version < txnCommitAbortable && body.Codes[i] == protocol.TransactionAbortable {
			body.Codes[i], code = protocol.InvalidTxnState, protocol.InvalidTxnState
		}
	}
	e.reply(req, code, body)
}
