package trial

import (
	"slices"

	"partita/engine/diagnosis"
	"partita/engine/sim"
)

// promiseCause returns a cause that stands for the first broken promise of a world, and concerns all groups. It
// returns false if all promises hold. An on-call exercise can break a promise in a cluster that Kafka would call
// healthy, for example when a group sends old mails again.
func promiseCause(w *sim.World, cluster *diagnosis.Cluster) (c diagnosis.Cause, broken bool) {
	i := slices.IndexFunc(w.Goals(), func(g sim.Goal) bool { return g.Lasting && g.Reached < 0 })
	if i < 0 {
		return c, false
	}
	c = diagnosis.Cause{Kind: diagnosis.Behind, Text: sim.Say("A promise is broken: {0}", w.Goals()[i].Says)}
	for j := range cluster.Groups {
		c.Groups = append(c.Groups, cluster.Groups[j].Name)
	}
	return c, true
}
