package frame_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// A remedy must work within healMs, the default session timeout. The test applies remedies up to remedyRounds
// times, because one remedy may end only the most severe effect of a cause.
const (
	healMs       = 45_000
	remedyRounds = 4
)

// withoutRemedy lists the kinds of cause that never get a remedy in the random fault tests, each with the reason.
var withoutRemedy = map[diagnosis.Kind]string{
	diagnosis.Refused:       "only an effect",
	diagnosis.Uncoordinated: "only an effect",
	diagnosis.Delayed:       "only an effect",
	diagnosis.Leaderless:    "the partition waits for a replica whose broker is down, so Down is the cause",
	diagnosis.Waiting:       "the rebalance ends with its timeout",
	diagnosis.Busy:          "the batch ends by itself",
	diagnosis.Moving:        "the reassignment ends by itself",
	diagnosis.Namesake:      "two groups can have similar names on purpose",
}

// isSameCause reports whether two causes from different times are of one kind and have a subject in common.
func isSameCause(a, b *diagnosis.Cause) bool {
	switch {
	case a.Kind != b.Kind:
		return false
	case len(a.Brokers) > 0:
		return overlap(a.Brokers, b.Brokers)
	case len(a.Members) > 0:
		return slices.ContainsFunc(a.Members, func(m diagnosis.MemberRef) bool {
			return slices.ContainsFunc(b.Members, func(o diagnosis.MemberRef) bool { return o.Name == m.Name })
		})
	case len(a.Partitions) > 0:
		return overlap(a.Partitions, b.Partitions) && slices.Equal(a.Groups, b.Groups)
	}
	return overlap(a.Producers, b.Producers) || a.Text == b.Text
}

func overlap[T comparable](a, b []T) bool {
	return slices.ContainsFunc(a, func(x T) bool { return slices.Contains(b, x) })
}

func describeCauses(list []diagnosis.Cause) (text string) {
	for _, c := range list {
		text += texts.Plain(fmt.Sprintf("\n  %s: %s %s %s", c.Kind, c.Text, c.Follows, c.Outlook))
	}
	return text
}

// follow repeatedly calls choose to pick a cause, applies that cause's first remedy, and lets the cluster settle.
// It returns the last diagnosis, and true if choose found no more cause in it.
func (s *storm) follow(rounds int, choose func(r *diagnosis.Report) *diagnosis.Cause) (diagnosis.Report, bool) {
	for round := 0; ; round++ {
		report := diagnosis.Of(s.w)
		c := choose(&report)
		if c == nil || round == rounds {
			return report, c == nil
		}
		if len(c.Remedies) > 0 {
			if err := s.try(c.Remedies[0].Lines); err != nil {
				s.t.Fatalf("the remedy %q fails: %v\nScript:\n%s", texts.Plain(c.Remedies[0].Label), err, strings.Join(s.script, "\n"))
			}
		}
		s.try(fmt.Sprint("advance ", healMs, "ms"))
	}
}

// tryRemedies applies the remedy of each current cause in a separate copy of the simulation. The cause must
// disappear. Then it repeatedly applies the headline's first remedy, as a user would. At the end the cluster must
// work again.
func (s *storm) tryRemedies(tried map[diagnosis.Kind]bool) {
	before, snapshot, lines := diagnosis.Of(s.w), s.w.Capture(), len(s.script)
	for _, cause := range before.Causes {
		if len(cause.Remedies) == 0 {
			continue
		}
		tried[cause.Kind] = true
		after, gone := s.follow(remedyRounds, func(r *diagnosis.Report) *diagnosis.Cause {
			if i := slices.IndexFunc(r.Causes, func(c diagnosis.Cause) bool { return isSameCause(&cause, &c) }); i >= 0 {
				return &r.Causes[i]
			}
			return nil
		})
		if !gone {
			s.t.Fatalf("a cause survives its remedy:%s\nAfterwards:%s\nScript:\n%s", describeCauses([]diagnosis.Cause{cause}), describeCauses(after.Causes), strings.Join(s.script, "\n"))
		}
		if left := findOrphans(&cause, &before, &after); left != nil {
			s.t.Fatalf("consequences outlive their cause:%s\nAfterwards:%s\nScript:\n%s", describeCauses([]diagnosis.Cause{cause}), describeCauses(left), strings.Join(s.script, "\n"))
		}
		s.w.Restore(snapshot)
		s.script = s.script[:lines]
	}
	firstHarm := func(r *diagnosis.Report) *diagnosis.Cause {
		if i := slices.IndexFunc(r.Causes, func(c diagnosis.Cause) bool { return c.Kind.Harms() }); i >= 0 {
			return &r.Causes[i]
		}
		return nil
	}
	s.follow(remedyRounds, firstHarm)
	s.try(fmt.Sprint("advance ", healMs, "ms")) // a second fault can take a while to show
	after, well := s.follow(remedyRounds, firstHarm)
	if !well {
		s.t.Fatalf("the remedies do not end the harm. Before:%s\nAfterwards:%s\nScript:\n%s", describeCauses(before.Causes), describeCauses(after.Causes), strings.Join(s.script, "\n"))
	}
	if harm := s.findHarm(); harm != "" {
		s.t.Fatalf("the diagnosis finds no harm, but %s.\nScript:\n%s", harm, strings.Join(s.script, "\n"))
	}
}

