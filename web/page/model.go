// Package page is the pages: templ components and the view models that fill them. A page
// carries a first state that was drawn by the server; its script replaces that with the
// moving one.
package page

import (
	"encoding/base64"
	"slices"
	"strconv"
	"strings"

	"partita/engine/room"
	"partita/engine/scene"
	"partita/static"
	"partita/web/lang"
)

// Chrome is what every page has around its content.
type Chrome struct {
	Lang        lang.Lang
	Kind        string // playground, room, seat, about or error: the body's class
	Title       string
	Description string
	Style       string // URL
	Wear        string // URL of the styles that only this kind of page needs, or empty
	Icon        string // URL
	Theme       string // URL of the plain script that sets the theme before anything is drawn
	Words       string // URL of the words of a language that is not English, or empty
	Script      string // URL of the page's module
	Engine      string // URL of the program that the page runs at once, or empty
	Worker      string // URL of the script of the worker that runs it
	Preload     []string
	Addresses   []Address
	Alone       bool         // a file of an export: no server has its live room
	Errors      string       // names of errors that have a page, for scripts that link to them
	Steps       []LearnEntry // the lessons beside this one, in place of the pages; nil: it is none
	Step        int          // the number of this one
}

// Address is the URL of a built file for a script, in a meta element.
type Address struct{ Name, URL string }

// chrome fills in the addresses of built files. Entry is the logical name of the page's
// module; all but about.js run the engine.
func chrome(l lang.Lang, kind, entry, title, description string) Chrome {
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
			Address{"partita-wasm", static.URL(engineOf(kind))},
			Address{"partita-worker", static.URL("worker.js")})
	}
	if kind == "playground" || kind == "lesson" || kind == "seat" {
		c.Engine, c.Worker = static.URL(engineOf(kind)), static.URL("worker.js")
	}
	if kind == "playground" || kind == "room" { // a lesson has no room to spare, and explains itself
		c.Errors = codeNames()
		c.Addresses = append(c.Addresses, Address{"partita-error", Codes(l)[0].URL()}, Address{"partita-article", ArticlePath})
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
		return c // not built; URL says so where it is asked for
	}
	for _, name := range names[1:] {
		c.Preload = append(c.Preload, static.URL(name))
	}
	return c
}

// ShareRoom makes this a page of an export, where the tabs of a browser share the live room.
func (c *Chrome) ShareRoom() {
	c.Alone = true
	c.Addresses = append(c.Addresses, Address{"partita-tabs", static.URL("shared-worker.js")}, Address{"partita-tabs-wasm", static.URL("partita.wasm")})
}

// ofRoom adds the addresses of a live room and of its seats.
func (c Chrome) ofRoom(code string) Chrome {
	c.Addresses = append(c.Addresses, Address{"partita-room", "/room/" + code}, Address{"partita-seat", "/room/" + code + "/seat"})
	return c
}

// engineOf is the program that a kind of page runs.
func engineOf(kind string) string {
	if kind == "seat" {
		return "seat.wasm"
	}
	return "partita.wasm"
}

// plainEntry is the module of pages that only have text.
const plainEntry = "about.js"

// PlaygroundView is the page at /.
type PlaygroundView struct {
	Chrome
	First First
	Frame string // the same state as a frame in base64: the stage draws it while the engine loads
}

// Playground is the model of the page at /; frame is its first state.
func Playground(l lang.Lang, frame *scene.Frame) PlaygroundView {
	v := PlaygroundView{
		Chrome: chrome(l, "playground", "playground.js", l.Text("Partita: a Kafka you can watch"),
			l.Text("Producers, partitions and consumer groups of a Kafka-style cluster, moving in your browser. Crash a consumer and watch the rebalance.")),
		First: NewFirst(l, frame),
		Frame: carried(frame),
	}
	v.Addresses = append(v.Addresses, Address{"partita-figure", FigurePath}, Address{"partita-recipes", RecipesPath})
	return v
}

// carried is a frame as a page has it in its text, to be drawn while the engine loads. What is read
// in drawers only is left out: the engine tells it again before one has opened any.
func carried(frame *scene.Frame) string {
	f := *frame
	f.Notes, f.LastNote, f.Exchanges = nil, 0, nil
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
	return base64.StdEncoding.EncodeToString(scene.AppendFrame(nil, &f))
}

