package client

import (
	"partita/engine/batch"
	"partita/engine/lists"
	"partita/engine/protocol"
)

// Tick asks for metadata, gives up what took too long and sends what is ready.
func (p *Producer) Tick(now protocol.Time) {
	p.expire(now)
	p.refresh(now)
	p.transact(now)
	for p.drain(now) {
	}
	p.transact(now) // what came to its end by that
	for _, t := range p.topics {
		t.busy = lists.RemoveFunc(t.busy, func(i protocol.Partition) bool {
			part := &t.parts[i]
			return len(part.queue) == 0 && part.inFlight == 0 && !part.unresolved && !part.rewrite
		})
	}
	if p.Idle() {
		p.flushing = p.closing
	}
}

// Deadline is when Tick is next due; false when nothing is.
func (p *Producer) Deadline() (at protocol.Time, ok bool) {
	soonest := func(t protocol.Time) {
		if !ok || t < at {
			at, ok = t, true
		}
	}
	for _, t := range p.topics {
		if len(t.early) > 0 {
			soonest(p.asked.next())
			soonest(t.early[0].accepted.Plus(protocol.Time(p.cfg.DeliveryTimeoutMs)))
		}
		for _, i := range t.busy {
			part := &t.parts[i]
			if len(part.queue) == 0 {
				continue
			}
			switch {
			case part.lead.broker < 0:
				soonest(max(p.readyAt(part), p.asked.next()))
			case p.mayGo(part):
				soonest(max(p.readyAt(part), p.usableAt(part.lead.broker)))
			}
			soonest(part.queue[0].created.Plus(protocol.Time(p.cfg.DeliveryTimeoutMs)))
		}
	}
	for _, b := range p.sent {
		soonest(min(b.deadline, b.created.Plus(protocol.Time(p.cfg.DeliveryTimeoutMs))))
	}
	if t, wanted := p.transactAt(); wanted {
		soonest(t)
	}
	return at, ok
}

func (a *askedMetadata) next() protocol.Time {
	if a.token != 0 {
		return a.deadline
	}
	return a.notUntil
}

// readyAt is when the oldest batch of a partition may be sent.
func (p *Producer) readyAt(part *producerPart) protocol.Time {
	b := part.queue[0]
	if !b.open || p.flushing || p.state == Committing {
		return b.notUntil
	}
	return b.created.Plus(protocol.Time(p.cfg.LingerMs))
}

// mayGo holds back a partition whose broker has too many requests under way, or whose
// next batch must not be sent yet for its sequence.
func (p *Producer) mayGo(part *producerPart) bool {
	n := int64(0)
	for i := range p.rounds {
		if p.rounds[i].broker == part.lead.broker {
			n++
		}
	}
	return n < p.cfg.MaxInFlight && (p.cfg.MaxInFlight > 1 || part.inFlight == 0) && p.inSequence(part)
}

// drain sends one request to each broker: the oldest batch of every partition that is
// ready. It reports whether there was one.
func (p *Producer) drain(now protocol.Time) bool {
	before := p.serial
	for _, t := range p.topics {
		for _, i := range t.busy {
			part := &t.parts[i]
			if len(part.queue) == 0 || p.readyAt(part) > now {
				continue
			}
			if part.lead.broker < 0 {
				p.outdated(t, now)
				continue
			}
			round := lists.Index(len(p.rounds), func(i int) bool { return p.rounds[i].serial > before && p.rounds[i].broker == part.lead.broker })
			if round < 0 {
				if !p.mayGo(part) || !p.reaches(part.lead.broker, now) {
					continue
				}
				p.serial++
				round = len(p.rounds)
				p.rounds = append(p.rounds, newRound(p.serial, part.lead.broker))
			} else if part.inFlight > 0 && p.cfg.MaxInFlight == 1 || !p.inSequence(part) {
				continue
			}
			p.dispatch(t, part, &p.rounds[round], now)
		}
	}
	if p.cfg.Acks == 0 {
		p.rounds = p.rounds[:0]
	}
	return p.serial > before
}

