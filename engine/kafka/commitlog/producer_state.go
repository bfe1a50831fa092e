package commitlog

import "partita/engine/kafka/batch"

const (
	// rememberedBatches is how many recent batches a partition remembers per producer to detect duplicates
	// (ProducerStateEntry). It is also the limit of max.in.flight.requests.per.connection with idempotence.
	rememberedBatches = 5

	// noSequence is the last sequence of a producer that wrote nothing in its epoch.
	noSequence = -1
)

// Producers holds a partition's state of idempotent producers and transactions, like Kafka's ProducerStateManager.
// A new leader can rebuild it from the log alone. The zero value is empty.
type Producers struct {
	List    []Producer   // the producers, sorted by id
	Open    []OpenTxn    // open transactions, sorted by first offset
	decided []OpenTxn    // ended transactions whose marker is not yet below the high watermark
	Aborted []IndexedTxn // the aborted index, sorted by marker offset
}

// Producer is the state of one producer id in one partition.
type Producer struct {
	ID               int64
	LastTime         int64  // largest timestamp of the last batch, used for expiry
	TxnFirst         Offset // first offset of the open transaction, or -1
	CoordinatorEpoch int32  // coordinator epoch of the last marker, or -1
	Epoch            int16
	Count            int8 // number of used entries in the array batches (oldest first)
	batches          [rememberedBatches]ProducerBatch
}

// ProducerBatch describes a recent batch of a producer, for detecting duplicates.
type ProducerBatch struct {
	first, last int32 // sequence numbers
	Base        Offset
	At          int64 // log append time, or -1
}

// OpenTxn is a transaction with records in the partition. Marker is the offset of its end marker, and is valid
// only after the transaction has ended.
type OpenTxn struct {
	Producer      int64
	First, Marker Offset
}

// AbortedTxn is an aborted transaction. A read_committed consumer skips the records of ProducerID from offset
// First to the abort marker.
type AbortedTxn struct {
	ProducerID int64
	First      Offset
}

// IndexedTxn is an entry of the aborted index. Stable is the last stable offset just after the marker was written.
// No record below Stable can be aborted later.
type IndexedTxn struct {
	Producer      int64
	First, Marker Offset
	Stable        Offset
}

// find returns the index of a producer id in List, or the index at which to insert it, and whether the id was
// found.
func (ps *Producers) find(id int64) (int, bool) {
	lo, hi := 0, len(ps.List)
	for lo < hi {
		mid := int(uint(lo+hi) / 2)
		if ps.List[mid].ID < id {
			lo = mid + 1
		} else {
			hi = mid
		}
	}
	return lo, lo < len(ps.List) && ps.List[lo].ID == id
}

// Lookup returns the state of a producer, or nil if the id is unknown.
func (ps *Producers) Lookup(id int64) *Producer {
	if i, ok := ps.find(id); ok {
		return &ps.List[i]
	}
	return nil
}

// LastSequence returns the sequence number of the producer's last record in its current epoch, or -1.
func (p *Producer) LastSequence() int32 {
	if p.Count == 0 {
		return noSequence
	}
	return p.batches[p.Count-1].last
}

// Admit checks whether a client's batch may be appended. If the batch duplicates one of the producer's last five
// batches, the result dup is the original. An unknown producer may start at any sequence number, because its state
// may have expired. For this reason Kafka no longer sends UNKNOWN_PRODUCER_ID.
func (ps *Producers) Admit(h *batch.Header) (dup *ProducerBatch, why Refusal) {
	p := ps.Lookup(h.ProducerID)
	if p == nil {
		return nil, 0
	}
	if p.Epoch == h.ProducerEpoch {
		last := h.LastSequence()
		for i := range p.batches[:p.Count] {
			if b := &p.batches[i]; b.first == h.BaseSequence && b.last == last {
				return b, 0
			}
		}
	}
	switch {
	case h.ProducerEpoch < p.Epoch:
		return nil, InvalidProducerEpoch
	case h.ProducerEpoch != p.Epoch && h.BaseSequence != 0,
		h.ProducerEpoch == p.Epoch && h.BaseSequence != batch.AddSequence(p.LastSequence(), 1):
		return nil, OutOfOrderSequenceNumber
	}
	return nil, p.checkTxn(h)
}

