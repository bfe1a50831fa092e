package sim

import (
	"partita/engine"
	"partita/engine/client"
	"partita/engine/protocol"
)

// transactionalID is the one of what a consumer writes.
func (c *Consumer) transactionalID() string {
	if id := c.cfg.App.TransactionalID; id != "" {
		return id
	}
	return c.Name
}

// transacting reports whether the transaction that a consumer left behind is still to be
// ended, one way or the other.
func (w *World) transacting(c *Consumer) (open bool) {
	if len(c.inTxn) == 0 || c.ending != 0 {
		return len(c.inTxn) > 0
	}
	w.engine.Transactions(func(v engine.TransactionView) bool {
		open = open || v.TransactionalID == c.transactionalID() && v.State == engine.TxnOngoing
		return !open
	})
	return open
}

// noteTxnDecided remembers how a consumer's transaction ends. A next coordinator decides
// the same again while markers are missing, and the consumer may be in another transaction
// by then: each has an epoch of its own (KIP-890).
func (w *World) noteTxnDecided(ev *protocol.Event) {
	for _, c := range w.consumers {
		ended := c.ending == 0 && c.producerID == ev.Aux && c.epoch == ev.Epoch
		if c.cfg.App.ExactlyOnce && c.transactionalID() == string(ev.Bytes) && !ended {
			c.ending, c.producerID, c.epoch = ev.Kind, ev.Aux, ev.Epoch
		}
	}
}

// noteTxnHeard ends a transaction whose consumer has heard the outcome. If the coordinator stops right
// after its answer, only the next coordinator reports the commit, with the epoch that follows the
// transaction's. That report must not end the consumer's next transaction.
func (w *World) noteTxnHeard(c *Consumer, f *client.Fact) {
	committed := f.Kind == client.FactTxnCommitted
	if committed && len(c.inTxn) > 0 {
		c.producerID, c.epoch = int64(f.Offset), f.Epoch+1
	}
	w.endTxn(c, committed)
}

// noteTxnMarked ends a transaction whose first marker is written, which happens only when
// the decision is replicated. Its consumer may have heard that and have begun the next.
func (w *World) noteTxnMarked(producerID int64) {
	for _, c := range w.consumers {
		if c.ending != 0 && c.producerID == producerID {
			w.endTxn(c, c.ending == protocol.KindTxnPrepareCommit)
		}
	}
}

// endTxn counts what a consumer with an output topic did in a transaction that is
// committed, and forgets what it did in one that is aborted.
func (w *World) endTxn(c *Consumer, committed bool) {
	for i := range c.inTxn {
		if p := &c.inTxn[i]; committed && c.ledger != nil {
			w.noteProcessed(c, c.ledger, c.ledger.account(p.id, p.part),
				&client.Fact{ID: p.id, Partition: p.part, Offset: p.at, End: p.at + 1})
		}
	}
	c.inTxn, c.ending = c.inTxn[:0], 0
}
