package stage

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/picture"
	"partita/engine/sim/rebalance"
)

// Each group is a frame around the windows of its consumers, right of the rows.

// Sizes of a group's frame, in CSS pixels.
const (
	framePad, frameHead = 7, 28
	panelHeight         = 42 // the coordinator, or the effects
)

// heartbeat is the sign of a heartbeat that has just arrived. It stays for heartbeatMs.
const (
	heartbeat, noHeartbeat = "♥", " "
	heartbeatMs            = 500
)

// billing is the group of the cast that writes bills.
const billing = "billing"

func (t *topicView) frameWidth() int32 { return min(max(t.Width*22/100, 180), 250) }
func (t *topicView) wiresWidth() int32 { return min(max((t.Width-600)/8, 26), 80) }

// hasFrames reports whether the groups have frames. The first minute begins without the term.
func (t *topicView) hasFrames() bool { return !t.plain || len(t.scenes) > 1 || len(t.windows) > 1 }

func (t *topicView) hasCoordinator(s *scene) bool {
	return s == t.scene && t.parts.Has(picture.Coordinator)
}

func (t *topicView) hasEffects(s *scene) bool {
	return t.parts.Has(picture.Effects) && (s.group.Effects > 0 || lists.Has(s.group.Members, func(m frame.Member) bool { return m.HasSink }))
}

// frameHeight returns the height of a group's frame, if its windows have a height.
func (t *topicView) frameHeight(s *scene, window int32) int32 {
	height := frameHead + int32(len(s.windows))*(window+windowGap)
	if t.hasCoordinator(s) {
		height += panelHeight + windowGap
	}
	if t.hasEffects(s) {
		height += panelHeight + windowGap
	}
	return height + 1
}

func (t *topicView) framesHeight(window int32) (height int32) {
	for _, s := range t.scenes {
		height += t.frameHeight(s, window) + windowGap
	}
	return height
}

// planWindows chooses the height of the windows, and reports whether they fit beside the rows.
func (t *topicView) planWindows() bool {
	heights := []int32{tallWindow, mediumWindow, touchSize + 2, barHeight}
	if t.past || t.plain || !t.large && !t.parts.Has(picture.Lag) {
		heights = heights[1:] // they have no second line
	}
	i := slices.IndexFunc(heights, func(height int32) bool { return t.framesHeight(height) <= t.area.H+windowGap })
	t.window = heights[max(i, 0)]
	return i >= 0
}

// placeWindows puts the first window of each group beside its first row, as far as the other frames allow.
func (t *topicView) placeWindows() {
	top, below := t.area.Y+1, t.framesHeight(t.window)
	for _, s := range t.scenes {
		if len(s.rows) > 0 {
			if p := t.partitionOf(s.rows[0].logIndex); p != nil {
				top = max(top, min(p.tray.middle()-t.window/2-frameHead, t.area.bottom()-below+windowGap-1))
			}
		}
		s.frame = Rect{t.Width - t.frameWidth(), top, t.frameWidth() - 1, t.frameHeight(s, t.window)}
		for i := range s.windows {
			s.windows[i].at = Rect{s.frame.X + framePad, top + frameHead + int32(i)*(t.window+windowGap), s.frame.W - 2*framePad, t.window}
		}
		top, below = s.frame.bottom()+windowGap, below-s.frame.H-windowGap
	}
}

// drawConsumers draws all consumers, and returns their lower edge. The rows end at the parameter bottom.
func (t *topicView) drawConsumers(bottom int32) int32 {
	if t.readers != readersBeside {
		return t.drawFoot(bottom)
	}
	for _, s := range t.scenes {
		t.drawFrame(s)
		for i := range s.windows {
			w := &s.windows[i]
			c := t.consumerCard(s, w)
			t.drawWires(w, c.id)
			t.drawCard(&c, w.at)
		}
		bottom = max(bottom, s.frame.bottom())
	}
	return bottom
}

