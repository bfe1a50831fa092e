package cluster

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// initTxn assigns a producer id and an epoch to the producer of a transactional id
// (TransactionCoordinator.handleInitProducerId).
func (e *Engine) initTxn(c *protocol.InitProducerID, req protocol.Request) (*txn, protocol.Code) {
	if texts.IsPhrase(c.TransactionalID) { // Kafka accepts it; see isRefusedID in package group
		return nil, protocol.InvalidRequest
	}
	if c.TimeoutMs <= 0 || int64(c.TimeoutMs) > e.settings.Value[config.TxnMaxTimeoutMs] {
		return nil, protocol.InvalidTransactionTimeout
	}
	if code := e.txnCoordinatorError(req.Broker, c.TransactionalID); code != protocol.None {
		return nil, code
	}
	x := e.txnNamed(c.TransactionalID)
	if x == nil {
		x = e.makeTxn(c.TransactionalID)
		x.producer = e.newProducerID()
	}
	recovers := c.ProducerID >= 0
	switch {
	case recovers && !x.canRecover(c.ProducerID, c.Epoch):
		return nil, protocol.ProducerFenced
	case x.state.in(preparing):
		return nil, protocol.ConcurrentTransactions
	case x.state == TxnOngoing:
		// Fence the old producer with an epoch that no client gets. The new producer retries and then gets the
		// next epoch.
		e.fenceTxn(req.From, x)
		return nil, protocol.ConcurrentTransactions
	}
	producer := x.producer
	switch {
	case x.epoch >= lastEpoch && (!recovers || c.Epoch == x.epoch):
		producer = e.newProducerID()
		if x.before = -1; recovers {
			x.before = x.epoch
		}
		x.epoch = 0
	case !recovers:
		x.epoch, x.before = x.epoch+1, -1
	case x.epoch < 0 || c.Epoch == x.epoch:
		x.epoch, x.before = x.epoch+1, x.epoch
	case c.Epoch == x.before: // a retry after a lost reply; keep the current epoch
	default:
		return nil, protocol.ProducerFenced
	}
	x.timeoutMs, x.start, x.bumps = c.TimeoutMs, -1, false
	e.setTxnState(req.From, x, TxnEmpty, producer)
	e.emitTxn(req.From, protocol.KindProducerID, x)
	return x, protocol.None
}

// canRecover reports whether a recovering producer can be the owner of the transactional id (KIP-360). It must
// have the current producer id, or the previous id with an exhausted epoch.
func (x *txn) canRecover(producer int64, epoch int16) bool {
	return x.epoch < 0 || producer == x.producer || producer == x.previous && epoch >= lastEpoch
}

// fenceTxn aborts an open transaction and increments the epoch, so that the producer cannot write to the
// transaction any more. A producer with epoch bumps (KIP-890) can recover: its own abort request counts as a
// retry, and it continues with the new epoch (TransactionCoordinator.endTxnEpochBumped).
func (e *Engine) fenceTxn(from protocol.Session, x *txn) {
	x.epoch, x.before = x.epoch+1, -1
	e.setTxnState(from, x, TxnPrepareEpochFence, x.producer)
	e.emitTxn(from, protocol.KindTxnFenced, x)
	e.prepareEnd(from, x, false)
}

func (h *handler) InitProducerID(c *protocol.InitProducerID, req protocol.Request) {
	e := (*Engine)(h)
	switch {
	case c.TransactionalID != "":
		body := &protocol.InitProducerIDReply{ProducerID: -1, Epoch: -1}
		x, code := e.initTxn(c, req)
		if code == protocol.None {
			body.ProducerID, body.Epoch = x.producer, x.epoch
		}
		e.replyWhenTxnStored(req, c.TransactionalID, code, body)
	case c.Transactional:
		e.k.Reply(req, protocol.InvalidRequest, nil)
	default:
		id := e.newProducerID()
		e.k.Emit(protocol.Event{Kind: protocol.KindProducerID, Session: req.From, Aux: id})
		e.k.Reply(req, protocol.None, &protocol.InitProducerIDReply{ProducerID: id})
	}
}

// newProducerID returns an unused producer id. Kafka's brokers get ids from the controller in blocks of 1000. Here
// all ids come from one counter.
func (e *Engine) newProducerID() int64 {
	id := e.txns.nextProducerID
	e.txns.nextProducerID++
	return id
}

// watchProducers sets the timer that expires idle producers, unless it is already set.
func (e *Engine) watchProducers() {
	if !e.txns.expiringProducers {
		e.txns.expiringProducers = true
		e.k.Timers.Set(kernel.Timer{At: e.k.Now.Plus(protocol.Time(e.settings.Value[config.ProducerCheckMs])), Kind: timerProducers})
	}
}

// expireProducers removes from each partition the producers that have been idle there for
// producer.id.expiration.ms. It reports whether any partition still has producer state.
func (e *Engine) expireProducers(now protocol.Time) (left bool) {
	e.eachPartition(func(p *partition) {
		ms, _ := e.settings.At(p.actingLeader(), config.ProducerExpirationMs)
		left = p.producers.Expire(int64(now)-ms) || left
		for i := 0; p.rep != nil && i < len(p.rep.replicas); i++ {
			if r := p.rep.replicas[i]; r.producers != nil {
				left = r.producers.Expire(int64(now)-ms) || left
			}
		}
	})
	return left
}