// findOrphans returns the effects that remain although their cause was removed. If the earlier report had several
// causes, it returns nothing, because another cause could explain those effects.
func findOrphans(removed *diagnosis.Cause, before, after *diagnosis.Report) (list []diagnosis.Cause) {
	for _, c := range after.Causes {
		if len(before.Causes) == 1 && c.Kind != diagnosis.Behind && slices.ContainsFunc(removed.Effects, func(e diagnosis.Effect) bool {
			return e.Kind == c.Kind && (overlap(e.Partitions, c.Partitions) || slices.Contains(c.Groups, e.Group))
		}) {
			list = append(list, c)
		}
	}
	return list
}

// findHarm asks the engine, without package diagnosis, whether the cluster works. Each partition of orders must
// accept acks=all, and each group with a running consumer must commit a new record in it. It returns "" if so.
func (s *storm) findHarm() string {
	e := s.w.Engine()
	topic, _ := e.Topic("orders")
	var offsets []protocol.Offset
	for p := range protocol.Partition(topic.Partitions) {
		v, _ := e.Partition(topic.ID, p)
		if v.Leader < 0 || int64(v.InSync) < min(topic.MinISR, int64(v.Replicas)) {
			return fmt.Sprintf("orders-%d rejects writes: %+v", p, v)
		}
		offsets = append(offsets, v.HighWatermark)
		s.try(fmt.Sprint("send orders probe key=probe partition=", p))
	}
	for round := 0; ; round++ { // a group may still have a backlog
		s.try("advance 20s")
		harm := ""
		for _, c := range s.w.Consumers() {
			g, _ := e.Group(c.Group)
			for p, offset := range offsets {
				if o, _ := e.Committed(g.ID, "orders", protocol.Partition(p)); c.State() == sim.Running && slices.Contains(c.Config().Topics, "orders") && o.Offset <= offset {
					harm = fmt.Sprintf("%s has not got beyond offset %d of orders-%d", c.Group, offset, p)
				}
			}
		}
		if harm == "" || round == 30 {
			return harm
		}
	}
}

// TestARemovedCauseTakesItsConsequences tries the first remedy of every cause. It uses the test cases of package
// troubletest, and random runs with one or two faults.
func TestARemovedCauseTakesItsConsequences(t *testing.T) {
	tried, played := map[diagnosis.Kind]bool{}, 0
	eachStormScript(t, func(_ *testing.T, s *storm) {
		// Some rows show a problem that no remedy can end, such as a missing access rule.
		if len(s.f.Troubles) == 0 || len(s.b.Report().Causes[0].Remedies) > 0 {
			s.tryRemedies(tried)
		}
	})
	for seed := range countStorms() {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			played++
			s := newStorm(t, seed)
			if err := s.inject(seed); err != nil {
				t.Fatal(err)
			}
			if seed/len(stormFaults)%2 == 1 {
				s.try(fmt.Sprint("advance ", s.dice.IntN(9), "s"))
				s.inject(s.dice.IntN(len(stormFaults)))
			}
			for wait := 0; wait == 0 || wait < 8 && len(diagnosis.Of(s.w).Causes) == 0; wait++ {
				s.try(fmt.Sprint("advance ", 1+s.dice.IntN(14), "s"))
			}
			s.tryRemedies(tried)
		})
	}
	complete := played >= 2*len(stormFaults) && !t.Failed()
	for kind, name := range diagnosis.KindNames() {
		if kind := diagnosis.Kind(kind); complete && !tried[kind] && withoutRemedy[kind] == "" {
			t.Errorf("no remedy for a cause of kind %s was tried. Add a fault to stormFaults, or a reason to withoutRemedy", name)
		}
	}
}
