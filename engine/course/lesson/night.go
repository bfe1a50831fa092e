package lesson

import (
	"strings"

	"partita/engine/sim"
)

// Night is an on-call exercise in one language. A service has a fault, and the learner sees only what an engineer
// would see. The engine decides when the service has recovered. The file format is similar to a lesson's:
//
//	---
//	night: Receipts come late.          the complaint, which is also the title in the list
//	again: Receipts are on time again.  shown when the service has recovered
//	cause: One key, one partition.      the root cause, shown after the recovery
//	work: A deploy of the producer.     optional: the same repair in production, shown with the result
//	minutes: 8
//	look: kafka-topics --list           optional: the first command to type in the console
//	fixed: process                      optional: consumer settings that no engineer can change in this story
//	---
//	(text)     the complaints, as quotes with their speakers
//	start      lines that run immediately. "metric" lines choose the visible metrics, and "promise" lines
//	           state the service's guarantees. At least one promise must be broken
//	> [!TIP]   hints, shown one at a time
//	way        a title ("# A key for each truck"), then lines that fix the service; may be repeated
//	trap       a title, then lines that do not help or that do harm; may be repeated
//	(text)     further explanation, shown afterwards
type Night struct {
	Name      string // file name without language and extension, such as late-receipts
	Complaint string
	Again     string
	Cause     string
	Work      string // the same repair in production, as inline Markdown; may be empty
	Minutes   int
	Look      string   // the first console command; may be empty
	Fixed     []string // consumer settings that the learner must not change; see grader.Task

	Calls Text
	Start []Line
	Hints []Text
	Ways  []Way
	Traps []Way
	After Text

	Limits sim.Limits // the limits of the night's folder; see Limited
}

// Way is a titled list of script lines that an engineer might try: a fix or a trap.
type Way struct {
	Title Line
	Lines []Line
}

// IsNightFile reports whether a file's front matter describes a night (an on-call exercise) instead of a lesson.
func IsNightFile(text string) bool {
	head, _, _ := strings.Cut(strings.TrimPrefix(text, "---"), "\n---")
	return strings.Contains(head, "\nnight:")
}

// ParseNight parses a night (an on-call exercise). file is the file name to use in errors. The error is of type
// Problems and lists every problem found.
func ParseNight(file, text string) (*Night, error) {
	n, s := &Night{Name: nameOf(file)}, scan(file, text)
	if s.front("night:, again:, cause:, work:, minutes:, fixed: and look:", func(name, value string) bool {
		switch name {
		case "night":
			n.Complaint = value
		case "again":
			n.Again = value
		case "cause":
			n.Cause = value
		case "work":
			n.Work = value
		case "look":
			n.Look = value
		case "fixed":
			n.Fixed = strings.Fields(value)
		case "minutes":
			n.Minutes = s.minutes(value)
		default:
			return false
		}
		return true
	}) {
		s.requireKeys([]string{"night", "again", "cause", "minutes"}, []bool{n.Complaint != "", n.Again != "", n.Cause != "", n.Minutes > 0})
		for s.at < len(s.lines) {
			n.part(&s)
		}
		n.checkComplete(&s)
	}
	if s.problems != nil {
		return nil, s.problems
	}
	return n, nil
}

// part parses the next piece of text, and the script block or hint that follows it.
func (n *Night) part(s *scanner) {
	switch t := s.text(); {
	case t.Markdown == "" || s.lost:
	case n.Start == nil:
		n.Calls = t
	case n.Ways != nil && n.After.Markdown == "":
		n.After = t
	default:
		s.addProblem(t.Number, "text is not allowed here: put it above the start part, in a hint (> [!TIP]), or at the end")
	}
	if s.at == len(s.lines) {
		return
	}
	if s.atHint() {
		n.Hints = append(n.Hints, s.hint())
		return
	}
	from := s.at + 1
	switch word, lines, ends := s.fence(); {
	case !ends:
	case word == "start" && n.Start != nil:
		s.addProblem(from, "the night already has a start part")
	case word == "start":
		n.Start = lines
	case word != "way" && word != "trap":
		s.addProblem(from, "a block of a night must be ```partita start, way or trap, not ```partita "+word)
		s.lost = true
	case len(lines) < 2 || !strings.HasPrefix(lines[0].Text, "# "):
		s.addProblem(from, "a "+word+" needs a title and lines below it. Example of a title: # A key for each truck")
	case word == "way":
		n.Ways = append(n.Ways, Way{lines[0], lines[1:]})
	default:
		n.Traps = append(n.Traps, Way{lines[0], lines[1:]})
	}
}

// checkComplete adds a problem for each required part that is missing.
func (n *Night) checkComplete(s *scanner) {
	if s.lost {
		return
	}
	if n.Start == nil {
		s.addProblem(0, "a night needs a part ```partita start")
	}
	if n.Calls.Markdown == "" {
		s.addProblem(0, "the complaint is missing: write it above the start part, with the name of the person who complains")
	}
	if n.Ways == nil {
		s.addProblem(0, "a night needs a part ```partita way: lines after which the service is well again")
	}
}

// Says returns the title of this fix or trap, without the leading "# ".
func (w *Way) Says() string { return strings.TrimPrefix(w.Title.Text, "# ") }

// lines returns all script lines of the exercise, with an empty line in place of each title.
func (n *Night) lines() (all []Line) {
	all = append(fixedLine(n.Fixed), n.Start...)
	for _, w := range append(n.Ways[:len(n.Ways):len(n.Ways)], n.Traps...) {
		all = append(append(all, Line{Number: w.Title.Number}), w.Lines...)
	}
	return all
}
