package class

import (
	"slices"

	"partita/engine/course/grader"
)

// This file implements the repair phase. After the answer is revealed, each participant tries to fix the problem
// in a private cluster on the lesson's page. When the goals are reached, the page submits the script of everything
// that it ran. The server replays that script to verify the solution, because a browser's claim cannot be trusted.

// Limits for verifying a submitted solution: its size in bytes, the simulation work, and the attempts per
// participant.
const (
	maxProofBytes       = 16 << 10
	maxWork, workAtOnce = 2_000_000, 10_000
	maxTries            = 10
)

// ProofMemory is the memory limit of the simulation that verifies a submitted solution, in bytes.
const ProofMemory = 64 << 20

// Proof is a participant's solution to a question, in the form of a script. A replay of the script must win.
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
	if c.phase != Repair || step != c.step || person == "" || len(run) > maxProofBytes || c.ballotOf(who).tries >= maxTries {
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

// Verify reports whether the solution wins (see package grader). It can take several seconds and does not access the
// Class. It calls the callback rest every few milliseconds, so that the caller can yield to other work.
func (p *Proof) Verify(rest func()) bool {
	a := grader.New(p.question.lesson.Task()).TryRun(p.run, grader.Limits{Work: maxWork, Bytes: ProofMemory})
	for !a.Step(workAtOnce) {
		rest()
	}
	return a.Verdict().Won
}
