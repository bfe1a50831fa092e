package stage

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/picture"
)

// This file draws how far a group is in a partition: its committed offset, its lag, and what it has fetched.

// progressLine is the place of a group's marks: below the tray, or on the group's own line.
type progressLine struct {
	*row
	at   *partition
	y    int32 // the tip of the committed offset
	size int32 // its height
	lane *lane // nil if there is no room for labels
}

// progressLines returns the places of all groups' marks in a partition.
func (t *topicView) progressLines(p *partition) (lines []progressLine) {
	if len(p.lines) == 0 {
		line := progressLine{row: p.row, at: p, y: p.tray.bottom() - t.pad + 1, size: min(13, max(6, p.bottom-p.tray.bottom()+t.pad-2))}
		if len(p.lanes) > 0 {
			line.lane = &p.lanes[0]
		}
		return []progressLine{line}
	}
	for i, r := range p.lines {
		line := progressLine{row: r, at: p, y: p.tray.bottom() + int32(i)*t.linePitch + 3, size: 7}
		if len(p.lineLanes) > 0 {
			line.y, line.size, line.lane = line.y+6, 11, &p.lineLanes[i]
		}
		lines = append(lines, line)
	}
	return lines
}

// stripAt returns the layer of marks in which the edge before an offset is visible, or nil.
func (p *partition) stripAt(offset int64) *strip {
	for i := range p.marks {
		if p.marks[i].has(offset) {
			return &p.marks[i]
		}
	}
	return nil
}

// drawGroupLine draws the line of one of several groups, in the colours of the consumers that have processed each record.
func (t *topicView) drawGroupLine(p *partition, r *row, y int32) {
	name := r.scene.group.Name
	for i := range p.marks {
		s := &p.marks[i]
		bar := func(id string, look frame.Look, first, end int64, color uint8) {
			if x, width := s.span(first, end); width > 0 { // it does not scroll, because the layer would not cut it
				t.Add(s.id+" "+name+id, frame.FormBox, look, Rect{x, y, width, 5}).Color = color
			}
		}
		bar(" line", frame.LookTrack, r.log.LogStart, r.end, 0)
		for j, run := range r.runs {
			bar(" run "+number(j), frame.LookProcessed, run.first, run.end, run.color)
		}
	}
}

// nameGroupLine writes the name of a group at the beginning of its line.
func (t *topicView) nameGroupLine(line *progressLine) {
	name, look := line.scene.group.Name, frame.LookFaint
	if line.row == line.at.row {
		look = frame.LookStrong
	}
	id := "line " + name + " " + line.id
	if t.inset > 70 {
		t.small(id, frame.FormText, look, t.left+10, line.y-2, t.inset-10, name)
		line.lane.reserve(t.left, t.inset)
		return
	}
	width := min(labelWidth(frame.LookStrong, name), 110)
	if x, ok := line.lane.find(t.left, width, t.right); ok {
		line.lane.reserve(x, width)
		t.small(id, frame.FormText, look, x+4, line.lane.y, width-4, name)
	}
}

// drawCommit draws a committed offset, and lets the user drag it.
func (t *topicView) drawCommit(line *progressLine) {
	p, g := line.at, line.scene.group
	if line.scene.isShare() {
		return
	}
	x := p.marks[0].at.X
	if s := p.stripAt(line.committed); s != nil && line.committed >= 0 {
		x = s.edge(line.committed)
		add, id := s.add, "committed "+g.Name
		if len(p.lines) > 0 && line.lane == nil { // It stands on its group's line, which would cover the layer.
			add, id = t.Add, id+" "+p.id
		}
		pointer := add(id, frame.FormPointer, frame.LookCommitted, Rect{X: x, Y: line.y, H: line.size})
		if line.mark != nil {
			pointer.About = aboutLog(t.Frame, "mark", line.log, g.Name)
		}
		if line.lane != nil {
			line.lane.reserve(x-line.size*2/3, line.size*4/3)
		}
	} else if old := &p.marks[0]; line.committed > old.end && len(p.marks) > 1 { // among the records of the counter
		x = old.at.right() + old.pitch/2 + 2
		t.Add("committed "+g.Name+" "+p.id, frame.FormPointer, frame.LookCommitted, Rect{X: x, Y: line.y, H: line.size})
		if line.lane != nil {
			line.lane.reserve(x-line.size*2/3, line.size*4/3)
		}
	}
	if line.mark == nil || t.Polled {
		return
	}
	handle := frame.Handle{Mark: uint16(line.markIndex), Offset: max(line.committed, line.log.LogStart), X: x, Y: line.y + line.size/2}
	if lists.Has(g.Members, func(m frame.Member) bool { return m.ID != "" && m.State != frame.MemberGone }) {
		handle.Warning = texts.Say("Kafka refuses this while {0} has members. Close them first, or move the position.", g.Name)
	}
	t.Handles = append(t.Handles, handle)
}

// labelBeside writes a label left or right of the mark at x, and reports whether it had room.
func labelBeside(s *strip, n *lane, id string, x int32, text string) bool {
	const clear, reach = 9, 4
	width := labelWidth(frame.LookStrong, text)
	return n != nil && (s.label(n, id, frame.LookStrong, x-clear-width, reach, text) != nil || s.label(n, id, frame.LookStrong, x+clear, reach, text) != nil)
}

