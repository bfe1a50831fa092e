// Package editor reviews the text at the writing desk (web/ui/editor). A draft is the script of a figure, or the file
// of a lesson or of an on-call exercise.
//
// A review is a list of rows. The character U+001E ends a row, and U+001F separates its fields. The first field is
// the row's kind:
//
//	error    line, text                       a mistake; line 0 means the whole draft
//	warning  line, headline, evidence         a line that runs, but is probably a mistake
//	line     text, sentence, settings         a command of a figure in plain words, and its other settings
//	offer    label, line, labelled            a button that the author can add (lint.Offer)
//	goal     line, warns, headline, evidence  the result for a goal (lint.Goal)
//	repair   line, label, lines, and an offer a change to the line of the row before (lint.Repair)
//	scene    line, heading, text, script      the learner's view while the cursor is in that line or below it
//	answer   text, right                      an answer to the question of the preceding scene
//
// Texts can be translatable phrases. A boolean is "1" or empty.
package editor

import (
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/course/lint"
	"partita/engine/script"
)

// Read returns the part of the review that is quick to compute: sentences, mistakes in single lines, offers and scenes.
func Read(text string) string {
	var out review
	if isLesson(text) {
		out.readLesson(text)
	} else {
		out.readFigure(text)
	}
	return string(out)
}

// Try returns the part of the review that plays the draft several times: the checks of a figure's captions
// and goals, or the problems that "partita lesson check" reports.
func Try(text string) string {
	var out review
	if isLesson(text) {
		out.checkLesson(text)
		return string(out)
	}
	f := lint.ParseFigure(text)
	if run := f.Start(); run.Err != nil || typosOf(f, run) != nil {
		return "" // Read has reported the cause, and a verdict would blame the goal
	}
	out.checkCaptions(f.Lines)
	for _, g := range f.Try() {
		line := strconv.Itoa(g.Line)
		doubtful := g.IsFaulty() || g.Verdict == lint.ByUndoing
		out.add("goal", line, flag(doubtful), g.Headline(), g.Evidence)
		if !doubtful {
			continue
		}
		if r, ok := f.Repair(g); ok {
			out.add("repair", line, r.Label, strings.Join(r.Lines, "\n"), r.Button.Label, r.Button.Line, flag(r.Button.Labelled))
		}
	}
	return string(out)
}

// isLesson reports whether a draft begins with front matter.
func isLesson(text string) bool { return strings.HasPrefix(text, "---") }

// review is the encoded list of rows.
type review []byte

func (r *review) add(fields ...string) {
	*r = append(append(*r, strings.Join(fields, "\x1f")...), '\x1e')
}

func flag(on bool) string {
	if on {
		return "1"
	}
	return ""
}

// typosOf returns an error row for each misspelt "# title:" or "# button:", and for each goal with an unknown name.
func typosOf(f lint.Figure, run lint.Run) (rows review) {
	for i, line := range f.Lines {
		if typo := script.HeaderTypo(line); typo != "" {
			rows.add("error", strconv.Itoa(i+1), typo)
		}
	}
	if rows != nil {
		return rows // the misspelt button may create a goal's name
	}
	for _, g := range f.MisnamedGoals(run) {
		rows.add("error", strconv.Itoa(g.Line), g.Evidence)
	}
	return rows
}

// readFigure adds the sentences, and the first line that fails. If all lines run, it adds the typos, the offers and the buttons that
// fail.
func (r *review) readFigure(text string) {
	f := lint.ParseFigure(text)
	run := f.Start()
	for _, line := range f.Lines {
		if sentence, settings := sentenceOf(run.Runner, line); sentence != "" {
			r.add("line", strings.TrimSpace(line), sentence, settings)
		}
	}
	if run.Err != nil {
		r.add("error", strconv.Itoa(run.Failed), texts.ErrorPhrase(run.Err))
		return
	}
	*r = append(*r, typosOf(f, run)...)
	for i, line := range f.Lines {
		if why, effect := f.WhyUncreated(run, line); why != "" {
			r.add("warning", strconv.Itoa(i+1), why, effect)
		}
	}
	for _, o := range lint.Offers(run.World) {
		r.add("offer", o.Label, o.Line, flag(o.Labelled))
	}
	// A button may need another button first, so each button gets a second try after all others.
	errs := make([]error, len(f.Buttons))
	for i, button := range f.Buttons {
		errs[i] = run.Press(button)
	}
	for i, button := range f.Buttons {
		if errs[i] == nil || run.Press(button) == nil {
			continue
		}
		if alone := f.Start(); alone.Press(button) != nil { // an earlier button may have caused the error
			r.add("error", strconv.Itoa(lineOfButton(f.Lines, button)), texts.ErrorPhrase(errs[i]))
		}
	}
}

// lineOfButton returns the number of the line that defines a button, from 1.
func lineOfButton(lines []string, button string) int {
	for i, line := range lines {
		if own := script.HeaderOf(line).Buttons; len(own) == 1 && own[0] == button {
			return i + 1
		}
	}
	return 0
}
