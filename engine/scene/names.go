package scene

import "partita/engine/sim"

// SanitizeNames cleans all client-chosen names in a frame, so that they are safe to show. The names are drawn as
// text, inserted into sentences and exported as SVG.
func (f *Frame) SanitizeNames() {
	for i := range f.Producers {
		p := &f.Producers[i]
		p.Name, p.TransactionalID = sim.Name(p.Name), sim.Name(p.TransactionalID)
	}
	for i := range f.Groups {
		g := &f.Groups[i]
		g.Name, g.Protocol = sim.Name(g.Name), sim.Name(g.Protocol)
		for j := range g.Members {
			m := &g.Members[j]
			m.Name, m.ID, m.Instance = sim.Name(m.Name), sim.Name(m.ID), sim.Name(m.Instance)
		}
		for j := range g.Eras {
			for k := range g.Eras[j].Cells {
				c := &g.Eras[j].Cells[k]
				c.Owner = sim.Name(c.Owner)
			}
		}
	}
	for i := range f.Marks {
		f.Marks[i].From = sim.Name(f.Marks[i].From)
	}
	for i := range f.Ledger.Alarms {
		a := &f.Ledger.Alarms[i]
		a.Client, a.Group = sim.Name(a.Client), sim.Name(a.Group)
	}
	for i := range f.Exchanges {
		x := &f.Exchanges[i]
		x.Client, x.Group = sim.Name(x.Client), sim.Name(x.Group)
	}
}
