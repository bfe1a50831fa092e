package client

import (
	"errors"

	"partita/engine/protocol"
)

// TxnState is where an idempotent or transactional producer is, as Java's
// TransactionManager names it.
type TxnState uint8

// The states. An idempotent producer knows the first three and FatalError only.
const (
	Uninitialized TxnState = iota
	Initializing
	Ready
	InTransaction
	Committing
	Aborting
	AbortableError // Abort is all that may be done
	FatalError     // Close is all that may be done
)

var txnStates = [...]string{"UNINITIALIZED", "INITIALIZING", "READY", "IN_TRANSACTION",
	"COMMITTING_TRANSACTION", "ABORTING_TRANSACTION", "ABORTABLE_ERROR", "FATAL_ERROR"}

// String is Java's name for the state.
func (s TxnState) String() string { return txnStates[s] }

// transactions is the part of a producer that talks to the transaction coordinator. A
// transaction is as in Kafka 4 (KIP-890): batches and offsets enlist themselves, and
// each end raises the epoch.
type transactions struct {
	idempotent bool
	state      TxnState
	id         int64 // producer id; -1 none
	epoch      int16
	fault      protocol.Code
	bump       bool // an idempotent producer must raise its epoch
	refused    bool // InitProducerId was not allowed, and is sent again only when records wait
	started    bool // something was sent in this transaction
	offsets    []groupOffsets

	coordinator int32 // of the transactional id; -1 not known
	groupAt     int32 // the coordinator of the group whose offsets are to be stored
	txnToken    protocol.Token
	txnKind     callKind
	txnBroker   int32
	txnDeadline protocol.Time
	txnNotUntil protocol.Time
	txnFailures int
}

// GroupMetadata is who consumes, for Producer.SendOffsets: Consumer.GroupMetadata.
type GroupMetadata struct {
	Group, Member, Instance string
	Generation              int32
}

type groupOffsets struct {
	group   GroupMetadata
	offsets []protocol.CommitOffset
}

func (p *Producer) start() {
	p.idempotent = p.cfg.Idempotent()
	p.id, p.epoch, p.coordinator, p.groupAt = -1, -1, -1, -1
}

// maySend reports whether Send is allowed in this state.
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

