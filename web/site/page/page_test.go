package page

import (
	"bytes"
	"context"
	"encoding/xml"
	"errors"
	"io"
	"regexp"
	"strings"
	"testing"

	"github.com/a-h/templ"

	"partita/engine/explain/frame"
	"partita/web/site/docs"
	"partita/web/site/i18n"
)

// hostile is a text that would inject a script if a page did not escape it.
const hostile = `<script>alert("x")</script>`

// sampleFrame returns the frame of a small cluster whose topic, producer, group and member have the hostile text as
// their name.
func sampleFrame() *frame.Frame {
	cell := frame.NewCell([]byte(hostile), []byte(hostile))
	return &frame.Frame{
		Room: "main", Time: 8000,
		Topics:    []frame.Topic{{Name: hostile, Partitions: 2, InView: true}},
		Producers: []frame.Producer{{Name: hostile, Topic: hostile, Lines: []string{"key truck-*", "acks=1"}}},
		Logs: []frame.Log{
			{Partition: 0, Leader: 101, HW: 42, LSO: 42, LEO: 43, First: 40, Cells: []frame.Cell{cell, cell, cell}},
			{Partition: 1, Leader: 101, HW: 1, LSO: 1, LEO: 1, Cells: []frame.Cell{{Kind: frame.CellGap}}},
		},
		Groups: []frame.Group{{Name: hostile, State: "Stable", Generation: 5, Protocol: "range", Lag: 3, Members: []frame.Member{
			{Name: hostile, Status: "reading", Lag: 3, Chips: []frame.Chip{{Partition: 0}}},
			{Name: "c2", Status: "timed out", State: frame.MemberGone},
		}}},
		Marks: []frame.Mark{{Log: 0, Group: 0, Member: 0, Committed: 40, Position: 42, Lag: 3}, {Log: 1, Member: -1, Committed: -1, Position: -1, Lag: 1}},
		Notes: []frame.Note{{Seq: 1, Text: hostile}},
		Speed: 1000, Flights: []frame.Flight{
			{Kind: frame.FlightProduce, Log: 0, Progress: 32768, Records: 3, Cell: cell, Lasts: 400},
			{Kind: frame.FlightFetch, Log: 1, Progress: 65535, Records: 1, Lasts: 20},
		},
	}
}

type renderer interface {
	Render(ctx context.Context, w io.Writer) error
}

func pages() map[string]renderer {
	all := map[string]renderer{
		"playground":       playgroundPage(sampleFrame()),
		"playground empty": playgroundPage(&frame.Frame{}),
		"room":             RoomPage(Room(i18n.English, "main", sampleFrame())),
		"seat":             SeatPage(Seat(i18n.English, "main", hostile, "orders", sampleFrame())),
		"seat first":       SeatPage(Seat(i18n.English, "main", "billing", "orders", &frame.Frame{})),
		"script":           ScriptPage(Script(i18n.English)),
		"differences":      DifferencesPage(DifferencesOf(i18n.English)),
		"about":            AboutPage(About(i18n.English)),
		"editor":           EditorPage(Editor(i18n.English)),
		"error":            ErrorPage(Error(i18n.English, hostile, hostile, Way{"/room/main", hostile})),
	}
	for _, name := range append(docs.Chapters(), docs.Index) {
		all["manual "+name] = ManualPage(Manual(i18n.English, name))
	}
	return all
}

func html(t *testing.T, r renderer) string {
	t.Helper()
	var b bytes.Buffer
	if err := r.Render(t.Context(), &b); err != nil {
		t.Fatal(err)
	}
	return b.String()
}

// TestPagesAreClean checks that the pages have no inline scripts or styles, which the Content-Security-Policy
// forbids. It also checks that names are escaped and that every element is closed.
func TestPagesAreClean(t *testing.T) {
	inline := regexp.MustCompile(`(?i)<[a-z][^>]*\s(?:style|on[a-z]+)=|<style|"javascript:|<script[^>]*>[^<]`)
	for name, r := range pages() {
		t.Run(name, func(t *testing.T) {
			text := html(t, r)
			if !strings.HasPrefix(text, "<!doctype html><html lang=\"en\">") {
				t.Errorf("the page begins with %.60q, want the doctype and <html lang=\"en\">", text)
			}
			if found := inline.FindString(text); found != "" {
				t.Errorf("the page has an inline script or style, %q, which the Content-Security-Policy blocks: move it to a file in web/ui", found)
			}
			if strings.Contains(text, hostile) {
				t.Error("a user-chosen name appears unescaped in the HTML")
			}
			for _, part := range []string{"<title>", `<meta name="description" content="`, `<meta name="viewport"`, `rel="icon"`, `rel="stylesheet" href="/static/style.`, `<main id="main">`, "<h1"} {
				if strings.Count(text, part) != 1 {
					t.Errorf("the page has %q %d times, want once", part, strings.Count(text, part))
				}
			}
			checkWellFormed(t, text)
		})
	}
}

