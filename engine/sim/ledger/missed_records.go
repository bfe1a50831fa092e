package ledger

import (
	"math"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/cluster"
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
func (g *groupLedger) countMissed(a *account, list offsetRanges, verdict Verdict) {
	if verdict == Skipped {
		a.ensureAnomalies().skipped.add(list)
		g.counts.Skipped += list.count()
	} else {
		a.ensureAnomalies().lost.add(list)
		g.counts.Lost += list.count()
	}
}

// healMissed is called when a group processes the records in [first, end) for the first time; b names the
// partition. Those records no longer count as lost or skipped. b.Client is empty if a real Kafka client has only
// fetched the records, and nothing is announced then.
func (l *Ledger) healMissed(g *groupLedger, a *account, b *Violation, first, end protocol.Offset) {
	m := a.anomalies
	if m == nil || m.lost.records+m.skipped.records == 0 {
		return
	}
	if first < m.firstStart {
		g.harmlessSkips -= m.skipped.offsets.within(first, min(end, m.firstStart)).count()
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
	g.counts.Skipped -= skipped
	g.counts.Lost -= lost - unreported
	l.delivery.healViolations(b, Skipped, end, skipped)
	l.delivery.healViolations(b, Lost, end, lost-unreported)
	if m.lost.records+m.skipped.records == 0 && b.Client != "" {
		l.listener.Healed(b.Client, g.name, b.Topic, b.Partition)
	}
}

// healViolations updates the violations after n missed records below the offset end were processed. The parameter like gives
// the group and the partition. healViolations starts with the violation that is nearest to that offset, and removes each
// violation that has no missed records left.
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
			k.violations = lists.RemoveAt(k.violations, nearest)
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
func (l *Ledger) notePassedOver(a *account, list offsetRanges, b *Violation) {
	m := a.ensureAnomalies()
	v, _ := l.engine.Partition(b.Topic, b.Partition)
	deleted := list.within(0, v.LogStart).count()
	if deleted > 0 && m.deleted.Since == 0 {
		m.deleted.Since = *l.now
	}
	if b.Verdict == Skipped {
		m.skippedAt = *l.now
	} else {
		m.deleted.Records += deleted
	}
}

// countPassedOver is called when a group jumps ahead to the given offset. It reports the unread records before
// that offset as lost or skipped.
func (l *Ledger) countPassedOver(g *groupLedger, a *account, to protocol.Offset, b *Violation) {
	from := max(a.end, a.committed)
	list := l.withoutUnreported(a.withoutCounted(offsetRanges{}.add(from, to)).minus(a.unknown), g.name, b.Topic, b.Partition)
	if !a.opened {
		return
	}
	if list = l.withoutHidden(list, b.Topic, b.Partition); len(list) == 0 {
		return
	}
	g.countMissed(a, list, b.Verdict)
	l.notePassedOver(a, list, b)
	b.Offset, b.Records = list[0].first, list.count()
	l.reportViolation(b)
}

// judgeMissed counts the missed records in [first, end). A record is missed if the group has committed past it,
// and no consumer has processed it or can still process it. b.Verdict selects Lost or Skipped. No record is
// counted twice.
func (l *Ledger) judgeMissed(g *groupLedger, a *account, first, end protocol.Offset, b Violation) {
	list := l.withoutHidden(a.withoutCounted(l.unprocessed(g.name, b.Topic, b.Partition, a, first, end)), b.Topic, b.Partition)
	if len(list) == 0 {
		return
	}
	if l.notePassedOver(a, list, &b); b.Verdict == Lost && l.isStartOfReplacement(b.Topic, list) {
		b.Setting = TopicRecreated
	}
	if g.countMissed(a, list, b.Verdict); b.Verdict == Lost {
		v, _ := l.engine.Partition(b.Topic, b.Partition)
		deleted := b
		deleted.Setting = Retention
		l.reportEachViolation(list.within(0, v.LogStart), deleted)
		list = list.without(0, v.LogStart)
	}
	l.reportEachViolation(list, b)
}

// Missed returns the records of a partition that a group has passed over, and that its lag therefore leaves out.
// It leaves out the records before FirstStart. The parameter start is the partition's log start offset.
func (l *Ledger) Missed(group string, id protocol.TopicID, p protocol.Partition, start protocol.Offset) (s Skips, d Deletions) {
	a := l.groupNamed(group).find(id, p)
	if a == nil || a.anomalies == nil {
		return s, d
	}
	m := a.anomalies
	if list := m.skipped.offsets.within(max(start, m.firstStart), math.MaxInt64); len(list) > 0 {
		s = Skips{list[0].first, min(m.skipped.records, list.count()), m.skippedAt, m.skippedAtStart && m.firstStart == 0}
	}
	if d = m.deleted; d.Since > 0 { // auto.offset.reset=latest counts deleted records as skipped
		d.Records += m.skipped.records - s.Records - m.skipped.offsets.within(0, m.firstStart).count()
	}
	return s, d
}

// FirstStart returns the offset at which a new group has begun behind the older records of a partition, or 0. These
// records count as skipped, but not as harm.
func (l *Ledger) FirstStart(group string, id protocol.TopicID, p protocol.Partition) protocol.Offset {
	if a := l.groupNamed(group).find(id, p); a != nil && a.anomalies != nil {
		return a.anomalies.firstStart
	}
	return 0
}

// HarmlessSkips returns how many records of Totals.Skipped lie before a FirstStart.
func (l *Ledger) HarmlessSkips() (records int64) {
	for _, g := range l.groups {
		if g != nil {
			records += g.harmlessSkips
		}
	}
	return records
}

// These values of Violation.Setting name the settings that choose where a group starts.
const (
	StartsAtLatest = "auto.offset.reset=latest"
	ShareStart     = "share.auto.offset.reset"
)

// noteFirstStart is called when a group begins to read a partition at the offset b.Offset. If the group has
// neither read nor committed there before, the older records of the log count as skipped. That is the normal start
// of a new group. It is harm only if an earlier consumer should have read the records, or if the run has promises.
func (l *Ledger) noteFirstStart(g *groupLedger, a *account, b Violation) {
	if a.opened || a.committed >= 0 {
		return
	}
	if v, ok := l.engine.Partition(b.Topic, b.Partition); ok && b.Offset > v.LogStart && !l.startsWithProducer(g.name, l.engine.TopicName(b.Topic)) {
		a.open(v.LogStart)
		a.ensureAnomalies().skippedAtStart = true
		escaping := b // only this copy escapes to the heap, so a normal fetch allocates nothing
		escaping.Verdict, escaping.Group = Skipped, g.name
		if !a.wasReset && !l.HasPromises {
			a.anomalies.firstStart, escaping.Harmless = b.Offset, true
		}
		l.countPassedOver(g, a, b.Offset, &escaping)
		g.harmlessSkips += a.anomalies.skipped.offsets.within(0, a.anomalies.firstStart).count()
	}
}

// startsWithProducer reports whether a simulated consumer of a group was added before a simulated producer began
// its stream of records. Most scripts begin that way. The group's work then begins at its first assignment, and the
// records of the seconds before do not count.
func (l *Ledger) startsWithProducer(group, topic string) bool {
	return lists.Any(len(l.Consumers), func(i int) bool {
		return l.Consumers[i].Group == group && l.Consumers[i].addedEarly && l.Consumers[i].Config.Subscribes(topic)
	}) &&
		l.world.IsProducing(topic)
}

// hasRecordsFor reports whether any topic of a consumer has been written to.
func (l *Ledger) hasRecordsFor(c *Consumer) (written bool) {
	l.engine.Topics(func(t cluster.TopicView) bool {
		written = t.LastWrite > 0 && !t.Internal && c.Config.Subscribes(t.Name)
		return !written
	})
	return written
}

// noteShareStart follows the start offset of a share group, which takes the place of a committed offset. The records
// before the first start offset count as skipped, unless a tool has set it while the group had no members.
func (l *Ledger) noteShareStart(ev *protocol.Event) {
	g := l.groupAt(ev.Group)
	v, ok := l.engine.Partition(ev.Topic, ev.Partition)
	if g == nil || !ok {
		return
	}
	a := g.account(ev.Topic, ev.Partition)
	if a.progress.update(*l.now, &v, ev.End); ev.Offset >= 0 {
		if ev.Offset < ev.End && ev.End <= v.LogStart { // retention has moved the start offset
			l.countPassedOver(g, a, ev.End, &Violation{Verdict: Lost, Group: g.name, Topic: ev.Topic, Partition: ev.Partition, Setting: Retention})
		}
		return
	}
	if view, _ := l.engine.Group(g.name); view.MemberCount > 0 {
		l.noteFirstStart(g, a, Violation{Topic: ev.Topic, Partition: ev.Partition, Offset: ev.End, Setting: ShareStart})
	}
}

// Failure is a record that a simulated consumer could not process.
type Failure struct {
	Offset           protocol.Offset
	Times            int32         // number of failed attempts
	Since            protocol.Time // time of the first failed attempt
	Remedy           client.Remedy // how the consumer handled the last failure
	Shared           bool          // the group is a share group, which redelivers or discards the record
	Topic            string        // the error topic or dead-letter topic, even if the write failed
	Outcome          protocol.DLQOutcome
	To               protocol.TopicPartition // partition of the dead letter, if the dead letter was written
	DeadLetterOffset protocol.Offset
}

// maxFailures is how many processing failures are stored per group and partition. The newest are kept.
const maxFailures = 16

// SkipSetting and ErrorTopic name the settings that handle a record that cannot be processed. With SkipSetting the
// group loses the record. With ErrorTopic the record is processed late, after newer records.
const (
	SkipSetting = "on.error=skip"
	ErrorTopic  = "on.error.topic"
)

// noteFailed stores a record that a consumer could not process. A skipped record counts as lost for the group. A
// record that is written to an error topic does not, unless the world has promises and no consumer reads that topic.
// A service could otherwise keep its promises by throwing its work away.
func (l *Ledger) noteFailed(c *Consumer, g *groupLedger, f *client.Fact) {
	a := g.account(f.ID, f.Partition)
	app := c.Process.ProcessConfig().App
	remedy := app.Remedy()
	failure, known := a.failure(f.Offset)
	if !known {
		failure.Since = *l.now
	}
	known = known && failure.Remedy == remedy
	failure.Times, failure.Remedy, failure.Topic, failure.Shared = failure.Times+1, remedy, app.ErrorTopic, c.Config.Share
	switch {
	case known, c.Config.Share: // nothing to count: the failure is known, or the share group handles the record
	case remedy == client.RemedySkip:
		l.countDropped(c, a, f, SkipSetting)
	case remedy == client.RemedyTopic:
		l.handsOver = true
		a.handed = a.handed.cover(f.Offset, f.End)
		if l.HasPromises && !lists.Any(len(l.Consumers), func(i int) bool { return l.Consumers[i].Config.Subscribes(app.ErrorTopic) }) {
			l.countDropped(c, a, f, ErrorTopic)
		}
	}
}

// countDropped counts a failed record as lost, unless it was processed earlier or already counts as lost or skipped.
func (l *Ledger) countDropped(c *Consumer, a *account, f *client.Fact, setting string) {
	if a.count(f.Offset) == 0 && !a.isMissed(f.Offset) {
		c.group.countMissed(a, offsetRanges{{f.Offset, f.Offset + 1}}, Lost)
		l.reportViolation(&Violation{Verdict: Lost, Client: c.Name, Group: c.Group, Topic: f.ID, Partition: f.Partition, Offset: f.Offset, Records: 1, Setting: setting})
	}
}

// failure returns the Failure entry for an offset, and creates it if needed. known reports whether the entry
// existed.
func (a *account) failure(o protocol.Offset) (f *Failure, known bool) {
	i := lists.Index(len(a.failures), func(i int) bool { return a.failures[i].Offset == o })
	if i >= 0 {
		return &a.failures[i], true
	}
	if len(a.failures) == maxFailures {
		a.failures = a.failures[1:]
	}
	a.failures = append(a.failures, Failure{Offset: o})
	return &a.failures[len(a.failures)-1], false
}

// noteDeadLetter handles records that a share group has given up on. It stores whether their dead letters were
// written.
func (l *Ledger) noteDeadLetter(ev *protocol.Event) {
	a := l.groups[ev.Group].account(ev.Topic, ev.Partition)
	for o := max(ev.Offset, ev.End-maxFailures); o < ev.End; o++ {
		f, _ := a.failure(o)
		f.Shared, f.Outcome, f.Topic = true, protocol.DLQOutcome(ev.Epoch), string(ev.Bytes)
		if f.Outcome == protocol.DLQWritten {
			f.To, _ = PartitionNamed(f.Topic)
			f.Topic, f.DeadLetterOffset = f.To.Topic, protocol.Offset(ev.Aux)+o-ev.Offset
		}
	}
}

// PartitionNamed parses a name such as "orders-0". The partition number follows the last dash.
func PartitionNamed(text string) (tp protocol.TopicPartition, ok bool) {
	i := strings.LastIndexByte(text, '-')
	n, err := strconv.ParseUint(text[i+1:], 10, 31)
	if i <= 0 || err != nil {
		return tp, false
	}
	return protocol.TopicPartition{Topic: text[:i], Partition: protocol.Partition(n)}, true
}

// Failures returns the records of a partition that a group failed to process and has not processed since. Only the
// newest failures are stored. The slice is valid until the world changes.
func (l *Ledger) Failures(group string, id protocol.TopicID, p protocol.Partition) []Failure {
	if a := l.groupNamed(group).find(id, p); a != nil {
		return a.failures
	}
	return nil
}
