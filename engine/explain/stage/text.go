package stage

import (
	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"strings"
)

// No sentence is cut. A layout offers several wordings, and takes the first that fits. Only a name can be shortened.

// Sizes of fonts, in CSS pixels. No text is smaller than SmallFont.
const (
	SmallFont = 13
	UsualFont = 15
)

// LineHeight returns the distance between the lines of a text that wraps.
func LineHeight(size int32) int32 { return size + 3 }

// TextWidth estimates the width of a phrase in a wide bold font of the given size.
func TextWidth(phrase string, size int32) int32 {
	hundredths := int32(0) // of the font's size
	for _, r := range texts.Plain(phrase) {
		switch {
		case r >= 0x1100:
			hundredths += 105
		case strings.ContainsRune(" ijl.,:'", r):
			hundredths += 36
		case strings.ContainsRune("frt()-", r):
			hundredths += 48
		case r == 'c' || r == 's':
			hundredths += 60
		case strings.ContainsRune("mwMW%", r):
			hundredths += 102
		case r >= 'A' && r <= 'Z' || r == '+' || r == '=':
			hundredths += 78
		default:
			hundredths += 70
		}
	}
	return hundredths * size / 100
}

// NeededWidth estimates the width of a phrase in the font of a look.
func NeededWidth(look frame.Look, phrase string, size int32) int32 {
	switch look {
	case frame.LookCode:
		return monoTenths(texts.Plain(phrase)) * size / 10
	case frame.LookStrong, frame.LookAlert, frame.LookName, frame.LookOnColor:
		return TextWidth(phrase, size)
	}
	return TextWidth(phrase, size) * 90 / 100
}

// monoTenths returns the width of a text in a monospaced font, in tenths of the font's size.
func monoTenths(text string) (tenths int32) {
	for _, r := range text {
		if tenths += 6; r >= 0x1100 && r != '…' {
			tenths += 4
		}
	}
	return tenths
}

// firstFitting returns the first of some wordings that fits a width, or "".
func firstFitting(look frame.Look, size, width int32, wordings ...string) string {
	for _, text := range wordings {
		if text != "" && NeededWidth(look, text, size) <= width {
			return text
		}
	}
	return ""
}

// Text adds a text that is at most width wide. The form says which of its ends is at x.
func (c Canvas) Text(id string, form frame.Form, look frame.Look, x, y, width int32, text string) *frame.Shape {
	s := c.Add(id, form, look, Rect{X: x, Y: y, W: width})
	s.Text = text
	return s
}

// small adds a text in the small font.
func (c Canvas) small(id string, form frame.Form, look frame.Look, x, y, width int32, text string) *frame.Shape {
	s := c.Text(id, form, look, x, y, width, text)
	s.Size = SmallFont
	return s
}

// say adds the first wording that fits a place, in the given size or else in the small font. The place's Y is the centre
// of the text. If its H is not 0, the text can wrap within that height. say returns nil if no wording fits.
func (c Canvas) say(id string, form frame.Form, look frame.Look, at Rect, size int32, wordings ...string) *frame.Shape {
	for _, text := range wordings {
		for _, size := range [...]int32{size, SmallFont} {
			width, lines := NeededWidth(look, text, size), at.H/LineHeight(size)
			wraps := width > at.W
			if text == "" || wraps && (width > at.W*lines*8/10 || hasWideWord(look, text, size, at.W)) { // a line that wraps is not full
				continue
			}
			s := c.Text(id, form, look, at.X, at.Y, at.W, text)
			if s.Size = size; lines > 1 {
				s.H = at.H
			}
			return s
		}
	}
	return nil
}

func hasWideWord(look frame.Look, phrase string, size, width int32) bool {
	return lists.Has(strings.Fields(texts.Plain(phrase)), func(word string) bool { return NeededWidth(look, word, size) > width })
}

// shorten returns as much of a key or a value as fits a width in a monospaced font. A text that ends in a digit keeps
// its end, because such texts often differ only there.
func shorten(text string, size, width int32) string {
	letters := []rune(text)
	keepsEnd := text != "" && text[len(text)-1] >= '0' && text[len(text)-1] <= '9'
	for len(letters) > 1 && monoTenths(text)*size/10 > width {
		if keepsEnd {
			letters = letters[1:]
			text = "…" + string(letters)
		} else {
			letters = letters[:len(letters)-1]
			text = string(letters) + "…"
		}
	}
	return text
}
