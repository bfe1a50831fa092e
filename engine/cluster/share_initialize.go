package cluster

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// initializeShares initializes the share state of the partitions that are new to the group
// (InitializeShareGroupState). Members get these partitions only in the next group epoch. The first member of a
// new group therefore has no partitions until its second heartbeat.
//
// It returns the new partitions of topics that the group has used before. These partitions start at offset 0,
// regardless of share.auto.offset.reset (GroupMetadataManager.buildInitializeShareGroupStateRequest, since Kafka
// 4.4). The caller passes them to startAtZero after the group's records are written.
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
		if n > had && g.hasUsedTopic(t.topic()) {
			if e.Full() { // Out of memory: initialize the new partitions later.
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

// hasUsedTopic reports whether a member of the group has subscribed to a topic before, or an offset was set for
// the topic.
func (g *group) hasUsedTopic(id protocol.TopicID) bool {
	return g.initializedOf(id) > 0 || lists.Any(len(g.shares), func(i int) bool { return g.shares[i].moved && g.shares[i].at.topic() == id })
}

// startAtZero stores the start offset 0 for each of the partitions that has no start offset yet.
func (e *Engine) startAtZero(g *group, partitions []place) {
	for _, at := range partitions {
		if _, there := g.findShare(at); !there {
			e.resetShare(g, e.partitionAt(at.topic(), at.partition()), 0)
		}
	}
}

// initializedOf returns how many partitions of a topic are initialized for the share group.
func (g *group) initializedOf(id protocol.TopicID) protocol.Partition {
	for _, t := range g.initialized {
		if t.topic() == id {
			return t.partition()
		}
	}
	return 0
}

// uninitializeTopic removes a topic from the share group's initialized topics. It is called when the topic or the
// group's offsets for it are deleted.
func (e *Engine) uninitializeTopic(g *group, id protocol.TopicID, from protocol.Session) {
	if g.initializedOf(id) == 0 {
		return
	}
	g.initialized = lists.RemoveFunc(append(g.initialized[:0:0], g.initialized...), func(t place) bool { return t.topic() == id })
	e.writer.begin()
	e.writeInitialized(g)
	e.flushRecords(from, g)
}
