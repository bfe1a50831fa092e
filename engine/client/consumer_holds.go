package client

import "partita/engine/protocol"

// Holds calls visit for the records that the consumer has fetched and may still process: those of a
// partition from an offset on. It can visit a partition several times, and visits partitions that were
// revoked while the application still works on their records. It visits nothing after Close.
func (c *Consumer) Holds(visit func(id protocol.TopicID, index protocol.Partition, from protocol.Offset)) {
	if c.ended != 0 {
		return
	}
	held := func(h *handed) { visit(h.id, h.part.index, h.offset) }
	for i := range c.working {
		held(&c.working[i].handed)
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
			held(&handed{p, p.shared[i]})
		}
	}
}

// Reads reports whether the consumer can still take records from a reply: it has not begun to end.
func (c *Consumer) Reads() bool { return c.ended == 0 }
