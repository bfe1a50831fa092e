package stage

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/rebalance"
)

// The Records view: each partition is a row of records in the colours of their keys. Producers stand above the place
// of the next record, and the owners of each group stand in a column at the right.

// rowStyle is one way to draw a row, in CSS pixels.
type rowStyle struct {
	cell  int32 // the distance from one record to the next
	ruler int32 // the height of the offsets above the records; with 0, a box shows its offset
	line  int32 // the height of each group's line
}

// rowStyles lists the styles, from the largest to the smallest. Every style keeps the offsets and the marks.
var rowStyles = [...]rowStyle{{76, 24, 30}, {60, 21, 26}, {52, 20, 24}, {45, 20, 22}, {39, 19, 22}, {36, 18, 20}, {33, 18, 19}, {33, 17, 12}, {30, 0, 18},
	{30, 0, 10}, {27, 0, 8}, {27, 0, 5}, {27, 0, 0}}

// boxHeight returns the height of a record's box.
func (s rowStyle) boxHeight() int32 {
	if s.line < 10 {
		return 16
	}
	if s.ruler == 0 {
		return 21
	}
	return s.cell - boxGap
}

// spanLane is the space below the records for the bars of transactions and faults.
const spanLane = 4

// height returns the least height of a row with the lines of some groups.
func (s rowStyle) height(lines int32) int32 {
	return s.ruler + s.boxHeight() + spanLane + lines*s.line + 2
}

// records holds the state of the Records view while it is laid out.
type records struct {
	*layout
	groups      []int // the groups that have a column, as indexes into the frame's groups
	rows        []recordRow
	style       rowStyle
	left, right int32 // the edges of the records; the place of the next record ends at right
	column      int32 // the width of a group's column
	head, foot  int32 // the heights of a topic's heading, and of the last line
	lines       int32 // the greatest number of groups with a line in one row
	producers   []card
	places      []Rect // of the producers
}

// recordRow is the place of one partition.
type recordRow struct {
	log    int
	at     Rect // the whole row
	boxes  Rect
	bus    int32 // the height at which the producers' wire runs above the topic
	marks  []int // the groups that have a line, as indexes into the frame's marks
	strips []strip
	note   int32 // the width of a label that begins above the old records, and is wider than they are
}

const columnGap = 8

// layoutRecords lays out the Records view. The named group gets the first column if not all groups get one. If the
// partitions are a list, the one with the index chosen is drawn above it; -1 chooses the worst.
func (l *layout) layoutRecords(group string, chosen int) {
	f, v := l.Frame, records{layout: l}
	l.View, l.Group, l.Liked = SceneRecords, "", twoPartsFrom
	l.Summary = summaryOf(f)
	if v.placeColumns(group); len(f.Logs) == 0 {
		_, v.foot = v.frameHeights()
		v.drawFoot(Rect{0, l.Height - v.foot, l.Width - 1, v.foot - 4})
		return
	}
	logs := make([]int, len(f.Logs))
	for i := range logs {
		logs[i] = i
	}
	listed := len(logs) > rebalance.MaxRows || !v.chooseStyle(logs, l.Height) && len(logs) > 1
	if listed {
		logs = []int{v.worstLog(chosen)}
		v.chooseStyle(logs, min(l.Height-v.listHeight(), 220))
	}
	bottom := v.placeRows(logs, listed)
	for i := range v.rows {
		v.drawRow(&v.rows[i])
	}
	v.drawOwnerColumns()
	if l.drawFlights(v.wayOf); listed {
		bottom = v.drawList(Rect{0, bottom + 4, l.Width, l.Height - bottom - 4 - v.foot}, logs[0])
	}
	v.drawFoot(Rect{0, min(bottom+6, l.Height-v.foot+3), l.Width - 1, v.foot - 4})
	v.describe()
}

// placeColumns divides the width between the partitions' numbers, the records and the groups.
func (v *records) placeColumns(first string) {
	f := v.Frame
	v.left, v.column = 30, 132
	if v.Width < 1000 {
		v.column = 104
	}
	if v.Width < 480 {
		v.left, v.column = 20, 66
	}
	for i := range f.Groups {
		if n := int32(len(v.groups)); !isInView(f, i) {
			continue
		} else if n == 0 || (n+1)*(v.column+columnGap) <= v.Width*45/100 {
			v.groups = append(v.groups, i)
		} else if f.Groups[i].Name == first {
			v.groups[0] = i
		}
	}
	v.right = v.Width - int32(len(v.groups))*(v.column+columnGap) - stripMargin/2
}

// marksOf returns the marks of a partition whose groups have a column.
func (v *records) marksOf(log int) (list []int) {
	for _, g := range v.groups {
		if i := slices.IndexFunc(v.Frame.Marks, func(m frame.Mark) bool { return int(m.Log) == log && int(m.Group) == g }); i >= 0 {
			list = append(list, i)
		}
	}
	return list
}

