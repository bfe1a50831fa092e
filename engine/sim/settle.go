package sim

import (
	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
)

// SettleMs is the longest virtual time that Settle waits: ten minutes.
const SettleMs = 600_000

// Settle advances time until only heartbeats, empty polls and unchanged commits remain. It also waits for the
// session timeouts of crashed and frozen consumers, and for max.poll.interval.ms of consumers that do not poll.
//
// It gives up after ten virtual minutes, or when the work budget is used up (0 means no limit). The result why
// then says what is still pending.
func (w *World) Settle(budget int) (done bool, why string) {
	end := w.now.Plus(SettleMs)
	left := int64(budget)
	for _, p := range w.producers {
		if p.Busy() {
			return false, p.Name + " keeps producing. Pause it first, or use advance."
		}
	}
	w.stirred = true
	for {
		at, ok := w.Next()
		if w.stirred && (!ok || at > w.now) {
			w.stirred = false
			if why = w.pendingWork(); why == "" {
				w.Goals.JudgeIfDue()
				return true, ""
			}
		}
		if !ok || at > end || budget > 0 && left <= 0 || w.ShouldHalt() {
			if at > end {
				w.Idle(end)
			}
			return false, why
		}
		before := w.work
		w.Step(at)
		left -= 1 + w.work - before
	}
}

// pendingWork describes something that Settle must still wait for, or returns "" if the world has settled.
func (w *World) pendingWork() string {
	for _, p := range w.underway {
		if what := p.pendingChange(); what != "" {
			return what + " is on its way"
		}
	}
	if why := w.unsettledGroups(); why != "" {
		return why
	}
	for _, l := range w.links {
		if l != nil && l.producer != nil && !l.producer.machine.Idle() {
			return l.producer.Name + " has records to send"
		}
	}
	for _, p := range w.producers {
		if s := p.machine.View().State; p.state == Running && (s == client.Initializing || s == client.Committing || s == client.Aborting) {
			return p.Name + " is " + s.String()
		}
	}
	if why := w.pendingReplication(); why != "" {
		return why
	}
	for _, c := range w.consumers {
		if why := c.pendingWork(); why != "" {
			return c.Name + why
		}
	}
	return ""
}

// pendingReplication describes a partition whose followers have not caught up, or returns "".
func (w *World) pendingReplication() (why string) {
	w.brokers = w.engine.Brokers(w.brokers[:0])
	if len(w.brokers) < 2 {
		return ""
	}
	w.engine.Topics(func(t cluster.TopicView) bool {
		for p := range protocol.Partition(t.Partitions) {
			if v, _ := w.engine.Partition(t.ID, p); v.HighWatermark < v.LogEnd && v.Leader >= 0 && !t.Internal {
				why = partitionName(t.Name, p) + " is not replicated yet"
			}
		}
		return why == ""
	})
	return why
}

// pendingChange describes a request in flight that will change the cluster's state. It returns "" for any other
// packet.
func (p *packet) pendingChange() string {
	w := p.link.world
	if !p.link.open {
		return ""
	}
	switch c := p.cmd.(type) {
	case *protocol.Produce:
		return "a record batch"
	case *protocol.JoinGroup, *protocol.SyncGroup, *protocol.LeaveGroup:
		return "a request to a group"
	case *protocol.OffsetCommit:
		g, _ := w.engine.Group(c.Group)
		for i := range c.Offsets {
			if c.Generation < 0 && g.MemberCount > 0 {
				break // the coordinator will reject this commit
			}
			if f, _ := w.engine.Committed(g.ID, c.Offsets[i].Topic, c.Offsets[i].Partition); f.Offset != c.Offsets[i].Offset {
				return "a commit"
			}
		}
	}
	return ""
}

func (w *World) unsettledGroups() (why string) {
	w.engine.Groups(func(g group.View) bool {
		switch g.State {
		case protocol.GroupPreparingRebalance, protocol.GroupCompletingRebalance, protocol.GroupAssigning, protocol.GroupReconciling:
			why = g.Name + " is " + g.State.String()
		}
		if g.Kind == protocol.GroupShare && g.MemberCount > 0 {
			if w.hasUnsettledRecords(g.ID) {
				why = g.Name + " has records in flight"
			} else if w.hasPendingAssignment(&g) {
				why = g.Name + " has partitions to give to its members"
			}
		}
		return why == ""
	})
	return why
}

