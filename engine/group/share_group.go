package group

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// This file implements the membership of share groups (KIP-932). As in a consumer group, members join with
// heartbeats and the coordinator assigns the partitions. But a partition can be assigned to several members, which
// then share its records.

// simpleAssignor is Kafka's name for the only assignor of share groups.
const simpleAssignor = "simple"

// ShareGroupHeartbeat is like ConsumerGroupHeartbeat, for a share group (API key 76).
func (co *Coordinator) ShareGroupHeartbeat(c *protocol.ShareGroupHeartbeat, req protocol.Request) {
	co.heartbeatOf(protocol.GroupShare, &protocol.ConsumerGroupHeartbeat{Group: c.Group, Member: c.Member, Epoch: c.Epoch, Rack: c.Rack,
		ClientID: c.ClientID, Host: c.Host, RebalanceTimeoutMs: -1, Subscribed: c.Topics != nil, Topics: c.Topics}, req)
}

// fairShare divides items evenly among recipients. The field minimum is the number of items that every recipient
// gets. The field extra is the number of recipients that get one more.
type fairShare struct{ minimum, extra int }

func fairShareOf(n, parts int) fairShare { return fairShare{n / parts, n % parts} }

// tryAddOne reports whether a recipient with the given number of items can get one more. If that item is above the
// minimum share, it decrements q.extra.
func (q *fairShare) tryAddOne(has int) bool {
	if has == q.minimum && q.extra > 0 {
		q.extra--
		return true
	}
	return has < q.minimum
}

// assignShareTargets computes the target assignment of a share group (SimpleAssignor). If all members subscribe to
// the same topics, it distributes the partitions of all topics together. Otherwise it distributes each topic among
// its subscribers.
func (co *Coordinator) assignShareTargets(g *group, from protocol.Session) {
	members := append(g.members[:0:0], g.members...)
	lists.SortBy(len(members), func(i, j int) bool { return members[i].name < members[j].name }, func(i, j int) { members[i], members[j] = members[j], members[i] })
	same := !lists.Any(len(members), func(i int) bool { return !slices.Equal(members[i].topics, members[0].topics) })
	got := make([][]PartitionID, len(members))
	var partitions []PartitionID
	for n, t := range g.subscribed {
		for p := range min(t.Index(), g.initializedOf(t.Topic())) {
			partitions = append(partitions, PartitionIDOf(t.Topic(), p))
		}
		if same && n < len(g.subscribed)-1 {
			continue
		}
		var subscribers []int
		for i, m := range members {
			if same || slices.Contains(m.topics, co.topicName(t.Topic())) {
				subscribers = append(subscribers, i)
			}
		}
		for i, list := range distributeShared(partitions, len(subscribers), func(i int) []PartitionID { return members[subscribers[i]].target }) {
			got[subscribers[i]] = append(got[subscribers[i]], list...)
		}
		partitions = nil
	}
	for i, m := range members {
		sortPartitions(got[i])
		co.setTarget(g, m, got[i], from)
	}
}

// distributeShared distributes sorted partitions among n members. Each partition gets the same number of members.
// That number is just large enough to give every member a partition. A member keeps its previous partitions as far
// as the balance allows.
func distributeShared(partitions []PartitionID, n int, had func(member int) []PartitionID) [][]PartitionID {
	if n == 0 || len(partitions) == 0 {
		return nil
	}
	each := (n + len(partitions) - 1) / len(partitions)
	share, got, sharers := fairShareOf(each*len(partitions), n), make([][]PartitionID, n), make([]int, len(partitions))
	for i := range got {
		for _, x := range had(i) {
			if p, ok := slices.BinarySearch(partitions, x); ok && sharers[p] < each && share.tryAddOne(len(got[i])) {
				got[i], sharers[p] = append(got[i], x), sharers[p]+1
			}
		}
	}
	for p, x := range partitions {
		for ; sharers[p] < each; sharers[p]++ {
			best := -1
			for i := range got {
				if (best < 0 || len(got[i]) < len(got[best])) && (each == 1 || !slices.Contains(got[i], x)) {
					best = i
				}
			}
			got[best] = append(got[best], x)
		}
	}
	return got
}

// initializeShares initializes the share state of the partitions that are new to the group
// (InitializeShareGroupState). Members get these partitions only in the next group epoch. The first member of a
// new group therefore has no partitions until its second heartbeat.
//
// It returns the new partitions of topics that the group has used before. These partitions start at offset 0,
// regardless of share.auto.offset.reset (GroupMetadataManager.buildInitializeShareGroupStateRequest, since Kafka
// 4.4). The caller passes them to startAtZero after the group's records are written.
func (co *Coordinator) initializeShares(g *group, from protocol.Session) (added []PartitionID) {
	known := g.initialized[:0:0]
	for _, t := range g.initialized {
		if !lists.Any(len(g.subscribed), func(i int) bool { return g.subscribed[i].Topic() == t.Topic() }) {
			known = append(known, t)
		}
	}
	news := false
	for _, t := range g.subscribed {
		had := g.initializedOf(t.Topic())
		n := max(had, t.Index())
		if n > had && g.hasUsedTopic(t.Topic()) {
			if co.k.Memory.Full { // Out of memory: initialize the new partitions later.
				n = had
			}
			for p := had; p < n; p++ {
				added = append(added, PartitionIDOf(t.Topic(), p))
			}
		}
		news = news || n > had
		known = append(known, PartitionIDOf(t.Topic(), n))
	}
	if !news || co.cluster.RefuseShareState() {
		return nil
	}
	co.shareStateTopic()
	sortPartitions(known)
	g.initialized = known
	co.writeInitialized(g)
	co.bumpEpoch(g, from, protocol.CauseInitialized, 0)
	return added
}

// hasUsedTopic reports whether a member of the group has subscribed to a topic before, or an offset was set for
// the topic.
func (g *group) hasUsedTopic(id protocol.TopicID) bool {
	return g.initializedOf(id) > 0 || lists.Any(len(g.shares), func(i int) bool { return g.shares[i].moved && g.shares[i].at.Topic() == id })
}

// startAtZero stores the start offset 0 for each of the partitions that has no start offset yet.
func (co *Coordinator) startAtZero(g *group, partitions []PartitionID) {
	for _, at := range partitions {
		if _, there := g.findShare(at); !there {
			co.resetShare(g, co.cluster.Partition(at), 0)
		}
	}
}

// initializedOf returns how many partitions of a topic are initialized for the share group.
func (g *group) initializedOf(id protocol.TopicID) protocol.Partition {
	for _, t := range g.initialized {
		if t.Topic() == id {
			return t.Index()
		}
	}
	return 0
}

// uninitializeTopic removes a topic from the share group's initialized topics. It is called when the topic or the
// group's offsets for it are deleted.
func (co *Coordinator) uninitializeTopic(g *group, id protocol.TopicID, from protocol.Session) {
	if g.initializedOf(id) == 0 {
		return
	}
	g.initialized = lists.RemoveFunc(append(g.initialized[:0:0], g.initialized...), func(t PartitionID) bool { return t.Topic() == id })
	co.writer.begin()
	co.writeInitialized(g)
	co.flushRecords(from, g)
}
