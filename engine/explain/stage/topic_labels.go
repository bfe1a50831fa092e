package stage

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/sim/picture"
)

// This file draws what stands below the records. Labels get their places in the order of their importance.

// drawMarks draws the marks and the labels of all rows.
func (t *topicView) drawMarks() {
	var all []progressLine
	for i := range t.partitions {
		p := &t.partitions[i]
		t.addLanes(p)
		lines := t.progressLines(p)
		t.drawProgress(p, lines)
		if !t.past {
			t.labelZombie(p)
			t.drawTroubles(p)
		}
		t.drawHandover(p)
		t.drawDueRepeats(p)
		if own, ok := ownOffset(t.Frame, p.log); ok && !t.past {
			p.noteRecords("own", frame.LookStrong, own, own+1, t.ownWordings(p)...)
		}
		all = append(all, lines...)
	}
	for i := 0; i < len(all) && t.parts.Has(picture.Lag); i++ {
		t.drawLag(&all[i])
	}
	if t.parts.Has(picture.Commits) {
		t.labelOneCommit(all)
	}
	for i := 0; i < len(t.partitions) && !t.past; i++ {
		t.drawRanges(&t.partitions[i], false)
		t.labelLog(&t.partitions[i])
	}
	for i := 0; i < len(all) && t.parts.Has(picture.Commits); i++ {
		t.labelHiddenCommit(&all[i])
	}
	if !t.past {
		t.labelBoxes()
	}
}

// addLanes prepares the lanes below a partition.
func (t *topicView) addLanes(p *partition) {
	y := p.tray.bottom()
	for range p.lines {
		if y += t.linePitch; t.linePitch == groupLine {
			p.lineLanes = append(p.lineLanes, lane{y: y - 8, left: p.tray.X, right: p.tray.right()})
		}
	}
	for i := range t.laneCount {
		p.lanes = append(p.lanes, lane{y: y + i*labelHeight + labelHeight/2, left: p.tray.X, right: p.tray.right()})
	}
	if n := len(p.lanes); t.parts.Has(picture.Segments) && len(p.log.Segments) > 0 && n > 0 && !t.past {
		at := 0
		if p.mark != nil && len(p.lines) == 0 {
			at = min(1, n-1) // the first lane has the committed offset
		}
		t.drawSegments(p, &p.lanes[at])
	}
}

// note writes the first wording that has room below the middle of some records. It returns nil if none has.
func (p *partition) note(s *strip, id string, look frame.Look, first, end int64, wordings ...string) *frame.Shape {
	x, width := s.span(first, end)
	for _, text := range wordings {
		for i := 0; i < len(p.lanes) && width > 0; i++ {
			wide := labelWidth(look, text)
			if label := s.label(&p.lanes[i], id, look, x+(width-wide)/2, max(width, wide)/2, text); label != nil {
				return label
			}
		}
	}
	return nil
}

// noteRecords is like note, in the strip that shows the records.
func (p *partition) noteRecords(id string, look frame.Look, first, end int64, wordings ...string) *frame.Shape {
	for i := range p.marks {
		if label := p.note(&p.marks[i], id, look, first, end, wordings...); label != nil {
			return label
		}
	}
	return nil
}

// drawTroubles says what is wrong with a partition.
func (t *topicView) drawTroubles(p *partition) {
	newest := &p.marks[len(p.marks)-1]
	t.drawRanges(p, true)
	anywhere := func(id, text string) {
		for i := 0; i < len(p.lanes) && newest.label(&p.lanes[i], id, frame.LookAlert, t.right, t.Width, text) == nil; i++ {
		}
	}
	if p.log.Problem != "" && !slices.Contains(p.said, p.log.Problem) {
		anywhere("problem", p.log.Problem)
	}
	if p.reader == nil && p.scene.index >= 0 && t.readers == readersBeside && p.log.Problem == "" {
		anywhere("unread", p.unreadText())
	}
	if log := p.log; log.HW < log.LEO && newest.has(log.HW) && len(t.Frame.Troubles) > 0 {
		newest.drawWatermark(t.Frame, log)
		p.note(newest, "watermark label", frame.LookPending, log.HW, log.LEO, texts.Say("above the high watermark {0}", number(log.HW)), texts.Say("not readable yet"))
	}
}

