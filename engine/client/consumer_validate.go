package client

import "partita/engine/kafka/protocol"

// checkLeaderChange starts to validate a partition's position if its leader or leader epoch has changed. The new
// leader's log can end before the position, because records can be lost in an unclean election or with acks=0 or
// 1. The consumer therefore asks the leader where the leader epoch of its last record ends (KIP-320).
func (c *Consumer) checkLeaderChange(p *part) {
	if p.lead == p.seen || p.lead.broker < 0 {
		return
	}
	p.seen, p.preferred = p.lead, 0
	if p.epoch >= 0 && p.lead.epoch >= 0 {
		c.discardFetched(p)
		p.state, p.retryAt, p.failures = validating, 0, 0
	}
}

// applyEpochEnd compares a partition's position with the end offset from OffsetForLeaderEpoch, and handles a
// truncated log.
func (c *Consumer) applyEpochEnd(p *part, end protocol.FoundOffset) {
	if end.Offset >= p.position {
		p.state = positioned
		return
	}
	f := Fact{Kind: FactTruncated, Topic: p.topic, ID: p.id, Partition: p.index, Offset: p.position, End: end.Offset, Epoch: p.epoch}
	if end.Offset < 0 || end.Epoch < 0 || c.cfg.AutoOffsetReset == "none" {
		f.End = -1
		c.addFact(f)
		c.resetPosition(p)
		return
	}
	c.addFact(f)
	c.setPosition(p, end.Offset) // the first offset at which the logs diverge
	p.epoch = end.Epoch
}
