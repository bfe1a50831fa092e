package apps

import (
	"compress/gzip"
	"encoding/json"
	"fmt"
	"os"
	"strings"
	"testing"

	"partita/engine/base/texts"
)

// readRecording returns the observations of a live room in testdata. Each file holds one Cluster a line, as JSON. The
// files were recorded while the applications of web/test/conformance/testdata/applications ran, except for "defaults".
func readRecording(t testing.TB, name string) (list []*Cluster) {
	t.Helper()
	file, err := os.Open("testdata/" + name + ".jsonl.gz")
	if err != nil {
		t.Fatal(err)
	}
	defer file.Close()
	text, err := gzip.NewReader(file)
	if err != nil {
		t.Fatal(err)
	}
	for decoder := json.NewDecoder(text); decoder.More(); {
		list = append(list, &Cluster{})
		if err := decoder.Decode(list[len(list)-1]); err != nil {
			t.Fatal(err)
		}
	}
	return list
}

// asWatched removes the facts that a real cluster does not report, and keeps every fifth observation.
func asWatched(recording []*Cluster) (list []*Cluster) {
	for i := (len(recording) - 1) % 5; i < len(recording); i += 5 {
		c := recording[i]
		c.Watched, c.Writes, c.Counted = true, nil, false
		for _, g := range c.Groups {
			for j := range g.Members {
				g.Members[j].SessionMs, g.Members[j].Expires, g.Members[j].SilentSince = 0, 0, 0
			}
		}
		list = append(list, c)
	}
	return list
}

// formatApp returns a picture as English text, with one line for each thing in the picture.
func formatApp(app *App) string {
	var b strings.Builder
	line := func(format string, args ...any) {
		b.WriteString(strings.TrimRight(texts.Plain(fmt.Sprintf(format, args...)), " ") + "\n")
	}
	line("%s (%s): %s %s", app.Name, app.State, app.Headline, app.Detail)
	for _, n := range app.Nodes {
		if n.Kind != BendNode {
			line("  %d,%d %s [%s] %s", n.Column, n.Row, n.Name, n.Role, n.Note)
		}
		for _, s := range n.Stores {
			line("      store %s, %d offsets", s.Name, s.Records)
		}
		if n.Reader != nil {
			line("      %s: %s", n.Reader.Group, formatFlow(n.Reader.Flow))
		}
	}
	for _, a := range app.Arrows {
		line("  %s -> %s%s: %s", a.from.Name, a.to.Name, guessMark(a.Guess), formatFlow(a.Flow))
	}
	for _, in := range app.Instances {
		line("  %s, %s. %s", in.Name, in.Status, in.Title)
		for _, t := range in.Threads {
			line("      %s: %s| %s", t.Name, formatChips(t.Active), formatChips(t.Standby))
		}
		for _, s := range in.Steps {
			line("      %s: %s", s.Name, s.Text)
		}
		for _, m := range in.Moves {
			line("      %s%s", formatChips(m.Tasks), m.Text)
		}
	}
	for _, text := range append(app.Internal, app.Doubts...) {
		line("  %s", text)
	}
	return b.String()
}

func guessMark(guess bool) string {
	if guess {
		return " (guess)"
	}
	return ""
}

func formatFlow(f Flow) string {
	text := "?/s"
	if f.Rate >= 0 {
		text = formatRate(f.Rate) + "/s"
	}
	if f.Lag >= 0 {
		text += ", lag " + grouped(f.Lag)
	}
	if f.State != Fine {
		text += ", " + string(f.State)
	}
	return text + " " + f.Note
}

func formatChips(list []Chip) (text string) {
	for _, chip := range list {
		if text += chip.Name; chip.Moved {
			text += "(moved)"
		}
		if chip.State == Slow {
			text += "(slow)"
		}
		text += " "
	}
	return text
}

// wantText fails the test unless the picture contains each of the given texts.
func wantText(t *testing.T, app *App, texts ...string) {
	t.Helper()
	for _, text := range texts {
		if got := formatApp(app); !strings.Contains(got, text) {
			t.Errorf("the picture lacks %q:\n%s", text, got)
		}
	}
}
