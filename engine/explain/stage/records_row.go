package stage

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/history"
)

// maxLostShown is the number of lost records that a row shows behind the end of its log.
const maxLostShown = 4

// maxNumberedRows is the greatest number of rows in which each record shows its offset. In more rows, each fifth record
// does. So many numbers would be hard to read, and slow to paint.
const maxNumberedRows = 8

// drawRow draws one partition: its number, its records, and the lines of its groups.
func (v *records) drawRow(r *recordRow) {
	log, pitch := &v.Frame.Logs[r.log], v.pitchOf(r)
	id := v.Frame.Topics[log.Topic].Name + "-" + number(log.Partition)
	v.drawNumber(r, log, id)
	slot := Rect{v.right - v.style.cell + boxGap, r.boxes.Y, v.style.cell - boxGap, r.boxes.H}
	if r.bus > 0 {
		from := r.bus
		if i := slices.IndexFunc(v.rows, func(o recordRow) bool { return o.log == r.log }); i > 0 && v.rows[i-1].bus == r.bus {
			from = v.rows[i-1].boxes.bottom()
		}
		v.drawPath("wire "+id, frame.LookWire, 0, path{{to: point{v.slotX(), from}}, {to: point{v.slotX(), slot.Y}}})
	}
	n := max(1, (slot.X-boxGap-v.left)/pitch)
	at := Rect{slot.X - boxGap - n*pitch, r.boxes.Y, n * pitch, r.boxes.H}
	first := min(lostEnd(log), log.LEO+maxLostShown) - int64(n)
	if focus, ok := v.focusOf(r, first); ok && n >= 4 {
		kept := min((n-1)/2, 6)
		from := min(max(focus-int64(kept/4), 0), first)
		r.strips = append(r.strips, v.newStrip("old "+id, r.log, Rect{at.X, at.Y, kept * pitch, at.H}, r.at.Y, r.at.bottom(), pitch, stripMargin, from))
		v.Text("gap "+id, frame.FormCentered, frame.LookFaint, at.X+kept*pitch+pitch/2+2, at.middle(), pitch, "…")
		at.X, at.W, first = at.X+(kept+1)*pitch, at.W-(kept+1)*pitch, first+int64(kept+1)
	}
	r.strips = append(r.strips, v.newStrip("new "+id, r.log, at, r.at.Y, r.at.bottom(), pitch, v.style.cell, first))
	for i := range r.strips {
		v.drawStrip(r, &r.strips[i], i == len(r.strips)-1)
	}
	v.Add("next "+id, frame.FormBox, frame.LookNext, slot).About = aboutLog(v.Frame, "cell", log, number(log.LEO))
}

// pitchOf returns the distance between the records of a row. A box that shows its offset grows with the digits.
func (v *records) pitchOf(r *recordRow) int32 {
	if v.style.ruler > 0 {
		return v.style.cell
	}
	return max(v.style.cell, int32(len(number(v.Frame.Logs[r.log].LEO)))*digitWidth+2*boxGap)
}

// drawNumber draws the number of a partition.
func (v *records) drawNumber(r *recordRow, log *frame.Log, id string) {
	look := frame.LookStrong
	if log.Problem != "" {
		look = frame.LookAlert
	}
	v.Text("label "+id, frame.FormText, look, 2, r.boxes.middle(), 26, number(log.Partition)).Size = min(17, r.boxes.H)
	place := Rect{0, r.at.Y, max(v.left, pointerSize+2), max(r.at.H, pointerSize)}
	if v.Narrow() && r.at.H >= touchSize {
		place = Rect{0, max(r.at.Y, r.boxes.middle()-touchSize/2), touchSize, touchSize}
	}
	v.inspect("partition "+id, "partitions", aboutLog(v.Frame, "log", log), texts.Say("Partition {0}", number(log.Partition)), place)
}

// focusOf returns an offset below first that the headline is about: the user's record, or records with a fault.
func (v *records) focusOf(r *recordRow, first int64) (offset int64, ok bool) {
	f, log := v.Frame, &v.Frame.Logs[r.log]
	if len(f.Answers) > 0 && int(f.Answers[0].Log) == r.log {
		return f.Answers[0].Offset, f.Answers[0].Offset < first
	}
	if f.Headline.Tone != history.ToneBad && len(f.Troubles) == 0 && !f.Paused {
		return 0, false
	}
	for i := range log.Ranges {
		x := &log.Ranges[i]
		switch look, _, _ := rangeMark(f, x); {
		case x.Kind == frame.RangeOpen:
			return x.First, x.First < first
		case !isHarm(look) || x.Kind == frame.RangeAborted:
		case x.End > first:
			return 0, false // such records are in sight
		case x.End > offset:
			offset, ok = max(x.First, x.End-3), true
		}
	}
	return offset, ok
}

