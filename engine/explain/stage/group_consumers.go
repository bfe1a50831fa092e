package stage

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/rebalance"
)

// Sizes of the consumers' part of the picture, in CSS pixels.
const (
	windowWidth          = 256
	minWindow, maxWindow = 46, 74
	windowGap            = 8
	barWindow, barGap    = 28, 4 // a window that is only its title bar
	button               = 30    // in a title bar
	wiresWidth           = 132
	coordinatorHeight    = 48
	ownerWidth           = 150 // a consumer that stands at its row
	chipWidth, chipPitch = 84, 30
)

// fitsWindows reports whether n windows and the coordinator fit into a height.
func fitsWindows(n int, height int32) bool {
	return int32(n)*(barWindow+barGap)+coordinatorHeight <= height
}

// drawWindows draws the rows, a window for each consumer, and the wires between them.
func (l *layout) drawWindows(s *scene, area Rect) (height int32) {
	column := Rect{area.right() - windowWidth, area.Y + 1, windowWidth - 1, 0}
	g := newRowGeometry(Rect{area.X, area.Y, area.W - windowWidth - min(wiresWidth, area.W/9), area.H}, len(s.rows))
	l.drawRows(s, g)
	n := int32(len(s.windows))
	height = max(g.area.H, min(area.H, n*(maxWindow+windowGap)+coordinatorHeight))
	pitch := min((height-coordinatorHeight)/max(1, n), maxWindow+windowGap)
	size := pitch - windowGap
	if size < minWindow {
		size = min(pitch-barGap, barWindow+barGap)
	}
	sortWindows(s.windows)
	for i := range s.windows {
		w, at := &s.windows[i], Rect{column.X, column.Y + int32(i)*pitch, column.W, size}
		for j := range s.rows {
			if from := g.row(j); s.rows[j].reader == w.reader {
				l.Add("wire "+s.rows[j].id, frame.FormCurve, frame.LookWire, Rect{from.right() + 10, from.middle(), at.X - from.right() - 10, at.middle() - from.middle()}).Color = w.reader.Color
			}
		}
		l.drawWindow(w, at)
	}
	for j := range s.rows {
		if from := g.row(j); s.rows[j].reader == nil {
			l.Text("unread "+s.rows[j].id, frame.FormText, frame.LookAlert, from.right()+10, from.middle(), column.X-from.right()-12, texts.Say("nobody reads"))
		}
	}
	l.drawCoordinator(s, Rect{column.X, area.Y + height - coordinatorHeight, column.W, coordinatorHeight})
	return height
}

// sortWindows orders windows by name. The range assignor does so too, so the wires of the first assignment do not
// cross. A window never moves because of a rebalance.
func sortWindows(windows []window) {
	lists.SortBy(len(windows), func(i, j int) bool { return windows[i].reader.Name < windows[j].reader.Name },
		func(i, j int) { windows[i], windows[j] = windows[j], windows[i] })
}

func (l *layout) drawWindow(w *window, at Rect) {
	id, color, bar := w.reader.Name, w.reader.Color, Rect{at.X, at.Y, at.W, min(32, at.H/2+2)}
	name, kind, where := frame.LookOnColor, frame.LookOnColor, kindText(w.reader)
	if at.H < minWindow {
		if bar = at; !w.reads { // the wires show what the others do
			where = w.status
		}
	}
	free := at.W - 12 - 2*button
	if w.who == nil {
		free += 2*button - 6
	} else if w.stopped {
		free += button
	}
	if w.stopped {
		name, kind = frame.LookName, frame.LookFaint
		l.Add("window "+id, frame.FormBox, frame.LookStopped, at)
	} else {
		l.Add("window "+id, frame.FormBox, frame.LookWindow, at).Color = color
		look := frame.LookTitleBar
		if bar == at {
			look = frame.LookBar
		}
		l.Add("bar "+id, frame.FormBox, look, bar).Color = color
	}
	width := min(TextWidth(id, 17), free)
	if rest := free - width - 6; rest > 60 {
		l.Text("kind "+id, frame.FormRight, kind, at.X+8+free, bar.middle()+1, rest, where).Size = 13
		width = free - 6 - min(rest, TextWidth(where, 13))
	}
	title := l.Text("name "+id, frame.FormText, name, at.X+12, bar.middle(), width, id)
	title.Color, title.Size = color, 17
	if bar != at {
		l.Text("status "+id, frame.FormText, frame.LookPlain, at.X+12, (bar.bottom()+at.bottom())/2, at.W-20, w.status)
	}
	if w.who != nil {
		l.addWindowButtons(w, bar)
	}
}

func (l *layout) addWindowButtons(w *window, bar Rect) {
	id := w.reader.Name
	menu, first := Rect{bar.right() - button - 2, bar.Y, button, bar.H}, len(l.Controls)
	if closing, ok := l.closeAction(w); ok {
		l.control("close "+id, "×", closing.Label, menu, closing)
		menu.X -= button
	}
	l.control("menu "+id, "•••", id, menu, l.consumerActions(w)...)
	for i := range l.Controls[first:] {
		l.Controls[first+i].OnColor = !w.stopped
	}
}

func (l *layout) drawCoordinator(s *scene, at Rect) {
	l.Add("coordinator", frame.FormBox, frame.LookCoordinator, at)
	if at.H < coordinatorHeight {
		l.Text("coordinator state", frame.FormText, frame.LookPlain, at.X+10, at.middle(), at.W-16, texts.Say("{0}: {1}", texts.Say("Coordinator"), s.coordinator))
	} else {
		l.Text("coordinator name", frame.FormText, frame.LookStrong, at.X+12, at.Y+15, at.W-20, texts.Say("Group coordinator"))
		l.Text("coordinator state", frame.FormText, frame.LookPlain, at.X+12, at.Y+33, at.W-20, s.coordinator)
	}
	if l.index >= 0 && !l.Polled {
		l.control("coordinator", "", texts.Say("Group coordinator"), at, frame.Action{Kind: frame.ActionWhy, Label: texts.Say("Group coordinator"), Value: "group " + texts.DoubleQuote(l.Group),
			Hint: texts.Say("The broker that keeps the group's members and offsets. Each rebalance raises the number of the generation or epoch.")})
	}
}

