// Package capture plays a script, and keeps its stills for package svg. It uses a room as a page does, so a picture
// and the figure of the same script show the same at each moment.
package capture

import (
	"cmp"
	"strconv"
	"strings"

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
	// LengthMs is the time to capture. The default is until the script's last line has played, or UsualMs for a script
	// without captions. A paused run gives one still.
	LengthMs int
	// LastMs, if it is not 0, shows the last part of a script without captions, instead of what follows it.
	LastMs int
}

// The length of a picture without captions, and the greatest length, in ms.
const UsualMs, maxMs = 20_000, 120_000

// maxShapes limits the shapes of all stills together, and so the memory and the time of a capture.
const maxShapes = 200_000

// MaxBytes is the size of the largest file.
const MaxBytes = 1_000_000

// usualWidth has the layout for a laptop, and fits into the column of a README.
const usualWidth = 768

// cells is the number of records of each partition that a page asks for. A view can need more.
const cells = 24

// Script returns the picture of a script, or the replay of a shared rebalance. Its errors are texts.Refusal.
func Script(text string, o Options) (*svg.Picture, error) {
	header := script.HeaderOf(text)
	o.Width, o.Scene = cmp.Or(o.Width, usualWidth), cmp.Or(o.Scene, header.View, stage.SceneAuto)
	if o.Height == 0 {
		o.Height = 480
		liked := int32(0)
		if err := o.play(text, func(f *frame.Frame) bool { liked = max(liked, f.Stage.Liked); return true }); err != nil {
			return nil, err
		}
		o.Height = liked + 23 // a view rounds its height down
	}
	p, shapes := &svg.Picture{Title: header.Title}, 0
	err := o.play(text, func(f *frame.Frame) bool {
		p.Add(&f.Stage, sentenceOf(f), f.Stage.Detail)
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
	case sentence != "":
		return sentence
	case len(f.Topics) == 0:
		return texts.Say("No topic yet.")
	case len(f.Groups) == 0:
		return texts.Say("New records arrive on the right.")
	}
	return texts.Say("New records arrive on the right. The consumers of a group share the partitions.")
}

// play calls see with the frame of each tick, until that returns false.
func (o *Options) play(text string, see func(f *frame.Frame) bool) error {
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
	hasStory, _ := r.Story()
	for ms := 0; ; ms += svg.TickMs {
		f := look(o.Scene)
		playing, err := r.Story()
		switch {
		case err != nil:
			return err
		case r.Trouble() != "":
			return texts.Refusal(r.Trouble())
		case !see(f) || f.Paused || o.LengthMs == 0 && hasStory && !playing || (o.LengthMs > 0 || !hasStory) && ms >= cmp.Or(o.LengthMs, UsualMs):
			return nil
		case ms >= maxMs:
			return texts.Refusal(texts.Say("A picture can move for two minutes. Put the first caption later, or add a line such as speed 5 before a long wait."))
		}
		r.CatchUp(svg.TickMs)
	}
}

// stepMs is the time for which a picture shows one step of a replay.
const stepMs = 4000

func replay(look func(scene string) *frame.Frame, see func(f *frame.Frame) bool) {
	for step, steps := 1, 1; step <= steps; step++ {
		f := look(stage.SceneReplay + ":1:" + strconv.Itoa(step))
		steps = int(f.Stage.Steps)
		for range stepMs / svg.TickMs {
			if !see(f) {
				return
			}
		}
	}
}