// drawFrame draws a group's frame, its name, and the panels below its windows.
func (t *topicView) drawFrame(s *scene) {
	at, name := s.frame, s.group.Name
	if !t.hasFrames() {
		return
	}
	look := frame.LookFrame
	if s == t.scene && len(t.scenes) > 1 {
		look = frame.LookChosenFrame
	}
	t.Add("frame "+name, frame.FormBox, look, at)
	head := Rect{at.X + framePad + 2, at.Y, at.W - 2*framePad - 2, frameHead}
	width := min(TextWidth(name, 16), head.W)
	t.Text("group "+name, frame.FormText, frame.LookStrong, head.X, head.middle()+1, width, name).Size = 16
	kinds := []string{texts.Say("consumer group"), texts.Say("group")}
	if s.isShare() {
		kinds = []string{texts.Say("share group"), kinds[1]}
	}
	if !t.plain || len(t.scenes) > 1 {
		t.say("group kind "+name, frame.FormText, frame.LookFaint, Rect{head.X + width + 4, head.middle() + 2, head.W - width - 4, 0}, SmallFont, kinds...)
	}
	if s != t.scene && t.sharesTopic(s) && !t.plain {
		a := showGroup(s.group)
		t.control("group "+name, "", a.Label, head, a)
		t.lastControlIs("group "+name, about("group", name))
	} else if !t.past && !t.plain {
		t.inspect("group "+name, "group "+name, about("group", name), name, head)
	}
	panel := Rect{at.X + framePad, at.Y + frameHead + int32(len(s.windows))*(t.window+windowGap), at.W - 2*framePad, panelHeight}
	if t.hasEffects(s) {
		t.drawEffects(s, panel)
		panel.Y += panelHeight + windowGap
	}
	if t.hasCoordinator(s) {
		t.drawCoordinator(panel)
	}
}

// sharesTopic reports whether the boxes of a group's topic have the colours of another group.
func (t *topicView) sharesTopic(s *scene) bool {
	return lists.Has(s.rows, func(r row) bool { p := t.partitionOf(r.logIndex); return p != nil && p.scene != s })
}

// wireTo returns the path from a partition to a window.
func (p *partition) wireTo(window Rect) path {
	return path{{to: point{p.tray.right(), p.tray.middle()}}, {point{window.X, window.middle()}, true}}
}

// drawWires joins a window to the partitions that it reads, and to the topic that it writes.
func (t *topicView) drawWires(w *window, id string) {
	for _, r := range w.rows {
		if p := t.partitionOf(r.logIndex); p != nil {
			t.drawPath("wire "+r.id+" "+id, frame.LookWire, w.reader.Color, p.wireTo(w.at))
		}
	}
	const head = 9
	for i := 0; w.member != nil && w.member.Output != "" && !w.stopped && i < len(t.partitions); i++ {
		if p := &t.partitions[i]; t.Frame.Topics[p.log.Topic].Name == w.member.Output && p.log.Partition < maxArrows {
			end := point{p.tray.right() + head, p.tray.Y + p.tray.H/4}
			t.drawPath("output "+p.id+" "+id, frame.LookWire, 0, path{{to: point{w.at.X, w.at.bottom() - 9}}, {end, true}})
			t.Add("output "+p.id+" "+id, frame.FormArrow, frame.LookWire, Rect{end.x, end.y, -head, 0})
		}
	}
}

// consumerCard returns the card of a consumer.
func (t *topicView) consumerCard(s *scene, w *window) card {
	c := t.windowCard(s, w)
	m := w.member
	if t.plain {
		if c.about = ""; w.reads() && len(t.partitions) == 1 {
			c.status = []string{texts.Say("a billing program"), texts.Say("bills")}
		}
		return c
	}
	t.addMenu(&c, s, w)
	if m == nil || w.stopped {
		return c
	}
	if t.parts.Has(picture.Heartbeats) && m.Session.Total > 0 {
		if c.sign = noHeartbeat; m.Session.Total-m.Session.Left < heartbeatMs {
			c.sign = heartbeat
		}
	}
	switch {
	case t.parts.Has(picture.Lag) && w.reads() && !s.isShare():
		c.detail = []string{texts.Say("lag: {0}", texts.Count(m.Lag, "{0} record", "{0} records")), lagText(m.Lag)}
	case m.Output != "":
		c.detail = []string{texts.Say("writes to {0}", m.Output), texts.Say("to {0}", m.Output)}
	case w.reads() && w.reader.Kind == rebalance.Simulated:
		c.detail = t.workOf(s, w)
	}
	return c
}

// windowCard returns the card of a consumer, as both views have it.
func (l *layout) windowCard(s *scene, w *window) card {
	c := card{id: w.reader.Name, list: "group " + s.group.Name, name: w.reader.Name, status: w.status, color: w.reader.Color, stopped: w.stopped, faulty: w.faulty}
	if s != l.scene {
		c.id += " in " + s.group.Name
	}
	if l.Frame.Live || w.reader.Kind != rebalance.Simulated {
		c.kind = [...]string{texts.Say("simulated"), texts.Say("a browser tab"), texts.Say("a real client")}[w.reader.Kind]
	}
	if m := w.member; m != nil {
		if c.about, c.countdown = aboutMember(s.group, m), m.Awaited; w.stopped {
			c.countdown = m.Session
		}
	}
	if s.past || l.NoControls {
		c.kind = ""
	}
	if tag := s.tagOf(w); tag != "" {
		c.status = nil
		for _, status := range w.status {
			c.status = append(c.status, texts.Say("{0}, {1}", tag, status))
		}
		if w.reads() { // The wires show its partitions.
			c.status = append(c.status, tag)
		}
		c.status = append(c.status, w.status...)
	}
	return c
}

