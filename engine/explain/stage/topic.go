package stage

import (
	"cmp"
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/picture"
	"partita/engine/sim/rebalance"
)

// The Topic view, from left to right: the producers, a row of records for each partition, and the consumers.

// topicView holds the state of the Topic view while it is laid out.
type topicView struct {
	*layout
	geometry
	scenes         []*scene // the groups that have windows
	partitions     []partition
	parts          picture.Parts
	plain          bool            // the texts avoid Kafka's terms
	tellsRebalance bool            // the headline is about the newest rebalance
	ports          map[uint16]path // the way from each producer to the left edge of the rows, by Choice.Producer
}

// partition is the place of one partition.
type partition struct {
	*row         // of the group whose colours the boxes have
	lines []*row // of each group, if several groups read the partition

	top, bottom int32
	tray        Rect
	next        Rect     // the place of the next record
	strips      []strip  // the records; two strips have a counter between them
	marks       []strip  // for each strip, a layer as wide as the tray
	lanes       []lane   // for labels
	said        []string // the labels of its ranges
	lineLanes   []lane   // for the labels of each line
}

// maxScenes is the number of groups that have windows. Any other group has a small card.
const maxScenes = 3

// layoutTopic lays out the present. If the partitions are a list, the one with the index chosen is drawn above it. -1
// chooses the worst.
func (l *layout) layoutTopic(chosen int, plain bool) {
	f, t := l.Frame, topicView{layout: l, plain: plain}
	t.addScenes()
	t.addPartitions()
	t.parts = f.Picture.Apply(t.usualParts())
	t.tellsRebalance = f.Live || f.Picture.Shown.Has(picture.Ribbon)
	area, ribbon := Rect{W: l.Width, H: l.Height}, int32(0)
	if t.parts.Has(picture.Ribbon) && len(l.rows) > 0 && l.Height >= twoPartsFrom {
		ribbon = ribbonHeight(len(l.rows), l.Height/4+8)
		area.H -= ribbon + sectionGap
	}
	l.Liked = t.likedHeight()
	used := t.draw(area, chosen)
	if ribbon > 0 {
		l.drawHistory(l.scene, Rect{Y: min(used+2*sectionGap, l.Height-ribbon), W: l.Width, H: ribbon})
	}
	if t.parts.Has(picture.Legend) && t.legend.H > 0 {
		t.drawOwnLegend()
	}
	if t.tellsRebalance {
		l.setHeadline()
	}
	if !plain && !l.NoControls {
		l.addActions(l.scene)
		t.addPartsMenu()
	}
}

// addScenes chooses the groups that get windows, in the order of the frame.
func (t *topicView) addScenes() {
	f, free := t.Frame, maxScenes-1
	t.showPresent(f)
	for i := range f.Groups {
		switch {
		case i == t.index:
			t.scenes = append(t.scenes, t.scene)
		case free > 0 && isInView(f, i):
			s := t.newScene(i)
			s.showPresent(f)
			t.scenes, free = append(t.scenes, s), free-1
		}
	}
}

// addPartitions adds all logs of the frame. A topic that the chosen group does not read has the colours of another.
func (t *topicView) addPartitions() {
	nobody := t.newScene(-1)
	for i := range t.Frame.Logs {
		var p partition
		for _, s := range t.scenes {
			if r := s.rowOf(i); r != nil && !s.guessed {
				if p.lines = append(p.lines, r); p.row == nil || s == t.scene {
					p.row = r
				}
			}
		}
		if len(p.lines) < 2 {
			p.lines = nil
		}
		if p.row == nil {
			unread := nobody.newRow(t.Frame, i)
			p.row = &unread
		}
		t.partitions = append(t.partitions, p)
	}
}

// draw draws everything but the ribbon, and returns the lower edge. The caller draws the legend of the present last.
func (t *topicView) draw(area Rect, chosen int) (bottom int32) {
	t.summarize()
	strays := t.strayCards()
	if len(t.partitions) == 0 {
		t.drawCards(strays, Rect{1, area.bottom() - chipPitch, area.W - 2, barHeight}, 96, 280)
		return area.H
	}
	all := t.partitions
	if listed := !t.plan(area, len(strays) > 0); listed {
		bottom = t.drawList(all, chosen)
	} else {
		bottom = t.drawPartitions()
	}
	bottom = max(bottom, t.drawConsumers(bottom))
	if t.strays > 0 {
		t.drawCards(faultyFirst(strays, area.W/130), Rect{1, min(bottom+4, area.bottom()-t.strays+2), area.W - 2, barHeight}, 124, 280)
		bottom += t.strays
	}
	t.legend.Y = min(bottom+2, area.bottom()-t.legend.H)
	if t.past && t.legend.H > 0 {
		t.drawOwnLegend()
	}
	return bottom + t.legend.H
}

// drawPartitions draws the headings, the rows and the producers, and returns the lower edge of the rows.
func (t *topicView) drawPartitions() (bottom int32) {
	t.placeRows()
	if t.readers == readersBeside {
		t.placeWindows()
	}
	for i := range t.partitions {
		t.drawRow(&t.partitions[i])
	}
	t.drawMarks()
	t.drawProducers()
	return t.partitions[len(t.partitions)-1].bottom
}

