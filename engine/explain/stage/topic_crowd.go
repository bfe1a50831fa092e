package stage

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
)

// This file draws the Topic view where space is short: on a phone, for many consumers, and for many partitions.

// maxWindowsBelow is the number of windows that fit below the rows on a phone.
const maxWindowsBelow = 6

// minChip is the least width of a consumer's card below the rows.
const minChip = 84

// ownerWidth returns the width of a reader's card at the end of a row.
func (t *topicView) ownerWidth() int32 {
	width := min(max(t.Width/7, 60), 150)
	for i := 0; i < len(t.windows) && !t.Frame.Live; i++ { // in a live room, names come and go
		width = max(width, min(TextWidth(t.windows[i].reader.Name, SmallFont)+8, 100))
	}
	return width
}

// footPlace is what stands below the rows: a consumer, or without a window the effects of its group.
type footPlace struct {
	*scene
	window *window
}

// footPlaces returns all consumers, or those that stand at no row.
func (t *topicView) footPlaces() (places []footPlace) {
	for _, s := range t.scenes {
		hasRows := t.readers == readersAtRows && !t.sharesTopic(s)
		for _, w := range s.namedFirst() {
			if !hasRows || w.faulty || !lists.Has(w.rows, func(r *row) bool { return r.reader == w.reader }) {
				places = append(places, footPlace{s, w})
			}
		}
		if t.hasEffects(s) {
			places = append(places, footPlace{s, nil})
		}
	}
	return places
}

// footCard returns the card of a place below the rows.
func (t *topicView) footCard(p footPlace) card {
	if p.window == nil {
		return card{id: "effects " + p.group.Name, name: firstFitting(frame.LookName, SmallFont, minChip+20, effectsOf(p.group)...)}
	}
	c := t.consumerCard(p.scene, p.window)
	if c.kind = p.group.Name; t.plain && len(t.scenes) == 1 {
		c.kind = ""
	}
	if p.scene != t.scene && !t.plain && t.sharesTopic(p.scene) {
		c.menu = append([]frame.Action{showGroup(p.group)}, c.menu...)
	}
	return c
}

// footCards returns the cards below the rows, and counts the idle consumers. If they are more than n, those
// with a fault come first, and only the first n are filled in.
func (t *topicView) footCards(n int) (cards []card, idle int) {
	places := t.footPlaces()
	isWell := func(p footPlace) bool { return p.window == nil || !p.window.stopped && !p.window.faulty }
	if len(places) > n {
		well := lists.RemoveFunc(slices.Clone(places), func(p footPlace) bool { return !isWell(p) })
		places = append(lists.RemoveFunc(places, isWell), well...)
	}
	cards = make([]card, len(places))
	for i, p := range places {
		if i < n {
			cards[i] = t.footCard(p)
		}
		if p.window != nil && !p.window.reads() && !p.window.stopped {
			idle++
		}
	}
	return cards, idle
}

// namedFirst returns the windows of a scene. In a crowd, those that the receipt names come first.
func (s *scene) namedFirst() (windows []*window) {
	for i := range s.windows {
		windows = append(windows, &s.windows[i])
	}
	if s.record == nil || len(windows) <= maxWindowsBelow {
		return windows
	}
	for i := min(len(s.record.Causes), maxWindowsBelow) - 1; i >= 0; i-- {
		if at := slices.IndexFunc(windows, func(w *window) bool { return w.reader == s.record.Causes[i].Reader }); at >= 0 {
			named := windows[at]
			windows = lists.InsertAt(lists.RemoveAt(windows, at), 0, named)
		}
	}
	return windows
}

// planFoot reserves the height below the rows, and reports whether all cards fit there. A live room always has
// room for a consumer without partitions, so that its rows do not move.
func (t *topicView) planFoot(readers readersPlace) bool {
	t.readers, t.foot, t.window = readers, 0, barHeight
	n := int32(len(t.footPlaces()))
	switch {
	case readers == readersBelow && n <= 2:
		t.window, t.foot = touchSize+4, min(n, 1)*(touchSize+8)
	case readers == readersBelow:
		t.foot = (n + 1) / 2 * chipPitch
	case t.area.H < 120:
		return false
	case n*minChip > t.Width && t.area.H >= 300:
		t.foot = 2 * chipPitch
	case n > 0 || t.Frame.Live || t.past:
		t.foot = chipPitch
	}
	if t.hasCoordinator(t.scene) && t.area.H >= 200 {
		t.foot += chipPitch
	}
	return n > 0 && n <= maxWindowsBelow
}

