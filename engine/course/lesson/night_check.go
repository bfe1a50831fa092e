package lesson

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/course/grader"
	"partita/engine/course/lint"
	"partita/engine/sim"
	"partita/engine/sim/goal"
)

// Check verifies an on-call exercise and returns its problems. At the start, one of the service's guarantees
// (promises) must be broken, and it must stay broken without intervention. Each listed fix must win. No listed trap
// (a wrong fix) and no cheat is allowed to win. Package grader decides what wins.
func (n *Night) Check(file string) []Problem {
	c := checker{file: file, limits: n.Limits, budget: sim.NewBudget(n.Limits)}
	begin, well := c.run(n.Start)
	if !well {
		return c.problems
	}
	first, w := n.Start[0].Number, begin.World
	if !lists.Has(w.Goals.List, func(g goal.Goal) bool { return g.Lasting && g.Reached < 0 }) {
		c.addProblem(first, `nothing is wrong when the night begins: a line like promise "Nobody waits" wait billing <=5 has to be broken then`)
		return c.problems
	}
	if len(w.Metrics.List) == 0 {
		c.addProblem(first, "the night shows no metrics: add a line such as metric records-lag-max billing")
	}
	if _, err := begin.Run(n.Look); n.Look != "" && err != nil {
		c.addProblem(0, "look: "+err.Error())
	}
	c.checkFixed(n.Fixed, w)
	j := grader.New(n.Task())
	for i := range n.Ways {
		if v := c.tryWay(j, n, &n.Ways[i]); !v.Won && v.Err == nil {
			c.addProblem(n.Ways[i].Title.Number, "the service is not well after this: "+texts.Plain(v.Why))
		}
	}
	for i := range n.Traps {
		if c.tryWay(j, n, &n.Traps[i]).Won {
			c.addProblem(n.Traps[i].Title.Number, "this is not a trap: the service is well after it, and no promise is broken")
		}
	}
	if j.Try(nil, grader.Limits{PatienceMs: lint.WaitMs}).Verdict().Won {
		c.addProblem(first, "the service recovers although the learner does nothing")
	} else {
		c.checkCheats(j, first, w.Goals.RecoveryTime())
	}
	slices.SortStableFunc(c.problems, func(a, b Problem) int { return a.Line - b.Line })
	return c.problems
}

// tryWay returns the verdict for a fix or a trap. It adds a problem for each of its lines that fails.
func (c *checker) tryWay(j *grader.Judge, n *Night, way *Way) grader.Verdict {
	v := j.Try(Texts(way.Lines), grader.Limits{}).Verdict()
	if v.Err != nil {
		c.run(n.Start, way.Lines)
	}
	return v
}
