package cluster

import (
	"maps"

	"partita/engine/base/lists"
	"partita/engine/base/size"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// txns holds the state of the transaction coordinators, which they also write to TransactionsTopic. It also
// allocates producer ids. The producer state of a partition is stored with that partition.
type txns struct {
	byID     []*txn // the entry of an expired transactional id is nil
	byName   map[string]uint32
	topic    protocol.TopicID // id of TransactionsTopic; 0 until the topic is first needed
	delayed  []delayedTxnCommand
	expiring bool // a timer is set to expire transactional ids

	nextProducerID    int64 // the next unused producer id
	expiringProducers bool  // a timer is set to expire idle producers
	buffer            recordBuffer
	sizeCache         size.Cache // cached memory use of the entries in byID
}

// recordBuffer holds the reused buffers in which transaction records and markers are built.
type recordBuffer struct {
	b                 batch.Builder
	batch, key, value []byte
}

func newTxns(cfg *Config) txns {
	return txns{byName: map[string]uint32{}, nextProducerID: cfg.FirstProducerID}
}

func (t *txns) unshare() {
	t.byID = lists.CopyEach(t.byID, func(x *txn) *txn {
		if x == nil {
			return nil
		}
		one := *x
		one.partitions, one.markers, one.written = append(x.partitions[:0:0], x.partitions...), append(x.markers[:0:0], x.markers...), append(x.written[:0:0], x.written...)
		return &one
	})
	t.buffer = recordBuffer{}
	t.byName, t.delayed, t.sizeCache = maps.Clone(t.byName), append(t.delayed[:0:0], t.delayed...), size.Cache{}
}

// txnBytes returns the memory use of the transactional id at that index, or 0 if it has expired. The partition
// list counts three times, to cover the lists that the transaction needs while it ends.
func (t *txns) txnBytes(id int) int64 {
	if x := t.byID[id]; x != nil {
		return size.Txn + int64(len(x.name)) + 3*size.List(x.partitions)
	}
	return 0
}

func (t *txns) memoryBytes() int64 {
	bytes := size.List(t.byID) + t.sizeCache.Sum(len(t.byID), t.txnBytes)
	for i := range t.delayed {
		bytes += kernel.SizeOf(t.delayed[i].cmd)
	}
	return bytes
}

// TxnState is the state of a transactional id. The values are the same as in Kafka.
type TxnState uint8

// The states of a transactional id, named as in Kafka.
const (
	TxnEmpty             TxnState = iota // no transaction has started since InitProducerID
	TxnOngoing                           // a transaction is open, and partitions can be added to it
	TxnPrepareCommit                     // the commit is decided, and markers are being written
	TxnPrepareAbort                      // the abort is decided, and markers are being written
	TxnCompleteCommit                    // all commit markers are written
	TxnCompleteAbort                     // all abort markers are written
	TxnDead                              // the id was unused for transactional.id.expiration.ms
	TxnPrepareEpochFence                 // the coordinator fences the producer and aborts its transaction
	txnStates
)

var txnStateNames = [txnStates]string{"Empty", "Ongoing", "PrepareCommit", "PrepareAbort",
	"CompleteCommit", "CompleteAbort", "Dead", "PrepareEpochFence"}

// String returns Kafka's name for the state.
func (s TxnState) String() string { return txnStateNames[s] }

const (
	idleTxnStates = 1<<TxnEmpty | 1<<TxnCompleteCommit | 1<<TxnCompleteAbort
	preparing     = 1<<TxnPrepareCommit | 1<<TxnPrepareAbort
)

// txnBefore holds, for each state, the bit set of its valid previous states
// (TransactionMetadata.validPreviousStates).
var txnBefore = [txnStates]uint8{
	TxnEmpty:             idleTxnStates,
	TxnOngoing:           idleTxnStates | 1<<TxnOngoing,
	TxnPrepareCommit:     1 << TxnOngoing,
	TxnPrepareAbort:      1<<TxnOngoing | 1<<TxnPrepareEpochFence,
	TxnCompleteCommit:    1 << TxnPrepareCommit,
	TxnCompleteAbort:     1 << TxnPrepareAbort,
	TxnDead:              idleTxnStates,
	TxnPrepareEpochFence: 1 << TxnOngoing,
}

// in reports whether s is in a set of states. The set has one bit for each state.
func (s TxnState) in(set uint8) bool { return set>>s&1 != 0 }

// mayFollow reports whether the transition from the given state to s is valid. The parameter bumps is true if each
// transaction bumps the epoch (KIP-890). A producer can then also abort a transaction that has no partitions.
func (s TxnState) mayFollow(before TxnState, bumps bool) bool {
	return before.in(txnBefore[s]) || bumps && s == TxnPrepareAbort && before.in(idleTxnStates)
}

// lastEpoch is the highest epoch that a producer can get. The next value is reserved for fencing. A producer that
// has used all epochs gets a new producer id.
const lastEpoch = 1<<15 - 2

// txnAbortRetryMs is the interval between attempts to abort a timed-out transaction. The coordinator retries while
// its log has too few in-sync replicas (transaction.abort.timed.out.transaction.cleanup.interval.ms).
const txnAbortRetryMs = 10_000

// txn is the state of one transactional id (Kafka's TransactionMetadata).
type txn struct {
	id    uint32 // index in txns.byID
	name  string
	log   protocol.Partition // partition of TransactionsTopic; its leader is the coordinator
	state TxnState
	bumps bool // each transaction ends with an epoch bump (transaction.version 2)

	producer  int64
	previous  int64 // the producer id before the last state change
	next      int64 // the producer id after this transaction if the epochs are exhausted; else -1
	epoch     int16 // producer epoch; -1 before the first InitProducerID
	before    int16 // the previous epoch, used to recognize a retry; -1 for none
	timeoutMs int32

	start      protocol.Time // start time of the transaction; -1 for none
	updated    protocol.Time
	serial     uint64                    // a timer for this id is valid only if it carries this number
	partitions []protocol.TopicPartition // sorted by topic and partition
	stored     protocol.Offset           // end offset of this id's last record in TransactionsTopic
	markers    []protocol.TopicPartition // partitions that still need a marker
	written    []writtenMarker           // markers that may not be replicated yet
	told       bool                      // the decision is replicated, and its event was emitted
	requested  uint16                    // bit set of the brokers with a marker request in flight
	retryAt    protocol.Time             // when the retry timer for the markers fires
}

// transactionsTopic returns __transaction_state, and creates it on first use.
func (e *Engine) transactionsTopic() *topic {
	if e.txns.topic == 0 {
		e.txns.topic = e.makeInternalTopic(transactionsKind).id
	}
	return e.topicAt(e.txns.topic)
}

func (e *Engine) txnNamed(name string) *txn {
	if i, ok := e.txns.byName[name]; ok {
		return e.txns.byID[i]
	}
	return nil
}

func (e *Engine) makeTxn(name string) *txn {
	t := e.transactionsTopic()
	x := &txn{id: uint32(len(e.txns.byID)), name: name, log: protocol.Partition(protocol.CoordinatorPartition(name, int32(len(t.partitions)))),
		producer: -1, previous: -1, next: -1, epoch: -1, before: -1, start: -1, updated: e.k.Wall()}
	e.txns.byID = append(e.txns.byID, x)
	e.txns.byName[name] = x.id
	e.watchTxns()
	return x
}

// txnLog returns the partition of TransactionsTopic that stores the state of x.
func (e *Engine) txnLog(x *txn) *partition { return e.topicAt(e.txns.topic).partitions[x.log] }

// hasPendingWrite reports whether the last record of a transactional id is not replicated yet. Until it is, the
// coordinator makes no further state change (Kafka's pendingState).
func (e *Engine) hasPendingWrite(x *txn) bool {
	return x != nil && e.txnLog(x).highWatermark() < x.stored
}

// resetTxnTimer sets a timer for a transactional id, and makes all of its earlier timers stale.
func (e *Engine) resetTxnTimer(x *txn, kind kernel.TimerKind, at protocol.Time) {
	x.serial++
	e.k.Timers.Set(kernel.Timer{At: at, Kind: kind, Owner: x.id, Epoch: x.serial})
}

// watchTxns sets the timer that expires unused transactional ids, unless it is already set.
func (e *Engine) watchTxns() {
	if !e.txns.expiring {
		e.txns.expiring = true
		e.k.Timers.Set(kernel.Timer{At: e.k.Now.Plus(protocol.Time(e.settings.Value[config.TxnCheckMs])), Kind: timerTxnExpiry})
	}
}

func (e *Engine) dropTxn(x *txn) {
	delete(e.txns.byName, x.name)
	e.txns.byID[x.id] = nil
	e.txns.sizeCache.Touch(x.id)
}

// add adds partitions to the transaction's sorted list, and returns the partitions that were new.
func (x *txn) add(tps []protocol.TopicPartition) (added []protocol.TopicPartition) {
	for _, tp := range tps {
		if i, ok := x.find(tp); !ok {
			x.partitions = append(x.partitions, tp)
			copy(x.partitions[i+1:], x.partitions[i:])
			x.partitions[i] = tp
			added = append(added, tp)
		}
	}
	return added
}

func (x *txn) find(tp protocol.TopicPartition) (int, bool) {
	for i, p := range x.partitions {
		if p.Topic > tp.Topic || p.Topic == tp.Topic && p.Partition >= tp.Partition {
			return i, p == tp
		}
	}
	return len(x.partitions), false
}

// settleTxns completes a partition's transactions whose markers are replicated. It emits an event if the last
// stable offset advances. It is called after a marker is written and after the high watermark moves. The
// parameters stable and hw are the previous last stable offset and the previous high watermark.
func (e *Engine) settleTxns(p *partition, stable, hw protocol.Offset) {
	p.producers.Settle(p.highWatermark(), p.Start)
	if moved := p.lastStable(); stable < hw && moved > stable {
		e.k.Emit(protocol.Event{Kind: protocol.KindLastStableMoved, Topic: p.topic.id, Partition: p.index, Offset: stable, End: moved})
	}
}
