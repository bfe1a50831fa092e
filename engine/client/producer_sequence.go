package client

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// This file manages the sequence numbers of an idempotent producer. It follows Java's TransactionManager and
// RecordAccumulator. A producer without idempotence has no sequence numbers.

func addSequence(seq int32, n int64) int32 { return batch.AddSequence(seq, int32(n)) }

// follows reports whether sequence number b comes after a. Sequence numbers wrap around after 2^31-1.
func follows(a, b int32) bool {
	d := uint32(b-a) & maxInt32
	return d > 0 && d < 1<<30
}

// inSequence reports whether the next batch of a partition can be sent without breaking the order of sequence
// numbers.
func (p *Producer) inSequence(part *producerPart) bool {
	if !p.idempotent {
		return true
	}
	if p.id < 0 || p.state == FatalError || p.state == AbortableError {
		return false
	}
	b := part.queue[0]
	first := p.firstUnfinishedBatch(part)
	// Resend a batch only when no earlier batch is unfinished.
	if b.sequenced {
		return first == nil || !follows(first.seq, b.seq)
	}
	stale := part.id != p.id || part.epoch != p.epoch
	return !part.unresolved && (first == nil || !stale && part.batches-first.nth < min(window, p.cfg.MaxInFlight))
}

// window is the number of batches that a broker remembers for each producer and partition. The producer does not
// send a new batch that is 5 or more batches ahead of an unanswered batch. Java needs no such check, because TCP
// keeps responses in order. The simulated network, however, can lose a single response.
const window = 5

// firstUnfinishedBatch returns the batch with the lowest sequence number that is in flight or waits for a retry.
// It returns nil if the partition has no such batch.
func (p *Producer) firstUnfinishedBatch(part *producerPart) (first *producerBatch) {
	look := func(b *producerBatch) {
		if b.sequenced && &b.topic.parts[b.part] == part && (first == nil || follows(b.seq, first.seq)) {
			first = b
		}
	}
	for i := 0; part.inFlight > 0 && i < len(p.sent); i++ {
		look(p.sent[i])
	}
	for _, b := range part.queue {
		if !b.sequenced {
			break
		}
		look(b)
	}
	return first
}

// seal encodes a batch before it is sent. An idempotent producer also assigns the sequence number on the first
// send.
func (p *Producer) seal(part *producerPart, b *producerBatch) {
	if p.idempotent && !b.sequenced {
		if part.id != p.id || part.epoch != p.epoch {
			part.id, part.epoch, part.next, part.acked = p.id, p.epoch, 0, -1
		}
		b.sequenced, b.id, b.epoch, b.seq = true, p.id, p.epoch, part.next
		part.next = addSequence(part.next, b.records)
		b.nth = part.batches
		part.batches++
	}
	if b.sealed {
		return
	}
	b.open, b.sealed = false, true
	h := &b.build.Header
	if b.sequenced {
		h.ProducerID, h.ProducerEpoch, h.BaseSequence = b.id, b.epoch, b.seq
	}
	if p.cfg.TransactionalID != "" {
		h.Attributes |= batch.Transactional
		p.started = true
	}
	b.bytes = b.build.Finish()
}

// resequence gives a batch a new producer id, epoch and sequence number. A batch that results from a split is not
// sealed yet, so it has no encoded header to update.
func (b *producerBatch) resequence(id int64, epoch int16, seq int32) {
	b.id, b.epoch, b.seq, b.reset = id, epoch, seq, true
	if !b.sealed {
		return
	}
	h, _ := batch.Parse(b.bytes)
	h.ProducerID, h.ProducerEpoch, h.BaseSequence = id, epoch, seq
	h.Append(b.bytes[:0])
	batch.Seal(b.bytes)
}

// noteAcked records the partition's last acknowledged sequence number.
func (p *Producer) noteAcked(b *producerBatch) {
	part := &b.topic.parts[b.part]
	if last := addSequence(b.seq, b.records-1); b.sequenced && b.epoch == part.epoch && (part.acked < 0 || follows(part.acked, last)) {
		part.acked = last
	}
}

// mayRetry reports whether a batch may be sent again after an error, like Java's canRetry.
func (p *Producer) mayRetry(b *producerBatch, code protocol.Code) bool {
	part := &b.topic.parts[b.part]
	switch {
	case !b.sequenced:
	case code == protocol.UnknownProducerID:
		if b.reset {
			return true
		}
		if p.cfg.TransactionalID == "" {
			p.requestEpochBump(part)
			return true
		}
	case code == protocol.OutOfOrderSequenceNumber:
		if !part.unresolved && (b.reset || addSequence(part.acked, 1) != b.seq) {
			return true // an earlier batch is missing and will be retried too
		}
		if part.acked < 0 && part.inFlight > 0 {
			// Retry, because a later batch may have reached the broker first. Over TCP, the producer would already
			// have the response to that later batch.
			return true
		}
		if p.cfg.TransactionalID == "" {
			p.requestEpochBump(part)
			return true
		}
	}
	return reactionTo(callProduce, code).isRetry()
}

