package frame

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// When a user sends a record, the page shows where it is, and who has read it.

// answerMs is how long a user's record is marked. maxAnswers is the maximum number of such
// records that a Builder remembers.
const (
	answerMs   = 12_000
	maxAnswers = 3
)

// sentRecord is the position of a record that a user sent, and the time at which the send succeeded.
type sentRecord struct {
	at     protocol.Time
	topic  protocol.TopicID
	part   protocol.Partition
	offset protocol.Offset
}

// NoteSent is the callback for sim.Hooks.OnSent. It remembers the records of the console producer, because only
// these records come directly from a user.
func (b *Builder) NoteSent(p *sim.Producer, f *client.Fact) {
	if f.Kind != client.FactSent || f.Offset < 0 || !p.ByHand() || b.IgnoresSent {
		return
	}
	if len(b.sentRecord) == maxAnswers {
		b.sentRecord = append(b.sentRecord[:0], b.sentRecord[1:]...)
	}
	b.sentRecord = append(b.sentRecord, sentRecord{at: b.world.Now(), topic: f.ID, part: f.Partition, offset: f.End - 1})
}

// ForgetSent drops the remembered user records.
func (b *Builder) ForgetSent() { b.sentRecord = b.sentRecord[:0] }

// ForgetAnswers drops the remembered user records and marks the current time as the start of a lesson. This keeps
// the records and script lines of the lesson's setup from being shown as the user's own.
func (b *Builder) ForgetAnswers() {
	b.sentRecord = b.sentRecord[:0]
	if list := b.world.History.Entries; len(list) > 0 {
		b.theirs, b.asks = list[len(list)-1].Seq, b.world.Now()
	}
}

// buildAnswers sets f.Answers for the newest visible record that a user sent.
func (b *Builder) buildAnswers(f *Frame) {
	f.Answers = f.Answers[:0]
	for i := range b.sentRecord {
		l := &b.sentRecord[i]
		if b.world.Now() < l.at || b.world.Now()-l.at > answerMs {
			continue
		}
		topic := b.topicIndex(b.world.Engine().TopicName(l.topic), f)
		log := b.logIndex(f, topic, l.part)
		if log < 0 {
			continue
		}
		if cell := b.ReadCells(&f.Logs[log], int64(l.offset), 1)[0]; !cell.IsRecord() || isHandedOver(&f.Logs[log], int64(l.offset)) {
			continue // The record was deleted, or is already marked as one that a group could not process.
		}
		// Show only one answer at a time: the newest.
		f.Answers = append(f.Answers[:0], Answer{Log: uint16(log), Offset: int64(l.offset)})
	}
}

// isHandedOver reports whether a group failed to process the record at offset o, and then moved it to another
// topic or gave up on it. It reads this from the log's marked ranges.
func isHandedOver(s *Log, o int64) bool {
	return lists.Any(len(s.Ranges), func(i int) bool {
		r := &s.Ranges[i]
		return (r.Kind == RangeHandedOver || r.Kind == RangeGivenUp) && o >= r.First && o < r.End
	})
}

// sentRecordHeadline returns the headline for a record that a user sent. The headline names the record's partition
// and the groups that have read the record.
func sentRecordHeadline(f *Frame) string {
	where := logName(f, int(f.Answers[0].Log))
	read, waits := readers(f, &f.Answers[0])
	switch done, all := len(read), len(read)+len(waits); {
	case all == 0 && lists.Has(f.Marks, func(m Mark) bool { return m.Log == f.Answers[0].Log }):
		return texts.Say("Your record is in {0}, but no group has processed it.", where)
	case all == 0:
		return texts.Say("Your record is in {0}, and stays there: nobody reads it yet.", where)
	case all == 1 && done == 1:
		return texts.Say("Your record is in {0}. {1} has read it, and it stays there.", where, read[0])
	case all == 1:
		return texts.Say("Your record is in {0}. {1} will read it.", where, waits[0])
	case done == all:
		return texts.Say("Your record is in {0}. Each group has read it, and it stays there.", where)
	case done > 0:
		return texts.Say("Your record is in {0}. {1} has read it, and {2} will.", where, read[0], waits[0])
	}
	return texts.Say("Your record is in {0}. Each group will read it.", where)
}

// sentRecordQuestion returns the argument of a "why" question about a record that a user sent.
func (b *Builder) sentRecordQuestion(l *sentRecord) string {
	where := protocol.TopicPartition{Topic: b.world.Engine().TopicName(l.topic), Partition: l.part}
	return "record " + where.String() + " " + itoa(int64(l.offset))
}

// readers returns the groups that read a record's partition, in two lists. The groups in the first list have
// processed the record; the groups in the second list will. A group that has passed over the record is in neither.
func readers(f *Frame, a *Answer) (read, waits []string) {
	for i := range f.Marks {
		switch m := &f.Marks[i]; {
		case m.Log != a.Log:
		case lists.Has(f.Logs[a.Log].Ranges, func(r Range) bool {
			return (r.Kind == RangeSkipped || r.Kind == RangeBeforeStart || r.Kind == RangeMissed) && r.Group == m.Group && r.First <= a.Offset && a.Offset < r.End
		}):
		case max(m.Processed, m.Committed) > a.Offset:
			read = append(read, f.Groups[m.Group].Name)
		default:
			waits = append(waits, f.Groups[m.Group].Name)
		}
	}
	return read, waits
}

// NameOfLog returns the words with which a sentence names the log with an index, such as "partition 2".
func NameOfLog(f *Frame, log int) string { return logName(f, log) }
