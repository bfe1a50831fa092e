package group

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// expireOffsets removes the committed offsets that have been unused for offsets.retention.minutes, and deletes
// empty groups that have no offsets left. It runs every offsets.retention.check.interval.ms.
func (co *Coordinator) expireOffsets() {
	co.scheduleExpiry()
	before := co.k.Wall() - protocol.Time(co.settings.Value[config.OffsetsRetentionMinutes]*60_000)
	for _, g := range co.byID {
		if g == nil || g.state == protocol.GroupDead || !co.isServed(g) {
			continue
		}
		co.removeOffsets(g, 0, protocol.KindOffsetExpired, func(topic string, p protocol.Partition, c *committed) bool {
			since, expires := g.unusedSince(c)
			return expires && since <= before && !co.subscribes(g, topic) && !g.isPending(topic, p)
		})
		if g.kind != protocol.GroupShare && g.state == protocol.GroupEmpty && len(g.offsets) == 0 && len(g.pending) == 0 {
			co.deleteGroup(0, g.name)
		}
	}
}

func (co *Coordinator) scheduleExpiry() {
	co.k.Timers.Set(kernel.Timer{At: co.k.Now.Plus(protocol.Time(co.settings.Value[config.OffsetsCheckMs])), Kind: timerOffsets})
}

// consumerProtocol is the protocol type of consumers.
const consumerProtocol = "consumer"

// unusedSince returns the start of a committed offset's retention period (KIP-211): the time of the commit, or the
// time when the group became empty. The second result is false if the offset cannot expire now, for example during
// a rebalance.
func (g *group) unusedSince(c *committed) (since protocol.Time, expires bool) {
	switch {
	case g.kind != protocol.GroupClassic || g.protocolType == "": // for example, consumers that use assign()
	case g.state == protocol.GroupEmpty:
		return g.stateSince, true
	case g.protocolType != consumerProtocol || g.state != protocol.GroupStable:
		return 0, false
	}
	return c.time, true
}

// subscribes reports whether any member of the group subscribes to a topic. If the consumers of a classic group
// have not agreed on an assignor yet, they count as subscribed to every topic.
func (co *Coordinator) subscribes(g *group, topic string) bool {
	if g.kind != protocol.GroupClassic {
		return lists.Any(len(g.subscribed), func(i int) bool { return g.subscribed[i].Topic() == co.topicID(topic) })
	}
	if g.protocolType != consumerProtocol {
		return false
	}
	for _, m := range g.members {
		topics, err := assignor.SubscribedTopics(m.metadata(g.protocol))
		if err != nil || slices.Contains(topics, topic) {
			return true
		}
	}
	return false
}

func (g *group) isPending(topic string, p protocol.Partition) bool {
	return lists.Any(len(g.pending), func(i int) bool { return g.pending[i].Topic == topic && g.pending[i].Partition == p })
}

// removeOffsets removes the committed offsets for which the callback returns true, and writes a tombstone for
// each.
func (co *Coordinator) removeOffsets(g *group, from protocol.Session, kind protocol.Kind, gone func(topic string, p protocol.Partition, c *committed) bool) {
	w := &co.writer
	w.begin()
	for _, t := range g.offsets {
		for p := range t.partitions {
			if c := &t.partitions[p]; c.there {
				if c.gone = gone(t.name, protocol.Partition(p), c); c.gone {
					w.commitKey(g.name, t.name, protocol.Partition(p))
					w.b.Add(int64(co.k.Wall()), w.key, nil, nil)
				}
			}
		}
	}
	if w.b.Count() == 0 {
		return
	}
	code := co.flushRecords(from, g)
	kept := g.offsets[:0]
	for _, t := range g.offsets {
		left := false
		for p := range t.partitions {
			c := &t.partitions[p]
			if c.gone && code == protocol.None {
				co.emit(protocol.Event{Kind: kind, Session: from, Group: g.id, Topic: co.topicID(t.name), Partition: protocol.Partition(p), Offset: c.offset})
				co.removeOffset(g, t, protocol.Partition(p))
			}
			c.gone = false
			left = left || c.there
		}
		if left {
			kept = append(kept, t)
		}
	}
	clear(g.offsets[len(kept):])
	g.offsets = kept
}

// OffsetDelete removes the offsets of topics that no member subscribes to (API key 47).
func (co *Coordinator) OffsetDelete(c *protocol.OffsetDelete, req protocol.Request) {
	g, code := co.groupNamed(c.Group), groupError(&req, c.Group)
	switch {
	case code != protocol.None:
	case g == nil || g.state == protocol.GroupDead:
		code = protocol.GroupIDNotFound
	case g.kind == protocol.GroupClassic && g.state != protocol.GroupEmpty && g.protocolType != consumerProtocol:
		code = protocol.NonEmptyGroup
	}
	if code != protocol.None {
		co.k.Reply(req, code, &protocol.CodesReply{})
		return
	}
	body := &protocol.CodesReply{Codes: make([]protocol.Code, len(c.Partitions))}
	for i, tp := range c.Partitions {
		if body.Codes[i] = co.cluster.Authorize(req.From, protocol.OpRead, protocol.OnTopic, tp.Topic, true); body.Codes[i] != protocol.None {
			continue
		}
		if !co.cluster.Topic(tp.Topic).has(tp.Partition) {
			body.Codes[i] = protocol.UnknownTopicOrPartition
		} else if co.subscribes(g, tp.Topic) {
			body.Codes[i] = protocol.GroupSubscribedToTopic
		}
	}
	co.removeOffsets(g, req.From, protocol.KindOffsetRemoved, func(topic string, p protocol.Partition, _ *committed) bool {
		i := slices.Index(c.Partitions, protocol.TopicPartition{Topic: topic, Partition: p})
		return i >= 0 && body.Codes[i] == protocol.None
	})
	co.k.Reply(req, protocol.None, body)
}
