package lesson

import (
	"cmp"
	"slices"

	"partita/engine/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// recoveryTimeout is how long Check waits for a service to recover, in virtual milliseconds.
const recoveryTimeout protocol.Time = 20 * 60_000

// Check verifies an on-call exercise and returns its problems. At the start, one of the service's guarantees
// (promises) must be broken, and it must stay broken without intervention. Each listed fix must restore all
// promises. No listed trap (a wrong fix) may restore them.
func (n *Night) Check(file string) []Problem {
	c := checker{file: file}
	begin, well := c.run(n.Start)
	if !well {
		return c.problems
	}
	first := n.Start[0].Number
	if !slices.ContainsFunc(begin.World.Goals(), func(g sim.Goal) bool { return g.Lasting && g.Reached < 0 }) {
		c.addProblem(first, `nothing is wrong when the night begins: a line like promise "Nobody waits" wait billing <=5 has to be broken then`)
		return c.problems
	}
	if len(begin.World.Metrics()) == 0 {
		c.addProblem(first, "the night shows no metrics: add a line such as metric records-lag-max billing")
	}
	if _, err := begin.Run(n.Look); n.Look != "" && err != nil {
		c.addProblem(0, "look: "+err.Error())
	}
	if c.waitForRecovery(begin) {
		c.addProblem(first, "the service recovers although the learner does nothing")
	}
	for i := range n.Ways {
		way := &n.Ways[i]
		if after, works := c.run(n.Start, way.Lines); works && (!c.waitForRecovery(after) || brokenPromise(after) != "") {
			c.addProblem(way.Title.Number, "the service is not well after this: "+cmp.Or(brokenPromise(after), "a promise is kept, but not for half a minute"))
		}
	}
	for i := range n.Traps {
		trap := &n.Traps[i]
		if after, works := c.run(n.Start, trap.Lines); works && c.waitForRecovery(after) && brokenPromise(after) == "" {
			c.addProblem(trap.Title.Number, "this is not a trap: the service is well after it, and no promise is broken")
		}
	}
	slices.SortStableFunc(c.problems, func(a, b Problem) int { return a.Line - b.Line })
	return c.problems
}

// waitForRecovery advances time until the service recovers or recoveryTimeout passes. It reports whether the
// service recovered.
func (c *checker) waitForRecovery(r *script.Runner) bool {
	for end := r.World.Now().Plus(recoveryTimeout); r.World.RecoveredSince() < 0 && r.World.Now() < end; {
		if _, err := r.Run("advance 10s"); err != nil {
			return false
		}
	}
	return r.World.RecoveredSince() >= 0
}

// brokenPromise describes the first broken promise (a guarantee of the service) and its unmet condition. It
// returns "" if no promise is broken.
func brokenPromise(r *script.Runner) string {
	goals := r.World.Goals()
	for i := range goals {
		if g := &goals[i]; g.Lasting && g.Reached < 0 {
			return g.Says + ": " + sim.Plain(r.World.MissingForGoal(g))
		}
	}
	return ""
}
