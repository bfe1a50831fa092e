package engine

import (
	"strconv"
	"strings"

	"partita/engine/batch"
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// letterHeaders lists the header keys of a dead letter, in order.
var letterHeaders = [...]string{"__dlq.errors.topic", "__dlq.errors.partition", "__dlq.errors.offset", "__dlq.errors.group",
	"__dlq.errors.delivery.count", "__dlq.errors.message"}

// The values of the header __dlq.errors.message.
const (
	letterRejected = "Offset rejected by client."
	letterLimit    = "Offset delivery count exceeded the threshold."
)

// The number of retries for a dead letter, and the first and the longest backoff. The backoff doubles with each
// retry.
const (
	letterTries  = 5
	letterWaitMs = 1_000
	letterMostMs = 30_000
)

// letterSource returns the group and the share-partition of pending dead letters. It returns nil if either is
// deleted, or if the leader of the source partition has changed or is down.
func (e *Engine) letterSource(l *deadLetters) (*group, *sharePartition) {
	g, p := e.groupAt(l.group), e.partitionAt(l.at.topic(), l.at.partition())
	if g == nil || p == nil || p.epoch != l.epoch || !e.isServed(p) {
		return nil, nil
	}
	if i, there := g.findShare(l.at); there {
		return g, g.shares[i]
	}
	return nil, nil
}

// advanceLetters runs the next possible step for the pending dead letters with that id.
func (e *Engine) advanceLetters(id uint32) {
	i := e.lettersAt(id)
	l := e.shares.letters[i]
	g, sp := e.letterSource(l)
	if g == nil { // a new leader of the partition starts these letters again
		e.shares.letters = lists.RemoveAt(e.shares.letters, i)
		return
	}
	if l.written > 0 {
		e.awaitLetters(g, sp, l)
		return
	}
	log := e.shareLog(g, sp.at)
	if sp.dirty {
		return // wait until rewriteShares has stored the state
	}
	if l.stored = min(l.stored, log.End); log.highWatermark() < l.stored {
		return
	}
	topic := e.settingsOf(g.name).DeadLetterTopic()
	if why := e.checkLetterTopic(topic); why != 0 {
		e.endLetters(g, sp, l, why, protocol.None)
		return
	}
	t := e.topicNamed(topic)
	if t == nil {
		if code := e.makeLetterTopic(topic); code != protocol.None {
			e.endLetters(g, sp, l, protocol.LetterRefused, code)
			return
		}
		t = e.topicNamed(topic)
	}
	e.writeLetters(g, sp, l, t.partitions[int(l.at.partition())%len(t.partitions)])
}

// checkLetterTopic returns the reason why a topic cannot receive dead letters, or 0 if it can.
func (e *Engine) checkLetterTopic(topic string) protocol.LetterFate {
	t := e.topicNamed(topic)
	switch {
	case topic == "":
		return protocol.LetterNoTopic
	case t != nil && t.config.Value[setting.TakesLetters] == 0:
		return protocol.LetterNotEnabled
	case t == nil && e.settings.Value[setting.LetterCreate] == 0:
		return protocol.LetterNoTopic
	case !strings.HasPrefix(topic, e.settings.Text(setting.LetterPrefix)):
		return protocol.LetterPrefix
	}
	return 0
}

// makeLetterTopic creates a dead letter topic with the brokers' default partition count and replication factor.
func (e *Engine) makeLetterTopic(name string) protocol.Code {
	n := len(e.ready.Replies)
	(*handler)(e).CreateTopic(&protocol.CreateTopic{Name: name, Partitions: -1, ReplicationFactor: -1, Config: []protocol.ConfigEntry{
		{Name: "errors.deadletterqueue.group.enable", Value: "true"}, {Name: "message.timestamp.type", Value: "CreateTime"}}}, protocol.Request{})
	code := e.ready.Replies[n].Code
	e.ready.Replies = e.ready.Replies[:n] // drop the reply, because no client sent this request
	return code
}

// writeLetters writes a batch of dead letters to partition p of the dead letter topic.
func (e *Engine) writeLetters(g *group, sp *sharePartition, l *deadLetters, p *partition) {
	from := e.partitionAt(l.at.topic(), l.at.partition()).actingLeader()
	if to := p.leader(); to < 0 || !e.isLedByMain(p) || !e.canReach(from, to) {
		e.retryLetters(g, sp, l, protocol.LeaderNotAvailable)
		return
	}
	bytes := e.buildLetterBatch(g, l, int64(p.config().Value[setting.MaxBatchBytes]))
	_, _, code := e.produce(protocol.Request{Broker: p.leader()}, &protocol.Produce{Topic: p.topic.id, Partition: p.index, Acks: -1, Batch: bytes})
	if code != protocol.None {
		e.endLetters(g, sp, l, protocol.LetterRefused, code)
		return
	}
	e.memory.since += int64(len(bytes))
	l.to, l.toEpoch, l.written = placeOf(p.topic.id, p.index), p.epoch, p.End
	e.setLetterTimer(l.id, e.now.Plus(defaultProduceTimeoutMs))
	e.awaitLetters(g, sp, l)
}

// awaitLetters checks a written batch of dead letters. It finishes the letters if they are replicated or their
// topic is deleted, and retries them if the leader has changed.
func (e *Engine) awaitLetters(g *group, sp *sharePartition, l *deadLetters) {
	switch p := e.partitionAt(l.to.topic(), l.to.partition()); {
	case p == nil:
		e.endLetters(g, sp, l, protocol.LetterRefused, protocol.UnknownTopicOrPartition)
	case p.epoch != l.toEpoch: // the leader has changed, so the letters may be lost
		l.written = 0
		e.retryLetters(g, sp, l, protocol.NotLeaderOrFollower)
	case p.highWatermark() >= l.written:
		e.endLetters(g, sp, l, protocol.LetterWritten, protocol.None)
	}
}

// retryLetters schedules another attempt to write dead letters, with backoff. After letterTries retries it gives
// up.
func (e *Engine) retryLetters(g *group, sp *sharePartition, l *deadLetters, code protocol.Code) {
	if l.tries++; l.tries > letterTries {
		e.endLetters(g, sp, l, protocol.LetterRefused, code)
		return
	}
	e.setLetterTimer(l.id, e.now.Plus(min(protocol.Time(letterWaitMs)<<(l.tries-1), letterMostMs)))
}

// endLetters archives the source records, whether or not their dead letters were written. Kafka reports a failed
// dead letter only in the broker's log file.
func (e *Engine) endLetters(g *group, sp *sharePartition, l *deadLetters, fate protocol.LetterFate, code protocol.Code) {
	ev := protocol.Event{Kind: protocol.KindDeadLetter, Code: code, Group: g.id, Topic: l.at.topic(), Partition: l.at.partition(), Offset: l.first, End: l.end,
		Epoch: int32(fate), Aux: -1, Bytes: []byte(e.settingsOf(g.name).DeadLetterTopic())}
	if fate == protocol.LetterWritten {
		ev.End, ev.Aux = l.next, int64(l.written-(l.next-l.first))
		ev.Bytes = []byte(protocol.TopicPartition{Topic: e.TopicName(l.to.topic()), Partition: l.to.partition()}.String())
	}
	e.emit(ev)
	for o := max(l.first, sp.start); o < min(ev.End, sp.end()); o++ {
		if r := &sp.records[o-sp.start]; r.state == ShareArchiving {
			r.state = ShareArchived
		}
	}
	if l.first, l.written, l.tries = ev.End, 0, 0; l.first < l.end {
		e.setLetterTimer(l.id, e.now)
	} else if i := e.lettersAt(l.id); i >= 0 {
		e.shares.letters = lists.RemoveAt(e.shares.letters, i)
	}
	e.storeShareChanges(g, sp, ev.Offset, ev.End)
}

// buildLetterBatch builds a batch of dead letters. The parameter most is its approximate size limit in bytes. The
// headers of each letter identify its source record. With errors.deadletterqueue.copy.record.enable, a letter also
// has the record's key and value.
func (e *Engine) buildLetterBatch(g *group, l *deadLetters, most int64) []byte {
	why := letterLimit
	if l.rejected {
		why = letterRejected
	}
	values := [...]string{e.TopicName(l.at.topic()), strconv.Itoa(int(l.at.partition())), "", g.name, strconv.Itoa(int(l.deliveries)), why}
	headers := make([]batch.RecordHeader, len(values))
	var b batch.Builder
	b.Reset(nil)
	copies := e.groupSetting(g.name, setting.GroupLetterCopy) != 0
	for l.next = l.first; l.next < l.end; l.next++ {
		values[2] = strconv.FormatInt(int64(l.next), 10)
		for i, value := range values {
			headers[i] = batch.RecordHeader{Key: []byte(letterHeaders[i]), Value: []byte(value)}
		}
		var r batch.Record
		if copies {
			r = e.recordAt(l.at.topic(), l.at.partition(), l.next)
		}
		if l.next == l.first {
			// Add the first record even if it is too large: the topic then rejects the batch, and the group
			// reports why.
			b.Add(int64(e.wall()), r.Key, r.Value, headers)
		} else if b.AddWithin(most, &batch.Entry{Timestamp: int64(e.wall()), Key: r.Key, Value: r.Value, Headers: headers}) == 0 {
			break
		}
	}
	return b.Finish()
}
