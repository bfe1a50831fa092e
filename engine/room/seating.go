package room

import (
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim/rebalance"
)

// defaultSeatLimit is the default limit of seats (tabs that are consumers) for one participant's browser. Three are
// enough to see a group share its partitions. A presenter can change the limit.
const defaultSeatLimit = 3

// maxModerationEntries is the maximum number of browsers for which a room stores presenters' decisions (rulings). The
// oldest rulings are dropped first.
const maxModerationEntries = 1000

// Orders that a presenter can send to a tab. The order is the first word of a FromOrder packet.
const (
	orderOut  = "out"  // stop the consumer, which was removed from its group
	orderPoll = "poll" // resume polling
	orderName = "name" // use the name in the order's argument
)

// order holds the presenters' decisions about participants. Decisions are stored per browser, so they apply to all
// tabs of that browser and survive a reload.
type order struct {
	r                 *Room
	by                string // the author of the running script, as translatable text
	seats             int    // seat limit for one participant's browser
	muted             string // why all participants are muted, as translatable text; empty: not muted
	moderationEntries []moderationEntry

	groups       []groupProtocol
	topics       []string // the topics that seats read; never empty
	topicsChosen bool     // true if a presenter has chosen the topics
}

// moderationEntry holds the presenters' decisions about one browser.
type moderationEntry struct {
	browser string
	name    string // the name that a presenter assigned; empty: the user chooses
	muted   string // why the user cannot send records, as translatable text; empty: not muted
}

// findModerationEntry returns the ruling for a browser, or nil if it has none.
func (o *order) findModerationEntry(browser string) *moderationEntry {
	for i := range o.moderationEntries {
		if o.moderationEntries[i].browser == browser && browser != "" {
			return &o.moderationEntries[i]
		}
	}
	return nil
}

// ensureModerationEntry returns the ruling for a browser, and creates it if necessary.
func (o *order) ensureModerationEntry(browser string) *moderationEntry {
	if r := o.findModerationEntry(browser); r != nil {
		return r
	}
	if len(o.moderationEntries) == maxModerationEntries {
		o.moderationEntries = append(o.moderationEntries[:0], o.moderationEntries[1:]...)
	}
	o.moderationEntries = append(o.moderationEntries, moderationEntry{browser: browser})
	return &o.moderationEntries[len(o.moderationEntries)-1]
}

// whyMuted returns translatable text that says why a visitor cannot send records. The text adds that a presenter
// can unmute the visitor. whyMuted returns "" if the visitor is not muted.
func (o *order) whyMuted(who *Visitor) string {
	if who.Standing != Participant {
		return ""
	}
	if who.Muted != "" {
		return who.Muted
	}
	if r := o.findModerationEntry(who.Browser); r != nil && r.muted != "" {
		return r.muted
	}
	return o.muted
}

// author returns the name of the presenter who runs the current script. The name is translatable text and can
// begin a sentence.
func (o *order) author() string {
	if o.by == "" || o.by == texts.Say("a presenter") {
		return texts.Say("The presenter")
	}
	return o.by
}

// findTab returns the session of the tab with the given name, or an error message. It also accepts the displayed
// form of the name, which can be shortened.
func (o *order) findTab(name string) (s *session, wrong string) {
	for _, s := range o.r.sessions {
		if s.tab != nil && (s.name == name || texts.Name(s.name) == name || texts.Short(texts.Name(s.name)) == name) {
			return s, ""
		}
	}
	return nil, texts.Say("Nobody called {0} has a seat here.", texts.DoubleQuote(name))
}

// Remove implements script.Seats. It removes the named tab from its groups.
func (o *order) Remove(name string) string {
	s, wrong := o.findTab(name)
	if s != nil {
		o.r.removeFromGroups(s, texts.Say("{0} took you out of the group. Press Start again to come back.", o.author()))
		o.r.world.Ledger.RenameTab(s.name, hiddenName)
		if o.r.OnRemoved != nil {
			o.r.OnRemoved(s.tab.person)
		}
	}
	return wrong
}

// removeFromGroups stops a tab's consumer, removes its members from their groups, and shows the reason on its
// page.
func (r *Room) removeFromGroups(s *session, why string) {
	r.unfreeze(s.tab)
	r.sendOrder(s, orderOut, "", why)
	r.leave(s, "a presenter took it out", true)
}

// Rename implements script.Seats. A Kafka member cannot change its client id, so the tab leaves the group and
// joins again.
func (o *order) Rename(name, to string) string {
	s, wrong := o.findTab(name)
	if s == nil {
		return wrong
	}
	if o.r.config.Name != nil {
		to = o.r.config.Name(to)
	}
	if to == "" {
		return texts.Say("A name must have letters, and at most four words.")
	}
	if to == s.name {
		return ""
	}
	old := s.name
	o.r.setName(s, to)
	o.r.world.Ledger.RenameTab(old, s.name)
	if s.who.Standing == Participant {
		o.ensureModerationEntry(s.who.Browser).name, s.who.Name = to, s.name
	}
	o.r.sendOrder(s, orderName, s.name, texts.Say("{0} calls you {1} now.", o.author(), s.name))
	o.r.leave(s, "it has another name now", true)
	return ""
}

