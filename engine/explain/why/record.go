package why

import (
	"cmp"
	"strconv"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// maxValueBytes is the maximum number of bytes of a key or value that an answer shows.
const maxValueBytes = 2000

// displayText converts a key or value to valid UTF-8, truncated after maxValueBytes bytes. It returns "null" for nil.
func displayText(b []byte) string {
	if b == nil {
		return "null"
	}
	if len(b) > maxValueBytes {
		return string([]rune(string(b[:maxValueBytes]))) + "…"
	}
	return string([]rune(string(b)))
}

// explainRecord explains the record at an offset: its content, why it is in this partition, and what each group
// did with it.
func (q *query) explainRecord(p place, o protocol.Offset) {
	if q.bad != "" {
		return
	}
	q.Title(texts.Say("{0}, offset {1}", p.String(), itoa(o)))
	switch {
	case o >= p.v.LogEnd:
		q.explainLost(p, o)
		q.Sentence(texts.Say("Nothing is here yet: the log end offset is {0}, and that is where the next record goes.", itoa(p.v.LogEnd)))
		q.FollowUp(texts.Say("log end offset {0}", itoa(p.v.LogEnd)), Question("leo", p.String()))
		q.explainUnwritten(p.Topic, "")
		q.putReasons(texts.Say("Why are some partitions empty?"), q.waits.Uneven(p.Topic))
		return
	case o < p.v.LogStart:
		q.Heading(texts.Say("Why is it gone?"))
		q.Sentence(texts.Say("The log starts at offset {0} now: what was before is deleted.", itoa(p.v.LogStart)))
		q.topicSettings(p.Topic, "retention.ms", "retention.bytes", "segment.ms", "cleanup.policy")
		q.explainLatestEvent(p, protocol.KindRecordsDeleted, protocol.KindLogStartMoved)
		return
	}
	bytes := q.e.Peek(p.id, p.Partition, o, 1)
	h, err := batch.Parse(bytes)
	if err != nil || protocol.Offset(h.BaseOffset) > o {
		q.explainCompacted(p)
		return
	}
	bytes = q.w.Masked(bytes[:h.Size()])
	if h.IsControl() {
		q.explainMarker(&h, bytes)
		return
	}
	if h.Codec() != batch.None && q.open != nil {
		bytes = q.open(bytes)
	}
	var r batch.Record
	found := false
	var encoded []byte // begins with the bytes of r
	for it := batch.Records(bytes); !found; {
		encoded = it.Rest()
		if !it.Next(&r) {
			break
		}
		found = protocol.Offset(h.BaseOffset)+protocol.Offset(r.OffsetDelta) == o
	}
	if !found {
		if h.Codec() != batch.None {
			q.Sentence(texts.Say("Its batch is compressed with {0}, which cannot be opened here.", h.Codec().String()))
			q.explainGroups(p, o)
			q.explainUndeleted(q.waits.Place(p.Topic, p.Partition), o)
			return
		}
		q.explainCompacted(p)
		return
	}
	life, known := q.w.Ledger.Delivery(p.id, p.Partition, o)
	q.putContent(&h, &r)
	if !q.explainIfDeadLetter(p, &r, life.Producer) {
		q.explainPartitioning(p, &r, life.Producer)
	}
	q.explainOrigin(cmp.Or(q.w.History.LineOf(p.TopicPartition, &h, &r), q.streamLine(life.Producer, q.timeOf(h.Timestamp(&r)))))
	q.explainVisibility(p, o, known && life.Aborted)
	q.explainLost(p, o)
	q.explainGroups(p, o)
	q.explainUndeleted(q.waits.Place(p.Topic, p.Partition), o)
	q.Heading(texts.Say("What else does it carry?"))
	q.putMetadata(&h, &r, life.Producer)
	q.putBytes(&h, &r, encoded)
}

// putContent writes a record's offset, key, value, timestamp and headers.
func (q *query) putContent(h *batch.Header, r *batch.Record) {
	q.Fact(texts.Say("offset"), itoa(protocol.Offset(h.BaseOffset)+protocol.Offset(r.OffsetDelta)))
	q.Fact(texts.Say("key"), displayText(r.Key))
	q.Fact(texts.Say("value"), displayText(r.Value))
	q.Fact(texts.Say("timestamp"), h.TimestampType()+":"+itoa(h.Timestamp(r)))
	if r.HeaderCount == 0 {
		q.Fact(texts.Say("headers"), "0")
	}
	var header batch.RecordHeader
	for it := r.Headers(); it.Next(&header); {
		q.Fact(texts.Say("header"), string([]rune(string(header.Key)))+": "+displayText(header.Value))
	}
}

// explainIfDeadLetter names the original record if r is a dead letter. If a broker wrote the dead letter, the
// method also explains the choice of partition and returns true. If a consumer wrote it, the method returns false,
// because such dead letters are partitioned like any other record.
func (q *query) explainIfDeadLetter(p place, r *batch.Record, producer string) (byBroker bool) {
	var from protocol.TopicPartition
	var offset, group string
	var header batch.RecordHeader
	for it := r.Headers(); it.Next(&header); {
		switch value := string(header.Value); string(header.Key) {
		case client.HeaderTopic:
			from.Topic = value
		case client.HeaderPartition:
			n, _ := strconv.ParseUint(value, 10, 31)
			from.Partition = protocol.Partition(n)
		case client.HeaderOffset:
			offset = value
		case client.HeaderGroup:
			group = value
		}
	}
	if from.Topic == "" || offset == "" {
		return false
	}
	q.Heading(texts.Say("Whose dead letter is it?"))
	q.Sentence(texts.Say("{0} has given up on offset {1} of {2}.", group, offset, from.String()))
	q.FollowUp(texts.Say("record {0} of {1}", offset, from.String()), Question("record", from.String(), offset))
	if producer != "" {
		return false
	}
	q.Heading(texts.Say("Why is it in partition {0}?", itoa(p.Partition)))
	t, _ := q.e.Topic(p.Topic)
	q.Sentence(texts.Say("The broker that leads {0} has written it, to the partition with the same number, if that partition exists.", from.String()))
	q.Formula(texts.Say("{0} % {1} partitions = {2}", itoa(from.Partition), itoa(t.Partitions), itoa(int32(from.Partition)%t.Partitions)))
	return true
}

// putMetadata writes a record's batch, producer and leader epoch.
func (q *query) putMetadata(h *batch.Header, r *batch.Record, producer string) {
	q.Fact(texts.Say("batch"), itoa(h.BaseOffset)+"–"+itoa(h.LastOffset()))
	if producer != "" {
		q.Fact(texts.Say("producer"), producer)
		if q.w.Producer(producer) != nil {
			q.FollowUp(texts.Say("producer {0}", producer), Question("producer", producer))
		}
	}
	if h.ProducerID >= 0 {
		q.Fact(texts.Say("producer id, epoch, sequence"), itoa(h.ProducerID)+", "+itoa(int32(h.ProducerEpoch))+", "+itoa(batch.AddSequence(h.BaseSequence, r.OffsetDelta)))
	}
	q.Fact(texts.Say("leader epoch"), itoa(h.LeaderEpoch))
}

// explainPartitioning shows how the partitioner chose the record's partition.
func (q *query) explainPartitioning(p place, r *batch.Record, producer string) {
	q.Heading(texts.Say("Why is it in partition {0}?", itoa(p.Partition)))
	t, _ := q.e.Topic(p.Topic)
	class := "default"
	by := q.w.Producer(producer)
	if by != nil {
		class = by.Config().Partitioner
	}
	to := protocol.PartitionForKey(r.Key, t.Partitions)
	if r.Key != nil && class != "roundrobin" {
		q.Sentence(texts.Say("Because of its key: a producer sends records with the same key to the same partition."))
	}
	switch {
	case class == "roundrobin":
		q.Sentence(texts.Say("partitioner.class=roundrobin: each record goes to the next partition, whatever its key."))
	case r.Key == nil:
		q.Sentence(texts.Say("It has no key: the producer stays with one partition until batch.size bytes went there, and then chooses another (KIP-794). Whoever names a partition is obeyed."))
	case class == "consistent_random" || class == "sarama-hash":
		hash := "fnv1a"
		if class == "consistent_random" {
			hash = "crc32"
		}
		made, _ := client.PartitionerNamed(class, 1, false, 0)
		to = made.Partition(p.id, r.Key, t.Partitions)
		q.Formula(texts.Say("{0}({1}) % {2} = {3}", hash, texts.DoubleQuote(displayText(r.Key)), itoa(t.Partitions), itoa(to)))
		q.Sentence(texts.Say("This client does not hash as Java's does: the same key may go to another partition there."))
	default:
		hash := protocol.Murmur2(r.Key)
		q.Formula(texts.Fill("murmur2({0}) = {1}", texts.DoubleQuote(displayText(r.Key)), itoa(hash)))
		q.Formula(texts.Fill("{0} & 0x7fffffff = {1}", itoa(hash), itoa(hash&0x7fffffff)))
		q.Formula(texts.Say("{0} % {1} partitions = {2}", itoa(hash&0x7fffffff), itoa(t.Partitions), itoa(to)))
	}
	if r.Key != nil && class != "roundrobin" && protocol.Partition(to) != p.Partition {
		q.Sentence(texts.Say("So it would go to partition {0} now. It was written when the topic had fewer partitions, or its producer named the partition or hashes in another way.", itoa(to)))
		if by := q.last(nil, func(h *history.Entry) bool {
			return h.What == history.ByCluster && h.Event.Kind == protocol.KindPartitionsCreated && h.Event.Topic == p.id
		}); by != nil {
			q.chain(by)
		}
	}
	if by != nil {
		if r.Key == nil {
			q.producerSettings(by, "partitioner.class", "batch.size", "linger.ms")
		} else {
			q.producerSettings(by, "partitioner.class", "partitioner.ignore.keys")
		}
	}
}

// explainVisibility explains whether consumers can read a record, and if not, why.
func (q *query) explainVisibility(p place, o protocol.Offset, aborted bool) {
	q.Heading(texts.Say("Can it be read?"))
	switch {
	case o >= p.v.HighWatermark:
		q.Sentence(texts.Say("Not yet: offset {0} is not below the high watermark {1}. These replicas in the ISR do not have it, or have not said so:", itoa(o), itoa(p.v.HighWatermark)))
		q.explainWatermark(p)
	case o >= p.v.LastStable:
		q.Sentence(texts.Say("With isolation.level=read_uncommitted. With read_committed not yet: the last stable offset is {0}, where the oldest open transaction begins.", itoa(p.v.LastStable)))
	case aborted:
		q.Sentence(texts.Say("With isolation.level=read_uncommitted only: its transaction was aborted, and read_committed consumers skip it."))
	default:
		q.Sentence(texts.Say("Yes: offset {0} is below the high watermark {1}, so every replica in the ISR has it.", itoa(o), itoa(p.v.HighWatermark)))
	}
	q.FollowUp(texts.Say("high watermark {0}", itoa(p.v.HighWatermark)), Question("hw", p.String()))
}

// explainLost explains why acknowledged records at an offset were lost, duplicated or reordered in the log.
func (q *query) explainLost(p place, o protocol.Offset) {
	for i := range q.w.Ledger.Violations() {
		if b := &q.w.Ledger.Violations()[i]; b.Group == "" && b.Topic == p.id && b.Partition == p.Partition && b.Offset >= 0 && o >= b.Offset && o < b.Offset+protocol.Offset(b.Records) {
			q.explainViolation(b)
		}
	}
}

func (q *query) explainCompacted(p place) {
	q.Heading(texts.Say("Why is there no record?"))
	q.Sentence(texts.Say("Compaction took it away: a later record has the same key, or it was a tombstone older than delete.retention.ms. Offsets never move, so the gap stays."))
	q.topicSettings(p.Topic, "cleanup.policy", "min.cleanable.dirty.ratio", "min.compaction.lag.ms", "delete.retention.ms")
	q.explainLatestEvent(p, protocol.KindLogCleaned)
}

// explainLatestEvent writes the chain of causes for the partition's newest event of the given kinds.
func (q *query) explainLatestEvent(p place, kinds ...protocol.Kind) {
	here := &history.Entry{Event: protocol.Event{Topic: p.id, Partition: p.Partition}}
	here.Seq = 1<<63 - 1
	if h := q.findEvent(here, samePart, kinds...); h != nil {
		q.chain(h)
	}
}
