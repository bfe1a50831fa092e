package client

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// Tick refreshes metadata, expires requests and batches that have timed out, and sends the batches that are ready.
func (p *Producer) Tick(now protocol.Time) {
	p.expire(now)
	p.refreshMetadata(now)
	p.sendTxnRequest(now)
	for p.drain(now) {
	}
	p.sendTxnRequest(now) // sending may have finished the last batch of a transaction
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

// Deadline returns the time when Tick must next be called. It returns false if no work is pending.
func (p *Producer) Deadline() (at protocol.Time, ok bool) {
	soonest := func(t protocol.Time) {
		if !ok || t < at {
			at, ok = t, true
		}
	}
	for _, t := range p.topics {
		if t.known && !p.closing {
			soonest(max(p.staleAt(t), p.asked.next()))
		}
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
			case p.canSendBatch(part):
				soonest(max(p.readyAt(part), p.usableAt(part.lead.broker)))
			}
			soonest(part.queue[0].created.Plus(protocol.Time(p.cfg.DeliveryTimeoutMs)))
		}
	}
	for _, b := range p.sent {
		soonest(min(b.deadline, b.created.Plus(protocol.Time(p.cfg.DeliveryTimeoutMs))))
	}
	if t, wanted := p.txnRequestDue(); wanted {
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

// readyAt returns the earliest time when the oldest batch of a partition may be sent.
func (p *Producer) readyAt(part *producerPart) protocol.Time {
	b := part.queue[0]
	if !b.open || p.flushing || p.state == Committing {
		return b.notUntil
	}
	return b.created.Plus(protocol.Time(p.cfg.LingerMs))
}

// canSendBatch reports whether the next batch of a partition may be sent. It returns false if the leader has too
// many requests in flight, or if the batch must wait to keep the sequence order.
func (p *Producer) canSendBatch(part *producerPart) bool {
	n := int64(0)
	for i := range p.rounds {
		if p.rounds[i].broker == part.lead.broker {
			n++
		}
	}
	return n < p.cfg.MaxInFlight && (p.cfg.MaxInFlight > 1 || part.inFlight == 0) && p.inSequence(part)
}

// drain sends at most one request to each broker, with the oldest batch of every partition that is ready. It
// reports whether it sent any request.
func (p *Producer) drain(now protocol.Time) bool {
	before := p.serial
	for _, t := range p.topics {
		for _, i := range t.busy {
			part := &t.parts[i]
			if len(part.queue) == 0 || p.readyAt(part) > now {
				continue
			}
			if part.lead.broker < 0 {
				p.markMetadataStale(t, now)
				continue
			}
			round := lists.Index(len(p.rounds), func(i int) bool { return p.rounds[i].serial > before && p.rounds[i].broker == part.lead.broker })
			if round < 0 {
				if !p.canSendBatch(part) || !p.canReach(part.lead.broker, now) {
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

// shortQueue is a limit on the queue length. Up to this length, pop shifts the remaining batches to the front.
const shortQueue = 32

// pop removes and returns the oldest batch of a partition. A short queue is shifted, so that its array is reused.
// A long queue is resliced, because a producer that is faster than the cluster can queue a million batches.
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
	b.deadline = requestDeadline(now, p.cfg.RequestTimeoutMs)
	b.cmd = protocol.Produce{Topic: t.id, Partition: b.part, Acks: p.cfg.Acks, Batch: b.bytes,
		TimeoutMs: int32(p.cfg.RequestTimeoutMs), TransactionalID: p.cfg.TransactionalID}
	p.requests = append(p.requests, Request{Token: b.token, Broker: b.broker, Command: &b.cmd, Round: b.round})
	p.view.Queued -= b.records
	if p.cfg.Acks == 0 {
		p.completeBatch(b, now, -1)
		return
	}
	p.view.InFlight += b.records
	part.inFlight++
	p.sent = append(p.sent, b)
}

// completeBatch counts a batch as acknowledged and releases it. base is the batch's first offset, or -1 if
// unknown.
func (p *Producer) completeBatch(b *producerBatch, now protocol.Time, base protocol.Offset) {
	p.view.Acked += b.records
	// Use the topic id of the request: the topic may have been deleted and created again since.
	p.facts = append(p.facts, Fact{At: now, Kind: FactSent, Topic: b.topic.name, ID: b.cmd.Topic,
		Partition: b.part, Offset: base, End: base + protocol.Offset(b.records)})
	p.release(b)
}

func (p *Producer) failBatch(b *producerBatch, now protocol.Time, code protocol.Code) {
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

// maxSpareBatches limits how many finished batches are kept for reuse.
const maxSpareBatches = 256

// release returns a batch's memory to buffer.memory and keeps the batch for reuse. With acks=0 the batch is not
// reused, because the request refers to its bytes until Sent is called.
func (p *Producer) release(b *producerBatch) {
	p.memory -= b.memory
	if p.cfg.Acks != 0 && b.sealed && len(p.spare) < maxSpareBatches {
		p.spare = append(p.spare, b)
	}
}

// Reply handles the reply to a request. It ignores replies to requests that the producer has abandoned.
func (p *Producer) Reply(now protocol.Time, r *protocol.Reply) {
	switch {
	case r.Token == 0:
		return
	case r.Token == p.asked.token:
		p.handleMetadataReply(now, r)
	case r.Token == p.txnToken:
		p.handleTxnReply(now, r)
	case brokerIn(r.Token) != 0:
		p.updateConnection(now, r)
	default:
		i := lists.Index(len(p.sent), func(i int) bool { return p.sent[i].token == r.Token })
		if i < 0 {
			return
		}
		p.handleProduceReply(p.removeInFlight(i), now, r)
	}
	p.Tick(now)
}

// BatchOf describes the batch that waits for the reply with a token. It returns 0 records for any other token.
func (p *Producer) BatchOf(token protocol.Token) (topic protocol.TopicID, partition protocol.Partition, records int64) {
	for _, b := range p.sent {
		if b.token == token {
			return b.cmd.Topic, b.part, b.records
		}
	}
	return 0, 0, 0
}

// handleProduceReply completes, splits or retries a batch, depending on the code of the reply.
func (p *Producer) handleProduceReply(b *producerBatch, now protocol.Time, r *protocol.Reply) {
	if r.Code == protocol.NetworkException {
		p.handleDisconnect(b.broker, now)
	} else {
		p.markWorking(b.broker, now, r)
	}
	switch {
	case r.Code == protocol.None || r.Code == protocol.DuplicateSequenceNumber:
		base := r.Offset
		if r.Code != protocol.None {
			base = -1
		}
		p.noteAcked(b)
		p.completeBatch(b, now, base)
	case r.Code == protocol.MessageTooLarge && b.records > 1:
		p.splitBatch(b)
	default:
		p.retry(b, now, r.Code)
	}
}

// handleDisconnect handles a broken connection to a broker. It marks all metadata as stale, and retries or fails
// the batches in flight to that broker.
func (p *Producer) handleDisconnect(broker int32, now protocol.Time) {
	p.markBroken(broker, now)
	for _, t := range p.topics {
		p.markMetadataStale(t, now)
	}
	for {
		i := lists.Index(len(p.sent), func(i int) bool { return p.sent[i].broker == broker })
		if i < 0 {
			return
		}
		p.retry(p.removeInFlight(i), now, protocol.NetworkException)
	}
}

// markMetadataStale makes the producer request the topic's metadata again.
func (p *Producer) markMetadataStale(t *producerTopic, now protocol.Time) {
	t.fresh = min(t.fresh, now-protocol.Time(p.cfg.MetadataMaxAgeMs))
}

// removeInFlight removes batch i from the in-flight list and returns it.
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

// retry puts a batch back into its queue. If the batch has timed out, has no retries left or cannot be retried
// after this error, retry fails it instead.
func (p *Producer) retry(b *producerBatch, now protocol.Time, code protocol.Code) {
	if code.RefreshMetadata() {
		p.markMetadataStale(b.topic, now)
	}
	late := now-b.created >= protocol.Time(p.cfg.DeliveryTimeoutMs)
	if late || b.attempts > p.cfg.Retries || !p.mayRetry(b, code) {
		p.abandonBatch(b, now, code, b.attempts <= p.cfg.Retries && !late)
		return
	}
	p.view.Retry = Retry{protocol.TopicPartition{Topic: b.topic.name, Partition: b.part}, now, code}
	failures := int(b.attempts) - 1
	b.notUntil = now.Plus(p.backoff(p.cfg.RetryBackoffMs, retryMaxMs, &failures))
	p.requeue(b)
}

// expire handles requests that have timed out and batches that are older than delivery.timeout.ms.
func (p *Producer) expire(now protocol.Time) {
	limit := protocol.Time(p.cfg.DeliveryTimeoutMs)
	for {
		i := lists.Index(len(p.sent), func(i int) bool { return p.sent[i].deadline <= now || now-p.sent[i].created >= limit })
		if i < 0 {
			break
		}
		if b := p.sent[i]; b.deadline <= now {
			p.handleDisconnect(b.broker, now)
		} else {
			p.expireBatch(p.removeInFlight(i), now)
		}
	}
	for _, t := range p.topics {
		for _, i := range t.busy {
			part := &t.parts[i]
			for len(part.queue) > 0 && now-part.queue[0].created >= limit {
				b := part.pop()
				p.view.Queued -= b.records
				p.expireBatch(b, now)
			}
		}
		gone := 0
		for gone < len(t.early) && now-t.early[gone].accepted >= limit {
			gone++
		}
		p.failEarlyRecords(t, gone, now, protocol.RequestTimedOut)
	}
}

// expireBatch fails a batch that is older than delivery.timeout.ms. If the batch was already retried, the broker
// may have written it. The partition's next sequence number is then uncertain, so it is marked as unresolved.
func (p *Producer) expireBatch(b *producerBatch, now protocol.Time) {
	if b.sequenced && b.attempts > 1 {
		part := &b.topic.parts[b.part]
		part.unresolved, part.expected = true, addSequence(b.seq, b.records)
	}
	p.abandonBatch(b, now, protocol.RequestTimedOut, false)
}