// checkTxn rejects a non-transactional batch while the producer has an open transaction.
func (p *Producer) checkTxn(h *batch.Header) Refusal {
	if p.TxnFirst >= 0 && !h.IsTransactional() {
		return InvalidTxnState
	}
	return 0
}

// CheckMarker checks whether a coordinator may write a marker. It rejects a stale producer epoch and a stale
// coordinator epoch.
func (ps *Producers) CheckMarker(id int64, epoch int16, coordinatorEpoch int32) Refusal {
	switch p := ps.Lookup(id); {
	case p == nil:
	case epoch < p.Epoch:
		return InvalidProducerEpoch
	case coordinatorEpoch < p.CoordinatorEpoch:
		return TransactionCoordinatorFenced
	}
	return 0
}

// Update records a batch that was appended at the offset base. The parameter "at" is the log append time, or -1.
// Update validates nothing, because the batch is already in the log.
func (ps *Producers) Update(h *batch.Header, stored []byte, base Offset, at int64) {
	i, ok := ps.find(h.ProducerID)
	if !ok {
		ps.List = append(ps.List, Producer{})
		copy(ps.List[i+1:], ps.List[i:])
		ps.List[i] = Producer{ID: h.ProducerID, Epoch: h.ProducerEpoch, TxnFirst: -1, CoordinatorEpoch: -1}
	}
	p := &ps.List[i]
	if p.Epoch != h.ProducerEpoch || h.BaseSequence == 0 && p.Count > 0 && batch.AddSequence(p.LastSequence(), 1) != 0 {
		// Forget the old batches. A sequence restarts within an epoch only if the producer's state had expired.
		p.Epoch, p.Count = h.ProducerEpoch, 0
	}
	if p.LastTime = h.MaxTimestamp; at >= 0 {
		p.LastTime = at
	}
	if h.IsControl() {
		ps.closeTxn(p, stored, base)
		return
	}
	if p.Count == rememberedBatches {
		copy(p.batches[:], p.batches[1:])
		p.Count--
	}
	p.batches[p.Count] = ProducerBatch{first: h.BaseSequence, last: h.LastSequence(), Base: base, At: at}
	p.Count++
	if h.IsTransactional() && p.TxnFirst < 0 {
		p.TxnFirst = base
		ps.Open = append(ps.Open, OpenTxn{Producer: p.ID, First: base})
	}
}

// closeTxn applies a marker to the producer's open transaction. If the transaction has no records in this
// partition, only the coordinator epoch is updated.
func (ps *Producers) closeTxn(p *Producer, stored []byte, at Offset) {
	m, ok := ReadMarker(stored)
	if !ok {
		return
	}
	p.CoordinatorEpoch = m.CoordinatorEpoch
	if p.TxnFirst < 0 {
		return
	}
	first := p.TxnFirst
	p.TxnFirst = -1
	kept := ps.Open[:0]
	for _, o := range ps.Open {
		if o.Producer != p.ID {
			kept = append(kept, o)
		}
	}
	ps.Open = kept
	ps.decided = append(ps.decided, OpenTxn{p.ID, first, at})
	if !m.Commit {
		stable := at + 1
		if len(ps.Open) > 0 {
			stable = ps.Open[0].First
		}
		ps.Aborted = append(ps.Aborted, IndexedTxn{p.ID, first, at, stable})
	}
}

// ReadMarker reads the end-of-transaction marker of a control batch.
func ReadMarker(stored []byte) (batch.EndTxn, bool) {
	var r batch.Record
	it := batch.Records(stored)
	if !it.Next(&r) {
		return batch.EndTxn{}, false // compaction may leave a control batch empty
	}
	m, err := batch.ParseEndTxn(&r)
	return m, err == nil
}

// Expire removes producers that have written nothing after the given time (producer.id.expiration.ms). It keeps
// producers with an open transaction. It reports whether any producer remains.
func (ps *Producers) Expire(before int64) bool {
	kept := ps.List[:0]
	for i := range ps.List {
		if p := &ps.List[i]; p.TxnFirst >= 0 || p.LastTime > before {
			kept = append(kept, *p)
		}
	}
	ps.List = kept
	return len(kept) > 0
}

// Copy returns a deep copy.
func (ps *Producers) Copy() Producers {
	return Producers{append(ps.List[:0:0], ps.List...), append(ps.Open[:0:0], ps.Open...), append(ps.decided[:0:0], ps.decided...), append(ps.Aborted[:0:0], ps.Aborted...)}
}
