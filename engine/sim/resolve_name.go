package sim

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/cluster"
)

// ResolveName returns the real name behind a displayed name, which may be shortened or sanitized (see Name). It is
// needed because a click in the page sends the displayed name. If no name or several names match, it returns its
// argument unchanged, and the caller's lookup then fails.
func (w *World) ResolveName(shown string) string {
	if !strings.Contains(shown, texts.ClipMark) && !strings.Contains(shown, "\ufffd") {
		return shown
	}
	begins, _, _ := strings.Cut(shown, texts.ClipMark)
	begins, _, _ = strings.Cut(begins, "\ufffd")
	begins, _, _ = strings.Cut(begins, "[") // ClientName replaces "(" with "["
	found := ""
	real := func(name string) {
		if !strings.HasPrefix(name, begins) || name == found {
			return
		}
		if n := texts.Name(name); n != shown && texts.Short(n) != shown {
			called := texts.ClientName(name)
			if called == name {
				return
			}
			if n = texts.Name(called); n != shown && texts.Short(n) != shown {
				return
			}
		}
		if found != "" {
			name = shown // ambiguous: two names are displayed alike
		}
		found = name
	}
	var members []cluster.MemberView
	w.engine.Groups(func(g cluster.GroupView) bool {
		real(g.Name)
		members = w.engine.Members(g.ID, members[:0])
		for i := range members {
			m := &members[i]
			real(m.Name)
			real(m.Instance)
			real(m.ClientID)
		}
		return true
	})
	for _, c := range w.consumers {
		real(c.Name)
		real(c.Group)
	}
	for _, p := range w.producers {
		real(p.Name)
		real(p.Config().TransactionalID)
	}
	if found == "" {
		return shown
	}
	return found
}
