// Package page contains the HTML pages: templ components and their view models. The server renders an initial
// state into a page, and the page's script then replaces it with the live view.
package page

import (
	"encoding/base64"
	"slices"

	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/room"
	"partita/engine/room/capture"
	"partita/engine/script"
	"partita/static"
	"partita/web/site/i18n"
)

// Chrome holds the data that the layout around every page needs.
type Chrome struct {
	Lang        i18n.Lang
	Kind        string // the CSS class of the body, such as playground, room or seat
	Title       string
	Description string
	Style       string // URL of the main style sheet
	Wear        string // URL of an extra style sheet for this kind of page, or empty
	Icon        string // URL of the favicon
	Theme       string // URL of the script that sets the theme before the first paint
	Words       string // URL of the script with the translations; empty for English
	Script      string // URL of the page's JavaScript module
	Engine      string // URL of the WebAssembly file that the page starts at once, or empty
	Worker      string // URL of the script of the web worker that runs the engine
	Preload     []string
	Addresses   []Address
	Alone       bool   // true in a static export, where no server hosts the live room
	Figure      bool   // true for a page that links to no other page of the site
	Errors      string // names of the errors that have a page, so that scripts can link them
	// Steps lists the lessons of the present part, for the header. It is nil outside lesson pages.
	Steps []LearnEntry
	Step  int    // the number of the current lesson
	Place string // the current lesson's place among the Steps, such as "Lesson 9 of 12"
}

// Address is a named URL that the page passes to its scripts in a meta element.
type Address struct{ Name, URL string }

// chrome returns the Chrome of a page, with the URLs of the built assets filled in. entry is the file name of the
// page's JavaScript module, without its hash. Every module except about.js runs the engine.
func chrome(l i18n.Lang, kind, entry, title, description string) Chrome {
	c := Chrome{
		Lang: l, Kind: kind, Title: title, Description: description,
		Style: static.URL("style.css"), Icon: static.URL("icon.svg"),
		Theme: static.URL("head.js"), Script: static.URL(entry),
	}
	if words := l.Script(); words != "" {
		c.Words = static.URL(words)
	}
	if entry != plainEntry {
		c.Addresses = append(c.Addresses,
			Address{"partita-wasm", static.EngineURL(engineOf(kind))},
			Address{"partita-worker", static.URL("worker.js")})
	}
	if kind == "playground" || kind == "lesson" || kind == "seat" {
		c.Engine, c.Worker = static.EngineURL(engineOf(kind)), static.URL("worker.js")
	}
	// Only these pages link to the error pages and the article. Lesson pages have no space for the links, and have
	// their own explanations.
	if kind == "playground" || kind == "room" {
		c.Errors = codeNames()
		c.Addresses = append(c.Addresses, Address{"partita-error", Codes(l)[0].URL()}, Address{"partita-article", ArticlePath}, Address{"partita-script", ScriptPath},
			Address{"partita-desk", EditorPath})
	}
	if kind == "playground" || kind == "room" || kind == "desk" || kind == "gallery" {
		c.Addresses = append(c.Addresses, Address{"partita-desk-worker", static.URL("desk-worker.js")}, Address{"partita-desk-wasm", static.EngineURL("desk.wasm")},
			Address{"partita-office", static.URL("office.js")})
	}
	if kind == "seat" {
		c.Wear = static.URL("seat.css")
	}
	if kind == "lesson" {
		c.Wear = static.URL("lesson.css")
	}
	if entry == plainEntry {
		c.Wear = static.URL("text.css")
	}
	names, err := static.Manifest().Closure(entry)
	if err != nil {
		return c // the assets are not built; static.URL reports that
	}
	for _, name := range names[1:] {
		c.Preload = append(c.Preload, static.URL(name))
	}
	return c
}

// ShareRoom adapts the page for a static export, where the tabs of one browser share the live room.
func (c *Chrome) ShareRoom() {
	c.Alone = true
	c.Addresses = append(c.Addresses, Address{"partita-tabs", static.URL("shared-worker.js")}, Address{"partita-tabs-wasm", static.EngineURL("partita.wasm")})
}

// AsFigure adapts a page of such a room for another site, which has none of Partita's other pages. The arguments are
// the paths of the room and of its seat.
func (c *Chrome) AsFigure(room, seat string) {
	c.Figure, c.Errors = true, ""
	c.Addresses = slices.DeleteFunc(slices.Clone(c.Addresses), func(a Address) bool {
		return !slices.Contains([]string{"partita-wasm", "partita-worker", "partita-tabs", "partita-tabs-wasm"}, a.Name)
	})
	c.Addresses = append(c.Addresses, Address{"partita-room", room}, Address{"partita-seat", seat})
}

// ofRoom returns c with two URLs added: a live room, and the page on which a tab joins that room as a consumer.
func (c Chrome) ofRoom(code string) Chrome {
	c.Addresses = append(c.Addresses, Address{"partita-room", "/room/" + code}, Address{"partita-seat", "/room/" + code + "/seat"})
	return c
}

// engineOf returns the name of the WebAssembly file that a kind of page runs.
func engineOf(kind string) string {
	if kind == "seat" {
		return "seat.wasm"
	}
	return "partita.wasm"
}

// plainEntry is the JavaScript module of the pages that have only text.
const plainEntry = "about.js"

// PlaygroundPath is the URL path of the playground.
const PlaygroundPath = "/playground"

// PlaygroundView is the view model of the playground and of the home page.
type PlaygroundView struct {
	Chrome
	First First
	Frame string // the initial frame in base64, drawn while the engine loads
	Tour  *Tour  // nil in the playground
}