// labelOneCommit explains the first committed offset that has room for a label.
func (t *topicView) labelOneCommit(lines []progressLine) {
	wordings := []string{texts.Say("committed: a restart begins here"), texts.Say("a restart begins here"), texts.Say("committed")}
	if t.plain {
		wordings = []string{texts.Say("saved place: a restart begins here"), wordings[1]}
		if len(lines) > 0 && labelBelowCommit(&lines[0], wordings[0]) {
			return
		}
	}
	for _, text := range wordings {
		for i := range lines {
			line := &lines[i]
			if s := line.at.stripAt(line.committed); s != nil && line.committed >= 0 && !line.scene.isShare() && labelBeside(s, line.lane, "commit", s.edge(line.committed), text) {
				return
			}
		}
	}
}

// labelBelowCommit writes a label in the second lane, and reports whether it had room. The first lane then stays free
// for the labels of the boxes.
func labelBelowCommit(line *progressLine, text string) bool {
	p, width := line.at, labelWidth(frame.LookStrong, text)
	s := p.stripAt(line.committed)
	if s == nil || len(p.lines) > 0 || len(p.lanes) < 2 {
		return false
	}
	x := s.edge(line.committed)
	if s.label(&p.lanes[1], "commit", frame.LookStrong, x-width/2, width/2, text) == nil {
		return false
	}
	s.add("commit stem", frame.FormBox, frame.LookStart, Rect{x - 1, line.y + line.size - 1, 2, p.lanes[1].y - line.y - line.size - 6})
	return true
}

// labelHiddenCommit names a committed offset that is left of the records. Its mark stands below the partition's name.
func (t *topicView) labelHiddenCommit(line *progressLine) {
	p, n := line.at, line.lane
	if line.committed < 0 || line.committed >= p.marks[0].first || n == nil || line.scene.isShare() {
		return
	}
	id, x, offset := "early "+line.scene.group.Name, n.left, number(line.committed)
	if _, free := n.find(x, 2*line.size, 0); free && len(p.lines) == 0 && t.inset > 0 {
		t.Add(id+" "+p.id, frame.FormPointer, frame.LookCommitted, Rect{X: x + line.size, Y: line.y, H: line.size})
		n.reserve(x, 2*line.size-4)
	}
	if p.marks[0].label(n, id, frame.LookPlain, x, 120, texts.Say("← a restart begins at {0}", offset)) == nil {
		p.marks[0].label(n, id, frame.LookPlain, x, 120, "← "+offset)
	}
}

// drawFetched draws the records that a consumer holds, and its position, which the user can drag.
func (t *topicView) drawFetched(line *progressLine) {
	m := line.mark
	if m == nil || m.Position < 0 || line.reader == nil || line.scene.isShare() {
		return
	}
	id, y := "fetched "+line.scene.group.Name, line.y+2
	for i := range line.at.marks {
		s := &line.at.marks[i]
		if x, width := s.span(max(m.Processed, line.progress()), m.Position); width > 0 {
			s.add(id, frame.FormLine, frame.LookTaken, Rect{x, y, width, 0}).Color = line.reader.Color
		}
	}
	s := line.at.stripAt(m.Position)
	if s == nil {
		return
	}
	x := s.edge(m.Position)
	if m.Position == line.committed {
		x += line.size + 2 // beside the pointer
	}
	position := s.add(id+" position", frame.FormDiamond, frame.LookPosition, Rect{X: x, Y: y + 3, H: 10})
	position.Color, position.About = line.reader.Color, aboutLog(t.Frame, "mark", line.log, line.scene.group.Name)
	if line.lane != nil {
		line.lane.reserve(x-6, 12)
	}
	t.Handles = append(t.Handles, frame.Handle{Mark: uint16(line.markIndex), Position: true, Offset: m.Position, X: x, Y: y + 3})
}

// drawLag brackets the records behind the committed offset, so that the lag can be counted.
func (t *topicView) drawLag(line *progressLine) {
	p, lag := line.at, line.lag()
	if lag == 0 || line.mark == nil || line.lane == nil {
		return
	}
	newest, from := &p.marks[len(p.marks)-1], line.log.HW-lag
	left := p.marks[0].at.X
	if s := p.stripAt(from); s != nil {
		left = s.edge(from)
	} else if from > p.marks[0].first {
		left = p.marks[0].at.right() + newest.pitch/2
	}
	right := min(newest.x(line.log.HW), newest.at.right())
	lanes := []*lane{line.lane}
	for i := 1; len(p.lines) == 0 && i < len(p.lanes); i++ {
		lanes = append(lanes, &p.lanes[i])
	}
	id, text := "lag "+line.scene.group.Name, lagText(lag)
	for _, n := range lanes {
		x := (left + right - labelWidth(frame.LookPlain, text)) / 2
		if right > left && newest.label(n, id, frame.LookPlain, x, (right-left)/2+30, text) != nil {
			t.Add(id+" "+p.id, frame.FormBracket, frame.LookPlain, Rect{left, n.y - 8, right - left, 4})
			return
		}
	}
}

// drawProgress draws the marks of all groups that need no label.
func (t *topicView) drawProgress(p *partition, lines []progressLine) {
	for i := range lines {
		line := &lines[i]
		if len(p.lines) > 0 {
			t.drawGroupLine(p, line.row, p.tray.bottom()+int32(i)*t.linePitch+3)
		}
		if t.parts.Has(picture.Commits) {
			t.drawCommit(line)
		}
		if t.parts.Has(picture.Fetched) {
			t.drawFetched(line)
		}
		if len(p.lineLanes) > 0 {
			t.nameGroupLine(line)
		}
	}
}
