package cluster

import (
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// dlqHeaders lists the header keys of a dead letter, in order.
var dlqHeaders = [...]string{"__dlq.errors.topic", "__dlq.errors.partition", "__dlq.errors.offset", "__dlq.errors.group",
	"__dlq.errors.delivery.count", "__dlq.errors.message"}

// The values of the header __dlq.errors.message.
const (
	dlqRejectedMessage      = "Offset rejected by client."
	dlqDeliveryLimitMessage = "Offset delivery count exceeded the threshold."
)

// The number of retries for a dead letter, and the first and the longest backoff. The backoff doubles with each
// retry.
const (
	dlqAttempts  = 5
	dlqWaitMs    = 1_000
	maxDLQWaitMs = 30_000
)

// dlqSource returns the group and the share-partition of pending dead letters. It returns nil if either is
// deleted, or if the leader of the source partition has changed or is down.
func (e *Engine) dlqSource(l *deadLetters) (*group, *sharePartition) {
	g, p := e.groupAt(l.group), e.partitionAt(l.at.topic(), l.at.partition())
	if g == nil || p == nil || p.epoch != l.epoch || !e.isServed(p) {
		return nil, nil
	}
	if i, there := g.findShare(l.at); there {
		return g, g.shares[i]
	}
	return nil, nil
}

// advanceDeadLetters runs the next possible step for the pending dead letters with that id.
func (e *Engine) advanceDeadLetters(id uint32) {
	i := e.deadLettersIndex(id)
	l := e.shares.dlqWrites[i]
	g, sp := e.dlqSource(l)
	if g == nil { // a new leader of the partition starts these letters again
		e.shares.dlqWrites = lists.RemoveAt(e.shares.dlqWrites, i)
		return
	}
	if l.written > 0 {
		e.awaitDeadLetters(g, sp, l)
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
	if why := e.checkDLQTopic(topic); why != 0 {
		e.endDeadLetters(g, sp, l, why, protocol.None)
		return
	}
	t := e.topicNamed(topic)
	if t == nil {
		if code := e.createDLQTopic(topic); code != protocol.None {
			e.endDeadLetters(g, sp, l, protocol.DLQRefused, code)
			return
		}
		t = e.topicNamed(topic)
	}
	e.writeDeadLetters(g, sp, l, t.partitions[int(l.at.partition())%len(t.partitions)])
}

// checkDLQTopic returns the reason why a topic cannot receive dead letters, or 0 if it can.
func (e *Engine) checkDLQTopic(topic string) protocol.DLQOutcome {
	t := e.topicNamed(topic)
	switch {
	case topic == "":
		return protocol.DLQNoTopic
	case t != nil && t.config.Value[config.DLQEnabled] == 0:
		return protocol.DLQNotEnabled
	case t == nil && e.settings.Value[config.DLQAutoCreate] == 0:
		return protocol.DLQNoTopic
	case !strings.HasPrefix(topic, e.settings.Text(config.DLQTopicPrefix)):
		return protocol.DLQTopicPrefix
	}
	return 0
}

// createDLQTopic creates a dead letter topic with the brokers' default partition count and replication factor.
func (e *Engine) createDLQTopic(name string) protocol.Code {
	n := len(e.ready.Replies)
	(*handler)(e).CreateTopic(&protocol.CreateTopic{Name: name, Partitions: -1, ReplicationFactor: -1, Config: []protocol.ConfigEntry{
		{Name: "errors.deadletterqueue.group.enable", Value: "true"}, {Name: "message.timestamp.type", Value: "CreateTime"}}}, protocol.Request{})
	code := e.ready.Replies[n].Code
	e.ready.Replies = e.ready.Replies[:n] // drop the reply, because no client sent this request
	return code
}

// writeDeadLetters writes a batch of dead letters to partition p of the dead letter topic.
func (e *Engine) writeDeadLetters(g *group, sp *sharePartition, l *deadLetters, p *partition) {
	from := e.partitionAt(l.at.topic(), l.at.partition()).actingLeader()
	if to := p.leader(); to < 0 || !e.isLedByMain(p) || !e.canReach(from, to) {
		e.retryDeadLetters(g, sp, l, protocol.LeaderNotAvailable)
		return
	}
	bytes := e.buildDLQBatch(g, l, int64(p.config().Value[config.MaxBatchBytes]))
	_, _, code := e.produce(protocol.Request{Broker: p.leader()}, &protocol.Produce{Topic: p.topic.id, Partition: p.index, Acks: -1, Batch: bytes})
	if code != protocol.None {
		e.endDeadLetters(g, sp, l, protocol.DLQRefused, code)
		return
	}
	e.memory.since += int64(len(bytes))
	l.to, l.toEpoch, l.written = placeOf(p.topic.id, p.index), p.epoch, p.End
	e.setDLQTimer(l.id, e.now.Plus(defaultProduceTimeoutMs))
	e.awaitDeadLetters(g, sp, l)
}

// awaitDeadLetters checks a written batch of dead letters. It finishes the letters if they are replicated or their
// topic is deleted, and retries them if the leader has changed.
func (e *Engine) awaitDeadLetters(g *group, sp *sharePartition, l *deadLetters) {
	switch p := e.partitionAt(l.to.topic(), l.to.partition()); {
	case p == nil:
		e.endDeadLetters(g, sp, l, protocol.DLQRefused, protocol.UnknownTopicOrPartition)
	case p.epoch != l.toEpoch: // the leader has changed, so the letters may be lost
		l.written = 0
		e.retryDeadLetters(g, sp, l, protocol.NotLeaderOrFollower)
	case p.highWatermark() >= l.written:
		e.endDeadLetters(g, sp, l, protocol.DLQWritten, protocol.None)
	}
}

// retryDeadLetters schedules another attempt to write dead letters, with backoff. After dlqAttempts retries it gives
// up.
func (e *Engine) retryDeadLetters(g *group, sp *sharePartition, l *deadLetters, code protocol.Code) {
	if l.tries++; l.tries > dlqAttempts {
		e.endDeadLetters(g, sp, l, protocol.DLQRefused, code)
		return
	}
	e.setDLQTimer(l.id, e.now.Plus(min(protocol.Time(dlqWaitMs)<<(l.tries-1), maxDLQWaitMs)))
}

// endDeadLetters archives the source records, whether or not their dead letters were written. Kafka reports a failed
// dead letter only in the broker's log file.
func (e *Engine) endDeadLetters(g *group, sp *sharePartition, l *deadLetters, fate protocol.DLQOutcome, code protocol.Code) {
	ev := protocol.Event{Kind: protocol.KindDeadLetter, Code: code, Group: g.id, Topic: l.at.topic(), Partition: l.at.partition(), Offset: l.first, End: l.end,
		Epoch: int32(fate), Aux: -1, Bytes: []byte(e.settingsOf(g.name).DeadLetterTopic())}
	if fate == protocol.DLQWritten {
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
		e.setDLQTimer(l.id, e.now)
	} else if i := e.deadLettersIndex(l.id); i >= 0 {
		e.shares.dlqWrites = lists.RemoveAt(e.shares.dlqWrites, i)
	}
	e.storeShareChanges(g, sp, ev.Offset, ev.End)
}

// buildDLQBatch builds a batch of dead letters. The parameter most is its approximate size limit in bytes. The
// headers of each letter identify its source record. With errors.deadletterqueue.copy.record.enable, a letter also
// has the record's key and value.
func (e *Engine) buildDLQBatch(g *group, l *deadLetters, maximum int64) []byte {
	why := dlqDeliveryLimitMessage
	if l.rejected {
		why = dlqRejectedMessage
	}
	values := [...]string{e.TopicName(l.at.topic()), strconv.Itoa(int(l.at.partition())), "", g.name, strconv.Itoa(int(l.deliveries)), why}
	headers := make([]batch.RecordHeader, len(values))
	var b batch.Builder
	b.Reset(nil)
	copies := e.groupSetting(g.name, config.GroupDLQCopyRecord) != 0
	for l.next = l.first; l.next < l.end; l.next++ {
		values[2] = strconv.FormatInt(int64(l.next), 10)
		for i, value := range values {
			headers[i] = batch.RecordHeader{Key: []byte(dlqHeaders[i]), Value: []byte(value)}
		}
		var r batch.Record
		if copies {
			r = e.recordAt(l.at.topic(), l.at.partition(), l.next)
		}
		if l.next == l.first {
			// Add the first record even if it is too large: the topic then rejects the batch, and the group
			// reports why.
			b.Add(int64(e.wall()), r.Key, r.Value, headers)
		} else if b.AddWithin(maximum, &batch.Entry{Timestamp: int64(e.wall()), Key: r.Key, Value: r.Value, Headers: headers}) == 0 {
			break
		}
	}
	return b.Finish()
}
