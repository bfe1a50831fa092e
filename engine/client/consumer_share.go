package client

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// sharing is the state of a share group member (KIP-932, share=true). The member joins as in KIP-848. The broker
// locks individual records for a limited time for the member that fetches them. The member then accepts, releases
// or rejects each record.
type sharing struct {
	sessions  []shareSession
	delivered []polledRecord // records of the last poll, kept until they are acknowledged
	settling  bool           // whether acknowledgements must be sent before the next poll
}

// shareSession is the consumer's copy of its share session on one broker.
type shareSession struct {
	broker int32
	epoch  int32 // share session epoch; 0 if no session is open
	parts  []*part
	gone   []protocol.OwnedTopic // partitions that the next ShareFetch must remove from the session
}

// acknowledgements lists the values of the setting "acknowledge", indexed by protocol.AckType.
var acknowledgements = []string{"lose", "accept", "release", "reject"}

func (s *sharing) session(broker int32) *shareSession {
	for i := range s.sessions {
		if s.sessions[i].broker == broker {
			return &s.sessions[i]
		}
	}
	s.sessions = append(s.sessions, shareSession{broker: broker})
	return &s.sessions[len(s.sessions)-1]
}

// advanceOrReset increments the session epoch after a successful request, and resets the session after a failure.
func (s *shareSession) advanceOrReset(ok bool) {
	switch {
	case !ok:
		s.epoch, s.parts, s.gone = 0, nil, nil
	case s.epoch == maxInt32:
		s.epoch = 1
	default:
		s.epoch++
	}
}

// acknowledge queues an acknowledgement for the offset range [first, last]. The queue stays sorted by offset.
func (p *part) acknowledge(first, last protocol.Offset, t protocol.AckType) {
	i := len(p.acks)
	for i > 0 && p.acks[i-1].First > first {
		i--
	}
	if i > 0 && p.acks[i-1].Last+1 == first && p.acks[i-1].Types[0] == t {
		p.acks[i-1].Last = last
		return
	}
	p.acks = lists.InsertAt(p.acks, i, protocol.ShareAck{First: first, Last: last, Types: []protocol.AckType{t}})
}

// pollShare runs one iteration of the loop inside KafkaShareConsumer.poll.
func (c *Consumer) pollShare() {
	if c.reconcile(); c.ended != 0 {
		return
	}
	if !c.cfg.ShareExplicit {
		for i := range c.delivered {
			if h := &c.delivered[i]; h.id == h.part.id {
				h.part.acknowledge(h.offset, h.offset, protocol.AckAccept)
			}
		}
	}
	c.delivered = nil
	if !c.collectShare() {
		c.shareFetch()
		return
	}
	c.handAt, c.handFrom, c.started, c.activity = 0, c.generation, c.now, processes
	c.delivered, c.settling = append(c.hand[:0:0], c.hand...), c.cfg.ShareExplicit
	c.maybeCrash(CrashPolled)
}

func (c *Consumer) collectShare() bool {
	c.hand = c.hand[:0]
	for _, p := range c.parts {
		n := min(len(p.shared), int(c.cfg.MaxPollRecords)-len(c.hand))
		if p.paused || n == 0 {
			continue
		}
		for _, f := range p.shared[:n] {
			c.hand = append(c.hand, polledRecord{p, f})
		}
		p.shared = p.shared[n:]
		end := c.hand[len(c.hand)-1].offset + 1
		p.position = max(p.position, end)
		c.addFact(Fact{Kind: FactPolled, Topic: p.topic, ID: p.id, Partition: p.index, Offset: c.hand[len(c.hand)-n].offset, End: end, Epoch: c.generation})
	}
	return len(c.hand) > 0
}

// shareFetch sends a ShareFetch to each available partition leader, with the pending acknowledgements for its
// partitions.
func (c *Consumer) shareFetch() {
	for _, k := range c.shareCallsByLeader() {
		s := c.session(k.to)
		cmd := &protocol.ShareFetch{Group: c.cfg.GroupID, Member: c.memberID, SessionEpoch: s.epoch, MaxWaitMs: int32(c.cfg.FetchMaxWaitMs),
			MinBytes: int32(c.cfg.FetchMinBytes), MaxBytes: int32(c.cfg.FetchMaxBytes), MaxRecords: int32(c.cfg.MaxPollRecords)}
		var named []*part
		added, removed := missing(k.parts, s.parts), missing(s.parts, k.parts)
		for _, p := range k.parts {
			if s.epoch == 0 {
				p.acks = nil // A new session has no acquired records to acknowledge.
			}
			if len(p.acks) > 0 || added[p] {
				named = append(named, p)
				cmd.Parts = append(cmd.Parts, p.takeAcks())
			}
		}
		cmd.Forget, s.gone = s.gone, nil
		for _, p := range s.parts {
			if removed[p] {
				cmd.Forget = append(cmd.Forget, protocol.OwnedTopic{Topic: p.id, Partitions: []protocol.Partition{p.index}})
			}
		}
		s.parts = k.parts
		c.send(call{kind: callShare, to: k.to, parts: named, acks: cmd.Parts}, cmd)
	}
}

