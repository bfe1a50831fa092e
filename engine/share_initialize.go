package engine

import (
	"partita/engine/lists"
	"partita/engine/protocol"
)

// initializeShares has the share coordinator make the state of partitions that are new to the group
// (InitializeShareGroupState). Members get them only after that, in the next epoch, so the first member
// of a new group has nothing until its second heartbeat.
//
// It returns the new partitions of topics that the group knows already. Those begin at offset 0, whatever
// share.auto.offset.reset says (GroupMetadataManager.buildInitializeShareGroupStateRequest, since Kafka 4.4).
// The caller passes them to startAtZero when the group's records are written.
func (e *Engine) initializeShares(g *group, from protocol.Session) (added []place) {
	known := g.initialized[:0:0]
	for _, t := range g.initialized {
		if !lists.Any(len(g.subscribed), func(i int) bool { return g.subscribed[i].topic() == t.topic() }) {
			known = append(known, t)
		}
	}
	news := false
	for _, t := range g.subscribed {
		had := g.initializedOf(t.topic())
		n := max(had, t.partition())
		if n > had && g.knows(t.topic()) {
			if e.Full() { // The new partitions wait until there is memory for their state.
				n = had
			}
			for p := had; p < n; p++ {
				added = append(added, placeOf(t.topic(), p))
			}
		}
		news = news || n > had
		known = append(known, placeOf(t.topic(), n))
	}
	if !news {
		return nil
	}
	e.shareStateTopic()
	sortPlaces(known)
	g.initialized = known
	e.writeInitialized(g)
	e.bumpEpoch(g, from, protocol.CauseInitialized, 0)
	return added
}

// knows reports whether a member has subscribed to a topic before, or an offset in the topic was set.
func (g *group) knows(id protocol.TopicID) bool {
	return g.initializedOf(id) > 0 || lists.Any(len(g.shares), func(i int) bool { return g.shares[i].moved && g.shares[i].at.topic() == id })
}

// startAtZero stores the start offset 0 for those of the partitions that have no start offset yet.
func (e *Engine) startAtZero(g *group, partitions []place) {
	for _, at := range partitions {
		if _, there := g.shared(at); !there {
			e.moveShare(g, e.partitionAt(at.topic(), at.partition()), 0)
		}
	}
}

// initializedOf is how many partitions of a topic the share coordinator knows of.
func (g *group) initializedOf(id protocol.TopicID) protocol.Partition {
	for _, t := range g.initialized {
		if t.topic() == id {
			return t.partition()
		}
	}
	return 0
}

// uninitialize forgets that the share coordinator knew of a topic, which is gone, or whose offsets
// somebody has deleted.
func (e *Engine) uninitialize(g *group, id protocol.TopicID, from protocol.Session) {
	if g.initializedOf(id) == 0 {
		return
	}
	g.initialized = lists.RemoveFunc(append(g.initialized[:0:0], g.initialized...), func(t place) bool { return t.topic() == id })
	e.writer.begin()
	e.writeInitialized(g)
	e.flushRecords(from, g)
}