// RoomView is the page at /room/{code}.
type RoomView struct {
	Chrome
	Code   string
	Others string // where others find the server, when the page's address leads nobody else there
	First  First
}

// Room is the model of a live room's page.
func Room(l lang.Lang, code string, frame *scene.Frame) RoomView {
	return RoomView{
		Chrome: chrome(l, "room", "room.js", l.Text("Room {0} · Partita", code),
			l.Text("A live Kafka-style cluster that everybody in the room shares. Every tab that takes a seat is a consumer in one group.")).ofRoom(code),
		Code:  code,
		First: NewFirst(l, frame),
	}
}

// ShareRoom also says how the tabs come.
func (v *RoomView) ShareRoom() {
	v.Chrome.ShareRoom()
	v.First.Sentence = v.Lang.Text("Take a seat: a new tab opens and joins as a consumer. Take another, and they share the work.")
}

// WithoutSeats takes the way to a seat out of the page: nobody can be a consumer in this room.
func (v *RoomView) WithoutSeats() {
	v.Addresses = slices.DeleteFunc(v.Addresses, func(a Address) bool { return a.Name == "partita-seat" })
}

// SeatView is the page at /room/{code}/seat.
type SeatView struct {
	Chrome
	Code   string
	Group  string
	Topics string // that it reads, with commas
	Others string // who is in the group already, one sentence
	Name   string // that is free, for whoever is asked for one; may be empty
	First  First
}

// Seat is the model of the page of a tab that is a consumer of a group and reads some topics.
func Seat(l lang.Lang, code, group string, topics []string, frame *scene.Frame) SeatView {
	return SeatView{
		Chrome: chrome(l, "seat", "seat.js", l.Text("A seat in room {0} · Partita", code),
			l.Text("This tab is a consumer. Close it and it leaves its group; freeze it and its session times out.")).ofRoom(code),
		Code: code, Group: group, Topics: strings.Join(topics, ","),
		Others: others(l, group, frame),
		First:  NewFirst(l, frame),
	}
}

// others says who is in the group that a tab is about to join.
func others(l lang.Lang, group string, f *scene.Frame) string {
	for i := range f.Groups {
		if f.Groups[i].Name == group && len(f.Groups[i].Members) > 0 {
			return l.Text("The group has {0} now.", count(l, len(f.Groups[i].Members), "member"))
		}
	}
	return l.Text("Nobody is in the group yet.")
}

// AboutView is the page at /about.
type AboutView struct {
	Chrome
	Licences string // the address of the text
}

// About is the model of the page at /about.
func About(l lang.Lang) AboutView {
	return AboutView{chrome(l, "about", plainEntry, l.Text("About Partita"),
		l.Text("What Partita models of Kafka and what it does not, how that is checked, and how to use it with a keyboard.")), static.URL("licences.txt")}
}

// PresentView is the page at /present.
type PresentView struct {
	Chrome
	Standing room.Standing
	Wrong    bool   // a secret was given that makes nobody a presenter
	Link     string // makes a presenter of who opens it first, on another device; empty: none was asked for
}

// Present is the model of the page at /present, for a visitor.
func Present(l lang.Lang, who room.Visitor) PresentView {
	return PresentView{
		Chrome:   chrome(l, "present", plainEntry, l.Text("Presenters · Partita"), l.Text("Whoever has the key of this server can do everything in its rooms.")),
		Standing: who.Standing,
	}
}

// ErrorView is a page that says what went wrong and where to go from there.
type ErrorView struct {
	Chrome
	Heading string
	Text    string
	Ways    []Way
}

// Way is one link of an error page.
type Way struct{ URL, Text string }

// Error is the model of an error page.
func Error(l lang.Lang, heading, text string, ways ...Way) ErrorView {
	return ErrorView{
		Chrome:  chrome(l, "error", plainEntry, heading+" · Partita", text),
		Heading: heading, Text: text,
		Ways: append(ways, Way{"/", l.Text("To the playground")}),
	}
}

// count says "1 member", "2 members".
func count(l lang.Lang, n int, word string) string {
	if n != 1 {
		word += "s"
	}
	return l.Text("{0} "+word, strconv.Itoa(n))
}
