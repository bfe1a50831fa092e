package sim

import (
	"partita/engine/batch"
	"partita/engine/protocol"
)

// Verdict says what became of a record.
type Verdict uint8

// The verdicts.
const (
	Live       Verdict = iota
	Lost               // acknowledged, and gone; or committed by a group, and processed by nobody
	Duplicated         // twice in the log; or processed again in a group
	Disordered         // after a later record of the same key
	Skipped            // passed over by a group, because of where it started to read
)

// String gives the word that scripts use.
func (v Verdict) String() string {
	return [...]string{"live", "lost", "duplicated", "disordered", "skipped"}[v]
}

// Breach is a verdict that has turned bad, for one or more records in a row.
type Breach struct {
	At        protocol.Time
	Verdict   Verdict
	Client    string // whose settings permitted it; may be empty
	Group     string // empty: the verdict is about the log, not about a group
	Topic     protocol.TopicID
	Partition protocol.Partition
	Offset    protocol.Offset // of the first; -1 when it never had one
	Records   int64
	Setting   string // that permitted it, as Kafka or a script writes it; empty: none does
}

// Totals is what the custody of all records adds up to. Its verdicts are those about logs
// and those about groups together, as Breaches lists them.
type Totals struct {
	Sent       int64 // records of producers that left for the cluster
	Acked      int64 // acknowledged, or with acks=0 believed to be
	Failed     int64 // given up by their producers
	Appended   int64 // in logs, copies included
	Lost       int64
	Skipped    int64
	Duplicated int64
	Disordered int64
}

// custody follows records of simulated producers from batch to batch. It remembers the
// newest heldMost batches one by one, and of older ones what they add up to.
type custody struct {
	topics   [][]partitionCustody // by TopicID, by partition
	held     int                  // in all partitions
	totals   Totals               // without the groups'
	breaches []Breach             // the newest breachesMost
}

const (
	heldMost     = 1 << 15 // batches of all partitions: some 2 MB
	breachesMost = 64
	outMost      = 64 // with acks=0
)

// partitionCustody is one partition.
type partitionCustody struct {
	hw      protocol.Offset // the highest ever seen
	unclean bool            // the leader was not of the ISR when it was chosen
	epoch   int32           // of the newest leader that has written
	doomed  []held          // written by leaders that were none any more
	held    heldList
	newest  []serial  // of each producer
	fetched stretches // records that were sent to any Kafka client
}

// serial is the place of a batch among those that a producer has for a partition.
type serial struct {
	producer uint32
	n        uint32
}

// held is one batch in a log.
type held struct {
	serial
	base, end protocol.Offset
	pid       int64
	crc       uint32 // with the serial, which batch it is
	acks      int8
	acked     bool
	again     bool // the log has it a second time
	late      bool // a later one of a key came before it
	txn       uint8
}

// Parts of a transaction's life.
const (
	txnNone uint8 = iota
	txnOpen
	txnCommitted
	txnAborted
)

// sender is whoever writes records: a producer, or a consumer with an output topic.
type sender struct {
	number  uint32     // counts the senders of a world from 1
	serials uint32     // batches sent
	out     []outgoing // sent and not heard of
}

func (w *World) newSender() sender {
	w.senders++
	return sender{number: w.senders}
}

// sender is who writes records through a link; nil for nobody of ours.
func (l *link) sender() *sender {
	switch {
	case l.producer != nil:
		return &l.producer.sender
	case l.consumer != nil:
		return &l.consumer.sender
	}
	return nil
}

// outgoing is a batch that a producer has sent and not heard of.
type outgoing struct {
	serial
	topic protocol.TopicID
	part  protocol.Partition
	acks  int8
	crc   uint32 // of all that the producer wrote, times and sequence numbers included: the same when it is sent again
	count int32

	pid   int64 // of an idempotent producer, -1 for another
	epoch int16
	seq   int32
}

