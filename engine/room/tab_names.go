package room

import (
	"slices"

	"partita/engine/script"
)

// freeName returns an unused name for a tab, based on the requested name. If the session is not a tab, it returns
// the requested name unchanged.
func (r *Room) freeName(wanted string, s *session) string {
	if s.role != RoleTab {
		return wanted
	}
	return script.FreeName(wanted, r.takenNames(s))
}

// setName gives a session the requested name, or an unused variant of that name.
func (r *Room) setName(s *session, wanted string) {
	s.name = r.freeName(wanted, s)
	s.nameKey = r.nameKey(s.name)
}

// joinName returns the name with which a tab joins a group. A real client may have taken the tab's name while the tab
// was in no group. The tab then gets another name.
func (r *Room) joinName(s *session) string {
	if len(s.tab.members) == 0 && slices.Contains(r.world.Ledger.ClientNames(), s.name) {
		r.setName(s, s.name)
		r.sendOrder(s, orderName, s.name, "")
	}
	return s.name
}

// nameKey returns the same key for names that look alike; see Config.NameKey.
func (r *Room) nameKey(name string) string {
	if r.config.NameKey == nil {
		return name
	}
	return r.config.NameKey(name)
}

// takenNames returns a function that reports whether a name is unavailable to session s. Other tabs, presenters,
// real clients and simulated clients can hold names. The function takes constant time, because FreeName can call it once for
// each tab.
func (r *Room) takenNames(s *session) func(name string) bool {
	key, taken := r.nameKey, make(map[string]bool, len(r.sessions))
	for _, other := range r.sessions {
		if other.role == RoleTab && other.tab != s.tab {
			taken[other.nameKey] = true
		}
		if other.who.Standing == Presenter && s.who.Standing != Presenter {
			taken[key(other.who.Name)] = true
		}
	}
	for _, name := range r.world.Ledger.ClientNames() {
		taken[key(name)] = true
	}
	return func(name string) bool {
		return taken[key(name)] || r.world.Consumer(name) != nil || r.world.Producer(name) != nil
	}
}

// SuggestName returns an unused name for a user who is about to join as a consumer. It rotates through the names,
// so that users who join at the same time get different suggestions.
func (r *Room) SuggestName() string {
	taken := r.order.TakenNames()
	for range script.FriendlyNames {
		r.suggested++
		if name := script.FriendlyNames[r.suggested%len(script.FriendlyNames)]; !taken(name) {
			return name
		}
	}
	return script.FreeName("", taken)
}

// TakenNames implements script.Seats.
func (o *order) TakenNames() func(name string) bool { return o.r.takenNames(&session{}) }