// tagOf returns the setting that makes a running consumer differ from the others in a story, or "".
func (s *scene) tagOf(w *window) string {
	switch _, migrating := s.history.Migration(); {
	case w.who == nil || w.stopped || w.faulty:
	case migrating:
		return w.who.Protocol.Name()
	case w.who.Static:
		return texts.Say("static")
	}
	return ""
}

// addMenu gives a consumer's card the buttons that act on the consumer.
func (t *topicView) addMenu(c *card, s *scene, w *window) {
	if s.past || t.NoControls {
		return
	}
	c.menu = t.consumerActions(s, w)
	if closing, ok := t.closeAction(w); ok {
		c.closing = &closing
	}
}

// workOf says on which record a consumer works right now.
func (t *topicView) workOf(s *scene, w *window) []string {
	for _, r := range w.rows {
		for i := 0; r.mark != nil && i < len(r.mark.Work); i++ {
			work := &r.mark.Work[i]
			if work.Name != w.reader.Name {
				continue
			}
			wordings := []string{texts.Say("works on offset {0}", number(work.Offset)), texts.Say("works")}
			if cell := t.cellsOf(r.log, work.Offset, work.Offset+1)[0]; s.group.Name == billing && cell.Key != "" && cell.Value != "" {
				return append([]string{texts.Say("bills {0}'s {1}", cell.Key, cell.Value)}, wordings...)
			}
			return wordings
		}
	}
	return []string{" "} // the status keeps its place
}

// effectsOf says what a group has done outside the cluster.
func effectsOf(g *frame.Group) []string {
	count := texts.Count(g.Effects, "{0} effect", "{0} effects")
	if g.Name == billing {
		count = texts.Count(g.Effects, "{0} bill", "{0} bills")
	}
	if g.Repeats > 0 {
		return []string{texts.Say("{0}, {1} twice", count, number(g.Repeats)), texts.Say("{0} twice", number(g.Repeats))}
	}
	return []string{count}
}

// drawEffects draws a slip for each effect of a group. Repeated effects come last.
func (t *topicView) drawEffects(s *scene, at Rect) {
	const pitch = 12
	g, id := s.group, "effects "+s.group.Name
	t.Add(id, frame.FormBox, frame.LookPanel, at)
	t.say(id+" count", frame.FormText, lineOrStrong(g.Repeats > 0), Rect{at.X + 9, at.Y + 13, at.W - 12, 0}, 14, effectsOf(g)...)
	shown := min(g.Effects, int64(at.W-14)/pitch)
	for i := range shown {
		look := frame.LookSlip
		if shown-i <= g.Repeats {
			look = frame.LookExtraSlip
		}
		t.Add(id+" "+number(i), frame.FormBox, look, Rect{at.X + 9 + int32(i)*pitch, at.Y + 24, pitch - 3, 13})
	}
}

func (t *topicView) drawCoordinator(at Rect) {
	name, state := texts.Say("Group coordinator"), t.coordinator
	t.Add("coordinator", frame.FormBox, frame.LookPanel, at)
	if at.H < panelHeight {
		owner := texts.Say("Coordinator")
		if len(t.Frame.Groups) > 1 { // This bar stands in no group's frame.
			owner = texts.Say("Coordinator of {0}", t.Group)
		}
		t.say("coordinator state", frame.FormText, frame.LookPlain, Rect{at.X + 9, at.middle(), at.W - 12, 0}, 14, texts.Say("{0}: {1}", owner, state), state)
	} else if NeededWidth(frame.LookPlain, state, SmallFont) > at.W-12 {
		t.say("coordinator state", frame.FormText, frame.LookPlain, Rect{at.X + 9, at.middle(), at.W - 12, at.H}, SmallFont, state)
	} else {
		t.say("coordinator name", frame.FormText, frame.LookStrong, Rect{at.X + 9, at.Y + 13, at.W - 12, 0}, 14, name, texts.Say("Coordinator"))
		t.say("coordinator state", frame.FormText, frame.LookPlain, Rect{at.X + 9, at.Y + 30, at.W - 12, 0}, 14, state)
	}
	if t.index >= 0 && !t.Polled {
		t.control("coordinator", "", name, at, frame.Action{Kind: frame.ActionWhy, Label: name, Value: "group " + texts.DoubleQuote(t.Group),
			Hint: texts.Say("The broker that keeps the group's members and offsets. Each rebalance raises the number of the generation or epoch.")})
	}
}
