package stage

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/explain/frame"
)

// card is a window with a name and a few lines of text: a producer, a consumer, a group or a broker.
type card struct {
	id, list, about string
	name, aside     string // aside stands beside the name if it fits
	lines           []string
	color           uint8
	stopped         bool
	faulty          bool // the first line names a fault
	countdown       frame.Countdown
}

// Sizes of a card, in CSS pixels.
const (
	cardLine    = 17
	twoLineCard = 38 // the least height with a line below the name
	touchSize   = 44 // the least size of a control on a phone
	pointerSize = 24 // the least size of any control
)

// drawCard draws a card with as many of its lines as fit, and lets it open its details.
func (l *layout) drawCard(c *card, at Rect) {
	look, size, pad := frame.LookWindow, int32(17), int32(10)
	if c.stopped {
		look = frame.LookStopped
	} else if c.list == "brokers" {
		look = frame.LookBroker
	}
	if at.W < 100 || at.H < twoLineCard+8 || TextWidth(c.name, size) > at.W {
		size, pad = 15, 6
	}
	if at.H < 22 || c.list == "brokers" {
		size = smallFont
	}
	l.Add(c.id, frame.FormBox, look, at).Color = c.color
	if c.countdown.Total > 0 && at.W >= 100 {
		c.lines[0] = texts.Say("{0}, {1}", c.lines[0], texts.Span(max(1000, int64(c.countdown.Left))))
	}
	lines, aside, width := c.lines, c.aside, at.W-2*pad
	if lines = lines[:min(len(lines), int(max(0, at.H-twoLineCard+cardLine)/cardLine))]; len(lines) == 0 && len(c.lines) > 0 {
		aside = c.lines[0]
	}
	y := at.middle() - int32(len(lines))*cardLine/2
	if len(lines) > 0 { // the last line keeps its distance from the border
		y = min(y, at.bottom()-int32(len(lines))*cardLine-11)
	}
	if name := TextWidth(c.name, size); aside != "" && width-name >= min(60, TextWidth(aside, smallFont)*8/10) {
		l.small(c.id+" aside", frame.FormRight, lineLook(c.faulty && len(lines) == 0), at.right()-pad, y+1, width-name, aside)
		width = name
	}
	title := l.Text(c.id+" name", frame.FormText, frame.LookName, at.X+pad, y, width, c.name)
	title.Color, title.Size = c.color, size
	for i, line := range lines {
		l.small(c.id+" "+number(i), frame.FormText, lineLook(c.faulty && i == 0), at.X+pad, y+int32(i+1)*cardLine+1, at.W-pad-3, line)
	}
	if d := c.countdown; d.Total > 0 {
		l.Add(c.id+" countdown", frame.FormBox, frame.LookCountdown, Rect{at.X + 5, at.bottom() - 5, int32(int64(at.W-10) * int64(max(0, d.Left)) / int64(d.Total)), 3})
	}
	label := c.name
	for _, line := range c.lines {
		label = texts.Say("{0}, {1}", label, line)
	}
	if c.about != "" {
		l.inspect(c.id, c.list, c.about, label, at)
	}
}

func lineLook(faulty bool) frame.Look {
	if faulty {
		return frame.LookAlert
	}
	return frame.LookFaint
}

// drawCards draws cards side by side, each at most widest wide, and returns their places. They end at the right edge
// of the area if fromRight is set. If cards do not fit, the last place counts them, and opens the first of them.
func (l *layout) drawCards(cards []card, area Rect, least, widest int32, fromRight bool) (places []Rect) {
	const gap = 6
	n := min(int32(len(cards)), max(1, (area.W+gap)/(least+gap)))
	if n == 0 {
		return nil
	}
	width := min(widest, (area.W+gap)/n-gap)
	if fromRight {
		area.X = area.right() - n*(width+gap) + gap
	}
	for i := range n {
		at, c := Rect{area.X + i*(width+gap), area.Y, width, area.H}, cards[i]
		if i == n-1 && len(cards) > int(n) && n > 1 {
			c = moreCard(cards[i:])
		}
		l.drawCard(&c, at)
		places = append(places, at)
	}
	return places
}

// moreCard returns the card that stands for cards without a place. It opens the details of a member's group, which
// list all members.
func moreCard(hidden []card) card {
	c := card{id: "more " + hidden[0].list, list: hidden[0].list, about: hidden[0].about, name: texts.Say("{0} more", number(len(hidden)))}
	if words := strings.Split(c.about, "\t"); words[0] == "member" {
		c.about = about("group", words[1])
	}
	return c
}

// faultyFirst moves the cards with a fault to the front, if not all cards have a place.
func faultyFirst(cards []card, places int32) []card {
	if len(cards) <= int(places) {
		return cards
	}
	well := lists.RemoveFunc(slices.Clone(cards), func(c card) bool { return c.faulty || c.stopped })
	return append(lists.RemoveFunc(cards, func(c card) bool { return !c.faulty && !c.stopped }), well...)
}