// drawStrip draws the records of a strip and all their marks. Labels get their places in the order of importance.
func (v *records) drawStrip(r *recordRow, s *strip, isNewest bool) {
	f, log := v.Frame, &v.Frame.Logs[r.log]
	v.drawBoxes(r, s)
	above, lanes := &lane{y: s.at.Y - 10}, make([]lane, len(r.marks))
	if v.style.ruler == 0 {
		above.reserve(0, v.Width)
	}
	above.reserve(r.strips[0].row.X, r.note)
	for i, m := range r.marks {
		lanes[i].y = v.lineY(r, i)
		v.drawLine(s, &lanes[i], m)
	}
	if isNewest && log.Problem != "" {
		s.label(above, "problem", frame.LookAlert, 0, log.Problem)
	}
	for _, harms := range [...]bool{true, false} {
		for i := len(log.Ranges) - 1; i >= 0; i-- {
			v.drawRange(r, s, &log.Ranges[i], harms, above, lanes)
		}
	}
	for i, m := range r.marks {
		v.nameLine(r, s, &lanes[i], &f.Marks[m])
	}
	v.drawEdges(s, log, above)
	every := max(1, (int64(len(number(log.LEO)))*digitWidth+8)/int64(s.pitch)*5)
	if log.LEO > 12 && s.pitch < 45 {
		every = 5
	}
	for o := max(s.first, log.LogStart); o < min(s.end, log.LEO); o++ {
		width, box := int32(len(number(o)))*digitWidth+4, s.box(o)
		if x, free := above.find(box.X+(box.W-width)/2, width, s.row.X, s.row.right(), 0); free && o%every == 0 {
			text := s.add("", frame.FormCentered, frame.LookFaint, Rect{X: x + width/2, Y: above.y})
			text.Offset, text.Size = o, smallFont
		}
	}
}

// drawBoxes draws the records of a strip. A record is pale if each group of its partition has processed it.
func (v *records) drawBoxes(r *recordRow, s *strip) {
	f, log := v.Frame, &v.Frame.Logs[r.log]
	from, source := max(s.first-glidingOut, 0), *log
	if from < log.First && s.end < log.LEO && v.ReadCells != nil {
		source.First = from
		if source.Cells, source.Words = v.ReadCells(log, from, int(s.end-from)); len(log.Words) == 0 {
			source.Words = nil
		}
	}
	reached, readers := log.LEO, 0
	for i := range f.Marks {
		if m := &f.Marks[i]; int(m.Log) == r.log {
			reached, readers = min(reached, m.Reached), readers+1
		}
	}
	for o := from; o < s.end; o++ {
		cell, word := cellAt(&source, o)
		look, text := cellLook(log, o, cell)
		switch harm := harmAt(log, o, readers); {
		case o >= log.LEO || o < log.LogStart && harm == frame.LookLost:
			look, text, cell = frame.LookLost, " ", 0
		case o < log.LogStart:
			continue
		case look == frame.LookNoRecord:
		case harm == frame.LookTwice || harm == frame.LookMissed:
			look = harm
		case look == frame.LookKeyed && readers > 0 && o < reached && !isBeforeStart(log, o):
			look = frame.LookPale
		}
		if text == "" && v.style.ruler > 0 && o >= source.First { // an unknown key is not the lack of a key
			text = cmp.Or(shortWord(word, s.pitch), frame.Label(cell), "·")
		}
		if text == "" && len(v.rows) > maxNumberedRows && o%5 != 0 && (look == frame.LookKeyed || look == frame.LookPale || look == frame.LookUnreadable) {
			text = " "
		}
		s.addRecord(o, look, cell, text)
		s.markOwn(f, log, o)
	}
}

// shortWord returns as much of a key as fits a box.
func shortWord(word string, pitch int32) string {
	letters := []rune(word)
	if len(letters) > 0 && letters[0] >= 0x1100 {
		pitch = pitch * 2 / 3
	}
	if n := int(pitch / digitWidth); len(letters) > n {
		return string(letters[:n-1]) + "…"
	}
	return word
}

// isBeforeStart reports whether a new group has started behind a record, and so has not processed it.
func isBeforeStart(log *frame.Log, offset int64) bool {
	return slices.ContainsFunc(log.Ranges, func(x frame.Range) bool {
		return x.Kind == frame.RangeBeforeStart && offset >= x.First && offset < x.End
	})
}

