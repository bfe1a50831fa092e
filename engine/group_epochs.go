package engine

import (
	"cmp"

	"partita/engine/lists"
	"partita/engine/protocol"
)

// A member of a consumer group gets a new epoch with each change of the group, and a commit that is
// on its way has the old one. So the coordinator keeps the epoch in which the member got each partition,
// and accepts a commit from that epoch on (KIP-1251, ConsumerGroup.validateOffsetCommit).

// assignedIn is the member epoch in which a member got a partition.
type assignedIn struct {
	at    place
	epoch int32
}

// epochOf finds a partition in a sorted list.
func epochOf(list []assignedIn, x place) (epoch int32, ok bool) {
	i, ok := lists.Search(len(list), func(i int) int { return cmp.Compare(list[i].at, x) })
	if !ok {
		return 0, false
	}
	return list[i].epoch, true
}

// assignedAllIn gives all partitions of a sorted list the same epoch.
func assignedAllIn(partitions []place, epoch int32) (list []assignedIn) {
	for _, x := range partitions {
		list = append(list, assignedIn{x, epoch})
	}
	return list
}

func sortAssignedIn(list []assignedIn) {
	lists.SortBy(len(list), func(i, j int) bool { return list[i].at < list[j].at }, func(i, j int) { list[i], list[j] = list[j], list[i] })
}

// nextAssignedIn returns the assignment epochs of a member that goes on to these partitions in that epoch. A partition
// that the member had revoked and gets back counts as new (CurrentAssignmentBuilder).
func (m *member) nextAssignedIn(assigned, revoking []place, epoch int32) []assignedIn {
	list := assignedAllIn(joinPlaces(assigned, revoking), epoch)
	added := pick(assigned, m.assigned, false)
	for i := range list {
		if len(added) > 0 && added[0] == list[i].at {
			added = added[1:]
		} else {
			list[i].epoch, _ = epochOf(m.assignedIn, list[i].at)
		}
	}
	return list
}

// commitKnowsEpochs is the first version of OffsetCommit whose clients know the codes of KIP-848.
const commitKnowsEpochs = 9

// knowsMemberEpochs reports whether a commit has such a version. Version 0 stands for the newest.
func knowsMemberEpochs(c *protocol.OffsetCommit) bool {
	return c.Version == 0 || c.Version >= commitKnowsEpochs
}

// checkCommitEpoch checks the epoch of a commit from a member of a consumer group. An older epoch is accepted
// if the member has had each partition since then. Offsets that already have a code do not count.
func (e *Engine) checkCommitEpoch(m *member, c *protocol.OffsetCommit, codes []protocol.Code, transactional bool) protocol.Code {
	if !transactional && m.modern && !knowsMemberEpochs(c) {
		return protocol.UnsupportedVersion
	}
	stale := c.Generation > m.epoch
	for i := 0; i < len(c.Offsets) && c.Generation < m.epoch && !stale; i++ {
		if o := &c.Offsets[i]; codes[i] == protocol.None {
			since, has := epochOf(m.assignedIn, placeOf(e.topicID(o.Topic), o.Partition))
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
