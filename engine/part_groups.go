package engine

import (
	"maps"

	"partita/engine/protocol"
	"partita/engine/size"
)

// groups is the groups of all kinds with their members and committed offsets: what their
// coordinators know, and have written to OffsetsTopic.
type groups struct {
	byID     []*group // index 0 is unused, nil after a delete
	byName   map[string]protocol.GroupID
	names    memberNames
	settings []*groupSettings // in the order in which they were first set
	topic    protocol.TopicID // OffsetsTopic, 0 until first needed
	// The highest share.delivery.count.limit that a group has had for itself: a lower one
	// comes too late for records that were given out before.
	mostDeliveries int64
	tally          tally // of byID
}

func newGroups() groups {
	return groups{byID: make([]*group, 1), byName: map[string]protocol.GroupID{}}
}

// unshare copies the groups for the engine to, whose topics are already there.
func (g *groups) unshare(to *Engine) {
	g.byID = each(g.byID, func(one *group) *group { return one.copy(to) })
	g.byName, g.tally = maps.Clone(g.byName), tally{}
	g.names.list = lent(g.names.list)
	g.settings = append(g.settings[:0:0], g.settings...) // those of a group are replaced, never changed
}

// holdsAt is what the group of that number takes, 0 when it is gone.
func (g *groups) holdsAt(id int) int64 {
	if one := g.byID[id]; one != nil {
		return one.holds()
	}
	return 0
}

func (g *groups) holds() int64 {
	bytes := size.List(g.byID) + size.List(g.names.list) + g.tally.sum(len(g.byID), g.holdsAt)
	for i := range g.names.list {
		bytes += int64(len(g.names.list[i].name))
	}
	for _, s := range g.settings {
		bytes += size.Of[groupSettings]() + int64(len(s.name)+len(s.Letters()))
	}
	return bytes
}
