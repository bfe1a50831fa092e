package engine

import (
	"partita/engine/batch"
	"partita/engine/protocol"
)

// txnRetryMs is how long a coordinator waits before it tries again what a broker that
// is not there, or replicas that are behind, keep it from.
const txnRetryMs = 100

// writtenMarker is a marker in a partition's log.
type writtenMarker struct {
	protocol.TopicPartition
	topic protocol.TopicID // another may have its name by now
	end   protocol.Offset  // it is replicated when the high watermark is here
	epoch int32            // leader epoch that it was written in
}

func (e *Engine) named(tp protocol.TopicPartition) *partition {
	return e.partitionAt(e.topicID(tp.Topic), tp.Partition)
}

// sendMarkers begins to send the markers to the leaders of all partitions.
func (e *Engine) sendMarkers(x *txn) {
	x.markers, x.written = append([]protocol.TopicPartition(nil), x.partitions...), nil
	x.serial++
	x.requested, x.retryAt, x.told = 0, 0, false
	e.goOn(x)
}

// goOn does what can be done to end a transaction that is decided: once the decision is
// replicated, a request goes to the leader of every partition without a marker; when
// all markers are replicated, the transaction is complete. There is always a timer.
func (e *Engine) goOn(x *txn) {
	waits := e.pending(x)
	if !waits {
		e.tellDecision(x)
		e.checkWritten(x)
		if len(x.markers)+len(x.written) == 0 {
			e.again(x, timerTxnComplete, e.now)
			return
		}
		e.requestMarkers(x)
	}
	if x.requested == 0 && x.retryAt <= e.now {
		x.retryAt = e.now.Plus(txnRetryMs)
		e.later(x, 0, txnRetryMs)
	}
}

// tellDecision says once how a transaction ends.
func (e *Engine) tellDecision(x *txn) {
	if x.told {
		return
	}
	x.told = true
	kind := protocol.KindTxnPrepareAbort
	if x.state == TxnPrepareCommit {
		kind = protocol.KindTxnPrepareCommit
	}
	e.emitTxn(0, kind, x)
}

// later sets a timer to write the markers at one broker, or, for 0, to go on.
func (e *Engine) later(x *txn, broker int32, ms protocol.Time) {
	e.timers.set(timer{at: e.now.Plus(ms), kind: timerTxnMarkers, owner: x.id, key: uint32(broker), epoch: x.serial})
}

// requestMarkers sends a request to each broker that leads some of the partitions, if
// none is on its way there.
func (e *Engine) requestMarkers(x *txn) {
	c := e.txnLog(x).actingLeader()
	for _, tp := range x.markers {
		to := c // for a partition that is gone
		if p := e.named(tp); p != nil {
			to = p.leader()
		}
		if b := e.brokerAt(to); b != nil && x.requested&b.bit() == 0 && e.reaches(c, to) {
			x.requested |= b.bit()
			e.later(x, to, e.delay(c, to))
		}
	}
}

// writeMarkers writes the markers of the partitions that a broker leads. A partition
// that is gone needs none.
func (e *Engine) writeMarkers(x *txn, broker int32) {
	if broker == 0 {
		e.goOn(x)
		return
	}
	x.requested &^= e.brokerAt(broker).bit()
	m := batch.EndTxn{Commit: x.state == TxnPrepareCommit, CoordinatorEpoch: e.txnLog(x).epoch}
	left := x.markers[:0:0]
	for _, tp := range x.markers {
		p := e.named(tp)
		switch {
		case p == nil:
		case p.leader() != broker || !e.leads(p):
			left = append(left, tp)
		case p.producers.CheckMarker(x.producer, x.epoch, m.CoordinatorEpoch) == 0:
			e.writeMarker(p, x.producer, x.epoch, m)
			x.written = append(x.written, writtenMarker{tp, p.topic.id, p.End, p.epoch})
		}
	}
	answer := protocol.Time(0)
	if c := e.txnLog(x).actingLeader(); len(left) < len(x.markers) {
		answer = e.delay(broker, c)
	} else {
		answer = txnRetryMs // nothing could be written
	}
	x.markers = left
	e.later(x, 0, answer)
}