func newRound(serial uint64, broker int32) round { return round{serial: serial, broker: broker} }

// shortQueue is the length up to which batches are moved up when the oldest one goes.
const shortQueue = 32

// pop takes the oldest batch of a partition. Nearly always there are few, and the same
// memory serves for ever; a producer that is faster than the cluster may have a million.
func (part *producerPart) pop() *producerBatch {
	b := part.queue[0]
	if len(part.queue) <= shortQueue {
		part.queue = append(part.queue[:0], part.queue[1:]...)
	} else {
		part.queue[0] = nil
		part.queue = part.queue[1:]
	}
	return b
}

// dispatch sends the oldest batch of a partition.
func (p *Producer) dispatch(t *producerTopic, part *producerPart, r *round, now protocol.Time) {
	b := part.pop()
	p.seal(part, b)
	p.token++
	b.token, b.broker, b.round = p.token, r.broker, r.serial
	if p.cfg.Acks == 0 {
		b.token = tokenFor(r.broker, p.token)
	}
	r.left++
	b.attempts++
	b.deadline = requestEnds(now, p.cfg.RequestTimeoutMs)
	b.cmd = protocol.Produce{Topic: t.id, Partition: b.part, Acks: p.cfg.Acks, Batch: b.bytes,
		TimeoutMs: int32(p.cfg.RequestTimeoutMs), TransactionalID: p.cfg.TransactionalID}
	p.requests = append(p.requests, Request{Token: b.token, Broker: b.broker, Command: &b.cmd})
	p.view.Queued -= b.records
	if p.cfg.Acks == 0 {
		p.acked(b, now, -1)
		return
	}
	p.view.InFlight += b.records
	part.inFlight++
	p.sent = append(p.sent, b)
}

// acked ends a batch that the cluster has, at base (-1 when it does not say).
func (p *Producer) acked(b *producerBatch, now protocol.Time, base protocol.Offset) {
	p.view.Acked += b.records
	p.facts = append(p.facts, Fact{At: now, Kind: FactSent, Topic: b.topic.name, ID: b.topic.id,
		Partition: b.part, Offset: base, End: base + protocol.Offset(b.records)})
	p.release(b)
}

func (p *Producer) failed(b *producerBatch, now protocol.Time, code protocol.Code) {
	p.view.Failed += b.records
	f := Fact{At: now, Kind: FactSendFailed, Code: code, Topic: b.topic.name, ID: b.topic.id,
		Partition: b.part, Offset: -1, End: protocol.Offset(b.records)}
	if b.attempts > 0 {
		h, _ := batch.Parse(b.bytes)
		f.CRC = h.CRC
	}
	p.facts = append(p.facts, f)
	p.release(b)
}

// spareMost bounds the batches that are kept to be used again.
const spareMost = 256

// release gives a batch's memory back. With acks=0 the request is lent until Sent, so
// its bytes must not be used again yet; such batches are left to the collector.
func (p *Producer) release(b *producerBatch) {
	p.memory -= b.memory
	if p.cfg.Acks != 0 && b.sealed && len(p.spare) < spareMost {
		p.spare = append(p.spare, b)
	}
}

// Reply takes the answer to one request. Answers to requests given up are ignored.
func (p *Producer) Reply(now protocol.Time, r *protocol.Reply) {
	switch {
	case r.Token == 0:
		return
	case r.Token == p.asked.token:
		p.metadata(now, r)
	case r.Token == p.txnToken:
		p.txnAnswered(now, r)
	case brokerIn(r.Token) != 0:
		p.connection(now, r)
	default:
		i := lists.Index(len(p.sent), func(i int) bool { return p.sent[i].token == r.Token })
		if i < 0 {
			return
		}
		p.answered(p.removeInFlight(i), now, r)
	}
	p.Tick(now)
}

