package cluster

import (
	"strconv"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

func (e *Engine) checkGroups() error {
	for _, g := range e.groups.byID {
		if g == nil || g.state == protocol.GroupDead || !e.isServed(g.log) {
			continue
		}
		if err := e.checkGroup(g); err != nil {
			return err
		}
	}
	return nil
}

func (g *group) broken(rule Invariant, what string) error {
	return broken(rule, "group "+g.name, what)
}

func (e *Engine) checkGroup(g *group) error {
	joins, syncs, led := 0, 0, g.leader == nil && (len(g.members) == 0 || g.kind != protocol.GroupClassic)
	for _, m := range g.members {
		switch {
		case g.byName[m.name] != m || e.MemberName(m.id) != m.name || m.pending:
			return g.broken(MembersKnown, "a member does not go by its id: "+m.name)
		case m.instance != "" && g.byInstance[m.instance] != m:
			return g.broken(MembersKnown, "a static member does not go by its instance id: "+m.instance)
		case m.join.delayed && g.state != protocol.GroupPreparingRebalance && !g.isBeingReplaced(m):
			return g.broken(MembersWait, "a JoinGroup is delayed in state "+g.state.String())
		case m.sync.delayed && g.state != protocol.GroupCompletingRebalance:
			return g.broken(MembersWait, "a SyncGroup is delayed in state "+g.state.String())
		case !m.join.delayed && !m.sync.delayed && !e.hasSessionTimer(g, m):
			return g.broken(SessionsWatched, "no timer watches the session of "+m.name)
		}
		if m.join.delayed {
			joins++
		}
		if m.pendingSync {
			syncs++
		}
		led = led || m == g.leader
	}
	switch {
	case joins != g.awaitingJoin || syncs != g.pendingSync || len(g.byName) != len(g.members)+g.pendingJoin:
		return g.broken(MembersWait, "those who wait are counted wrong")
	case !led:
		return g.broken(GroupLed, "the group leader is not a member")
	case g.state == protocol.GroupEmpty && len(g.members) > 0:
		return g.broken(GroupStates, "Empty with members")
	case g.kind != protocol.GroupClassic:
	case (g.state == protocol.GroupStable || g.state == protocol.GroupCompletingRebalance) && (len(g.members) == 0 || !g.allOffer(g.protocol)):
		return g.broken(GroupStates, g.state.String()+" without a protocol that all members offer")
	}
	return g.checkOwners()
}

func (e *Engine) checkCommits() error {
	for _, g := range e.groups.byID {
		if g == nil || g.state == protocol.GroupDead || !e.isServed(g.log) {
			continue
		}
		for _, o := range g.appendOffsets(nil, true) {
			if rep := g.log.rep; rep != nil && rep.lossy {
				break // the log may have lost tombstones, which brings deleted offsets back
			}
			tp := protocol.TopicPartition{Topic: o.Topic, Partition: o.Partition}
			if p := e.partitionAt(e.topics.byName[o.Topic], o.Partition); p == nil || o.Offset > p.End && (p.rep == nil || !p.rep.lossy) {
				return g.broken(CommitWithinLog, tp.String()+" has "+itoa(o.Offset))
			}
		}
	}
	return nil
}

// hasSessionTimer reports whether a session timer for the member fires at or before the member's deadline.
func (e *Engine) hasSessionTimer(g *group, m *member) bool {
	if m.timerAt < 0 || m.timerAt > m.deadline {
		return false
	}
	for i := range e.timers.heap {
		if t := &e.timers.heap[i]; t.kind == timerSession && t.at == m.timerAt && t.owner == uint32(g.id) && t.key == uint32(m.id) {
			return true
		}
	}
	return false
}

// checkOwners verifies that each partition has at most one owner in a Stable group of consumers.
func (g *group) checkOwners() error {
	if g.state != protocol.GroupStable || g.protocolType != "consumer" {
		return nil
	}
	owners := map[protocol.TopicPartition]bool{}
	for _, m := range g.members {
		a, err := assignor.ParseAssignment(m.assignment)
		if err != nil {
			continue // not in the consumer protocol's format, so the owners are unknown
		}
		for _, tps := range a.Partitions {
			for _, p := range tps.Partitions {
				tp := protocol.TopicPartition{Topic: tps.Topic, Partition: protocol.Partition(p)}
				if owners[tp] {
					return g.broken(OneOwner, tp.String()+" in generation "+strconv.Itoa(int(g.generation)))
				}
				owners[tp] = true
			}
		}
	}
	return nil
}
