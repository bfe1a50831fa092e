package rebalance

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// This file has the sentences of a rebalance that has not ended.

// defaultSessionMs is Kafka's default for session.timeout.ms and group.consumer.session.timeout.ms.
const defaultSessionMs = 45_000

// progress returns what an open record waits for. If isTold is true, the receipt already tells what a zombie does.
func (h *History) progress(r *Record, isTold bool) (title, detail string) {
	if m := h.firstStopped(); m != nil {
		if keys := h.unread(); len(keys) > 0 {
			title = texts.Say("Nobody reads {0}.", h.Partitions(keys, 0))
		}
		return h.waitForStopped(r, m, title)
	}
	switch {
	case r.isSwitch() && r.fromEmpty && h.joined == len(h.members):
		return "", sentences(ShortCutText(), h.phaseText(r))
	case r.isSwitch():
		return "", ShortCutText()
	case isTold && r.Causes[0].Kind == Woke:
		return "", ""
	case !r.Rebalanced && r.Causes[0].Kind == Restarted:
		return "", texts.Say("It is a static member, so it gets its partitions back without a rebalance.")
	case !r.Rebalanced:
		return "", ""
	}
	return texts.Say("The group rebalances."), h.phaseText(r)
}

func (h *History) firstStopped() *member {
	for i := 0; i < len(h.members) && h.stopped > 0; i++ {
		if h.members[i].stopped {
			return &h.members[i]
		}
	}
	return nil
}

// Awaited returns a consumer whose process has stopped, and whose session has not timed out yet, or nil.
func (h *History) Awaited() *Consumer {
	if m := h.firstStopped(); m != nil {
		return h.Consumer(m.reader.Name)
	}
	return nil
}

// unread returns the partitions that have no reader now, sorted.
func (h *History) unread() (keys []Key) {
	for i := range h.Topics {
		for j := range h.Topics[i].Partitions {
			if h.Topics[i].Partitions[j].Span().Reader == nil {
				keys = append(keys, Key{h.Topics[i].ID, protocol.Partition(j)})
			}
		}
	}
	return keys
}

// waitForStopped says that the coordinator keeps a stopped member, and whether a rebalance waits for that member.
func (h *History) waitForStopped(r *Record, m *member, unread string) (title, detail string) {
	cause := m.stop
	if h.Consumer(m.reader.Name).Member != m.id {
		cause.Kind = Restarted
	}
	switch {
	case cause.Kind == Crash && m.protocol == Incremental && h.Consumer(m.reader.Name).Static:
		return unread, sentences(cause.waitText(), texts.Say("Until then, KIP-848 refuses a new process with the same group.instance.id."))
	case r.Protocol == Incremental || h.joined == 0:
		return unread, cause.waitText()
	case cause.Kind == Restarted:
		return unread, sentences(cause.waitText(), needsAllText())
	}
	return sentences(texts.Say("The rebalance waits for {0}.", m.reader.Name), unread), sentences(needsAllText(), cause.waitText())
}

func needsAllText() string { return texts.Say("A rebalance needs a JoinGroup from every member.") }

// phaseText says which part of a rebalance is under way.
func (h *History) phaseText(r *Record) string {
	if r.Protocol == Incremental && h.mix.IsMixed() {
		return h.mix.text()
	}
	if r.Protocol == Incremental {
		return r.Protocol.Meaning()
	}
	switch m := h.missing(); {
	case r.hasGeneration:
		return texts.Say("All members have joined. The group leader sends the new plan.")
	case m == nil && !r.fromEmpty: // A new member has its id, and has not joined with it yet.
		return needsAllText()
	case m == nil:
		return texts.Say("The coordinator waits a moment for more members, before it hands out the partitions.")
	case h.stateOf(m.reader) == Busy:
		return texts.Say("The coordinator waits for {0}, which can only join again when it polls.", m.reader.Name)
	case h.joined > 1 && h.joined == len(h.members)-1:
		return sentences(needsAllText(), texts.Say("The coordinator waits for {0}.", m.reader.Name))
	}
	return texts.Say("The other members learn of it from the reply to their next heartbeat.")
}

// waitText says why the coordinator keeps a member whose process has stopped.
func (c *Cause) waitText() string {
	name, timeout := c.Reader.Name, Duration(int64(c.TimeoutMs))
	text := texts.Say("The coordinator cannot see that {0} has stopped. It waits for a heartbeat until the session times out, after {1}.", name, timeout)
	switch c.Kind {
	case Left, TooSlow:
		text = texts.Say("{0} is a static member, so the coordinator keeps its partitions for it for {1}.", name, timeout)
	case Restarted:
		text = texts.Say("The coordinator takes {0} for a new member, and waits for the old one until its session times out, after {1}.", name, timeout)
	}
	if c.TimeoutMs != defaultSessionMs {
		text = sentences(text, texts.Say("Kafka's default is 45 s."))
	}
	return text
}