// is tells whether a batch in a log is this one. A broker that stamps its own time makes
// another CRC of it: then the sequence number tells, if there is one.
func (o *outgoing) is(h *batch.Header) bool {
	return o.crc == h.CRC || h.IsLogAppendTime() && o.count == h.Count &&
		o.pid == h.ProducerID && o.epoch == h.ProducerEpoch && o.seq == h.BaseSequence
}

func (k *custody) at(id protocol.TopicID, p protocol.Partition) *partitionCustody {
	for int(id) >= len(k.topics) {
		k.topics = append(k.topics, nil)
	}
	for int(p) >= len(k.topics[id]) {
		k.topics[id] = append(k.topics[id], partitionCustody{})
	}
	return &k.topics[id][p]
}

// breach tells of a verdict that has turned bad. Records that follow the last breach
// of the same kind are part of it.
func (w *World) breach(b *Breach) {
	b.At = w.now
	list := w.custody.breaches
	for i := max(0, len(list)-8); i < len(list); i++ {
		if o := &list[i]; o.Verdict == b.Verdict && o.Group == b.Group && o.Topic == b.Topic && o.Partition == b.Partition &&
			o.Client == b.Client && o.Setting == b.Setting && b.Offset >= 0 && b.Offset == o.Offset+protocol.Offset(o.Records) {
			o.Records += b.Records
			return
		}
	}
	if len(list) == breachesMost {
		list = append(list[:0], list[1:]...)
	}
	w.custody.breaches = append(list, *b)
	if w.OnBreach != nil {
		w.OnBreach(b)
	}
	template := at(breachSentences[:], int64(b.Verdict))
	switch {
	case b.Group != "" && b.Client == "":
		template = movedPastSentence
	case b.Group != "" && b.Setting == Retention:
		template = deletedSentence
	case b.Group != "" && b.Setting == "" && b.Verdict == Lost:
		template = unfetchedSentence
	case b.Group != "" && b.Setting == "" && b.Verdict == Disordered:
		template = overtakenSentence
	case b.Group != "":
		template = groupBreachSentences[b.Verdict]
	case b.Offset < 0:
		template = unheardSentence
	case b.Verdict == Lost && b.Client == "":
		template = orphanSentence
	}
	h := Happening{What: Breached, Verdict: b.Verdict, Setting: b.Setting,
		Event: protocol.Event{At: w.now, Topic: b.Topic, Partition: b.Partition, Offset: b.Offset, End: b.Offset + protocol.Offset(b.Records), Aux: b.Records}}
	w.say(h, template, &words{who: b.Client, group: b.Group, parts: partitionName(w.engine.TopicName(b.Topic), b.Partition),
		n: b.Records, at: b.Offset, text: b.Setting})
}

// Breaches lists the newest verdicts that turned bad, at most 64; lent.
func (w *World) Breaches() []Breach { return w.custody.breaches }

// Totals is what the custody of all records adds up to.
func (w *World) Totals() Totals {
	t := w.custody.totals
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

// Custody is the life of one record so far.
type Custody struct {
	Producer   string // empty: from outside, or gone
	Acked      bool
	Replicated bool // below the high watermark: every member of the ISR has it
	Aborted    bool // its transaction was
	Copy       bool // the log has it a second time: this is the later one
	Late       bool // its batch came after a later one
}

// Custody tells the life of the record at an offset; false when it is too old to be
// remembered, or there is none.
func (w *World) Custody(id protocol.TopicID, part protocol.Partition, at protocol.Offset) (c Custody, ok bool) {
	k := w.custody.at(id, part)
	for i := k.held.n - 1; i >= 0 && !ok; i-- {
		if o := k.held.at(i); at >= o.base && at < o.end {
			v, _ := w.engine.Partition(id, part)
			c = Custody{w.producerName(o.producer), o.acked, at < v.HighWatermark, o.txn == txnAborted, o.again, o.late}
			ok = true
		}
	}
	return c, ok
}

// forget ends the custody of a topic that was deleted.
func (k *custody) forget(id protocol.TopicID) {
	if int(id) < len(k.topics) {
		for i := range k.topics[id] {
			k.held -= k.topics[id][i].held.n
		}
		k.topics[id] = nil
	}
}