// requeue puts a batch back into its queue, in sequence order. A batch without a sequence number goes to the
// front.
func (p *Producer) requeue(b *producerBatch) {
	part := &b.topic.parts[b.part]
	at := 0
	for b.sequenced && at < len(part.queue) && part.queue[at].sequenced && follows(part.queue[at].seq, b.seq) {
		at++
	}
	part.queue = lists.InsertAt(part.queue, at, b)
	p.view.Queued += b.records
}

// requestEpochBump schedules a new producer epoch, because the partition's sequence numbers are broken.
func (p *Producer) requestEpochBump(part *producerPart) {
	p.bump, part.rewrite = true, true
}

// abandonBatch fails a batch. This leaves a gap in the sequence numbers, which must not block later batches. So an
// idempotent producer bumps its epoch if the parameter adjust is true, and a transactional producer must abort its
// transaction.
func (p *Producer) abandonBatch(b *producerBatch, now protocol.Time, code protocol.Code, adjust bool) {
	part := &b.topic.parts[b.part]
	if p.idempotent {
		switch {
		case code == protocol.ClusterAuthorizationFailed, code == protocol.TransactionalIDAuthorizationFailed,
			code == protocol.ProducerFenced, code == protocol.UnsupportedVersion, code == protocol.InvalidProducerIDMapping:
			p.setFatalError(now, code)
		case p.cfg.TransactionalID != "":
			p.setAbortableError(now, code)
		case adjust && b.sequenced:
			p.requestEpochBump(part)
		}
	}
	p.failBatch(b, now, code)
}

// resolveSequences unblocks partitions in which an expired batch may or may not have been written. It waits until
// the partition has no unfinished batch. Then it bumps the producer epoch if necessary. A producer without
// transactions bumps its epoch locally, without a request.
func (p *Producer) resolveSequences(now protocol.Time) {
	for _, t := range p.topics {
		for _, i := range t.busy {
			part := &t.parts[i]
			switch {
			case !part.unresolved || p.firstUnfinishedBatch(part) != nil:
				continue
			case addSequence(part.acked, 1) == part.expected: // the expired batch was written
			case p.cfg.TransactionalID != "":
				p.setAbortableError(now, protocol.RequestTimedOut)
			default:
				p.requestEpochBump(part)
			}
			part.unresolved = false
		}
	}
	if !p.bump || p.id < 0 {
		return
	}
	p.bump = false
	if p.cfg.TransactionalID != "" {
		return // ending the transaction bumps the epoch
	}
	if p.epoch++; p.epoch < 0 { // the epoch overflowed after 32767: get a new producer id
		p.id, p.epoch, p.state = -1, -1, Uninitialized
	}
	for _, t := range p.topics {
		for _, i := range t.busy {
			if t.parts[i].rewrite {
				p.rewriteSequences(&t.parts[i])
			}
		}
	}
}

// rewriteSequences restarts a partition's sequence numbers at 0 in the new epoch. It also renumbers the batches
// that wait for a retry.
func (p *Producer) rewriteSequences(part *producerPart) {
	part.rewrite, part.unresolved = false, false
	part.id, part.epoch, part.next, part.acked = p.id, p.epoch, 0, -1
	give := func(b *producerBatch) {
		b.resequence(p.id, p.epoch, part.next)
		part.next = addSequence(part.next, b.records)
	}
	for _, b := range part.queue {
		if b.sequenced && p.id >= 0 {
			give(b)
		}
	}
}

// splitBatch splits a batch that the broker rejected as too large, and queues the parts. The first split aims at
// batch.size. Each further split halves the size.
func (p *Producer) splitBatch(big *producerBatch) {
	target := p.cfg.BatchSize
	h, _ := batch.Parse(big.bytes)
	if big.split || int64(len(big.bytes)) <= target {
		target = int64(len(big.bytes)) / 2
	}
	part := &big.topic.parts[big.part]
	seq, at := big.seq, 0
	var small *producerBatch
	put := func() {
		if small == nil {
			return
		}
		if big.sequenced {
			small.sequenced, small.id, small.epoch, small.seq, small.reset = true, big.id, big.epoch, seq, big.reset
			small.nth = big.nth
			seq = addSequence(seq, small.records)
		}
		small.open, small.split, small.attempts = false, true, big.attempts
		for big.sequenced && at < len(part.queue) && part.queue[at].sequenced && follows(part.queue[at].seq, small.seq) {
			at++
		}
		part.queue = lists.InsertAt(part.queue, at, small)
		at++
		p.view.Queued += small.records
	}
	var r batch.Record
	for it := batch.Records(big.bytes); it.Next(&r); {
		var headers []batch.RecordHeader
		var one batch.RecordHeader
		for hs := r.Headers(); hs.Next(&one); {
			headers = append(headers, one)
		}
		e := batch.Entry{Timestamp: h.Timestamp(&r), Key: r.Key, Value: r.Value, Headers: headers}
		if small == nil || small.build.AddWithin(target, &e) == 0 {
			put()
			small = p.newBatch(big.topic, big.part, big.created)
			small.build.AddWithin(batch.MaxSize, &e)
		}
		small.records++
		small.memory += bufferBytes(&e)
	}
	put()
	p.spare = append(p.spare, big)
}
