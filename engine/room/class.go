package room

import (
	"strings"

	"partita/engine/script"
)

// This file has the parts of Room that the server uses to run a lesson with a class (web/class).

// Guest describes the user of a session.
type Guest struct {
	Visitor
	Session Session
	Seat    string // identifies the tab, also across reloads; empty for a page without a consumer
	Person  string // identifies the person, so that several tabs of one browser have one vote
	Called  string // the display name in the room
}

// Guests returns the guests of all sessions that have sent their hello packet.
func (r *Room) Guests() (all []Guest) {
	for _, s := range r.sessions {
		if s.hello {
			all = append(all, s.guest())
		}
	}
	return all
}

// Guest returns the guest of a session. ok is false if the session does not exist or has not sent its hello
// packet.
func (r *Room) Guest(id Session) (g Guest, ok bool) {
	s := r.session(id)
	if s == nil || !s.hello {
		return Guest{}, false
	}
	return s.guest(), true
}

func (s *session) guest() Guest {
	g := Guest{Visitor: s.who, Session: s.id, Called: s.name}
	if s.tab != nil {
		g.Seat, g.Person = Identify(&s.who, s.tab.key, s.id)
	}
	return g
}

// Identify returns Guest.Seat and Guest.Person for a visitor's tab with the given key and session.
func Identify(who *Visitor, key string, id Session) (seat, person string) {
	if seat = key; key == "" { // a tab without a key cannot reconnect
		seat = "session " + itoa(int32(id))
	}
	if who.Standing == Participant && who.Browser != "" {
		return seat, who.Browser
	}
	return seat, seat
}

// Order reports whether the script is a single line that begins with the given word. It also returns the rest of
// that line.
func (s *Script) Order(word string) (rest string, ok bool) {
	if len(s.lines) != 1 {
		return "", false
	}
	first, rest, _ := strings.Cut(strings.TrimSpace(s.lines[0]), " ")
	return strings.TrimSpace(rest), first == word
}

// Answer finishes a one-line script that the caller has executed itself, with the given output or error.
func (s *Script) Answer(said string, err error) {
	result := Result{Line: 1, Text: strings.TrimSpace(s.lines[0]), Output: said, phrase: said}
	if err != nil {
		result.Error, result.phrase = err.Error(), script.ErrorPhrase(err)
	}
	s.Results, s.next = []Result{result}, 1
}