// missing returns the partitions of the first list that are not in the second list. It compares topic id and
// index, not pointers, so a partition from an earlier assignment still matches.
func missing(list, other []*part) map[*part]bool {
	if slices.Equal(list, other) {
		return nil
	}
	key := func(p *part) uint64 { return uint64(p.id)<<32 | uint64(p.index) }
	known, lacking := map[uint64]bool{}, map[*part]bool{}
	for _, p := range other {
		known[key(p)] = true
	}
	for _, p := range list {
		lacking[p] = !known[key(p)]
	}
	return lacking
}

// handleTopicIDChange handles a topic that was recreated under the same name. It discards the old topic's records
// and acknowledgements, and removes the old topic id from the share sessions.
func (c *Consumer) handleTopicIDChange(p *part, was protocol.TopicID) {
	p.acks, p.shared = nil, nil
	for i := range c.sessions {
		s := &c.sessions[i]
		if at := slices.Index(s.parts, p); at >= 0 {
			s.parts = lists.RemoveAt(append(s.parts[:0:0], s.parts...), at)
			s.gone = append(slices.Clip(s.gone), protocol.OwnedTopic{Topic: was, Partitions: []protocol.Partition{p.index}})
		}
	}
}

func (p *part) takeAcks() protocol.SharePart {
	acks := p.acks
	p.acks = nil
	return protocol.SharePart{Topic: p.id, Partition: p.index, Acks: acks}
}

// shareCallsByLeader groups the assigned partitions by leader, and returns one unsent request for each leader. It
// skips leaders that cannot get a request now.
func (c *Consumer) shareCallsByLeader() (asked []call) {
	busy := c.busyBrokers(callShare, callSettle)
	for _, p := range c.parts {
		if to := p.lead.broker; !p.gone && c.canSendTo(p, to) && !slices.Contains(busy, to) {
			asked = addPart(asked, callShare, to, p)
		}
	}
	return asked
}

// handleShareFetchReply handles the reply to a ShareFetch.
func (c *Consumer) handleShareFetchReply(k *call, r *protocol.Reply) {
	body, ok := r.Body.(*protocol.ShareFetchReply)
	ok = ok && r.Code == protocol.None
	c.session(k.to).advanceOrReset(ok)
	var retryAt protocol.Time
	if !ok {
		for _, p := range k.parts {
			c.retryPart(p, &retryAt)
		}
		c.reportAcknowledgements(k, func(int) protocol.Code { return r.Code })
		return
	}
	var refused []*protocol.SharedPart
	for i := range body.Parts {
		if body.Parts[i].AckCode != protocol.None {
			refused = append(refused, &body.Parts[i])
		}
	}
	c.reportAcknowledgements(k, func(i int) protocol.Code {
		for _, got := range refused {
			if got.Topic == k.acks[i].Topic && got.Partition == k.acks[i].Partition {
				return got.AckCode
			}
		}
		return protocol.None
	})
	for i := range body.Parts {
		got := &body.Parts[i]
		switch p := c.ownedPartByID(got.Topic, got.Partition); {
		case p == nil: // The partition is no longer assigned; its record locks will expire.
		case got.Code != protocol.None:
			c.handlePartitionError(callShare, p, got.Code, &retryAt)
		default:
			p.failures = 0
			if len(got.Acquired) > 0 && !c.bufferAcquired(p, got) {
				c.fail(Fact{Code: protocol.CorruptMessage, Topic: p.topic, Partition: got.Partition})
			}
		}
	}
}

// ownedPartByID returns an assigned partition by topic id, or nil if the consumer does not own it.
func (c *Consumer) ownedPartByID(id protocol.TopicID, index protocol.Partition) *part {
	if p := c.ownedPart(c.nameOf(id), index); p != nil && p.id == id {
		return p
	}
	return nil
}