// harmAt returns the look that a fault gives to a record's own box. With several groups, the group's line shows it.
func harmAt(log *frame.Log, offset int64, readers int) frame.Look {
	for i := range log.Ranges {
		switch x := &log.Ranges[i]; {
		case offset < x.First || offset >= x.End:
		case x.Kind == frame.RangeUnread:
			return frame.LookLost
		case readers == 1 && x.Kind == frame.RangeRepeated:
			return frame.LookTwice
		case readers == 1 && (x.Kind == frame.RangeMissed || x.Kind == frame.RangeSkipped):
			return frame.LookMissed
		}
	}
	return frame.LookPlain
}

// drawRange draws the bar and the label of a range, if the range is a fault or is none, as harms says. The range of
// a group is on the line of that group.
func (v *records) drawRange(r *recordRow, s *strip, x *frame.Range, harms bool, above *lane, lanes []lane) {
	look, text, ofGroup := rangeMark(v.Frame, x)
	left, width := s.span(x.First, x.End)
	line := slices.IndexFunc(r.marks, func(m int) bool { return v.Frame.Marks[m].Group == x.Group })
	if isHarm(look) != harms || width <= 0 || ofGroup && line < 0 {
		return
	}
	id, ink, n := "range "+number(int(x.Kind))+" "+number(x.Group)+" "+number(x.First), look, above
	if s.hasShape(id) {
		return
	}
	bar := Rect{s.x(x.First) + boxGap, s.at.bottom() + 2, s.x(x.End) - s.x(x.First) - boxGap, 0}
	if ofGroup && v.style.line >= labeledLine {
		n = &lanes[line]
	}
	if ofGroup && len(r.marks) > 1 {
		if bar.Y = lanes[line].y - v.style.line/2 + 1; !v.Narrow() {
			text = texts.Say("{0}: {1}", v.Frame.Groups[x.Group].Name, text)
		}
	}
	switch {
	case look != frame.LookTwice && look != frame.LookMissed:
		s.add(id, frame.FormLine, look, bar)
	case harmAt(&v.Frame.Logs[r.log], x.First, len(r.marks)) != look || len(r.marks) > 1:
		bar.Y, bar.H = bar.Y-1, 4
		s.add(id, frame.FormBox, look, bar)
	}
	if harms {
		ink = frame.LookAlert
	}
	if wide := TextWidth(text, smallFont); harms && wide > s.row.W && len(r.strips) > 1 && v.style.ruler > 0 && r.note == 0 {
		r.note = min(wide+4, r.boxes.W) // the label of old records reaches over the gap
		v.small(s.id+" label "+id, frame.FormText, ink, s.row.X+boxGap, above.y, r.note, text)
		above.reserve(s.row.X, r.note)
	} else if s.label(n, "label "+id, ink, left+width/2, text) == nil && harms && n != above {
		s.label(above, "label "+id, ink, left+width/2, text)
	}
}

// hasShape reports whether the strip has drawn a range already. A frame can list the same records twice.
func (s *strip) hasShape(id string) bool {
	has := slices.Contains(s.ranges, id)
	s.ranges = append(s.ranges, id)
	return has
}

// drawEdges draws the log start offset after a deletion, and the high watermark while records wait for it.
func (v *records) drawEdges(s *strip, log *frame.Log, above *lane) {
	if log.LogStart > 0 && s.has(log.LogStart) {
		s.add("start", frame.FormLine, frame.LookUnread, Rect{s.x(log.LogStart) + 1, s.at.Y - 3, 0, s.at.H + 6}).About = aboutLog(v.Frame, "edge", log, "start")
	}
	if log.HW < log.LEO && s.has(log.HW) && len(v.Frame.Troubles) > 0 {
		s.drawWatermark(v.Frame, log)
		s.label(above, "watermark label", frame.LookPrompt, s.x(log.HW)+64, texts.Say("high watermark {0}", number(log.HW)))
	}
	gaps, end := int64(0), int64(0)
	for o, n := max(s.first, log.First), int64(0); o < min(s.end, log.LEO); o++ {
		if cell, _ := cellAt(log, o); cell&frame.CellGap == 0 {
			n = 0
		} else if n++; n > gaps {
			gaps, end = n, o+1
		}
	}
	if gaps > 0 {
		s.label(above, "compacted", frame.LookFaint, (s.x(end-gaps)+s.x(end))/2, texts.Say("compacted"))
	}
}

// drawWatermark draws the high watermark of a log, as a pointer from above.
func (s *strip) drawWatermark(f *frame.Frame, log *frame.Log) {
	s.add("watermark", frame.FormPointer, frame.LookWatermark, Rect{X: max(s.x(log.HW)+1, s.at.X+6), Y: s.at.Y + 3, H: -8}).About = aboutLog(f, "edge", log, "hw")
}

// labeledLine is the least height of a group's line that has room for texts.
const labeledLine = 16

