package stage

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/picture"
)

// The Brokers view: a broker is a column, and a partition is a row. Producers stand at the left and consumers at the
// right, or above and below on a narrow stage.

// brokers holds the state of the Brokers view while it is laid out.
type brokers struct {
	*layout
	shown     []*frame.Broker // the brokers that have a column
	table     Rect            // the columns, with their headings
	column    int32           // the distance from one column to the next
	head      int32           // the height of the headings
	pitch     int32           // the distance from one row to the next
	labels    int32           // the width of the partitions' names
	sideways  bool            // the programs stand beside the table
	foot      int32           // the height of the sentence below the picture
	producers []card
	consumers []card
	rows      []*row    // of each log, with the colours of one group
	places    [2][]Rect // of the producers and of the consumers
}

// Sizes of the Brokers view, in CSS pixels.
const (
	programWidth, programWires = 140, 26
	minColumn, maxColumn       = 32, 520
	programGap                 = 12 // for the wires of programs above and below the brokers
	brokerGap                  = 8
	// The least distances of rows that show the role of a replica, and also a sentence about it.
	rolePitch, notePitch = 58, 92
	maxReplicaPitch      = 190
	minReplicaPitch      = 32
)

func (l *layout) layoutBrokers() {
	f, v := l.Frame, brokers{layout: l}
	l.View = SceneBrokers
	if len(f.Brokers) == 0 {
		return
	}
	v.addPrograms()
	if l.Height < 120 && l.Narrow() { // the brokers come first
		v.producers, v.consumers = nil, nil
	}
	legend := Rect{W: l.Width}
	if l.Height >= twoPartsFrom && !f.Picture.Hidden.Has(picture.Legend) && !l.isBare() {
		legend.H = l.legendHeight()
	}
	l.Height -= legend.H
	v.place()
	for i, b := range v.shown {
		v.drawBroker(b, Rect{v.table.X + int32(i)*v.column, v.table.Y, v.column - v.gap(), v.table.H})
	}
	if v.drawPrograms(); v.pitch < minReplicaPitch {
		v.drawTiles()
	} else {
		for i := range f.Logs {
			v.drawPartition(i)
		}
		l.drawFlights(false, v.wayOf)
	}
	v.drawLesson()
	legend.Y, l.Height, l.Liked = min(l.Height, v.bottom()+v.foot+8), l.Height+legend.H, min(maxLiked, l.Liked+2*legendLine)
	v.describe(legend)
}

// addPrograms makes the cards of the producers and the consumers, and takes the colours of the Topic view.
func (v *brokers) addPrograms() {
	f, t := v.Frame, topicView{layout: v.layout}
	t.addScenes()
	t.addPartitions()
	for i := range t.partitions {
		v.rows = append(v.rows, t.partitions[i].row)
	}
	for i := range f.Producers {
		v.producers = append(v.producers, v.waitingProducerCard(&f.Producers[i]))
	}
	if len(f.Producers) == 0 && v.space.IsBare && v.space.hasProducer { // the producer of a figure's "send" lines
		c := card{id: "producer by hand", name: texts.Say("producer"), status: []string{"acks=all"}}
		for i := range f.Choices {
			c = c.refused(f.Choices[i].Refusal)
		}
		v.producers = append(v.producers, c)
	}
	for _, s := range t.scenes {
		for i := range s.windows {
			w := &s.windows[i]
			if w.member == nil || w.member.State == frame.MemberGone && !w.faulty {
				continue
			}
			c := v.windowCard(s, w)
			if c.list, c.kind = "consumers", s.group.Name; w.reads() && !w.faulty {
				c.status = []string{texts.Say("{0}, {1}", texts.Say("consumer"), lagText(w.member.Lag)), lagText(w.member.Lag)}
			}
			v.consumers = append(v.consumers, c)
		}
	}
}

// waitingProducerCard returns the card of a producer, which says what it waits for.
func (v *brokers) waitingProducerCard(p *frame.Producer) card {
	c, hasCopies := producerCard(p), hasFollowers(v.Frame)
	if c.kind = "acks=" + number(p.Acks); p.Acks < 0 {
		c.kind = "acks=all"
	}
	switch {
	case c.faulty || c.stopped || p.Paused:
	case p.InFlight > 0 && p.Acks < 0 && hasCopies:
		c.status = []string{texts.Say("waits for copies"), texts.Say("waits")}
	case p.InFlight > 0 && p.Acks > 0 && hasCopies:
		c.status = []string{texts.Say("waits for leader"), texts.Say("waits")}
	case p.InFlight > 0 && p.Acks != 0:
		c.status = []string{texts.Say("waits for a reply"), texts.Say("waits")}
	case p.Queued <= 2 && p.Txn != "IN_TRANSACTION":
		c.status = []string{texts.Say("producer")}
		if p.Rate == 0 && p.Sent > 0 && p.Acks != 0 {
			c.status = []string{texts.Say("{0} acknowledged", number(p.Sent)), texts.Say("producer")}
		}
	}
	return c
}