// move changes the state at the application's call.
func (p *Producer) move(to TxnState, from ...TxnState) error {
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

// InitTransactions gets the producer its id and epoch, and fences whoever used the
// transactional id before. It is done when the state is Ready: FactProducerID.
func (p *Producer) InitTransactions(now protocol.Time) error {
	return p.call(now, p.move(Initializing, Uninitialized))
}

// Begin starts a transaction. The cluster hears of it with the first batch.
func (p *Producer) Begin(now protocol.Time) error {
	err := p.move(InTransaction, Ready)
	if err == nil {
		p.started = false
		p.txnFact(now, FactTxnBegun)
	}
	return err
}

// Commit sends what is queued and commits the transaction: FactTxnCommitted, or
// FactTxnError and the transaction is to be aborted.
func (p *Producer) Commit(now protocol.Time) error {
	return p.call(now, p.move(Committing, InTransaction))
}

// Abort drops what was not sent and aborts the transaction: FactTxnAborted.
func (p *Producer) Abort(now protocol.Time) error {
	err := p.move(Aborting, InTransaction, AbortableError)
	if err == nil {
		p.fault, p.offsets = protocol.None, nil
		p.dropUnsent(now, protocol.OperationNotAttempted)
	}
	return p.call(now, err)
}

// SendOffsets stores a consumer's offsets as part of the transaction.
func (p *Producer) SendOffsets(now protocol.Time, group GroupMetadata, offsets []protocol.CommitOffset) error {
	err := p.move(InTransaction, InTransaction)
	if err == nil && len(offsets) > 0 {
		p.started = true
		p.offsets = append(p.offsets, groupOffsets{group, offsets})
	}
	return p.call(now, err)
}

func (p *Producer) call(now protocol.Time, err error) error {
	if err == nil {
		p.Tick(now)
	}
	return err
}

func (p *Producer) txnFact(now protocol.Time, kind FactKind) {
	p.facts = append(p.facts, Fact{At: now, Kind: kind, Code: p.fault, Offset: protocol.Offset(p.id), Epoch: int32(p.epoch)})
}

// abortable is an error after which the transaction has to be aborted.
func (p *Producer) abortable(now protocol.Time, code protocol.Code) {
	if p.state == InTransaction || p.state == Committing {
		p.state, p.fault, p.offsets = AbortableError, code, nil
		p.txnFact(now, FactTxnError)
		p.dropUnsent(now, code)
	}
}

// fatal is an error after which the producer can only be closed.
func (p *Producer) fatal(now protocol.Time, code protocol.Code) {
	if p.state == FatalError {
		return
	}
	p.state, p.fault, p.offsets, p.txnToken = FatalError, code, nil, 0
	p.txnFact(now, FactFatal)
	p.dropUnsent(now, code)
}

// dropUnsent gives up the batches that were never sent; after a fatal error all that
// are not under way.
func (p *Producer) dropUnsent(now protocol.Time, code protocol.Code) {
	for _, t := range p.topics {
		p.dropEarly(t, len(t.early), now, code)
		for _, i := range t.busy {
			part := &t.parts[i]
			kept := part.queue[:0]
			for _, b := range part.queue {
				if b.sequenced && p.state != FatalError {
					kept = append(kept, b)
					continue
				}
				p.view.Queued -= b.records
				p.failed(b, now, code)
			}
			clear(part.queue[len(kept):])
			part.queue = kept
		}
	}
}

// wants is what has to be asked next, and of whom: a broker, 0 for any.
func (p *Producer) wants() (kind callKind, broker int32) {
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

// transactAt is when transact has something to do.
func (p *Producer) transactAt() (protocol.Time, bool) {
	if p.txnToken != 0 {
		return p.txnDeadline, true
	}
	kind, broker := p.wants()
	return max(p.txnNotUntil, p.usableAt(broker)), kind != callNone
}

// transact sends the next request to a coordinator. There is one at a time.
func (p *Producer) transact(now protocol.Time) {
	if !p.idempotent {
		return
	}
	p.resolve(now)
	if p.txnToken != 0 && now >= p.txnDeadline {
		p.txnAnswered(now, &protocol.Reply{Token: p.txnToken, Code: protocol.NetworkException})
	}
	kind, broker := p.wants()
	if kind == callNone || p.txnToken != 0 {
		return
	}
	if kind == callEndTxn && !p.started {
		p.ended(now) // nothing was sent: the cluster has never heard of it
		return
	}
	if at, _ := p.transactAt(); at > now {
		return
	}
	p.token++
	p.txnToken, p.txnKind, p.txnBroker, p.txnDeadline = p.token, kind, broker, requestEnds(now, p.cfg.RequestTimeoutMs)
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

// txnAnswered takes the answer of a coordinator, by the rules of Java's handlers.
func (p *Producer) txnAnswered(now protocol.Time, r *protocol.Reply) {
	p.txnToken = 0
	code := r.Code
	if body, ok := r.Body.(*protocol.OffsetCommitReply); ok && code == protocol.None {
		for _, c := range body.Codes {
			if c != protocol.None && (code == protocol.None || !reactionTo(callTxnOffsets, c).again()) {
				code = c
			}
		}
	}
	if code == protocol.NetworkException {
		p.broken(p.txnBroker, now)
	} else {
		p.works(p.txnBroker, now, r)
	}
	switch reaction := reactionTo(p.txnKind, code); {
	case code == protocol.None:
		p.txnFailures, p.txnNotUntil = 0, 0
		p.txnDone(now, r)
	case reaction.again():
		p.txnAgain(now, reaction == findsCoordinator || code == protocol.NetworkException)
	case reaction == abortsTxn && p.cfg.TransactionalID == "": // Only the waiting records fail (KAFKA-13668).
		p.state, p.refused = Uninitialized, true
		p.dropUnsent(now, code)
		p.txnAgain(now, false)
	case reaction == abortsTxn && (p.state == InTransaction || p.state == Committing):
		p.abortable(now, code)
	case reaction == abortsTxn && p.txnKind != callEndTxn && p.state != Initializing: // The transaction has failed already.
		p.txnAgain(now, false)
	case code == protocol.InvalidProducerEpoch:
		p.fatal(now, protocol.ProducerFenced)
	default:
		p.fatal(now, code)
	}
}

// txnAgain asks again later. With moved it looks for the coordinator first.
func (p *Producer) txnAgain(now protocol.Time, moved bool) {
	if moved {
		if p.txnKind == callTxnOffsets {
			p.groupAt = -1
		} else {
			p.coordinator = -1
		}
	}
	p.txnNotUntil = now.Plus(p.backoff(p.cfg.RetryBackoffMs, retryMaxMs, &p.txnFailures))
}

func (p *Producer) txnDone(now protocol.Time, r *protocol.Reply) {
	switch body := r.Body.(type) {
	case *protocol.FindCoordinatorReply:
		if p.txnKind == callFindTxn {
			p.coordinator = body.Broker
		} else {
			p.groupAt = body.Broker
		}
	case *protocol.InitProducerIDReply:
		p.id, p.epoch, p.state = body.ProducerID, body.Epoch, Ready
		p.txnFact(now, FactProducerID)
	case *protocol.OffsetCommitReply:
		if len(p.offsets) == 0 {
			return // aborted meanwhile
		}
		for _, o := range p.offsets[0].offsets {
			p.facts = append(p.facts, Fact{At: now, Kind: FactTxnOffset, Topic: o.Topic, Partition: o.Partition, Offset: o.Offset, Epoch: int32(p.epoch)})
		}
		p.offsets = append(p.offsets[:0:0], p.offsets[1:]...)
		p.groupAt = -1
	case *protocol.EndTxnReply:
		p.ended(now)
		p.id, p.epoch = body.ProducerID, body.Epoch
	}
}

// ended is the end of a transaction.
func (p *Producer) ended(now protocol.Time) {
	kind := FactTxnCommitted
	if p.state == Aborting {
		kind = FactTxnAborted
	}
	p.txnFact(now, kind)
	p.state, p.started = Ready, false
}
