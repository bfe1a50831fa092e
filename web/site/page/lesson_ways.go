package page

import (
	"regexp"
	"slices"
	"strings"

	"github.com/a-h/templ"

	"partita/engine/course/lesson"
	"partita/engine/script"
)

// scene returns the attribute that makes the page show captions instead of controls, if the lesson has ways.
func (v *LessonView) scene() templ.Attributes {
	if !v.Lesson.IsChoice() {
		return nil
	}
	return templ.Attributes{"scene": v.First.Sentence}
}

// lastCaption returns the last caption among the lines, or "".
func lastCaption(lines []lesson.Line) (last string) {
	for _, line := range lines {
		if sentence, ok := script.Caption(line.Text); ok {
			last = sentence
		}
	}
	return last
}

// labelOf splits the label of a way, such as "Commit first (at most once)", into its text and its technical term.
func labelOf(w *lesson.TaskWay) (label, term string) {
	label, term, _ = strings.Cut(w.Says, " (")
	return label, strings.TrimSuffix(term, ")")
}

// settingsOf returns the settings in which a way differs, as name=value: Kafka's, and the simulator's own. It leaves
// out a setting that all ways have, and a setting of the task's beginning that no way changes.
func settingsOf(l *lesson.Lesson, w *lesson.TaskWay) (kafka, own []string) {
	for _, setting := range settingsIn(w.Lines) {
		name, _, _ := strings.Cut(setting, "=")
		isOtherValue := func(s string) bool { return s != setting && strings.HasPrefix(s, name+"=") }
		lacks := func(other lesson.TaskWay) bool { return !slices.Contains(settingsIn(other.Lines), setting) }
		changes := func(other lesson.TaskWay) bool { return slices.ContainsFunc(settingsIn(other.Lines), isOtherValue) }
		if !slices.ContainsFunc(l.Ways, lacks) || slices.Contains(settingsIn(l.TaskStart()), setting) && !slices.ContainsFunc(l.Ways, changes) {
			continue
		}
		if script.IsKafkaSetting(name) {
			kafka = append(kafka, setting)
		} else {
			own = append(own, setting)
		}
	}
	return kafka, own
}

// configures matches the script lines that configure a client or a topic.
var configures = regexp.MustCompile(`^((consumer|producer|share) (add|set)|topic (create|config)) `)

// settingsIn returns the distinct settings of clients and topics in script lines.
func settingsIn(lines []lesson.Line) (list []string) {
	for _, line := range lines {
		for _, word := range strings.Fields(line.Text) {
			if strings.Contains(word, "=") && configures.MatchString(line.Text) && !slices.Contains(list, word) {
				list = append(list, word)
			}
		}
	}
	return list
}
