package frame

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
)

// maxMisprocessedRanges is the maximum number of marked ranges of repeated or missed records, per group and partition. The
// newest ranges are kept.
const maxMisprocessedRanges = 32

// buildMisprocessed marks the records that a group processed more than once, skipped, committed without processing, or
// failed to process.
func (b *Builder) buildMisprocessed(f *Frame) {
	for i := range f.Marks {
		m := &f.Marks[i]
		s := &f.Logs[m.Log]
		list := b.world.Ledger.MisprocessedRanges(f.Groups[m.Group].Name, b.topicAt[s.Topic], protocol.Partition(s.Partition), protocol.Offset(s.First))
		start := b.world.Ledger.FirstStart(f.Groups[m.Group].Name, b.topicAt[s.Topic], protocol.Partition(s.Partition))
		for _, run := range list[max(0, len(list)-maxMisprocessedRanges):] {
			r := Range{Kind: RangeRepeated, First: int64(run.First), End: int64(run.End), Group: m.Group, Member: -1, Count: int32(run.Times)}
			if run.Skipped && run.End <= start {
				r.Kind = RangeBeforeStart
			} else if run.Skipped {
				r.Kind = RangeSkipped
			} else if run.Times == 0 {
				r.Kind = RangeMissed
			}
			s.Ranges = append(s.Ranges, r)
		}
		for _, o := range b.world.Ledger.Failures(f.Groups[m.Group].Name, b.topicAt[s.Topic], protocol.Partition(s.Partition)) {
			r := Range{Kind: RangeFailed, First: int64(o.Offset), End: int64(o.Offset) + 1, Group: m.Group, Member: -1, Count: o.Times}
			switch {
			case o.Remedy == client.RemedyTopic || o.Outcome == protocol.DLQWritten:
				r.Kind, r.Count = RangeHandedOver, int32(b.topicIndex(o.Topic, f))
			case o.Outcome != 0:
				r.Kind = RangeGivenUp
			case o.Remedy == client.RemedySkip:
				continue // The record is already marked as missed or archived.
			}
			// Keep a RangeFailed even if it is out of view, because the group is stuck at that record.
			if r.Kind == RangeFailed || r.First >= s.First {
				s.Ranges = append(s.Ranges, r)
			}
		}
	}
}

// buildViolations marks records in the visible partitions that were reordered, written twice, or deleted before a
// group read them. The world's record tracking (custody) has found these problems.
func (b *Builder) buildViolations(f *Frame) {
	for i := range b.world.Ledger.Violations() {
		a := &b.world.Ledger.Violations()[i]
		at, group := b.logOf(f, a), b.groupIndex(f, a.Group)
		kind, ok := violationKind(a)
		if !ok || at < 0 || a.Group != "" && group < 0 {
			continue
		}
		s := &f.Logs[at]
		r := Range{Kind: kind, First: int64(a.Offset), End: int64(a.Offset) + a.Records, Group: uint16(max(group, 0)), Member: -1}
		if r.End > s.First || kind == RangeUnread && r.End > s.LogStart-unreadNear {
			s.Ranges = append(s.Ranges, r)
		}
	}
}

// unreadNear limits which deleted, unread records (RangeUnread) are shown. Their range must end at most this many
// offsets below the log start offset.
const unreadNear = 8

// violationKind returns the kind of range with which a frame marks a violation (lost, duplicated or reordered records).
// ok is false if other code marks that violation.
func violationKind(a *ledger.Violation) (kind RangeKind, ok bool) {
	switch {
	case a.Verdict == ledger.Lost && a.Setting == ledger.Retention:
		return RangeUnread, true
	case a.Verdict == ledger.Disordered && a.Group != "":
		return RangeOvertaken, true
	case a.Verdict == ledger.Disordered:
		return RangeReordered, true
	case a.Verdict == ledger.Duplicated && a.Group == "":
		return RangeDuplicated, true
	}
	return 0, false
}

