package svg

import (
	"strings"

	"partita/engine/explain/frame"
)

// Sizes of the parts around the stage, in CSS pixels. They follow the figure of a page (web/ui/figure.css).
const (
	Margin = 16 // on each side of a file

	titleSize, titleLine       = 18, 26
	sentenceSize, sentenceLine = 16, 22
	detailSize, detailLine     = 14, 19
)

// RestMs is the time for which a moving file shows its last still, before it begins again.
const RestMs = 4000

// layout says where the parts of a file are. It is the same for all stills, so that nothing jumps.
type layout struct {
	width, height     int32
	stageY, sentenceY int32
}

// File returns the picture as an SVG file that needs no script and no other file. It follows the reader's colour
// scheme. It stands still in print, with reduced motion, and if its address ends in #still.
func (p *Picture) File() string {
	l := p.measure()
	lists := make([][]frame.Shape, len(p.Stills))
	for i := range lists {
		lists[i] = p.compose(&p.Stills[i], l)
	}
	return p.write(lists, l, true)
}

// StillFile returns the last still as an SVG file.
func (p *Picture) StillFile() string {
	last := Picture{Title: p.Title, Stills: p.Stills[len(p.Stills)-1:]}
	return last.File()
}

// Frames returns each still as a file in light colours. All files have the same size.
func (p *Picture) Frames() (files []string) {
	l := p.measure()
	for i := range p.Stills {
		files = append(files, p.write([][]frame.Shape{p.compose(&p.Stills[i], l)}, l, false))
	}
	return files
}

// Size returns the size of File, in CSS pixels.
func (p *Picture) Size() (width, height int32) {
	l := p.measure()
	return l.width, l.height
}

func (p *Picture) write(lists [][]frame.Shape, l layout, followsScheme bool) string {
	body := writer{sheet: &sheet{byClasses: map[string]*style{}}}
	body.animate(lists, lists[len(lists)-1])
	var w writer
	w.open("svg", "xmlns", "http://www.w3.org/2000/svg", "id", "still", "width", number(l.width), "height", number(l.height),
		"viewBox", numbers(0, 0, l.width, l.height), "role", "img", "fill", "none")
	w.WriteString("\n<title>" + escape(p.Alt()) + "</title>\n<style>" + body.sheet.css(false))
	if followsScheme {
		w.WriteString("\n@media screen and (prefers-color-scheme:dark){" + body.sheet.css(true) + "}")
	}
	if len(lists) > 1 {
		w.WriteString("\n@media print,(prefers-reduced-motion:reduce){.moving{display:none}.still{display:inline!important}}" +
			"\n:target .moving{display:none}:target .still{display:inline!important}")
	}
	w.WriteString("</style>\n" + `<pattern id="no-reader" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">` +
		`<path class="hatch" d="M3.5 0v7"/></pattern>`)
	w.empty("rect", "class", "paper", "width", number(l.width), "height", number(l.height), "rx", "10")
	return w.String() + "\n" + body.String() + "</svg>\n"
}

func (p *Picture) measure() (l layout) {
	stage := &p.Stills[0].Stage
	sentence := int32(0)
	for i := range p.Stills {
		_, height := sentenceShapes(&p.Stills[i], 0)
		sentence = max(sentence, height)
	}
	l.stageY = Margin*3/4 + int32(len(wrap(p.Title, titleSize+2, stage.Width)))*titleLine
	l.sentenceY = l.stageY + stage.Height + Margin/2
	l.width, l.height = stage.Width+2*Margin, l.sentenceY+sentence+Margin/2
	return l
}

// compose returns the shapes of a still in a file: the title, the stage and the sentence.
func (p *Picture) compose(s *Still, l layout) []frame.Shape {
	shapes := textLines("title", frame.LookStrong, wrap(p.Title, titleSize+2, s.Stage.Width), titleSize, titleLine, Margin/2)
	sentence, _ := sentenceShapes(s, l.sentenceY)
	shapes = append(shapes, sentence...)
	for _, shape := range s.Stage.Shapes {
		if shape.Layer == "" {
			shape.X, shape.Y = shape.X+Margin, shape.Y+l.stageY
		}
		shapes = append(shapes, shape)
	}
	return shapes
}

func sentenceShapes(s *Still, top int32) (shapes []frame.Shape, height int32) {
	shapes = textLines("sentence", frame.LookPlain, wrap(s.Sentence, sentenceSize, s.Stage.Width), sentenceSize, sentenceLine, top)
	height = int32(len(shapes)) * sentenceLine
	detail := textLines("detail", frame.LookFaint, wrap(s.Detail, detailSize, s.Stage.Width), detailSize, detailLine, top+height)
	return append(shapes, detail...), height + int32(len(detail))*detailLine
}

func textLines(id string, look frame.Look, lines []string, size, pitch, top int32) (shapes []frame.Shape) {
	for i, line := range lines {
		shapes = append(shapes, frame.Shape{ID: id + " line " + number(i), Form: frame.FormText, Look: look, X: Margin, Y: top + int32(i)*pitch + pitch/2, Text: line, Size: size})
	}
	return shapes
}

// wrap breaks a text into lines, because SVG does not. It leaves room for the widest fonts.
func wrap(text string, size, width int32) (lines []string) {
	for _, word := range strings.Fields(text) {
		if n := len(lines) - 1; n >= 0 && textWidth(lines[n]+" "+word, size) <= width*96/100 {
			lines[n] += " " + word
		} else {
			lines = append(lines, word)
		}
	}
	return lines
}