// producerCard returns the window of a producer, which says what the producer waits for.
func producerCard(p *frame.Producer, hasCopies bool) card {
	c := card{id: "producer " + p.Name, list: "topics", about: about("producer", p.Name), name: p.Name, aside: "acks=" + number(p.Acks),
		stopped: p.State != frame.MemberActive, faulty: p.Problem != ""}
	if p.Acks < 0 {
		c.aside = "acks=all"
	}
	status := texts.Say("producer")
	switch {
	case p.Problem != "":
		status = p.Problem
	case c.stopped:
		status = texts.Say("frozen")
	case p.InFlight > 0 && p.Acks < 0 && hasCopies:
		status = texts.Say("waits for copies")
	case p.InFlight > 0 && p.Acks > 0 && hasCopies:
		status = texts.Say("waits for leader")
	case p.InFlight > 0 && p.Acks != 0:
		status = texts.Say("waits for a reply")
	case p.Queued > 1:
		status = texts.Say("{0} to send", number(p.Queued))
	case p.Txn == "IN_TRANSACTION":
		status = texts.Say("in a transaction")
	case p.Paused:
		status = texts.Say("paused")
	}
	c.lines = []string{status}
	return c
}

// producerCards returns the windows of the producers for which writes reports true.
func (l *layout) producerCards(writes func(topic string) bool) (cards []card) {
	for i := range l.Frame.Producers {
		if p := &l.Frame.Producers[i]; writes(p.Topic) {
			cards = append(cards, producerCard(p, hasFollowers(l.Frame)))
		}
	}
	return cards
}

// placeOf returns the place of the card with a name. A card without a place is in the last one.
func placeOf(name string, cards []card, places []Rect) (at Rect, ok bool) {
	if i := slices.IndexFunc(cards, func(c card) bool { return c.name == name }); i >= 0 && len(places) > 0 {
		return places[min(i, len(places)-1)], true
	}
	return at, false
}

// memberCard returns the window of a member. Its first line says why the member does not read, if it does not.
func memberCard(g *frame.Group, m *frame.Member) card {
	c := card{id: "member " + g.Name + " " + m.Name + " " + m.ID, list: "group " + g.Name, about: aboutMember(g, m), name: m.Name, color: m.Color, countdown: m.Awaited}
	switch {
	case m.State == frame.MemberFrozen:
		c.stopped, c.countdown, c.lines = true, m.Session, []string{texts.Say("frozen")}
	case m.State == frame.MemberCrashed && m.Kind == frame.MemberSim:
		c.stopped, c.countdown, c.lines = true, m.Session, []string{texts.Say("crashed")}
	case m.State == frame.MemberCrashed:
		c.stopped, c.countdown, c.lines = true, m.Session, []string{texts.Say("silent")}
	case m.Problem != "":
		c.faulty, c.lines = true, []string{m.Problem}
	case m.Awaited.Total > 0:
		c.lines = []string{texts.Say("late")}
	case len(m.Chips) == 0 && len(m.Awaiting) > 0:
		c.lines = []string{texts.Say("waits for partition {0}", number(m.Awaiting[0].Partition))}
	case len(m.Chips) == 0:
		c.stopped, c.lines = m.State == frame.MemberGone, []string{m.Status}
	case m.State == frame.MemberJoining:
		c.lines = []string{texts.Say("waits")}
	}
	return c
}

func lagText(lag int64) string { return texts.Say("lag {0}", number(lag)) }

// brokerState says what is wrong with a broker, or returns "". The result stopped is true if it answers nobody.
func brokerState(b *frame.Broker) (state string, stopped bool) {
	switch {
	case b.DiskFull:
		return texts.Say("disk full"), !b.Up
	case !b.Up:
		return texts.Say("down"), true
	case b.State == cluster.BrokerSuspended:
		return texts.Say("no answer"), true
	case b.Cut:
		return texts.Say("cut off"), false
	case b.SlowMs > 0:
		return texts.Say("slow"), false
	}
	return "", false
}

// brokerCards returns a small card for each broker. It returns none for a single broker that works.
func (l *layout) brokerCards() (cards []card) {
	for i := range l.Frame.Brokers {
		b := &l.Frame.Brokers[i]
		c := card{id: "broker " + number(b.ID), list: "brokers", about: about("broker", number(b.ID)), name: texts.Say("Broker {0}", number(b.ID))}
		state, stopped := brokerState(b)
		if state != "" {
			c.lines, c.faulty, c.stopped = []string{state}, true, stopped
		}
		if state != "" || len(l.Frame.Brokers) > 1 {
			cards = append(cards, c)
		}
	}
	return cards
}
