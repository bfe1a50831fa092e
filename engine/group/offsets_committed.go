package group

import (
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// topicOffsets holds a group's committed offsets for one topic, indexed by partition.
type topicOffsets struct {
	name       string
	partitions []committed
	seen       []committed // the replicated offsets, which clients see; nil if equal to the field partitions
}

// committed is one committed offset. The zero value means that no offset is committed.
type committed struct {
	offset      protocol.Offset // the value that the client sent; Kafka also stores negative offsets
	leaderEpoch int32
	metadata    string
	at          protocol.Offset // offset of the commit's batch in OffsetsTopic
	time        protocol.Time   // time of the commit
	there       bool
	gone        bool // marked for removal; used only inside removeOffsets
}

func (g *group) topicOffsets(name string) (int, bool) {
	return lists.Search(len(g.offsets), func(i int) int { return strings.Compare(g.offsets[i].name, name) })
}

// committedAt returns a pointer to the committed offset of one partition, or nil if it has none.
func (g *group) committedAt(topic string, p protocol.Partition) *committed {
	if i, ok := g.topicOffsets(topic); ok && p >= 0 && int(p) < len(g.offsets[i].partitions) {
		if c := &g.offsets[i].partitions[p]; c.there {
			return c
		}
	}
	return nil
}

// commit applies an offset commit. The parameter "at" is the offset of the commit's batch in OffsetsTopic. Clients
// see the commit when that log's high watermark, which is now hw, reaches the offset "end".
func (co *Coordinator) commit(g *group, c *protocol.CommitOffset, at, end, hw protocol.Offset, time protocol.Time) {
	i, ok := g.topicOffsets(c.Topic)
	if !ok {
		g.offsets = lists.InsertAt(g.offsets, i, &topicOffsets{name: c.Topic})
	}
	t, p := g.offsets[i], c.Partition
	value := committed{there: true, offset: c.Offset, leaderEpoch: c.LeaderEpoch, metadata: c.Metadata, at: at, time: time}
	t.partitions = growToPartition(t.partitions, p)
	if hw < end {
		if t.seen == nil {
			t.seen = append(t.partitions[:0:0], t.partitions...)
		}
		s := &co.shards[g.log.Index()]
		s.unseen = append(s.unseen, unseenOffset{end, g.id, t.name, p, value})
	} else if t.seen != nil {
		t.seen = growToPartition(t.seen, p)
		t.seen[p] = value
	}
	t.partitions[p] = value
}

// Clients see a committed offset only after its record is replicated. This is true for OffsetFetch
// (OffsetMetadataManager.fetchOffsets) and for every view that shows offsets.

// unseenOffset is a committed offset that is not replicated yet.
type unseenOffset struct {
	end       protocol.Offset // clients see the commit when the high watermark reaches this offset
	group     protocol.GroupID
	topic     string
	partition protocol.Partition
	value     committed
}

// removeOffset removes the committed offset of one partition. Clients see the removal at once, before its
// tombstone is replicated. The same is true when a group or a topic is deleted.
func (co *Coordinator) removeOffset(g *group, t *topicOffsets, p protocol.Partition) {
	if int(p) < len(t.partitions) {
		t.partitions[p] = committed{}
	}
	if int(p) < len(t.seen) {
		t.seen[p] = committed{}
	}
	co.forgetUnseen(g, func(o *unseenOffset) bool { return o.topic == t.name && o.partition == p })
}

func (co *Coordinator) forgetUnseen(g *group, gone func(*unseenOffset) bool) {
	s := &co.shards[g.log.Index()]
	s.unseen = lists.RemoveFunc(s.unseen, func(o unseenOffset) bool { return o.group == g.id && gone(&o) })
}

func growToPartition(list []committed, p protocol.Partition) []committed {
	if n := int(p) + 1; n > len(list) {
		list = append(list, make([]committed, n-len(list))...)
	}
	return list
}

// byPartition returns the replicated offsets, which clients see. If the parameter newest is true, it returns the
// latest offsets, replicated or not.
func (t *topicOffsets) byPartition(newest bool) []committed {
	if t.seen != nil && !newest {
		return t.seen
	}
	return t.partitions
}

// publishReplicatedOffsets makes the commits that are now below the high watermark of a log visible to clients.
func (co *Coordinator) publishReplicatedOffsets(log PartitionID) {
	s, hw := &co.shards[log.Index()], co.cluster.Partition(log).HighWatermark
	list, n := s.unseen, 0
	for ; n < len(list) && list[n].end <= hw; n++ {
		o := &list[n]
		g := co.groupAt(o.group)
		if g == nil {
			continue
		}
		if i, ok := g.topicOffsets(o.topic); ok {
			co.touch(g.id)
			t := g.offsets[i]
			t.seen = growToPartition(t.seen, o.partition)
			t.seen[o.partition] = o.value
		}
	}
	if s.unseen = list[n:]; n == len(list) {
		s.unseen = nil
	}
}

// HasUnseenCommit reports whether a committed offset will change as soon as its record is replicated.
func (co *Coordinator) HasUnseenCommit() bool {
	for i := range co.shards {
		for _, u := range co.shards[i].unseen {
			if seen, _ := co.Committed(u.group, u.topic, u.partition); seen.Offset != u.value.offset {
				return true
			}
		}
	}
	return false
}
