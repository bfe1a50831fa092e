package svg

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"

	"partita/engine/explain/frame"
)

// TestLooksHaveTheirNames checks that this package and the page's painter use the same CSS classes.
func TestLooksHaveTheirNames(t *testing.T) {
	source, err := os.ReadFile("../../../web/ui/source/frame.ts")
	if err != nil {
		t.Fatal(err)
	}
	_, looks, _ := strings.Cut(string(source), "export const Look = {")
	looks, _, _ = strings.Cut(looks, "} as const")
	var want []string
	for _, m := range regexp.MustCompile(`(?m)^  (\w+): \d+`).FindAllStringSubmatch(looks, -1) {
		want = append(want, m[1])
	}
	if !slices.Equal(lookNames, want) {
		t.Errorf("lookNames in shapes.go is %q, want %q", lookNames, want)
	}
}

// TestFilesHavePlainColours paints each look in each colour and form. Many programs paint var() black.
func TestFilesHavePlainColours(t *testing.T) {
	s := frame.Stage{Width: 400, Height: 100}
	for i := range frame.Looks * 7 * 3 {
		form := [...]frame.Form{frame.FormBox, frame.FormArrow, frame.FormFlight}[i%3]
		s.Shapes = append(s.Shapes, frame.Shape{ID: number(i), Form: form, Look: frame.Look(i / 21), Color: uint8(i % 7), Under: 2, W: 90, H: 20, Text: "tea"})
	}
	var p Picture
	p.Add(&s, "", "")
	file := p.File()
	if wrong := regexp.MustCompile(`.{20}(var\(|color-mix|:[;}]).{20}`).FindString(file); wrong != "" {
		t.Errorf("the file has %q, want plain values", wrong)
	}
	light, dark, _ := strings.Cut(file, "prefers-color-scheme:dark")
	if !strings.Contains(light, "{fill:#bfd8e7}") || !strings.Contains(dark, "{fill:#4b6574}") { // 50 % of colour 1 on each paper
		t.Error("the file lacks the colour of a record in work, in the light or the dark theme")
	}
}

func TestStillFileHasTheLastStill(t *testing.T) {
	var p Picture
	for _, text := range []string{"coffee", "tea"} {
		p.Add(&frame.Stage{Width: 400, Height: 100, Shapes: []frame.Shape{{ID: "box", W: 90, H: 20, Text: text}}}, "", "")
	}
	if file := p.StillFile(); !strings.Contains(file, ">tea<") || strings.Contains(file, "coffee") {
		t.Errorf("want only the last still, got:\n%s", file)
	}
}

func TestSeconds(t *testing.T) {
	if got := seconds(0) + seconds(1) + seconds(6) + seconds(40); got != "0s0.25s1.5s10s" {
		t.Errorf("got %s, want 0s 0.25s 1.5s 10s", got)
	}
}
