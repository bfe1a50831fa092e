package sim

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
)

// Doubts counts the records whose fate a world cannot know. They may be lost, duplicated or out of order, but
// Totals does not count them. The first three fields count offsets, not records, so they include transaction
// markers and the gaps left by compaction. Each offset counts once per group.
type Doubts struct {
	Unreported int64 // records sent to tabs that have not reported whether they processed them
	Fetched    int64 // records that were sent to Kafka clients
	Forgotten  int64 // processed records that are too old to tell whether they were repeats
	Unnumbered int64 // records that Kafka clients wrote without sequence numbers; each may be a retry

	Resent int64    // records delivered again to a group of Kafka clients; this count is certain
	Tabs   []string // sorted names of the tabs that can still report
}

// Unknown returns the number of records whose outcome is not known.
func (d *Doubts) Unknown() int64 { return d.Unreported + d.Fetched + d.Forgotten + d.Unnumbered }

// Clean reports whether it is known that no record was lost, skipped, duplicated or out of order.
func Clean(t *Totals, d *Doubts) bool {
	return t.Lost+t.Skipped+t.Duplicated+t.Disordered+d.Unknown()+d.Resent == 0
}

// Doubts counts the records whose fate is currently unknown. Records that wait for a tab's report count only if
// that report could reveal a problem. That is the case if the group has committed past them, has processed them,
// or has received them twice.
func (w *World) Doubts() Doubts {
	d := w.outside.uncertain
	w.addUncertainUnreported(&d, "")
	return d
}

// addUncertainUnreported adds the records that wait for the reports of a group's tabs. An empty group means all groups.
func (w *World) addUncertainUnreported(d *Doubts, group string) {
	unreportedRanges := slices.DeleteFunc(slices.Clone(w.outside.unreportedRanges), func(l UnreportedRange) bool { return group != "" && l.group != group })
	order := func(a, b *UnreportedRange) int {
		return cmp.Or(strings.Compare(a.group, b.group), cmp.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
	}
	lists.SortBy(len(unreportedRanges), func(i, j int) bool {
		return cmp.Or(order(&unreportedRanges[i], &unreportedRanges[j]), cmp.Compare(unreportedRanges[i].First, unreportedRanges[j].First)) < 0
	}, func(i, j int) { unreportedRanges[i], unreportedRanges[j] = unreportedRanges[j], unreportedRanges[i] })
	for n := 0; len(unreportedRanges) > 0; unreportedRanges = unreportedRanges[n:] {
		for n = 1; n < len(unreportedRanges) && order(&unreportedRanges[0], &unreportedRanges[n]) == 0; {
			n++
		}
		list := w.uncertainOffsets(unreportedRanges[:n])
		d.Unreported += list.count()
		for i := 0; i < n && len(list) > 0; i++ {
			if list.overlaps(unreportedRanges[i].First, unreportedRanges[i].End) {
				d.Tabs = append(d.Tabs, w.tabName(unreportedRanges[i].Reader))
			}
		}
	}
	d.Tabs = lists.SortUnique(d.Tabs)
}

// uncertainOffsets returns the offsets for which a tab's pending report could reveal a loss, a duplicate or a wrong
// order. Each loan is a range of records that was sent to a tab. The loans must belong to one group and partition,
// and be sorted by their first offset.
func (w *World) uncertainOffsets(unreportedRanges []UnreportedRange) (list offsetRanges) {
	a := w.ledgerNamed(unreportedRanges[0].group).find(unreportedRanges[0].Topic, unreportedRanges[0].Partition)
	if a == nil {
		return nil
	}
	var once, twice offsetRanges
	reach, doubled := protocol.Offset(0), protocol.Offset(0)
	for i := range unreportedRanges {
		l := &unreportedRanges[i]
		if first, end := max(l.First, doubled), min(l.End, reach); first < end {
			twice, doubled = twice.add(first, end), end
		}
		if first := max(l.First, reach); first < l.End {
			once, reach = once.add(first, l.End), l.End
		}
	}
	g, _ := w.engine.Group(unreportedRanges[0].group)
	for _, s := range once {
		// A record below a processed or committed offset may still turn out to be duplicated, late or lost.
		if g.Kind != protocol.GroupShare {
			list = list.add(s.first, min(s.end, max(a.end, a.committed)))
			continue
		}
		next := s.first
		for _, safe := range a.unseen(s.first, s.end) {
			list, next = list.add(next, safe.first), safe.end
		}
		list = list.add(next, s.end)
	}
	return list.union(twice).minus(a.unknown)
}

// Unsure reports whether a group may have processed a record more often than World.Processed reports.
func (w *World) Unsure(group string, id protocol.TopicID, p protocol.Partition, o protocol.Offset) bool {
	a := w.ledgerNamed(group).find(id, p)
	return a != nil && (a.unknown.has(o) || len(w.withoutUnreported(offsetRanges{{o, o + 1}}, group, id, p)) == 0)
}

// maxNamedTabs is the maximum number of tab names in one sentence.
const maxNamedTabs = 3

// Sentences returns one translatable sentence for each kind of uncertainty in d. It returns none if the fate of
// all records is known.
func (d *Doubts) Sentences() (list []string) {
	if d.Unknown()+d.Resent == 0 {
		return nil
	}
	say := func(n int64, phrase string) {
		if n > 0 {
			list = append(list, phrase)
		}
	}
	records := func(n int64) string { return texts.Count(n, "{0} record", "{0} records") }
	say(d.Fetched, texts.Say("Kafka clients fetched up to {0}. A broker cannot know how often a client processes a record.", records(d.Fetched)))
	say(d.Resent, texts.Say("Groups of Kafka clients fetched {0} a second time. These may have been processed twice.", records(d.Resent)))
	say(d.Unreported, texts.Say("Tabs got up to {0} and have not reported what they did with them.", records(d.Unreported)))
	names := ""
	for i, name := range d.Tabs[:min(len(d.Tabs), maxNamedTabs)] {
		if i > 0 {
			names += ", "
		}
		names += texts.Name(name)
	}
	if len(d.Tabs) > maxNamedTabs {
		names += ", …"
	}
	say(int64(len(d.Tabs)), texts.Say("No report yet from {0}.", names))
	say(d.Forgotten, texts.Say("For {0}, the ledger does not reach back far enough to count repeats.", records(d.Forgotten)))
	say(d.Unnumbered, texts.Say("Kafka clients wrote {0} without idempotence. A broker cannot tell a retry from a new record.", records(d.Unnumbered)))
	return list
}
