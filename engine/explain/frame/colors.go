package frame

import "partita/engine/sim/rebalance"

// AddColors gives each member its colour. The function history returns the history of a group, or nil.
func (f *Frame) AddColors(history func(group string) *rebalance.History) {
	for i := range f.Groups {
		g := &f.Groups[i]
		h := history(g.Name)
		if h == nil {
			h = &rebalance.History{}
		}
		for j := range g.Members {
			g.Members[j].Color = h.ColorOf(g.Members[j].Name)
		}
	}
}
