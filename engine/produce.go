package engine

import (
	"math"

	"partita/engine/batch"
	"partita/engine/commitlog"
	"partita/engine/protocol"
	"partita/engine/setting"
)

func (h *handler) Produce(c *protocol.Produce, req protocol.Request) {
	e := (*Engine)(h)
	base, at, code := e.produce(req, c)
	if code == notYet {
		e.postponeProduce(c, req)
		return
	}
	if code != protocol.None {
		code = refusalOf(c, code)
	} else if c.Acks == 0 || c.Acks < 0 && e.awaitProduce(req, c, base, at) {
		return
	}
	r := e.nextReply()
	r.To, r.Token, r.Code, r.Offset, r.At = req.From, req.Token, code, base, at
	r.ThrottleMs, r.Reason, r.Body = 0, "", nil
}

func (e *Engine) produce(req protocol.Request, c *protocol.Produce) (protocol.Offset, protocol.Time, protocol.Code) {
	p := e.partitionAt(c.Topic, c.Partition)
	switch {
	case c.Acks < -1 || c.Acks > 1:
		return -1, -1, protocol.InvalidRequiredAcks
	case p == nil:
		return -1, -1, protocol.UnknownTopicOrPartition
	case p.topic.internal:
		return -1, -1, protocol.InvalidTopic
	}
	if why := commitlog.CheckSize(p.config(), len(c.Batch)); why != 0 {
		return -1, -1, protocol.Code(why)
	}
	var h batch.Header // read in place: in WebAssembly it costs to hand on so much
	if h.Read(c.Batch) != nil || !h.Whole(len(c.Batch)) {
		return -1, -1, protocol.CorruptMessage
	}
	late := (*replica)(nil) // leads no more, and does not know
	if p.rep != nil {
		r, code := e.acting(req.Broker, p)
		switch {
		case code != protocol.None:
			return -1, -1, code
		case c.Acks < 0 && p.belowMinISR(r.lead):
			return -1, -1, protocol.NotEnoughReplicas
		case r != p.rep.main:
			late = r
		}
	} else if req.Broker != 0 && req.Broker != p.home {
		return -1, -1, protocol.NotLeaderOrFollower
	}
	if code := e.checkRecords(p, c.Batch, &h); code != protocol.None {
		return -1, -1, code
	}
	if late != nil {
		return e.produceLate(req, p, late, c, &h)
	}
	return e.appendNew(req, p, c, &h)
}

// produceLate appends a client's batch to the log of a leader that is late.
func (e *Engine) produceLate(req protocol.Request, p *partition, r *replica, c *protocol.Produce, h *batch.Header) (protocol.Offset, protocol.Time, protocol.Code) {
	was := p.swapInLog(r)
	base, at, code := e.appendNew(req, p, c, h)
	end := r.leo
	if p.swapBackLog(r, was); r.leo > end {
		e.spread(p, r)
	}
	return base, at, code
}

// appendNew appends a client's batch, unless it is there already or must not come now.
func (e *Engine) appendNew(req protocol.Request, p *partition, c *protocol.Produce, h *batch.Header) (protocol.Offset, protocol.Time, protocol.Code) {
	if !h.IsPlain() {
		if dup, code := e.admit(req, p, c, h); dup != nil {
			e.emit(protocol.Event{Kind: protocol.KindDuplicateBatch, Session: req.From, Topic: c.Topic, Partition: c.Partition, Epoch: int32(h.ProducerEpoch),
				Offset: dup.Base, End: dup.Base + protocol.Offset(h.Count), Aux: h.ProducerID})
			return dup.Base, protocol.Time(dup.At), protocol.None // acknowledged again
		} else if code != protocol.None {
			return -1, -1, code
		}
	}
	return e.append(req.From, p, c.Batch, h, c.Keep)
}

// admit decides on a client's batch that has a producer id or ought to have one.
func (e *Engine) admit(req protocol.Request, p *partition, c *protocol.Produce, h *batch.Header) (dup *commitlog.ProducerBatch, code protocol.Code) {
	if h.IsControl() || h.ProducerID < 0 || h.BaseSequence < 0 {
		return nil, protocol.InvalidRecord // LogValidator
	}
	if h.ProducerEpoch < 0 {
		return nil, protocol.InvalidProducerEpoch
	}
	if h.IsTransactional() {
		if code := e.enlisted(req, p, c, h); code != protocol.None {
			return nil, code
		}
	}
	dup, why := p.producers.Admit(h)
	return dup, protocol.Code(why)
}

// checkRecords refuses a batch with records that the topic's settings do not allow, as the partition
// leader has them.
func (e *Engine) checkRecords(p *partition, bytes []byte, h *batch.Header) protocol.Code {
	c := &p.config().Value
	if c[setting.CleanupPolicy]&setting.Compact == 0 && (c[setting.TimestampType] != setting.CreateTime ||
		c[setting.TimestampBeforeMaxMs] == math.MaxInt64 && h.MaxTimestamp-int64(e.wall()) <= c[setting.TimestampAfterMaxMs]) {
		return protocol.None // nearly always, and so found out without a call
	}
	rules := commitlog.RulesOf(p.config(), int64(e.wall()))
	return protocol.Code(rules.Check(bytes, h, e.topics.open))
}

// RefusedRecord is one record for which its whole batch was refused.
type RefusedRecord = commitlog.RefusedRecord

// RefusedRecords lists the records that a partition does not take from a batch, for a
// Produce that was answered with InvalidRecord or InvalidTimestamp (KIP-467). Empty: the
// batch as a whole was at fault. The list has the first of them, up to most, and count says how
// many there are.
func (e *Engine) RefusedRecords(topic protocol.TopicID, part protocol.Partition, bytes []byte, most int) (list []RefusedRecord, count int) {
	p := e.partitionAt(topic, part)
	if p == nil {
		return nil, 0
	}
	rules := commitlog.RulesOf(p.config(), int64(e.wall()))
	return rules.Refused(bytes, p.name().String(), e.topics.open, most)
}
