package client

import "partita/engine/kafka/protocol"

// VisitFetched calls visit for the records that the consumer has fetched and may still process. Each call passes a
// partition and the first offset of such records. A partition can be visited several times. Revoked partitions are
// included while the application still processes their records. After Close, nothing is visited.
func (c *Consumer) VisitFetched(visit func(id protocol.TopicID, index protocol.Partition, from protocol.Offset)) {
	if c.ended != 0 {
		return
	}
	held := func(h *polledRecord) { visit(h.id, h.part.index, h.offset) }
	for i := range c.working {
		held(&c.working[i].polledRecord)
	}
	for i := range c.tasks {
		held(&c.tasks[i])
	}
	for i := c.handAt; i < len(c.hand); i++ {
		held(&c.hand[i])
	}
	for _, p := range c.parts {
		if p.buffered() {
			visit(p.from, p.index, p.position)
		}
		for i := range p.shared {
			held(&polledRecord{p, p.shared[i]})
		}
	}
}

// IsReading reports whether the consumer still accepts fetched records, which it does until it starts to close.
func (c *Consumer) IsReading() bool { return c.ended == 0 }
