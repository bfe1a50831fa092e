package lesson

import (
	"strconv"
	"strings"
	"testing"
	"testing/fstest"
)

// TestCourse checks every built-in lesson, and that each translation has the same script lines as its original.
func TestCourse(t *testing.T) {
	err := Prove(Built(), func(string) {}, func(file string, problems []Problem) {
		for _, problem := range problems {
			t.Error(problem)
		}
	})
	if err != nil {
		t.Fatal(err)
	}
}

// broken returns the template lesson (the variable First) with text replaced. pairs holds old and new strings,
// alternating.
func broken(pairs ...string) []byte {
	return []byte(strings.NewReplacer(pairs...).Replace(string(First)))
}

// proved runs Prove on a folder and returns the problems as an author sees them, one per line.
func proved(t *testing.T, dir fstest.MapFS) string {
	t.Helper()
	text := ""
	err := Prove(dir, func(string) {}, func(file string, problems []Problem) { text += Problems(problems).Error() + "\n" })
	if err != nil {
		t.Fatal(err)
	}
	return text
}

// TestAllIsTold checks that all problems of a file are reported together, each with its line number and the actual
// result.
func TestAllIsTold(t *testing.T) {
	line := func(of string) string {
		before, _, found := strings.Cut(string(First), of)
		if !found {
			t.Fatalf("first.md no longer contains %q. Update this test to match first.md", of)
		}
		return ":" + strconv.Itoa(strings.Count(before, "\n")+1) + ": "
	}
	got := proved(t, fstest.MapFS{
		"a.md": {Data: broken("minutes: 3", "minutes: 99", "? In the next partition.", "", "> Other keys go to other partitions. Try some.", "")},
		"b.md": {Data: broken("orders-0 end=2", "orders-0 end=3")},
		"c.md": {Data: broken("send orders pie key=bob", "send sales x", "key=bob\nadvance 2s", "key=bob\nadvance soon")},
		"d.md": {Data: broken("Write here", "![a map](map.png) ![x](https://a.example/x.png) Write here", "The producer puts", "With $h^2$ the producer <b>puts</b>")},
		"e.md": {Data: broken(`orders tea key=ann`+"\n```", `orders tea key=bob`+"\n```")},
	})
	for _, want := range []string{
		"a.md" + line("minutes: 3") + "minutes must be a number from 1 to 15",
		"a.md" + line("send orders egg") + "a question needs at least two answers",
		"a.md" + line("> [!TIP]\n> Other") + "this hint is empty",
		"b.md" + line("? In the next") + "none of these answers is right",
		"b.md" + line("expect partition orders-0") + "log end offset of orders-0: 2, expected 3",
		"b.md" + line("expect partition orders-1") + "log end offset of orders-1: 0, expected 1",
		"c.md" + line("send orders pie") + "No topic is called sales",
		"c.md" + line("advance 2s") + "soon is not a duration",
		"d.md" + line("Write here") + `the picture "map.png" is missing`,
		"d.md" + line("Write here") + "a page loads no pictures from other hosts",
		"e.md" + line("goal \"Partition 2") + "the solution does not reach this goal: end is 0, goal: >=1",
	} {
		if !strings.Contains(got, want) {
			t.Errorf("this problem was not reported: %s", want)
		}
	}
	if t.Failed() {
		t.Log(got)
	}
}

// TestNotShown checks that formulas and HTML, which a page cannot show, are reported, but prices and links are
// not.
func TestNotShown(t *testing.T) {
	for text, want := range map[string]string{
		"The hash is $h \\bmod 3$.": "no formulas", "$$x$$": "no formulas", "a<br>b": "leaves HTML out", `<img src="x.png">`: "leaves HTML out",
		"It costs $5, or $6 with a_key.": "", "See <https://kafka.example>, if 1 < 2 > 0.": "", "`<b> $x^2$`": "",
	} {
		got := proved(t, fstest.MapFS{"x.md": {Data: broken("The producer puts each key into one partition.", text)}})
		if want == "" && got != "\n" || !strings.Contains(got, want) {
			t.Errorf("%s\n got %q\nwant %q", text, got, want)
		}
	}
}

// TestPictures checks that a picture file in the lesson's folder is embedded in the text as a data URL.
func TestPictures(t *testing.T) {
	dir := fstest.MapFS{"x.md": {Data: broken("Write here", "`![no](code)` ![a map](img/map.png) Write here")}, "img/map.png": {Data: []byte("PNG")}}
	l, err := Read(dir, "x", "")
	if err != nil {
		t.Fatal(err)
	}
	if want := "`![no](code)` ![a map](data:image/png;base64,UE5H) Write"; !strings.Contains(l.Intro.Markdown, want) {
		t.Errorf("got text %s, want the picture as a data URL and the inline code unchanged", l.Intro.Markdown)
	}
}

// TestFirst checks that the starter lesson for authors is valid.
func TestFirst(t *testing.T) {
	files := 0
	err := Prove(fstest.MapFS{"first.md": {Data: First}}, func(string) {}, func(file string, problems []Problem) {
		files++
		for _, problem := range problems {
			t.Error(problem)
		}
	})
	if err != nil || files != 1 {
		t.Errorf("Prove checked %d files and returned %v, want 1 file and no error", files, err)
	}
}
