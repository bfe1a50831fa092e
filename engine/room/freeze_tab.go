package room

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// A presenter can freeze a tab's consumer with "member freeze", like any other external client. The tab's page
// then pauses and shows which presenter froze it. If the page still sends commands for its members, the room
// buffers them, so a page cannot ignore the freeze. A tab stays frozen after a reload.

// The orders that freeze and thaw (resume) a tab's consumer. Each is the first word of a FromOrder packet.
const (
	orderFreeze = "freeze" // its argument is the milliseconds since the freeze began
	orderThaw   = "thaw"
)

// maxFrozenCommands limits the commands that are buffered for a frozen tab. A few requests may have been in flight
// when the tab was frozen.
const maxFrozenCommands = 16

// reloadTimeoutMs is how long the room remembers a frozen tab after the tab was closed. The page may only be
// reloading.
const reloadTimeoutMs = 60_000

// freeze is the state of a frozen tab.
type freeze struct {
	member string // Kafka's member id of the frozen member; empty if the tab is not frozen
	by     string // a phrase that names the presenter who froze the tab
	since  protocol.Time
	closed protocol.Time // when the tab's last connection closed
	held   []request     // commands that arrived while the tab was frozen
}

// request is a command that a session has sent.
type request struct {
	from Session
	body []byte
}

// syncFrozenTabs is called after external clients were frozen or resumed. It notifies the affected tabs, and
// applies the buffered commands of the resumed tabs.
func (r *Room) syncFrozenTabs() {
	for _, t := range slices.Clone(r.tabs) { // clone the list, because buffered commands may remove tabs
		at := slices.IndexFunc(r.world.FrozenClients(), func(o sim.FrozenClient) bool {
			return o.Member == t.freeze.member || t.freeze.member == "" && t.has(o.Member)
		})
		switch {
		case at >= 0 && t.freeze.member == "":
			t.freeze = freeze{member: r.world.FrozenClients()[at].Member, by: r.order.author(), since: r.world.Now()}
			t.eachSession(r.sendFreezeOrder)
		case at < 0 && t.freeze.member != "":
			held := t.freeze.held
			t.freeze = freeze{}
			t.eachSession(func(s *session) {
				r.sendOrder(s, orderThaw, "", texts.Say("{0} lets your consumer go on.", r.order.author()))
			})
			for _, h := range held {
				if s := r.session(h.from); s != nil {
					_ = r.handleCommand(s, h.body) // the command was already validated before it was buffered
				}
			}
		}
	}
	if r.OnFrozen != nil {
		r.OnFrozen()
	}
}

// eachSession calls do for each open session of a tab.
func (t *tab) eachSession(do func(s *session)) {
	for _, s := range t.open {
		do(s)
	}
}

// sendFreezeOrder tells a tab that it is frozen, for how long it has been frozen, and which presenter froze it.
func (r *Room) sendFreezeOrder(s *session) {
	f := &s.tab.freeze
	r.sendOrder(s, orderFreeze, itoa(int32(r.world.Now()-f.since)), f.by)
}

// awaitsReload reports whether a closed tab must be kept, because it is frozen and may still be reloaded.
func (r *Room) awaitsReload(t *tab) bool {
	return t.freeze.member != "" && r.world.Now()-t.freeze.closed < reloadTimeoutMs
}

// bufferIfFrozen holds back a command if the tab is frozen and the command acts for a group member. It reports
// whether it did so. The command waits in a buffer until the tab resumes, or is dropped if the buffer is full.
func (t *tab) bufferIfFrozen(from Session, body []byte, cmd protocol.Command) bool {
	if _, members, _ := Speaks(cmd); t.freeze.member == "" || len(members) == 0 {
		return false
	}
	if len(t.freeze.held) < maxFrozenCommands {
		t.freeze.held = append(t.freeze.held, request{from, slices.Clone(body)})
	}
	return true
}

// unfreeze clears a tab's frozen state after its consumer has ended.
func (r *Room) unfreeze(t *tab) {
	if member := t.freeze.member; member != "" {
		t.freeze = freeze{}
		r.world.ForgetFrozenClient(member)
	}
}
