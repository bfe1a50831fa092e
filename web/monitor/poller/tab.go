package poller

import (
	"slices"

	"partita/web/monitor/client"
)

// tab is the state of a consumer in a browser tab. The state is kept when the tab reconnects with a new session. A
// tab that reconnects to a different server must join the group again.
type tab struct {
	key    string // identifies the tab after a reconnect; if empty, it cannot resume
	member *client.Member
}

// maxTabs is the maximum number of tabs, including the disconnected tabs.
const maxTabs = 2 * maxSeats

// tabOf returns the tab with the given key, and creates it if necessary. If the room is full, the new tab replaces
// the oldest disconnected tab. When the new tab joins the group, it removes the old tab's member. So a guest that
// reconnects all the time cannot fill the group. The caller holds mu.
func (r *Room) tabOf(key string) *tab {
	if i := slices.IndexFunc(r.tabs, func(t *tab) bool { return key != "" && t.key == key }); i >= 0 {
		return r.tabs[i]
	}
	t := &tab{key: key, member: r.scope.NewMember()}
	if len(r.tabs) >= maxTabs {
		i := slices.IndexFunc(r.tabs, func(t *tab) bool { return !r.isOpen(t) }) // at most maxSeats tabs are open
		t.member = r.tabs[i].member
		r.tabs = slices.Delete(r.tabs, i, i+1)
	}
	r.tabs = append(r.tabs, t)
	return t
}

// isOpen reports whether a tab has a session. The caller holds mu.
func (r *Room) isOpen(t *tab) bool {
	for _, s := range r.sessions {
		if s.tab == t {
			return true
		}
	}
	return false
}
