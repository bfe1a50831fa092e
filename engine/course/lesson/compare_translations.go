package lesson

import (
	"slices"
	"strings"
)

// scripted is the interface that Lesson and Night share for comparing translations.
type scripted interface {
	lines() []Line
	hints() int
}

func (l *Lesson) hints() int { return len(l.Hints) }
func (n *Night) hints() int  { return len(n.Hints) }

// compareScripts returns the first difference between the script lines of a translation and its original, or nil.
// Only the sentences may differ. file is the translation's file name.
func compareScripts(file string, translated, from scripted) (problems []Problem) {
	here, there := translated.lines(), from.lines()
	for i, line := range here {
		if i == len(there) || withoutSentence(line.Text) != withoutSentence(there[i].Text) {
			want := "no more lines"
			if i < len(there) {
				want = there[i].Text
			}
			return []Problem{{file, line.Number, "the original lesson has a different line of script here: " + want}}
		}
	}
	if len(here) < len(there) {
		return []Problem{{file, 0, "this line of script is missing: " + there[len(here)].Text}}
	}
	if translated.hints() != from.hints() {
		return []Problem{{file, 0, "the original lesson has a different number of hints"}}
	}
	return nil
}

// lines returns all script lines of the lesson, with an empty line in place of each answer.
func (l *Lesson) lines() (all []Line) {
	all = append(fixedLine(l.Fixed), l.Start...)
	all = l.Ask.lines(all)
	all = slices.Concat(all, l.Setup, l.Goals, l.Trial, l.Solution)
	for _, w := range l.Ways {
		all = slices.Concat(all, []Line{{Number: w.Number}}, w.Lines, w.Conditions)
	}
	if l.Recall != nil {
		all = l.Recall.lines(all)
	}
	return all
}

// fixedLine returns the front matter "fixed:" as a line, because it affects the verdict.
func fixedLine(names []string) []Line { return []Line{{Text: "fixed: " + strings.Join(names, " ")}} }

func (c *Choice) lines(all []Line) []Line {
	all = append(append(all, c.Lines...), c.Sees...)
	for _, o := range c.Options {
		all = append(append(all, Line{Number: o.Number}), o.Conditions...)
	}
	return all
}

// withoutSentence removes the sentence from a caption, a goal or a promise. It returns other lines unchanged.
func withoutSentence(line string) string {
	if isCaption(line) {
		return "# caption:"
	}
	if strings.HasPrefix(line, "#") {
		return "#"
	}
	if before, rest, ok := strings.Cut(line, ` "`); ok && (before == "goal" || before == "promise") {
		_, rest, _ = strings.Cut(rest, `"`)
		return before + rest
	}
	return line
}