// bottom returns the lower edge of the table and of the programs.
func (v *brokers) bottom() int32 {
	if v.sideways || len(v.consumers) == 0 {
		return v.table.bottom()
	}
	return v.table.bottom() + programGap + v.programHeight()
}

func (v *brokers) gap() int32 { return min(brokerGap, v.column/10) }

// place divides the stage between the table and the programs.
func (v *brokers) place() {
	f := v.Frame
	rows, n := int32(max(1, len(f.Logs))), int32(len(f.Brokers))
	v.labels = 22
	if len(f.Logs) > 0 && f.Logs[0].Topic != f.Logs[len(f.Logs)-1].Topic {
		v.labels = min(96, v.Width/6)
	} else if !v.Narrow() {
		v.labels = 66
	}
	sides := [2]int32{int32(min(1, len(v.producers))), int32(min(1, len(v.consumers)))}
	strips := (sides[0] + sides[1]) * (v.programHeight() + programGap)
	if hasFollowers(f) && v.Height >= twoPartsFrom+60 && !v.Captioned && !v.space.IsBare {
		v.foot = 2*cardLine + 6
	}
	v.table = Rect{v.labels, 1, v.Width - v.labels, v.Height - 2 - v.foot}
	beside := (v.table.W - (sides[0]+sides[1])*(programWidth+programWires)) / n // the width of a column between the programs
	isTall := v.table.H-strips >= 50+rows*130
	if v.sideways = !v.Narrow() && beside >= 84 && (beside >= 220 || !isTall); v.sideways {
		v.table.X += sides[0] * (programWidth + programWires)
		v.table.W -= (sides[0] + sides[1]) * (programWidth + programWires)
		strips = 0
	} else {
		v.table.Y += sides[0] * (v.programHeight() + programGap)
		v.table.H -= strips
	}
	for i := range f.Brokers {
		v.shown = append(v.shown, &f.Brokers[i])
	}
	for i := len(v.shown) - 1; int32(len(v.shown)) > v.table.W/minColumn; i-- { // a narrow picture keeps the faulty brokers
		if state, _ := brokerState(v.shown[max(i, 0)]); state == "" || i < 0 {
			v.shown = lists.RemoveAt(v.shown, max(i, 0))
		}
	}
	v.column, v.head = min(v.table.W/int32(len(v.shown)), maxColumn), 46
	if v.table.W = v.column * int32(len(v.shown)); v.table.H-v.head-4 < rows*rolePitch && v.table.H < 240 {
		v.head = 26
	}
	if v.pitch = min((v.table.H-v.head-4)/rows, maxReplicaPitch); v.pitch >= minReplicaPitch {
		v.table.H = min(v.table.H, max(v.head+rows*v.pitch+8, 150))
	}
	v.Liked = min(maxLiked, 46+rows*notePitch+strips+sizeStep+6)
}

func (v *brokers) programHeight() int32 {
	if v.Height < twoPartsFrom || v.Height < 400 && v.Height < int32(len(v.Frame.Logs))*rolePitch+2*touchSize+70 {
		return 22
	}
	return touchSize
}

