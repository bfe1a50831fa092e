package cluster

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// delayedFetch is a fetch that waits for MinBytes of data or for MaxWaitMs to pass (Kafka: a delayed fetch in
// purgatory).
type delayedFetch struct {
	id uint32
	protocol.Request
	cmd   protocol.Fetch
	until protocol.Time // when MaxWaitMs has passed
}

// waitElsewhereMs limits the throttle time, in ms, when the broker has no memory to delay a fetch. The broker then
// replies at once with a throttle time, so that the client waits instead.
const waitElsewhereMs = 500

func (h *handler) Fetch(c *protocol.Fetch, req protocol.Request) {
	e := (*Engine)(h)
	if minimum, maximum := e.fetchLimits(req, c.MinBytes, c.MaxBytes); maximum < c.MaxBytes {
		limited := *c
		limited.MinBytes, limited.MaxBytes = minimum, maximum
		c = &limited
	}
	body, size, failed := e.readParts(req.Broker, c)
	if failed || size >= int64(c.MinBytes) || c.MaxWaitMs <= 0 || len(c.Parts) == 0 {
		e.replyFetch(req, body)
		return
	}
	if e.k.Memory.LacksToWait(c) {
		e.replyFetch(req, body)
		r := &e.k.Ready.Replies[len(e.k.Ready.Replies)-1]
		r.ThrottleMs = max(r.ThrottleMs, min(c.MaxWaitMs, waitElsewhereMs))
		return
	}
	req.ThrottleMs = 0 // the throttle time passes while the fetch waits
	e.fetches.serial++
	delayed := delayedFetch{id: e.fetches.serial, Request: req, cmd: *c, until: e.k.Now.Plus(protocol.Time(c.MaxWaitMs))}
	e.fetches.delayed = append(e.fetches.delayed, delayed)
	e.countDelayed(c.Parts, 1)
	e.k.Timers.Set(kernel.Timer{At: delayed.until, Kind: timerFetch, Owner: delayed.id})
}

func (e *Engine) countDelayed(parts []protocol.FetchPart, by int32) {
	for i := range parts {
		if p := e.partitionAt(parts[i].Topic, parts[i].Partition); p != nil {
			p.waiting += by
		}
	}
}

// readParts reads every partition of a fetch. It returns the reply and the number of bytes read. If the result
// failed is true, a partition had an error and the fetch must be answered at once.
func (e *Engine) readParts(broker int32, c *protocol.Fetch) (body *protocol.FetchReply, size int64, failed bool) {
	if body = c.Into; body == nil {
		body = &protocol.FetchReply{}
	}
	if cap(body.Parts) < len(c.Parts) {
		body.Parts = make([]protocol.FetchedPart, len(c.Parts))
	}
	body.Parts = body.Parts[:len(c.Parts)]
	left, denied := int64(c.MaxBytes), 0
	for i := range c.Parts {
		part := &body.Parts[i]
		more := part.More[:0]
		*part = e.readPart(broker, &c.Parts[i], left, size == 0, c.Committed, c.Rack)
		part.More = more
		n := int64(len(part.Records))
		size += n
		left -= n
		if c.On && n > 0 {
			n = e.readMoreRecords(broker, c, &c.Parts[i], part, left)
			size += n
			left -= n
		}
		if c.Parts[i].Denied() {
			denied++ // the fetch can still wait for the authorized partitions
			continue
		}
		failed = failed || part.Code != protocol.None || part.Preferred != 0
	}
	return body, size, failed || denied > 0 && denied == len(c.Parts)
}

// readMoreRecords appends the batches that follow part.Records to part.More, and returns their size in bytes.
func (e *Engine) readMoreRecords(broker int32, c *protocol.Fetch, f *protocol.FetchPart, part *protocol.FetchedPart, left int64) (size int64) {
	on, last := *f, part.Records
	for on.MaxBytes -= int32(len(last)); on.MaxBytes > 0 && left > size; on.MaxBytes -= int32(len(last)) {
		for rest := last; len(rest) > 0; {
			h, err := batch.Parse(rest)
			if err != nil {
				return size
			}
			on.Offset, rest = protocol.Offset(h.NextOffset()), rest[h.Size():]
		}
		more := e.readPart(broker, &on, left-size, false, c.Committed, "")
		if last = more.Records; len(last) == 0 {
			return size
		}
		part.More, size = append(part.More, last), size+int64(len(last))
		for _, txn := range more.Aborted {
			if !slices.Contains(part.Aborted, txn) {
				part.Aborted = append(part.Aborted, txn)
			}
		}
	}
	return size
}

