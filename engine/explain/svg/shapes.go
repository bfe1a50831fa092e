package svg

import (
	"cmp"
	"strconv"
	"strings"

	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
)

// writer writes SVG elements.
type writer struct {
	strings.Builder
	sheet    *sheet // the styles of a file; nil in a page
	idPrefix string // makes the ids unique in a page
	layers   int    // the number of layers so far
	stills   int    // the number of stills that the present tracks come from
}

// open writes a start tag. pairs holds the names and the values of its attributes, alternating.
func (w *writer) open(name string, pairs ...string) { w.tag(name, pairs, ">") }

func (w *writer) empty(name string, pairs ...string) { w.tag(name, pairs, "/>") }

func (w *writer) close(name string) { w.WriteString("</" + name + ">") }

// tag leaves out the attributes without a value.
func (w *writer) tag(name string, pairs []string, end string) {
	w.WriteString("<" + name)
	for i := 0; i < len(pairs); i += 2 {
		if pairs[i+1] != "" {
			w.WriteString(" " + pairs[i] + `="` + escape(pairs[i+1]) + `"`)
		}
	}
	w.WriteString(end)
}

var escapes = strings.NewReplacer("&", "&amp;", "<", "&lt;", ">", "&gt;", `"`, "&quot;")

// escape makes any text safe for XML and HTML. Keys and names come from users, and XML forbids control characters.
func escape(text string) string {
	return escapes.Replace(strings.Map(func(r rune) rune {
		if r < ' ' || r == 0xfffe || r == 0xffff {
			return ' '
		}
		return r
	}, text))
}

func number[T ~int | ~int32 | ~int64 | ~uint8](n T) string { return strconv.FormatInt(int64(n), 10) }

func numbers(list ...int32) string {
	words := make([]string, len(list))
	for i, n := range list {
		words[i] = number(n)
	}
	return strings.Join(words, " ")
}

// lookNames are the names of the values of frame.Look, as the style sheet knows them.
var lookNames = strings.Fields(`plain strong faint alert name onColor code tray track waiting working processed earlier twice missed marker removed
	unreadable offline diverged lost next outline committed start watermark position taken pending settled harm lag wire
	blocked window titleBar bar stopped frame chosenFrame slip extraSlip panel countdown reads busy noReader paper event request
	later step broker leader follower reply`)

func isRecord(s *frame.Shape) bool {
	return s.ID == "" && s.Form == frame.FormBox || s.Form == frame.FormRecord || s.Form == frame.FormFlight && s.Size > 0
}

// classOf returns the classes of a shape. For a file it also returns the radius of a rectangle's corners, which many
// programs take only from an attribute.
func (w *writer) classOf(s *frame.Shape) (class, radius string) {
	if class = "is-" + lookNames[s.Look] + " c" + number(s.Color); s.Under > 0 {
		class += " u" + number(s.Under)
	}
	if isRecord(s) {
		class += " record"
	}
	if isRecord(s) && s.Form != frame.FormBox {
		class += " large"
	}
	if w.sheet == nil {
		return class, ""
	}
	text, size, anchor := labelOf(s)
	if text == "" {
		size, anchor = 0, ""
	}
	style := w.sheet.styleOf(class, s.Form, size, anchor)
	return style.name, style.radius
}

func (w *writer) path(class, d string) { w.empty("path", "class", class, "d", "M"+d) }

// parts writes the elements of a shape that is not a layer. The function inRect writes the children of a rectangle.
func (w *writer) parts(s *frame.Shape, radius string, inRect func()) {
	x, y, width, h := s.X, s.Y, s.W, s.H
	switch s.Form {
	case frame.FormBox, frame.FormRecord:
		w.box(s, radius, inRect)
		return
	case frame.FormLine:
		w.path("", numbers(x, y)+"l"+numbers(width, h))
	case frame.FormCurve:
		w.path("", numbers(x, y)+"c"+numbers(width/2, 0, width/2, h, width, h))
	case frame.FormArrow:
		w.arrow(s)
	case frame.FormHook:
		bend := min(10, max(0, h-7))
		w.path("", numbers(x, y)+"h"+number(width-bend)+"q"+numbers(bend, 0, bend, bend)+"V"+number(y+h-6))
		w.path("head", numbers(x+width, y+h)+"l-5-7h10z")
	case frame.FormBracket:
		w.path("", numbers(x, y-h)+"v"+number(h)+"h"+number(width)+"v"+number(-h))
	case frame.FormPointer:
		w.path("", numbers(x, y)+"l"+numbers(h*2/3, h)+"h"+number(-2*(h*2/3))+"z")
	case frame.FormDiamond:
		w.path("", numbers(x-h/2, y)+"l"+numbers(h/2, -h/2, h/2, h/2, -h/2, h/2)+"z")
	case frame.FormFlight:
		if s.Size > 0 {
			box := *s
			box.Form = frame.FormRecord
			box.W, box.H = stage.FlightWidth, stage.FlightHeight
			box.X, box.Y = x-box.W/2, y-box.H/2
			w.box(&box, radius, func() {})
			return
		}
		w.empty("circle", "cx", number(x), "cy", number(y), "r", "7")
	}
	w.label(s, x, y)
}

