package editor

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/course/lesson"
	"partita/engine/course/lint"
)

// file is the file name in a draft's problems. The desk shows only their line numbers.
const file = "draft.md"

// readLesson adds the problems that the parser finds, or else the scenes.
func (r *review) readLesson(text string) {
	if lesson.IsNightFile(text) {
		if n, err := lesson.ParseNight(file, text); r.parsed(err) {
			r.addScene(1, n.Complaint, "", n.Start)
		}
		return
	}
	l, err := lesson.Parse(file, text)
	if !r.parsed(err) {
		return
	}
	pause := []lesson.Line{{Text: "pause"}, {Text: "fork forget"}} // a scene shows the result of its lines, and not their first step
	r.addScene(1, l.Question, l.Intro.Markdown+"\n\n"+l.Before.Markdown, l.Start, pause)
	r.addAnswers(l.Ask.Options, nil)
	asked := slices.Concat(l.Start, l.Ask.Lines)
	r.addScene(firstLine(&l.Ask), l.Question, l.Before.Markdown, asked, pause)
	r.addAnswers(l.Ask.Options, asked)
	switch {
	case l.IsChoice():
		r.addScene(l.Turn.Number, l.Question, l.Turn.Markdown, l.TaskStart(), pause)
		for _, w := range l.Ways {
			r.addScene(w.Number, w.Says, w.Result.Markdown, l.TaskStart(), l.Played(&w), pause)
		}
	case l.Trial == nil:
		r.addScene(l.Seen.Number, l.Question, l.Seen.Markdown, asked, l.Goals)
		r.addScene(l.Solution[0].Number, l.Learned, l.After.Markdown, asked, l.Goals, l.Solution)
	default:
		r.addScene(l.Seen.Number, l.Question, l.Seen.Markdown, asked, pause)
		r.addScene(l.Trial[0].Number, l.Question, l.Seen.Markdown, asked, l.Trial, pause)
		r.addScene(l.Solution[0].Number, l.Learned, l.After.Markdown, asked, l.Solution, l.Trial, pause)
	}
	if l.Recall != nil {
		r.addScene(firstLine(l.Recall), l.Learned, "", l.Recall.Lines, pause)
		r.addAnswers(l.Recall.Options, l.Recall.Lines)
	}
}

// checkLesson adds the problems of a lesson or an on-call exercise that the parser accepts.
func (r *review) checkLesson(text string) {
	if lesson.IsNightFile(text) {
		if n, err := lesson.ParseNight(file, text); err == nil {
			r.addProblems(n.Check(file))
		}
	} else if l, err := lesson.Parse(file, text); err == nil {
		r.addProblems(l.Check(file))
	}
}

// parsed adds the problems in a parser's error, and reports whether the error is nil.
func (r *review) parsed(err error) bool {
	problems, _ := err.(lesson.Problems)
	r.addProblems(problems)
	return err == nil
}

func (r *review) addProblems(problems []lesson.Problem) {
	for _, p := range problems {
		r.add("error", strconv.Itoa(p.Line), p.What)
	}
}

// firstLine returns the number of the first line of a question's block.
func firstLine(c *lesson.Choice) int {
	if c.Lines != nil {
		return c.Lines[0].Number
	}
	return c.Options[0].Number
}

func (r *review) addScene(line int, heading, text string, blocks ...[]lesson.Line) {
	r.add("scene", strconv.Itoa(line), heading, text, strings.Join(lesson.Texts(slices.Concat(blocks...)), "\n"))
}

// addAnswers adds the answers to a question. An answer is right if its conditions hold after the given lines have
// run. Without lines, no answer is right.
func (r *review) addAnswers(options []lesson.Option, after []lesson.Line) {
	run := lint.Figure{Lines: lesson.Texts(after)}.Start()
	for _, o := range options {
		fails := func(condition lesson.Line) bool {
			_, err := run.Run(condition.Text)
			return err != nil
		}
		r.add("answer", o.Says, flag(after != nil && run.Err == nil && !lists.Has(o.Conditions, fails)))
	}
}
