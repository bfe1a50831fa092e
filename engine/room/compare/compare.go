// Package compare plays the event of a rebalance again under the three protocols: eager, cooperative and KIP-848.
//
// Tabs and real clients cannot be copied. So the package takes a scenario from the record of the rebalance
// (scenario.go), and writes a script for simulated consumers (run.go). The comparison must be fair:
//
//   - All runs have the same partitions and members, and the same assignment at the start. Each protocol uses its
//     usual assignor.
//   - The times are Kafka's defaults, unless the user chooses others. No time is taken from the room, and the copy has
//     no records, so nothing else delays a member.
//   - The time until the next heartbeat decides much. So each protocol is played nine times, with the event at nine
//     points between two heartbeats. The run with the median of the longest pause is shown.
//   - The sentences (words.go) come from the results. They favour no protocol.
//
// BenchmarkPauses in web/test/conformance measures the same events at Apache Kafka.
package compare

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/stage"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

const protocols = len(protocolSettings)

// maxKept is the number of comparisons that a Set keeps, so that each viewer in a class can have another one. Each
// has at most some 30 kB.
const maxKept = 64

// Set holds the comparisons of one room. The zero value is ready to use. It plays one run at a time, so it holds at
// most one small world, however many viewers ask.
type Set struct {
	kept    []*comparison // the least recently used first
	playing *comparison   // the comparison that run belongs to
	run     *run
}

// key identifies a comparison. The time tells a record from one with the same number on another branch of a timeline.
type key struct {
	group string
	began protocol.Time
	cause rebalance.Cause
	asked stage.CompareChoice
}

// comparison is the 27 runs of one scenario.
type comparison struct {
	key
	*scenario
	played   int
	outcomes [protocols][]outcome // sorted by their longest pause; released when all are played
	picture  stage.Comparison
}

// Step does about the given work for the comparison of a group's rebalance, in the units of World.Advance. It reports
// whether no work is left. If the event cannot be played again, the picture says why.
func (s *Set) Step(w *sim.World, group string, choice stage.CompareChoice, work int) (done bool) {
	c := s.begin(w, group, choice)
	for c != nil && !c.picture.Done && work > 0 {
		if s.run == nil {
			// The first round has the middle phase, so that the first picture is close to the last.
			s.playing, s.run = c, newRun(c.scenario, rebalance.Protocol(c.played%protocols), int64(c.played/protocols+phases/2)%phases)
		}
		var err error
		switch work, done, err = s.run.step(work); {
		case err != nil:
			s.playing.fail(err)
		case done:
			s.playing.add(s.run.protocol, s.run.outcome())
		default:
			continue
		}
		if s.playing.played == protocols {
			work = 0 // the first picture does not wait for the rest of the slice
		}
		s.playing, s.run = nil, nil
	}
	return c == nil || c.picture.Done
}

// Picture returns the results so far, or nil if the record is open or gone. They are valid until the next Step.
func (s *Set) Picture(w *sim.World, group string, choice stage.CompareChoice) *stage.Comparison {
	h, r := findRecord(w, group, choice.Record)
	if r == nil || !r.Done {
		return nil
	}
	if i := s.find(keyOf(group, r, choice)); i >= 0 {
		return &s.kept[i].picture
	}
	return &newComparison(w, h, r, choice).picture
}

// newComparison returns a comparison without runs.
func newComparison(w *sim.World, h *rebalance.History, r *rebalance.Record, choice stage.CompareChoice) *comparison {
	c := &comparison{key: keyOf(h.Group, r, choice)}
	var err error
	if c.scenario, err = newScenario(w, h, r, choice); err != nil {
		c.fail(err)
	} else {
		c.describe()
	}
	return c
}

func findRecord(w *sim.World, group string, number int32) (*rebalance.History, *rebalance.Record) {
	if h := w.Ledger.GroupHistory(group); h != nil {
		return h, h.Record(number)
	}
	return nil, nil
}

func keyOf(group string, r *rebalance.Record, choice stage.CompareChoice) key {
	return key{group, r.Began, rebalance.Cause{Kind: r.Causes[0].Kind, Reader: r.Causes[0].Reader}, choice}
}

func (s *Set) find(k key) int {
	return slices.IndexFunc(s.kept, func(c *comparison) bool { return c.key == k })
}

// begin returns the comparison for a choice, and adds it if necessary. It returns nil if the record is open or gone.
func (s *Set) begin(w *sim.World, group string, choice stage.CompareChoice) *comparison {
	h, r := findRecord(w, group, choice.Record)
	if r == nil || !r.Done {
		return nil
	}
	if i := s.find(keyOf(group, r, choice)); i >= 0 {
		c := s.kept[i]
		s.kept = append(lists.RemoveAt(s.kept, i), c)
		return c
	}
	c := newComparison(w, h, r, choice)
	if len(s.kept) == maxKept {
		oldest := slices.IndexFunc(s.kept, func(old *comparison) bool { return !w.Ledger.IsShown(old.asked.Record) })
		s.kept = lists.RemoveAt(s.kept, max(0, oldest))
	}
	s.kept = append(s.kept, c)
	return c
}

func (c *comparison) fail(err error) {
	c.picture = stage.Comparison{Title: texts.ErrorPhrase(err), Done: true}
}

// add adds the outcome of a run. The picture changes when all protocols have had the same number of runs.
func (c *comparison) add(p rebalance.Protocol, o outcome) {
	at := 0
	for at < len(c.outcomes[p]) && !o.isShorter(&c.outcomes[p][at]) {
		at++
	}
	c.outcomes[p] = lists.InsertAt(c.outcomes[p], at, o)
	if c.played++; c.played%protocols == 0 {
		c.describe()
	}
	if c.picture.Done {
		c.outcomes = [protocols][]outcome{}
	}
}

func (c *comparison) median(p int) *outcome { return &c.outcomes[p][len(c.outcomes[p])/2] }