// checkWritten forgets markers that are replicated, and sends those anew whose partition
// has another leader meanwhile: they may be lost.
func (e *Engine) checkWritten(x *txn) {
	left := x.written[:0:0]
	for _, w := range x.written {
		switch p := e.named(w.TopicPartition); {
		case p == nil || p.topic.id != w.topic || p.epoch == w.epoch && p.highWatermark() >= w.end:
		case p.epoch != w.epoch:
			x.markers = append(x.markers, w.TopicPartition)
		default:
			left = append(left, w)
		}
	}
	x.written = left
}

func (x *txn) waitsFor(p *partition) bool {
	for _, w := range x.written {
		if w.Topic == p.topic.name && w.Partition == p.index {
			return true
		}
	}
	return false
}

// answerStored replies when what was written for a transactional id is replicated
// (acks=all): at once when it is, or when nothing was to be done.
func (e *Engine) answerStored(req protocol.Request, name string, code protocol.Code, body protocol.Body) {
	x := e.txnNamed(name)
	if code != protocol.None || !e.pending(x) {
		e.reply(req, code, body)
		return
	}
	p := e.txnLog(x)
	e.finishWhenReplicated(p, delayedWrite{end: x.stored, reply: protocol.Reply{To: req.From, Token: req.Token, Offset: -1, At: -1, Body: body}}, defaultProduceTimeoutMs)
}

// closedTxn is why the coordinator of a transactional id cannot serve a command now, or
// this broker cannot.
func (e *Engine) closedTxn(broker int32, name string) protocol.Code {
	_, code := e.coordinatorFor(broker, name, true)
	if code != protocol.None {
		return code
	}
	t := e.topicAt(e.txns.topic)
	p := t.partitions[protocol.CoordinatorPartition(name, int32(len(t.partitions)))]
	switch {
	case e.pending(e.txnNamed(name)):
		return protocol.ConcurrentTransactions
	case p.rep != nil && p.rep.main.lead != nil && p.belowMinISR(p.rep.main.lead):
		return protocol.CoordinatorNotAvailable // what it makes of NOT_ENOUGH_REPLICAS
	}
	return protocol.None
}

// reachTxn is closedTxn for a partition leader, which asks the coordinator.
func (e *Engine) reachTxn(broker int32, name string) protocol.Code {
	id, code := e.coordinatorFor(broker, name, true)
	switch {
	case broker != 0 && id >= 0 && id != broker:
		if !e.reaches(broker, id) {
			return protocol.NetworkException
		}
		return e.closedTxn(id, name)
	case code != protocol.None:
		return code
	}
	return e.closedTxn(broker, name)
}

// writeMarker appends the control batch that ends a producer's transaction in one
// partition, and gives its offset. Offsets that were committed in it are now valid, or
// gone.
func (e *Engine) writeMarker(p *partition, id int64, epoch int16, m batch.EndTxn) protocol.Offset {
	stable, hw := p.lastStable(), p.highWatermark()
	w := &e.writer
	w.batch = batch.AppendEndTxn(w.batch[:0], id, epoch, int64(e.wall()), m)
	h, _ := batch.Parse(w.batch)
	at, _, _ := e.append(0, p, w.batch, &h, false)
	kind := protocol.KindAbortMarker
	if m.Commit {
		kind = protocol.KindCommitMarker
	}
	e.emit(protocol.Event{Kind: kind, Topic: p.topic.id, Partition: p.index, Epoch: int32(epoch), Offset: at, End: at + 1, Aux: id})
	e.settleTxns(p, stable, hw)
	e.endOffsets(p, id, m.Commit, p.End, false)
	return at
}
