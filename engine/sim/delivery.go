package sim

import (
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// Verdict is the outcome for a record: for example lost, duplicated or out of order.
type Verdict uint8

// The possible verdicts. Live means that nothing went wrong.
const (
	Live       Verdict = iota
	Lost               // acknowledged but no longer in the log, or committed but never processed
	Duplicated         // written twice to the log, or processed twice in a group
	Disordered         // written or processed after a later record of the same key
	Skipped            // never read, because the group started at a later offset
)

// String returns the verdict's name in scripts.
func (v Verdict) String() string {
	return [...]string{"live", "lost", "duplicated", "disordered", "skipped"}[v]
}

// Violation describes one or more consecutive records that were lost, duplicated, reordered or skipped.
type Violation struct {
	At            protocol.Time
	Verdict       Verdict
	Client        string // the client whose settings allowed the violation; may be empty
	Group         string // the affected group; empty if the violation is in the log itself
	Topic         protocol.TopicID
	Partition     protocol.Partition
	Offset        protocol.Offset // offset of the first record; -1 if unknown or never assigned
	Records       int64
	Healed        int64  // how many of these lost or skipped records the group has processed later
	Setting       string // the setting that allowed the violation, as in Kafka or a script; may be empty
	EvictedMember string // for a duplicate: the member that lost the partition while running; may be empty
	// ByEvictedMember is true if the member that lost the partition processed the duplicates itself, before it joined
	// again. The fields Client and EvictedMember are then equal.
	ByEvictedMember bool

	deleted string // the name of the topic, if the topic's deletion is the violation
}

// Remaining returns the number of affected records, without the lost or skipped records that were processed later.
// It is positive for every entry of World.Violations.
func (b *Violation) Remaining() int64 { return b.Records - b.Healed }

// These values of Violation.Setting name causes of a violation in a consumer group. The other possible cause is the
// consumer's commit policy.
const (
	ByHand         = "assign()"                   // a consumer reads the partition outside the group's assignment
	Seek           = "seek()"                     // the application moved its position back
	Retention      = "retention"                  // retention deleted the records before the group read them
	ShareLimit     = "share.delivery.count.limit" // a share group delivered the records again
	OffsetsReset   = "--reset-offsets"            // a tool moved the committed offset back
	OffsetsDeleted = "--delete-offsets"           // a tool deleted the committed offset
	GroupDeleted   = "--delete"                   // a tool deleted the group, with its committed offsets
	OffsetsExpired = "offsets.retention.minutes"  // the committed offset expired
)

// Totals counts what became of all records. It covers both problems in the logs (such as a lost write) and
// problems in consumer groups (such as a record processed twice).
type Totals struct {
	Sent       int64 // records that simulated producers have sent
	Acked      int64 // records acknowledged, or sent with acks=0
	Failed     int64 // records that their producers gave up on
	Appended   int64 // records appended to logs, including duplicates
	Lost       int64
	Skipped    int64
	Duplicated int64
	Disordered int64
}

// delivery tracks what becomes of each batch of the simulated producers. It stores the newest batches individually,
// up to the limit maxTrackedBatches. Older batches remain only in the totals.
type delivery struct {
	topics     [][]partitionDelivery // indexed by TopicID, then by partition
	held       int                   // number of tracked batches in all partitions
	totals     Totals                // counts for the logs only; each group's counts are in its own ledger
	violations []Violation           // the newest losses, duplicates and similar problems; at most maxViolations
}

const (
	maxTrackedBatches = 1 << 15 // tracked batches in all partitions together: about 2 MB
	maxViolations     = 64
	maxOutgoing       = 64 // how many sent batches are remembered for a producer with acks=0
)

// partitionDelivery tracks the batches of one partition.
type partitionDelivery struct {
	hw         protocol.Offset // the last high watermark seen
	unclean    bool            // the leader was elected from outside the ISR
	epoch      int32           // epoch of the newest leader
	doomed     []trackedBatch  // batches written by a leader that had already been replaced
	held       batchList
	newest     []serial     // for each producer, the serial number of its newest batch
	fetched    offsetRanges // offsets that were sent to any external Kafka client
	startTimes PartitionStartTimes
	topic      TopicStartTimes // stored only in the entry of partition 0
	// scatteredBy says why the records of one key can be in several partitions of the topic; it is a value for
	// Violation.Setting. It is stored only in the entry of partition 0.
	scatteredBy string
}

// serial identifies a batch by its producer and its position in that producer's send order.
type serial struct {
	producer uint32
	n        uint32
}

// trackedBatch is a batch in a log whose outcome is being tracked.
type trackedBatch struct {
	serial
	base, end protocol.Offset
	pid       int64
	crc       uint32 // identifies the batch, together with the serial
	acks      int8
	acked     bool
	again     bool // the batch is a duplicate of an earlier batch in the log
	late      bool // a later record of the same key was appended first
	txn       uint8
}

// The states of the transaction that a batch belongs to.
const (
	txnNone uint8 = iota
	txnOpen
	txnCommitted
	txnAborted
)

// sender tracks the batches sent by a producer, or by a consumer with an output topic.
type sender struct {
	number  uint32     // unique in the world, starting at 1
	serials uint32     // number of batches sent
	out     []outgoing // batches sent but not yet answered
}

func (w *World) newSender() sender {
	w.senders++
	return sender{number: w.senders}
}

// sender returns the sender of the link's producer or consumer, or nil if the link has neither.
func (l *link) sender() *sender {
	switch {
	case l.producer != nil:
		return &l.producer.sender
	case l.consumer != nil:
		return &l.consumer.sender
	}
	return nil
}

// outgoing is a batch that a producer has sent and that has no response yet.
type outgoing struct {
	serial
	topic protocol.TopicID
	part  protocol.Partition
	acks  int8
	crc   uint32 // covers timestamps and sequence numbers too; unchanged in a retry
	count int32

	pid   int64 // producer id; -1 without idempotence
	epoch int16
	seq   int32
}

// matches reports whether h is the header of this batch in a log. With LogAppendTime the broker changes the CRC,
// so the producer id, epoch and sequence number are compared instead.
func (o *outgoing) matches(h *batch.Header) bool {
	return o.crc == h.CRC || h.IsLogAppendTime() && o.count == h.Count &&
		o.pid == h.ProducerID && o.epoch == h.ProducerEpoch && o.seq == h.BaseSequence
}

func (k *delivery) at(id protocol.TopicID, p protocol.Partition) *partitionDelivery {
	for int(id) >= len(k.topics) {
		k.topics = append(k.topics, nil)
	}
	for int(p) >= len(k.topics[id]) {
		k.topics[id] = append(k.topics[id], partitionDelivery{})
	}
	return &k.topics[id][p]
}

// reportViolation records a violation (lost, duplicated, reordered or skipped records) and tells users about it. If b
// directly continues a recent violation of the same kind, it only extends that violation.
func (w *World) reportViolation(b *Violation) {
	b.At = w.now
	list := w.delivery.violations
	for i := max(0, len(list)-8); i < len(list); i++ {
		if o := &list[i]; o.Verdict == b.Verdict && o.Group == b.Group && o.Topic == b.Topic && o.Partition == b.Partition &&
			o.Client == b.Client && o.Setting == b.Setting && o.EvictedMember == b.EvictedMember && b.Offset >= 0 && b.Offset == o.Offset+protocol.Offset(o.Records) {
			o.Records += b.Records
			return
		}
	}
	if len(list) == maxViolations {
		list = append(list[:0], list[1:]...)
	}
	w.delivery.violations = append(list, *b)
	if w.OnViolation != nil {
		w.OnViolation(b)
	}
	template := at(violationSentences[:], int64(b.Verdict))
	switch {
	case b.Setting == ShareStart:
		template = shareStartSentence
	case b.Group != "" && (b.Setting == Retention || b.Setting == TopicDeleted):
		template = deletedSentence
	case b.Group != "" && b.Client == "":
		template = movedPastSentence
	case b.Group != "" && b.Setting == "" && b.Verdict == Lost:
		template = unfetchedSentence
	case b.Group != "" && b.Setting == "" && b.Verdict == Disordered:
		template = overtakenSentence
	case b.Group != "":
		template = groupViolationSentences[b.Verdict]
	case b.Offset < 0:
		template = unheardSentence
	case b.Verdict == Lost && b.Client == "":
		template = orphanSentence
	}
	h := HistoryEntry{What: Breached, Verdict: b.Verdict, Setting: b.Setting,
		Event: protocol.Event{At: w.now, Topic: b.Topic, Partition: b.Partition, Offset: b.Offset, End: b.Offset + protocol.Offset(b.Records), Aux: b.Records}}
	w.say(h, template, &words{who: b.Client, group: b.Group, parts: w.PlaceOf(b),
		n: b.Records, at: b.Offset, text: b.Setting})
}

// PlaceOf returns the name of a violation's partition, or of its topic if the whole topic was deleted.
func (w *World) PlaceOf(b *Violation) string {
	if b.deleted != "" {
		return b.deleted
	}
	return partitionName(w.engine.TopicName(b.Topic), b.Partition)
}

// maxViolationsPerReading limits how many violations (such as lost or duplicated records) one report of a consumer can
// announce, because each violation sends a sentence to every tab. Further records are only counted.
const maxViolationsPerReading = 4

// reportEachViolation reports each offset range in list as a separate violation. It reports at most maxViolationsPerReading
// ranges.
func (w *World) reportEachViolation(list offsetRanges, b Violation) {
	for _, s := range list[:min(len(list), maxViolationsPerReading)] {
		b.Offset, b.Records = s.first, int64(s.end-s.first)
		w.reportViolation(&b)
	}
}

// Violations returns the newest cases of lost, duplicated, reordered or skipped records, at most 64. A case is
// removed once the group has processed all its missed records. The slice is valid until the world changes.
func (w *World) Violations() []Violation { return w.delivery.violations }

// ViolationOf returns the violation (such as lost records) that a history entry announced. It returns nil if the records
// were processed later, or if the violation is too old to be stored.
func (w *World) ViolationOf(h *HistoryEntry) *Violation {
	for i := range w.delivery.violations {
		b, ev := &w.delivery.violations[i], &h.Event
		if h.What == Breached && b.At == ev.At && b.Verdict == h.Verdict && b.Group == h.Group && b.Client == h.Who &&
			b.Topic == ev.Topic && b.Partition == ev.Partition && b.Offset == ev.Offset {
			return b
		}
	}
	return nil
}

// Totals returns the counts of what became of all records.
func (w *World) Totals() Totals {
	t := w.delivery.totals
	for _, l := range w.ledgers {
		if l != nil {
			t.Lost, t.Skipped = t.Lost+l.counts.Lost, t.Skipped+l.counts.Skipped
			t.Duplicated, t.Disordered = t.Duplicated+l.counts.Duplicates, t.Disordered+l.counts.KeyDisorder
		}
	}
	return t
}

func (w *World) producerName(number uint32) string {
	for _, p := range w.producers {
		if p.number == number {
			return p.Name
		}
	}
	for _, c := range w.consumers {
		if c.number == number {
			return c.Name
		}
	}
	if w.console != nil && w.console.number == number {
		return w.console.Name
	}
	return ""
}

// Delivery describes what has happened to one record so far.
type Delivery struct {
	Producer   string // empty if the producer is external or was removed
	Acked      bool
	Replicated bool // below the high watermark, so every replica in the ISR has the record
	Aborted    bool // the record's transaction was aborted
	Copy       bool // the record is a duplicate of an earlier record in the log
	Late       bool // the record's batch was appended after a batch that was sent later
}

// Delivery returns what has happened to the record at an offset. ok is false if the record does not exist or is too
// old to be tracked.
func (w *World) Delivery(id protocol.TopicID, part protocol.Partition, at protocol.Offset) (c Delivery, ok bool) {
	k := w.delivery.at(id, part)
	for i := k.held.n - 1; i >= 0 && !ok; i-- {
		if o := k.held.at(i); at >= o.base && at < o.end {
			v, _ := w.engine.Partition(id, part)
			c = Delivery{w.producerName(o.producer), o.acked, at < v.HighWatermark, o.txn == txnAborted, o.again, o.late}
			ok = true
		}
	}
	return c, ok
}

// removeTopic stops tracking the batches of a deleted topic.
func (k *delivery) removeTopic(id protocol.TopicID) {
	if int(id) < len(k.topics) {
		for i := range k.topics[id] {
			k.held -= k.topics[id][i].held.n
		}
		k.topics[id] = nil
	}
}