func (w *writer) arrow(s *frame.Shape) {
	end := numbers(s.X+s.W, s.Y+s.H)
	if back := -8 * int32(cmp.Compare(s.H, 0)); back != 0 {
		w.path("", numbers(s.X, s.Y)+"l"+numbers(s.W, s.H+back/2))
		w.path("head", end+"l"+numbers(-4, back)+"h7z")
		return
	}
	w.path("", numbers(s.X, s.Y)+"h"+number(s.W/2))
	w.path("head", end+"l"+numbers(-8*int32(cmp.Compare(s.W, 0)), -5)+"v10z")
}

// box writes a rectangle, the decoration of its look, and its texts.
func (w *writer) box(s *frame.Shape, radius string, inRect func()) {
	x, y, width, h := s.X, s.Y, s.W, s.H
	w.open("rect", "x", number(x), "y", number(y), "width", number(width), "height", number(h), "rx", radius)
	inRect()
	w.close("rect")
	switch {
	case s.Under > 0:
		w.path("under", numbers(x+1, y+h-3)+"V"+number(y+6)+"q0-5 5-5H"+number(x+width-3)+"z")
	case s.Look == frame.LookWorking:
		w.path("under", numbers(x+width/2, y+1)+"H"+number(x+6)+"q-5 0-5 5V"+number(y+h-6)+"q0 5 5 5H"+number(x+width/2)+"z")
	case s.Look == frame.LookMissed:
		w.path("under", numbers(x+2, y+2)+"h"+number(width-4)+"v"+number(h-4)+"H"+number(x+2)+"z")
	case s.Look == frame.LookTitleBar:
		w.path("", numbers(x, y+h/2)+"h"+number(width)+"V"+number(y+h)+"H"+number(x)+"z")
	case s.Look == frame.LookLost:
		w.path("", numbers(x+3, y+h-3, x+width-3, y+3)+"M"+numbers(x+3, y+3, x+width-3, y+h-3))
	}
	if s.Form == frame.FormBox || s.Look == frame.LookRemoved {
		w.label(s, x+width/2, y+h/2)
		return
	}
	if s.Key != "" {
		w.text("key", s.Key, x+width/2, y+h*28/100, stage.KeyFont(s.Size), "middle")
	}
	w.label(s, x+width/2, y+h*68/100)
}

func (w *writer) label(s *frame.Shape, x, y int32) {
	text, size, anchor := labelOf(s)
	lines := []string{text}
	if isText(s) && s.H > 0 && stage.NeededWidth(s.Look, text, size) > s.W {
		lines = wrap(text, size, s.W*textWidth(text, size)/stage.NeededWidth(s.Look, text, size))
	}
	pitch := stage.LineHeight(size)
	for i := 0; i < len(lines) && text != ""; i++ {
		w.text("", lines[i], x, y+int32(2*i+1-len(lines))*pitch/2, size, anchor)
	}
}

func (w *writer) text(class, text string, x, y, size int32, anchor string) {
	if w.sheet == nil {
		w.open("text", "class", class, "x", number(x), "y", number(y), "text-anchor", anchor, "font-size", number(size))
	} else { // Many programs ignore dominant-baseline.
		w.open("text", "class", class, "x", number(x), "y", number(y+(size*35+50)/100))
	}
	w.WriteString(escape(text))
	w.close("text")
}

func isText(s *frame.Shape) bool {
	return s.Form == frame.FormText || s.Form == frame.FormCentered || s.Form == frame.FormRight
}

// labelOf returns the text of a shape, with its size and its text-anchor. A name is shrunk and shortened until it fits.
func labelOf(s *frame.Shape) (text string, size int32, anchor string) {
	text, size, anchor = s.Text, cmp.Or(s.Size, stage.UsualFont), "middle"
	if s.ID == "" {
		text = cmp.Or(text, number(s.Offset))
	}
	switch {
	case s.Form == frame.FormText:
		anchor = ""
	case s.Form == frame.FormRight:
		anchor = "end"
	case !isText(s):
		size = cmp.Or(s.Size, stage.SmallFont)
	}
	if strings.TrimSpace(text) == "" && (s.Key == "" || s.Form == frame.FormBox) {
		return "", 0, ""
	}
	width := func() int32 { return stage.NeededWidth(s.Look, text, size) }
	if s.W == 0 || s.H > 0 || !isText(s) || width() <= s.W {
		return text, size, anchor
	}
	size = max(size*max(s.W, 0)/width(), size*4/5, stage.SmallFont)
	for letters := []rune(text); len(letters) > 2 && width() > s.W+s.W/16; {
		letters = letters[:len(letters)-1]
		text = strings.TrimSpace(string(letters)) + "…"
	}
	return text, size, anchor
}

// textWidth estimates the width of a text in a wide font.
func textWidth(text string, size int32) int32 { return stage.NeededWidth(frame.LookPlain, text, size) }