// Mute implements script.Seats. It forbids or allows a participant to send records. An empty name means all
// participants.
func (o *order) Mute(name string, muted bool) string {
	why := ""
	if muted {
		why = texts.Say("{0} does not let you send records now. Any presenter can allow it again", o.author())
	}
	if name == "" {
		o.muted = why
		if !muted {
			for i := range o.moderationEntries {
				o.moderationEntries[i].muted = ""
			}
		}
		return ""
	}
	s, wrong := o.findTab(name)
	switch {
	case s == nil:
		return wrong
	case s.who.Standing != Participant:
		return texts.Say("{0} is a presenter. Presenters cannot be muted.", s.name)
	}
	o.ensureModerationEntry(s.who.Browser).muted = why
	said := texts.Say("{0}.", why)
	if !muted {
		said = texts.Say("{0} lets you send records again.", o.author())
	}
	o.r.sendOrder(s, "", "", said)
	return ""
}

// Poll implements script.Seats. It orders the named tab to resume polling.
func (o *order) Poll(name string) string {
	s, wrong := o.findTab(name)
	if s != nil {
		o.r.sendOrder(s, orderPoll, "", texts.Say("{0} lets you poll again.", o.author()))
	}
	return wrong
}

// Limit implements script.Seats. It sets the maximum number of seats for one participant's browser.
func (o *order) Limit(seats int) { o.seats = seats }

// SeatLimit returns the number of consumers that one participant's browser can have, as set by "seat limit".
func (r *Room) SeatLimit() int { return r.order.seats }

var _ script.Seats = (*order)(nil)

// sendOrder queues a FromOrder packet for a tab. The parameter rest is the order's argument. The parameter
// sentence is shown to the user.
func (r *Room) sendOrder(s *session, order, rest, sentence string) {
	s.out.bytes = append(append(s.out.bytes, FromOrder), order+" "+rest+"\n"+sentence...)
	r.endPacket(s)
	r.changed = true
}

// refuseExtraSeat reports whether a join request would exceed the seat limit of a participant's browser. If so, it
// also orders the tab to stop and shows the reason on its page.
func (r *Room) refuseExtraSeat(s *session, cmd protocol.Command) bool {
	if s.who.Standing != Participant || len(s.tab.members) > 0 {
		return false
	}
	switch cmd.(type) {
	case *protocol.JoinGroup, *protocol.ConsumerGroupHeartbeat, *protocol.ShareGroupHeartbeat:
	default:
		return false
	}
	seats := 0
	// Count each tab once: a tab that has reconnected can have two sessions for a while.
	for _, o := range r.sessions {
		if o.tab != nil && o.tab != s.tab && o.who.Browser == s.who.Browser && len(o.tab.members) > 0 && o == o.tab.open[0] {
			seats++
		}
	}
	if seats < r.order.seats {
		return false
	}
	r.sendOrder(s, orderOut, "", texts.Say("This browser has {0} here already. Close one and press Start again, or ask a presenter to allow more.", texts.Count(int64(seats), "{0} seat", "{0} seats")))
	return true
}

// The orders that do to a tab's consumer what the "consumer" lines do to a simulated one.
const (
	orderCrash   = "crash"   // stop without leaving the group
	orderClose   = "close"   // commit and leave the group
	orderRestart = "restart" // close, if the consumer is running, and start a new consumer
	orderHang    = "hang"    // freeze as soon as a poll has returned records
	orderSet     = "set"     // apply the name=value setting in the order's argument
)

// Crash implements script.Seats. It orders the named tab to crash its consumer.
func (o *order) Crash(name string) string {
	s, wrong := o.findTab(name)
	if s != nil {
		o.r.unfreeze(s.tab)
		o.r.sendOrder(s, orderCrash, "", texts.Say("{0} crashed your consumer. Press Start again to come back.", o.author()))
	}
	return wrong
}

// Close implements script.Seats. It orders the named tab to close its consumer.
func (o *order) Close(name string) string { return o.sendUnlessFrozen(name, orderClose, "") }

// Restart implements script.Seats. It orders the named tab to replace its consumer.
func (o *order) Restart(name string) string { return o.sendUnlessFrozen(name, orderRestart, "") }

// FreezeAtNextRecords implements script.Seats.
func (o *order) FreezeAtNextRecords(name string) string {
	return o.sendUnlessFrozen(name, orderHang, "")
}

// Thaw implements script.Seats. It resumes the named tab's consumer if the tab itself has frozen it.
func (o *order) Thaw(name string) bool {
	s, _ := o.findTab(name)
	if s == nil || s.tab.state != rebalance.Frozen {
		return false
	}
	o.r.sendOrder(s, orderThaw, "", texts.Say("{0} lets your consumer go on.", o.author()))
	return true
}

// Set implements script.Seats. It orders the named tab to change a setting of its consumer.
func (o *order) Set(name, setting, value string) string {
	config := client.DefaultConsumerConfig()
	if err := setSeatConfig(&config, setting, value); err != nil {
		return texts.ErrorPhrase(err)
	}
	return o.sendUnlessFrozen(name, orderSet, setting+"="+value)
}

func (o *order) sendUnlessFrozen(name, order, rest string) string {
	s, wrong := o.findTab(name)
	switch {
	case s == nil:
		return wrong
	case s.tab.freeze.member != "":
		return texts.Say("{0} is frozen. Use member thaw first.", s.name)
	}
	o.r.sendOrder(s, order, rest, "")
	return ""
}
