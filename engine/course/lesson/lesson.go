package lesson

import (
	"strconv"
	"strings"

	"partita/engine/sim"
)

// Lesson is one lesson in one language.
type Lesson struct {
	Name     string // file name without language and extension, such as idle-consumer
	Question string
	Claim    string // a common but wrong belief; may be empty
	Learned  string
	Minutes  int
	View     string   // the view of the stage: topic or brokers; empty: Brokers if a partition has several replicas
	Drawer   string   // the panel to open when the learner's task begins; may be empty
	Fixed    []string // consumer settings that the learner must not change; see grader.Task

	Intro    Text // describes the situation
	Start    []Line
	Before   Text // text that ends with the question
	Ask      Choice
	Seen     Text   // text that describes the result; without ways, it ends with the learner's task
	Setup    []Line // lines that prepare a choice; see TaskStart
	Turn     Text   // text that ends with the task of a choice
	Goals    []Line
	Hints    []Text
	Trial    []Line // script to run before goals are checked; if empty, they are checked continuously
	Solution []Line // empty if the lesson has ways
	Ways     []TaskWay
	After    Text
	Recall   *Choice // optional question about an earlier lesson

	Limits sim.Limits // the limits of the lesson's folder; see Limited
}

// Text is a piece of Markdown with its position in the file.
type Text struct {
	Number   int // number of the first line, from 1
	Markdown string
}

// Line is a script line with its line number in the file.
type Line struct {
	Number int
	Text   string
}

// Choice is a multiple-choice question. The engine determines the right answer by running the script.
type Choice struct {
	Lines   []Line // lines that run before the answers are evaluated
	Sees    []Line // things that must be visible after Lines have run (check_visible.go)
	Options []Option
}

// Option is one answer of a Choice.
type Option struct {
	Number     int
	Says       string
	Conditions []Line // "expect" script lines; all pass if this answer is right
}

// Problem is an error in a lesson file, with its location.
type Problem struct {
	File string
	Line int // line number from 1, or 0 for the whole file
	What string
}

// Problems is a list of problems from one or more files.
type Problems []Problem

// Error returns one line for each problem.
func (p Problems) Error() string {
	text := ""
	for _, one := range p {
		text += "\n" + one.Error()
	}
	return strings.TrimPrefix(text, "\n")
}

// Error formats the problem as "file:line: description".
func (p Problem) Error() string {
	if p.Line == 0 {
		return p.File + ": " + p.What
	}
	return p.File + ":" + strconv.Itoa(p.Line) + ": " + p.What
}