// Heights of a topic's heading.
const fullHead, lowHead = 50, 28

// chooseStyle chooses the largest style in which some partitions fit a height, and reports whether one does. It also
// sets the height that the picture likes.
func (v *records) chooseStyle(logs []int, height int32) bool {
	f, rows, topics := v.Frame, int32(len(logs)), int32(1)
	for i, log := range logs {
		if v.lines = max(v.lines, int32(len(v.marksOf(log)))); i > 0 && f.Logs[log].Topic != f.Logs[logs[i-1]].Topic {
			topics++
		}
	}
	head, foot := v.frameHeights()
	fits := func(s rowStyle, head, foot, height int32) bool {
		v.style, v.head, v.foot = s, head, foot
		return topics*head+rows*s.height(v.lines)+foot <= height && s.cell <= max(33, (v.right-v.left)/12)
	}
	v.Liked = maxLiked
	if i := slices.IndexFunc(rowStyles[3:], func(s rowStyle) bool { return fits(s, head, foot, maxLiked) }); i >= 0 && len(logs) == len(f.Logs) {
		v.Liked = topics*head + rows*(v.style.height(v.lines)+2) + foot + sizeStep
	}
	const withOffsetsAbove = 8
	return lists.Has(rowStyles[:withOffsetsAbove], func(s rowStyle) bool { return fits(s, head, foot, height) }) ||
		lists.Has(rowStyles[withOffsetsAbove-2:], func(s rowStyle) bool { return fits(s, min(head, fullHead), min(foot, 30), height) }) ||
		lists.Has(rowStyles[withOffsetsAbove-2:], func(s rowStyle) bool { return fits(s, lowHead, 0, height) })
}

// frameHeights returns the heights of a topic's heading and of the last line, if the stage has room for all.
func (v *records) frameHeights() (head, foot int32) {
	head, foot = fullHead, 34
	if v.Width < 480 {
		if foot = touchSize + 5; len(v.Frame.Producers) > 0 {
			head = 2*touchSize + 8
		}
	}
	if len(v.groups) == 0 && len(v.brokerCards()) == 0 {
		foot = 0
	}
	return head, foot
}

// placeRows draws the heading of each topic and places its rows. It returns their lower edge. Rows take a part of the
// spare height, unless a list needs it.
func (v *records) placeRows(logs []int, listed bool) (y int32) {
	f, least, spare := v.Frame, v.style.height(v.lines), v.Height-v.foot
	for i, log := range logs {
		if spare -= least; i == 0 || f.Logs[log].Topic != f.Logs[logs[i-1]].Topic {
			spare -= v.head
		}
	}
	extra, bus := min(max(0, spare-6)/int32(len(logs)), 48), int32(0)
	if listed {
		extra = 0
	}
	for i, log := range logs {
		if i == 0 || f.Logs[log].Topic != f.Logs[logs[i-1]].Topic {
			bus = v.drawHeading(&f.Topics[f.Logs[log].Topic], Rect{0, y + 1, v.right, v.head - 1}, i == 0)
			y += v.head
		}
		at := Rect{v.left, y + extra/2, v.right - v.left, least + extra/2}
		v.rows = append(v.rows, recordRow{log: log, at: at, bus: bus, marks: v.marksOf(log), boxes: Rect{at.X, at.Y + v.style.ruler + 1, at.W, v.style.boxHeight()}})
		y += least + extra
	}
	return y
}

// slotX returns the centre of the places of the next records.
func (v *records) slotX() int32 { return v.right - (v.style.cell-boxGap)/2 }

// drawHeading draws the name of a topic and its producers. It returns the height of their wire, or 0 without producers.
func (v *records) drawHeading(t *frame.Topic, at Rect, isFirst bool) (bus int32) {
	name, cards := at, v.producerCards(func(topic string) bool { return topic == t.Name })
	if name.W = min(max(TextWidth(t.Name, 20), touchSize), at.W*3/5); at.H > 2*touchSize {
		name.Y, name.H, name.W = at.bottom()-touchSize, touchSize, min(TextWidth(t.Name, 20)+touchSize, at.W-v.style.cell)
	}
	v.Text("topic "+t.Name, frame.FormText, frame.LookStrong, 0, name.bottom()-14, name.W, t.Name).Size = 20
	v.inspect("topic "+t.Name, "topics", about("topic", t.Name), t.Name, name)
	area := Rect{name.right() + 8, at.Y, at.W - name.W - 8, at.H - 9}
	if at.H > 2*touchSize {
		area = Rect{0, at.Y, v.Width - 1, touchSize}
	} else if at.H < fullHead-1 {
		area.H = at.H - 5
	}
	if others := v.footCards(); isFirst && v.foot == 0 && len(others) > 0 {
		v.drawCards(faultyFirst(others, 2), area, 64, 200, true) // they matter more than the producers
		return 0
	}
	cards = faultyFirst(cards, area.W/70)
	places, free := v.drawCards(cards, area, 64, 168, true), at.right()
	bus, from, to := area.bottom()+4, v.slotX(), v.slotX()
	for i, place := range places {
		x := place.X + place.W/2
		v.drawPath(cards[i].id+" wire", frame.LookWire, 0, path{{to: point{x, place.bottom()}}, {to: point{x, bus}}})
		if from, to = min(from, x), max(to, x); place.bottom() > name.Y {
			free = min(free, place.X)
		}
	}
	if kind := texts.Say("topic, {0}", texts.Count(int64(t.Partitions), "{0} partition", "{0} partitions")); free-name.right() > TextWidth(kind, 14)+8 {
		v.Text("kind "+t.Name, frame.FormText, frame.LookFaint, name.right()+8, name.bottom()-13, free-name.right()-10, kind).Size = 14
	}
	if len(places) == 0 {
		return 0
	}
	v.producers, v.places = append(v.producers, cards[:len(places)]...), append(v.places, places...)
	v.drawPath("bus "+t.Name, frame.LookWire, 0, path{{to: point{from, bus}}, {to: point{to, bus}}})
	return bus
}

