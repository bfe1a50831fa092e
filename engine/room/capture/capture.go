// Package capture plays a script, and keeps its stills for package svg. It uses a room as a page does, so a picture
// and the figure of the same script show the same at each moment.
package capture

import (
	"cmp"
	"strconv"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/explain/svg"
	"partita/engine/room"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

// Options say what to capture. The zero value gives the picture of a figure for a laptop.
type Options struct {
	Features room.Features
	Limits   sim.Limits
	// Width and Height are the size of the stage in CSS pixels. The defaults are 768, and the height that the stage needs.
	Width, Height int32
	// Scene and Group are those of stage.View. The default scene is the script's "# view:".
	Scene, Group string
	// LengthMs is the time to capture. The default is up to the last step, or UsualMs for a script without
	// steps. A paused run gives one still.
	LengthMs int
	// LastMs, if it is not 0, shows the last part of a script, instead of its steps or of what follows it.
	LastMs int
	// IsWhole asks for a replay that is as wide as the diagram of all its steps, unless Width is set.
	IsWhole bool
}

// The length of a picture without captions, and the greatest length, in ms.
const UsualMs, maxMs = 20_000, 120_000

// maxShapes limits the shapes of all stills together, and so the memory and the time of a capture.
const maxShapes = 200_000

// MaxBytes is the size of the largest file.
const MaxBytes = 1_000_000

// cells is the number of records of each partition that a page asks for. A view can need more.
const cells = 24

// Script returns the picture of a script, or the replay of a shared rebalance. Its errors are texts.Refusal.
func Script(text string, o Options) (*svg.Picture, error) {
	header := script.HeaderOf(text)
	if o.IsWhole && o.Width == 0 && strings.HasPrefix(text, rebalance.SharedMark) {
		o.Width, o.Height = o.wholeWidth(text), cmp.Or(o.Height, wholeHeight)
	}
	o.Width, o.Scene = cmp.Or(o.Width, stage.UsualWidth), cmp.Or(o.Scene, header.View, stage.SceneAuto)
	if o.Height == 0 {
		o.Height = 480
		liked := int32(0)
		if err := o.play(text, func(f *frame.Frame, _ int) bool {
			liked = max(liked, f.Stage.Liked)
			return !hasCaptions(f) // each picture of such a story likes the same height
		}); err != nil {
			return nil, err
		}
		o.Height = stage.HeightFor(liked)
	}
	p, shapes := &svg.Picture{Title: header.Title}, 0
	lastStep := 0
	err := o.play(text, func(f *frame.Frame, step int) bool {
		if step > lastStep {
			p.Steps, lastStep = append(p.Steps, len(p.Stills)), step
		}
		sentence, detail := sentenceOf(f), f.Stage.Detail
		if s := &f.Story; sentence == "" && s.Moves && len(s.Captions) > 1 { // a file has no player with dots
			detail = texts.Say("Step {0} of {1} …", strconv.Itoa(int(s.Step)), strconv.Itoa(len(s.Captions)))
		}
		p.Add(&f.Stage, sentence, detail)
		shapes += len(f.Stage.Shapes)
		return shapes <= maxShapes
	})
	if err == nil && shapes > maxShapes {
		err = errTooLarge(p)
	}
	return p, err
}

// File returns the picture as a file, or an error if that has more than MaxBytes.
func File(p *svg.Picture) (string, error) {
	file := p.File()
	if len(file) > MaxBytes {
		return "", errTooLarge(p)
	}
	return file, nil
}

func errTooLarge(p *svg.Picture) error {
	return texts.Refusal(texts.Say("Too much happens for one picture: {0} of it need more than 1 MB. Show a shorter time, fewer partitions, or fewer records a second.",
		texts.Span(int64(p.LengthMs()))))
}

func sentenceOf(f *frame.Frame) string {
	sentence := cmp.Or(f.Stage.Title, f.Headline.Text)
	switch {
	case sentence != "" || hasCaptions(f):
		return sentence
	case len(f.Topics) == 0:
		return texts.Say("No topic yet.")
	case len(f.Groups) == 0:
		return texts.Say("New records arrive on the right.")
	}
	return texts.Say("New records arrive on the right. The consumers of a group share the partitions.")
}

func hasCaptions(f *frame.Frame) bool { return strings.Join(f.Story.Captions, "") != "" }

// seeFunc gets the frame of a tick, and the number of the step if the frame is its still, or else 0. It reports whether
// to go on.
type seeFunc func(f *frame.Frame, step int) bool

// play calls see for each tick.
func (o *Options) play(text string, see seeFunc) error {
	r, err := room.New(room.Config{Features: o.Features, Code: "playground", Seed: 1, Script: text, Limits: o.Limits, LastMs: int64(o.LastMs), NoControls: true})
	if err != nil {
		return err
	}
	look := func(scene string) *frame.Frame {
		return r.Picture(cells, "\n"+stage.View{Width: o.Width, Height: o.Height, Scene: scene, Group: o.Group}.String())
	}
	if strings.HasPrefix(text, rebalance.SharedMark) {
		replay(look, see)
		return nil
	}
	for ms := 0; ; ms += svg.TickMs {
		f, step := look(o.Scene), 0
		if f.Story.Caption != "" {
			step = int(f.Story.Step)
		}
		hasSteps := len(f.Story.Captions) > 0
		isOver := ms >= cmp.Or(o.LengthMs, UsualMs)
		if o.LengthMs == 0 && hasSteps {
			isOver = int(f.Story.Step) == len(f.Story.Captions) && !f.Story.Moves
		}
		switch {
		case r.Trouble() != "":
			return texts.Refusal(r.Trouble())
		case !see(f, step) || f.Paused || isOver:
			return nil
		case ms >= maxMs:
			return texts.Refusal(texts.Say("A picture can move for two minutes. Use fewer steps, or a higher speed."))
		}
		r.CatchUp(svg.TickMs)
	}
}

func replay(look func(scene string) *frame.Frame, see seeFunc) {
	for step, steps := 1, 1; step <= steps; step++ {
		f := look(stage.SceneReplay + ":1:" + strconv.Itoa(step))
		steps = int(f.Stage.Steps)
		for range max(1, f.Stage.StepMs/svg.TickMs) {
			if !see(f, step) {
				return
			}
		}
	}
}

// The size of the stage for a replay with its whole diagram, in CSS pixels. A longer diagram still has several pages.
const minWholeWidth, maxWholeWidth, wholeHeight = 1088, 1600, 504

// wholeWidth returns the least width at which the last step of a replay still shows the column of the first step.
func (o Options) wholeWidth(text string) int32 {
	const widthStep = 64
	o.Height = wholeHeight
	for o.Width = minWholeWidth; o.Width < maxWholeWidth; o.Width += widthStep {
		isWhole := false
		err := o.play(text, func(f *frame.Frame, _ int) bool {
			isWhole = lists.Has(f.Stage.Shapes, func(s frame.Shape) bool { return s.ID == "step 1" })
			return isWhole
		})
		if isWhole || err != nil {
			break
		}
	}
	return o.Width
}
