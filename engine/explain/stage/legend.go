package stage

import (
	"slices"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
)

// mark is an entry of a legend. A look has no other meaning anywhere.
type mark struct {
	look     frame.Look
	wordings []string // the longest first
}

func newMark(look frame.Look, wordings ...string) mark { return mark{look, wordings} }

// passingMarks has the marks that a legend explains only while the picture has them.
var passingMarks = []mark{
	newMark(frame.LookTwice, texts.Say("processed twice")),
	newMark(frame.LookMissed, texts.Say("never processed")),
	newMark(frame.LookLost, texts.Say("lost")),
	newMark(frame.LookNoReader, texts.Say("nobody reads")),
	newMark(frame.LookBusy, texts.Say("does not poll")),
	newMark(frame.LookDiverged, texts.Say("not in the leader's log")),
	newMark(frame.LookOffline, texts.Say("out of reach")),
	newMark(frame.LookEarlier, texts.Say("read earlier")),
	newMark(frame.LookLag, texts.Say("lag")),
}

// Sizes of a legend, in CSS pixels.
const legendLine, sampleWidth, legendGap = 18, 22, 14

// legendHeight returns the height of the legend. It does not depend on the marks, so that the picture stands still.
func (c Canvas) legendHeight() int32 {
	if c.Width < 1000 && c.Height >= twoPartsFrom+100 || c.Narrow() {
		return 2*legendLine + 4
	}
	return legendLine + 4
}

// recordMarks returns the marks that say what the colour of a box means. Partita knows less about a real client.
func (s *scene) recordMarks() []mark {
	switch {
	case s.index < 0 && !s.past:
		return nil
	case s.polled:
		return []mark{newMark(frame.LookProcessed, texts.Say("committed, in the colour of the partition's owner"), texts.Say("committed")),
			newMark(frame.LookWaiting, texts.Say("not committed"))}
	case s.hasClient():
		return []mark{newMark(frame.LookProcessed, texts.Say("colour: who processed it, or which real client fetched it"), texts.Say("processed, or fetched by a real client")),
			newMark(frame.LookWaiting, texts.Say("waits"))}
	}
	return []mark{newMark(frame.LookProcessed, texts.Say("colour: who processed it"), texts.Say("processed")), newMark(frame.LookWaiting, texts.Say("waits"))}
}

// usedMarks returns the passing marks that the picture has now.
func (l *layout) usedMarks() (used []mark) {
	var has [frame.Looks]bool
	for i := range l.Shapes {
		has[l.Shapes[i].Look] = true
	}
	for _, m := range passingMarks {
		if m.look == frame.LookTwice && l.hasClient() {
			m.wordings = []string{texts.Say("fetched twice")} // a broker cannot see what a real client has processed
		}
		if has[m.look] {
			used = append(used, m)
		}
	}
	return used
}

// drawLegend writes a caption and then marks, as far as they fit into an area. Both have several wordings.
func (l *layout) drawLegend(area Rect, caption []string, marks []mark) {
	lines := make([]int32, max(1, area.H/legendLine)) // the used width of each line
	place := func(indent int32, wordings []string) (at Rect, text string) {
		for _, text := range wordings {
			width := indent + NeededWidth(frame.LookFaint, text, SmallFont)
			if i := slices.IndexFunc(lines, func(used int32) bool { return used+width <= area.W }); i >= 0 {
				at = Rect{area.X + lines[i], area.Y + 4 + int32(i)*legendLine, min(width+legendGap-2, area.W-lines[i]), legendLine}
				lines[i] += width + legendGap
				return at, text
			}
		}
		return at, ""
	}
	if at, text := place(0, caption); text != "" {
		l.small("legend", frame.FormText, frame.LookFaint, at.X, at.middle(), at.W, text)
	}
	for _, m := range marks {
		if at, text := place(sampleWidth, m.wordings); text != "" {
			l.drawSample(m.look, at)
			l.small("legend "+number(int(m.look)), frame.FormText, frame.LookFaint, at.X+sampleWidth, at.middle(), at.W-sampleWidth, text)
		}
	}
}

// drawSample draws a mark at the left end of its place in the legend.
func (l *layout) drawSample(look frame.Look, at Rect) {
	id, x, y := "sample "+number(int(look)), at.X+10, at.middle()
	var s *frame.Shape
	switch look {
	case frame.LookCommitted:
		s = l.Add(id, frame.FormPointer, look, Rect{X: x, Y: y - 5, H: 10})
	case frame.LookWatermark:
		s = l.Add(id, frame.FormPointer, look, Rect{X: x, Y: y + 4, H: -8})
	case frame.LookReply:
		s = l.Add(id, frame.FormFlight, look, Rect{X: x, Y: y})
		s.Text = "✓"
	case frame.LookPosition:
		s = l.Add(id, frame.FormDiamond, look, Rect{X: x, Y: y, H: 10})
	case frame.LookLag:
		s = l.Add(id, frame.FormBox, look, Rect{x - 8, y - 2, 16, 4})
	case frame.LookOnColor:
		s = l.small(id, frame.FormCentered, frame.LookStrong, x, y, 0, heartbeat)
	default:
		s = l.Add(id, frame.FormBox, look, Rect{x - 8, y - 7, 16, 14})
	}
	s.Color = 1
	if i := slices.IndexFunc(l.windows, func(w window) bool { return w.reads() }); i >= 0 {
		s.Color = l.windows[i].reader.Color
	}
	if i := slices.IndexFunc(l.Shapes, func(o frame.Shape) bool { return o.Look == frame.LookBusy }); look == frame.LookBusy {
		s.Color = l.Shapes[i].Color
	}
	if look == frame.LookTwice {
		s.Under = s.Color%2 + 1
	}
}
