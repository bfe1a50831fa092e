package client

import (
	"errors"

	"partita/engine/kafka/protocol"
)

// TxnState is the state of an idempotent or transactional producer. The states are named as in Java's
// TransactionManager.
type TxnState uint8

// The values of TxnState. A producer that is only idempotent uses just the first three and FatalError.
const (
	Uninitialized TxnState = iota
	Initializing
	Ready
	InTransaction
	Committing
	Aborting
	AbortableError // only Abort is allowed
	FatalError     // only Close is allowed
)

var txnStates = [...]string{"UNINITIALIZED", "INITIALIZING", "READY", "IN_TRANSACTION",
	"COMMITTING_TRANSACTION", "ABORTING_TRANSACTION", "ABORTABLE_ERROR", "FATAL_ERROR"}

// String returns Java's name for the state.
func (s TxnState) String() string { return txnStates[s] }

// transactions holds the producer's state for talking to the transaction coordinator. Transactions work as in
// Kafka 4 (KIP-890): partitions and offsets are added implicitly, and every commit or abort bumps the epoch.
type transactions struct {
	idempotent bool
	state      TxnState
	id         int64 // producer id, or -1
	epoch      int16
	fault      protocol.Code
	bump       bool // the idempotent producer must bump its epoch
	refused    bool // InitProducerId was denied; resend it only when records are waiting
	started    bool // records or offsets were sent in this transaction
	offsets    []groupOffsets

	coordinator int32 // broker id of the transaction coordinator; -1 if unknown
	groupAt     int32 // coordinator of the group whose offsets are sent next; -1 if unknown
	txnToken    protocol.Token
	txnKind     callKind
	txnBroker   int32
	txnDeadline protocol.Time
	txnNotUntil protocol.Time
	txnFailures int
}

// GroupMetadata identifies a group member for Producer.SendOffsets. Consumer.GroupMetadata returns it.
type GroupMetadata struct {
	Group, Member, Instance string
	Generation              int32
}

type groupOffsets struct {
	group   GroupMetadata
	offsets []protocol.CommitOffset
}

func (p *Producer) initTxnState() {
	p.idempotent = p.cfg.Idempotent()
	p.id, p.epoch, p.coordinator, p.groupAt = -1, -1, -1, -1
}

// maySend reports whether Send is allowed in the producer's current state.
func (p *Producer) maySend() bool {
	return p.state != FatalError && (p.cfg.TransactionalID == "" || p.state == InTransaction)
}

func (p *Producer) refuseSend(topic string, partition int32) error {
	switch {
	case p.state >= AbortableError:
		return errInError
	case p.id < 0:
		return errors.New("Cannot add partition " + topic + " to transaction before completing a call to initTransactions")
	}
	return errors.New("Cannot add partition " + topic + " to transaction while in state  " + p.state.String())
}

var (
	errInError         = errors.New("Cannot execute transactional method because we are in an error state")
	errNoTransactional = errors.New("Cannot use transactional methods without enabling transactions by setting the transactional.id configuration property")
)

// transitionTo changes the transaction state when the application calls a transaction method. The parameter from
// lists the allowed current states. In any other state, transitionTo returns the same error as the Java client.
func (p *Producer) transitionTo(to TxnState, from ...TxnState) error {
	switch {
	case p.cfg.TransactionalID == "":
		return errNoTransactional
	case p.state == FatalError || p.state == AbortableError && to != Aborting:
		return errInError
	}
	for _, f := range from {
		if p.state == f {
			p.state = to
			return nil
		}
	}
	return errors.New("TransactionalId " + p.cfg.TransactionalID + ": Invalid transition attempted from state " +
		p.state.String() + " to state " + to.String())
}

// InitTransactions requests a producer id and epoch, and fences earlier producers with the same transactional id.
// On success the state becomes Ready and the producer reports FactProducerID.
func (p *Producer) InitTransactions(now protocol.Time) error {
	return p.tickUnlessError(now, p.transitionTo(Initializing, Uninitialized))
}

// Begin starts a transaction. It sends no request: the transaction starts in the cluster with the first batch.
func (p *Producer) Begin(now protocol.Time) error {
	err := p.transitionTo(InTransaction, Ready)
	if err == nil {
		p.started = false
		p.addTxnFact(now, FactTxnBegun)
	}
	return err
}

// Commit sends the queued records and commits the transaction. The result is FactTxnCommitted or FactTxnError.
// After FactTxnError the application must abort the transaction.
func (p *Producer) Commit(now protocol.Time) error {
	return p.tickUnlessError(now, p.transitionTo(Committing, InTransaction))
}

// Abort drops the unsent records and aborts the transaction. The producer reports FactTxnAborted when it is done.
func (p *Producer) Abort(now protocol.Time) error {
	err := p.transitionTo(Aborting, InTransaction, AbortableError)
	if err == nil {
		p.fault, p.offsets = protocol.None, nil
		p.dropUnsent(now, protocol.OperationNotAttempted)
	}
	return p.tickUnlessError(now, err)
}

