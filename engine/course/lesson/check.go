package lesson

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/console"
	"partita/engine/course/grader"
	"partita/engine/course/lint"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/goal"
)

// goalTimeout is how long Check waits for the goals after the solution has run, in virtual milliseconds.
const goalTimeout protocol.Time = 5 * 60_000

// Check verifies a lesson and returns its problems, or nil. file is the file name to use in the problems. The
// rules are:
//   - All script lines run without an error.
//   - Each question has exactly one right answer.
//   - In a choice, the expect lines of each way hold, and exactly one way reaches the goals. The next three rules
//     are for other tasks.
//   - The goals are reached after the solution and not before, whatever names the learner chooses.
//   - No goal is reached by waiting (see package lint).
//   - No cheat wins (see package grader).
//   - Inline code that looks like a script line runs without an error.
func (l *Lesson) Check(file string) (problems []Problem) {
	c := checker{lesson: l, file: file, limits: l.Limits, budget: sim.NewBudget(l.Limits)}
	c.checkMarkup()
	if l.Recall != nil {
		if world, well := c.run(l.Recall.Lines); well {
			c.checkChoice(l.Recall, world)
		}
	}
	if learner, well := c.run(l.Start, l.Ask.Lines); well { // if these lines fail, all later checks would fail too
		c.checkFixed(l.Fixed, learner.World)
		c.checkSeeLines(&l.Ask, learner)
		c.checkChoice(&l.Ask, learner)
		if l.IsChoice() {
			c.checkWays()
		} else {
			c.checkFreeTask()
		}
	}
	slices.SortStableFunc(c.problems, func(a, b Problem) int { return a.Line - b.Line })
	return c.problems
}

// checkFreeTask checks a task in which the learner acts freely.
func (c *checker) checkFreeTask() {
	l := c.lesson
	if c.checkUnsolved() && c.checkSolution(l.Solution, "the solution does not reach this goal: ") {
		c.checkOtherNames()
		c.checkWaiting()
		c.checkCheats(grader.New(l.Task()), l.Goals[0].Number, 0)
	}
	c.checkInlineCode(l.TaskStart(), l.Solution)
}

type checker struct {
	lesson   *Lesson
	file     string
	problems []Problem
	limits   sim.Limits
	budget   *sim.Budget // shared by all worlds of the check, because a lesson decides how many there are
	stopped  bool        // true once a problem says that the budget is spent
}

// addProblem records a problem unless it is a duplicate. Duplicates occur because the same lines run in several
// worlds.
func (c *checker) addProblem(line int, what string) {
	if why := c.budget.Overspent(); why != "" {
		what = texts.Plain(why)
	}
	if one := (Problem{c.file, line, what}); !c.stopped && !slices.Contains(c.problems, one) {
		c.problems = append(c.problems, one)
	}
	c.stopped = c.budget.Overspent() != "" // Every later line fails for the same reason.
}

// run runs script lines in a new world and reports whether all of them succeeded.
func (c *checker) run(blocks ...[]Line) (r *script.Runner, well bool) {
	r = script.NewStandalone(1, console.New(), c.limits)
	r.World.Budget = c.budget
	return r, c.runIn(r, slices.Concat(blocks...))
}

// runIn runs script lines in the runner's world and reports whether all of them succeeded.
func (c *checker) runIn(r *script.Runner, lines []Line) (well bool) {
	well = true
	for _, line := range lines {
		c.limits.BeginLine(line.Number)
		if _, err := r.Run(line.Text); err != nil {
			c.addProblem(line.Number, err.Error())
			well = false
		}
	}
	return well
}

// checkChoice checks that a question has exactly one right answer.
func (c *checker) checkChoice(q *Choice, r *script.Runner) {
	var right []string
	var instead []Line
	for _, o := range q.Options {
		holds := true
		for _, condition := range o.Conditions {
			if _, err := r.Run(condition.Text); err != nil {
				holds = false
				instead = append(instead, Line{condition.Number, err.Error()})
			}
		}
		if holds {
			right = append(right, o.Says)
		}
	}
	switch len(right) {
	case 0:
		c.addProblem(q.Options[0].Number, "none of these answers is right; the next lines say what happened instead")
		for _, line := range instead {
			c.addProblem(line.Number, line.Text)
		}
	case 1:
	default:
		c.addProblem(q.Options[0].Number, "more than one of these answers is right: "+strings.Join(right, " "))
	}
}

// Expectation converts a "goal" script line into an "expect" script line with the same condition.
func Expectation(goal Line) string {
	l, err := script.Parse(goal.Text)
	if err != nil || len(l.Words) < 2 {
		return goal.Text
	}
	l.Words = append([]string{"expect"}, l.Words[2:]...)
	return l.String()
}

