package sim

import (
	"strings"

	"partita/engine"
)

// NameOfShown gives the real name of something that people see under another (Name): what they click is
// said by the name that they see. A name that nothing or more than one thing is shown under stays as
// it is, and whoever looks for it says that there is no such thing.
func (w *World) NameOfShown(shown string) string {
	if !strings.Contains(shown, clipped) && !strings.Contains(shown, "\ufffd") {
		return shown
	}
	begins, _, _ := strings.Cut(shown, clipped)
	begins, _, _ = strings.Cut(begins, "\ufffd")
	begins, _, _ = strings.Cut(begins, "[") // see ClientName
	found := ""
	real := func(name string) {
		if !strings.HasPrefix(name, begins) || name == found {
			return
		}
		if n := Name(name); n != shown && Short(n) != shown {
			called := ClientName(name)
			if called == name {
				return
			}
			if n = Name(called); n != shown && Short(n) != shown {
				return
			}
		}
		if found != "" {
			name = shown // there are two
		}
		found = name
	}
	var members []engine.MemberView
	w.engine.Groups(func(g engine.GroupView) bool {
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
