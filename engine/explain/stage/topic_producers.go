package stage

import (
	"cmp"
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/picture"
)

// handShownMs is how long the arrow of a record stays that was sent by hand.
const handShownMs = 12_000

// maxArrows is the number of producers of one topic that have an arrow.
const maxArrows = 3

// sender is a producer of one topic.
type sender struct {
	card
	index  uint16        // see frame.Choice.Producer
	choice *frame.Choice // nil before its first record
}

// sendersOf returns the producers of a topic. The records that were sent by hand have a producer of their own.
func (t *topicView) sendersOf(topic *frame.Topic) (senders []sender) {
	f := t.Frame
	if !t.parts.Has(picture.Producers) {
		return nil
	}
	for i := range f.Producers {
		if p := &f.Producers[i]; p.Topic == topic.Name {
			senders = append(senders, sender{card: producerCard(p), index: uint16(i)})
			if t.plain {
				senders[len(senders)-1].card = card{id: "producer " + p.Name, name: p.Name, status: []string{texts.Say("takes orders")}}
			}
		}
	}
	for i := range f.Choices {
		c := &f.Choices[i]
		if &f.Topics[f.Logs[c.Log].Topic] != topic {
			continue
		}
		isOld := c.Producer == frame.ByHand && (c.AgeMs >= handShownMs || c.Of > 0 && c.Of < topic.Partitions)
		if c.Producer == frame.ByHand && (!isOld || len(senders) == 0) {
			senders = append(senders, sender{card: t.handCard().refused(c.Refusal), index: frame.ByHand})
		}
		if at := slices.IndexFunc(senders, func(s sender) bool { return s.index == c.Producer }); at >= 0 && !isOld {
			senders[at].choice = c
		}
	}
	return senders
}

func (t *topicView) handCard() card {
	if t.plain {
		return card{id: "producer by hand", name: texts.Say("you")}
	}
	if t.Captioned { // the reader has sent nothing
		return card{id: "producer by hand", name: texts.Say("producer")}
	}
	return card{id: "producer by hand", name: texts.Say("by hand"), status: []string{texts.Say("producer")}}
}

// drawProducers draws the heading of each topic, its producers, and their records on the way.
func (t *topicView) drawProducers() {
	t.ports = map[uint16]path{}
	t.eachTopic(func(topic *frame.Topic, partitions []partition) {
		head, senders := Rect{t.left, partitions[0].top - t.head, t.right - t.left, t.head}, t.sendersOf(topic)
		if t.readers != readersBeside {
			head.W = t.Width - head.X
		}
		first, touched := len(t.Controls), head
		if t.head == touchSize {
			head.Y, head.H = head.bottom()-headHeight, headHeight
		}
		switch column := (Rect{1, head.Y, producerWidth, partitions[len(partitions)-1].bottom - head.Y}); {
		case len(senders) == 0:
		case t.inColumn:
			t.drawProducerColumn(senders, column, (partitions[0].tray.Y+partitions[len(partitions)-1].tray.bottom())/2)
		default:
			head = t.drawProducerHeading(senders, head)
		}
		t.drawHeading(topic, head)
		for i := first; t.head == touchSize && i < len(t.Controls); i++ {
			t.Controls[i].Y, t.Controls[i].H = touched.Y, touched.H
		}
		for i := range senders[:min(len(senders), maxArrows)] {
			t.drawArrow(&senders[i])
		}
		if n := len(senders); n > maxArrows && senders[n-1].index == frame.ByHand {
			t.drawArrow(&senders[n-1])
		}
	})
	if !t.past {
		t.drawFlights(t.large, t.wayOf)
	}
}

// drawProducerColumn draws producers one below the other, around a middle. Each has its hash below it.
func (t *topicView) drawProducerColumn(senders []sender, area Rect, middle int32) {
	hash, height, n := int32(0), int32(mediumWindow), int32(len(senders))
	if t.parts.Has(picture.Hash) {
		hash = labelHeight + 2
	}
	if n*(height+hash+windowGap) > area.H {
		height = barHeight
	}
	if n*(height+hash+windowGap) > area.H {
		hash = 0
	}
	pitch := height + hash + windowGap
	n = min(n, max(1, area.H/pitch))
	steady := n // the card of the user's records does not move the others
	if n > 1 && senders[n-1].index == frame.ByHand {
		steady--
	}
	top := max(area.Y, min(middle-(steady*pitch-hash-windowGap)/2, area.bottom()-n*pitch+windowGap))
	for i := range senders {
		at := Rect{area.X, top + min(int32(i), n-1)*pitch, area.W, height}
		if senders[i].index == frame.ByHand {
			at.H = barHeight
		}
		t.ports[senders[i].index] = path{{to: point{at.right(), at.middle()}}}
		switch {
		case int32(i) == n-1 && len(senders) > int(n) && n > 1:
			more := moreCard(&senders[i].card, len(senders)-i)
			t.drawCard(&more, at)
		case int32(i) < n:
			t.drawCard(&senders[i].card, at)
			if hash > 0 {
				t.drawHash(&senders[i], Rect{0, at.bottom() + hash/2 + 2, producerWidth + producerGap/2, 0})
			}
		}
	}
}

