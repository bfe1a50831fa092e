package room

import (
	"slices"

	"partita/engine/protocol"
	"partita/engine/sim"
)

// A presenter can freeze a tab's consumer as any other client from elsewhere ("member freeze"). Its page stands
// still then and says who it was. What it asks for its members all the same waits here, so that no page goes on
// in secret; and one that is loaded again is frozen still.

// What a tab hears of that, the first word of a FromOrder packet.
const (
	orderFreeze = "freeze" // for so many milliseconds already
	orderThaw   = "thaw"
)

// heldMost bounds what waits of a frozen tab: it may have had some requests under way.
const heldMost = 16

// returnsMost is for how long a frozen tab that was closed may be one that is loaded again, in milliseconds.
const returnsMost = 60_000

// freeze is what a room knows of a frozen tab.
type freeze struct {
	member string // Kafka's member id, with which it was frozen; empty: it runs
	by     string // who it was, as a phrase
	since  protocol.Time
	closed protocol.Time // its last connection
	held   []request     // that came meanwhile
}

// request is a command that a session has sent.
type request struct {
	from Session
	body []byte
}

// refrozen hears that clients were frozen, or thawed.
func (r *Room) refrozen() {
	for _, t := range slices.Clone(r.tabs) { // what has waited may end some
		at := slices.IndexFunc(r.world.Outsiders(), func(o sim.Outsider) bool {
			return o.Member == t.freeze.member || t.freeze.member == "" && t.has(o.Member)
		})
		switch {
		case at >= 0 && t.freeze.member == "":
			t.freeze = freeze{member: r.world.Outsiders()[at].Member, by: r.order.author(), since: r.world.Now()}
			r.eachOf(t, r.tellFrozen)
		case at < 0 && t.freeze.member != "":
			held := t.freeze.held
			t.freeze = freeze{}
			r.eachOf(t, func(s *session) {
				r.tell(s, orderThaw, "", sim.Say("{0} lets your consumer go on.", r.order.author()))
			})
			for _, h := range held {
				if s := r.session(h.from); s != nil {
					_ = r.command(s, h.body) // it was read before it was held
				}
			}
		}
	}
	if r.OnFrozen != nil {
		r.OnFrozen()
	}
}

// eachOf does something for each open session of a tab.
func (r *Room) eachOf(t *tab, do func(s *session)) {
	for _, s := range r.sessions {
		if s.tab == t {
			do(s)
		}
	}
}

// tellFrozen tells a tab that it is frozen, by whom, and since when.
func (r *Room) tellFrozen(s *session) {
	f := &s.tab.freeze
	r.tell(s, orderFreeze, itoa(int32(r.world.Now()-f.since)), f.by)
}

// returns tells whether a closed tab is kept because it was frozen, and may come back.
func (r *Room) returns(t *tab) bool {
	return t.freeze.member != "" && r.world.Now()-t.freeze.closed < returnsMost
}

// holds keeps a command of a frozen tab that speaks for a member, until it goes on.
func (t *tab) holds(from Session, body []byte, cmd protocol.Command) bool {
	if _, members, _ := Speaks(cmd); t.freeze.member == "" || len(members) == 0 {
		return false
	}
	if len(t.freeze.held) < heldMost {
		t.freeze.held = append(t.freeze.held, request{from, slices.Clone(body)})
	}
	return true
}

// unfreeze forgets that a tab is frozen: its consumer is no more.
func (r *Room) unfreeze(t *tab) {
	if member := t.freeze.member; member != "" {
		t.freeze = freeze{}
		r.world.ForgetOutsider(member)
	}
}