// drawBroker draws the column of a broker, with its name, its state and the button that crashes or starts it.
func (v *brokers) drawBroker(b *frame.Broker, at Rect) {
	id, look := "broker "+number(b.ID), frame.LookBroker
	state, stopped := brokerState(b)
	if stopped {
		look = frame.LookStopped
	}
	v.Add(id, frame.FormBox, look, at)
	name, head := texts.Say("Broker {0}", number(b.ID)), Rect{at.X, at.Y, at.W, v.head}
	label, ink := name, frame.LookAlert
	if state == "" && b.Controller {
		state, ink = texts.Say("controller"), frame.LookFaint
	} else if state == "" && b.Rack != "" {
		state, ink = texts.Say("rack {0}", b.Rack), frame.LookFaint
	}
	if state != "" {
		label = texts.Say("{0}, {1}", name, state)
	}
	v.Summary = join(v.Summary, texts.Say("{0}: {1}.", label, v.rolesOf(b)))
	a, icon := run(texts.Say("Crash broker {0}", number(b.ID)), "", "broker crash", number(b.ID)), texts.Say("Crash")
	if !b.Up {
		a, icon = run(texts.Say("Start broker {0}", number(b.ID)), "", "broker start", number(b.ID)), texts.Say("Start")
	}
	const powerWidth = 66
	hasButton := at.W >= 190 && v.head > touchSize && !b.DiskFull
	if hasButton {
		head.W -= powerWidth + 10
	}
	v.inspect(id, "brokers", about("broker", number(b.ID)), label, head)
	if hasButton {
		v.control("power "+id, icon, a.Label, Rect{head.right() + 2, at.Y + 8, powerWidth, 30}, a)
		v.Controls[len(v.Controls)-1].List = "brokers"
	}
	x, size := at.X+min(12, at.W/12), int32(18)
	if head.right()-x < TextWidth(name, size) {
		name, size = number(b.ID), max(SmallFont, min(17, at.W/3+3))
	}
	y, width := at.Y+15, NeededWidth(frame.LookStrong, name, size)
	v.Text(id+" name", frame.FormText, frame.LookStrong, x, y, head.right()-x, name).Size = size
	if state != "" && v.head > touchSize && at.W >= 44 {
		v.say(id+" state", frame.FormText, ink, Rect{x, y + 19, head.right() - x - 2, 0}, SmallFont, state)
	} else if state != "" && head.right()-x-width > 40 {
		v.say(id+" state", frame.FormText, ink, Rect{x + width + 4, y + 1, head.right() - x - width - 6, 0}, SmallFont, state)
	}
}

// rolesOf says of how many partitions a broker is the leader and a follower.
func (v *brokers) rolesOf(b *frame.Broker) string {
	leads, follows := 0, 0
	for i := range v.Frame.Logs {
		if log := &v.Frame.Logs[i]; log.Leader == b.ID {
			leads++
		} else if lists.Has(log.Replicas, func(r frame.Replica) bool { return r.Broker == b.ID }) {
			follows++
		}
	}
	return texts.Say("leads {0}, follows {1}", number(leads), number(follows))
}

// drawPrograms draws the producers and the consumers.
func (v *brokers) drawPrograms() {
	for side, cards := range [...]*[]card{&v.producers, &v.consumers} {
		if !v.sideways {
			area := Rect{1, 1 + int32(side)*(v.table.bottom()+programGap), v.Width - 2, v.programHeight()}
			*cards = faultyFirst(*cards, area.W/82)
			widest := int32(180)
			if v.space.IsBare {
				widest = 230 // for the name of an error
			}
			v.places[side] = v.drawCards(*cards, area, 76, widest)
			continue
		}
		*cards = faultyFirst(*cards, v.table.H/30)
		n := min(int32(len(*cards)), v.table.H/30)
		pitch := min(v.table.H/max(1, n), 96)
		height := min(pitch-4, mediumWindow)
		for i := range n {
			at, c := Rect{1, v.table.middle() + (2*i-n+1)*pitch/2 - height/2, programWidth, height}, (*cards)[i]
			if side == 1 {
				at.X = min(v.table.right()+programWires, v.Width-programWidth-1)
			}
			if i == n-1 && len(*cards) > int(n) {
				c = moreCard(&c, len(*cards)-int(i))
			}
			v.drawCard(&c, at)
			v.places[side] = append(v.places[side], at)
		}
	}
}

// replicaAt returns the place of a partition's replica on a broker.
func (v *brokers) replicaAt(log int, broker int32) (at Rect, ok bool) {
	i := slices.IndexFunc(v.shown, func(b *frame.Broker) bool { return b.ID == broker })
	pad, height := min(6, v.column/24), min(max(v.pitch-14, 48), max(84, min(v.pitch-20, 134)))
	if v.pitch < rolePitch {
		height = min(v.pitch-6, 38)
	}
	return Rect{v.table.X + int32(i)*v.column + pad, v.table.Y + v.head + int32(log)*v.pitch + (v.pitch-height)/2, v.column - v.gap() - 2*pad, height}, i >= 0
}

// laneGap returns the distance between a replica and the wires that pass above and below it.
func (v *brokers) laneGap(at Rect) int32 { return min(8, (v.pitch-at.H)/3) }

