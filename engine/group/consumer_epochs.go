package group

import (
	"cmp"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// A member of a consumer group gets a new epoch whenever the group changes, so a commit in flight can have an old
// epoch. The coordinator therefore stores the epoch in which the member got each partition, and accepts commits
// with that epoch or a later one (KIP-1251, ConsumerGroup.validateOffsetCommit).

// assignedIn is the member epoch in which a member got a partition.
type assignedIn struct {
	at    PartitionID
	epoch int32
}

// epochOf returns the assignment epoch of partition x from a sorted list, or false if x is not in the list.
func epochOf(list []assignedIn, x PartitionID) (epoch int32, ok bool) {
	i, ok := lists.Search(len(list), func(i int) int { return cmp.Compare(list[i].at, x) })
	if !ok {
		return 0, false
	}
	return list[i].epoch, true
}

// assignedAllIn returns an entry with the given epoch for each partition of a sorted list.
func assignedAllIn(partitions []PartitionID, epoch int32) (list []assignedIn) {
	for _, x := range partitions {
		list = append(list, assignedIn{x, epoch})
	}
	return list
}

func sortAssignedIn(list []assignedIn) {
	lists.SortBy(len(list), func(i, j int) bool { return list[i].at < list[j].at }, func(i, j int) { list[i], list[j] = list[j], list[i] })
}

// nextAssignedIn returns the assignment epochs for a member's next assignment. New partitions get the given epoch,
// and the other partitions keep their epochs. If the member gets back a revoked partition, that partition counts
// as new (CurrentAssignmentBuilder).
func (m *member) nextAssignedIn(assigned, revoking []PartitionID, epoch int32) []assignedIn {
	list := assignedAllIn(joinPartitions(assigned, revoking), epoch)
	added := filterPartitions(assigned, m.assigned, false)
	for i := range list {
		if len(added) > 0 && added[0] == list[i].at {
			added = added[1:]
		} else {
			list[i].epoch, _ = epochOf(m.assignedIn, list[i].at)
		}
	}
	return list
}

// commitKnowsEpochs is the first version of OffsetCommit that supports the error codes of KIP-848.
const commitKnowsEpochs = 9

// knowsMemberEpochs reports whether the version of a commit supports the error codes of KIP-848. Version 0 means
// the newest version.
func knowsMemberEpochs(c *protocol.OffsetCommit) bool {
	return c.Version == 0 || c.Version >= commitKnowsEpochs
}

// checkCommitEpoch checks the epoch of a commit from a member of a consumer group. It accepts an older
// epoch if the member has owned each committed partition since that epoch. Offsets that already have an error code
// are ignored.
func (co *Coordinator) checkCommitEpoch(g *group, m *member, c *protocol.OffsetCommit, codes []protocol.Code, transactional bool) protocol.Code {
	if !transactional && m.modern && !knowsMemberEpochs(c) {
		return protocol.UnsupportedVersion
	}
	stale := c.Generation > m.epoch
	for i := 0; i < len(c.Offsets) && c.Generation < m.epoch && !stale; i++ {
		if o := &c.Offsets[i]; codes[i] == protocol.None {
			since, has := epochOf(m.assignedIn, PartitionIDOf(co.topicID(o.Topic), o.Partition))
			stale = !has || c.Generation < since
		}
	}
	switch {
	case !stale:
		return protocol.None
	case m.modern && knowsMemberEpochs(c):
		return protocol.StaleMemberEpoch
	}
	return protocol.IllegalGeneration
}
