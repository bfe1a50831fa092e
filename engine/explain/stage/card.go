package stage

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/explain/frame"
)

// card is the window of a program: a title bar with its name, and its state below. A low card has only the bar.
type card struct {
	id, list, about string
	name, kind      string   // kind stands beside the name if it fits
	status, detail  []string // wordings of the first and the second line, the longest first
	color           uint8
	stopped         bool
	faulty          bool   // the status names a fault
	sign            string // stands behind the name
	countdown       frame.Countdown
	closing         *frame.Action  // the action of the button ×; nil: none
	menu            []frame.Action // the entries of the button •••
	actions         []frame.Action // what a click on the card does, instead of opening its details
}

// Sizes of cards, in CSS pixels.
const (
	barHeight, mediumWindow, tallWindow = 26, 54, 72
	windowGap                           = 6
	chipPitch                           = barHeight + 4
	cardLine                            = 17
	buttonWidth                         = 27 // in a title bar
	touchSize                           = 44 // the least size of a control on a phone
	pointerSize                         = 24 // the least size of any control
)

// drawCard draws a card with as much text as fits, and adds its controls.
func (l *layout) drawCard(c *card, at Rect) {
	bar, hasBody := at, at.H >= touchSize && c.status != nil
	if hasBody {
		bar.H = min(barHeight+2, at.H/2)
	}
	switch {
	case c.stopped:
		l.Add("window "+c.id, frame.FormBox, frame.LookStopped, at)
	case hasBody:
		l.Add("window "+c.id, frame.FormBox, frame.LookWindow, at).Color = c.color
		l.Add("bar "+c.id, frame.FormBox, frame.LookTitleBar, Rect{bar.X + 1, bar.Y + 1, bar.W - 2, bar.H - 1}).Color = c.color
	default:
		l.Add("window "+c.id, frame.FormBox, frame.LookBar, at).Color = c.color
	}
	title := l.addCardControls(c, at, bar)
	if hasBody {
		l.drawCardTitle(c, title, c.kind)
		l.drawCardBody(c, Rect{at.X + 9, bar.bottom(), at.W - 14, at.H - bar.H - 2})
	} else {
		l.drawCardTitle(c, title, c.status...)
	}
	if d := c.countdown; d.Total > 0 {
		width := int64(at.W-16) * int64(max(0, d.Left)) / int64(d.Total)
		l.Add("countdown "+c.id, frame.FormBox, frame.LookCountdown, Rect{at.X + 8, at.bottom() - 4, int32(width), 3}).Color = c.color
	}
}

// drawCardTitle writes a card's name, and the first of some wordings that fits beside it.
func (l *layout) drawCardTitle(c *card, at Rect, asides ...string) {
	name, aside, size, pad := frame.LookOnColor, frame.LookOnColor, int32(16), int32(9)
	if c.stopped || c.color == 0 {
		name, aside = frame.LookName, frame.LookPlain
	}
	if c.faulty && (c.stopped || c.color == 0) {
		aside = frame.LookAlert
	}
	if TextWidth(c.name, size) > at.W-2*pad || at.H < barHeight-2 {
		size, pad = 14, 5
	}
	if TextWidth(c.name, size) > at.W-2*pad {
		size, pad = SmallFont, 3
	}
	free := at.W - 2*pad
	width := min(NeededWidth(name, c.name, size)+4, free)
	title := l.Text("name "+c.id, frame.FormText, name, at.X+pad, at.middle(), width, c.name)
	title.Color, title.Size = c.color, size
	if c.sign != "" && free-width >= 16 {
		l.small("sign "+c.id, frame.FormText, name, at.X+pad+width+2, at.middle(), 0, c.sign)
		width += 16
	}
	if l.say("kind "+c.id, frame.FormRight, aside, Rect{at.right() - pad, at.middle(), free - width - 4, 0}, SmallFont, asides...) == nil && c.sign == "" {
		l.Shapes[len(l.Shapes)-1].W = free
	}
}

// drawCardBody writes a card's status, and its detail if both have room.
func (l *layout) drawCardBody(c *card, at Rect) {
	look := frame.LookPlain
	if c.faulty || c.stopped {
		look = frame.LookAlert
	}
	if at.H < 2*cardLine || c.detail == nil || firstFitting(look, SmallFont, at.W, c.status...) == "" {
		l.say("status "+c.id, frame.FormText, look, Rect{at.X, at.middle(), at.W, at.H}, 14, c.status...)
		return
	}
	l.say("status "+c.id, frame.FormText, look, Rect{at.X, at.middle() - cardLine/2 - 1, at.W, 0}, 14, c.status...)
	l.say("detail "+c.id, frame.FormText, frame.LookFaint, Rect{at.X, at.middle() + cardLine/2, at.W, 0}, 14, c.detail...)
}

