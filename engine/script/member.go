package script

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/group"
)

// memberVerbs returns the verbs for group members that are not simulated: real Kafka clients and browser tabs.
func memberVerbs() []verb {
	return []verb{
		{words: "member freeze", form: "gw", run: freezeMember, equivalent: equivalent{text: texts.Say("{0}, of the process of {1}", "kill -STOP", "@3")}},
		{words: "member thaw", form: "ww", run: thawMember, equivalent: equivalent{text: texts.Say("{0}, of the process of {1}", "kill -CONT", "@3")}},
	}
}

// freezeMember runs "member freeze": the brokers stop answering the requests of a real Kafka client or a browser
// tab.
func freezeMember(r *Runner, a *args) {
	m := r.member(a.group, a.words[1])
	switch {
	case m == nil:
	case r.World.MemberConsumer(m.ID) != nil:
		name := r.World.MemberConsumer(m.ID).Name
		r.Fail(texts.Say("{0} is a simulated consumer. Use: consumer freeze {1}", texts.Excerpt(name), name))
	case r.World.BlocksRequest(0, m.Name):
		r.Fail(texts.Say("{0} is already frozen.", texts.Excerpt(a.words[1])))
	default:
		r.World.FreezeExternalClient(a.group.Name, m)
	}
}

// groupOfExternalClient finds the external (not simulated) member with the given client id and returns its group. It
// returns "" if no such member exists.
func (r *Runner) groupOfExternalClient(clientID string) (groupName string) {
	e := r.World.Engine()
	e.Groups(func(g group.View) bool {
		for _, m := range e.Members(g.ID, nil) {
			if (m.ClientID == clientID || r.World.Ledger.MemberName(m.ID) == clientID) && r.World.MemberConsumer(m.ID) == nil {
				groupName = g.Name
			}
		}
		return groupName == ""
	})
	return groupName
}

// member finds a group member by its member id, group.instance.id, display name or client id. A name must be unique in
// the group. If the lookup fails, member fails the line and returns nil.
func (r *Runner) member(g *group.View, word string) *group.MemberView {
	all := r.World.Engine().Members(g.ID, nil)
	missing := missing{what: texts.Say("member"), name: word}
	isShown := func(m group.MemberView) bool { return r.World.Ledger.MemberName(m.ID) == word }
	byClientID := !lists.Has(all, isShown) // Real clients often share a client id, and the picture numbers them.
	var found *group.MemberView
	for i := range all {
		m := &all[i]
		missing.addCandidate(m.ClientID)
		switch {
		case m.Name == word || m.Instance != "" && m.Instance == word:
			return m
		case !isShown(*m) && !(byClientID && m.ClientID == word):
		case found != nil:
			r.Fail(texts.Say("Several members of {0} are called {1}. Use a member id instead.", texts.Excerpt(g.Name), texts.Excerpt(word)))
			return nil
		default:
			found = m
		}
	}
	if found == nil {
		r.Fail(missing.text())
	}
	return found
}

// thawMember runs "member thaw", which resumes a frozen member. The member's group may no longer exist.
func thawMember(r *Runner, a *args) {
	missing := missing{what: texts.Say("frozen member"), name: a.words[1]}
	for i, o := range r.World.FrozenClients() {
		if missing.addCandidate(o.Name); o.Group == a.words[0] && (o.Member == a.words[1] || o.Name == a.words[1]) {
			r.World.ThawExternalClient(i)
			return
		}
	}
	if r.Seats == nil || !r.Seats.Thaw(a.words[1]) {
		r.Fail(missing.text())
	}
}
