package stage

import (
	"partita/engine/base/lists"
	"partita/engine/explain/frame"
)

// baseStep is the number of offsets after which a row counts its positions from a new base. Browsers round large
// coordinates.
const baseStep = 4096

// glidingOut is the number of records that a row keeps beyond its left edge, so that they can glide out of sight.
const glidingOut = 2

// strip is a part of a row: consecutive offsets in a layer that scrolls. Its methods take positions on the stage.
type strip struct {
	Canvas
	id         string
	at         Rect // the boxes
	layer      Rect
	pitch, gap int32
	large      bool
	first, end int64 // the offsets in at
	shift      int32
}

// newStrip adds a layer whose boxes fill at, from the offset first on. The layer reaches from top to bottom.
func (l *layout) newStrip(id string, log int, at Rect, top, bottom, pitch int32, first int64, large bool) strip {
	base := max(0, first) / baseStep * baseStep
	s := strip{Canvas: l.Canvas, id: id + " " + number(base), at: at, pitch: pitch, gap: boxGap, large: large, first: first, end: first + int64(at.W/pitch),
		layer: Rect{at.X + 2, top, at.W + 1, bottom - top}, shift: -int32(first-base) * pitch}
	if large {
		s.gap = max(boxGap+1, pitch/14)
	}
	layer := l.Add(s.id, frame.FormLayer, frame.LookPlain, s.layer)
	layer.Shift, layer.About = s.shift, aboutLog(l.Frame, "log", &l.Frame.Logs[log])
	l.Strips = append(l.Strips, frame.Strip{Log: uint16(log), X: at.X, Y: at.Y, W: at.W, H: at.H, Top: top, Bottom: bottom, Pitch: pitch, First: first})
	return s
}

// wider adds a layer that scrolls with a strip, and covers another area. It holds what the strip's edges must not cut.
func (s *strip) wider(area Rect) strip {
	w := *s
	w.id, w.layer = "marks "+s.id, area
	s.Add(w.id, frame.FormLayer, frame.LookPlain, area).Shift = s.shift
	return w
}

// x returns the place where an offset begins. For an offset far outside the strip, it returns a place just outside.
func (s *strip) x(offset int64) int32 {
	return s.at.X + int32(min(max(offset, s.first-glidingOut), s.end+1)-s.first)*s.pitch
}

// edge returns the middle of the space before an offset's box.
func (s *strip) edge(offset int64) int32 { return s.x(offset) + s.gap/2 }

// span returns the visible part of a range of offsets. Its width is not positive if nothing is visible.
func (s *strip) span(first, end int64) (x, width int32) {
	x = max(s.x(first), s.at.X) + s.gap
	return x, min(s.x(end), s.at.right()) - x
}

// has reports whether the edge at which an offset begins is visible.
func (s *strip) has(offset int64) bool { return offset >= s.first && offset <= s.end }

// add adds a shape that scrolls with the records.
func (s *strip) add(id string, form frame.Form, look frame.Look, r Rect) *frame.Shape {
	r.X, r.Y = r.X-s.layer.X-s.shift, r.Y-s.layer.Y
	shape := s.Add(id, form, look, r)
	shape.Layer = s.id
	return shape
}

// box returns the place of a record.
func (s *strip) box(offset int64) Rect {
	return Rect{s.x(offset) + s.gap, s.at.Y, s.pitch - s.gap, s.at.H}
}

// addOffset writes an offset above its large box. Long offsets take turns.
func (s *strip) addOffset(offset int64) {
	if every := int64(len(number(s.end)))*digitWidth/int64(s.pitch-4) + 1; offset%every == 0 {
		box := s.box(offset)
		text := s.add("", frame.FormCentered, frame.LookFaint, Rect{X: box.X + box.W/2, Y: s.layer.Y + offsetsHeight/2})
		text.Offset, text.Size = offset, SmallFont
	}
}

// drawWatermark draws the high watermark of a log, as a pointer from above.
func (s *strip) drawWatermark(f *frame.Frame, log *frame.Log) {
	s.add("watermark", frame.FormPointer, frame.LookWatermark, Rect{X: max(s.edge(log.HW), s.layer.X+6), Y: s.at.Y + 3, H: -8}).About = aboutLog(f, "edge", log, "hw")
}

// lane is a line of labels that never overlap. The first label has priority.
type lane struct {
	y           int32
	left, right int32
	taken       []Rect // only X and W are used
}

func (n *lane) reserve(x, width int32) { n.taken = append(n.taken, Rect{X: x, W: width}) }

// find returns the free place of the given width that is nearest to x, and at most reach away from it.
func (n *lane) find(x, width, reach int32) (best int32, ok bool) {
	try := func(at int32) {
		free := !lists.Has(n.taken, func(r Rect) bool { return at < r.right() && r.X < at+width })
		if distance := max(at-x, x-at); free && at >= n.left && at+width <= n.right && distance <= reach {
			best, ok, reach = at, true, distance
		}
	}
	try(x)
	try(n.left)
	try(n.right - width)
	for _, r := range n.taken {
		try(r.X - width)
		try(r.right())
	}
	return best, ok
}

// labelWidth returns the room that a label needs, with some space to its neighbours.
func labelWidth(look frame.Look, text string) int32 { return NeededWidth(look, text, SmallFont) + 10 }

// label adds a small text that begins near x, if the lane has room for it. It returns nil otherwise. A label that an
// end of the lane holds back does not scroll.
func (s *strip) label(n *lane, id string, look frame.Look, x, reach int32, text string) *frame.Shape {
	width := labelWidth(look, text)
	at, ok := n.find(x, width, reach)
	if !ok {
		return nil
	}
	n.reserve(at, width)
	var shape *frame.Shape
	if place := (Rect{X: at + width/2, Y: n.y, W: width}); at == n.left || at+width == n.right {
		shape = s.Add(s.id+" "+id, frame.FormCentered, look, place)
	} else {
		shape = s.add(id, frame.FormCentered, look, place)
	}
	shape.Text, shape.Size = text, SmallFont
	return shape
}
