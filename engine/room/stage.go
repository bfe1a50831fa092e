package room

import (
	"slices"

	"partita/engine/explain/stage"
)

// layOut adds the Group view to the room's frame.
func (r *Room) layOut(v stage.View) {
	from := stage.Source{Frame: &r.frame, History: r.world.GroupHistory, Announced: r.world.Now() < r.news.until,
		HasConsumer: func(name string) bool { return r.world.Consumer(name) != nil }}
	if r.config.Live {
		from.HasTab = func(name string) bool {
			return slices.ContainsFunc(r.sessions, func(s *session) bool { return s.tab != nil && s.name == name })
		}
	}
	stage.Layout(from, v)
}
