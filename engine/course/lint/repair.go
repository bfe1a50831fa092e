package lint

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/script"
	"partita/engine/sim"
)

// Repair is a change after which a goal has the verdict ByButton.
type Repair struct {
	Label  string   // a translatable phrase that names the change
	Lines  []string // the lines that replace the goal's line
	Button Offer    // a button to add; its line is empty if the figure needs no new button
}

// Repair tries changes to a goal, and returns the first change that works. ok is false if none works.
func (f Figure) Repair(g Goal) (r Repair, ok bool) {
	work := int64(pressWork)
	for _, r := range f.proposeRepairs(g) {
		if len(f.Buttons) == 0 && r.Button.Line == "" { // the reader needs a button for any goal
			r.Button = addConsumer
		}
		changed := Figure{slices.Concat(f.Lines[:g.Line-1], r.Lines, f.Lines[g.Line:]), f.Buttons}
		if r.Button.Line != "" {
			changed.Buttons = []string{r.Button.Line}
		}
		if changed.isReachedQuickly(g.Line+len(r.Lines)-1, &work) {
			return r, true
		}
		if work <= 0 {
			break
		}
	}
	return Repair{}, false
}

// repairPresses is how often a button may be pressed to reach a repaired goal.
const repairPresses = 3

// isReachedQuickly reports whether the goal in a line is false at the start, is reached by a few presses of one
// button, and is not reached by waiting. It does much less work than Try, and subtracts that work from *work.
func (f Figure) isReachedQuickly(line int, work *int64) bool {
	idle := f.Start()
	i := slices.Index(idle.goalLines, line)
	if idle.Err != nil || i < 0 || idle.conditionsThatHold()[i] {
		return false
	}
	var plans [][]string
	for _, b := range f.Buttons {
		plans = append(plans, slices.Repeat([]string{b}, repairPresses))
	}
	if open, _ := f.pressButtons(plans, []int{i}, work, func(int, string) {}); len(open) > 0 {
		return false
	}
	Wait(idle.World)
	return isOpen(idle.World.Goals.List[i])
}

// proposeRepairs returns untried repairs. The repairs that keep the author's condition come first for a goal that
// no button reaches.
func (f Figure) proposeRepairs(g Goal) (list []Repair) {
	start := f.Start()
	text, world := f.Lines[g.Line-1], start.World
	if g.Verdict == ByNoButton && !start.conditionsThatHold()[slices.Index(start.goalLines, g.Line)] {
		for _, o := range Offers(world) {
			list = append(list, Repair{texts.Say("Add the button “{0}”", o.Label), []string{text}, o})
		}
	}
	list = append(list, proposeBounds(text)...)
	// A goal about lag needs records that wait. They pile up while no consumer runs.
	var lines []string
	for _, c := range world.Consumers() {
		if c.State() == sim.Running {
			lines = append(lines, "consumer leave "+c.Name)
		}
	}
	if lines != nil {
		list = append(list, Repair{Label: texts.Say("Begin without consumers"), Lines: append(lines, "advance 20s", text)})
	}
	return list
}

// proposeBounds returns a repair for each count of members or partitions in a goal line: the count plus one, and
// the count minus one. Other numbers are left alone, because a change by one would not make a task of them.
func proposeBounds(text string) (list []Repair) {
	l, _ := script.Parse(text)
	for i, s := range l.Settings {
		digits := strings.TrimLeft(s.Value, "<>=")
		count, err := strconv.ParseInt(digits, 10, 32)
		n := int(count)
		if err != nil || !slices.Contains([]string{"members", "partitions", "idle"}, s.Name) {
			continue
		}
		for _, to := range []int{n + 1, n - 1} {
			if to < 0 {
				continue
			}
			sentence := strings.ReplaceAll(strings.ReplaceAll(replaceNumber(l.Words[1], n, to), `\`, `\\`), `"`, `\"`)
			line, condition := l.Words[0]+` "`+sentence+`" `+(&script.Line{Words: l.Words[2:]}).String(), ""
			for j, other := range l.Settings {
				if j == i {
					other.Value = strings.TrimSuffix(s.Value, digits) + strconv.Itoa(to)
					condition = formatCondition(other)
				}
				line += " " + formatCondition(other)
			}
			list = append(list, Repair{Label: texts.Say("Ask for {0}", condition), Lines: []string{line}})
		}
	}
	return list
}

// formatCondition writes a setting of a goal as an author does: members=3, or members>=3.
func formatCondition(s script.Setting) string {
	if strings.IndexByte(s.Value, '=') == 1 {
		return s.Name + s.Value
	}
	return (&script.Line{Settings: []script.Setting{s}}).String()
}

var numberWords = [...]string{"no", "one", "two", "three", "four", "five", "six", "seven", "eight", "nine", "ten"}

// replaceNumber replaces a number in the sentence of a goal, so that the sentence matches the new condition. It
// finds digits, and the English words up to ten.
func replaceNumber(sentence string, from, to int) string {
	words := strings.Split(sentence, " ")
	for i, word := range words {
		switch {
		case word == strconv.Itoa(from):
			words[i] = strconv.Itoa(to)
		case max(from, to) >= len(numberWords):
		case word == numberWords[from]:
			words[i] = numberWords[to]
		case word == capitalize(numberWords[from]):
			words[i] = capitalize(numberWords[to])
		}
	}
	return strings.Join(words, " ")
}

func capitalize(word string) string { return string(word[0]-'a'+'A') + word[1:] }
