package cluster

import "partita/engine/kafka/protocol"

// notYet is an internal code, not a Kafka error. It means that a command must wait. The coordinator has added a
// partition to the transaction, but that change is not replicated yet. If the change were lost, no coordinator
// would ever end the transaction in that partition.
const notYet protocol.Code = -2

// delayedTxnCommand is a command that waits until a record in TransactionsTopic is replicated.
type delayedTxnCommand struct {
	log   protocol.Partition // the partition of TransactionsTopic that has the record
	end   protocol.Offset    // offset after the record
	until protocol.Time
	protocol.Request
	cmd      protocol.Command
	timedOut protocol.Body // the reply body to send on a timeout
}

// postponeTxnCommand delays a command until the last record of a transactional id is replicated. cmd must be a
// copy that the engine owns.
func (e *Engine) postponeTxnCommand(req protocol.Request, name string, timeoutMs int32, cmd protocol.Command, timedOut protocol.Body) {
	if timeoutMs <= 0 {
		timeoutMs = defaultProduceTimeoutMs
	}
	x := e.txnNamed(name)
	e.txns.delayed = append(e.txns.delayed, delayedTxnCommand{x.log, x.stored, e.now.Plus(protocol.Time(timeoutMs)), req, cmd, timedOut})
	if len(e.txns.delayed) == 1 {
		e.retryDelayed(txnRetryMs)
	}
}

func (e *Engine) postponeProduce(c *protocol.Produce, req protocol.Request) {
	own := *c
	own.Batch = append(c.Batch[:0:0], c.Batch...)
	e.postponeTxnCommand(req, c.TransactionalID, c.TimeoutMs, &own, nil)
}

func (e *Engine) postponeTxnCommit(c *protocol.TxnOffsetCommit, req protocol.Request) {
	own := *c
	own.Offsets = append(c.Offsets[:0:0], c.Offsets...)
	e.postponeTxnCommand(req, c.TransactionalID, 0, &own, &protocol.OffsetCommitReply{Codes: make([]protocol.Code, len(c.Offsets))})
}

// retryDelayed makes sure that the delayed commands are retried within the given time. One timer is enough,
// because each retry sets the timer for the next retry.
func (e *Engine) retryDelayed(ms protocol.Time) {
	for i := range e.timers.heap {
		if t := &e.timers.heap[i]; t.kind == timerTxnDelayed && t.at <= e.now.Plus(ms) {
			return
		}
	}
	e.timers.set(timer{at: e.now.Plus(ms), kind: timerTxnDelayed})
}

// applyDelayed handles, in order, the delayed commands whose record is replicated, and fails the commands that
// have timed out. If the coordinator is unavailable, its commands fail at once.
func (e *Engine) applyDelayed() {
	list := e.txns.delayed
	e.txns.delayed = nil
	for i := range list {
		d := &list[i]
		p := e.topicAt(e.txns.topic).partitions[d.log]
		b := e.brokerAt(d.Broker)
		switch {
		case d.Broker != 0 && !b.isUp():
			e.refuseDown(d.Request, d.cmd)
		case p.highWatermark() >= d.end || !e.isLedByMain(p):
			e.handle(d.Request, d.cmd)
		case e.now >= d.until:
			e.ready.Replies = append(e.ready.Replies, protocol.Reply{To: d.From, Token: d.Token, Code: protocol.RequestTimedOut, Offset: -1, At: -1, Body: d.timedOut})
		default:
			e.txns.delayed = append(e.txns.delayed, *d)
		}
	}
	if len(e.txns.delayed) > 0 {
		e.retryDelayed(txnRetryMs)
	}
}