// lineY returns the centre of a group's line in a row.
func (v *records) lineY(r *recordRow, line int) int32 {
	return r.boxes.bottom() + spanLane + int32(line)*v.style.line + v.style.line/2
}

// ownerOf returns the name and the colour of a partition's owner, or the name of its group.
func ownerOf(f *frame.Frame, m *frame.Mark) (name string, color uint8) {
	if g := &f.Groups[m.Group]; m.Member >= 0 {
		return g.Members[m.Member].Name, g.Members[m.Member].Color
	}
	return f.Groups[m.Group].Name, 0
}

// drawLine draws how far a group is: its committed offset, what it has processed since, what it has taken, and its
// position.
func (v *records) drawLine(s *strip, n *lane, mark int) {
	f, m := v.Frame, &v.Frame.Marks[mark]
	g, log, size := &f.Groups[m.Group], &f.Logs[m.Log], min(max(v.style.line/2, 5), 10)
	_, color := ownerOf(f, m)
	id, about := g.Name+" ", aboutLog(f, "mark", log, g.Name)
	add := func(name string, form frame.Form, look frame.Look, r Rect) {
		shape := s.add(id+name, form, look, r)
		shape.Color, shape.About = color, about
	}
	from := max(m.Committed, log.LogStart)
	if m.Committed < 0 && m.Reached <= log.LogStart {
		from = max(from, min(m.Position, m.Processed))
	}
	for _, part := range [...]struct {
		look frame.Look
		end  int64
	}{{frame.LookUncommitted, m.Reached}, {frame.LookTaken, m.Position}, {frame.LookUnread, log.LEO}} {
		if _, width := s.span(from, part.end); width > 0 && g.Kind != frame.KindShare && v.style.line > 0 {
			add(number(int(part.look)), frame.FormLine, part.look, Rect{s.x(from) + 1, n.y, s.x(part.end) - s.x(from), 0})
		}
		from = max(from, part.end)
	}
	handle := frame.Handle{Mark: uint16(mark), Offset: max(m.Committed, log.LogStart), Y: n.y}
	if lists.Has(g.Members, func(m frame.Member) bool { return m.ID != "" && m.State != frame.MemberGone }) {
		handle.Warning = texts.Say("Kafka refuses this while {0} has members. Close them first, or move the position.", g.Name)
	}
	if m.Committed >= 0 && s.has(m.Committed) {
		add("committed", frame.FormPointer, frame.LookCommitted, Rect{X: s.x(m.Committed) + 1, Y: n.y - size/2 - 1, H: size})
		n.reserve(s.x(m.Committed)-size, 2*size+2)
	}
	v.addHandle(s, handle)
	if m.Position < 0 {
		return
	}
	handle = frame.Handle{Mark: uint16(mark), Position: true, Offset: m.Position, Y: n.y}
	if m.Position == m.Committed {
		handle.X = size + 4 // beside the pointer
	}
	if x := s.x(m.Position) + 1 + handle.X; s.has(m.Position) && v.style.line > 0 {
		add("position", frame.FormDiamond, frame.LookPosition, Rect{X: x, Y: n.y, H: size + 2})
		n.reserve(x-size/2-2, size+4)
	}
	v.addHandle(s, handle)
}

// addHandle lets the user drag an offset. An offset that is out of sight is at the left edge of the row.
func (v *records) addHandle(s *strip, h frame.Handle) {
	h.X += max(s.x(h.Offset), s.at.X)
	i := slices.IndexFunc(v.Handles, func(o frame.Handle) bool { return o.Mark == h.Mark && o.Position == h.Position })
	if i < 0 {
		v.Handles = append(v.Handles, h)
	} else if h.Offset >= s.first {
		v.Handles[i] = h
	}
}

// nameLine names a group's line beside its committed offset. An arrow points to a group that is out of sight.
func (v *records) nameLine(r *recordRow, s *strip, n *lane, m *frame.Mark) {
	name, color := ownerOf(v.Frame, m)
	at := max(m.Committed, v.Frame.Logs[m.Log].LogStart)
	if v.style.line < labeledLine && (at >= s.first || v.style.line == 0) || v.Frame.Groups[m.Group].Kind == frame.KindShare || at > s.end || len(r.strips) > 1 && s != &r.strips[0] && at <= r.strips[0].end {
		return
	}
	if letters := []rune(name); len(letters) > 14 {
		name = "…" + string(letters[len(letters)-12:])
	}
	if v.style.line < labeledLine {
		name = ""
	}
	if at < s.first {
		name = strings.TrimSpace("◂ " + name)
	}
	if label := s.label(n, "name "+v.Frame.Groups[m.Group].Name, frame.LookName, s.x(at)-TextWidth(name, smallFont)/2-12, name); label != nil {
		label.Color = color
	}
}
