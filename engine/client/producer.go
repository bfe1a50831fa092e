package client

import (
	"errors"

	"partita/engine/base/lists"
	"partita/engine/base/size"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// Producer models the Java producer. With idempotence, the default, the records of a partition are written once
// and in order. If the first batches to a new partition are reordered in transit, the late batches fail
// (KAFKA-15591).
//
// Without idempotence, a retried batch can be written twice. It can also be written after a later batch, unless
// max.in.flight.requests.per.connection is 1.
type Producer struct {
	// NotesEachChoice turns choiceMs off. The picture of records that were sent one by one must show the newest.
	NotesEachChoice bool

	cfg   ProducerConfig
	parts Partitioner
	clock
	connections
	transactions
	topics   []*producerTopic
	recent   *producerTopic // topic of the previous record, cached to save a lookup
	spare    []*producerBatch
	sent     []*producerBatch // batches in flight, oldest first
	rounds   []round          // the produce requests that contain the batches in flight
	serial   uint64           // counter for the serial numbers of produce requests
	requests []Request
	facts    []Fact
	token    protocol.Token
	asked    askedMetadata
	memory   int64 // bytes of records not yet acknowledged
	flushing bool
	closing  bool
	view     ProducerView
}

// ProducerView holds a producer's record counts and its transaction state.
type ProducerView struct {
	Queued   int64 // records accepted by Send and not yet sent
	InFlight int64 // records sent and waiting for a reply
	Acked    int64
	Failed   int64

	State      TxnState
	ProducerID int64 // -1 without idempotence, or before an id is assigned
	Epoch      int16
	Fault      protocol.Code // the error that caused the state AbortableError or FatalError

	Retry  Retry  // the last retried batch
	Choice Choice // the partition of a recent record
}

// Choice says to which partition a producer has given a record. Topic is 0 before the first record.
type Choice struct {
	At        protocol.Time
	Topic     protocol.TopicID
	Partition protocol.Partition
	Of        int32  // the partitions among which the partitioner chose; 0 if the application chose
	Key       string // at most maxChoiceKey bytes from the end of the key; empty without a key
}

// choiceMs is the least time for which a Choice stays, so that a viewer can follow a fast producer.
const choiceMs = 400

const maxChoiceKey = 40

// Retry describes a batch that failed with a retriable error. Code is None if the producer has retried no batch.
type Retry struct {
	protocol.TopicPartition
	At   protocol.Time
	Code protocol.Code
}

// producerTopic is the producer's state for one topic. Until the topic's metadata arrives, new records wait in the
// field early.
type producerTopic struct {
	name  string
	id    protocol.TopicID
	known bool
	fresh protocol.Time  // time when the topic's metadata last arrived
	used  protocol.Time  // time of the last Send
	count int32          // current number of partitions
	parts []producerPart // never shrinks, because batches in flight may refer to any index
	early []earlyRecord

	// busy lists the partitions that have batches or unresolved sequence numbers, in ascending order. Tick checks
	// only these partitions.
	busy []protocol.Partition
}

type producerPart struct {
	queue    []*producerBatch // batches to send, oldest first; the last batch may still be open
	inFlight int64
	lead     leader

	// State of an idempotent producer for this partition.
	id         int64 // the sequence numbers are valid for this producer id and the epoch below
	epoch      int16
	next       int32 // sequence number for the next new record
	acked      int32 // sequence number of the last acknowledged record; -1 if none
	batches    int64 // number of batches that were assigned a sequence number
	unresolved bool  // whether it is unknown if a failed batch was written
	expected   int32 // the sequence number after the unresolved batch
	rewrite    bool  // whether the sequence numbers must restart in the next epoch
}

type earlyRecord struct {
	batch.Entry
	partition int32
	accepted  protocol.Time
}

// producerBatch is one record batch, open or closed. Finished batches are reused through Producer.spare.
type producerBatch struct {
	topic    *producerTopic
	part     protocol.Partition
	build    batch.Builder
	bytes    []byte
	open     bool
	size     int // current size in bytes, while the batch is open
	records  int64
	memory   int64         // bytes of buffer.memory that the batch's records use
	created  protocol.Time // time when the batch's first record was accepted
	notUntil protocol.Time // earliest time of the next retry (retry.backoff.ms)
	deadline protocol.Time // deadline of the request in flight (request.timeout.ms)
	attempts int64
	token    protocol.Token
	broker   int32  // broker that the batch is in flight to
	round    uint64 // serial number of the request that contains the batch
	sealed   bool   // whether the batch is finished and encoded in the field bytes
	split    bool   // whether the batch came from splitting an oversized batch
	cmd      protocol.Produce

	sequenced bool // whether the batch has a sequence number, which retries reuse
	reset     bool // whether the sequence number was reassigned in a new epoch
	seq       int32
	nth       int64 // index among the partition's batches that have a sequence number
	id        int64
	epoch     int16
}

// round is one ProduceRequest, with batches of different partitions for one broker.
// max.in.flight.requests.per.connection limits these requests, not the batches.
type round struct {
	serial uint64
	broker int32
	left   int // number of batches that still wait for a reply
}

// askedMetadata is the state of the producer's Metadata request. At most one is in flight.
type askedMetadata struct {
	token    protocol.Token // 0 if no request is in flight
	deadline protocol.Time
	notUntil protocol.Time
	failures int
	cmd      protocol.Metadata
}

// Errors that Send returns.
var (
	ErrBufferFull     = errors.New("buffer.memory is used up: the producer is faster than the cluster")
	ErrRecordTooLarge = errors.New("the record is larger than max.request.size")
	ErrClosed         = errors.New("the producer is closed")
)

// NewProducer returns a producer whose partitioner uses the given random seed. An unknown partitioner.class is
// treated as "default", but ProducerConfig.Set already rejects unknown names.
func NewProducer(cfg ProducerConfig, seed uint64) *Producer {
	p, ok := PartitionerNamed(cfg.Partitioner, cfg.BatchSize, cfg.PartitionerIgnoreKeys, seed)
	if !ok {
		p, _ = PartitionerNamed("default", cfg.BatchSize, cfg.PartitionerIgnoreKeys, seed)
	}
	return NewProducerWith(cfg, p)
}

// NewProducerWith returns a producer with a custom partitioner.
func NewProducerWith(cfg ProducerConfig, p Partitioner) *Producer {
	made := &Producer{cfg: cfg, parts: p}
	made.chance.Seed(1, uint64(placeFNV1a([]byte(cfg.ClientID), maxInt32)))
	made.initTxnState()
	return made
}

// Send queues a copy of one record for a partition. With partition -1, the partitioner chooses. A nil key or value
// is null. The record is not sent before the next Tick.
func (p *Producer) Send(now protocol.Time, topic string, partition int32, key, value []byte, headers []batch.RecordHeader) error {
	return p.SendEntry(now, topic, partition, &batch.Entry{Timestamp: int64(p.Wall(now)), Key: key, Value: value, Headers: headers})
}

// SendEntry is like Send, but takes a record with its own timestamp. It does not retain e.
func (p *Producer) SendEntry(now protocol.Time, topic string, partition int32, e *batch.Entry) error {
	size := bufferBytes(e)
	switch {
	case p.closing:
		return ErrClosed
	case (p.state == FatalError || p.cfg.TransactionalID != "") && !p.maySend():
		return p.refuseSend(topic, partition)
	case size > p.cfg.MaxRequestSize:
		return ErrRecordTooLarge
	case p.memory+size > p.cfg.BufferMemory:
		return ErrBufferFull
	}
	t := p.recent
	if t == nil || t.name != topic {
		t = p.topic(topic)
		p.recent = t
	}
	t.used = now
	if !t.known || partition >= t.count { // Java's send() also waits for a partition that its metadata lacks
		p.memory += size
		p.view.Queued++
		kept := batch.Entry{Timestamp: e.Timestamp, Key: cloneBytes(e.Key), Value: cloneBytes(e.Value), Headers: cloneHeaders(e.Headers)}
		t.early = append(t.early, earlyRecord{kept, partition, now})
		return nil
	}
	p.memory += size
	p.view.Queued++
	p.add(t, now, partition, e)
	return nil
}

// bufferBytes returns how many bytes of buffer.memory a record uses until it is acknowledged or fails.
func bufferBytes(e *batch.Entry) int64 { return int64(len(e.Key) + len(e.Value) + 32) }

// cloneBytes returns a copy of b, preserving the difference between nil and empty.
func cloneBytes(b []byte) []byte {
	if b == nil {
		return nil
	}
	return append([]byte{}, b...)
}

func cloneHeaders(headers []batch.RecordHeader) []batch.RecordHeader {
	var kept []batch.RecordHeader
	for _, h := range headers {
		kept = append(kept, batch.RecordHeader{Key: cloneBytes(h.Key), Value: cloneBytes(h.Value)})
	}
	return kept
}

func (p *Producer) topic(name string) *producerTopic {
	for _, t := range p.topics {
		if t.name == name {
			return t
		}
	}
	t := &producerTopic{name: name}
	p.topics = append(p.topics, t)
	return t
}

// add appends a record to the open batch of its partition, or starts a new batch. Before a new batch starts, the
// partitioner may choose again, as in Java's RecordAccumulator.
func (p *Producer) add(t *producerTopic, now protocol.Time, partition int32, e *batch.Entry) {
	chosen := partition
	if chosen < 0 {
		chosen = p.parts.Partition(t.id, e.Key, t.count)
	}
	b, size := p.put(&t.parts[chosen], e)
	if b == nil && partition < 0 && p.parts.Wrote(t.id, protocol.Partition(chosen), 0, true, t.count) {
		chosen = p.parts.Partition(t.id, e.Key, t.count)
		b, size = p.put(&t.parts[chosen], e)
	}
	if b == nil {
		b = p.newBatch(t, protocol.Partition(chosen), now)
		t.parts[chosen].queue = append(t.parts[chosen].queue, b)
		if at, listed := lists.Search(len(t.busy), func(i int) int { return int(t.busy[i]) - int(chosen) }); !listed {
			t.busy = lists.InsertAt(t.busy, at, protocol.Partition(chosen))
		}
		size = b.build.AddWithin(batch.MaxSize, e)
	}
	grown := size - b.size
	b.size, b.open = size, int64(size) < p.cfg.BatchSize
	b.records++
	b.memory += bufferBytes(e)
	if partition < 0 {
		p.parts.Wrote(t.id, protocol.Partition(chosen), grown, !b.open, t.count)
	}
	if c := &p.view.Choice; c.Topic == 0 || now-c.At >= choiceMs || p.NotesEachChoice {
		*c = Choice{At: now, Topic: t.id, Partition: protocol.Partition(chosen), Key: string(e.Key[max(0, len(e.Key)-maxChoiceKey):])}
		if partition < 0 {
			c.Of = t.count
		}
	}
}

// put appends a record to a partition's open batch, and returns the batch and its new size. It returns nil if no
// batch is open. If the record does not fit, it closes the batch and returns nil.
func (p *Producer) put(part *producerPart, e *batch.Entry) (b *producerBatch, size int) {
	last := len(part.queue) - 1
	if last < 0 || !part.queue[last].open {
		return nil, 0
	}
	b = part.queue[last]
	if size = b.build.AddWithin(p.cfg.BatchSize, e); size == 0 {
		b.open = false
		return nil, 0
	}
	return b, size
}

func (p *Producer) newBatch(t *producerTopic, part protocol.Partition, now protocol.Time) *producerBatch {
	var b *producerBatch
	if n := len(p.spare); n > 0 {
		b = p.spare[n-1]
		p.spare = p.spare[:n-1]
		*b = producerBatch{bytes: b.bytes[:0]}
	} else {
		b = &producerBatch{}
	}
	b.topic, b.part, b.created, b.open = t, part, now, true
	b.build.Reset(b.bytes)
	return b
}

// Flush sends the queued records without waiting for linger.ms.
func (p *Producer) Flush(now protocol.Time) {
	p.flushing = true
	p.Tick(now)
}

// Close sends the queued records and rejects any new records.
func (p *Producer) Close(now protocol.Time) {
	p.closing = true
	p.Flush(now)
}

// Idle reports whether no records are queued or in flight, and no transaction is committing or aborting.
func (p *Producer) Idle() bool {
	return p.view.Queued == 0 && p.view.InFlight == 0 && p.state != Committing && p.state != Aborting
}

// Config returns the producer's settings. The caller must not modify them.
func (p *Producer) Config() *ProducerConfig { return &p.cfg }

// View returns the producer's record counts and transaction state.
func (p *Producer) View() ProducerView {
	v := p.view
	v.State, v.ProducerID, v.Epoch, v.Fault = p.state, p.id, p.epoch, p.fault
	return v
}

// AwaitingMetadata returns the number of records that have no partition yet, because their topic's metadata has not
// arrived.
func (p *Producer) AwaitingMetadata() (records int64) {
	for _, t := range p.topics {
		records += int64(len(t.early))
	}
	return records
}

// Size returns the producer's approximate memory usage in bytes: unacknowledged records, and batches kept for
// reuse.
func (p *Producer) Size() int64 {
	batches := len(p.sent) + len(p.spare)
	for _, t := range p.topics {
		batches += len(t.early) // Each record that waits for metadata may need its own batch.
		for _, i := range t.busy {
			batches += len(t.parts[i].queue)
		}
	}
	return p.memory + size.Batch*int64(batches)
}

// Requests returns the requests to send, in order. They are valid until Sent is called.
func (p *Producer) Requests() []Request { return p.requests }

// Sent clears the list of requests. Call it after sending them.
func (p *Producer) Sent() {
	clear(p.requests)
	p.requests = p.requests[:0]
}

// Facts returns the events since the last ClearFacts, such as FactSent and FactSendFailed.
func (p *Producer) Facts() []Fact { return p.facts }

// ClearFacts clears the list of facts.
func (p *Producer) ClearFacts() { p.facts = p.facts[:0] }
