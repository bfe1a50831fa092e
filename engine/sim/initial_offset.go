package sim

import (
	"slices"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// This file counts the records that a group skips when it reads a partition for the first time. The group has no
// committed offset then, and by default Kafka starts it at the end of the log.

// These values of Violation.Setting name the settings that choose where a group starts.
const (
	StartsAtLatest = "auto.offset.reset=latest"
	ShareStart     = "share.auto.offset.reset"
)

// noteFirstStart is called when a group begins to read a partition at the offset b.Offset. If the group has
// neither read nor committed there before, the older records of the log count as skipped.
func (w *World) noteFirstStart(l *ledger, a *account, b Violation) {
	if a.opened || a.committed >= 0 {
		return
	}
	if v, ok := w.engine.Partition(b.Topic, b.Partition); ok && b.Offset > v.LogStart && !w.startsWithProducer(l.group, w.engine.TopicName(b.Topic)) {
		a.open(v.LogStart)
		a.ensureAnomalies().skippedAtStart = true
		historyTexts := b // only this copy escapes to the heap, so a normal fetch allocates nothing
		historyTexts.Verdict, historyTexts.Group = Skipped, l.group
		w.countPassedOver(l, a, b.Offset, &historyTexts)
	}
}

// startsWithProducer reports whether a simulated consumer of a group was added before a simulated producer began
// its stream of records. Most scripts begin that way. The group's work then begins at its first assignment, and the
// records of the seconds before do not count.
func (w *World) startsWithProducer(group, topic string) bool {
	return slices.ContainsFunc(w.consumers, func(c *Consumer) bool { return c.Group == group && c.addedEarly && c.cfg.Subscribes(topic) }) &&
		slices.ContainsFunc(w.producers, func(p *Producer) bool { return p.Generator().Topic == topic && p.Generator().Rate > 0 })
}

// hasRecordsFor reports whether any topic of a consumer has been written to.
func (w *World) hasRecordsFor(c *Consumer) (written bool) {
	w.engine.Topics(func(t cluster.TopicView) bool {
		written = t.LastWrite > 0 && !t.Internal && c.cfg.Subscribes(t.Name)
		return !written
	})
	return written
}

// noteShareStart follows the start offset of a share group, which takes the place of a committed offset. The records
// before the first start offset count as skipped, unless a tool has set it while the group had no members.
func (w *World) noteShareStart(ev *protocol.Event) {
	l := w.ledgerAt(ev.Group)
	v, ok := w.engine.Partition(ev.Topic, ev.Partition)
	if l == nil || !ok {
		return
	}
	a := l.account(ev.Topic, ev.Partition)
	if a.progress.update(w.now, &v, ev.End); ev.Offset >= 0 {
		if ev.Offset < ev.End && ev.End <= v.LogStart { // retention has moved the start offset
			w.countPassedOver(l, a, ev.End, &Violation{Verdict: Lost, Group: l.group, Topic: ev.Topic, Partition: ev.Partition, Setting: Retention})
		}
		return
	}
	if g, _ := w.engine.Group(l.group); g.MemberCount > 0 {
		w.noteFirstStart(l, a, Violation{Topic: ev.Topic, Partition: ev.Partition, Offset: ev.End, Setting: ShareStart})
	}
}
