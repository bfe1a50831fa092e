package lesson

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
	"testing/fstest"

	"partita/engine/script"
)

// manualChoice returns a lesson whose task is the choice that the manual shows.
func manualChoice(t *testing.T) string {
	manual, err := os.ReadFile("../../../web/site/docs/lessons.md")
	if err != nil {
		t.Fatal(err)
	}
	_, choice, _ := strings.Cut(string(manual), "````markdown\n")
	choice, _, _ = strings.Cut(choice, "````")
	question, _, _ := strings.Cut(string(First), "Your turn")
	return question + choice
}

// TestChoiceProblems checks that the manual's choice is valid, and that each mistake in it is reported.
func TestChoiceProblems(t *testing.T) {
	valid := manualChoice(t)
	for want, change := range map[string][]string{
		"":                                   nil,
		"log end offset of orders-2: 0, exp": {"orders-2 end=0", "orders-2 end=1"},
		"none of the ways reaches all goals": {"record\" partition orders-2 end>=1", "record\" partition orders-2 end>=2"},
		"more than one way reaches all":      {"record\" partition orders-2 end>=1", "record\" partition orders-2 end>=0"},
		"this way has no expect line":        {"expect key orders ann 2\n", ""},
		"a way must begin with its label":    {"? Send an order of ann\n", ""},
		"the result of this way is missing":  {"still empty\n\nThe same key goes to the same partition.", ""},
		"needs a part ```partita task":       {"```partita task\n# caption: Partition 2 is still empty.\n```", ""},
		"two or three parts":                 {"```partita way\n? Send an order of ann", "```partita solution\n"},
		"as in: # caption: Partition 2 is":   {"# caption: Partition 2 is", "# Partition 2 is"},
		"leaves HTML out":                    {"Another key has", "<b>Another</b> key has"},
	} {
		got := proved(t, fstest.MapFS{"x.md": {Data: []byte(strings.NewReplacer(change...).Replace(valid))}})
		if want == "" && got != "\n" || !strings.Contains(got, want) {
			t.Errorf("after the change %q\n got %q\nwant %q", change, got, want)
		}
	}
}

// TestChoiceTranslation checks that a translation can change a choice's captions, but not its lines.
func TestChoiceTranslation(t *testing.T) {
	valid := manualChoice(t)
	for want, change := range map[string][]string{"": {"# caption: Partition 2 is still empty.", "# caption: 비어 있습니다."}, "a different line": {"key=ann", "key=egg"}} {
		got := proved(t, fstest.MapFS{"x.md": {Data: []byte(valid)}, "x.ko.md": {Data: []byte(strings.NewReplacer(change...).Replace(valid))}})
		if want == "" && got != "\n\n" || !strings.Contains(got, want) {
			t.Errorf("after the change %q\n got %q\nwant %q", change, got, want)
		}
	}
}

// TestFormerNames checks that the name of a merged lesson leads to its successor, unless an author uses that name.
func TestFormerNames(t *testing.T) {
	for want, dir := range map[string]fstest.MapFS{"broker-dies": {}, "copies": {"copies.md": {Data: First}}} {
		if l, err := Read(WithBuilt(dir), "copies", "ko"); err != nil || l.Name != want {
			t.Errorf("got the lesson %v and the error %v, want %s", l, err, want)
		}
	}
}

// TestCourseExplainsItsWords checks the shape of the course, and that no lesson uses a term before a lesson has
// introduced it. A lesson introduces a term by emphasis.
func TestCourseExplainsItsWords(t *testing.T) {
	course, err := Load(Built(), "")
	if err != nil {
		t.Fatal(err)
	}
	lessons := course.Parts[0].Lessons
	if len(lessons) != 12 || !course.Parts[1].Extra || slices.ContainsFunc(lessons, func(l *Lesson) bool { return !l.IsChoice() }) {
		t.Errorf("the course has %d lessons, want 12 with a choice in each", len(lessons))
	}
	open := strings.Fields("record producer consumer topic commit partition key hash broker group member lag coordinator heartbeat rebalance " +
		"replica leader follower controller cluster watermark idempotent")
	for _, l := range lessons {
		text := l.Learned
		for _, part := range l.Texts() {
			text += "\n" + part.Markdown
		}
		for _, line := range l.lines() {
			if caption, ok := script.Caption(line.Text); ok {
				text += "\n" + caption
			}
		}
		open = slices.DeleteFunc(open, func(term string) bool {
			isIntroduced := regexp.MustCompile(`(?i)\*(\w+ )?` + term + `s?\*`).MatchString(text)
			if !isIntroduced && regexp.MustCompile(`(?i)\b`+term+`s?\b`).MatchString(text) {
				t.Errorf("%s uses the word %q before the course has explained it", l.Name, term)
			}
			return isIntroduced
		})
	}
	if len(open) > 0 {
		t.Errorf("the course never explains %q", open)
	}
}
