package svg

import (
	"cmp"
	"slices"
	"strings"

	"partita/engine/explain/frame"
)

// TickMs is the time for which a moving picture shows one still.
const TickMs = 250

// Still is a stage with the sentence about it.
type Still struct {
	Stage            frame.Stage
	Sentence, Detail string
}

// Picture is a list of stills of the same size. It moves if it has more than one. Its texts are phrases (see texts.Say)
// until Translate replaces them.
type Picture struct {
	Title  string // may be empty
	Stills []Still
	Steps  []int // for each step of a story, the index of its still; nil without captions
}

// Add appends a still. It copies what it needs of the stage.
func (p *Picture) Add(s *frame.Stage, sentence, detail string) {
	p.Stills = append(p.Stills, Still{Sentence: sentence, Detail: detail, Stage: frame.Stage{Width: s.Width, Height: s.Height, View: s.View,
		Summary: s.Summary, Shapes: slices.Clone(s.Shapes)}})
}

// Translate replaces each text of the picture. Call it before the picture is written.
func (p *Picture) Translate(translate func(phrase string) string) {
	for i := range p.Stills {
		s := &p.Stills[i]
		s.Sentence, s.Detail = translate(s.Sentence), translate(s.Detail)
		s.Stage.Summary = translate(s.Stage.Summary)
		for j := range s.Stage.Shapes {
			s.Stage.Shapes[j].Text = translate(s.Stage.Shapes[j].Text)
		}
	}
}

// LengthMs returns the time for which the picture moves.
func (p *Picture) LengthMs() int { return (len(p.Stills) - 1) * TickMs }

// maxAltSentences is the number of sentences in the text alternative. It keeps the last ones.
const maxAltSentences = 6

// Alt returns the text alternative of the picture: its title, and the sentences that stay for a second. A picture with
// only one such sentence also describes its last state.
func (p *Picture) Alt() string {
	var said []string
	// A sentence whose numbers change is still the same sentence.
	words := func(sentence string) string {
		return strings.Join(strings.FieldsFunc(sentence, func(r rune) bool { return r >= '0' && r <= '9' }), "")
	}
	for i, since := 0, 0; i < len(p.Stills); i++ {
		sentence, isLast := p.Stills[i].Sentence, i == len(p.Stills)-1
		if !isLast && words(sentence) == words(p.Stills[i+1].Sentence) {
			continue
		}
		if sentence != "" && (isLast || (i+1-since)*TickMs >= 1000) {
			said = append(slices.DeleteFunc(said, func(s string) bool { return s == sentence }), sentence)
		}
		since = i + 1
	}
	if last := &p.Stills[len(p.Stills)-1]; len(said) == 1 {
		said = append(said, cmp.Or(last.Detail, last.Stage.Summary))
	}
	title := p.Title
	if title != "" && !strings.ContainsAny(title[len(title)-1:], ".?!") {
		title += "."
	}
	return strings.Join(strings.Fields(title+" "+strings.Join(said[max(0, len(said)-maxAltSentences):], " ")), " ")
}

// Inline returns the stage as an element of a page, whose style sheet gives the looks. The name becomes a class, and
// must be unique in the page. The element moves once. Its still is the first one, or the last one if isIntro is true.
func (p *Picture) Inline(name string, isIntro bool) string {
	lists := make([][]frame.Shape, len(p.Stills))
	for i := range lists {
		lists[i] = p.Stills[i].Stage.Shapes
	}
	shown := &p.Stills[0]
	if isIntro {
		shown = &p.Stills[len(p.Stills)-1]
	}
	w := writer{idPrefix: name + "-"}
	w.open("svg", "class", "first-stage shapes "+name, "viewBox", numbers(0, 0, shown.Stage.Width, shown.Stage.Height), "preserveAspectRatio", "xMinYMin",
		"data-view", shown.Stage.View, "data-ms", number(p.LengthMs()), "role", "img", "aria-label", cmp.Or(shown.Stage.Summary, shown.Sentence))
	w.animate(lists, shown.Stage.Shapes)
	w.close("svg")
	return w.String()
}
