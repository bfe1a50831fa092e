package room

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/script"
)

// This file has the parts of Room that the server uses to run a lesson with a class (web/live/class).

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

// NextOrder reports whether the next line of the script begins with the given word. It also returns the rest of
// that line. The caller can then run the line itself, and pass the result to Answer.
func (s *Script) NextOrder(word string) (rest string, ok bool) {
	if s.next == len(s.lines) {
		return "", false
	}
	first, rest, _ := strings.Cut(strings.TrimSpace(s.lines[s.next]), " ")
	return strings.TrimSpace(rest), first == word
}

// Answer completes the next line of the script with the given output or error. It does nothing if no line is left.
func (s *Script) Answer(said string, err error) {
	if s.next == len(s.lines) {
		return
	}
	result := Result{Line: s.next + 1, Text: strings.TrimSpace(s.lines[s.next]), Output: said, phrase: said}
	if err != nil {
		result.Error, result.phrase = err.Error(), texts.ErrorPhrase(err)
	}
	s.Results, s.next = append(s.Results, result), s.next+1
}

// IsAtLastLine reports whether only blank lines and comments follow the next line.
func (s *Script) IsAtLastLine() bool { return !lists.Has(s.lines[s.next+1:], script.IsCommand) }