// wayOf returns the path of a flight. A produced record falls into its partition, and a fetched record runs along
// its group's line.
func (v *records) wayOf(f *frame.Flight) path {
	i := slices.IndexFunc(v.rows, func(r recordRow) bool { return r.log == int(f.Log) })
	if i < 0 || f.Kind == frame.FlightReplica || f.Kind == frame.FlightReply {
		return nil
	}
	row := &v.rows[i]
	if f.Kind == frame.FlightFetch {
		line := slices.IndexFunc(row.marks, func(m int) bool { return v.Frame.Marks[m].Group == f.Group })
		if line < 0 || len(row.strips) == 0 {
			return nil
		}
		y, newest := v.lineY(row, line), &row.strips[len(row.strips)-1]
		return path{{to: point{max(newest.at.X, newest.x(v.Frame.Marks[row.marks[line]].Position)), y}}, {to: point{v.right, y}}}
	}
	_, who := v.nameOfFlight(f)
	end := leg{to: point{v.slotX(), row.boxes.middle()}}
	if at, ok := placeOf(who, v.producers, v.places); ok && row.bus > 0 {
		return path{{to: point{at.X + at.W/2, row.bus}}, {to: point{v.slotX(), row.bus}}, end}
	}
	return path{{to: point{v.slotX(), row.at.Y}}, end}
}

// describe sets the caption, and the marks that the legend always has.
func (v *records) describe() {
	f := v.Frame
	switch label := frame.Label(f.Key.Cell); {
	case v.style.ruler == 0:
		v.Caption = texts.Say("Each box is a record with its offset, in the colour of its key.")
	case label != "" && len(f.Logs[0].Words) == 0 && label != f.Key.Text:
		v.Caption = texts.Say("Each box is a record. {0} is the key {1}.", label, f.Key.Text)
	case lists.Has(v.Shapes, func(s frame.Shape) bool { return s.Text == "·" }):
		v.Caption = texts.Say("Each box is a record with its key. A dot means no key.")
	default:
		v.Caption = texts.Say("Each box is a record with its key.")
	}
	if hasFollowers(f) && len(f.Troubles) == 0 { // it passes in a moment
		v.Legend = lists.RemoveFunc(v.Legend, func(s frame.Shape) bool { return s.Look == frame.LookUnreadable })
	}
	if !lists.Has(f.Marks, func(m frame.Mark) bool { return f.Groups[m.Group].Kind != frame.KindShare }) {
		return
	}
	v.explain(frame.LookPale, frame.LookCommitted)
	v.explain(frame.LookPosition, frame.LookUncommitted, frame.LookTaken)
	if lists.Has(f.Groups, func(g frame.Group) bool {
		return lists.Has(g.Members, func(m frame.Member) bool { return m.Kind == frame.MemberForeign })
	}) {
		v.reword(frame.LookPale, texts.Say("processed, or fetched by a real client"))
	} else if v.lines > 1 {
		v.reword(frame.LookPale, texts.Say("processed by all groups"))
	}
}

// summaryOf returns the topics and the groups of a frame in words.
func summaryOf(f *frame.Frame) (text string) {
	const enough = 6
	for i := range f.Topics[:min(len(f.Topics), enough)] {
		if t := &f.Topics[i]; t.InView {
			text = join(text, texts.Say("Topic {0}: {1}.", t.Name, texts.Count(int64(t.Partitions), "{0} partition", "{0} partitions")))
		}
	}
	for i := range f.Groups[:min(len(f.Groups), enough)] {
		g := &f.Groups[i]
		text = join(text, texts.Say("Group {0}: {1}, {2}, {3}.", g.Name, g.State, texts.Count(int64(len(g.Members)), "{0} member", "{0} members"), lagText(g.Lag)))
	}
	return text
}
