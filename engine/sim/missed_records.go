package sim

import (
	"slices"

	"partita/engine/kafka/protocol"
)

// This file tracks the records that a group lost or skipped. Such a loss can heal: if the records are still in the
// log and the group processes them later, they no longer count.

// withoutCounted removes from list the offsets that already count as lost or skipped.
func (a *account) withoutCounted(list offsetRanges) offsetRanges {
	if m := a.anomalies; m != nil {
		return list.minus(m.lost.offsets).minus(m.skipped.offsets)
	}
	return list
}

// countMissed counts the records in list as Lost or as Skipped.
func (l *ledger) countMissed(a *account, list offsetRanges, verdict Verdict) {
	if verdict == Skipped {
		a.ensureAnomalies().skipped.add(list)
		l.counts.Skipped += list.count()
	} else {
		a.ensureAnomalies().lost.add(list)
		l.counts.Lost += list.count()
	}
}

// healMissed is called when a group processes the records in [first, end) for the first time; b names the
// partition. Those records no longer count as lost or skipped. b.Client is empty if a real Kafka client has only
// fetched the records, and nothing is announced then.
func (w *World) healMissed(l *ledger, a *account, b *Violation, first, end protocol.Offset) {
	m := a.anomalies
	if m == nil || m.lost.records+m.skipped.records == 0 {
		return
	}
	skipped, lost := m.skipped.remove(first, end), int64(0)
	if skipped < int64(end-first) {
		lost = m.lost.remove(first, end)
	}
	if skipped+lost == 0 {
		return
	}
	unreported := min(lost, m.unreported)
	m.unreported -= unreported
	l.counts.Skipped -= skipped
	l.counts.Lost -= lost - unreported
	w.delivery.healViolations(b, Skipped, end, skipped)
	w.delivery.healViolations(b, Lost, end, lost-unreported)
	if m.lost.records+m.skipped.records == 0 && b.Client != "" {
		h := HistoryEntry{What: Healed, Event: protocol.Event{At: w.now, Topic: b.Topic, Partition: b.Partition}}
		w.say(h, healedSentence, &words{who: b.Client, group: l.group, parts: partitionName(w.engine.TopicName(b.Topic), b.Partition)})
	}
}

// healViolations updates the reported losses (violations) after n missed records below the offset end were processed.
// The parameter like gives the group and the partition. healViolations starts with the violation that is nearest to
// that offset, and removes each violation that has no missed records left.
func (k *delivery) healViolations(like *Violation, verdict Verdict, end protocol.Offset, n int64) {
	for n > 0 {
		nearest := -1
		for i := range k.violations {
			if b := &k.violations[i]; b.Verdict == verdict && b.Group == like.Group && b.Topic == like.Topic && b.Partition == like.Partition &&
				b.Offset < end && (nearest < 0 || b.Offset > k.violations[nearest].Offset) {
				nearest = i
			}
		}
		if nearest < 0 {
			return
		}
		b := &k.violations[nearest]
		healed := min(n, b.Remaining())
		if b.Healed, n = b.Healed+healed, n-healed; b.Remaining() == 0 {
			k.violations = slices.Delete(k.violations, nearest, nearest+1)
		}
	}
}

// Skips describes the records of a partition that a group has skipped, and that are still in the log.
type Skips struct {
	First   protocol.Offset
	Records int64
	At      protocol.Time // when the group last skipped records
	AtStart bool          // the group's first start in the partition was after the oldest record
}

// Deletions describes the records of a partition that were deleted before a group had read them.
type Deletions struct {
	Records int64
	Since   protocol.Time // when the group first noticed such records
}

// notePassedOver stores when a group passed over the listed records, which b describes.
func (w *World) notePassedOver(a *account, list offsetRanges, b *Violation) {
	m := a.ensureAnomalies()
	v, _ := w.engine.Partition(b.Topic, b.Partition)
	deleted := list.within(0, v.LogStart).count()
	if deleted > 0 && m.deleted.Since == 0 {
		m.deleted.Since = w.now
	}
	if b.Verdict == Skipped {
		m.skippedAt = w.now
	} else {
		m.deleted.Records += deleted
	}
}