// drawFoot draws the readers at their rows, and the other consumers below the rows. It returns the lower edge.
func (t *topicView) drawFoot(top int32) (bottom int32) {
	for i := 0; t.readers == readersAtRows && len(t.scenes) > 0 && i < len(t.partitions); i++ {
		t.drawOwner(&t.partitions[i])
	}
	area := Rect{1, min(top+2, t.area.bottom()-t.foot+2), t.Width - 2, t.foot}
	bottom = area.bottom() - 2
	if t.hasCoordinator(t.scene) && t.area.H >= 200 {
		area.H -= chipPitch
		t.drawCoordinator(Rect{area.X, area.bottom(), area.W, barHeight})
	}
	lines, columns := area.H/(t.window+4), (area.W+windowGap)/(minChip+windowGap)
	cards, idle := t.footCards(int(lines * columns))
	n := int32(len(cards))
	if lines == 0 || n == 0 {
		return bottom
	}
	columns = min(columns, (n+lines-1)/lines)
	if n > lines*columns && idle > 0 && lines > 1 && !t.Narrow() {
		lines--
		t.say("idle", frame.FormText, frame.LookStrong, Rect{area.X, area.Y + lines*chipPitch + barHeight/2, area.W, 0}, 14,
			texts.Count(int64(idle), "{0} member has no partition", "{0} members have no partition"))
	}
	for i := int32(0); i < lines && len(cards) > 0; i++ {
		line := cards
		if i < lines-1 {
			line = cards[:min(int(columns), len(cards))]
		}
		t.drawCards(line, Rect{area.X, area.Y + i*(t.window+4), area.W, t.window}, minChip, min(280, (area.W+windowGap)/max(columns, t.readersPerLine())-windowGap))
		cards = cards[len(line):]
	}
	return bottom
}

// readersPerLine returns the least number of places in a line below the rows.
func (t *topicView) readersPerLine() int32 {
	if t.readers == readersBelow {
		return 2
	}
	return 1
}

// drawOwner draws the reader of a partition at the end of its row.
func (t *topicView) drawOwner(p *partition) {
	at := Rect{t.Width - t.ownerWidth(), p.tray.Y, t.ownerWidth() - 1, p.tray.H}
	if p.reader == nil {
		if p.scene.index >= 0 || t.past {
			t.say("unread "+p.id, frame.FormCentered, frame.LookAlert, Rect{at.X + at.W/2, at.middle(), at.W, at.H}, 14, texts.Say("nobody reads"), texts.Say("nobody"))
		}
		return
	}
	w := &p.scene.windows[max(0, slices.IndexFunc(p.scene.windows, func(w window) bool { return w.reader == p.reader }))]
	c := t.consumerCard(p.scene, w)
	c.id, c.name, c.color, c.status, c.sign = "owner "+p.id, p.reader.Name, p.reader.Color, nil, ""
	t.drawCard(&c, at)
}

// drawList draws each partition as a bar of lag, and one partition as a row above them. It returns the lower edge.
func (t *topicView) drawList(all []partition, chosen int) (bottom int32) {
	const rowHeight = lowHead + 2 + 46
	area := t.area
	if t.readers == readersBeside {
		t.planFoot(readersAtRows)
	}
	area.H -= t.foot
	shown := -1
	if t.partitions = nil; area.H >= 2*rowHeight+20 {
		shown = t.worstPartition(all, chosen)
		whole := t.area
		t.partitions, t.area.H = []partition{all[shown]}, rowHeight+t.foot
		t.planSmall()
		t.planWidths()
		t.drawPartitions()
		t.area, area.Y, area.H = whole, area.Y+rowHeight, area.H-rowHeight
	}
	return t.drawBars(area, all, shown)
}