// drawOwners draws the rows, each with the name of its reader at its end.
func (l *layout) drawOwners(s *scene, area Rect, width int32) (height int32) {
	g := newRowGeometry(Rect{area.X, area.Y, area.W - width - 12, area.H}, len(s.rows))
	l.drawRows(s, g)
	place := func(i int) Rect { return Rect{area.right() - width, g.row(i).Y - 2, width - 1, g.box + 4} }
	for i := range s.rows {
		if r := &s.rows[i]; r.reader == nil {
			l.Text("unread "+r.id, frame.FormCentered, frame.LookAlert, place(i).X+width/2, place(i).middle(), width, texts.Say("nobody reads"))
		} else {
			owner := l.Add("owner "+r.id, frame.FormBox, frame.LookWindow, place(i))
			owner.Color, owner.Text = r.reader.Color, r.reader.Name
		}
	}
	l.controlOwners(s, place)
	return g.area.H
}

// controlOwners lets the place of each row open the menu of its reader.
func (l *layout) controlOwners(s *scene, place func(row int) Rect) {
	for i := range s.rows {
		r := &s.rows[i]
		if at := slices.IndexFunc(s.windows, func(w window) bool { return w.reader == r.reader }); at >= 0 && s.windows[at].who != nil {
			l.control("owner "+r.id, "", r.reader.Name, place(i), l.consumerActions(&s.windows[at])...)
		}
	}
}

// drawCrowd draws more consumers than windows fit: readers stand at their rows, and the others are a list.
func (l *layout) drawCrowd(s *scene, area Rect) (height int32) {
	height = max(l.drawOwners(s, Rect{area.X, area.Y, area.W - windowWidth - 28, area.H}, ownerWidth), min(area.H, 240))
	list := Rect{area.right() - windowWidth, area.Y + 28, windowWidth, height - 28 - coordinatorHeight - windowGap}
	if idle := l.drawOthers(s, list); idle > 0 {
		l.Text("idle", frame.FormText, frame.LookStrong, list.X, area.Y+12, list.W, texts.Count(int64(idle), "{0} member has no partition", "{0} members have no partition"))
	}
	l.drawCoordinator(s, Rect{list.X, area.Y + height - coordinatorHeight, windowWidth - 1, coordinatorHeight})
	return height
}

func (l *layout) drawPhone(s *scene, area Rect) (height int32) {
	height = l.drawOwners(s, Rect{area.X, area.Y, area.W, max(area.H-footerHeight, int32(len(s.rows))*minPitch)}, 92)
	if height+footerHeight <= area.H {
		height += footerHeight
		l.drawFooter(s, Rect{area.X, area.Y, area.W, height})
	}
	return height
}

// footerHeight always has room for the consumers that read nothing, so that the rows do not move.
const footerHeight = 2*chipPitch + 2

// drawFooter draws the consumers that read nothing and the coordinator at the bottom of an area.
func (l *layout) drawFooter(s *scene, area Rect) {
	l.drawOthers(s, Rect{area.X, area.bottom() - footerHeight + 2, area.W, chipPitch})
	l.drawCoordinator(s, Rect{area.X, area.bottom() - chipPitch + 2, area.W, chipPitch - 2})
}

// drawOthers lists the consumers that read no partition, and returns how many of them run. Stopped ones come first.
func (l *layout) drawOthers(s *scene, area Rect) (idle int) {
	var list []*window
	for _, stopped := range [...]bool{true, false} {
		for i := range s.windows {
			if w := &s.windows[i]; !w.reads && w.stopped == stopped {
				list = append(list, w)
			}
		}
	}
	columns := max(1, area.W/chipWidth)
	places := int(columns * max(1, area.H/chipPitch))
	roomy := area.H < 2*chipPitch && len(list) > 0 && area.W/int32(len(list)) >= 2*chipWidth // with the status
	if roomy {
		columns = int32(max(len(list), int(area.W/windowWidth)))
	}
	for i, w := range list {
		if !w.stopped {
			idle++
		}
		at := Rect{area.X + int32(i)%columns*(area.W/columns), area.Y + int32(i)/columns*chipPitch, area.W/columns - 4, chipPitch - 4}
		switch {
		case i == places-1 && len(list) > places:
			l.Text("others", frame.FormCentered, frame.LookFaint, at.X+at.W/2, at.middle(), at.W, texts.Say("{0} more", number(len(list)-i)))
		case i < places:
			l.drawChip(w, at, roomy)
		}
	}
	return idle
}

func (l *layout) drawChip(w *window, at Rect, withStatus bool) {
	look, text := frame.LookIdle, w.reader.Name
	if w.stopped {
		look = frame.LookStopped
	}
	if withStatus {
		text = texts.Say("{0}: {1}", text, w.status)
	}
	l.Add("chip "+w.reader.Name, frame.FormBox, look, at).Text = text
	if w.who != nil {
		l.control("chip "+w.reader.Name, "", w.reader.Name, at, l.consumerActions(w)...)
	}
}

// isRunning reports whether a window's consumer is a member whose process runs.
func (w *window) isRunning() bool {
	return !w.stopped && w.who != nil && w.who.State == rebalance.Running
}
