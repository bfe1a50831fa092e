package lesson

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/script"
)

// This file has the task that is a choice: the learner picks one of a few ways, and the engine plays it.

// The limits for the number of ways in a choice.
const minWays, maxWays = 2, 3

// TaskWay is one way that a choice offers. Its Option has the label, and the conditions that prove Result.
type TaskWay struct {
	Option
	Lines  []Line
	Result Text // the first paragraph is the result in a few words; the others explain it
}

// IsChoice reports whether the lesson's task is a choice between ways. Otherwise the learner acts freely.
func (l *Lesson) IsChoice() bool { return l.Ways != nil }

// TaskStart returns the lines that lead from an empty cluster to the beginning of the task.
func (l *Lesson) TaskStart() []Line {
	if len(l.Setup) > 0 && l.Setup[0].Text == "clear" {
		return l.Setup[1:]
	}
	return slices.Concat(l.Start, l.Ask.Lines, l.Setup)
}

// Played returns the lines that play after the learner has chosen a way.
func (l *Lesson) Played(way *TaskWay) []Line { return slices.Concat(way.Lines, l.Trial) }

func isCaption(line string) bool {
	_, ok := script.Caption(line)
	return ok
}

// parseWay parses a block "way": its label, its lines, and the expect lines at its end.
func (p *parser) parseWay(lines []Line) TaskWay {
	says, ok := strings.CutPrefix(lines[0].Text, "? ")
	if !ok {
		p.addProblem(lines[0].Number, "a way must begin with its label, as in: ? Commit first")
	}
	end := len(lines)
	for end > 1 && isCondition(lines[end-1]) {
		end--
	}
	if end == len(lines) {
		p.addProblem(lines[0].Number, "this way has no expect line: end it with one, so that the engine can prove its result")
	}
	return TaskWay{Option: Option{lines[0].Number, says, lines[end:]}, Lines: lines[1:end]}
}

// storeResult stores the text that follows a way. A line "---" separates the lesson's closing text from it.
func (p *parser) storeResult(t Text) {
	result, after, found := strings.Cut(t.Markdown, "\n---\n")
	if found {
		p.into.After = Text{t.Number + strings.Count(result, "\n") + 2, strings.TrimSpace(after)}
	}
	if n := len(p.into.Ways); n > 0 {
		p.into.Ways[n-1].Result = Text{t.Number, strings.TrimSpace(result)}
	}
}

// checkChoiceComplete adds a problem for each part that a choice lacks or cannot have.
func (p *parser) checkChoiceComplete() {
	l := p.into
	if n := len(l.Ways); n < minWays || n > maxWays {
		p.addProblem(max(p.seen[way], p.seen[task]), "a choice needs two or three parts ```partita way, not "+strconv.Itoa(n))
	}
	if p.seen[solution] > 0 || l.Hints != nil {
		p.addProblem(p.seen[way], "a lesson with ways has no hints and no solution: the way that reaches the goals is the solution")
	}
	for _, line := range l.lines() {
		if text, ok := strings.CutPrefix(line.Text, "#"); ok && !isCaption(line.Text) {
			p.addProblem(line.Number, "learners do not see a plain comment: write it below the lines that it describes, as in: # caption: "+strings.TrimSpace(text))
		}
	}
	for _, w := range l.Ways {
		if w.Result.Markdown == "" {
			p.addProblem(w.Number, "the result of this way is missing: write it below the way, first in a few words, then in a paragraph")
		}
	}
}

// Winner returns the index of the first way that reaches all goals, or -1. It plays the ways to find out.
func (l *Lesson) Winner() int {
	c := checker{lesson: l}
	return slices.IndexFunc(l.Ways, func(w TaskWay) bool {
		r, well := c.run(l.TaskStart(), l.Played(&w))
		return well && l.areGoalsMet(r)
	})
}

func (l *Lesson) areGoalsMet(r *script.Runner) bool {
	return !lists.Has(l.Goals, func(goal Line) bool {
		_, err := r.Run(Expectation(goal))
		return err != nil
	})
}

// checkWays plays each way. The conditions of each way must hold, and exactly one way must reach all goals.
func (c *checker) checkWays() {
	l, before := c.lesson, len(c.problems)
	var winners []string
	for _, w := range l.Ways {
		if r, well := c.run(l.TaskStart(), l.Played(&w), w.Conditions, l.Goals); well && l.areGoalsMet(r) {
			winners = append(winners, w.Says)
			c.checkInlineCode(l.TaskStart(), l.Played(&w))
		}
	}
	switch {
	case len(winners) == 0 && len(c.problems) == before:
		c.addProblem(l.Goals[0].Number, "none of the ways reaches all goals")
	case len(winners) > 1:
		c.addProblem(l.Goals[0].Number, "more than one way reaches all goals: "+strings.Join(winners, "; "))
	}
}
