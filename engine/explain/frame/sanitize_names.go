package frame

import "partita/engine/base/texts"

// SanitizeNames cleans all client-chosen names in a frame, so that they are safe to show. The names are drawn as
// text, inserted into sentences and exported as SVG.
func (f *Frame) SanitizeNames() {
	for i := range f.Producers {
		p := &f.Producers[i]
		p.Name, p.TransactionalID = texts.Name(p.Name), texts.Name(p.TransactionalID)
	}
	for i := range f.Groups {
		g := &f.Groups[i]
		g.Name, g.Protocol = texts.Name(g.Name), texts.Name(g.Protocol)
		for j := range g.Members {
			m := &g.Members[j]
			m.Name, m.ID, m.Instance = texts.Name(m.Name), texts.Name(m.ID), texts.Name(m.Instance)
		}
	}
	for i := range f.Marks {
		f.Marks[i].From = texts.Name(f.Marks[i].From)
	}
	for i := range f.Ledger.Alarms {
		a := &f.Ledger.Alarms[i]
		a.Client, a.Group = texts.Name(a.Client), texts.Name(a.Group)
	}
}
