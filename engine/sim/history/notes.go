package history

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
)

// NoteEvent stores and announces an event of the cluster, and then the entries that were deferred.
func (l *Log) NoteEvent(ev *protocol.Event) {
	h := l.addEvent(ev)
	if l.OnNote != nil {
		if text, tone := l.eventSentence(ev); text != "" {
			l.addNote(h, ev.At, tone, text)
		}
	}
	for i := range l.deferred {
		l.publish(&l.deferred[i], *l.now)
	}
	l.deferred = l.deferred[:0]
}

// addEvent adds a cluster event to the history if a sentence for users describes the event. It returns the
// new entry, or nil. An offset commit goes to the list of polls and commits instead.
func (l *Log) addEvent(ev *protocol.Event) *Entry {
	if ev.Kind == protocol.KindOffsetCommitted {
		if ev.Topic != 0 {
			l.addGroupStep(l.ledger.MemberName(ev.Member), l.ledger.GroupName(ev.Group), groupStep{topic: ev.Topic, part: ev.Partition, offset: ev.Offset, commit: true})
		}
		return nil
	}
	if ev.Kind != protocol.KindMemberRemoved && ev.Kind != protocol.KindRebalance && ev.Kind != protocol.KindBrokerChanged &&
		lists.At(eventSentences[:], int64(ev.Kind)).text == "" ||
		ev.Topic != 0 && ev.Kind != protocol.KindTopicCreated && strings.HasPrefix(l.engine.TopicName(ev.Topic), "__") {
		return nil
	}
	h := Entry{Event: *ev, Group: l.ledger.GroupName(ev.Group)}
	if ev.Member != 0 {
		h.Who = l.ledger.MemberName(ev.Member)
	}
	h.Event.Bytes = append(ev.Bytes[:0:0], ev.Bytes...)
	return l.add(h)
}

// NoteConsumerFacts stores a consumer's polls, and announces its other facts if they have a sentence. All the facts must
// be of one kind.
func (l *Log) NoteConsumerFacts(c *ledger.Consumer, facts []client.Fact) {
	f := &facts[len(facts)-1]
	if f.Kind == client.FactPolled {
		for i := range facts {
			f := &facts[i]
			l.addGroupStep(c.Name, c.Group, groupStep{topic: f.ID, part: f.Partition, offset: f.Offset, end: f.End})
		}
	}
	text, tone := factSentence(c, facts)
	if text == "" {
		return
	}
	parts := f.Topic
	if f.Kind != client.FactFatal {
		parts = texts.Plain(partitionsOf(facts))
	}
	l.publish(&Entry{What: ByClient, Fact: f.Kind, Who: c.Name, Group: c.Group, Text: text, Tone: tone, Parts: parts,
		Event: protocol.Event{At: facts[0].At, Code: f.Code, Topic: f.ID, Partition: f.Partition, Offset: f.Offset, End: f.End, Epoch: f.Epoch}}, facts[0].At)
}

// NoteProducerFact announces a producer's fact if the fact is an error.
func (l *Log) NoteProducerFact(name, transactionalID string, f *client.Fact) {
	switch f.Kind {
	case client.FactSendFailed:
		h := Entry{What: SendError, Event: protocol.Event{At: *l.now, Code: f.Code, Topic: f.ID, Partition: f.Partition, Aux: int64(f.End)}}
		l.say(h, sendFailedSentence, &words{who: name, n: int64(f.End), code: f.Code})
	case client.FactTxnError:
		l.say(Entry{What: SendError}, txnErrorSentence, &words{who: name, code: f.Code})
	case client.FactFatal:
		l.say(Entry{What: SendError}, l.endSentence(transactionalID), &words{who: name, code: f.Code, text: transactionalID})
	}
}

// NoteProcess announces that a client has crashed, frozen, thawed or restarted. The group can be empty.
func (l *Log) NoteProcess(change *ProcessChange, who, group string) {
	l.say(Entry{What: change.what}, change.sentence, &words{who: who, group: group})
}

// NoteRequestFault announces that a request, or its answer, is delayed. A delay of 0 means that the packet is lost.
func (l *Log) NoteRequestFault(who, request string, answer bool, delayMs int64) {
	template := requestLostSentence
	switch {
	case answer && delayMs > 0:
		template = answerDelayedSentence
	case answer:
		template = answerLostSentence
	case delayMs > 0:
		template = requestDelayedSentence
	}
	l.say(Entry{What: Chance}, template, &words{who: who, text: request, n: delayMs})
}

