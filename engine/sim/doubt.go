package sim

import (
	"cmp"
	"strings"

	"partita/engine/lists"
	"partita/engine/protocol"
)

// Doubts counts what a world cannot know. Totals counts only what is known: with doubts, more records can be
// lost, duplicated or out of order. The first three fields count offsets, once in each group, so they include
// transaction markers and the gaps of compaction.
type Doubts struct {
	Unreported int64 // records that were sent to tabs, which have not reported what they did with them
	Fetched    int64 // records that were sent to Kafka clients
	Forgotten  int64 // records that were processed, and are too old for the ledger to know whether for the first time
	Unnumbered int64 // records that Kafka clients wrote without sequence numbers: any of them can be a retry

	Resent int64    // known: deliveries to Kafka clients of records that their group had got before
	Tabs   []string // the tabs that can still report, sorted
}

// Unknown is the number of records whose fate is not known.
func (d *Doubts) Unknown() int64 { return d.Unreported + d.Fetched + d.Forgotten + d.Unnumbered }

// Clean reports whether it is known that no record was lost, skipped, duplicated or out of order.
func Clean(t *Totals, d *Doubts) bool {
	return t.Lost+t.Skipped+t.Duplicated+t.Disordered+d.Unknown()+d.Resent == 0
}

// Doubts returns what the world cannot know now. A loan is in doubt only if its report can change a
// verdict: the group has committed past its records, has processed them, or has lent them twice.
func (w *World) Doubts() Doubts {
	d, loans := w.outside.doubts, append(w.outside.loans[:0:0], w.outside.loans...)
	order := func(a, b *Loan) int {
		return cmp.Or(strings.Compare(a.group, b.group), cmp.Compare(a.Topic, b.Topic), cmp.Compare(a.Partition, b.Partition))
	}
	lists.SortBy(len(loans), func(i, j int) bool {
		return cmp.Or(order(&loans[i], &loans[j]), cmp.Compare(loans[i].First, loans[j].First)) < 0
	}, func(i, j int) { loans[i], loans[j] = loans[j], loans[i] })
	for n := 0; len(loans) > 0; loans = loans[n:] {
		for n = 1; n < len(loans) && order(&loans[0], &loans[n]) == 0; {
			n++
		}
		list := w.contested(loans[:n])
		d.Unreported += list.count()
		for i := 0; i < n && len(list) > 0; i++ {
			if len(list.within(loans[i].First, loans[i].End)) > 0 {
				d.Tabs = append(d.Tabs, w.tabName(loans[i].Reader))
			}
		}
	}
	d.Tabs = lists.SortOnce(d.Tabs)
	return d
}

// contested returns the offsets in doubt among the loans of one account, which are sorted by their first offset.
func (w *World) contested(loans []Loan) (list stretches) {
	a := w.ledgerNamed(loans[0].group).find(loans[0].Topic, loans[0].Partition)
	if a == nil {
		return nil
	}
	var once, twice stretches
	reach, doubled := protocol.Offset(0), protocol.Offset(0)
	for i := range loans {
		l := &loans[i]
		if first, end := max(l.First, doubled), min(l.End, reach); first < end {
			twice, doubled = twice.add(first, end), end
		}
		if first := max(l.First, reach); first < l.End {
			once, reach = once.add(first, l.End), l.End
		}
	}
	g, _ := w.engine.Group(loans[0].group)
	for _, s := range once {
		if g.Kind != protocol.GroupShare { // behind a processed record, a record is processed twice or late
			list = list.add(s.first, min(s.end, max(a.end, a.committed)))
			continue
		}
		next := s.first
		for _, safe := range a.unseen(s.first, s.end) {
			list, next = list.add(next, safe.first), safe.end
		}
		list = list.add(next, s.end)
	}
	for _, s := range twice {
		list = list.with(s.first, s.end)
	}
	return list.minus(a.unknown)
}

// Unsure reports whether a group may have processed a record more often than Processed says.
func (w *World) Unsure(group string, id protocol.TopicID, p protocol.Partition, o protocol.Offset) bool {
	a := w.ledgerNamed(group).find(id, p)
	return a != nil && (a.unknown.has(o) || len(w.withoutLoans(stretches{{o, o + 1}}, group, id, p)) == 0)
}

// tabsNamedMost bounds the tabs that one sentence names.
const tabsNamedMost = 3

// Sentences returns one phrase for each kind of doubt, and none if everything is known.
func (d *Doubts) Sentences() (list []string) {
	if d.Unknown()+d.Resent == 0 {
		return nil
	}
	say := func(n int64, phrase string) {
		if n > 0 {
			list = append(list, phrase)
		}
	}
	records := func(n int64) string { return Count(n, "record") }
	say(d.Fetched, Say("Kafka clients fetched up to {0}. A broker cannot know how often a client processes a record.", records(d.Fetched)))
	say(d.Resent, Say("Groups of Kafka clients fetched {0} a second time. These may have been processed twice.", records(d.Resent)))
	say(d.Unreported, Say("Tabs got up to {0} and have not reported what they did with them.", records(d.Unreported)))
	names := ""
	for i, name := range d.Tabs[:min(len(d.Tabs), tabsNamedMost)] {
		if i > 0 {
			names += ", "
		}
		names += Name(name)
	}
	if len(d.Tabs) > tabsNamedMost {
		names += ", …"
	}
	say(int64(len(d.Tabs)), Say("No report yet from {0}.", names))
	say(d.Forgotten, Say("For {0}, the ledger does not reach back far enough to count repeats.", records(d.Forgotten)))
	say(d.Unnumbered, Say("Kafka clients wrote {0} without idempotence. A broker cannot tell a retry from a new record.", records(d.Unnumbered)))
	return list
}