// worstPartition returns the index of the chosen partition, or else of the user's record, of the first problem, or of the
// largest lag.
func (t *topicView) worstPartition(all []partition, chosen int) int {
	if chosen >= 0 && chosen < len(all) {
		return chosen
	}
	if i := slices.IndexFunc(all, func(p partition) bool { _, own := ownOffset(t.Frame, p.log); return own }); i >= 0 {
		return i
	}
	if i := slices.IndexFunc(all, func(p partition) bool { return p.log.Problem != "" }); i >= 0 {
		return i
	}
	worst := 0
	for i := range all {
		if all[i].lag() > 2*all[worst].lag()+10 { // similar lags do not take turns
			worst = i
		}
	}
	return worst
}

// drawBars draws each partition as its number, its reader and a bar of lag. A click shows the partition as a row.
func (t *topicView) drawBars(area Rect, all []partition, shown int) (bottom int32) {
	const gap, minHeight, maxHeight, minWidth = 3, 24, 40, 34
	n, lines := int32(len(all)), max(1, area.H/(minHeight+gap))
	columns := min(max((n+lines-1)/lines, min(area.W/200, (n+3)/4), 1), area.W/minWidth)
	lines = min(lines, (n+columns-1)/columns)
	width, height, longest := (area.W+gap-2)/columns, min(area.H/lines, maxHeight), int64(20)
	for i := range all {
		longest = max(longest, all[i].lag())
	}
	for i := range min(n, lines*columns) {
		p, at := &all[i], Rect{area.X + 1 + i/lines*width, area.Y + i%lines*height, width - gap, height - gap}
		if i == lines*columns-1 && i < n-1 {
			t.small("more partitions", frame.FormCentered, frame.LookFaint, at.X+at.W/2, at.middle(), 0, "+"+number(n-i))
			break
		}
		label := t.drawBar(p, at, all[0].log.Topic != all[n-1].log.Topic, longest)
		if int(i) == shown {
			t.Add("shown", frame.FormBox, frame.LookOutline, at)
		}
		if !t.past {
			t.control("entry "+p.id, "", label, at, frame.Action{Kind: frame.ActionShow, Label: label, Value: SceneTopic + ":" + number(i+1)})
			t.Controls[len(t.Controls)-1].List = "entries"
		}
	}
	return area.Y + lines*height
}

// drawBar draws one partition of a list, and returns its name for a screen reader.
func (t *topicView) drawBar(p *partition, at Rect, withTopic bool, longest int64) (label string) {
	name, reader, look, ink := number(p.log.Partition), texts.Say("nobody"), frame.LookStopped, frame.LookAlert
	names := []string{name}
	if withTopic {
		names = []string{p.id, name}
	}
	switch {
	case p.reader != nil:
		reader, look, ink = p.reader.Name, frame.LookBar, frame.LookOnColor
	case p.scene.index < 0 && !t.past:
		reader, look, ink = texts.Count(p.end-p.log.LogStart, "{0} record", "{0} records"), frame.LookTray, frame.LookPlain
	}
	label = texts.Say("{0}: {1}", names[0], reader)
	if p.log.Problem != "" {
		label, reader, look, ink = join(label, p.log.Problem), p.log.Problem, frame.LookStopped, frame.LookAlert
	}
	color := uint8(0)
	if look == frame.LookBar {
		color = p.reader.Color
	}
	t.Add("cell "+p.id, frame.FormBox, look, at).Color = color
	t.say("reader "+p.id, frame.FormText, ink, Rect{at.X + 4, at.middle() - 1, at.W - 5, 0}, min(max(at.H/2, SmallFont), 18),
		append([]string{texts.Say("{0}: {1}", names[0], reader)}, names...)...)
	if lag := p.lag(); lag > 0 && (p.mark != nil || t.past) {
		t.Add("lag "+p.id, frame.FormBox, frame.LookLag, Rect{at.X + 4, at.bottom() - 4, max(2, int32(int64(at.W-8)*lag/longest)), 3}).Color = color
	}
	return label
}
