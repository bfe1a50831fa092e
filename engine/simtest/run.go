package simtest

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/history"
)

// Options configures the optional output and the start date of a run.
type Options struct {
	// Note receives each script line and each sentence that describes an event.
	Note  func(at protocol.Time, text string)
	Event func(*protocol.Event) // receives each cluster event, valid only during the call
	Keep  bool                  // store the script lines in Result.Script
	Date  string                // start date, in the format of "cluster date="; empty means 1970
}

// Result is the outcome of one seed.
type Result struct {
	Seed    uint64
	Digest  uint64   // digest of all events
	Events  int64    // number of cluster events
	Records int64    // number of records produced
	Steps   int64    // number of steps that the world ran
	Script  []string // the whole run as script lines for Replay, if Options.Keep is set
	Excused map[string]int64
	Err     error // the first failure, or nil
}

// run holds the state of one seed while it runs.
type run struct {
	Options
	result    Result
	chance    *rand.Rand
	world     *sim.World
	runner    script.Runner
	monitor   *Monitor
	plan      plan
	static    bool     // some consumer has a group.instance.id
	elections []string // the lines that give a leader to partitions that wait for an operator
	// The common settings of all consumers that write to an output topic.
	works     string
	workers   plannedGroup
	every     int                      // units of work between two invariant checks
	processed int64                    // number of records that consumers have processed
	owed      map[abandonedRecord]bool // records that need a dead letter; nil if not tracked
	shares    *shareWatch              // nil if the seed has no share groups
}

// Run runs one seed.
func Run(seed uint64, o Options) Result {
	r := newRun(seed, o)
	r.result.Err = r.runPhases()
	for _, p := range r.world.Producers() {
		r.result.Records += p.Sent()
	}
	r.result.Digest, r.result.Excused, r.result.Steps = r.world.Engine().Digest(), r.monitor.Excused, r.world.Steps()
	return r.result
}

// newRun draws the plan of a seed, and returns a run with an empty world that its checks observe.
func newRun(seed uint64, o Options) *run {
	r := &run{Options: o, chance: rand.New(rand.NewPCG(seed, 0x5eed))}
	r.result.Seed = seed
	r.draw(seed)
	r.world.OnEvent = func(ev *protocol.Event) {
		if r.result.Events++; o.Event != nil {
			o.Event(ev)
		}
		if r.owed != nil {
			r.noteDeadLetters(ev)
		}
		if r.shares != nil {
			r.shares.noteEvent(r.world, ev)
		}
	}
	r.world.OnFact = func(c *sim.Consumer, f *client.Fact) {
		if r.shares != nil {
			r.shares.noteFact(c, f)
		}
		if f.Kind == client.FactProcessed {
			r.processed += int64(f.End - f.Offset)
		}
	}
	if o.Note != nil {
		r.world.History.OnNote = func(at protocol.Time, _ history.Tone, text string) { o.Note(at, texts.Plain(text)) }
	}
	r.monitor = NewMonitor(r.world)
	r.monitor.Promised = !r.plan.unsynced && !r.plan.renew && !r.plan.clean && !r.plan.meddle
	return r
}

// runPhases runs the safety phase and then the liveness phase.
func (r *run) runPhases() (err error) {
	defer catchPanic(&err)
	r.keep(header + strconv.FormatUint(r.result.Seed, 10))
	if err = r.safety(); err == nil {
		err = r.liveness()
	}
	return err
}

// catchPanic turns a panic into an error, so that the failure is reported with its seed. It must be deferred.
func catchPanic(err *error) {
	if p := recover(); p != nil {
		*err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
	}
}

// keep adds a line to the script, if Options.Keep is set. Callers do this before they run the line, because the
// line can panic.
func (r *run) keep(line string) {
	if r.Keep {
		r.result.Script = append(r.result.Script, line)
	}
}

// runLine runs one script line, and returns its output. If mayFail is true, the line's error is ignored.
func (r *run) runLine(line string, mayFail bool) (string, error) {
	if r.Note != nil {
		r.Note(r.world.Now(), "> "+line)
	}
	r.keep(line)
	r.static = r.static || strings.Contains(line, " group.instance.id=")
	r.noteClearedELR(line)
	printed, err := r.runner.Run(line)
	if err != nil && !mayFail {
		return printed, errors.New(line + ": " + err.Error())
	}
	if err != nil && r.Keep {
		r.result.Script[len(r.result.Script)-1] = "fails " + line
	}
	return printed, nil
}

// runLines runs script lines, and checks the invariants after each. mayFail selects the lines that can be refused.
func (r *run) runLines(lines []string, mayFail func(line string) bool) error {
	for _, line := range lines {
		_, err := r.runLine(line, mayFail != nil && mayFail(line))
		if err == nil {
			err = r.check()
		}
		if err != nil {
			return err
		}
	}
	return nil
}

// wait is like advance, and adds the line "advance" to the script.
func (r *run) wait(ms int64) error {
	r.keep("advance " + itoa(ms) + "ms")
	return r.advance(ms)
}

// maxSteps is the maximum number of simulation steps between two faults. A run that needs more steps counts as a
// livelock. A normal run needs far fewer.
const maxSteps = 300_000

// advance runs the world for ms milliseconds, and checks the invariants regularly.
func (r *run) advance(ms int64) error {
	to, from := r.world.Now().Plus(protocol.Time(ms)), r.world.Steps()
	for {
		now := r.world.Advance(to, r.every)
		if err := r.check(); err != nil || now == to {
			return err
		}
		if why := r.world.Budget.Overspent(); why != "" {
			return texts.Refusal(why)
		}
		if r.world.Steps() > from+maxSteps {
			return errors.New("livelock: time does not get beyond " + itoa(int64(now)) + " ms")
		}
	}
}

func (r *run) check() error {
	but := kernel.Invariant("")
	if r.plan.renew {
		but = group.CommitWithinLog
	}
	if err := r.world.Engine().CheckExcept(but); err != nil {
		return err
	}
	if r.shares != nil && r.shares.err != nil {
		return r.shares.err
	}
	return r.monitor.Check()
}

// safety runs the setup, then injects random faults and checks the invariants.
func (r *run) safety() error {
	if err := r.runLines(r.plan.setup, nil); err != nil {
		return err
	}
	for range r.plan.actions {
		if err := r.wait(1 + r.chance.Int64N(r.plan.pauseMs)); err != nil {
			return err
		}
		if err := r.runLines(append(r.trouble(), r.shareTrouble()...), refusable); err != nil {
			return err
		}
	}
	return nil
}

// refusable reports whether a script line is allowed to fail. The generator creates such lines without checking
// that they can succeed in the current state.
func refusable(line string) bool {
	noun, _, _ := strings.Cut(line, " ")
	switch noun {
	case "broker", "elect", "reassign", "topic", "link", "records", "send", "group":
		return true
	case "consumer":
		return !strings.HasPrefix(line, "consumer add ")
	}
	return false
}

func itoa(n int64) string { return strconv.FormatInt(n, 10) }
