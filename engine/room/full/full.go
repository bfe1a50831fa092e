// Package full gives a room all its optional parts: the console, why, the trials of remedies, the comparison of
// protocols, and the grader.
package full

import (
	"partita/engine/base/texts"
	"partita/engine/console"
	"partita/engine/course/grader"
	"partita/engine/explain/why"
	"partita/engine/room"
	"partita/engine/room/compare"
	"partita/engine/sim"
)

// Features returns the value for room.Config.Features.
func Features() room.Features {
	return room.Features{Console: console.New(), Complete: console.Complete, Why: askWhy, StartTrials: startTrials, NewGrader: newGrader,
		ActionScript: (*room.Room).ActionScript, NewComparisons: func() room.Comparisons { return new(compare.Set) }}
}

func askWhy(w *sim.World, open func(batches []byte) []byte, question string) (string, error) {
	return (&why.Asker{World: w, Open: open}).Why(question)
}

// taskGrader implements room.Grader. It keeps its judge between runs, because the judge keeps the author's ways.
type taskGrader struct {
	judge   *grader.Judge
	attempt *grader.Attempt
}

func newGrader(text string) room.Grader {
	task, ok := grader.ParseTask(text)
	if !ok {
		return nil
	}
	return &taskGrader{judge: grader.New(task)}
}

func (g *taskGrader) Begin(run string) {
	g.attempt = g.judge.TryRun(run, grader.Limits{PatienceMs: grader.Now})
}

func (g *taskGrader) Step(work int) (done bool, err error) {
	if done = g.attempt.Step(work); done && !g.attempt.Verdict().Won {
		err = texts.Refusal(g.attempt.Verdict().Why)
	}
	return done, err
}
