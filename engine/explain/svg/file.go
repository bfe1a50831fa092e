package svg

import (
	"strings"

	"partita/engine/explain/frame"
)

// Sizes of the parts around the stage, in CSS pixels. They follow the figure of a page (web/ui/figure.css).
const (
	Margin = 16 // on each side of a file

	detailSize, detailLine = 14, 19
	narrowBelow            = 480 // the width of a stage below which captions are smaller
)

// font is the look, the size and the line height of a text.
type font struct {
	look       frame.Look
	size, line int32
}

// fonts returns the fonts of the title and of the sentence. The caption of a step matters more than the title.
func (p *Picture) fonts() (title, sentence font) {
	switch {
	case p.Steps == nil:
		return font{frame.LookStrong, 18, 26}, font{frame.LookPlain, 16, 22}
	case p.Stills[0].Stage.Width < narrowBelow:
		return font{frame.LookFaint, 14, 20}, font{frame.LookStrong, 17, 23}
	}
	return font{frame.LookFaint, 16, 24}, font{frame.LookStrong, 22, 28}
}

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
	return p.write(lists, l, readersPaper)
}

// StillFile returns the still of the last step as an SVG file.
func (p *Picture) StillFile() string {
	l := p.measure()
	return p.write([][]frame.Shape{p.compose(&p.Stills[p.lastStep()], l)}, l, readersPaper)
}

// lastStep returns the index of the last step's still, or of the last still in a picture without steps.
func (p *Picture) lastStep() int {
	if n := len(p.Steps); n > 0 {
		return p.Steps[n-1]
	}
	return len(p.Stills) - 1
}

// Frames returns each still as a file in light colours. All files have the same size.
func (p *Picture) Frames() (files []string) {
	l := p.measure()
	for i := range p.Stills {
		files = append(files, p.write([][]frame.Shape{p.compose(&p.Stills[i], l)}, l, lightPaper))
	}
	return files
}

// Size returns the size of File, in CSS pixels.
func (p *Picture) Size() (width, height int32) {
	l := p.measure()
	return l.width, l.height
}

// paper is the background of a file.
type paper uint8

const (
	readersPaper paper = iota // the file follows the reader's colour scheme
	lightPaper
	whitePaper // for slides and print
)

func (p *Picture) write(lists [][]frame.Shape, l layout, on paper) string {
	body := newBody()
	body.animate(lists, lists[min(p.lastStep(), len(lists)-1)])
	return body.file(p.Alt(), l.width, l.height, on)
}

// newBody returns a writer for the content of a file.
func newBody() *writer { return &writer{sheet: &sheet{byClasses: map[string]*style{}}} }

// file returns an SVG file with the elements that w has written.
func (w *writer) file(alt string, width, height int32, on paper) string {
	var head writer
	head.open("svg", "xmlns", "http://www.w3.org/2000/svg", "id", "still", "width", number(width), "height", number(height),
		"viewBox", numbers(0, 0, width, height), "role", "img", "fill", "none")
	head.WriteString("\n<title>" + escape(alt) + "</title>\n<style>" + w.sheet.css(false))
	if on == readersPaper {
		head.WriteString("\n@media screen and (prefers-color-scheme:dark){" + w.sheet.css(true) + "}")
	}
	if w.stills > 1 {
		head.WriteString("\n@media print,(prefers-reduced-motion:reduce){.moving{display:none}.still{display:inline!important}}" +
			"\n:target .moving{display:none}:target .still{display:inline!important}")
	}
	head.WriteString("</style>\n" + `<pattern id="no-reader" width="7" height="7" patternUnits="userSpaceOnUse" patternTransform="rotate(45)">` +
		`<path class="hatch" d="M3.5 0v7"/></pattern>`)
	if on == whitePaper {
		head.empty("rect", "fill", "#fff", "width", number(width), "height", number(height))
	} else {
		head.empty("rect", "class", "paper", "width", number(width), "height", number(height), "rx", "10")
	}
	return head.String() + "\n" + w.String() + "</svg>\n"
}

func (p *Picture) measure() (l layout) {
	stage := &p.Stills[0].Stage
	title, _ := p.fonts()
	_, l.sentenceY = title.shapes("title", p.Title, stage.Width, Margin*3/4)
	for i := range p.Stills {
		_, bottom := p.sentenceShapes(&p.Stills[i], l.sentenceY)
		l.stageY = max(l.stageY, bottom+Margin/2)
	}
	l.width, l.height = stage.Width+2*Margin, l.stageY+stage.Height+Margin/2
	return l
}

// compose returns the shapes of a still in a file: the title, the sentence and the stage.
func (p *Picture) compose(s *Still, l layout) []frame.Shape {
	title, _ := p.fonts()
	shapes, _ := title.shapes("title", p.Title, s.Stage.Width, Margin*3/4)
	sentence, _ := p.sentenceShapes(s, l.sentenceY)
	shapes = append(shapes, sentence...)
	for _, shape := range s.Stage.Shapes {
		if shape.Layer == "" {
			shape.X, shape.Y = shape.X+Margin, shape.Y+l.stageY
		}
		shapes = append(shapes, shape)
	}
	return shapes
}

func (p *Picture) sentenceShapes(s *Still, top int32) (shapes []frame.Shape, bottom int32) {
	_, sentence := p.fonts()
	shapes, top = sentence.shapes("sentence", s.Sentence, s.Stage.Width, top)
	detail, bottom := font{frame.LookFaint, detailSize, detailLine}.shapes("detail", s.Detail, s.Stage.Width, top)
	return append(shapes, detail...), bottom
}

// shapes returns the lines of a text, and their lower edge.
func (f font) shapes(id, text string, width, top int32) (shapes []frame.Shape, bottom int32) {
	measured := f.size
	if f.look == frame.LookStrong {
		measured += f.size / 9 // bold letters are wider
	}
	for i, line := range wrap(text, measured, width) {
		shapes = append(shapes, frame.Shape{ID: id + " line " + number(i), Form: frame.FormText, Look: f.look, X: Margin, Y: top + f.line/2, Text: line, Size: f.size})
		top += f.line
	}
	return shapes, top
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
