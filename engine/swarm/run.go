package swarm

import (
	"errors"
	"fmt"
	"math/rand/v2"
	"runtime/debug"
	"strconv"
	"strings"

	"partita/engine"
	"partita/engine/client"
	"partita/engine/protocol"
	"partita/engine/script"
	"partita/engine/sim"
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
	Script  []string // the whole run as script lines, if Options.Keep is set
	Excused map[string]int64
	Err     error // the first failure, or nil
}

// run holds the state of one seed while it runs.
type run struct {
	Options
	result  Result
	chance  *rand.Rand
	world   *sim.World
	runner  script.Runner
	monitor *sim.Monitor
	plan    plan
	static  bool // some consumer has a group.instance.id
	// The common settings of all consumers that write to an output topic.
	works     string
	workers   group
	every     int   // units of work between two invariant checks
	processed int64 // number of records that consumers have processed
	at        protocol.Time
	owed      map[abandonedRecord]bool // records that need a dead letter; nil if not tracked
	shares    *shareWatch              // nil if the seed has no share groups
}

// Run runs one seed.
func Run(seed uint64, o Options) Result {
	r := &run{Options: o, chance: rand.New(rand.NewPCG(seed, 0x5eed))}
	r.result.Seed = seed
	r.draw(seed)
	r.world.OnEvent = func(ev *protocol.Event) {
		if r.result.Events++; o.Event != nil {
			o.Event(ev)
		}
		if r.owed != nil {
			r.noteLetters(ev)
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
		r.world.OnNote = func(at protocol.Time, _ sim.Tone, text string) { o.Note(at, sim.Plain(text)) }
	}
	r.monitor = sim.NewMonitor(r.world)
	r.monitor.Promised = !r.plan.unsynced && !r.plan.renew && !r.plan.clean && !r.plan.meddle
	err := r.runPhases()
	for _, p := range r.world.Producers() {
		r.result.Records += p.Sent()
	}
	r.result.Err, r.result.Digest, r.result.Excused = err, r.world.Engine().Digest(), r.monitor.Excused
	r.result.Steps = r.world.Steps()
	return r.result
}

// runPhases runs the safety phase and then the liveness phase. It returns a panic as an error, so that the failure
// is reported with its seed.
func (r *run) runPhases() (err error) {
	defer func() {
		if p := recover(); p != nil {
			err = fmt.Errorf("panic: %v\n%s", p, debug.Stack())
		}
	}()
	if err = r.safety(); err == nil {
		err = r.liveness()
	}
	if err == nil {
		err = r.monitor.Check()
	}
	return err
}

// runLine runs one script line, and stores it if Options.Keep is set.
func (r *run) runLine(line string) error {
	now := r.world.Now()
	if r.Note != nil {
		r.Note(now, "> "+line)
	}
	if _, err := r.runner.Run(line); err != nil {
		return errors.New(line + ": " + err.Error())
	}
	if r.Keep {
		if now > r.at {
			r.result.Script = append(r.result.Script, "advance "+itoa(int64(now-r.at))+"ms")
			r.at = now
		}
		r.result.Script = append(r.result.Script, line)
	}
	return nil
}

// stepsMost is the maximum number of simulation steps between two faults. A run that needs more steps counts as a
// livelock. A normal run needs far fewer.
const stepsMost = 300_000

// advance runs the world for ms milliseconds, and checks the invariants regularly.
func (r *run) advance(ms int64) error {
	to, from := r.world.Now().Plus(protocol.Time(ms)), r.world.Steps()
	for {
		now := r.world.Advance(to, r.every)
		if err := r.check(); err != nil || now == to {
			return err
		}
		if r.world.Steps() > from+stepsMost {
			return errors.New("livelock: time does not get beyond " + itoa(int64(now)) + " ms")
		}
	}
}

func (r *run) check() error {
	but := engine.Invariant("")
	if r.plan.renew {
		but = engine.CommitWithinLog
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
	for _, line := range r.plan.setup {
		if err := r.runLine(line); err != nil {
			return err
		}
	}
	for range r.plan.actions {
		if err := r.advance(1 + r.chance.Int64N(r.plan.pauseMs)); err != nil {
			return err
		}
		for _, line := range append(r.trouble(), r.shareTrouble()...) {
			if err := r.runLine(line); err != nil && !refusable(line) {
				return err
			}
		}
		if err := r.check(); err != nil {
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