// markOutOfView adds ranges for the records that the headline is about, if those records are older than the first
// visible cell.
func (b *Builder) markOutOfView(f *Frame, h *history.Entry) {
	for i := range b.world.Ledger.Violations() {
		a := &b.world.Ledger.Violations()[i]
		at := b.logOf(f, a)
		if at < 0 || !isSameIncident(a, h) || a.Offset < 0 {
			continue
		}
		kind, ok := violationKind(a)
		switch {
		case a.Harmless:
			kind, ok = RangeBeforeStart, true
		case a.Verdict == ledger.Duplicated && a.Group != "":
			kind, ok = RangeRepeated, true
		case a.Verdict == ledger.Skipped:
			kind, ok = RangeSkipped, true
		case a.Verdict == ledger.Lost && a.Group != "" && !ok:
			kind, ok = RangeMissed, true
		case a.Verdict == ledger.Lost && !ok:
			kind, ok = RangeLost, true
		}
		s := &f.Logs[at]
		r := Range{Kind: kind, First: int64(a.Offset) + a.Healed, End: int64(a.Offset) + a.Records, Group: uint16(max(b.groupIndex(f, a.Group), 0)), Member: -1}
		if !ok || r.End > s.First || r.First < s.LogStart && kind != RangeUnread || slices.Contains(s.Ranges, r) {
			continue
		}
		if kind == RangeRepeated {
			r.Count = 2
		}
		if n := len(s.Ranges) - 1; n >= 0 && s.Ranges[n].Kind == kind && s.Ranges[n].End == r.First {
			s.Ranges[n].End = r.End
		} else {
			s.Ranges = append(s.Ranges, r)
		}
	}
}

// isSameIncident reports whether a violation (lost, duplicated or reordered records) belongs in the headline for
// event h. The violation must have the same verdict, group and topic as h, and be within headlineMs of h. If the
// headline names a client, the violation must also have that client.
func isSameIncident(a *ledger.Violation, h *history.Entry) bool {
	if (h.Verdict == ledger.Duplicated || h.Verdict == ledger.Disordered) && a.Client != h.Who {
		return false
	}
	return a.Verdict == h.Verdict && a.Group == h.Group && a.Topic == h.Event.Topic && max(a.At-h.Event.At, h.Event.At-a.At) <= headlineMs
}

// logOf returns the index in f.Logs of the partition in which a violation occurred, or -1 if the partition is not in
// view.
func (b *Builder) logOf(f *Frame, a *ledger.Violation) int {
	return lists.Index(len(f.Logs), func(i int) bool {
		return b.topicAt[f.Logs[i].Topic] == a.Topic && f.Logs[i].Partition == uint16(a.Partition)
	})
}

// harmText returns the headline for records that were lost, duplicated or reordered.
func (b *Builder) harmText(f *Frame, h *history.Entry) string {
	records, where := b.countHarmed(f, h)
	n, nextOwner := texts.Count(records, "{0} record", "{0} records"), b.nextOwnerOf(f, b.world.History.ViolationOf(h))
	switch {
	case h.Setting == ledger.TopicDeleted:
		return h.Text
	case h.Setting == ledger.ShareStart:
		return texts.Say("{0} skipped {1} of {2}: {3} started at a later offset.", h.Group, n, where, h.Group)
	case h.Verdict == ledger.Lost && h.Setting == ledger.Retention:
		return texts.Say("{0} missed {1} of {2}: deleted before anybody in the group had read that far.", h.Group, n, where)
	case h.Verdict == ledger.Lost && h.Group != "":
		return texts.Say("{0} missed {1} of {2}: committed, but never processed.", h.Group, n, where)
	case h.Verdict == ledger.Skipped && h.Who != "":
		return texts.Say("{0} skipped {1} of {2}: {3} started at a later offset.", h.Group, n, where, h.Who)
	case h.Verdict == ledger.Skipped:
		return texts.Say("{0} skipped {1} of {2}: its committed offset was moved forward.", h.Group, n, where)
	case nextOwner != "":
		return texts.Say("{0} processes {1} of {2} again, although {3} has taken over.", h.Who, n, where, nextOwner)
	case h.Verdict == ledger.Lost:
		return texts.Say("Lost: {0} of {1} that had been acknowledged.", n, where)
	case h.Verdict == ledger.Duplicated && h.Group != "" && h.Setting != ledger.ByHand:
		return texts.Say("{0} processes {1} of {2} again.", h.Who, n, where)
	case h.Verdict == ledger.Duplicated && h.Group == "":
		return texts.Say("{0} wrote {1} to {2} twice.", h.Who, n, where)
	case h.Verdict == ledger.Disordered && h.Group == "":
		return texts.Say("{0} has {1} of {2} behind newer ones with the same key.", where, n, h.Who)
	case h.Verdict == ledger.Disordered:
		return texts.Say("{0} processes {1} of {2} after newer ones with the same key.", h.Who, n, where)
	}
	text, _ := b.world.History.SentenceFor(h)
	return text
}