// answered takes the answer to a batch.
func (p *Producer) answered(b *producerBatch, now protocol.Time, r *protocol.Reply) {
	if r.Code == protocol.NetworkException {
		p.hangUp(b.broker, now)
	} else {
		p.works(b.broker, now, r)
	}
	switch {
	case r.Code == protocol.None || r.Code == protocol.DuplicateSequenceNumber:
		base := r.Offset
		if r.Code != protocol.None {
			base = -1
		}
		p.noteAcked(b)
		p.acked(b, now, base)
	case r.Code == protocol.MessageTooLarge && b.records > 1:
		p.splitUp(b)
	default:
		p.retry(b, now, r.Code)
	}
}

// hangUp ends all that is under way to a broker whose connection broke.
func (p *Producer) hangUp(broker int32, now protocol.Time) {
	p.broken(broker, now)
	for _, t := range p.topics {
		p.outdated(t, now)
	}
	for {
		i := lists.Index(len(p.sent), func(i int) bool { return p.sent[i].broker == broker })
		if i < 0 {
			return
		}
		p.retry(p.removeInFlight(i), now, protocol.NetworkException)
	}
}

// outdated has a topic's metadata asked for again.
func (p *Producer) outdated(t *producerTopic, now protocol.Time) {
	t.fresh = min(t.fresh, now-protocol.Time(p.cfg.MetadataMaxAgeMs))
}

// removeInFlight takes batch i from those under way.
func (p *Producer) removeInFlight(i int) *producerBatch {
	b := p.sent[i]
	p.sent = lists.RemoveAt(p.sent, i)
	p.view.InFlight -= b.records
	b.topic.parts[b.part].inFlight--
	if i := lists.Index(len(p.rounds), func(i int) bool { return p.rounds[i].serial == b.round }); i >= 0 {
		if p.rounds[i].left--; p.rounds[i].left == 0 {
			p.rounds = lists.RemoveAt(p.rounds, i)
		}
	}
	return b
}

// retry puts a batch back into its queue, or gives it up.
func (p *Producer) retry(b *producerBatch, now protocol.Time, code protocol.Code) {
	if code.RefreshMetadata() {
		p.outdated(b.topic, now)
	}
	late := now-b.created >= protocol.Time(p.cfg.DeliveryTimeoutMs)
	if late || b.attempts > p.cfg.Retries || !p.mayRetry(b, code) {
		p.giveUp(b, now, code, b.attempts <= p.cfg.Retries && !late)
		return
	}
	failures := int(b.attempts) - 1
	b.notUntil = now.Plus(p.backoff(p.cfg.RetryBackoffMs, retryMaxMs, &failures))
	p.requeue(b)
}

// expire handles requests without an answer and batches older than
// delivery.timeout.ms.
func (p *Producer) expire(now protocol.Time) {
	limit := protocol.Time(p.cfg.DeliveryTimeoutMs)
	for {
		i := lists.Index(len(p.sent), func(i int) bool { return p.sent[i].deadline <= now || now-p.sent[i].created >= limit })
		if i < 0 {
			break
		}
		if b := p.sent[i]; b.deadline <= now {
			p.hangUp(b.broker, now)
		} else {
			p.overdue(p.removeInFlight(i), now)
		}
	}
	for _, t := range p.topics {
		for _, i := range t.busy {
			part := &t.parts[i]
			for len(part.queue) > 0 && now-part.queue[0].created >= limit {
				b := part.pop()
				p.view.Queued -= b.records
				p.overdue(b, now)
			}
		}
		gone := 0
		for gone < len(t.early) && now-t.early[gone].accepted >= limit {
			gone++
		}
		p.dropEarly(t, gone, now, protocol.RequestTimedOut)
	}
}

// overdue gives up a batch that is older than delivery.timeout.ms. One that was sent
// before may have been written or not.
func (p *Producer) overdue(b *producerBatch, now protocol.Time) {
	if b.sequenced && b.attempts > 1 {
		part := &b.topic.parts[b.part]
		part.unresolved, part.expected = true, addSequence(b.seq, b.records)
	}
	p.giveUp(b, now, protocol.RequestTimedOut, false)
}
