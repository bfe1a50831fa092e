package room

import (
	"partita/engine/protocol"
	"partita/engine/scene"
	"partita/engine/sim"
)

// besides holds the state for drawing the comparison run: a second simulation that runs next to the room's main
// simulation.
type besides struct {
	builder *scene.Builder
	frame   scene.Frame
}

// openBeside sets up the frame builder for a comparison run. It returns two functions that save and restore the
// builder's state. The timeline of the comparison run calls them.
func (r *Room) openBeside(w *sim.World) (save func() any, load func(any)) {
	b := scene.NewBuilder(w)
	b.Open = r.config.Open
	w.OnNote = func(at protocol.Time, tone sim.Tone, text string) { b.Note(at, tone, text) }
	w.OnClear = b.Clear
	r.beside.builder = b
	return func() any { return b.Snapshot() }, func(kept any) { b.Restore(kept.(scene.Kept)) }
}

// AppendComparisonFrame appends a FromBeside packet with the frame of the comparison run. It appends nothing if no
// comparison is running.
func (r *Room) AppendComparisonFrame(dst []byte, cells uint16, topic string) []byte {
	if w, _ := r.runner.Other(); w == nil {
		return dst
	}
	f := &r.beside.frame
	r.fillHeader(f)
	r.beside.builder.Build(f, scene.Viewport{Cells: int(cellBucket(cells)), Topic: topic})
	return scene.AppendFrame(append(dst, FromBeside), f)
}