// addCardControls adds the buttons of a card, and returns the rest of its bar. A narrow card is itself the button of its menu.
func (l *layout) addCardControls(c *card, at, bar Rect) Rect {
	hasButtons := at.W >= 150 && len(c.menu) > 1 && !l.NoControls
	button := Rect{Y: bar.Y, W: buttonWidth, H: bar.H}
	if l.Narrow() && at.H >= touchSize {
		button.W, button.H = touchSize, at.H
	}
	switch {
	case c.actions != nil:
		l.control(c.id, "", c.actions[0].Label, at, c.actions...)
	case !hasButtons && len(c.menu) > 1:
		l.control("menu "+c.id, "", c.name, at, c.menu...)
		l.lastControlIs(c.list, c.about)
	case c.about != "":
		label, place := c.name, at
		if status := cmp.Or(c.status...); status != "" {
			label = texts.Say("{0}, {1}", label, status)
		}
		if hasButtons && button.H == at.H {
			place.W -= 2*button.W + 1
		} else if hasButtons {
			place.Y, place.H = bar.bottom(), at.H-bar.H
		}
		l.inspect("about "+c.id, c.list, c.about, label, place)
	}
	if !hasButtons {
		return bar
	}
	first := len(l.Controls)
	next := func() Rect {
		bar.W -= button.W
		button.X = bar.right() - 1
		return button
	}
	if c.closing != nil {
		l.control("close "+c.id, "×", c.closing.Label, next(), *c.closing)
	}
	l.control("menu "+c.id, "•••", c.name, next(), c.menu...)
	for i := first; i < len(l.Controls); i++ {
		l.Controls[i].OnColor, l.Controls[i].List = !c.stopped, c.list
	}
	bar.W += 3
	return bar
}

func lineLook(faulty bool) frame.Look {
	if faulty {
		return frame.LookAlert
	}
	return frame.LookFaint
}

// drawCards draws cards side by side, each at most widest wide, and returns their places. If cards do not fit, the last
// place counts them.
func (l *layout) drawCards(cards []card, area Rect, least, widest int32) (places []Rect) {
	n := min(int32(len(cards)), max(1, (area.W+windowGap)/(least+windowGap)))
	for i := range n {
		width := min(widest, (area.W+windowGap)/n-windowGap)
		at, c := Rect{area.X + i*(width+windowGap), area.Y, width, area.H}, cards[i]
		if i == n-1 && len(cards) > int(n) && n > 1 {
			c = moreCard(&cards[i], len(cards)-int(i))
		}
		l.drawCard(&c, at)
		places = append(places, at)
	}
	return places
}

// moreCard returns the card that stands for n cards without a place. It opens the details of the first of them. For a
// member, it opens those of the group, which list all members.
func moreCard(first *card, n int) card {
	c := card{id: "more " + first.id, list: first.list, about: first.about, name: "+" + number(n)}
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

// producerCard returns the window of a producer.
func producerCard(p *frame.Producer) card {
	c := card{id: "producer " + p.Name, list: "topics", about: about("producer", p.Name), name: p.Name, kind: texts.Say("producer"),
		stopped: p.State != frame.MemberActive, faulty: p.Problem != "" || p.Refusal != ""}
	switch {
	case p.Problem != "":
		c.status = []string{p.Problem, texts.Say("has a problem")}
	case c.stopped:
		c.status = []string{texts.Say("frozen")}
	case p.Refusal != "":
		c = c.refused(p.Refusal)
	case p.Queued > 2:
		c.status = []string{texts.Say("{0} to send", number(p.Queued))}
	case p.Txn == "IN_TRANSACTION":
		c.status = []string{texts.Say("in a transaction")}
	case p.Paused:
		c.status = []string{texts.Say("paused")}
	default:
		c.status = []string{texts.Say("{0} sent", number(p.Sent)), texts.Say("sends")}
	}
	return c
}

// refused returns a producer's card with the error that its records get, if there is one.
func (c card) refused(code string) card {
	if code != "" {
		c.faulty, c.status = true, []string{texts.Say("refused: {0}", code), code, texts.Say("is refused")}
	}
	return c
}

// placeOf returns the place of the card with a name. A card without a place is in the last one.
func placeOf(name string, cards []card, places []Rect) (at Rect, ok bool) {
	if i := slices.IndexFunc(cards, func(c card) bool { return c.name == name }); i >= 0 && len(places) > 0 {
		return places[min(i, len(places)-1)], true
	}
	return at, false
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
