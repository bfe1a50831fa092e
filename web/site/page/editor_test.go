package page

import (
	"os"
	"regexp"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/course/lint"
	"partita/web/site/i18n"
)

// TestExamples checks that the reader must press a button to reach each goal in the editor's examples and in the
// figures of our own texts.
func TestExamples(t *testing.T) {
	var scripts []string
	for _, l := range i18n.All() {
		for _, e := range examplesIn(l) {
			if strings.Contains(e.Text, "\ngoal ") && !strings.HasPrefix(e.Text, "---") { // package lesson tests the lessons
				scripts = append(scripts, e.Text)
			}
		}
	}
	for _, file := range []string{"../docs/figures.md", "text/article.md"} {
		for _, found := range regexp.MustCompile("(?s)(?:<pre>|```partita[^\n]*)\n(.*?)(?:</pre>|```)").FindAllStringSubmatch(readText(t, file), -1) {
			if strings.Contains(found[1], "\ngoal ") {
				scripts = append(scripts, found[1])
			}
		}
	}
	for _, script := range scripts {
		f := lint.ParseFigure(script)
		goals := f.Try()
		if len(goals) == 0 {
			t.Errorf("this figure has no goal, or fails (error: %v):\n%s", f.Start().Err, script)
		}
		for _, g := range goals {
			if g.Verdict != lint.ByButton {
				t.Errorf("line %d: %s %s Repair this figure in the editor:\n%s", g.Line, texts.Plain(g.Headline()), texts.Plain(g.Evidence), script)
			}
		}
	}
}

func readText(t *testing.T, file string) string {
	t.Helper()
	text, err := os.ReadFile(file)
	if err != nil {
		t.Fatal(err)
	}
	return string(text)
}
