package stage

import (
	"cmp"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// A close-up is the Records view or the Group view of one small topic, for a lesson. Its records are large and begin
// at the left. Each mark has its label beside it, so a close-up has no legend.

// The limits of a close-up. A larger cluster gets the whole view.
const maxCloseRows, maxCloseGroups = 4, 2

// Sizes of a close-up, in CSS pixels.
const (
	closeHead     = 44 // the producers and the topic's name
	offsetsHeight = 17 // the offsets above a row
	labelHeight   = 19 // one line of labels below a row
	minClosePitch = 40
)

// closeUp holds the state of the layout of a close-up.
type closeUp struct {
	*layout
	scenes     []scene // one for each group
	byConsumer bool    // a box has the colour of the consumer that processed it, and otherwise of its key
	boxes      Rect    // the boxes of the first row
	step       int32   // from one row to the next
	pitch      int32   // from one box to the next
}

// layoutCloseUp lays out a close-up, and reports whether the cluster is small enough for it.
func (l *layout) layoutCloseUp(byConsumer bool) bool {
	f, rows := l.Frame, int32(len(l.Frame.Logs))
	if rows > maxCloseRows || len(f.Groups) > maxCloseGroups || rows > 0 && f.Logs[0].Topic != f.Logs[rows-1].Topic || l.Height < closeHead+rows*40 {
		return false
	}
	if l.View = SceneRecords; rows == 0 {
		l.Text("empty", frame.FormCentered, frame.LookFaint, l.Width/2, l.Height/3, l.Width, texts.Say("No topic yet."))
		return true
	}
	c := closeUp{layout: l, byConsumer: byConsumer}
	for i := range f.Groups {
		l.index, l.group = i, &f.Groups[i]
		l.history = cmp.Or(l.History(l.group.Name), &rebalance.History{})
		l.record = l.history.Last()
		c.scenes = append(c.scenes, l.sceneNow())
	}
	top, windows := c.measure()
	c.drawHead(top)
	for i := range f.Logs {
		c.drawRow(i)
	}
	c.drawConsumers(windows)
	l.Legend = l.Legend[:0]
	return true
}

// measure places the rows. It returns the top of the picture, and the place for the consumers.
func (c *closeUp) measure() (top int32, windows Rect) {
	rows, longest := int32(len(c.Frame.Logs)), int32(6)
	for i := range c.Frame.Logs {
		longest = int32(max(int64(longest), min(c.Frame.Logs[i].LEO, int64(14-2*rows))))
	}
	left, window, wires := int32(116), int32(192), int32(32)
	if c.Narrow() {
		left, window, wires = 26, 64, 10
	}
	if rows == 1 {
		left = min(left, 36) - 16
	}
	width := c.Width - left - window - wires
	c.pitch = min(max(width/longest, minClosePitch), 88)
	labels := 3 * int32(labelHeight)
	if rows > 1 {
		labels = labelHeight*int32(max(1, len(c.scenes))) + 4
	}
	c.Liked = min(maxLiked, closeHead+rows*(offsetsHeight+min(c.pitch, 64)+labels+8))
	for i, n := 0, int32(0); i < len(c.scenes); i++ {
		n += int32(len(c.scenes[i].windows))
		c.Liked = min(maxLiked, max(c.Liked, n*(minWindow+2*windowGap)+int32(i+1)*labelHeight))
	}
	c.step = min((c.Height-closeHead)/rows, offsetsHeight+c.pitch+labels+8)
	top = max(0, c.Height-closeHead-rows*c.step) / 3
	c.boxes = Rect{left, top + closeHead + offsetsHeight, width / c.pitch * c.pitch, max(20, min(c.pitch-boxGap, c.step-offsetsHeight-labels))}
	return top, Rect{c.Width - window, 1, window - 1, c.Height - 2}
}

// row returns the place of a row's boxes.
func (c *closeUp) row(i int) Rect {
	return Rect{c.boxes.X, c.boxes.Y + int32(i)*c.step, c.boxes.W, c.boxes.H}
}

// drawHead draws the producers with their wire to each row, and the name of the topic.
func (c *closeUp) drawHead(top int32) {
	f := c.Frame
	topic := f.Topics[f.Logs[0].Topic].Name
	cards := c.producerCards(func(to string) bool { return to == topic })
	for i := range cards {
		cards[i].aside, cards[i].lines = "", []string{texts.Say("producer")}
	}
	x := c.boxes.X + boxGap
	if places := c.drawCards(cards, Rect{1, top + 1, c.boxes.right() / 2, twoLineCard}, 72, 96, false); places != nil {
		const bus = 8
		from := places[0].bottom()
		c.Add("bus", frame.FormLine, frame.LookWire, Rect{bus, from, 0, c.row(len(f.Logs)-1).middle() - from})
		for i := 0; i < len(f.Logs) && !c.Narrow(); i++ { // on a phone the branch would look like a minus
			c.Add("branch "+number(i), frame.FormLine, frame.LookWire, Rect{bus, c.row(i).middle(), 6, 0})
		}
		x = max(x, places[len(places)-1].right()+14)
	}
	c.Text("topic", frame.FormText, frame.LookStrong, x, top+20, c.boxes.right()-x, topic).Size = 20
	if x += TextWidth(topic, 20) + 8; x+60 < c.boxes.right() {
		c.Text("kind", frame.FormText, frame.LookFaint, x, top+21, c.boxes.right()-x, texts.Say("topic"))
	}
}

// drawRow draws a partition. If not all records fit, it shows those around the first group's place.
func (c *closeUp) drawRow(i int) {
	log, at, read := &c.Frame.Logs[i], c.row(i), &row{committed: -1}
	if len(c.scenes) > 0 && i < len(c.scenes[0].rows) {
		read = &c.scenes[0].rows[i]
	}
	label, n := texts.Say("partition {0}", number(i)), int64(at.W/c.pitch)
	if c.Narrow() {
		label = number(i)
	}
	if len(c.Frame.Logs) > 1 {
		c.Text("label "+number(i), frame.FormRight, frame.LookPlain, at.X-3, at.middle(), at.X-16, label).Size = 15
	}
	first, end := max(0, log.LEO-n), log.LEO
	if place := int64(read.progress()); place >= 0 && place-2 < first {
		first = max(0, place-2)
	}
	s := c.newStrip("row "+number(i), i, at, at.Y-offsetsHeight, min(at.Y-offsetsHeight+c.step, c.Height), c.pitch, stripMargin, first)
	if end > first+n {
		end = first + n - 1
		c.Text("more "+number(i), frame.FormCentered, frame.LookStrong, s.x(end)+c.pitch/2, at.middle(), c.pitch, "+"+number(log.LEO-end))
	}
	for o := max(first-glidingOut, log.LogStart); o < end; o++ {
		c.drawRecord(&s, log, read, o)
	}
	if log.LEO == 0 {
		s.add("next", frame.FormBox, frame.LookNext, s.box(0))
	}
	c.drawMarks(&s, i, read)
	c.Summary = join(c.Summary, texts.Say("{0}: {1}.", texts.Say("partition {0}", number(i)), texts.Count(log.LEO-log.LogStart, "{0} record", "{0} records")))
}

func (c *closeUp) drawRecord(s *strip, log *frame.Log, read *row, offset int64) {
	cell, word := cellAt(log, offset)
	s.addRecord(offset, frame.LookKeyed, cell, shortWord(cmp.Or(word, frame.Label(cell), "·"), c.pitch))
	box := &c.Shapes[len(c.Shapes)-1]
	look, color, under := frame.LookWaiting, uint8(0), uint8(0)
	if read.log != nil {
		look, color, under = read.lookOf(protocol.Offset(offset))
	}
	if harmAt(log, offset, len(c.scenes)) == frame.LookMissed { // the row knows only its last hand-over
		look = frame.LookMissed
	} else if len(c.scenes) == 1 && isBeforeStart(log, offset) {
		look = frame.LookWaiting
	}
	if box.Size = min(box.Size, 24, max(smallFont, s.at.H*2/3)); c.byConsumer {
		box.Look, box.Color, box.Under = look, color, under
	} else if color != 0 {
		box.Look = frame.LookPale
	}
	s.markOwn(c.Frame, log, offset)
	above := s.add("offset "+number(offset), frame.FormCentered, frame.LookFaint, Rect{X: s.x(offset) + (c.pitch+boxGap)/2, Y: s.at.Y - offsetsHeight/2, W: c.pitch})
	above.Text, above.Size = number(offset), smallFont
}

// drawMarks draws each group's committed offset below a row, then the harm to records, and the place where the newest
// reader began. It leaves out a label that has no room.
func (c *closeUp) drawMarks(s *strip, i int, read *row) {
	y := s.at.bottom() + 2
	nextLane := func() (n *lane, ok bool) {
		y += labelHeight
		return &lane{y: y - labelHeight/2 + 3}, y <= s.row.bottom()
	}
	for g := range c.scenes {
		if i >= len(c.scenes[g].rows) || c.scenes[g].rows[i].committed < 0 {
			continue
		}
		committed := int64(c.scenes[g].rows[i].committed)
		text := texts.Say("committed offset {0}", number(committed))
		if len(c.scenes) > 1 {
			if c.Narrow() {
				text = number(committed)
			}
			text = texts.Say("{0}: {1}", c.Frame.Groups[g].Name, text)
		}
		if n, ok := nextLane(); ok && s.has(committed) {
			x := s.x(committed) + 2
			s.add("committed "+number(g), frame.FormPointer, frame.LookCommitted, Rect{X: max(x, s.at.X+6), Y: n.y - 10, H: 10})
			n.reserve(x-10, 20)
			if id := "commit " + number(g); s.label(n, id, frame.LookStrong, x-20, text) == nil {
				s.label(n, id, frame.LookStrong, x+20, text)
			}
		}
	}
	for g := range c.scenes {
		c.drawHarm(s, &c.Frame.Logs[i], g, nextLane)
	}
	if h := read.handover; h != nil && c.byConsumer && s.has(int64(h.Offset)) {
		if n, ok := nextLane(); ok {
			x := s.x(int64(h.Offset))
			s.add("start", frame.FormBox, frame.LookStart, Rect{x, s.at.Y - 4, boxGap, s.at.H + 4})
			s.label(n, "began", frame.LookPlain, x, texts.Say("{0} started at offset {1}", h.To.Name, number(h.Offset)))
		}
	}
}

// drawHarm draws the records that a group has repeated or missed. All of them share one lane.
func (c *closeUp) drawHarm(s *strip, log *frame.Log, group int, nextLane func() (*lane, bool)) {
	var n *lane
	for j, r := range log.Ranges {
		x, width := s.span(r.First, r.End)
		if width <= 0 || int(r.Group) != group || r.Kind != frame.RangeRepeated && r.Kind != frame.RangeMissed {
			continue
		}
		if ok := false; n == nil {
			if n, ok = nextLane(); !ok {
				return
			}
			n.y += 2
		}
		bar, look := frame.LookHarm, frame.LookAlert
		_, text, _ := rangeMark(c.Frame, &r)
		if g := &c.Frame.Groups[group]; r.Kind == frame.RangeRepeated && g.Effects > 0 && g.Repeats == 0 {
			bar, look, text = frame.LookSettled, frame.LookPlain, texts.Say("read twice, done once")
		}
		s.add("range "+number(j), frame.FormLine, bar, Rect{x + boxGap, n.y - 9, width - boxGap, 0})
		s.label(n, "harm "+number(j), look, x+width/2, text)
	}
}

// drawConsumers draws a window for each consumer, in the order in which they came, and their wires.
func (c *closeUp) drawConsumers(area Rect) {
	n := int32(0)
	for _, s := range c.scenes {
		n += int32(len(s.windows))
	}
	if n = min(n, area.H/(cardLine+6)); n == 0 {
		return
	}
	step := min(max(min(c.step*int32(len(c.Frame.Logs))/n, c.step), 62), area.H/n)
	at := Rect{area.X, 0, area.W, min(step-6, 56)}
	at.Y = max(area.Y, min(c.boxes.middle()-at.H/2, area.bottom()-n*step+6))
	for g, s := range c.scenes {
		for _, w := range s.windows[:min(len(s.windows), int(n))] {
			for i, r := range s.rows {
				if r.reader == w.reader {
					from := c.row(i)
					from.Y += int32(g*6 - (len(c.scenes)-1)*3) // the wires of two groups lie side by side
					c.drawWire(number(g)+" "+r.id, from, r.log.LEO, at, w.reader.Color)
				}
			}
			window := c.consumerCard(c.Frame.Groups[g].Name, &w)
			c.drawCard(&window, at)
			at.Y, n = at.Y+step, n-1
		}
	}
}

// drawWire joins the last record of a row with a window.
func (c *closeUp) drawWire(id string, row Rect, records int64, window Rect, color uint8) {
	from, bend := row.X+int32(min(max(1, records), int64(row.W/c.pitch)))*c.pitch+4, row.right()+4
	c.Add("lead "+id, frame.FormLine, frame.LookWire, Rect{from, row.middle(), bend - from, 0}).Color = color
	c.Add("wire "+id, frame.FormCurve, frame.LookWire, Rect{bend, row.middle(), window.X - bend, window.middle() - row.middle()}).Color = color
}

func (c *closeUp) consumerCard(group string, w *window) card {
	status := w.status
	switch {
	case w.stopped && stateText(w.who.State) != "":
		status = stateText(w.who.State)
	case !w.reads && c.Narrow():
		status = texts.Say("idle")
	case c.Narrow():
		status = group
	case w.reads && len(c.Frame.Logs) == 1:
		status = texts.Say("consumer")
	}
	c.Summary = join(c.Summary, texts.Say("{0}: {1}.", w.reader.Name, status))
	return card{id: "member " + group + " " + w.reader.Name, name: w.reader.Name, aside: group, lines: []string{status}, color: w.reader.Color, stopped: w.stopped}
}
