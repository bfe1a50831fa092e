package frame

import (
	"cmp"

	"partita/engine/base/lists"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
)

// This file decides which topics and groups the stage shows first.

// MaxLogs is the maximum number of partition logs in a frame. A topic is shown only if all its partitions fit.
// The first topic is an exception: it is shown with as many partitions as fit.
const MaxLogs = 64

// RecentMs is how long a topic counts as busy after a write. The period is long, so that topics with rare records
// do not swap places.
const RecentMs = 5 * 60_000

// Traffic describes how much a topic is used.
type Traffic struct {
	Written bool  // a record was written within RecentMs
	Read    bool  // a group with members reads the topic
	Offsets int64 // the sum of the partitions' log end offsets
}

// Rank returns a number that is higher for a topic that the stage shows earlier, and 0 for an unused topic. If not
// all topics fit (crowded), equally used topics are ranked by the number of digits of Offsets. That number changes
// rarely, so the picture is stable.
func (t Traffic) Rank(crowded bool) int {
	const level = 20 // more than the digits of any offset
	rank := 0
	switch {
	case t.Written:
		rank = 3 * level
	case t.Read:
		rank = 2 * level
	case t.Offsets > 0:
		rank = level
	}
	for n := t.Offsets; crowded && n > 0; n /= 10 {
		rank++
	}
	return rank
}

// rankedTopic is a topic with the result of Traffic.Rank.
type rankedTopic struct {
	cluster.TopicView
	Traffic
	records int64 // the number of offsets that are still in the logs
	rank    int
}

// orderTopics returns the topics of a frame in the order in which the stage shows them. A playground keeps the
// order of its script while all partitions fit. Otherwise the topics with traffic come first.
func (b *Builder) orderTopics(f *Frame, v Viewport) []rankedTopic {
	e, partitions := b.world.Engine(), int32(0)
	b.topics = b.topics[:0]
	e.Topics(func(view cluster.TopicView) bool {
		if view.Internal && view.Name != v.Topic {
			return true
		}
		t := rankedTopic{TopicView: view}
		for p := range protocol.Partition(t.Partitions) {
			part, _ := e.Partition(t.ID, p)
			t.Offsets, t.records = t.Offsets+int64(part.LogEnd), t.records+int64(part.LogEnd-part.LogStart)
		}
		b.topics, partitions = append(b.topics, t), partitions+t.Partitions
		return true
	})
	if crowded := partitions > MaxLogs; len(b.topics) > 1 && (f.Live || crowded) {
		b.rankTopics(crowded)
	}
	return b.topics
}

// rankTopics sorts b.topics by rank. Topics of equal rank keep their order.
func (b *Builder) rankTopics(crowded bool) {
	read := b.emptyRanks()
	for i := range b.cluster.Groups {
		for _, p := range b.cluster.Groups[i].Progress {
			if p.Owner >= 0 {
				read[p.Topic] = 1
			}
		}
	}
	for i := range b.topics {
		t := &b.topics[i]
		t.Written, t.Read = t.Offsets > 0 && b.world.Now()-t.LastWrite < RecentMs, read[t.Name] > 0
		t.rank = t.Rank(crowded)
	}
	list := b.topics
	lists.SortBy(len(list), func(i, j int) bool {
		x, y := &list[i], &list[j]
		return cmp.Or(y.rank-x.rank, int(x.ID)-int(y.ID)) < 0
	}, func(i, j int) { list[i], list[j] = list[j], list[i] })
}

// orderGroups sorts groups in the order in which the stage shows them. Groups with members come first. Next, the
// busiest topic in view that a group reads decides. Groups of equal rank keep their order.
func (b *Builder) orderGroups(f *Frame, list []group.View) {
	ranks := b.emptyRanks()
	for i := range b.cluster.Groups {
		g, topic := &b.cluster.Groups[i], ""
		for j := range g.Progress {
			if g.Progress[j].Topic == topic {
				continue
			}
			topic = g.Progress[j].Topic
			if t := b.topicIndex(topic, f); t >= 0 && f.Topics[t].InView {
				ranks[g.Name] = max(ranks[g.Name], 1+b.topics[t].rank)
			}
		}
	}
	lists.SortBy(len(list), func(i, j int) bool {
		x, y := &list[i], &list[j]
		return cmp.Or(min(1, y.MemberCount)-min(1, x.MemberCount), ranks[y.Name]-ranks[x.Name], int(x.ID)-int(y.ID)) < 0
	}, func(i, j int) { list[i], list[j] = list[j], list[i] })
}

// emptyRanks returns an empty map. All calls share one map, so that a frame allocates nothing.
func (b *Builder) emptyRanks() map[string]int {
	if b.ranks == nil {
		b.ranks = map[string]int{}
	}
	clear(b.ranks)
	return b.ranks
}
