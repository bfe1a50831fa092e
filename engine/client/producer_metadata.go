package client

import (
	"slices"

	"partita/engine/kafka/protocol"
)

// failEarlyRecords fails the first n records that are waiting for the metadata of topic t.
func (p *Producer) failEarlyRecords(t *producerTopic, n int, now protocol.Time, code protocol.Code) {
	if n == 0 {
		return
	}
	for i := range t.early[:n] {
		p.memory -= bufferBytes(&t.early[i].Entry)
	}
	t.early = slices.Delete(t.early, 0, n)
	p.view.Queued -= int64(n)
	p.view.Failed += int64(n)
	p.facts = append(p.facts, Fact{At: now, Kind: FactSendFailed, Code: code, Topic: t.name, Partition: -1,
		Offset: -1, End: protocol.Offset(n)})
}

// metadataMaxIdleMs is metadata.max.idle.ms: a producer forgets a topic to which it has sent nothing for this long.
const metadataMaxIdleMs = 300_000

// staleAt returns the time at which the metadata of a known topic is too old (metadata.max.age.ms).
func (p *Producer) staleAt(t *producerTopic) protocol.Time {
	return t.fresh.Plus(protocol.Time(p.cfg.MetadataMaxAgeMs))
}

// refreshMetadata requests metadata for topics whose metadata is stale, and for topics that have waiting records. It
// forgets an idle topic instead (ProducerMetadata.retainTopic).
func (p *Producer) refreshMetadata(now protocol.Time) {
	a := &p.asked
	if a.token != 0 && now >= a.deadline {
		a.token = 0
	}
	if a.token != 0 || now < a.notUntil {
		return
	}
	a.cmd.Names, a.cmd.Create = a.cmd.Names[:0], true
	for _, t := range p.topics {
		isStale := t.known && now >= p.staleAt(t)
		if isStale && len(t.busy) == 0 && now-t.used >= metadataMaxIdleMs {
			t.known, isStale = false, false
		}
		if isStale || len(t.early) > 0 {
			a.cmd.Names = append(a.cmd.Names, t.name)
		}
	}
	if len(a.cmd.Names) == 0 {
		return
	}
	p.token++
	a.token, a.deadline = p.token, requestDeadline(now, p.cfg.RequestTimeoutMs)
	p.requests = append(p.requests, Request{Token: a.token, Command: &a.cmd})
}

func (p *Producer) handleMetadataReply(now protocol.Time, r *protocol.Reply) {
	a := &p.asked
	a.token = 0
	body, ok := r.Body.(*protocol.MetadataReply)
	if !ok {
		a.notUntil = now.Plus(p.backoff(p.cfg.RetryBackoffMs, retryMaxMs, &a.failures))
		return
	}
	a.notUntil, a.failures = now.Plus(protocol.Time(max(1, p.cfg.RetryBackoffMs))), 0
	for i := range body.Topics {
		m := &body.Topics[i]
		t := p.topic(m.Name)
		switch {
		case m.Code == protocol.None:
			p.applyMetadata(t, m, now)
		case reactionTo(callMetadata, m.Code) == givesUp:
			t.fresh = now
			p.failEarlyRecords(t, len(t.early), now, m.Code)
		default:
			t.fresh = now
		}
	}
}

// applyMetadata stores a topic's metadata and adds the records that waited for it to batches.
func (p *Producer) applyMetadata(t *producerTopic, m *protocol.TopicMetadata, now protocol.Time) {
	again := t.id != 0 && t.id != m.Topic // the topic was deleted and created again
	t.id, t.known, t.fresh, t.count = m.Topic, true, now, int32(len(m.Partitions))
	for len(t.parts) < len(m.Partitions) {
		t.parts = append(t.parts, producerPart{lead: unknownLeader, id: -1, epoch: -1, acked: -1})
	}
	for i := range m.Partitions {
		if again {
			t.parts[i].lead = unknownLeader
		}
		t.parts[i].lead.applyMetadata(&m.Partitions[i])
	}
	early := t.early
	t.early = nil
	for i := range early {
		e := &early[i]
		if e.partition >= t.count {
			t.early = append(t.early, *e)
			continue
		}
		p.add(t, e.accepted, e.partition, &e.Entry)
	}
	p.failEarlyRecords(t, len(t.early), now, protocol.UnknownTopicOrPartition)
}
