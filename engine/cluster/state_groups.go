package cluster

import (
	"maps"

	"partita/engine/base/size"
	"partita/engine/kafka/protocol"
)

// groups holds the groups of all types with their members and committed offsets. It is the state of the group
// coordinators, which they also write to OffsetsTopic.
type groups struct {
	byID     []*group // index 0 is unused; the entry of a deleted group is nil
	byName   map[string]protocol.GroupID
	names    memberNames
	settings []*groupSettings // per-group settings, in the order in which they were first set
	topic    protocol.TopicID // id of OffsetsTopic; 0 until the topic is first needed
	// maxDeliveries is the highest share.delivery.count.limit that was ever set for a single group. Engine.Check
	// needs this value: after a limit is lowered, a record's delivery count can be above the new limit.
	maxDeliveries int64
	sizeCache     sizeCache // cached memory use of the groups in byID
}

func newGroups() groups {
	return groups{byID: make([]*group, 1), byName: map[string]protocol.GroupID{}}
}

// unshare copies the groups, for use in the given engine. The topics of that engine must already be copied.
func (g *groups) unshare(to *Engine) {
	g.byID = copyEach(g.byID, func(one *group) *group { return one.copy(to) })
	g.byName, g.sizeCache = maps.Clone(g.byName), sizeCache{}
	g.names.list = shareAppendOnly(g.names.list)
	// A shallow copy is enough, because a group's settings are replaced and never modified in place.
	g.settings = append(g.settings[:0:0], g.settings...)
}

// groupBytes returns the memory use of the group with that id, or 0 if the group is deleted.
func (g *groups) groupBytes(id int) int64 {
	if one := g.byID[id]; one != nil {
		return one.memoryBytes()
	}
	return 0
}

func (g *groups) memoryBytes() int64 {
	bytes := size.List(g.byID) + size.List(g.names.list) + g.sizeCache.sum(len(g.byID), g.groupBytes)
	for i := range g.names.list {
		bytes += int64(len(g.names.list[i].name))
	}
	for _, s := range g.settings {
		bytes += size.Of[groupSettings]() + int64(len(s.name)+s.TextBytes())
	}
	return bytes
}
