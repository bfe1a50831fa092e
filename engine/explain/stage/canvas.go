package stage

import (
	"slices"
	"strings"

	"partita/engine/explain/frame"
	"partita/engine/sim/rebalance"
)

// Rect is a rectangle, in CSS pixels.
type Rect struct{ X, Y, W, H int32 }

func (r Rect) right() int32  { return r.X + r.W }
func (r Rect) bottom() int32 { return r.Y + r.H }
func (r Rect) middle() int32 { return r.Y + r.H/2 }

// Canvas adds shapes to a stage.
type Canvas struct{ *frame.Stage }

// NewCanvas empties a stage, and gives it the size of a view. It keeps the stage's buffers.
func NewCanvas(s *frame.Stage, v View) Canvas {
	*s = frame.Stage{Width: v.Width, Height: v.Height, View: SceneTopic, Liked: maxLiked,
		Shapes: s.Shapes[:0], Controls: s.Controls[:0], Names: s.Names[:0], Strips: s.Strips[:0], Handles: s.Handles[:0]}
	return Canvas{s}
}

// maxLiked is the greatest height that a picture asks for.
const maxLiked = 480

// narrowBelow is the width below which a stage has the layout for a phone.
const narrowBelow = 700

// Narrow reports whether the stage has the layout for a phone.
func (c Canvas) Narrow() bool { return c.Width < narrowBelow }

// Add adds a shape. The pointer is valid until the next shape is added.
func (c Canvas) Add(id string, form frame.Form, look frame.Look, r Rect) *frame.Shape {
	c.Shapes = append(c.Shapes, frame.Shape{ID: id, Form: form, Look: look, X: r.X, Y: r.Y, W: r.W, H: r.H})
	return &c.Shapes[len(c.Shapes)-1]
}

// inspect lets a place open the details of a thing.
func (c Canvas) inspect(id, list, about, label string, r Rect) {
	c.Controls = append(c.Controls, frame.Control{ID: id, List: list, About: about, Label: label, X: r.X, Y: r.Y, W: r.W, H: r.H})
}

// about returns the value of Shape.About for a kind of thing and its names.
func about(parts ...string) string { return strings.Join(parts, "\t") }

func aboutLog(f *frame.Frame, kind string, log *frame.Log, more ...string) string {
	return about(append([]string{kind, f.Topics[log.Topic].Name, number(log.Partition)}, more...)...)
}

func aboutMember(g *frame.Group, m *frame.Member) string {
	return about("member", g.Name, m.Name, m.ID)
}

// Name lets the headline show a reader's name in its colour.
func (c Canvas) Name(r *rebalance.Reader) {
	if named := (frame.Named{Name: r.Name, Color: r.Color}); !slices.Contains(c.Names, named) {
		c.Names = append(c.Names, named)
	}
}

func (c Canvas) control(id, icon, label string, r Rect, actions ...frame.Action) {
	if len(actions) > 0 {
		c.Controls = append(c.Controls, frame.Control{ID: id, Icon: icon, Label: label, X: r.X, Y: r.Y, W: r.W, H: r.H, Actions: actions})
	}
}

// lastControlIs says which thing the newest control stands for, so that a lesson can light it up.
func (c Canvas) lastControlIs(list, about string) {
	last := &c.Controls[len(c.Controls)-1]
	last.List, last.About = list, about
}