// bufferAcquired buffers the acquired records of a reply. If an acquired offset has no record, it acknowledges
// that offset as a gap. It returns false if the bytes are corrupt.
func (c *Consumer) bufferAcquired(p *part, got *protocol.SharedPart) bool {
	var r batch.Record
	runs := got.Acquired
	next := runs[0].First
	gap := func(to protocol.Offset) {
		if next <= to {
			p.acknowledge(next, to, protocol.AckGap)
		}
		next = to + 1
	}
	endRun := func() {
		gap(runs[0].Last)
		if runs = runs[1:]; len(runs) > 0 {
			next = runs[0].First
		}
	}
	for p.bytes, p.left = got.Records, 0; p.buffered(); {
		if p.left == 0 {
			if !p.openNextBatch() {
				return false
			}
			continue
		}
		if !p.nextRecord(&r) {
			return false
		}
		o := protocol.Offset(p.header.BaseOffset) + protocol.Offset(r.OffsetDelta)
		for len(runs) > 0 && o > runs[0].Last {
			endRun()
		}
		if len(runs) > 0 && o >= runs[0].First {
			gap(o - 1)
			p.shared = append(p.shared, fetched{id: got.Topic, offset: o, end: o + 1, key: r.Key, value: r.Value, deliveries: runs[0].Deliveries})
			next = o + 1
		}
	}
	for len(runs) > 0 {
		endRun()
	}
	return true
}

// sendAcknowledgements sends the pending acknowledgements with ShareAcknowledge (commitSync in explicit mode), and
// reports whether a reply is pending. If end is true, it also closes the share sessions.
func (c *Consumer) sendAcknowledgements(end bool) bool {
	for i := range c.sessions {
		s := &c.sessions[i]
		k := call{kind: callSettle, to: s.broker}
		for _, p := range s.parts {
			if len(p.acks) > 0 {
				k.parts = append(k.parts, p)
				k.acks = append(k.acks, p.takeAcks())
			}
		}
		if s.epoch == 0 || len(k.acks) == 0 && !end {
			continue
		}
		cmd := &protocol.ShareAcknowledge{Group: c.cfg.GroupID, Member: c.memberID, SessionEpoch: s.epoch, Parts: k.acks}
		if end {
			cmd.SessionEpoch, s.epoch = -1, 0
		}
		c.send(k, cmd)
	}
	return c.hasPendingCall(callSettle)
}

// handleAcknowledgeReply handles the reply to a ShareAcknowledge.
func (c *Consumer) handleAcknowledgeReply(k *call, r *protocol.Reply) {
	body, ok := r.Body.(*protocol.ShareAcknowledgeReply)
	s := c.session(k.to)
	if s.epoch > 0 {
		s.advanceOrReset(r.Code == protocol.None || reactionTo(callSettle, r.Code).isRetry())
	}
	code := func(i int) protocol.Code {
		if r.Code == protocol.None && ok && i < len(body.Codes) {
			return body.Codes[i]
		}
		return r.Code
	}
	var retryAt protocol.Time
	for i, p := range k.parts {
		if s.epoch > 0 && !p.revoked && p.id == k.acks[i].Topic && reactionTo(callSettle, code(i)).isRetry() {
			for _, a := range k.acks[i].Acks { // Queue them again for the next request to this broker.
				p.acknowledge(a.First, a.Last, a.Types[0])
			}
			c.retryPart(p, &retryAt)
		}
	}
	c.reportAcknowledgements(k, code)
}

// reportAcknowledgements emits a FactAcknowledged with the result of each acknowledgement in a request.
// InvalidRecordState means that the record's lock was lost.
func (c *Consumer) reportAcknowledgements(k *call, code func(i int) protocol.Code) {
	for i, p := range k.parts {
		for _, a := range k.acks[i].Acks {
			if a.Types[0] == protocol.AckGap {
				continue
			}
			// The topic can have been created again since the request was sent, so p.id can be another id.
			c.addFact(Fact{Kind: FactAcknowledged, Code: code(i), Topic: p.topic, ID: k.acks[i].Topic, Partition: p.index,
				Offset: a.First, End: a.Last + 1, Epoch: int32(a.Types[0])})
		}
	}
}

// acknowledgeProcessed acknowledges the records that the application has processed, in explicit mode.
func (c *Consumer) acknowledgeProcessed() {
	for i := range c.delivered {
		h, t := &c.delivered[i], protocol.AckType(c.cfg.App.Acknowledge)
		if h.failed {
			if t = protocol.AckRelease; c.cfg.App.OnError == RemedySkip {
				t = protocol.AckReject
			}
		}
		if t != protocol.AckGap && !h.part.revoked && h.id == h.part.id {
			h.part.acknowledge(h.offset, h.offset, t)
		}
	}
	c.delivered, c.settling = nil, false
	if !c.maybeCrash(CrashWritten) && c.sendAcknowledgements(false) {
		c.activity = settles
		c.maybeCrash(CrashCommitting)
	}
}