// NoteGoal announces that a goal was reached at the given time.
func (l *Log) NoteGoal(at protocol.Time, text string) {
	l.Moments++
	l.publish(&Entry{What: Achieved, Text: text, Tone: ToneGood, Event: protocol.Event{At: at}}, at)
}

// Violated announces lost, duplicated, reordered or skipped records.
func (l *Log) Violated(b *ledger.Violation) {
	template := lists.At(violationSentences[:], int64(b.Verdict))
	switch {
	case b.Harmless:
		template = firstStartSentence
	case b.Setting == ledger.ShareStart:
		template = shareStartSentence
	case b.Group != "" && (b.Setting == ledger.Retention || b.Setting == ledger.TopicDeleted):
		template = deletedSentence
	case b.Group != "" && b.Client == "":
		template = movedPastSentence
	case b.Group != "" && b.Setting == "" && b.Verdict == ledger.Lost:
		template = unfetchedSentence
	case b.Group != "" && b.Setting == "" && b.Verdict == ledger.Disordered:
		template = overtakenSentence
	case b.Group != "":
		template = groupViolationSentences[b.Verdict]
	case b.Offset < 0:
		template = unheardSentence
	case b.Verdict == ledger.Lost && b.Client == "":
		template = orphanSentence
	}
	h := Entry{What: Breached, Verdict: b.Verdict, Setting: b.Setting,
		Event: protocol.Event{At: *l.now, Topic: b.Topic, Partition: b.Partition, Offset: b.Offset, End: b.Offset + protocol.Offset(b.Records), Aux: b.Records}}
	l.say(h, template, &words{who: b.Client, group: b.Group, parts: l.ledger.PlaceOf(b),
		n: b.Records, at: b.Offset, text: b.Setting})
}

// Healed announces that a group has processed all the records of a partition that it had missed.
func (l *Log) Healed(who, group string, id protocol.TopicID, p protocol.Partition) {
	h := Entry{What: Healed, Event: protocol.Event{At: *l.now, Topic: id, Partition: p}}
	l.say(h, healedSentence, &words{who: who, group: group, parts: partitionName(l.engine.TopicName(id), p)})
}

// Moved announces that a consumer has taken over a partition, which its group has processed up to the offset end.
func (l *Log) Moved(c *ledger.Consumer, v *client.PartitionView, end protocol.Offset) {
	template := movedSentence
	if v.Position < end {
		template = movedAgainSentence
	}
	h := Entry{What: Moved, Event: protocol.Event{At: *l.now, Topic: v.ID, Partition: v.Partition, Offset: v.Position, End: end}}
	l.say(h, template, &words{who: c.Name, group: c.Group, parts: partitionName(v.Topic, v.Partition), at: v.Position})
}

// say builds a sentence from a template, adds it to the history and shows it to users. It is not for cluster
// events. While Deferring is true, say queues the sentence for later.
func (l *Log) say(h Entry, template sentence, f *words) {
	h.Text, h.Tone = f.fill(template)
	h.Who, h.Group = f.who, f.group
	if l.Deferring {
		l.deferred = append(l.deferred, h)
		return
	}
	l.publish(&h, *l.now)
}

// publish adds an entry that is not a cluster event, and passes its sentence to OnNote with the given time.
func (l *Log) publish(h *Entry, at protocol.Time) {
	if h = l.add(*h); l.OnNote != nil {
		l.addNote(h, at, h.Tone, h.Text)
	}
}

// addNote passes a sentence to OnNote. If h is not nil, it stores the sentence's number and tone in h.
func (l *Log) addNote(h *Entry, at protocol.Time, tone Tone, text string) {
	l.AnnounceAuthor()
	l.notes++
	if tone != TonePlain {
		l.Notable++
	}
	if h != nil {
		h.Note, h.Tone = l.notes, tone
	}
	l.OnNote(at, tone, text)
}

// Announce shows a sentence to users (through OnNote) without adding it to the history.
func (l *Log) Announce(text string) {
	if l.OnNote != nil {
		l.addNote(nil, *l.now, TonePlain, text)
	}
}

// SetAuthor sets the author of the following script lines, as a translatable phrase. Each line that changes the
// world is then announced with that name. An empty name turns the announcements off.
func (l *Log) SetAuthor(who string) { l.by = who }

// BeginLine adds the entry for a script line. Each entry until EndLine is attributed to that line.
func (l *Log) BeginLine(line string) {
	if l.line = l.add(Entry{What: ByLine, Text: line}).Seq; l.by != "" {
		l.signature = texts.Say("{0}: {1}", l.by, clipLine(line))
	}
}