// produceWay returns the path from a producer to a replica.
func (v *brokers) produceWay(producer string, at Rect) path {
	end := point{at.X + min(24, at.W/2), at.Y}
	from, ok := placeOf(producer, v.producers, v.places[0])
	switch y := at.Y - v.laneGap(at); {
	case !ok:
		return path{{to: point{v.table.X, y}}, {to: point{end.x, y}}, {to: end}}
	case v.sideways:
		return path{{to: point{from.right(), from.middle()}}, {point{from.right() + programWires, y}, true}, {to: point{end.x, y}}, {to: end}}
	}
	x, bus := at.X-v.gap()/2-min(6, v.column/24), from.bottom()+programGap/2 // the way down runs between two brokers
	return path{{to: point{from.X + from.W/2, from.bottom()}}, {to: point{from.X + from.W/2, bus}}, {to: point{x, bus}}, {to: point{x, at.middle()}}, {to: point{at.X, at.middle()}}}
}

// fetchWay returns the path from a replica to a member, or nil.
func (v *brokers) fetchWay(at Rect, m *frame.Member) path {
	start := point{at.right() - min(24, at.W/2), at.bottom()}
	to, ok := placeOf(m.Name, v.consumers, v.places[1])
	switch y := at.bottom() + v.laneGap(at); {
	case !ok:
		return nil
	case v.sideways:
		return path{{to: start}, {to: point{start.x, y}}, {to: point{to.X - programWires, y}}, {point{to.X, to.middle()}, true}}
	}
	x, y, bus := at.right()+min(6, v.column/24)+v.gap()/2-1, at.bottom()-8, to.Y-programGap/2
	return path{{to: point{at.right(), y}}, {to: point{x, y}}, {to: point{x, bus}}, {to: point{to.X + to.W/2, bus}}, {to: point{to.X + to.W/2, to.Y}}}
}

// wayOf returns the path of a flight. A copy passes above the other replicas.
func (v *brokers) wayOf(f *frame.Flight) path {
	at, ok := v.replicaAt(int(f.Log), f.Broker)
	switch _, who := v.nameOfFlight(f); {
	case !ok:
		return nil
	case f.Kind == frame.FlightFetch:
		return v.fetchWay(at, &v.Frame.Groups[f.Group].Members[f.Member])
	case f.Kind != frame.FlightReplica:
		return v.produceWay(who, at)
	}
	to, ok := v.replicaAt(int(f.Log), f.To)
	if !ok {
		return nil
	}
	from, x, y := at.right()-min(24, at.W/2), to.right()-min(24, at.W/2), at.Y-v.laneGap(at)
	return path{{to: point{from, at.middle()}}, {to: point{from, y}}, {to: point{x, y}}, {to: point{x, to.middle()}}}
}

// describe draws the legend, and sets the headline of a quiet cluster.
func (v *brokers) describe(legend Rect) {
	f := v.Frame
	caption, marks := []string{texts.Say("P0 is a copy of partition 0. A red copy is not in sync.")}, []mark{newMark(frame.LookLeader, texts.Say("partition leader"))}
	if v.pitch >= minReplicaPitch {
		caption, marks = []string{texts.Say("A box is a record.")}, append(v.usedMarks(), v.recordMarks()...)
		if hasFollowers(f) {
			marks = append(marks, newMark(frame.LookWatermark, texts.Say("high watermark")), newMark(frame.LookUnreadable, texts.Say("not readable yet")))
		}
		if len(v.producers) > 0 {
			marks = append(marks, newMark(frame.LookReply, texts.Say("reply (✕: error)")))
		}
	}
	if len(f.Logs) > 0 && f.Logs[0].Topic == f.Logs[len(f.Logs)-1].Topic {
		caption = append([]string{texts.Say("Topic {0}. {1}", f.Topics[f.Logs[0].Topic].Name, caption[0])}, caption...)
	}
	if hidden := len(f.Brokers) - len(v.shown); hidden > 0 {
		caption = []string{texts.Say("{0} of {1} brokers.", number(len(v.shown)), number(len(f.Brokers)))}
	}
	if legend.H > 0 {
		v.drawLegend(legend, caption, marks)
	}
	switch h := &f.Headline; {
	case h.Text != "" || len(f.Logs) == 0:
	case hasFollowers(f):
		h.Text = texts.Say("Each partition has one leader. Its followers, on other brokers, copy its records.")
		h.Cause = texts.Say("A broker is one server of the cluster. Producers and consumers talk to the leader. If its broker dies, a follower that is in sync takes over.")
	default:
		h.Text = texts.Say("Each partition has only one copy, on one broker.")
		h.Cause = texts.Say("A broker is one server of the cluster. While it is down, nobody can write or read its partitions.")
	}
}
