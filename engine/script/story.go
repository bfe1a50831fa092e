package script

import (
	"strings"

	"partita/engine/base/texts"
)

// A story is a list of steps. A step is some lines, and then a caption that describes their result. The lines before
// StartMark prepare the scene. Without that line, the lines before the first caption do, and the first step is a still.
// web/ui/editor/steps.ts reads the same lines.

// StartMark is the line that ends the preparation of a story.
const StartMark = "# start"

// Step is a part of a script that the reader watches.
type Step struct {
	First, End int    // the indexes of its first line, and of the line after its last one
	Caption    string // empty: Partita chooses a sentence
	CaptionAt  int    // the index of the caption's line
	HasCaption bool   // false for the commands after the last caption
}

// StepsOf returns the steps among the lines of a script. The lines before the first step are the preparation.
func StepsOf(lines []string) (steps []Step) {
	first := -1
	for i, line := range lines {
		if first < 0 && IsStart(line) {
			first = i + 1
		}
		if caption, ok := Caption(line); ok {
			if first < 0 {
				first = i
			}
			steps = append(steps, Step{First: first, End: i + 1, Caption: caption, CaptionAt: i, HasCaption: true})
			first = i + 1
		}
	}
	for i := first; first >= 0 && i < len(lines); i++ {
		if len(steps) == 0 && IsCommand(lines[i]) || changesPicture(lines[i]) {
			return append(steps, Step{First: first, End: len(lines)})
		}
	}
	if n := len(steps); n > 0 {
		steps[n-1].End = len(lines)
	}
	return steps
}

// changesPicture reports whether a caption can be wrong after a line.
func changesPicture(line string) bool {
	word, _, _ := strings.Cut(strings.TrimSpace(line), " ")
	return IsCommand(line) && !strings.Contains(" goal promise metric expect show play pause speed ", " "+word+" ")
}

// IsCommand reports whether a line is neither blank nor a comment.
func IsCommand(line string) bool {
	line = strings.TrimSpace(line)
	return line != "" && line[0] != '#'
}

// IsStart reports whether a line is StartMark.
func IsStart(line string) bool {
	comment, ok := strings.CutPrefix(strings.TrimSpace(line), "#")
	return ok && strings.TrimSpace(comment) == "start"
}

// Caption returns the sentence of a line "# caption: Heron has crashed.", which can be empty.
func Caption(line string) (sentence string, ok bool) {
	name, value := headerField(line)
	return value, name == "caption"
}

// EndsStep reports whether a line is a caption or StartMark. Such a line lets arrive what is on its way, also in a
// run that nobody watches. So a script gives the same run everywhere.
func EndsStep(line string) bool {
	_, isCaption := Caption(line)
	return isCaption || IsStart(line)
}

// Story moves a run among the steps of its script. Steps and lines are numbered from 1, and step 0 is the start.
type Story interface {
	GoToStep(step int) error // shows the still of a step, and pauses
	PlayStep() error         // plays up to the next still, and pauses there
	GoToLine(line int) error // shows the result of a line, and pauses
}

var storyVerbs = []verb{
	{words: "story go", form: "w", time: true, run: func(r *Runner, a *args) { r.moveStory(Story.GoToStep, a) }},
	{words: "story line", form: "w", time: true, run: func(r *Runner, a *args) { r.moveStory(Story.GoToLine, a) }},
	{words: "story next", time: true, run: func(r *Runner, a *args) { r.moveStory(func(s Story, _ int) error { return s.PlayStep() }, a) }},
}

// NoSteps is the error text for a story line in a run without steps.
var NoSteps = texts.Say("This run has no steps. A step ends with a line such as: # caption: Heron has crashed.")

func (r *Runner) moveStory(move func(s Story, number int) error, a *args) {
	number := int64(0)
	if len(a.words) > 0 {
		number = r.Number("story", a.words[0], 0, 1<<30)
	}
	if r.Story == nil {
		r.Fail(NoSteps)
	}
	if r.err == nil {
		r.moveWithoutTrace(func() error { return move(r.Story, int(number)) })
	}
}