// hasPendingAssignment reports whether a member of a share group will get new partitions with its next heartbeat.
// The group's state does not show this, because a share group is always Stable.
func (w *World) hasPendingAssignment(g *group.View) bool {
	members := w.engine.Members(g.ID, nil)
	return g.AssignmentEpoch < g.Generation || lists.Any(len(members), func(i int) bool { return members[i].Epoch < g.AssignmentEpoch })
}

func (c *Consumer) pendingWork() string {
	if c.state == Crashed || c.state == Frozen {
		if c.record.InGroup {
			return "'s session has not run out"
		}
		return ""
	}
	if c.state == Left {
		return ""
	}
	v := c.View()
	switch {
	case v.State == client.OutOfGroup && !v.Polling:
		return ""
	case v.State != client.Stable:
		return " is not in its group yet"
	case !c.record.InGroup && c.cfg.Assigned == nil && !c.restoreMembership(v.Member):
		return " has not heard that it is not a member any more"
	case v.InHand > 0:
		return " has records in hand"
	case v.Committing:
		return " waits for a commit"
	case !v.Polling:
		return " does not poll, and max.poll.interval.ms has not passed"
	case !c.cfg.Share && c.hasUnownedPartition():
		return " does not know all partitions of its topics yet"
	}
	g, _ := c.world.engine.Group(c.Group)
	refused := c.cfg.Assigned != nil && g.MemberCount > 0 // the coordinator rejects this consumer's commits
	for i := range v.Partitions {
		p := &v.Partitions[i]
		part, ok := c.world.engine.Partition(p.ID, p.Partition)
		switch {
		case !ok:
			return " does not know yet that a topic is gone"
		case c.cfg.Share:
		case p.Position < part.HighWatermark && !p.Paused:
			return " has not read all of " + partitionName(p.Topic, p.Partition)
		case !refused && p.Committed < p.Processed && p.Processed >= 0 && c.machine.Config().App.Commit == client.CommitAuto: // with an output topic, the application commits and auto-commit is not used
			return " has not committed all of " + partitionName(p.Topic, p.Partition)
		}
	}
	return ""
}

// hasUnsettledRecords reports whether a share group has not finished all records up to the high watermark.
func (w *World) hasUnsettledRecords(id protocol.GroupID) bool {
	for _, v := range w.engine.SharePartitions(id, nil) {
		if p, ok := w.engine.Partition(v.Topic, v.Partition); ok && v.Start < p.HighWatermark {
			return true
		}
	}
	return false
}

// hasUnownedPartition reports whether a partition of c's topics has no owner in the group, which means that c has
// not discovered it yet. The assignments of external members count too.
func (c *Consumer) hasUnownedPartition() bool {
	if c.cfg.Assigned != nil {
		n := len(c.View().Partitions)
		for _, a := range c.cfg.Assigned {
			if t, ok := c.world.engine.Topic(a.Topic); ok && int32(a.Partition) < t.Partitions {
				n--
			}
		}
		return n < 0
	}
	g, ok := c.world.engine.Group(c.Group)
	if !ok {
		return true
	}
	owned := int32(0)
	for _, m := range c.world.engine.Members(g.ID, nil) {
		for _, t := range c.world.Ledger.Assigned(m.Assignment) {
			if c.cfg.Subscribes(t.Topic) {
				owned += int32(len(t.Partitions))
			}
		}
	}
	c.world.engine.Topics(func(t cluster.TopicView) bool {
		if c.cfg.Subscribes(t.Name) {
			owned -= t.Partitions
		}
		return true
	})
	return owned < 0
}

// restoreMembership marks c as a member again if the coordinator still has the member. It reports whether c is in
// the group. This is needed because a replaced coordinator can report a removal that the new coordinator never
// saw.
func (c *Consumer) restoreMembership(member string) bool {
	g, _ := c.world.engine.Group(c.Group)
	for _, m := range c.world.engine.Members(g.ID, nil) {
		if m.Name == member {
			c.record.Member, c.record.InGroup, c.record.MemberGone = m.ID, true, 0
		}
	}
	return c.record.InGroup
}
