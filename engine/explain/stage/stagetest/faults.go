// Package stagetest checks the rules that hold for every picture. Only tests import it.
package stagetest

import (
	"cmp"
	"fmt"
	"strconv"
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
)

// Faults returns the broken rules of a picture. The function translate gives each phrase its language.
func Faults(s *frame.Stage, translate func(phrase string) string) (faults []string) {
	c := checker{stage: s, translate: translate, layers: map[string]*frame.Shape{}, ids: map[string]bool{}}
	for i := range s.Shapes {
		c.checkShape(&s.Shapes[i])
	}
	for _, control := range s.Controls {
		if c.ids["control "+control.ID] {
			c.fault("the control %q is there twice", control.ID)
		}
		c.ids["control "+control.ID] = true
	}
	if strings.Contains(s.Title+s.Detail, emptyArgument) {
		c.fault("the headline %q has an empty argument", s.Title+s.Detail)
	}
	return c.faults
}

const emptyArgument = "\x02\x03"

// place is the visible rectangle of a text or of a window.
type place struct {
	stage.Rect
	name string
}

func (p place) overlaps(o place) bool {
	return p.X < o.X+o.W && o.X < p.X+p.W && p.Y < o.Y+o.H && o.Y < p.Y+p.H
}

type checker struct {
	stage           *frame.Stage
	translate       func(string) string
	layers          map[string]*frame.Shape
	ids             map[string]bool
	labels, windows []place
	faults          []string
}

func (c *checker) fault(format string, args ...any) {
	c.faults = append(c.faults, fmt.Sprintf(format, args...))
}

func (c *checker) checkShape(s *frame.Shape) {
	key := s.Layer + "/" + cmp.Or(s.ID, fmt.Sprint(s.Form, s.Offset))
	if c.ids[key] || s.Layer != "" && c.layers[s.Layer] == nil {
		c.fault("the shape %q is there twice, or before its layer", key)
		return
	}
	c.ids[key] = true
	isBox := s.Form == frame.FormBox || s.Form == frame.FormRecord
	if s.Layer == "" && (s.X < 0 || s.Y < 0 || s.Y > c.stage.Height || s.X > c.stage.Width || isBox && (s.X+s.W > c.stage.Width+3 || s.Y+s.H > c.stage.Height)) {
		c.fault("the shape %+v is outside %dx%d", *s, c.stage.Width, c.stage.Height)
	}
	if s.Form == frame.FormLayer && (s.W <= 0 || s.H <= 0) || isBox && (s.W < 0 || s.H < 0) {
		c.fault("the shape %+v has no size", *s)
	}
	if strings.Contains(s.Text, emptyArgument) {
		c.fault("the text %q has an empty argument", s.Text)
	}
	if s.Size != 0 && s.Size < stage.SmallFont {
		c.fault("the text %q has only %d px", s.Text, s.Size)
	}
	switch {
	case s.Form == frame.FormLayer:
		c.layers[s.ID] = s
	case s.Form == frame.FormText || s.Form == frame.FormCentered || s.Form == frame.FormRight:
		c.checkText(s)
	case isBox && (s.Look == frame.LookWindow || s.Look == frame.LookBar || s.Look == frame.LookStopped || s.Look == frame.LookPanel ||
		s.Look == frame.LookTray || s.Look == frame.LookReads && s.W > 0):
		c.add(&c.windows, place{stage.Rect{X: s.X, Y: s.Y, W: s.W, H: s.H}, s.ID})
	}
}

func (c *checker) add(list *[]place, p place) {
	for _, o := range *list {
		if p.overlaps(o) {
			c.fault("%q overlaps %q", p.name, o.name)
		}
	}
	*list = append(*list, p)
}

// checkText checks that a sentence is whole, and that no text touches another. It treats a text as the painters do.
func (c *checker) checkText(s *frame.Shape) {
	text, size := c.translate(s.Text), cmp.Or(s.Size, stage.UsualFont)
	if s.ID == "" {
		text = strconv.FormatInt(s.Offset, 10)
	}
	if strings.TrimSpace(text) == "" {
		return
	}
	width, lines, isName := stage.NeededWidth(s.Look, text, size), int32(1), !strings.HasPrefix(s.Text, texts.Words)
	if s.W > 0 && width > s.W {
		if lines = countLines(s, text, size); s.H == 0 {
			size, lines = max(stage.SmallFont, size*4/5), 1
		}
		if !isName && (lines*stage.LineHeight(size) > s.H && s.H > 0 || s.H == 0 && stage.NeededWidth(s.Look, text, size) > s.W+1) {
			c.fault("the sentence %q is cut: it needs %d px, and has %dx%d", text, width, s.W, s.H)
		}
		width = s.W
	}
	height := (lines-1)*stage.LineHeight(size) + size - 1
	at := place{stage.Rect{X: s.X, Y: s.Y - height/2, W: width, H: height}, text}
	if s.Form == frame.FormCentered {
		at.X -= width / 2
	} else if s.Form == frame.FormRight {
		at.X -= width
	}
	area := stage.Rect{W: c.stage.Width, H: c.stage.Height}
	if layer := c.layers[s.Layer]; layer != nil {
		at.X, at.Y, area = at.X+layer.X+layer.Shift, at.Y+layer.Y, stage.Rect{X: layer.X, Y: layer.Y, W: layer.W, H: layer.H}
	}
	switch inside := at.X >= area.X-1 && at.X+at.W <= area.X+area.W+1 && at.Y >= area.Y && at.Y+at.H <= area.Y+area.H; {
	case inside:
		c.add(&c.labels, at)
	case s.ID != "": // the offset of a record can glide out of sight
		c.fault("an edge cuts the text %q", text)
	}
}

// countLines returns the number of lines of a text that wraps. A word that is wider than the shape counts as very many.
func countLines(s *frame.Shape, text string, size int32) (lines int32) {
	line := ""
	for _, word := range strings.Fields(text) {
		if stage.NeededWidth(s.Look, word, size) > s.W {
			return 100
		}
		if line += " " + word; lines == 0 || stage.NeededWidth(s.Look, line, size) > s.W {
			line, lines = word, lines+1
		}
	}
	return lines
}
