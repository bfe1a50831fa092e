package client

import (
	"slices"

	"partita/engine/lists"
	"partita/engine/protocol"
)

// reachable reports whether a request about a partition can go to a broker now, and
// sees to it that it can later.
func (c *Consumer) reachable(p *part, broker int32) bool {
	if broker < 0 {
		c.outdated() // there is no leader, as far as is known
		return false
	}
	at := max(p.retryAt, c.usableAt(broker))
	if at > c.now {
		c.wake(at)
	}
	return at <= c.now
}

// partFailed tries a partition again later, or ends the consumer. The partitions of one answer share
// retryAt, which is 0 at first: a pause of its own for each would cost a poll and a request for each.
func (c *Consumer) partFailed(kind callKind, p *part, code protocol.Code, retryAt *protocol.Time) {
	if code != protocol.None && !reactionTo(kind, code).again() {
		c.fail(Fact{Code: code, Topic: p.topic, ID: p.id, Partition: p.index, Offset: p.position})
		return
	}
	if code.RefreshMetadata() {
		c.outdated()
	}
	c.retryPart(p, retryAt)
}

// retryPart has a partition wait until retryAt, which it sets if that is 0.
func (c *Consumer) retryPart(p *part, retryAt *protocol.Time) {
	if *retryAt == 0 {
		*retryAt = c.retryAt(&p.failures)
	} else {
		p.failures++
	}
	p.retryAt = *retryAt
}

// fetch asks for the next records of every partition of which none wait for poll: one
// Fetch for each broker, and one at a time. It is sent in poll only, so no partition
// ever has more than one fetch ahead.
func (c *Consumer) fetch() {
	if len(c.parts) == 0 {
		return
	}
	var asked []call
	busy := c.busyBrokers(callFetch, callFetch)
	c.turn = (c.turn + 1) % len(c.parts)
	for i := range c.parts {
		p := c.parts[(c.turn+i)%len(c.parts)]
		if p.state != positioned || p.paused || p.gone || p.buffered() {
			continue
		}
		if from := c.source(p); c.reachable(p, from) && !slices.Contains(busy, from) {
			asked = addPart(asked, callFetch, from, p)
		}
	}
	if len(asked) > 0 && c.fetchAt > c.now {
		c.wake(c.fetchAt)
		return
	}
	for _, k := range asked {
		putMissedFirst(k.parts)
		k.fetch = &protocol.Fetch{Parts: make([]protocol.FetchPart, len(k.parts)), MinBytes: int32(c.cfg.FetchMinBytes), MaxBytes: int32(c.cfg.FetchMaxBytes),
			MaxWaitMs: int32(c.cfg.FetchMaxWaitMs), Committed: c.cfg.ReadCommitted, Rack: c.cfg.ClientRack}
		for i, p := range k.parts {
			k.fetch.Parts[i] = protocol.FetchPart{Topic: p.id, Partition: p.index, Offset: p.position,
				MaxBytes: int32(c.cfg.PartitionFetchBytes), CheckEpoch: p.seen.epoch >= 0, LeaderEpoch: p.seen.epoch}
		}
		c.send(k, k.fetch)
	}
}

// busyBrokers lists the brokers that have not answered a request of two kinds.
func (c *Consumer) busyBrokers(a, b callKind) (busy []int32) {
	for i := range c.calls {
		if k := &c.calls[i]; k.kind == a || k.kind == b {
			busy = append(busy, k.to)
		}
	}
	return busy
}

// addPart adds a partition to the one call that a list has for a broker.
func addPart(calls []call, kind callKind, to int32, p *part) []call {
	at := lists.Index(len(calls), func(i int) bool { return calls[i].to == to })
	if at < 0 {
		at, calls = len(calls), append(calls, call{kind: kind, to: to})
	}
	calls[at].parts = append(calls[at].parts, p)
	return calls
}

// source is the broker to fetch from: the partition leader, or for a while the replica
// that it prefers for this client.rack (KIP-392).
func (c *Consumer) source(p *part) int32 {
	if p.preferred != 0 && c.now < p.preferTill {
		return p.preferred
	}
	p.preferred = 0
	return p.seen.broker
}

// fetched takes the answer to a Fetch. It says nothing to partitions that were
// revoked or moved since.
func (c *Consumer) fetched(k *call, r *protocol.Reply) {
	body, ok := r.Body.(*protocol.FetchReply)
	if r.Code != protocol.None || !ok {
		for _, p := range k.parts {
			p.preferred = 0
		}
		if r.Code != protocol.NetworkException { // that has a pause of its own
			c.fetchAt = c.retryAt(&c.fetchFail)
		}
		return
	}
	c.fetchFail = 0
	empty, retryAt := true, protocol.Time(0)
	for i := range body.Parts {
		if i == len(k.parts) {
			break
		}
		p, got := k.parts[i], &body.Parts[i]
		if p.revoked || p.state != positioned || p.buffered() || p.position != k.fetch.Parts[i].Offset {
			continue
		}
		switch {
		case got.Code == protocol.None:
			p.failures, p.hw = 0, got.HighWatermark
			p.countMissed(got)
			if got.Preferred > 0 {
				p.preferred, p.preferTill = got.Preferred, c.now.Plus(protocol.Time(c.cfg.MetadataMaxAgeMs))
			}
			if len(got.Records) > 0 {
				empty = false
				p.bytes, p.aborted, p.from = got.Records, got.Aborted, k.fetch.Parts[i].Topic
				c.queue, p.queued = append(c.queue, p), true
			}
		case p.preferred != 0: // the follower cannot help: the leader can
			p.preferred = 0
			if got.Code.RefreshMetadata() {
				c.outdated()
			}
		case got.Code == protocol.OffsetOutOfRange:
			c.resetPosition(p)
		case !p.lead.hint(got.Leader, got.LeaderEpoch):
			c.partFailed(callFetch, p, got.Code, &retryAt)
		default: // it goes on with the new leader at once
			c.outdated()
		}
		if c.ended != 0 {
			return
		}
	}
	if empty && k.sent == c.now {
		c.fetchAt = c.now.Plus(1) // no time has passed: with fetch.max.wait.ms=0 none ever would
	}
}
