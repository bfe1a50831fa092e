package client

import "partita/engine/protocol"

// noticeLeader looks whether a partition has got another leader, or the same one in a new
// leader epoch. Its log may then end before the position, because an unclean election, or
// acks below all, let records go. So the leader is asked where the epoch of the last
// record ends (KIP-320).
func (c *Consumer) noticeLeader(p *part) {
	if p.lead == p.seen || p.lead.broker < 0 {
		return
	}
	p.seen, p.preferred = p.lead, 0
	if p.epoch >= 0 && p.lead.epoch >= 0 {
		c.drop(p)
		p.state, p.retryAt, p.failures = validating, 0, 0
	}
}

// validated takes the end of an epoch that OffsetForLeaderEpoch has found for a partition.
func (c *Consumer) validated(p *part, end protocol.FoundOffset) {
	if end.Offset >= p.position {
		p.state = positioned
		return
	}
	f := Fact{Kind: FactTruncated, Topic: p.topic, ID: p.id, Partition: p.index, Offset: p.position, End: end.Offset, Epoch: p.epoch}
	if end.Offset < 0 || end.Epoch < 0 || c.cfg.AutoOffsetReset == "none" {
		f.End = -1
		c.fact(f)
		c.resetPosition(p)
		return
	}
	c.fact(f)
	c.moveTo(p, end.Offset) // where the logs diverge
	p.epoch = end.Epoch
}
