package engine

import (
	"partita/engine/batch"
	"partita/engine/protocol"
)

// Produces with acks=all that wait for the in-sync replicas (Kafka: delayed produces in purgatory).

// defaultProduceTimeoutMs stands for Produce.TimeoutMs 0 (request.timeout.ms of clients).
const defaultProduceTimeoutMs = 30_000

// delayedProduce is a reply that is held back until the high watermark reaches end.
type delayedProduce struct {
	end   protocol.Offset
	until protocol.Time
	reply protocol.Reply
}

// awaitProduce holds back the reply to an acks=all produce until all in-sync replicas
// have its records. False: they have.
func (e *Engine) awaitProduce(req protocol.Request, c *protocol.Produce, base protocol.Offset, at protocol.Time) bool {
	p := e.partitionAt(c.Topic, c.Partition)
	if p.rep == nil {
		return false
	}
	r, _ := e.acting(req.Broker, p)
	h, _ := batch.Parse(c.Batch)
	end := base + protocol.Offset(h.LastOffsetDelta) + 1
	if end <= r.hw {
		return false
	}
	ms := int64(c.TimeoutMs)
	if ms <= 0 {
		ms = defaultProduceTimeoutMs
	}
	e.await(p, r, delayedProduce{end: end, reply: protocol.Reply{To: req.From, Token: req.Token, Offset: base, At: at, ThrottleMs: req.ThrottleMs}}, ms)
	return true
}

// await holds back a reply until the high watermark of the leader reaches end.
func (e *Engine) await(p *partition, r *replica, w delayedProduce, timeoutMs int64) {
	w.until = e.now.Plus(protocol.Time(timeoutMs))
	r.lead.delayed = append(r.lead.delayed, w)
	e.watchProduces(p, r, w.until)
}

// watchProduces sees to it that a timer looks at who waits, at a time at the latest. There
// is one for all, however many are answered before it.
func (e *Engine) watchProduces(p *partition, r *replica, until protocol.Time) {
	if l := r.lead; l.wakes == 0 || until < l.wakes {
		l.wakes = e.timers.set(timer{at: until, kind: timerProduce, owner: uint32(p.topic.id), key: p.key(r.broker)})
	}
}

func (e *Engine) completeProduces(p *partition, r *replica) {
	l, n := r.lead, 0
	for n < len(l.delayed) && l.delayed[n].end <= r.hw {
		w := l.delayed[n]
		n++
		if p.belowMinISR(l) {
			w.fail(protocol.NotEnoughReplicasAfterAppend)
		}
		e.ready.Replies = append(e.ready.Replies, w.reply)
	}
	if l.delayed = l.delayed[n:]; len(l.delayed) == 0 {
		l.delayed = nil
	}
}

func (e *Engine) failProduces(r *replica, l *leadership, code protocol.Code) {
	for i := range l.delayed {
		w := &l.delayed[i]
		w.fail(code)
		e.say(r.broker, w.reply)
	}
	l.delayed = nil
}

// fail turns a reply into a refusal.
func (w *delayedProduce) fail(code protocol.Code) {
	w.reply.Code, w.reply.Offset, w.reply.At = code, -1, -1
}

// producesTimedOut refuses those that have waited as long as they were to.
func (e *Engine) producesTimedOut(p *partition, r *replica) {
	l, next := r.lead, protocol.Forever
	var left []delayedProduce // a new list: a snapshot may have the old one
	for _, w := range l.delayed {
		if w.until > e.now {
			next = min(next, w.until)
			left = append(left, w)
			continue
		}
		w.fail(protocol.RequestTimedOut)
		e.ready.Replies = append(e.ready.Replies, w.reply)
	}
	l.delayed, l.wakes = left, 0
	if len(left) > 0 {
		e.watchProduces(p, r, next)
	}
}
