package frame

import (
	"slices"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// buildMarks adds each group's progress (a Mark) for each visible partition. From these marks it computes the lag
// of groups and members.
func (b *Builder) buildMarks(f *Frame) {
	e := b.world.Engine()
	for gi := range f.Groups {
		group := &f.Groups[gi]
		b.addOwnedMarks(f, gi)
		b.offsets = e.Offsets(b.groupAt[gi], b.offsets[:0])
		for i := range b.offsets {
			o := &b.offsets[i]
			topic := b.topicIndex(o.Topic, f)
			if log := b.logIndex(f, topic, o.Partition); log >= 0 {
				mark := b.markOf(f, gi, log)
				mark.Committed = int64(o.Offset)
			}
		}
		for _, w := range b.working {
			if w.group == gi && w.log >= 0 {
				mark := b.markOf(f, gi, w.log)
				mark.Work = append(mark.Work, w.Work)
			}
		}
		b.addLeftMarks(f, gi)
		b.addLags(f, gi, group)
		b.addReached(f, gi)
	}
}

// formerMs is how long a frame shows the previous leader of a partition after a change.
const formerMs = 6000

// addReached sets how far a group has processed each partition. The group's history also knows what a consumer
// processed before it crashed.
func (b *Builder) addReached(f *Frame, gi int) {
	h := b.world.Ledger.GroupHistory(f.Groups[gi].Name)
	for i := len(f.Marks) - 1; i >= 0 && int(f.Marks[i].Group) == gi; i-- {
		m := &f.Marks[i]
		log := &f.Logs[m.Log]
		if m.Reached = m.Processed; h != nil {
			m.Reached = max(m.Reached, int64(h.Reached(rebalance.Key{Topic: b.topicAt[log.Topic], Partition: protocol.Partition(log.Partition)})))
		}
		if m.Reached < 0 {
			m.Reached = m.Committed
		}
		m.Reached = min(m.Reached, log.LEO)
	}
}

// addOwnedMarks adds a progress entry (Mark) for each partition that a member owns, even if the partition has no
// committed offset.
func (b *Builder) addOwnedMarks(f *Frame, gi int) {
	members := f.Groups[gi].Members
	for mi := range members {
		for _, chip := range members[mi].Chips {
			if log := b.logIndex(f, int(chip.Topic), protocol.Partition(chip.Partition)); log >= 0 {
				// A group member has priority over a consumer that uses assign().
				if mark := b.markOf(f, gi, log); mark.Member < 0 || members[mi].ID != "" {
					mark.Member = int32(mi)
				}
			}
		}
	}
	for i := range b.reading {
		r := &b.reading[i]
		if r.group != gi {
			continue
		}
		for ti, id := range b.topicAt {
			if id != r.topic {
				continue
			}
			if log := b.logIndex(f, ti, r.part); log >= 0 {
				if mark := b.markOf(f, gi, log); mark.Member == int32(r.member) || members[r.member].ID != "" {
					mark.Position, mark.Processed = int64(r.offset), int64(r.done)
				}
			}
		}
	}
}

func (b *Builder) markOf(f *Frame, gi, log int) *Mark {
	for i := len(f.Marks) - 1; i >= 0 && int(f.Marks[i].Group) == gi; i-- {
		if int(f.Marks[i].Log) == log {
			return &f.Marks[i]
		}
	}
	f.Marks = append(f.Marks, Mark{Log: uint16(log), Group: uint16(gi), Member: -1, Committed: -1, Position: -1, Processed: -1})
	return &f.Marks[len(f.Marks)-1]
}

// addLags sums the lag of the visible partitions, for the group and for each owner.
func (b *Builder) addLags(f *Frame, gi int, group *Group) {
	for i := range f.Marks {
		mark := &f.Marks[i]
		if int(mark.Group) != gi {
			continue
		}
		s := &f.Logs[mark.Log]
		mark.Lag = b.world.Ledger.Lag(group.Name, b.topicAt[s.Topic], protocol.Partition(s.Partition), protocol.Offset(mark.Committed))
		group.Lag += mark.Lag
		if mark.Member >= 0 {
			group.Members[mark.Member].Lag += mark.Lag
		}
	}
	for i := range group.Members {
		m := &group.Members[i]
		if m.State != MemberActive || m.Status != "" {
			continue
		}
		if m.Status = statusCaughtUp; m.Lag > 0 {
			m.Status = statusReading
		}
	}
}

// addLeftMarks adds progress entries (marks) for a group that has no members. It adds one for each partition that
// counts toward the group's lag in the diagnosis.
func (b *Builder) addLeftMarks(f *Frame, gi int) {
	g := &f.Groups[gi]
	i := slices.IndexFunc(b.cluster.Groups, func(o diagnosis.Group) bool { return o.Name == g.Name })
	if i < 0 || g.State != "Empty" && g.State != "Dead" {
		return
	}
	for _, p := range b.cluster.Groups[i].Progress {
		if log := b.logIndex(f, b.topicIndex(p.Topic, f), p.Partition); log >= 0 {
			b.markOf(f, gi, log)
		}
	}
}

// subscribedPartitions returns the number of partitions in the topics that a group's members read. It includes
// partitions that are being handed over and have no owner now.
func subscribedPartitions(f *Frame, g *Group) (partitions int) {
	var topics []uint16
	for i := range g.Members {
		for _, c := range g.Members[i].Chips {
			if !slices.Contains(topics, c.Topic) {
				topics, partitions = append(topics, c.Topic), partitions+int(f.Topics[c.Topic].Partitions)
			}
		}
	}
	return partitions
}
