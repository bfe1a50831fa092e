package sim

import (
	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
)

// A tool needs time to end: a producer sends its last records, a consumer commits and leaves its group, and a
// coordinator replicates the tool's writes. A console waits for that before it runs its next command.

// endingTool is the last tool that has begun to end.
type endingTool struct {
	since   protocol.Time
	session protocol.Session // the tool's client; 0 if no tool has ended, and protocol.AdminSession for a tool without a client
}

// EndTool closes the producer of a tool. As in Kafka, the producer sends its records without waiting for linger.ms.
func (p *Producer) EndTool() {
	p.world.ending = endingTool{p.world.now, p.link.session}
	_ = p.Do(func(m *client.Producer, now protocol.Time) error {
		m.Close(now)
		return nil
	})
	p.Remove()
}

// EndTool closes and removes the consumer of a tool.
func (c *Consumer) EndTool() {
	c.world.ending = endingTool{c.world.now, c.link.session}
	c.Remove()
}

// EndAdminTool notes that a tool without a client has changed the cluster.
func (w *World) EndAdminTool() { w.ending = endingTool{w.now, protocol.AdminSession} }

// IsToolEnding reports whether the last tool that has begun to end still has work to do, and when it began.
func (w *World) IsToolEnding() (isEnding bool, since protocol.Time) {
	switch l := w.linkOf(w.ending.session); {
	case w.ending.session == protocol.AdminSession:
		isEnding = w.now-w.ending.since < group.WriteTimeoutMs && w.hasUnreplicatedState()
	case l != nil:
		isEnding = !l.frozen
	default:
		isEnding = lists.Has(w.closing, func(l *link) bool { return l.session == w.ending.session })
	}
	return isEnding, w.ending.since
}

// hasUnreplicatedState reports whether a coordinator has written records that are not below the high watermark yet.
func (w *World) hasUnreplicatedState() (has bool) {
	w.engine.Topics(func(t cluster.TopicView) bool {
		has = t.Internal && lists.Any(int(t.Partitions), func(i int) bool {
			v, _ := w.engine.Partition(t.ID, protocol.Partition(i))
			return v.HighWatermark < v.LogEnd
		})
		return !has
	})
	return has
}

// LastFailure returns the error of the last record that the producer gave up on, or protocol.None.
func (p *Producer) LastFailure() protocol.Code { return p.lastFailure }

// FailedTopic returns the topic of the last record that the producer gave up on, or "".
func (p *Producer) FailedTopic() string { return p.failedTopic }