// checkWellFormed checks that every element of the page is closed, except void elements such as <meta>, and that
// all ids are unique.
func checkWellFormed(t *testing.T, text string) {
	t.Helper()
	d := xml.NewDecoder(strings.NewReader(text))
	d.Strict, d.AutoClose, d.Entity = false, xml.HTMLAutoClose, xml.HTMLEntity
	var open []string
	ids := map[string]bool{}
	for {
		token, err := d.Token()
		if errors.Is(err, io.EOF) {
			break
		}
		if err != nil {
			t.Fatal(err)
		}
		switch e := token.(type) {
		case xml.StartElement:
			open = append(open, e.Name.Local)
			for _, a := range e.Attr {
				if a.Name.Local == "id" && ids[a.Value] {
					t.Errorf("two elements have the id %s", a.Value)
				} else if a.Name.Local == "id" {
					ids[a.Value] = true
				}
			}
		case xml.EndElement:
			if last := open[len(open)-1]; last != e.Name.Local {
				t.Fatalf("the element <%s> is closed by </%s>", last, e.Name.Local)
			}
			open = open[:len(open)-1]
		}
	}
	if len(open) != 0 {
		t.Errorf("these elements are never closed: %v", open)
	}
}

func TestFirstStateSaysTheSameTwice(t *testing.T) {
	text := html(t, RoomPage(Room(i18n.English, "main", sampleFrame())))
	for _, want := range []string{
		`<partita-app mode="room" room="main"`, "</partita-app>",
		"40 committed, lag 3, &lt;script&gt;", "nothing committed, lag 1", "Stable · generation 5 · range",
		`class="is-waiting c0 record large"`, `<noscript>`,
	} {
		if !strings.Contains(text, want) {
			t.Errorf("the page does not contain %s", want)
		}
	}
}

func TestElements(t *testing.T) {
	for _, c := range []struct {
		page renderer
		want []string
	}{
		{playgroundPage(sampleFrame()), []string{`<partita-app mode="playground" frame="`, `name="partita-wasm"`, `name="partita-worker"`, "playground.", `type="module"`}},
		{SeatPage(Seat(i18n.English, "7f3k", "billing", "orders", &frame.Frame{})), []string{`<partita-seat room="7f3k" group="billing" topics="orders" suggested="">`, "Nobody is in the group yet.", `href="/room/7f3k"`}},
		{AboutPage(About(i18n.English)), []string{"trademark of the Apache", "What is not modelled"}},
	} {
		text := html(t, c.page)
		for _, want := range c.want {
			if !strings.Contains(text, want) {
				t.Errorf("the page does not contain %s", want)
			}
		}
	}
	if text := html(t, AboutPage(About(i18n.English))); strings.Contains(text, "partita-wasm") {
		t.Error("the about page refers to the engine (partita-wasm), but does not need it")
	}
}

// TestUnreadableCells checks that only the records at or above the high watermark are drawn as not readable.
func TestUnreadableCells(t *testing.T) {
	f := sampleFrame()
	f.Flights = nil
	unreadable := func() int { return strings.Count(stillPictures(i18n.English, f)[0], `class="is-unreadable c0 record`) }
	before := unreadable()
	f.Logs[0].HW++
	if after := unreadable(); after != before-1 {
		t.Errorf("got %d unreadable records, and %d after the high watermark rose by one", before, after)
	}
}

// TestBrokenFrames checks that a member with an unknown topic and colour renders without a panic.
func TestBrokenFrames(t *testing.T) {
	f := sampleFrame()
	f.Groups[0].Members[0].Chips = append(f.Groups[0].Members[0].Chips, frame.Chip{Topic: 9})
	f.Groups[0].Members[0].Color = 9
	html(t, RoomPage(Room(i18n.English, "main", f)))
}

func playgroundPage(f *frame.Frame) templ.Component {
	v, err := Playground(i18n.English, f)
	if err != nil {
		panic(err)
	}
	return PlaygroundPage(v)
}
