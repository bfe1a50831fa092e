package svg

import (
	"slices"
	"strconv"
	"strings"

	"partita/engine/explain/frame"
)

// track is a shape for as long as it looks the same. It can move meanwhile, and a plain box can change its width.
type track struct {
	shapes   []frame.Shape // one for each still
	from     int           // the index of the first still
	next     *track        // in painting order
	children *track        // for a layer: a track without shapes, which its tracks follow
}

// trackKey is equal for the shapes of one track.
type trackKey struct {
	parent *track
	shape  frame.Shape
}

func keyOf(s frame.Shape, parent *track) trackKey {
	if s.Form != frame.FormLayer {
		s.X, s.Y = 0, 0
	}
	if s.Form == frame.FormFlight {
		s.W, s.H = 0, 0
	}
	if s.Form == frame.FormBox && s.ID != "" && s.Text == "" && slices.Contains(bars, s.Look) || s.Form == frame.FormText && s.H == 0 {
		s.W = 0
	}
	if s.Form == frame.FormBox {
		s.Key = "" // a small box does not show it
	}
	s.Shift, s.About = 0, ""
	return trackKey{parent, s}
}

// bars are the looks of boxes that grow with time.
var bars = []frame.Look{frame.LookReads, frame.LookBusy, frame.LookNoReader, frame.LookLag, frame.LookCountdown, frame.LookProcessed, frame.LookTrack}

// tracksOf joins the shapes of consecutive stills to tracks. It returns a track without shapes, which they follow.
func tracksOf(stills [][]frame.Shape) *track {
	root, before := &track{}, map[trackKey]*track{}
	for i, shapes := range stills {
		now, layers, last := map[trackKey]*track{}, map[string]*track{"": root}, map[*track]*track{root: root}
		for _, s := range shapes {
			parent := layers[s.Layer]
			if parent == nil {
				continue
			}
			key := keyOf(s, parent)
			t := before[key]
			if t == nil || now[key] != nil {
				t = &track{from: i, next: last[parent].next, children: &track{}}
				last[parent].next = t
			}
			t.shapes, now[key], last[parent] = append(t.shapes, s), t, t
			if s.Form == frame.FormLayer {
				layers[s.ID], last[t.children] = t.children, t.children
			}
		}
		before = now
	}
	return root
}

// animate writes a still, and the stills that replace it while the clock runs. The clock of a file repeats. In a page
// it runs once, and the last of the stills stays.
func (w *writer) animate(stills [][]frame.Shape, still []frame.Shape) {
	w.stills = 1
	w.open("g", "class", "still")
	if len(stills) > 1 && w.sheet == nil {
		w.empty("set", "attributeName", "class", "to", "still replaced")
	} else if len(stills) > 1 {
		w.empty("set", "id", "c", "attributeName", "display", "to", "none", "begin", "0s;c.end+"+seconds(RestMs/TickMs), "dur", seconds(len(stills)))
	}
	w.tracks(tracksOf([][]frame.Shape{still}))
	w.close("g")
	if w.stills = len(stills); w.stills > 1 {
		w.open("g", "class", "moving", "visibility", "hidden")
		w.tracks(tracksOf(stills))
		w.close("g")
	}
}

// tracks writes the tracks that follow head. Neighbours that are visible at the same times share one switch.
func (w *writer) tracks(head *track) {
	for t := head.next; t != nil; {
		if t.shapes[0].Form == frame.FormLayer {
			w.layer(t)
			t = t.next
			continue
		}
		first := t
		shares := func(t *track) bool {
			return t != nil && t.shapes[0].Form != frame.FormLayer && t.from == first.from && len(t.shapes) == len(first.shapes)
		}
		grouped := w.stills > 1 && (shares(t.next) || w.sheet == nil)
		if grouped {
			w.open("g")
			w.show(t)
		}
		for ; shares(t); t = t.next {
			w.track(t, !grouped)
		}
		if grouped {
			w.close("g")
		}
	}
}

