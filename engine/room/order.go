package room

import (
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// seatsUsual is how many seats the browser of one participant may have, unless a presenter says
// otherwise: enough to see a group share its partitions.
const seatsUsual = 3

// rulingsMost bounds how many people presenters decide about; the oldest decisions are forgotten.
const rulingsMost = 1000

// What a presenter has a tab do, the first word of a FromOrder packet.
const (
	orderOut  = "out"  // stop the consumer: it is out of its group
	orderPoll = "poll" // poll again
	orderName = "name" // be called as the rest says
)

// order is what presenters have decided about participants. It goes by their browser, so it holds for all
// its tabs, and when they are loaded again.
type order struct {
	r       *Room
	by      string // who writes the lines at hand, as a phrase
	seats   int    // that a participant's browser may have
	speaks  string // the group.protocol of tabs; empty: each tab's own
	muted   string // why nobody's records are taken, as a phrase; empty: they are
	rulings []ruling
}

// ruling is what was decided about one person.
type ruling struct {
	browser string
	name    string // as it is called from now on; empty: as it likes
	muted   string // why its records are not taken, as a phrase; empty: they are
}

// about gives what was decided about somebody; nil: nothing.
func (o *order) about(browser string) *ruling {
	for i := range o.rulings {
		if o.rulings[i].browser == browser && browser != "" {
			return &o.rulings[i]
		}
	}
	return nil
}

// decide is about for a new decision.
func (o *order) decide(browser string) *ruling {
	if r := o.about(browser); r != nil {
		return r
	}
	if len(o.rulings) == rulingsMost {
		o.rulings = append(o.rulings[:0], o.rulings[1:]...)
	}
	o.rulings = append(o.rulings, ruling{browser: browser})
	return &o.rulings[len(o.rulings)-1]
}

// whyMuted is why a visitor's records are not taken, as a phrase that says who may undo it; empty: they are.
func (o *order) whyMuted(who *Visitor) string {
	if who.Standing != Participant {
		return ""
	}
	if r := o.about(who.Browser); r != nil && r.muted != "" {
		return r.muted
	}
	return o.muted
}

// author is who gives an order, as a phrase that may begin a sentence.
func (o *order) author() string {
	if o.by == "" || o.by == sim.Say("a presenter") {
		return sim.Say("The presenter")
	}
	return o.by
}

// find gives the tab that is called so. Its name is shown as others see it, which may be shorter.
func (o *order) find(name string) (s *session, wrong string) {
	for _, s := range o.r.sessions {
		if s.tab != nil && (s.name == name || sim.Name(s.name) == name || sim.Short(sim.Name(s.name)) == name) {
			return s, ""
		}
	}
	return nil, sim.Say("nobody called {0} has a seat here", sim.Quote(name))
}

// Remove is script.Seats.
func (o *order) Remove(name string) string {
	s, wrong := o.find(name)
	if s != nil {
		o.r.takeOut(s, sim.Say("{0} took you out of the group. Press Start again to come back.", o.author()))
	}
	return wrong
}

// takeOut ends what a tab is in its groups, and tells its page why.
func (r *Room) takeOut(s *session, why string) {
	r.unfreeze(s.tab)
	r.tell(s, orderOut, "", why)
	r.leave(s, "a presenter took it out", true)
}

// Rename is script.Seats. Kafka's members keep the client id with which they came, so the tab's joins anew.
func (o *order) Rename(name, to string) string {
	s, wrong := o.find(name)
	if s == nil {
		return wrong
	}
	if o.r.config.Name != nil {
		to = o.r.config.Name(to)
	}
	if to == "" {
		return sim.Say("a name has letters: up to four words of them")
	}
	if to == s.name {
		return ""
	}
	s.name = o.r.freeName(to, s)
	if s.who.Standing == Participant {
		o.decide(s.who.Browser).name, s.who.Name = to, s.name
	}
	o.r.tell(s, orderName, s.name, sim.Say("{0} calls you {1} now.", o.author(), s.name))
	o.r.leave(s, "it has another name now", true)
	return ""
}

// Mute is script.Seats.
func (o *order) Mute(name string, muted bool) string {
	why := ""
	if muted {
		why = sim.Say("{0} does not let you send records now. Any presenter can allow it again", o.author())
	}
	if name == "" {
		o.muted = why
		if !muted {
			for i := range o.rulings {
				o.rulings[i].muted = ""
			}
		}
		return ""
	}
	s, wrong := o.find(name)
	switch {
	case s == nil:
		return wrong
	case s.who.Standing != Participant:
		return sim.Say("{0} is no participant's: who may do everything cannot be muted", s.name)
	}
	o.decide(s.who.Browser).muted = why
	said := sim.Say("{0}.", why)
	if !muted {
		said = sim.Say("{0} lets you send records again.", o.author())
	}
	o.r.tell(s, "", "", said)
	return ""
}

// Poll is script.Seats.
func (o *order) Poll(name string) string {
	s, wrong := o.find(name)
	if s != nil {
		o.r.tell(s, orderPoll, "", sim.Say("{0} lets you poll again.", o.author()))
	}
	return wrong
}

// Limit is script.Seats.
func (o *order) Limit(seats int) { o.seats = seats }

var _ script.Seats = (*order)(nil)

// tell gives a tab an order, and its person a sentence.
func (r *Room) tell(s *session, order, rest, sentence string) {
	s.out.bytes = append(append(s.out.bytes, FromOrder), order+" "+rest+"\n"+sentence...)
	r.queued(s)
	r.changed = true
}

// crowded tells whether a tab would be one too many of its browser in groups, and says so to its page.
func (r *Room) crowded(s *session, cmd protocol.Command) bool {
	if s.who.Standing != Participant || len(s.tab.members) > 0 {
		return false
	}
	switch cmd.(type) {
	case *protocol.JoinGroup, *protocol.ConsumerGroupHeartbeat, *protocol.ShareGroupHeartbeat:
	default:
		return false
	}
	seats := 0
	for i, o := range r.sessions { // a tab that has come back may have two for a while
		if o.tab != nil && o.tab != s.tab && o.who.Browser == s.who.Browser && len(o.tab.members) > 0 && !lists.Any(i, func(j int) bool { return r.sessions[j].tab == o.tab }) {
			seats++
		}
	}
	if seats < r.order.seats {
		return false
	}
	r.tell(s, orderOut, "", sim.Say("This browser has {0} here already. Close one and press Start again, or ask a presenter to allow more.", sim.Count(int64(seats), "seat")))
	return true
}