// readPart reads one partition of a fetch. The first batch of a reply is sent even if it exceeds the size limits,
// so that a consumer always makes progress (KIP-74).
func (e *Engine) readPart(broker int32, f *protocol.FetchPart, left int64, first, committed bool, rack string) protocol.FetchedPart {
	part := protocol.FetchedPart{Topic: f.Topic, Partition: f.Partition, HighWatermark: -1, LastStableOffset: -1, LogStartOffset: -1}
	p := e.partitionAt(f.Topic, f.Partition)
	switch {
	case f.Denied():
		part.Code = protocol.TopicAuthorizationFailed
		return part
	case p == nil:
		part.Code = protocol.UnknownTopicOrPartition
		return part
	}
	logEnd := p.End
	r, code := e.fetchSource(broker, p, f, rack)
	if part.Code = code; code != protocol.None {
		e.addLeaderHint(broker, p, &part)
		return part
	}
	known := p.producersOf(r)
	part.HighWatermark, part.LogStartOffset = p.highWatermark(), p.Start
	if r != nil {
		logEnd, part.HighWatermark = r.leo, r.hw
	}
	part.LastStableOffset = known.StableBelow(part.HighWatermark, p.Start)
	if f.Offset < p.Start || f.Offset > logEnd {
		part.Code = protocol.OffsetOutOfRange
		return part
	}
	if r != nil && rack != "" {
		if part.Preferred = e.preferredReadReplica(p, r, rack, f.Offset); part.Preferred != 0 {
			return part
		}
	}
	end := part.HighWatermark
	if committed {
		end = part.LastStableOffset
	}
	limit := min(left, int64(f.MaxBytes))
	if f.Offset >= end || limit <= 0 && !first {
		return part
	}
	records, next := p.readReplica(r, f.Offset, end, limit)
	if !first && int64(len(records)) > limit {
		return part
	}
	part.From, part.Records = f.Offset, records
	if committed && len(known.Aborted) > 0 {
		part.Aborted = known.AbortedIn(f.Offset, next)
	}
	return part
}

// wakeFetches answers the delayed fetches for a partition that now have enough data or an error. An index of -1
// means all partitions of the topic, and id 0 means all topics.
func (e *Engine) wakeFetches(id protocol.TopicID, index protocol.Partition) {
	for i := 0; i < len(e.fetches.delayed); {
		f := &e.fetches.delayed[i]
		if e.isPaused(f.Broker) || !e.canCompleteFetch(f, id, index) {
			i++
			continue
		}
		body, size, failed := e.readParts(f.Broker, &f.cmd)
		if size < int64(f.cmd.MinBytes) && !failed {
			i++
			continue
		}
		e.completeFetch(i, body)
	}
}

// canCompleteFetch reports whether a change of one partition can complete a delayed fetch. It reads only that partition,
// because an election can change thousands of partitions in a row.
func (e *Engine) canCompleteFetch(f *delayedFetch, id protocol.TopicID, index protocol.Partition) bool {
	for i := range f.cmd.Parts {
		switch p := &f.cmd.Parts[i]; {
		case id == 0 || p.Topic == id && index < 0:
			return true
		case p.Topic == id && p.Partition == index:
			if part := e.readPart(f.Broker, p, 1, true, f.cmd.Committed, f.cmd.Rack); len(part.Records) > 0 || part.Code != protocol.None || part.Preferred != 0 {
				return true
			}
		}
	}
	return false
}

// completeFetch answers the delayed fetch at index i and removes it. The other delayed fetches keep their order.
func (e *Engine) completeFetch(i int, body *protocol.FetchReply) {
	f := e.removeDelayedFetch(i)
	e.replyFetch(f.Request, body)
}

func (e *Engine) removeDelayedFetch(i int) delayedFetch {
	f := e.fetches.delayed[i]
	e.countDelayed(f.cmd.Parts, -1)
	last := len(e.fetches.delayed) - 1
	copy(e.fetches.delayed[i:], e.fetches.delayed[i+1:])
	e.fetches.delayed[last] = delayedFetch{}
	e.fetches.delayed = e.fetches.delayed[:last]
	return f
}

func (e *Engine) fetchTimedOut(id uint32) {
	i := e.delayedFetchAt(id)
	f := &e.fetches.delayed[i]
	body, _, _ := e.readParts(f.Broker, &f.cmd)
	e.completeFetch(i, body)
}

// delayedFetchAt returns the index of a delayed fetch, or -1 if the fetch is already answered.
func (e *Engine) delayedFetchAt(id uint32) int {
	return lists.Index(len(e.fetches.delayed), func(i int) bool { return e.fetches.delayed[i].id == id })
}

// dropFetches fails all delayed fetches of a broker that has stopped or crashed.
func (e *Engine) dropFetches(broker int32) {
	for i := 0; i < len(e.fetches.delayed); {
		if e.fetches.delayed[i].Broker != broker {
			i++
			continue
		}
		f := e.removeDelayedFetch(i)
		e.k.Reply(f.Request, protocol.NetworkException, nil)
	}
}

// replyFetch sends the reply to a fetch, and counts it against the client's quota.
func (e *Engine) replyFetch(req protocol.Request, body *protocol.FetchReply) {
	if r := e.k.Reply(req, protocol.None, body); e.access.metering {
		e.meterFetch(req, r, body)
	}
}

// fetches holds the consumer fetches that wait for records, for all brokers.
type fetches struct {
	delayed []delayedFetch
	serial  uint32 // id of the most recent delayed fetch
}

func (f *fetches) unshare() {
	f.delayed = append(f.delayed[:0:0], f.delayed...)
	for i := range f.delayed {
		f.delayed[i].cmd.Into = nil // the buffer belongs to the client, so the copy must not use it
	}
}

func (f *fetches) memoryBytes() (bytes int64) {
	for i := range f.delayed {
		bytes += kernel.SizeOf(&f.delayed[i].cmd)
	}
	return bytes
}