// SendOffsets stores a consumer's offsets as part of the transaction.
func (p *Producer) SendOffsets(now protocol.Time, group GroupMetadata, offsets []protocol.CommitOffset) error {
	err := p.transitionTo(InTransaction, InTransaction)
	if err == nil && len(offsets) > 0 {
		p.started = true
		p.offsets = append(p.offsets, groupOffsets{group, offsets})
	}
	return p.tickUnlessError(now, err)
}

func (p *Producer) tickUnlessError(now protocol.Time, err error) error {
	if err == nil {
		p.Tick(now)
	}
	return err
}

func (p *Producer) addTxnFact(now protocol.Time, kind FactKind) {
	p.facts = append(p.facts, Fact{At: now, Kind: kind, Code: p.fault, Offset: protocol.Offset(p.id), Epoch: int32(p.epoch)})
}

// setAbortableError handles an error after which the application must abort the transaction.
func (p *Producer) setAbortableError(now protocol.Time, code protocol.Code) {
	if p.state == InTransaction || p.state == Committing {
		p.state, p.fault, p.offsets = AbortableError, code, nil
		p.addTxnFact(now, FactTxnError)
		p.dropUnsent(now, code)
	}
}

// setFatalError handles an error after which the producer can only be closed.
func (p *Producer) setFatalError(now protocol.Time, code protocol.Code) {
	if p.state == FatalError {
		return
	}
	p.state, p.fault, p.offsets, p.txnToken = FatalError, code, nil, 0
	p.addTxnFact(now, FactFatal)
	p.dropUnsent(now, code)
}

// dropUnsent fails the batches that were never sent. After a fatal error it also fails the batches that wait for a
// retry.
func (p *Producer) dropUnsent(now protocol.Time, code protocol.Code) {
	for _, t := range p.topics {
		p.failEarlyRecords(t, len(t.early), now, code)
		for _, i := range t.busy {
			part := &t.parts[i]
			kept := part.queue[:0]
			for _, b := range part.queue {
				if b.sequenced && p.state != FatalError {
					kept = append(kept, b)
					continue
				}
				p.view.Queued -= b.records
				p.failBatch(b, now, code)
			}
			clear(part.queue[len(kept):])
			part.queue = kept
		}
	}
}

// nextTxnRequest returns the kind of the next coordinator request and the broker to send it to. Broker 0 means any
// broker.
func (p *Producer) nextTxnRequest() (kind callKind, broker int32) {
	switch {
	case !p.idempotent || p.state == FatalError:
		return callNone, 0
	case p.cfg.TransactionalID == "":
		if p.id < 0 && (!p.refused || p.view.Queued > 0) {
			kind = callInitProducer
		}
		return kind, 0
	case p.state == Initializing:
		kind = callInitProducer
	case len(p.offsets) > 0 && p.state != AbortableError:
		if p.groupAt < 0 {
			return callFindGroup, 0
		}
		return callTxnOffsets, p.groupAt
	case (p.state == Committing || p.state == Aborting) && p.view.Queued == 0 && p.view.InFlight == 0:
		kind = callEndTxn
	default:
		return callNone, 0
	}
	if p.coordinator < 0 {
		return callFindTxn, 0
	}
	return kind, p.coordinator
}

// txnRequestDue returns the time when sendTxnRequest next has work to do, or false if it has none.
func (p *Producer) txnRequestDue() (protocol.Time, bool) {
	if p.txnToken != 0 {
		return p.txnDeadline, true
	}
	kind, broker := p.nextTxnRequest()
	return max(p.txnNotUntil, p.usableAt(broker)), kind != callNone
}

// sendTxnRequest sends the next request to a coordinator. At most one such request is in flight.
func (p *Producer) sendTxnRequest(now protocol.Time) {
	if !p.idempotent {
		return
	}
	p.resolveSequences(now)
	if p.txnToken != 0 && now >= p.txnDeadline {
		p.handleTxnReply(now, &protocol.Reply{Token: p.txnToken, Code: protocol.NetworkException})
	}
	kind, broker := p.nextTxnRequest()
	if kind == callNone || p.txnToken != 0 {
		return
	}
	if kind == callEndTxn && !p.started {
		p.finishTxn(now) // the transaction is empty, so no EndTxn is needed
		return
	}
	if at, _ := p.txnRequestDue(); at > now {
		return
	}
	p.token++
	p.txnToken, p.txnKind, p.txnBroker, p.txnDeadline = p.token, kind, broker, requestDeadline(now, p.cfg.RequestTimeoutMs)
	p.requests = append(p.requests, Request{Token: p.token, Broker: broker, Command: p.txnCommand(kind)})
}