// withTotal appends a group's count in the ledger to the text about one incident, if earlier incidents add to it.
func (b *Builder) withTotal(f *Frame, h *history.Entry, text string) string {
	t := b.world.Ledger.Tally(h.Group)
	total := [...]int64{ledger.Lost: t.Lost, ledger.Duplicated: t.Duplicates, ledger.Skipped: t.Skipped}[h.Verdict]
	if records, _ := b.countHarmed(f, h); total > records {
		return texts.Say("{0} {1}", text, texts.Say("That makes {0} in {1} so far.", itoa(total), h.Group))
	}
	return text
}

// hasStoppedProcessing reports whether the event h is about a simulated consumer that no longer runs. It considers
// only events about duplicate or out-of-order processing.
func (b *Builder) hasStoppedProcessing(h *history.Entry) bool {
	c := b.world.Consumer(h.Who)
	return (h.Verdict == ledger.Duplicated || h.Verdict == ledger.Disordered) && h.Group != "" && c != nil && c.State() != sim.Running
}

// nextOwnerOf applies to duplicates that a member processed after it had lost the partition. It returns the partition's
// new owner. For every other violation it returns "".
func (b *Builder) nextOwnerOf(f *Frame, a *ledger.Violation) string {
	log, group := b.logOf(f, a), b.groupIndex(f, a.Group)
	for _, m := range f.Marks {
		if a.ByEvictedMember && int(m.Log) == log && int(m.Group) == group && m.Member >= 0 && f.Groups[group].Members[m.Member].Name != a.Client {
			return f.Groups[group].Members[m.Member].Name
		}
	}
	return ""
}

// causeText returns sentences that say why records were lost, duplicated or reordered, and which setting allowed
// it. It returns "" if no setting is to blame.
func causeText(a *ledger.Violation) string {
	if a.Harmless {
		return texts.Say("A new group has no committed offset, so {0} decides where it starts.", a.Setting)
	}
	if a.Setting == "" || a.Setting == ledger.ByHand || a.Setting == ledger.Retention {
		return ""
	}
	with := texts.Say("This can happen with {0}.", a.Setting)
	if cause := a.Cause(); cause != "" {
		return texts.Say("{0} {1}", cause, with)
	}
	return with
}

// countHarmed returns the number of lost, duplicated or reordered records in one incident. It also returns the
// name of their partition, or of their topic if several partitions are affected. The count can differ from the
// count in event h, which is older.
func (b *Builder) countHarmed(f *Frame, h *history.Entry) (records int64, where string) {
	one := true
	for list, i := b.world.Ledger.Violations(), len(b.world.Ledger.Violations())-1; i >= 0; i-- {
		a := &list[i]
		if isSameIncident(a, h) {
			records += a.Remaining()
			one = one && a.Partition == h.Event.Partition
		}
	}
	if !one {
		return records, b.world.Engine().TopicName(h.Event.Topic)
	}
	return records, b.partition(f, h.Event.Topic, h.Event.Partition)
}