// drawRanges draws the bars and the labels of the ranges that are faults, or of the others.
func (t *topicView) drawRanges(p *partition, harms bool) {
	var drawn []string // a frame can list the same records twice
	for i := len(p.log.Ranges) - 1; i >= 0; i-- {
		x := &p.log.Ranges[i]
		look, text := rangeMark(t.Frame, x)
		if text == p.log.Problem {
			look = frame.LookHarm
		}
		id := "range " + number(int(x.Kind)) + " " + number(x.Group) + " " + number(x.First)
		if look == frame.LookHarm != harms || slices.Contains(drawn, id) {
			continue
		}
		drawn = append(drawn, id)
		wordings, y := []string{text}, p.tray.bottom()-max(1, t.pad/2)
		if isOfGroup(x.Kind) && int(x.Group) != p.scene.index {
			line := slices.IndexFunc(p.lines, func(r *row) bool { return r.scene.index == int(x.Group) })
			if line < 0 {
				continue
			}
			wordings, y = []string{texts.Say("{0}: {1}", t.Frame.Groups[x.Group].Name, text)}, p.tray.bottom()+int32(line)*t.linePitch+5
		}
		t.drawRange(p, x, id, look, y, wordings)
	}
}

func (t *topicView) drawRange(p *partition, x *frame.Range, id string, look frame.Look, y int32, wordings []string) {
	color := uint8(0)
	if members := t.Frame.Groups; x.Kind == frame.RangeAcquired && x.Member >= 0 {
		color = members[x.Group].Members[x.Member].Color
	}
	for i := range p.marks {
		if left, width := p.marks[i].span(x.First, x.End); width > 0 {
			p.marks[i].add(id, frame.FormLine, look, Rect{left, y, width, 0}).Color = color
		}
	}
	if look == frame.LookHarm {
		look = frame.LookAlert
	}
	if slices.Contains(p.said, wordings[0]) {
		return // one label explains all such bars
	}
	if label := p.noteRecords("label "+id, look, x.First, x.End, wordings...); label != nil {
		p.said = append(p.said, label.Text)
	}
}

// drawSegments brackets the records of each segment.
func (t *topicView) drawSegments(p *partition, n *lane) {
	bases := p.log.Segments
	for i, base := range bases {
		end, wordings := p.end+1, []string{texts.Say("active segment"), texts.Say("active")}
		if i+1 < len(bases) {
			end, wordings = bases[i+1], []string{texts.Say("segment {0}", number(base))}
		}
		if i+1 < len(bases) && end <= p.log.Cleaned {
			wordings = append([]string{texts.Say("{0}, {1}", wordings[0], texts.Say("compacted"))}, wordings...)
		}
		for j := range p.marks {
			s := &p.marks[j]
			x, width := s.span(base, end)
			if width <= 0 {
				continue
			}
			id := "segment " + number(base)
			s.add(id, frame.FormBracket, frame.LookPlain, Rect{x, n.y - 8, width, 3})
			if text := firstFitting(frame.LookFaint, SmallFont, width-10, wordings...); text != "" {
				s.label(n, id+" label", frame.LookFaint, x+(width-labelWidth(frame.LookFaint, text))/2, 0, text)
			}
		}
	}
}

