package cluster

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// checkProducer returns None if the producer with that id and epoch can add to the transaction now, and otherwise
// an error code. x can be nil.
func (x *txn) checkProducer(producer int64, epoch int16) protocol.Code {
	switch {
	case x == nil:
		return protocol.InvalidProducerIDMapping
	case x.state.in(preparing) && producer == x.next:
		// The producer already uses its next id, but the last transaction is not complete yet.
		return protocol.ConcurrentTransactions
	case x.producer != producer:
		return protocol.InvalidProducerIDMapping
	case x.epoch != epoch:
		return protocol.ProducerFenced
	case x.state.in(preparing):
		return protocol.ConcurrentTransactions
	}
	return protocol.None
}

// addPartitions adds partitions to a transaction. The first partition begins the transaction and starts its
// timeout. The parameter bumps is true if a write adds the partition implicitly. Such a transaction ends with an
// epoch bump (KIP-890).
func (e *Engine) addPartitions(from protocol.Session, name string, producer int64, epoch int16, tps []protocol.TopicPartition, bumps bool) protocol.Code {
	x := e.txnNamed(name)
	if code := x.checkProducer(producer, epoch); code != protocol.None {
		return code
	}
	begins := x.state != TxnOngoing
	added := x.add(tps)
	if !begins && len(added) == 0 {
		return protocol.None
	}
	if begins {
		x.start, x.bumps = e.k.Wall(), bumps
	}
	if begins {
		// Add 1 ms, because a transaction times out only when its timeout is exceeded.
		e.resetTxnTimer(x, timerTxnTimeout, e.k.Now.Plus(protocol.Time(x.timeoutMs)).Plus(1))
	}
	e.setTxnState(from, x, TxnOngoing, x.producer)
	if begins {
		e.emitTxn(from, protocol.KindTxnBegun, x)
	}
	for _, tp := range added {
		e.k.Emit(protocol.Event{Kind: protocol.KindTxnPartition, Session: from, Aux: x.producer, Epoch: int32(x.epoch), Bytes: []byte(x.name),
			Topic: e.topicID(tp.Topic), Partition: tp.Partition})
	}
	return protocol.None
}

func (h *handler) AddPartitionsToTxn(c *protocol.AddPartitionsToTxn, req protocol.Request) {
	e := (*Engine)(h)
	body := &protocol.CodesReply{Codes: make([]protocol.Code, len(c.Partitions))}
	code := e.tryAddPartitions(c, req, body.Codes)
	e.replyWhenTxnStored(req, c.TransactionalID, code, body)
}

// tryAddPartitions handles AddPartitionsToTxn. It sets a code for each partition in codes, and returns the code
// for the whole request.
func (e *Engine) tryAddPartitions(c *protocol.AddPartitionsToTxn, req protocol.Request, codes []protocol.Code) protocol.Code {
	unknown := false
	for i, tp := range c.Partitions {
		codes[i] = protocol.OperationNotAttempted
		if code := e.checkAuthorization(req.From, protocol.OpWrite, protocol.OnTopic, tp.Topic); code != protocol.None {
			codes[i], unknown = code, true
		} else if e.partitionAt(e.topicID(tp.Topic), tp.Partition) == nil {
			codes[i], unknown = protocol.UnknownTopicOrPartition, true
		}
	}
	code := protocol.None
	switch {
	case c.TransactionalID == "":
		code = protocol.InvalidRequest
	case unknown:
		return protocol.None
	case e.txnCoordinatorError(req.Broker, c.TransactionalID) != protocol.None:
		code = e.txnCoordinatorError(req.Broker, c.TransactionalID)
	case c.VerifyOnly:
		x := e.txnNamed(c.TransactionalID)
		if code = x.checkProducer(c.ProducerID, c.Epoch); code != protocol.None {
			break
		}
		for i, tp := range c.Partitions {
			if codes[i] = protocol.None; !x.has(tp) {
				codes[i] = protocol.TransactionAbortable
			}
		}
		return protocol.None
	default:
		code = e.addPartitions(req.From, c.TransactionalID, c.ProducerID, c.Epoch, c.Partitions, false)
	}
	for i := range codes {
		codes[i] = code
	}
	return code
}