// Playground returns the view model of the playground. frame is the result of script.Opening. Its picture moves only
// for a moment, because most visitors already have the engine from the home page.
func Playground(l i18n.Lang, frame *frame.Frame) (v PlaygroundView, err error) {
	v = playground(l, "playground.js", frame)
	v.Title = l.Text("Playground") + " · Partita"
	v.First.Pictures, err = firstPictures(l, script.Opening, capture.Options{Scene: stage.SceneTopic, LengthMs: introMs}, usualSizes)
	return v, err
}

func playground(l i18n.Lang, entry string, frame *frame.Frame) PlaygroundView {
	v := PlaygroundView{
		Chrome: chrome(l, "playground", entry, l.Text("Partita: a Kafka you can watch"),
			l.Text("Producers, partitions and consumer groups of a Kafka-style cluster, moving in your browser. Crash a consumer and watch the rebalance.")),
		First: NewFirst(l, frame),
		Frame: encodeInitialFrame(frame),
	}
	return v
}

// encodeInitialFrame returns a frame in base64, for the page to draw while the engine loads. It omits data that
// only the detail panels show, because the engine sends that data again before the user opens a panel.
func encodeInitialFrame(fr *frame.Frame) string {
	f := *fr
	f.Notes, f.LastNote, f.Flights = nil, 0, nil
	f.Producers = slices.Clone(f.Producers)
	for i := range f.Producers {
		f.Producers[i].Lines = nil
	}
	f.Groups = slices.Clone(f.Groups)
	for i := range f.Groups {
		members := slices.Clone(f.Groups[i].Members)
		for j := range members {
			members[j].ID, members[j].Host, members[j].Settings = "", "", ""
		}
		f.Groups[i].Members = members
	}
	return base64.StdEncoding.EncodeToString(frame.AppendFrame(nil, &f))
}

// RoomView is the view model of the page at /room/{code}.
type RoomView struct {
	Chrome
	Code string
	// The server's address for other devices. It is set if the page's own URL works only on this computer.
	Others string
	// The name of the real cluster that the room is in. It is empty for a simulated room.
	Cluster string
	First   First
}

// Room returns the view model of a live room's page.
func Room(l i18n.Lang, code string, frame *frame.Frame) RoomView {
	first := NewFirst(l, frame)
	first.Pictures = stillPictures(l, frame)
	return RoomView{
		Chrome: chrome(l, "room", "room.js", l.Text("Room {0} · Partita", code),
			l.Text("A live Kafka-style cluster that everybody in the room shares. Every tab that takes a seat is a consumer in one group.")).ofRoom(code),
		Code:  code,
		First: first,
	}
}

// ShareRoom adapts the page for a static export. It also sets a headline that explains how to add tabs as
// consumers.
func (v *RoomView) ShareRoom() {
	v.Chrome.ShareRoom()
	v.First.Sentence = v.Lang.Text("Take a seat: a new tab opens and joins as a consumer. Take another, and they share the work.")
}

// SeatView is the view model of the page at /room/{code}/seat.
type SeatView struct {
	Chrome
	Code   string
	Group  string
	Topic  string
	Others string // a sentence that says how many members the group has
	Name   string // an unused name to suggest to the user; can be empty
}

// Seat returns the view model of the page on which a tab acts as a consumer. The tab joins the given group and
// reads the given topic.
func Seat(l i18n.Lang, code, group, topic string, frame *frame.Frame) SeatView {
	return SeatView{
		Chrome: chrome(l, "seat", "seat.js", l.Text("A seat in room {0} · Partita", code),
			l.Text("This tab is a consumer. Close it and it leaves its group; freeze it and its session times out.")).ofRoom(code),
		Code: code, Group: group, Topic: topic,
		Others: others(l, group, frame),
	}
}

// others returns a sentence that says how many members the group has before the tab joins.
func others(l i18n.Lang, group string, f *frame.Frame) string {
	for i := range f.Groups {
		if f.Groups[i].Name == group && len(f.Groups[i].Members) > 0 {
			return l.Text("The group has {0} now.", l.Count(len(f.Groups[i].Members), "{0} member", "{0} members"))
		}
	}
	return l.Text("Nobody is in the group yet.")
}

// AboutView is the view model of the page at /about.
type AboutView struct {
	Chrome
	Licences string // URL of the file with the licence texts
}

// About returns the view model of the page at /about.
func About(l i18n.Lang) AboutView {
	return AboutView{chrome(l, "about", plainEntry, l.Text("About Partita"),
		l.Text("What Partita models of Kafka and what it does not, how that is checked, and how to use it with a keyboard.")), static.URL("licences.txt")}
}

// PresentView is the view model of the page at /present.
type PresentView struct {
	Chrome
	Standing room.Standing
	Wrong    bool // the visitor entered an invalid presenter key or link
	// A single-use link that makes its first visitor a presenter. It is empty if no link was requested.
	Link string
}

// Present returns the view model of the page at /present for a visitor.
func Present(l i18n.Lang, who room.Visitor) PresentView {
	return PresentView{
		Chrome:   chrome(l, "present", plainEntry, l.Text("Presenters · Partita"), l.Text("Whoever has the key of this server can do everything in its rooms.")),
		Standing: who.Standing,
	}
}

// ErrorView is the view model of an error page: a message, and links to other pages.
type ErrorView struct {
	Chrome
	Heading string
	Text    string
	Ways    []Way
}

// Way is a link on an error page.
type Way struct{ URL, Text string }

// Error returns the view model of an error page. It adds a link to the playground after the given links.
func Error(l i18n.Lang, heading, text string, ways ...Way) ErrorView {
	return ErrorView{
		Chrome:  chrome(l, "error", plainEntry, heading+" · Partita", text),
		Heading: heading, Text: text,
		Ways: append(ways, Way{PlaygroundPath, l.Text("To the playground")}),
	}
}
