package class

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/lesson"
	"partita/engine/protocol"
	"partita/engine/script"
)

// This file implements the repair phase. After the answer is revealed, each participant tries to fix the problem
// in a private cluster on the lesson's page. When the goals are reached, the page submits the script of everything
// that it ran. The server replays that script to verify the solution, because a browser's claim cannot be trusted.

// Limits for verifying a submitted solution: its size in bytes, the simulation work, and the attempts per
// participant. The constant patience is how long to wait for the goals after the last script line, in virtual
// time.
const (
	proofMost              = 16 << 10
	workMost, workAtOnce   = 2_000_000, 10_000
	triesMost              = 10
	patience, patienceStep = protocol.Time(5 * 60_000), protocol.Time(1000)
)

// ProofMemory is the memory limit of the simulation that verifies a submitted solution, in bytes.
const ProofMemory = 64 << 20

// Proof is a participant's solution to a question, in the form of a script. A replay of the script must reach the
// question's goals.
type Proof struct {
	voter, name string
	run         string
	question    *Question
	number      int // position in the order of submission
}

// solved identifies a participant that fixed the problem.
type solved struct {
	Voter, Name string
	Number      int
}

// NewProof accepts a participant's solution script for verification. It returns nil outside the repair phase, if
// the step number is outdated, if a limit is exceeded, or if the participant has already fixed the problem.
func (c *Class) NewProof(person, name string, step int, run string) *Proof {
	who := voter(person)
	if c.phase != Repair || step != c.step || person == "" || len(run) > proofMost || c.ballotOf(who).tries >= triesMost {
		return nil
	}
	if slices.ContainsFunc(c.repaired, func(s solved) bool { return s.Voter == who }) {
		return nil
	}
	c.ballotOf(who).tries++
	c.claims++
	return &Proof{who, name, run, c.question(), c.claims}
}

// AcceptProof records a solution that has passed Verify. It does nothing if the repair phase of that question is
// already over.
func (c *Class) AcceptProof(p *Proof) {
	if c.phase == Repair && p.question == c.question() {
		c.addSolver(solved{p.voter, p.name, p.number})
	}
}

// Verify replays the solution in a new simulation and reports whether it reaches the goals. It can take several
// seconds and does not access the Class. It calls the callback rest every few milliseconds, so that the caller can
// yield to other work.
func (p *Proof) Verify(rest func()) bool {
	l := p.question.lesson
	w := &boundedRunner{script.NewStandalone(seed, 0), rest}
	if !w.run(texts(l.Start)) || !w.run(texts(l.Ask.Lines)) {
		return false
	}
	changes := linesAfter(p.run, w.World.Now(), texts(l.Trial))
	if l.Trial != nil {
		return w.runSubmitted(changes) && w.run(texts(l.Trial)) && w.goalsHoldNow(l.Goals)
	}
	if !w.run(texts(l.Goals)) || !w.runSubmitted(changes) {
		return false
	}
	for end := w.World.Now() + patience; w.World.Now() < end; {
		if w.firstGoalsReached(len(l.Goals)) {
			return true
		}
		if !w.advance(patienceStep) {
			return false
		}
	}
	return false
}

// linesAfter takes the output of "show script" and returns the lines that ran after the given time. It inserts
// "advance" lines that keep the timing. It omits the lesson's trial (the lines that test a solution), because the
// caller runs the trial anyway.
func linesAfter(run string, begin protocol.Time, trial []string) (lines []string) {
	at, last := protocol.Time(0), begin
	for line := range strings.SplitSeq(run, "\n") {
		line = strings.TrimSpace(line)
		if ms, ok := strings.CutPrefix(line, "advance "); ok {
			n, _ := strconv.ParseInt(strings.TrimSuffix(ms, "ms"), 10, 64)
			at = at.Plus(protocol.Time(max(0, n)))
			continue
		}
		if at <= begin || line == "" || slices.Contains(trial, line) {
			continue
		}
		// A lesson with a trial needs no "advance" lines, because its clock is paused until the trial starts.
		if at > last && len(trial) == 0 {
			lines = append(lines, "advance "+strconv.FormatInt(int64(at-last), 10)+"ms")
		}
		last = at
		lines = append(lines, line)
	}
	return lines
}

// boundedRunner runs script lines within the limits workMost and ProofMemory.
type boundedRunner struct {
	*script.Runner
	yield func()
}

func (w *boundedRunner) run(lines []string) bool {
	for _, line := range lines {
		if to, leaps := w.ParseAdvance(line); leaps {
			if !w.advance(to - w.World.Now()) {
				return false
			}
			continue
		}
		w.MaxWork = workAtOnce
		if _, err := w.Run(line); err != nil || !w.withinLimits() {
			return false
		}
	}
	return true
}

// runSubmitted runs a participant's script lines. It refuses the same commands as a live room, except "advance". The
// reason is that commands such as "compare" and "seek" replay the simulation. The limits on work and memory would
// count neither the replay nor a second simulated world.
func (w *boundedRunner) runSubmitted(lines []string) bool {
	w.Live = true
	defer func() { w.Live = false }()
	return w.run(lines)
}

// advance advances the world by ms. It returns false as soon as the work or memory limit is exceeded.
func (w *boundedRunner) advance(ms protocol.Time) bool {
	for to := w.World.Now().Plus(ms); w.World.Now() < to; {
		w.World.Advance(to, workAtOnce)
		if !w.withinLimits() {
			return false
		}
	}
	return true
}

func (w *boundedRunner) withinLimits() bool {
	w.yield()
	return w.World.Worked() < workMost && w.World.Weigh(ProofMemory) < ProofMemory
}

// firstGoalsReached reports whether the first n goals of the world are reached. These are the lesson's goals.
func (w *boundedRunner) firstGoalsReached(n int) bool {
	goals := w.World.Goals()
	if len(goals) < n {
		return false
	}
	for _, g := range goals[:n] {
		if g.Reached < 0 {
			return false
		}
	}
	return true
}

// goalsHoldNow reports whether all the goals are met in the current state.
func (w *boundedRunner) goalsHoldNow(goals []lesson.Line) bool {
	for _, goal := range goals {
		if _, err := w.Run(lesson.Expectation(goal)); err != nil {
			return false
		}
	}
	return true
}
