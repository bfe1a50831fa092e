package script

import (
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/history"
)

// maxHistoryBytes is the memory limit for the timeline of a standalone runner.
const maxHistoryBytes = 8 << 20

// LatencyMs is the one-way latency between simulated clients and the brokers until a script sets another one. It
// is the same in a page, in "partita run" and in the checks of lessons, so that one script gives one run.
const LatencyMs = 10

// Date is the time at which a script begins unless it sets another date: 2026-01-01T00:00 UTC, in Unix milliseconds. It
// is fixed, so that one script gives one run.
const Date = 1_767_225_600_000

// newWorld returns the empty world in which a script begins.
func newWorld(seed uint64, c Console, l sim.Limits) *sim.World {
	cfg := sim.Config{Seed: seed, LatencyMs: LatencyMs, Cluster: sim.Cluster{Date: Date}, Topics: l.Topics, Partitions: l.Partitions}
	if c != nil {
		cfg.Regex = c.Regex
	}
	return sim.New(cfg)
}

// NewStandalone returns a runner with an empty world. The world records its timeline and generates event
// sentences, within the given limits. The console can be nil.
func NewStandalone(seed uint64, c Console, l sim.Limits) *Runner {
	r := &Runner{World: newWorld(seed, c, l), Console: c}
	r.World.Budget = sim.NewBudget(l)
	r.World.History.OnNote = func(protocol.Time, history.Tone, string) {}
	r.Record(maxHistoryBytes, func() any { return nil }, func(any) {})
	return r
}

// NewCopy returns a runner with a new world in the state of a snapshot, including its goals and metrics. For a nil
// snapshot, the world is the empty world of a lesson's page. The world keeps no timeline.
func NewCopy(s *sim.Snapshot, c Console) *Runner {
	w := newWorld(1, c, sim.Limits{})
	if s != nil {
		w.Restore(s)
	}
	w.Goals.Missing = (&Runner{World: w, aims: true}).whyUnmet
	return &Runner{World: w, Console: c}
}
