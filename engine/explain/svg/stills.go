package svg

import (
	"cmp"
	"slices"

	"partita/engine/explain/frame"
)

// This file writes the stills of a picture's steps: one by one for slides, and together as a sheet for paper.

// Step is the still of a step, as a slide needs it.
type Step struct {
	Sentence, Detail string
	Alt              string // describes the stage
	File             string // the title, the sentence and the stage
	Stage            string // only the stage, on white
}

// stepStills returns the still of each step. A picture without steps has one: its last still.
func (p *Picture) stepStills() (stills []Still) {
	for _, i := range p.Steps {
		stills = append(stills, p.Stills[i])
	}
	if stills == nil {
		return []Still{p.Stills[len(p.Stills)-1]}
	}
	return stills
}

// StepFiles returns the still of each step in light colours. All files of a kind have the same size.
func (p *Picture) StepFiles() (steps []Step) {
	l := p.measure()
	for _, s := range p.stepStills() {
		one := Picture{Title: p.Title, Stills: []Still{s}}
		steps = append(steps, Step{Sentence: s.Sentence, Detail: s.Detail, Alt: cmp.Or(s.Stage.Summary, s.Sentence),
			File: one.write([][]frame.Shape{p.compose(&s, l)}, l, lightPaper), Stage: stageFile(s, whitePaper)})
	}
	return steps
}

// Thumbnail returns the stage of the last step, without any text around it. It follows the reader's colour scheme.
func (p *Picture) Thumbnail() string { return stageFile(p.Stills[p.lastStep()], readersPaper) }

func stageFile(s Still, on paper) string {
	bare := Picture{Stills: []Still{{Stage: s.Stage}}}
	l := bare.measure()
	body := newBody()
	body.animate(nil, bare.compose(&bare.Stills[0], l))
	return body.file(cmp.Or(s.Stage.Summary, s.Sentence), l.width, l.height, on)
}

// Sizes of a sheet, in CSS pixels.
const (
	cardGap      = 24
	twoColumnsTo = 1000 // the widest card that has a neighbour
)

// The height of the printable area in percent of its width. Each is the lower one of A4 and Letter.
const landscapePercent, portraitPercent = 68, 132

var sheetTitle = font{frame.LookStrong, 32, 44}

// cards lays out the numbered stills of a sheet in a grid.
type cards struct {
	Picture
	title   string
	card    layout
	columns int
}

func (p *Picture) cards() *cards {
	c := &cards{Picture: Picture{Stills: p.stepStills(), Steps: p.Steps}, title: p.Title, columns: 1}
	if len(c.Stills) > 1 {
		for i := range c.Stills {
			c.Stills[i].Sentence = number(i+1) + ". " + c.Stills[i].Sentence
		}
	}
	c.card = c.measure()
	if len(c.Stills) > 1 && c.card.width <= twoColumnsTo {
		c.columns = 2
	}
	return c
}

func (c *cards) width() int32 { return int32(c.columns)*(c.card.width+cardGap) + cardGap }

// write returns a file with the title and some of the stills.
func (c *cards) write(stills []Still, alt string) string {
	body := newBody()
	title, top := sheetTitle.shapes("title", c.title, c.width()-2*cardGap, Margin)
	body.open("g", "transform", "translate("+number(cardGap-Margin)+")")
	body.animate(nil, title)
	body.close("g")
	bottom := top
	for i := range stills {
		x, y := cardGap+int32(i%c.columns)*(c.card.width+cardGap), top+Margin+int32(i/c.columns)*(c.card.height+cardGap)
		body.open("g", "transform", "translate("+numbers(x, y)+")")
		body.empty("rect", "width", number(c.card.width), "height", number(c.card.height), "rx", "12", "stroke", valueOf(lightTheme, "--rule-2"), "stroke-width", "1.5")
		body.animate(nil, c.compose(&stills[i], c.card))
		body.close("g")
		bottom = y + c.card.height
	}
	return body.file(alt, c.width(), bottom+cardGap, whitePaper)
}

// Sheet returns one file with the title and the numbered stills of all steps.
func (p *Picture) Sheet() string {
	c := p.cards()
	return c.write(c.Stills, p.Alt())
}

// Pages returns the sheet cut into pages, because many stills on one page would be too small to read. Two columns are
// meant for landscape paper, and one column for portrait paper.
func (p *Picture) Pages() (pages []string, isLandscape bool) {
	c := p.cards()
	percent := int32(portraitPercent)
	if c.columns > 1 {
		percent = landscapePercent
	}
	rows := max(2, int(c.width()*percent/100/(c.card.height+cardGap)))
	for stills := range slices.Chunk(c.Stills, rows*c.columns) {
		pages = append(pages, c.write(stills, p.Title))
	}
	return pages, c.columns > 1
}