// EndLine ends the running script line. If the line changed nothing and caused no event, EndLine removes its entry.
func (l *Log) EndLine(changed bool) {
	changed = changed || len(l.sends) > 0 && l.sends[len(l.sends)-1].line == l.line // a failed line can have sent records
	if n := len(l.Entries) - 1; !changed && n >= 0 && l.Entries[n].Seq == l.line {
		l.Entries = l.Entries[:n:n]
		l.seq--
	}
	l.line, l.signature = 0, ""
}

// AnnounceAuthor tells users (through OnNote) the running script line and its author. It does so once,
// before any other sentence about the line.
func (l *Log) AnnounceAuthor() {
	if text := l.signature; text != "" && l.OnNote != nil {
		l.signature = ""
		l.addNote(l.Entry(l.line), *l.now, TonePlain, text)
	}
}

// maxSignedLineBytes is the maximum number of bytes of a script line that are shown when its author is announced.
const maxSignedLineBytes = 120

func clipLine(line string) string {
	if len(line) <= maxSignedLineBytes {
		return line
	}
	return strings.ToValidUTF8(line[:maxSignedLineBytes], "") + "…"
}

// Routine events have a sentence only during a Step, because they are too frequent.
var routineEvents = [...]sentence{
	protocol.KindAppended:           {TonePlain, "A batch of {0} is appended to {1}, at offset {2}.", fields{nRecords, theParts, theFrom}},
	protocol.KindOffsetCommitted:    {TonePlain, "{0} commits offset {1} of {2}.", fields{theGroup, theFrom, theParts}},
	protocol.KindHighWatermarkMoved: {TonePlain, "The high watermark of {0} moves to offset {1}.", fields{theParts, theAt}},
}

var routineFacts = [...]sentence{
	client.FactPolled:    {TonePlain, "{0} polls {1} of {2}.", fields{theClient, nRecords, theParts}},
	client.FactProcessed: {TonePlain, "{0} processes {1} of {2}.", fields{theClient, nRecords, theParts}},
	client.FactCommitted: {TonePlain, "{0} learns that its commit has succeeded.", fields{theClient}},
	client.FactSent:      {TonePlain, "{0} gets the acknowledgement for {1} of {2}.", fields{theClient, nRecords, theParts}},
}

var (
	otherEventSentence = sentence{TonePlain, "The cluster records the event {0}.", fields{theText}}
	otherFactSentence  = sentence{TonePlain, "The state of the client {0} changes.", fields{theClient}}
)

// describe stores the sentence for a routine event. It uses the fallback only if the step has no sentence yet.
func (s *Step) describe(template, fallback sentence, f words) {
	if template.text == "" && s.text == "" {
		template = fallback
	}
	if f.n = int64(f.at - f.from); template.text != "" {
		s.text, _ = f.fill(template)
	}
}

// DescribeStep stores the sentences for events, and for the facts of the named client, in the field Step.
func (l *Log) DescribeStep(events []protocol.Event, who string, facts []client.Fact) {
	for i := range events {
		ev := &events[i]
		l.Step.describe(lists.At(routineEvents[:], int64(ev.Kind)), otherEventSentence, words{group: l.ledger.GroupName(ev.Group),
			text: ev.Kind.String(), parts: partitionName(l.engine.TopicName(ev.Topic), ev.Partition), from: ev.Offset, at: ev.End})
	}
	for i := range facts {
		f := &facts[i]
		l.Step.describe(lists.At(routineFacts[:], int64(f.Kind)), otherFactSentence, words{who: who,
			parts: partitionName(l.engine.TopicName(f.ID), f.Partition), from: f.Offset, at: f.End})
	}
}

// Step describes one step through a run.
type Step struct {
	seq  int64  // the newest entry before the step
	text string // the sentence for the step's last routine event
}

// BeginStep resets s, and collects routine events in it until the field Step is set to nil.
func (l *Log) BeginStep(s *Step) { *s, l.Step = Step{seq: l.seq}, s }

// StepSentence returns the sentence for the last event since a step began.
func (l *Log) StepSentence(s *Step) (text string, tone Tone) {
	for i := len(l.Entries) - 1; i >= 0 && l.Entries[i].Seq > s.seq; i-- {
		if text, tone = l.SentenceFor(&l.Entries[i]); text != "" {
			return text, tone
		}
	}
	return s.text, TonePlain
}
