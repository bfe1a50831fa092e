package group

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/config"
	"partita/engine/kafka/protocol"
)

// This file converts groups between the classic protocol and the consumer protocol (KIP-848, "online migration").
// A classic group becomes a consumer group when the first member of the new protocol joins. It becomes classic
// again when the last such member leaves. group.consumer.migration.policy can forbid either direction.
// With the policy "disabled", a consumer group also refuses members of the classic protocol (KAFKA-20640).

// upgradeRefusal returns Kafka's message if a classic group with members cannot become a consumer group, and
// otherwise "" (GroupMetadataManager.validateOnlineUpgrade and convertToConsumerGroup).
func (co *Coordinator) upgradeRefusal(g *group) string {
	because := ""
	switch {
	case co.settings.Value[config.Migration]&config.Upgrade == 0:
		because = "online upgrade is disabled."
	case g.protocolType != consumerProtocol || g.state == protocol.GroupDead:
		because = "the group does not use the consumer embedded protocol."
	case int64(len(g.members)) > co.settings.Value[config.ConsumerMaxSize]:
		because = "the group size exceeds the consumer group maximum size."
	}
	for i := 0; i < len(g.members) && because == ""; i++ {
		a, err := assignor.ParseAssignment(g.members[i].assignment)
		if len(a.UserData) > 0 { // the coordinator's own assignments cannot carry this data
			because = "an unsupported custom assignor is in use. Please refer to the documentation or switch to a default assignor before re-attempting the upgrade."
		} else if _, wrong := g.members[i].subscription(); err != nil || wrong != nil {
			because = "the embedded consumer protocol is malformed."
		}
	}
	if because == "" {
		return ""
	}
	return "Cannot upgrade classic group " + g.name + " to consumer group because " + because
}

// subscription parses the subscription of a member that uses the classic protocol.
func (m *member) subscription() (assignor.Subscription, error) {
	return assignor.ParseSubscription(m.protocols[0].Metadata)
}

// upgrade converts a classic group to a consumer group. The members keep their partitions, and the generation
// becomes the group epoch.
func (co *Coordinator) upgrade(g *group, from protocol.Session) {
	co.forgetGroup(g)
	co.forgetSyncs(g)
	g.joinEpoch++
	g.initial, g.newMemberAdded, g.pendingJoin = false, false, 0
	g.byName = make(map[string]*member, len(g.members)) // a new map, to drop the pending member ids
	g.setKind(protocol.GroupConsumer)
	g.assignmentEpoch = g.generation
	co.emitGroup(protocol.KindGroupConverted, from, g, 0, 0, int64(protocol.GroupConsumer), nil)
	co.writeEpoch(g)
	for _, m := range g.members {
		co.answerJoin(g, m, protocol.RebalanceInProgress, &protocol.JoinGroupReply{Member: m.name, Generation: -1})
		co.answerSync(g, m, protocol.RebalanceInProgress, &protocol.SyncGroupReply{})
		g.byName[m.name] = m
		m.isNew, m.epoch, m.previousEpoch = false, g.generation, g.generation
		s, _ := m.subscription()
		m.subscribe(s.Topics)
		m.rack = s.Rack
		a, _ := assignor.ParseAssignment(m.assignment)
		for _, x := range co.partitionsNamed(a.Partitions) {
			if g.owner[x] == 0 { // the group leader may have assigned a partition twice
				m.assigned = append(m.assigned, x)
				g.owner[x] = m.id
			}
		}
		m.target, m.assignment = m.assigned, co.assignmentOf(m.assigned)
		m.assignedIn = assignedAllIn(m.assigned, g.generation)
		co.keepAlive(g, m, m.sessionTimeoutMs)
		co.writeMember(g, m)
		co.writeTarget(g, m)
		co.writeCurrent(g, m)
	}
	co.writeTargetEpoch(g)
}

// mayDowngrade reports whether a consumer group can become a classic group. Only classic members must be left, and
// the migration policy and group.max.size must allow the change.
func (co *Coordinator) mayDowngrade(g *group) bool {
	return g.kind == protocol.GroupConsumer && g.moderns == 0 && len(g.members) > 0 && co.settings.Value[config.Migration]&config.Downgrade != 0 &&
		int64(len(g.members)) <= co.settings.Value[config.GroupMaxSize]
}

// downgrade converts a consumer group to a classic group. The members keep their partitions.
func (co *Coordinator) downgrade(g *group, from protocol.Session) {
	for _, m := range g.members {
		co.forgetMember(g, m)
		m.memberTarget = memberTarget{}
	}
	co.forgetGroup(g)
	co.flushRecords(from, g)
	g.setKind(protocol.GroupClassic)
	g.protocolType = consumerProtocol
	g.leader, g.protocol = g.members[0], g.selectProtocol()
	g.transition(protocol.GroupStable, co.k.Wall())
	co.emitGroup(protocol.KindGroupConverted, from, g, 0, 0, int64(protocol.GroupClassic), nil)
	co.writeGroup(from, g, false)
	for _, m := range g.members {
		co.keepAlive(g, m, m.sessionTimeoutMs)
	}
}

// resetToKind sets the group's kind and resets its generation to that of a new group.
func (g *group) resetToKind(kind protocol.GroupKind) {
	g.setKind(kind)
	g.generation = 1
	switch kind {
	case protocol.GroupClassic:
		g.generation = 0
	case protocol.GroupConsumer: // the first epoch has an empty assignment, which need not be computed
		g.assignmentEpoch = 1
	}
}

// setKind changes the kind of a group that is empty or is being converted, and resets the fields that depend on
// the kind.
func (g *group) setKind(kind protocol.GroupKind) {
	shares := g.shares
	g.kind, g.groupTarget = kind, groupTarget{}
	g.protocol, g.leader = "", nil
	switch kind {
	case protocol.GroupClassic:
		g.protocolType = ""
	case protocol.GroupConsumer:
		g.protocolType, g.owner = consumerProtocol, map[PartitionID]protocol.MemberID{}
	case protocol.GroupShare:
		g.protocolType, g.shares = "share", shares
	}
}

// subscribe sets the topic names that a member subscribes to, sorted and without duplicates.
func (m *member) subscribe(topics []string) {
	m.topics = lists.SortUnique(append(topics[:0:0], topics...))
}
