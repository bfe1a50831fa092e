package lint

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
)

// This file finds mistyped names without playing the figure. A name counts as known if any line or button that can
// create it mentions it, so that a correct name is never reported.

// MisnamedGoals returns a result for each goal or promise about a name that no line and no button creates. r is the
// result of f.Start.
func (f Figure) MisnamedGoals(r Run) (goals []Goal) {
	words := f.creatingWords(true)
	addsConsumers := slices.Contains(f.Buttons, "consumer add")
	for i, g := range r.World.Goals.List {
		for _, n := range r.NamesIn(g.Condition) {
			if mentions(words, n.Text) || isInternal(n.Text) || addsConsumers && isChosenByButton(n.Text) {
				continue
			}
			if why := r.WhyUnknown(n, isInternal); why != "" {
				goals = append(goals, Goal{Line: r.goalLines[i], Verdict: ByNoButton, Evidence: why})
				break
			}
		}
	}
	return goals
}

// WhyUncreated returns two phrases about the first topic that a line subscribes to although no line and no button
// creates it. Both are empty if the line has no such topic. Kafka accepts such a subscription, and by default creates
// an empty topic. r is the result of f.Start.
func (f Figure) WhyUncreated(r Run, line string) (why, effect string) {
	l := commandOf(line)
	i := slices.IndexFunc(l.Settings, isSubscription)
	if i < 0 {
		return "", ""
	}
	words := f.creatingWords(false)
	isUncreated := func(topic string) bool { return !mentions(words, topic) }
	for topic := range strings.SplitSeq(l.Settings[i].Value, ",") {
		if protocol.ValidTopicName(topic) && !isInternal(topic) && isUncreated(topic) { // a pattern is not a valid name
			return r.WhyUnknown(script.TopicName(topic), isUncreated), texts.Say("No line creates this topic, so the consumer has nothing to read.")
		}
	}
	return "", ""
}

// commandOf returns the command of a script line, or of the button that the line defines. It is empty for a comment.
func commandOf(line string) script.Line {
	l, _ := script.Parse(textOf(line))
	return l
}

// textOf returns the line of the button that a script line defines. Any other line is returned without its indent.
func textOf(line string) string {
	if buttons := script.HeaderOf(line).Buttons; len(buttons) > 0 {
		_, line = cutLabel(buttons[0])
	}
	return strings.TrimSpace(line)
}

// creatingWords returns the words of all lines and buttons that can create a name, each between blanks. The topics
// of subscriptions are included only if subscriptions is true.
func (f Figure) creatingWords(subscriptions bool) string {
	var words strings.Builder
	for _, line := range slices.Concat(f.Lines, f.Buttons) {
		_, text := cutLabel(textOf(line))
		first, _, _ := strings.Cut(text, " ")
		if strings.HasPrefix(first, "#") || first == "goal" || first == "promise" || first == "expect" {
			continue
		}
		if l := commandOf(text); !subscriptions && lists.Has(l.Settings, isSubscription) {
			l.Settings = lists.RemoveFunc(l.Settings, isSubscription)
			text = l.String()
		}
		words.WriteString(splitWords(text))
	}
	return words.String()
}

// splitWords replaces the characters that can surround a name with blanks, and adds a blank at each end.
func splitWords(text string) string {
	for _, separator := range []string{"=", ",", ":", `"`, "'", "\t"} {
		text = strings.ReplaceAll(text, separator, " ")
	}
	return " " + text + " "
}

func mentions(words, name string) bool { return strings.Contains(words, splitWords(name)) }

func isSubscription(s script.Setting) bool { return s.Name == "topics" }

// isInternal reports whether a name has the form of a topic that the cluster creates on demand.
func isInternal(name string) bool { return strings.HasPrefix(name, "__") }

// isChosenByButton reports whether the button "consumer add" can give a name to a consumer or to its group.
func isChosenByButton(name string) bool {
	return name == defaultGroup || slices.Contains(script.FriendlyNames, name) || len(name) > 1 && strings.TrimRight(name, "0123456789") == "c"
}