func (p *Producer) txnCommand(kind callKind) protocol.Command {
	name := p.cfg.TransactionalID
	switch kind {
	case callInitProducer:
		if name == "" {
			p.state = Initializing
		}
		return &protocol.InitProducerID{TransactionalID: name, Transactional: name != "", TimeoutMs: int32(p.cfg.TransactionTimeoutMs),
			ProducerID: -1, Epoch: -1}
	case callFindTxn:
		return &protocol.FindCoordinator{Key: name, Transactional: true}
	case callFindGroup:
		return &protocol.FindCoordinator{Key: p.offsets[0].group.Group}
	case callTxnOffsets:
		o := &p.offsets[0]
		return &protocol.TxnOffsetCommit{TransactionalID: name, Group: o.group.Group, ProducerID: p.id, Epoch: p.epoch,
			Member: o.group.Member, Instance: o.group.Instance, Generation: o.group.Generation, Offsets: o.offsets}
	}
	return &protocol.EndTxn{TransactionalID: name, ProducerID: p.id, Epoch: p.epoch, Commit: p.state == Committing}
}

// handleTxnReply handles a coordinator's reply by the rules of Java's response handlers.
func (p *Producer) handleTxnReply(now protocol.Time, r *protocol.Reply) {
	p.txnToken = 0
	code := r.Code
	if body, ok := r.Body.(*protocol.OffsetCommitReply); ok && code == protocol.None {
		for _, c := range body.Codes {
			if c != protocol.None && (code == protocol.None || !reactionTo(callTxnOffsets, c).isRetry()) {
				code = c
			}
		}
	}
	if code == protocol.NetworkException {
		p.markBroken(p.txnBroker, now)
	} else {
		p.markWorking(p.txnBroker, now, r)
	}
	switch reaction := reactionTo(p.txnKind, code); {
	case code == protocol.None:
		p.txnFailures, p.txnNotUntil = 0, 0
		p.applyTxnReply(now, r)
	case reaction.isRetry():
		p.scheduleTxnRetry(now, reaction == findsCoordinator || code == protocol.NetworkException)
	case reaction == abortsTxn && p.cfg.TransactionalID == "": // Only the waiting records fail (KAFKA-13668).
		p.state, p.refused = Uninitialized, true
		p.dropUnsent(now, code)
		p.scheduleTxnRetry(now, false)
	case reaction == abortsTxn && (p.state == InTransaction || p.state == Committing):
		p.setAbortableError(now, code)
	case reaction == abortsTxn && p.txnKind != callEndTxn && p.state != Initializing: // The transaction has failed already.
		p.scheduleTxnRetry(now, false)
	case code == protocol.InvalidProducerEpoch:
		p.setFatalError(now, protocol.ProducerFenced)
	default:
		p.setFatalError(now, code)
	}
}

// scheduleTxnRetry retries the request after a backoff. If moved is true, the producer first looks up the
// coordinator again.
func (p *Producer) scheduleTxnRetry(now protocol.Time, moved bool) {
	if moved {
		if p.txnKind == callTxnOffsets {
			p.groupAt = -1
		} else {
			p.coordinator = -1
		}
	}
	p.txnNotUntil = now.Plus(p.backoff(p.cfg.RetryBackoffMs, retryMaxMs, &p.txnFailures))
}

func (p *Producer) applyTxnReply(now protocol.Time, r *protocol.Reply) {
	switch body := r.Body.(type) {
	case *protocol.FindCoordinatorReply:
		if p.txnKind == callFindTxn {
			p.coordinator = body.Broker
		} else {
			p.groupAt = body.Broker
		}
	case *protocol.InitProducerIDReply:
		p.id, p.epoch, p.state = body.ProducerID, body.Epoch, Ready
		p.addTxnFact(now, FactProducerID)
	case *protocol.OffsetCommitReply:
		if len(p.offsets) == 0 {
			return // the transaction was aborted while the request was in flight
		}
		for _, o := range p.offsets[0].offsets {
			p.facts = append(p.facts, Fact{At: now, Kind: FactTxnOffset, Topic: o.Topic, Partition: o.Partition, Offset: o.Offset, Epoch: int32(p.epoch)})
		}
		p.offsets = append(p.offsets[:0:0], p.offsets[1:]...)
		p.groupAt = -1
	case *protocol.EndTxnReply:
		p.finishTxn(now)
		p.id, p.epoch = body.ProducerID, body.Epoch
	}
}

// finishTxn reports that the transaction was committed or aborted, and returns to the state Ready.
func (p *Producer) finishTxn(now protocol.Time) {
	kind := FactTxnCommitted
	if p.state == Aborting {
		kind = FactTxnAborted
	}
	p.addTxnFact(now, kind)
	p.state, p.started = Ready, false
}
