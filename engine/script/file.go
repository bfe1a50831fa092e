package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/sim"
)

// maxSentenceBytes is the length of the longest title or caption. Each still of a picture lays these texts out again.
const maxSentenceBytes = 1000

// minLineBytes sets the number of lines that a file can have: as many as fit into the largest file at this length.
const minLineBytes = 8

// CheckFile checks the size of a script, a saved run or a lesson before anything parses it. It returns the number of the
// first line beyond a limit, and a phrase with the reason. The phrase is empty for a file within the limits.
func CheckFile(text string, limits sim.Limits) (number int, why string) {
	left, maxLines := limits.FileBytes(), limits.FileBytes()/minLineBytes
	for line := range strings.Lines(text) {
		number++
		left -= int64(len(line))
		switch name, value := headerField(line); {
		case left < 0:
			return number, FileTooLarge(limits)
		case int64(number) > maxLines:
			return number, texts.Say("A file can have at most {0} lines. To raise the limit, use --max-room-memory.", itoa(maxLines))
		case (name == "title" || name == "caption") && len(value) > maxSentenceBytes:
			return number, texts.Say("A title or a caption can have at most {0} bytes. This one has {1}.", itoa(maxSentenceBytes), itoa(int64(len(value))))
		}
	}
	return 0, ""
}

// FileTooLarge returns the phrase that refuses a file above sim.Limits.FileBytes.
func FileTooLarge(limits sim.Limits) string {
	return texts.Say("A file can have at most {0} bytes. To raise the limit, use --max-room-memory.", itoa(limits.FileBytes()))
}

// The cost of a line, in the units of sim.World.Spend: lineWork, and one more for each textBytesPerWork of its text and
// its output.
const lineWork, textBytesPerWork = 20, 4

// checkBudget fails the line if the world is overspent, and reports whether the line can go on. It replaces any other
// error, because a line that was stopped halfway does not know the reason. So "fails" cannot hide the limit either.
func (r *Runner) checkBudget() bool {
	r.World.CheckBudget()
	why := r.World.Budget.Overspent()
	if why != "" {
		r.err = refusal(why)
	}
	return why == ""
}
