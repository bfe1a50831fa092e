package scene

import (
	"partita/engine/batch"
	"partita/engine/client"
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// What became of a record that a person sent is said where it stands.

// answerMs is how long an answer stays, answersMost how many there are at one time.
const (
	answerMs    = 12_000
	answersMost = 3
)

// landed is a record that a person sent, once its partition leader has it.
type landed struct {
	at     protocol.Time
	topic  protocol.TopicID
	part   protocol.Partition
	offset protocol.Offset
}

// Sent takes what producers do (sim.Hooks.OnSent): the console's is a person.
func (b *Builder) Sent(p *sim.Producer, f *client.Fact) {
	if f.Kind != client.FactSent || f.Offset < 0 || !b.world.ByHand(p) {
		return
	}
	if len(b.landed) == answersMost {
		b.landed = append(b.landed[:0], b.landed[1:]...)
	}
	b.landed = append(b.landed, landed{at: b.world.Now(), topic: f.ID, part: f.Partition, offset: f.End - 1})
}

// Forget drops the answers: what a lesson has done before it begins did not come from who looks.
func (b *Builder) Forget() {
	b.landed = b.landed[:0]
	if list := b.world.Happenings(); len(list) > 0 {
		b.theirs, b.asks = list[len(list)-1].Seq, b.world.Now()
	}
}

// answers fills in the frame's answers; the newest one stands for its partition.
func (b *Builder) answers(f *Frame) {
	f.Answers = f.Answers[:0]
	for i := range b.landed {
		l := &b.landed[i]
		if b.world.Now() < l.at || b.world.Now()-l.at > answerMs {
			continue
		}
		topic := b.topicIndex(b.world.Engine().TopicName(l.topic), f)
		log := b.logIndex(f, topic, l.part)
		if log < 0 {
			continue
		}
		key, there := b.keyAt(l.topic, l.part, l.offset)
		if !there || handedOver(&f.Logs[log], int64(l.offset)) {
			continue // compaction or retention took the record away, or there is more to say of it
		}
		// One is read at a time.
		f.Answers = append(f.Answers[:0], Answer{Log: uint16(log), Offset: int64(l.offset), Text: whyThere(l, key, int64(f.Topics[topic].Partitions))})
	}
}

// handedOver: a group could not process the record, and there is a mark that says where it went.
func handedOver(s *Log, o int64) bool {
	return lists.Any(len(s.Ranges), func(i int) bool {
		r := &s.Ranges[i]
		return (r.Kind == RangeHandedOver || r.Kind == RangeGivenUp) && o >= r.First && o < r.End
	})
}

// own tells a person where the record went that came from them, and who has read it since.
func own(f *Frame) string {
	where := logName(f, int(f.Answers[0].Log))
	read, waits := readers(f, &f.Answers[0])
	switch done, all := len(read), len(read)+len(waits); {
	case all == 0:
		return sim.Say("Your record is in {0}, and stays there: nobody reads it yet.", where)
	case all == 1 && done == 1:
		return sim.Say("Your record is in {0}. {1} has read it, and it stays there.", where, read[0])
	case all == 1:
		return sim.Say("Your record is in {0}. {1} will read it.", where, waits[0])
	case done == all:
		return sim.Say("Your record is in {0}. Each group has read it, and it stays there.", where)
	case done > 0:
		return sim.Say("Your record is in {0}. {1} has read it, and {2} will.", where, read[0], waits[0])
	}
	return sim.Say("Your record is in {0}. Each group will read it.", where)
}

// whyOwn asks why a record that a person sent is where it is.
func (b *Builder) whyOwn(l *landed) string {
	where := protocol.TopicPartition{Topic: b.world.Engine().TopicName(l.topic), Partition: l.part}
	return "record " + where.String() + " " + itoa(int64(l.offset))
}

// readers are the groups that read a record's partition: those that are done with it, and those that wait.
func readers(f *Frame, a *Answer) (read, waits []string) {
	for i := range f.Marks {
		switch m := &f.Marks[i]; {
		case m.Log != a.Log:
		case max(m.Processed, m.Committed) > a.Offset:
			read = append(read, f.Groups[m.Group].Name)
		default:
			waits = append(waits, f.Groups[m.Group].Name)
		}
	}
	return read, waits
}

// whyThere says why a record is in its partition: by the hash of its key, as Kafka's
// clients do it, or because somebody chose it.
func whyThere(l *landed, key []byte, partitions int64) string {
	part := itoa(int64(l.part))
	switch {
	case key == nil:
		return sim.Say("No key, so the producer chose partition {0}.", part)
	case int64(protocol.PartitionForKey(key, int32(partitions))) != int64(l.part):
		return sim.Say("{0} → partition {1}, as you said", string(key), part)
	}
	return sim.Say("{0} → partition {1}: its hash % {2} is {3}", string(key), part, itoa(partitions), part)
}

// keyAt reads the key of one record, nil when it has none; false when there is no such record, or
// it cannot be read.
func (b *Builder) keyAt(topic protocol.TopicID, part protocol.Partition, offset protocol.Offset) ([]byte, bool) {
	bytes := b.world.Engine().Peek(topic, part, offset, 1)
	h, err := batch.Parse(bytes)
	if err != nil {
		return nil, false
	}
	bytes = bytes[:h.Size()]
	if h.Codec() != batch.None && b.Open != nil {
		bytes = b.Open(bytes)
	}
	var r batch.Record
	for it := batch.Records(bytes); it.Next(&r); {
		if protocol.Offset(h.BaseOffset)+protocol.Offset(r.OffsetDelta) == offset {
			return r.Key, true
		}
	}
	return nil, false
}

// key finds an example of a key in view, to explain what stands in a cell: the first by what
// stands there, so that it is the same one for long.
func (b *Builder) key(f *Frame) {
	f.Key = Key{}
	log, at := -1, 0
	for i := range f.Logs {
		for j, c := range f.Logs[i].Cells {
			if c&0xffff != 0 && (log < 0 || c&0xfffff < f.Key.Cell) {
				log, at, f.Key.Cell = i, j, c&0xfffff
			}
		}
	}
	if log >= 0 {
		s := &f.Logs[log]
		key, _ := b.keyAt(b.topicAt[s.Topic], protocol.Partition(s.Partition), protocol.Offset(s.First)+protocol.Offset(at))
		f.Key.Text = sim.Name(string(key))
	}
}