// eachTopic calls visit with the partitions of each topic.
func (t *topicView) eachTopic(visit func(topic *frame.Topic, partitions []partition)) {
	for rest := t.partitions; len(rest) > 0; {
		n := slices.IndexFunc(rest, func(p partition) bool { return p.log.Topic != rest[0].log.Topic })
		if n < 0 {
			n = len(rest)
		}
		visit(&t.Frame.Topics[rest[0].log.Topic], rest[:n])
		rest = rest[n:]
	}
}

// partitionOf returns the place of a log of the frame, or nil.
func (t *topicView) partitionOf(log int) *partition {
	if i := slices.IndexFunc(t.partitions, func(p partition) bool { return p.logIndex == log }); i >= 0 {
		return &t.partitions[i]
	}
	return nil
}

// strayCards returns what has no place at a row: brokers with a fault, producers of a topic that does not exist, and
// further groups.
func (t *topicView) strayCards() (cards []card) {
	f := t.Frame
	if t.past {
		return nil
	}
	for i := range f.Brokers {
		b := &f.Brokers[i]
		if state, stopped := brokerState(b); state != "" {
			cards = append(cards, card{id: "broker " + number(b.ID), list: "others", about: about("broker", number(b.ID)),
				name: texts.Say("Broker {0}", number(b.ID)), status: []string{state}, faulty: true, stopped: stopped})
		}
	}
	for i := range f.Producers {
		if p := &f.Producers[i]; p.Topic != "" && !lists.Has(f.Topics, func(topic frame.Topic) bool { return topic.Name == p.Topic }) {
			cards = append(cards, producerCard(p))
		}
	}
	for i := range f.Groups {
		at := slices.IndexFunc(t.scenes, func(s *scene) bool { return s.index == i })
		if g := &f.Groups[i]; at < 0 && isInView(f, i) {
			cards = append(cards, card{id: "group " + g.Name, name: g.Name, status: []string{texts.Say("{0}, {1}", texts.Say("group"), lagText(g.Lag)), texts.Say("group")},
				actions: []frame.Action{showGroup(g)}})
		}
		for j := 0; at >= 0 && len(t.partitions) == 0 && j < len(t.scenes[at].windows); j++ {
			cards = append(cards, t.consumerCard(t.scenes[at], &t.scenes[at].windows[j]))
		}
	}
	return cards
}

// showGroup returns the action that gives the boxes the colours of a group.
func showGroup(g *frame.Group) frame.Action {
	return frame.Action{Kind: frame.ActionShow, Label: texts.Say("Show the group {0}", g.Name), Value: SceneTopic + " " + g.Name,
		Hint: texts.Say("Each group reads all records, and has offsets of its own.")}
}

// drawOwnLegend draws the legend of the Topic view.
func (t *topicView) drawOwnLegend() {
	caption := []string{texts.Say("Each box is a record, with its offset."), texts.Say("A box is a record.")}
	if t.large {
		caption[0] = texts.Say("Each box is a record, with its key above its value.")
	}
	if t.Frame.Live && !t.Polled && !t.hasRecords() {
		caption = []string{texts.Say("No records yet. A room keeps them only in memory, so they are gone after a restart of the server."), texts.Say("No records yet.")}
	}
	marks := t.recordMarks()
	simulated := lists.Has(t.windows, func(w window) bool { return w.reader.Kind == rebalance.Simulated })
	if simulated && !t.past {
		marks = append(marks, newMark(frame.LookWorking, texts.Say("being processed")))
	}
	marks = append(marks, t.usedMarks()...)
	if len(marks) > 0 && t.parts.Has(picture.Commits) && !t.isShare() {
		wordings := []string{texts.Say("committed offset: saved only now and then"), texts.Say("committed offset")}
		if t.Width < wideFrom || t.parts.Has(picture.Fetched) || t.parts.Has(picture.Heartbeats) {
			wordings = wordings[1:] // later marks need the room
		}
		marks = append(marks, newMark(frame.LookCommitted, wordings...))
	}
	if simulated && t.parts.Has(picture.Fetched) {
		marks = append(marks, newMark(frame.LookPosition, texts.Say("position")))
	}
	if len(t.windows) > 0 && t.parts.Has(picture.Heartbeats) {
		marks = append(marks, newMark(frame.LookOnColor, texts.Say("heartbeat")))
	}
	if f := t.Frame; hasFollowers(f) && !t.past && (f.Paused || t.Space != nil || len(f.Troubles) > 0) { // otherwise it passes too fast
		marks = append(marks, newMark(frame.LookUnreadable, texts.Say("not readable yet")))
	}
	t.drawLegend(t.legend, caption, marks)
}

// summarize says in words what the picture shows.
func (t *topicView) summarize() {
	const enough = 6
	topics := 0
	t.eachTopic(func(topic *frame.Topic, _ []partition) {
		if topics++; topics <= enough {
			t.Summary = join(t.Summary, texts.Say("Topic {0}: {1}.", topic.Name, texts.Count(int64(topic.Partitions), "{0} partition", "{0} partitions")))
		}
	})
	for _, s := range t.scenes {
		t.Summary = join(t.Summary, texts.Say("Group {0}.", s.group.Name))
		for _, w := range s.windows[:min(len(s.windows), rebalance.MaxReaders)] {
			t.Summary = join(t.Summary, texts.Say("{0}: {1}.", w.reader.Name, cmp.Or(w.status...)))
		}
	}
}
