package room

import "strings"

// friendly lists the names for tabs that do not ask for a name.
var friendly = strings.Fields(`Otter Heron Lynx Wren Badger Puffin Koala Finch Moose Gecko Llama Falcon Panda Beaver Swan Tiger
	Walrus Robin Bison Raven Dolphin Hare Zebra Owl Camel Seal Crane Hedgehog Stork Turtle Fox Penguin`)

// freeName returns an unused name for a tab, based on wanted. For other sessions it returns wanted unchanged.
func (r *Room) freeName(wanted string, s *session) string {
	if s.role != RoleTab {
		return wanted
	}
	return FreeName(wanted, func(name string) bool { return r.isNameTaken(name, s) })
}

// isNameTaken reports whether session s must not use a name because another tab, a presenter or a simulated client
// has it.
func (r *Room) isNameTaken(name string, s *session) bool {
	same := r.config.Same
	if same == nil {
		same = func(a, b string) bool { return a == b }
	}
	for _, other := range r.sessions {
		if other.role == RoleTab && other.tab != s.tab && same(other.name, name) {
			return true
		}
		if other.who.Standing == Presenter && s.who.Standing != Presenter && same(other.who.Name, name) {
			return true
		}
	}
	return r.world.Consumer(name) != nil || r.world.Producer(name) != nil
}

// SuggestName returns an unused name for a user who is about to take a seat. It rotates through the names, so that
// users who join at the same time get different suggestions.
func (r *Room) SuggestName() string {
	for range friendly {
		r.suggested++
		if name := friendly[r.suggested%len(friendly)]; !r.isNameTaken(name, &session{}) {
			return name
		}
	}
	return r.freeName("", &session{role: RoleTab})
}

// FreeName returns wanted, with a number appended if that name is taken. If wanted is empty, FreeName picks an
// unused animal name.
func FreeName(wanted string, taken func(name string) bool) string {
	if wanted != "" && !taken(wanted) {
		return wanted
	}
	if wanted == "" {
		for _, name := range friendly {
			if !taken(name) {
				return name
			}
		}
		wanted = friendly[0]
	}
	n := int32(2)
	for taken(wanted + " " + itoa(n)) {
		n++
	}
	return wanted + " " + itoa(n)
}