// labelLog says why records are gone, and which keys fill a partition.
func (t *topicView) labelLog(p *partition) {
	log := p.log
	if s := p.stripAt(log.LogStart); s != nil && log.LogStart > 0 {
		s.add("log start", frame.FormLine, frame.LookEvent, Rect{s.edge(log.LogStart), p.tray.Y + 2, 0, p.tray.H - 4}).About = aboutLog(t.Frame, "edge", log, "start")
	}
	p.noteRecords("deleted", frame.LookFaint, 0, log.LogStart, texts.Say("deleted"))
	t.labelFirst(p, "compacted", frame.LookFaint, func(c *frame.Cell) bool { return c.Kind == frame.CellGap }, texts.Say("removed by compaction"), texts.Say("compacted"))
	t.labelFirst(p, "tombstone", frame.LookFaint, func(c *frame.Cell) bool { return c.Kind == frame.CellTombstone }, texts.Say("tombstone"))
	if t.parts.Has(picture.Keys) && len(p.lanes) > 0 {
		for _, text := range keysOf(log) {
			if p.marks[0].label(&p.lanes[len(p.lanes)-1], "keys", frame.LookPlain, t.left, t.Width, text) != nil {
				break
			}
		}
	}
}

// labelFirst labels the first visible records of the frame that pass a test, and reports whether it had room.
func (t *topicView) labelFirst(p *partition, id string, look frame.Look, test func(c *frame.Cell) bool, wordings ...string) bool {
	cells := p.log.Cells
	for i := 0; i < len(cells); i++ {
		first := i
		for i < len(cells) && test(&cells[i]) {
			i++
		}
		if i > first && p.noteRecords(id, look, p.log.First+int64(first), p.log.First+int64(i), wordings...) != nil {
			return true
		}
	}
	return false
}

// keysOf returns wordings for the most frequent keys among a partition's newest records.
func keysOf(log *frame.Log) (wordings []string) {
	const maxKeys = 3
	var keys []string
	counts := map[string]int{}
	for i := range log.Cells {
		if key := log.Cells[i].Key; key != "" {
			if counts[key]++; counts[key] == 1 {
				keys = append(keys, key)
			}
		}
	}
	lists.SortBy(len(keys), func(i, j int) bool {
		return counts[keys[i]] > counts[keys[j]] || counts[keys[i]] == counts[keys[j]] && keys[i] < keys[j]
	},
		func(i, j int) { keys[i], keys[j] = keys[j], keys[i] })
	for i, key := range keys {
		keys[i] = shorten(key, SmallFont, 96) + " " + number(counts[key]*100/len(log.Cells)) + "%"
	}
	for n := min(len(keys), maxKeys); n > 0; n-- {
		wordings = append(wordings, texts.Say("newest keys: {0}", strings.Join(keys[:n], ", ")))
	}
	return wordings
}

// labelBoxes explains an outline once. A picture with few rows also says what each kind of box means.
func (t *topicView) labelBoxes() {
	keyed := t.Frame.Picture.Key == ""
	for i := range t.partitions {
		p := &t.partitions[i]
		keyed = keyed || t.labelFirst(p, "key", frame.LookStrong, t.hasChosenKey, texts.Say("outlined: the key {0}", frame.CellText([]byte(t.Frame.Picture.Key))))
	}
	if p := &t.partitions[0]; t.large && (t.plain && len(p.lines) == 0 || len(t.partitions) == 1) && p.mark != nil && !p.scene.isShare() {
		t.labelStates(p)
	}
}

// labelStates says below a row which records are done, which one is in work, and which wait.
func (t *topicView) labelStates(p *partition) {
	waiting := max(p.progress(), 0)
	if t.plain {
		p.lanes = p.lanes[:min(len(p.lanes), 1)] // a shorter wording is clearer than a label far from its box
	}
	for _, work := range p.mark.Work {
		if label := p.noteRecords("work "+work.Name, frame.LookName, work.Offset, work.Offset+1, texts.Say("{0} is here", work.Name)); label != nil {
			label.Color = p.scene.history.ColorOf(work.Name)
		}
		waiting = max(waiting, work.Offset+1)
	}
	if !t.plain || len(p.lines) > 0 {
		return
	}
	p.noteRecords("waiting", frame.LookPlain, waiting, p.end, texts.Say("not billed yet"), texts.Say("waits"))
	if p.reader != nil {
		if label := p.noteRecords("done", frame.LookName, 0, p.progress(), texts.Say("billed by {0}, and still here", p.reader.Name), texts.Say("billed by {0}", p.reader.Name), texts.Say("billed")); label != nil {
			label.Color = p.reader.Color
		}
	}
}
