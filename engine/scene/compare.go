package scene

import "partita/engine/sim"

// Compare adds the statistics of this run and of the comparison run to a frame. other is the world of the
// comparison run, or nil. what describes how that run differs.
func (b *Builder) Compare(f *Frame, other *sim.World, what string) {
	f.Compared, f.Figures = what, f.Figures[:0]
	if other == nil {
		return
	}
	here, there := b.world.Figures(), other.Figures()
	for i := range here {
		f.Figures = append(f.Figures, Difference{here[i].Name, here[i].Value, there[i].Value})
	}
}