// checkUnsolved checks that the learner has something to do. A lesson can have a trial: a script that runs before
// the goals are checked. Then at least one goal must be false after the trial. Without a trial, every goal must be
// false at the start, because a goal counts only when it changes from false to true.
func (c *checker) checkUnsolved() (well bool) {
	l := c.lesson
	r, well := c.run(l.Start, l.Ask.Lines, l.Trial)
	met := 0
	for _, goal := range l.Goals {
		if _, err := r.Run(goal.Text); err != nil {
			c.addProblem(goal.Number, err.Error())
			well = false
			continue
		}
		if _, err := r.Run(Expectation(goal)); err == nil {
			if met++; l.Trial == nil {
				c.addProblem(goal.Number, "this is already true before the learner has done anything: a goal counts only after it was false")
				well = false
			}
		}
	}
	if l.Trial != nil && met == len(l.Goals) {
		c.addProblem(l.Goals[0].Number, "the trial succeeds before the learner has done anything")
		well = false
	}
	return well
}

// checkWaiting checks that a learner who only waits reaches no goal. In a lesson with a trial, the learner waits
// before the trial, and at least one goal must be false after it.
func (c *checker) checkWaiting() {
	l := c.lesson
	refuse := func(g lint.Goal) { c.addProblem(g.Line, texts.Plain(g.Headline())+" "+texts.Plain(g.Evidence)) }
	r, _ := c.run(l.Start, l.Ask.Lines)
	if l.Trial == nil {
		began, first := r.World.Now(), len(r.World.Goals.List)
		c.runIn(r, l.Goals)
		lint.Wait(r.World)
		for i, g := range r.World.Goals.List[first:] {
			if g.Reached >= 0 {
				refuse(lint.Waited(l.Goals[i].Number, g.Reached-began))
			}
		}
		return
	}
	waited := lint.Wait(r.World)
	for _, line := range l.Trial {
		if _, err := r.Run(line.Text); err != nil {
			return // the page shows the error, and the learner gets no goal
		}
	}
	for _, goal := range l.Goals {
		if _, err := r.Run(Expectation(goal)); err != nil {
			return
		}
	}
	refuse(lint.Waited(l.Goals[0].Number, waited))
}

// checkSolution runs a solution and reports whether it reaches all goals. The parameter wrong is the prefix for
// error messages.
func (c *checker) checkSolution(solution []Line, wrong string) (well bool) {
	l := c.lesson
	if l.Trial != nil {
		r, well := c.run(l.Start, l.Ask.Lines, solution, l.Trial)
		for _, goal := range l.Goals {
			if _, err := r.Run(Expectation(goal)); well && err != nil {
				c.addProblem(goal.Number, wrong+err.Error())
				well = false
			}
		}
		return well
	}
	r, well := c.run(l.Start, l.Ask.Lines, l.Goals, solution)
	open := func(g goal.Goal) bool { return g.Reached < 0 }
	for end := r.World.Now().Plus(goalTimeout); well && lists.Has(r.World.Goals.List, open) && r.World.Now() < end; {
		if _, err := r.Run("advance 1s"); err != nil {
			c.addProblem(l.Solution[len(l.Solution)-1].Number, err.Error())
			return false
		}
	}
	for i := range r.World.Goals.List {
		if g := &r.World.Goals.List[i]; well && open(*g) {
			c.addProblem(l.Goals[i].Number, wrong+texts.Plain(r.World.Goals.MissingFor(g)))
		}
	}
	return well && !lists.Has(r.World.Goals.List, open)
}

// checkOtherNames renames the clients and other objects that the solution adds, and runs the solution again. Names
// from the lesson's text stay. The goals must still be reached, because buttons and learners choose their own
// names.
func (c *checker) checkOtherNames() {
	l := c.lesson
	told := l.Intro.Markdown + l.Before.Markdown + l.Seen.Markdown
	other := append([]Line(nil), l.Solution...)
	renamed := false
	for _, line := range l.Solution {
		words := strings.Fields(line.Text)
		if len(words) < 3 || words[1] != "add" || strings.Contains(told, words[2]) {
			continue
		}
		renamed = true
		for i := range other {
			other[i].Text = replaceWord(other[i].Text, words[2], "other-"+words[2])
		}
	}
	if renamed {
		c.checkSolution(other, "this goal needs a name that the text does not mention: ")
	}
}

// replaceWord replaces a whole word in a script line.
func replaceWord(line, word, with string) string {
	words := strings.Split(line, " ")
	for i := range words {
		if words[i] == word {
			words[i] = with
		}
	}
	return strings.Join(words, " ")
}

// checkInlineCode checks the script lines that appear as inline code in the text, because the page turns them into
// buttons. Each line must work either when the learner's task begins or after the solution.
func (c *checker) checkInlineCode(start, solution []Line) {
	l := c.lesson
	for _, text := range l.Texts() {
		for i, part := range strings.Split(text.Markdown, "`") {
			if i%2 == 0 || c.stopped || !console.LooksLikeCommand(part) {
				continue
			}
			before, _ := c.run(start)
			_, err := before.Run(part)
			if err != nil {
				after, _ := c.run(start, solution)
				_, err = after.Run(part)
			}
			if err != nil {
				c.addProblem(text.Number, "`"+part+"` would be a button, and does not work: "+err.Error())
			}
		}
	}
}