// drawProducerHeading draws producers at the left end of a heading, and returns the rest of the heading.
func (t *topicView) drawProducerHeading(senders []sender, head Rect) Rect {
	cards := make([]card, len(senders))
	widest, height := int32(56), min(barHeight, head.H-4)
	if head.H == tallHead {
		widest, height = producerWidth, mediumWindow
	}
	for i := range senders {
		if cards[i] = senders[i].card; !cards[i].faulty && height < mediumWindow {
			cards[i].status = nil
		}
		if height < mediumWindow {
			widest = max(widest, TextWidth(cards[i].name, 16)+20+TextWidth(cmp.Or(cards[i].status...), SmallFont))
		}
	}
	places := t.drawCards(cards, Rect{1, head.Y + 1, head.right() * 3 / 5, height}, 56, widest)
	for i := range senders {
		at := places[min(i, len(places)-1)]
		x := at.X + 14
		t.ports[senders[i].index] = path{{to: point{x, at.bottom()}}, {to: point{x, at.bottom() + 2}}, {to: point{trunkWidth/2 - 1, at.bottom() + 2}}}
	}
	left := places[len(places)-1].right() + 10
	rest := Rect{left, head.bottom() - min(head.H, headHeight), head.right() - left, min(head.H, headHeight)}
	if s := &senders[len(senders)-1]; t.parts.Has(picture.Hash) && s.choice != nil {
		name := TextWidth(t.Frame.Topics[t.Frame.Logs[s.choice.Log].Topic].Name, 20)
		if hash := t.drawHash(s, Rect{rest.X + name, rest.middle(), rest.W - name - 8, 0}); hash != nil {
			hash.Form, hash.X = frame.FormRight, rest.right()
			rest.W -= NeededWidth(hash.Look, hash.Text, SmallFont) + 8
			rest.W = max(rest.W, name)
		}
	}
	return rest
}

// drawHash says how a producer has chosen the partition of its record. It returns nil if there was nothing to choose.
func (t *topicView) drawHash(s *sender, at Rect) *frame.Shape {
	c, id := s.choice, "hash "+s.id
	if c == nil || c.Of < 2 {
		return nil
	}
	if c.Key == "" {
		return t.say(id, frame.FormText, frame.LookFaint, at, SmallFont, texts.Say("no key, so no hash"))
	}
	key := shorten(c.Key, SmallFont, at.W-NeededWidth(frame.LookCode, t.hashText(c, ""), SmallFont))
	if len([]rune(key)) < min(3, len([]rune(c.Key))) {
		return nil
	}
	return t.say(id, frame.FormText, frame.LookCode, at, SmallFont, t.hashText(c, key))
}

func (t *topicView) hashText(c *frame.Choice, key string) string {
	return "hash(" + key + ") % " + number(c.Of) + " = " + number(t.Frame.Logs[c.Log].Partition)
}

// ownWordings returns the labels for the user's record. They have its hash, if the producers have no room for it.
func (t *topicView) ownWordings(p *partition) []string {
	yours := texts.Say("yours")
	for i := range t.Frame.Choices {
		c := &t.Frame.Choices[i]
		if c.Producer == frame.ByHand && int(c.Log) == p.logIndex && c.Of > 1 && c.Key != "" && !t.inColumn && t.parts.Has(picture.Hash) {
			return []string{texts.Say("{0}: {1}", yours, t.hashText(c, c.Key)), yours}
		}
	}
	return []string{yours}
}

// produceWay returns the path from a producer to the place of a partition's next record, or nil.
func (t *topicView) produceWay(producer uint16, p *partition) path {
	way := slices.Clone(t.ports[producer])
	if way == nil || p == nil {
		return nil
	}
	y, x := p.tray.Y, p.next.X+p.next.W/2
	if t.large {
		y -= offsetsHeight + arrowLane/2
	}
	switch start := way[0].to; {
	case t.inColumn:
		way = append(way, leg{point{t.left, y}, true})
	case y-start.y < headHeight && t.readers != readersBelow && start.x < x-10: // the row is right below the producer
		way = path{way[0], {to: point{start.x, y}}}
	default:
		way = append(way, leg{to: point{trunkWidth/2 - 1, y}})
	}
	return append(way, leg{to: point{x, y}}, leg{to: point{x, p.next.middle()}})
}

// drawArrow draws the arrow from a producer to the row that it has just chosen.
func (t *topicView) drawArrow(s *sender) {
	if s.choice == nil {
		return
	}
	p := t.partitionOf(int(s.choice.Log))
	if way := t.produceWay(s.index, p); way != nil {
		n := len(way) - 2
		from := way[n-1].to
		t.drawPath("arrow "+s.id, frame.LookWire, 0, way[:n])
		t.Add("arrow "+s.id, frame.FormHook, frame.LookWire, Rect{from.x, from.y, way[n].to.x - from.x, max(7, p.next.Y-from.y)})
	}
}

// wayOf returns the path of a flight, or nil if the picture does not show it.
func (t *topicView) wayOf(f *frame.Flight) path {
	p := t.partitionOf(int(f.Log))
	switch {
	case p == nil || f.Kind == frame.FlightReplica:
		return nil
	case f.Kind == frame.FlightProduce && (t.large || f.Producer == frame.ByHand || t.parts.Has(picture.Requests)):
		return t.produceWay(f.Producer, p)
	case f.Kind == frame.FlightReply && t.Frame.Picture.Shown.Has(picture.Requests):
		return t.produceWay(f.Producer, p)
	case f.Kind == frame.FlightFetch && t.parts.Has(picture.Requests) && t.readers == readersBeside:
		return t.fetchWay(p, int(f.Group), t.Frame.Groups[f.Group].Members[f.Member].Name)
	}
	return nil
}

// fetchWay returns the path from a partition to a member's window, or nil.
func (t *topicView) fetchWay(p *partition, group int, name string) path {
	for _, s := range t.scenes {
		if i := lists.Index(len(s.windows), func(i int) bool { return s.windows[i].reader.Name == name }); s.index == group && i >= 0 {
			return p.wireTo(s.windows[i].at)
		}
	}
	return nil
}