func (x *txn) has(tp protocol.TopicPartition) bool {
	_, ok := x.find(tp)
	return ok
}

func (h *handler) AddOffsetsToTxn(c *protocol.AddOffsetsToTxn, req protocol.Request) {
	e := (*Engine)(h)
	code := protocol.InvalidRequest
	if c.TransactionalID != "" {
		code = e.txnCoordinatorError(req.Broker, c.TransactionalID)
	}
	if code == protocol.None && e.refuseInternalTopic(offsetsKind) {
		code = protocol.CoordinatorNotAvailable
	}
	if code == protocol.None {
		tp := e.partitionOf(e.groups.PartitionFor(c.Group)).name()
		code = e.addPartitions(req.From, c.TransactionalID, c.ProducerID, c.Epoch, []protocol.TopicPartition{tp}, false)
	}
	e.replyWhenTxnStored(req, c.TransactionalID, code, nil)
}

// enlist makes sure that a partition is part of the producer's transaction before the first batch is appended
// (KIP-890). If the parameter add is true, it adds the partition. Otherwise, for older clients, it only verifies
// with the coordinator that the partition was added. Without this check, a delayed batch could open a transaction
// that never ends.
func (e *Engine) enlist(req protocol.Request, p *partition, name string, producer int64, epoch int16, add bool) protocol.Code {
	if known := p.producers.Lookup(producer); known != nil && known.TxnFirst >= 0 && known.Epoch == epoch {
		return protocol.None
	}
	if verify, _ := e.settings.At(p.actingLeader(), config.TxnVerification); !add && verify == 0 {
		return protocol.None
	}
	x := e.txnNamed(name)
	if e.hasPendingWrite(x) && x.state == TxnOngoing && x.checkProducer(producer, epoch) == protocol.None {
		return notYet // wait, because an earlier added partition is not replicated yet
	}
	code, tp := e.reachTxnCoordinator(req.Broker, name), p.name()
	switch {
	case code != protocol.None:
	case add:
		code = e.addPartitions(req.From, name, producer, epoch, []protocol.TopicPartition{tp}, true)
	default:
		if code = x.checkProducer(producer, epoch); code == protocol.None && !x.has(tp) {
			code = protocol.TransactionAbortable
		}
	}
	switch {
	case code == protocol.ProducerFenced:
		return protocol.InvalidProducerEpoch // clients expect this code from Produce
	case code == protocol.None && e.hasPendingWrite(x):
		return notYet
	}
	return code
}

// newestProduceVersion is the version that applies when Produce.Version is 0.
const newestProduceVersion = 12

// enlistProduce makes sure that the partition of a Produce request is part of the transaction (see enlist). It
// converts an error to a code that is valid for the request's version.
func (e *Engine) enlistProduce(req protocol.Request, p *partition, c *protocol.Produce, h *batch.Header) protocol.Code {
	if c.TransactionalID == "" {
		return protocol.TransactionalIDAuthorizationFailed
	}
	version := c.Version
	if version == 0 {
		version = newestProduceVersion
	}
	switch code := e.enlist(req, p, c.TransactionalID, h.ProducerID, h.ProducerEpoch, version >= newestProduceVersion); {
	case code == protocol.TransactionAbortable && version < newestProduceVersion-1:
		return protocol.InvalidTxnState
	case code == protocol.ConcurrentTransactions && version < newestProduceVersion,
		code == protocol.NotCoordinator, code == protocol.CoordinatorNotAvailable, code == protocol.NetworkException:
		return protocol.NotEnoughReplicas // the client retries this error without looking for a new leader
	default:
		return code
	}
}