func (w *writer) track(t *track, switches bool) {
	s := &t.shapes[0]
	class, radius := w.classOf(s)
	w.open("g", "class", class)
	if switches && w.stills > 1 {
		w.show(t)
	}
	moves := t.values(func(at *frame.Shape) string { return offset(at.X-s.X, at.Y-s.Y) })
	if end := &t.shapes[len(t.shapes)-1]; s.Form == frame.FormFlight && w.stills > 1 {
		w.move(t, append(moves, offset(end.X+end.W-s.X, end.Y+end.H-s.Y)), "linear")
	} else {
		w.move(t, moves, "discrete")
	}
	w.parts(s, radius, func() {
		if widths := t.values(func(at *frame.Shape) string { return number(at.W) }); changes(widths) {
			w.timed(t, "animate", "attributeName", "width", "calcMode", "discrete", "values", strings.Join(widths, ";"))
		}
	})
	w.close("g")
}

// layer writes a layer. It glides during a tick to where the still of that tick has it, as in a page. A nested <svg>
// would clip more simply, but browsers give it a clock of its own.
func (w *writer) layer(t *track) {
	s := &t.shapes[0]
	w.layers++
	id := w.idPrefix + "l" + number(w.layers)
	w.open("clipPath", "id", id)
	w.empty("path", "d", "M"+numbers(-s.Shift, 0)+"h"+number(s.W)+"v"+number(s.H)+"h"+number(-s.W)+"z", "visibility", "visible")
	w.close("clipPath")
	w.open("g", "transform", "translate("+numbers(s.X+s.Shift, s.Y)+")", "clip-path", "url(#"+id+")")
	w.open("g")
	w.move(t, append([]string{"0"}, t.values(func(at *frame.Shape) string { return number(at.Shift - s.Shift) })...), "linear")
	w.tracks(t.children)
	w.close("g")
	w.close("g")
}

// show writes the switch of a track. In a page it sets a class, because Firefox takes an animated style for an inline
// style, which the page's Content-Security-Policy forbids.
func (w *writer) show(t *track) {
	name, value, length := "visibility", "visible", seconds(len(t.shapes))
	if w.sheet == nil {
		name, value = "class", "shown"
	}
	if w.sheet == nil && t.from+len(t.shapes) == w.stills {
		length = "" // the last still stays
	}
	w.empty("set", "attributeName", name, "to", value, "begin", w.begin(t), "dur", length)
}

func (w *writer) move(t *track, offsets []string, mode string) {
	if changes(offsets) {
		w.timed(t, "animateTransform", "attributeName", "transform", "calcMode", mode, "values", strings.Join(offsets, ";"))
	}
}

// timed writes an animation that lasts as long as a track.
func (w *writer) timed(t *track, name string, pairs ...string) {
	if pairs = append(pairs, "begin", w.begin(t), "dur", seconds(len(t.shapes))); w.sheet == nil {
		pairs = append(pairs, "fill", "freeze")
	}
	w.empty(name, pairs...)
}

func (w *writer) begin(t *track) string {
	if w.sheet == nil {
		return seconds(t.from)
	}
	return "c.begin+" + seconds(t.from)
}

func (t *track) values(of func(s *frame.Shape) string) (list []string) {
	for i := range t.shapes {
		list = append(list, of(&t.shapes[i]))
	}
	return list
}

func changes(values []string) bool {
	return slices.ContainsFunc(values, func(v string) bool { return v != values[0] })
}

func offset(x, y int32) string {
	if y == 0 {
		return number(x)
	}
	return numbers(x, y)
}

// seconds returns a number of ticks as a time of SMIL.
func seconds(ticks int) string {
	ms := ticks * TickMs
	return strconv.Itoa(ms/1000) + strings.TrimRight("."+strconv.Itoa(1000 + ms%1000)[1:], "0.") + "s"
}
