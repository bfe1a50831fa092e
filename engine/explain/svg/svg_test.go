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

// story returns a picture with a still in motion before the still of each step.
func story(steps int, width int32) *Picture {
	p := &Picture{Title: "Tea & cake"}
	for i := range steps {
		p.Add(&frame.Stage{Width: width, Height: 400, Shapes: []frame.Shape{{ID: "box", W: 90, H: 20, Text: "moves"}}}, "", "")
		p.Add(&frame.Stage{Width: width, Height: 400, Shapes: []frame.Shape{{ID: "box", W: 90, H: 20, Text: "box" + number(i+1)}}}, "Step"+number(i+1), "")
		p.Steps = append(p.Steps, 2*i+1)
	}
	return p
}

func TestStepFiles(t *testing.T) {
	steps := story(3, 768).StepFiles()
	if s := steps[1]; len(steps) != 3 || s.Sentence != "Step2" || !strings.Contains(s.File, ">Step2</text>") || !strings.Contains(s.File, ">box2<") {
		t.Errorf("got %d steps, and the second is %+v", len(steps), s)
	}
	if stage := steps[1].Stage; !strings.Contains(stage, ">box2<") || strings.Count(stage, "<text") != 1 {
		t.Errorf("want only the stage of the second step, got:\n%s", stage)
	}
	withoutSteps := story(2, 768)
	withoutSteps.Steps = nil
	if steps := withoutSteps.StepFiles(); len(steps) != 1 || !strings.Contains(steps[0].Stage, ">box2<") {
		t.Errorf("a picture without steps gives %+v, want its last still", steps)
	}
}

// TestPages checks that each still is printed once with its number, and that no page has to shrink its stills much.
func TestPages(t *testing.T) {
	numbered := regexp.MustCompile(`>(\d+)\. Step(\d+)<.*?>box(\d+)<`)
	for _, c := range []struct {
		steps, pages int
		width        int32
		isLandscape  bool
	}{{4, 1, 768, true}, {8, 2, 768, true}, {12, 3, 768, true}, {7, 3, 1216, false}} {
		p := story(c.steps, c.width)
		pages, isLandscape := p.Pages()
		if len(pages) != c.pages || isLandscape != c.isLandscape {
			t.Errorf("%+v: got %d pages, landscape: %v", c, len(pages), isLandscape)
		}
		for _, text := range []string{p.Sheet(), strings.Join(pages, "")} {
			found := numbered.FindAllStringSubmatch(text, -1)
			if len(found) != c.steps || strings.Contains(text, "moves") || !strings.Contains(text, ">Tea &amp; cake</text>") {
				t.Fatalf("%+v: got %d numbered stills in:\n%s", c, len(found), text)
			}
			for i, m := range found {
				if n := number(i + 1); !slices.Equal(m[1:], []string{n, n, n}) {
					t.Errorf("%+v: still %s has the number, caption and picture %q", c, n, m[1:])
				}
			}
		}
	}
}

func TestSeconds(t *testing.T) {
	if got := seconds(0) + seconds(1) + seconds(6) + seconds(40); got != "0s0.25s1.5s10s" {
		t.Errorf("got %s, want 0s 0.25s 1.5s 10s", got)
	}
}
