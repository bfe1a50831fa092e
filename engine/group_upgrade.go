package engine

import (
	"partita/engine/assign"
	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// The way between the two protocols of consumers (KIP-848, "online migration"). A classic
// group becomes a consumer group when the first member of the new protocol joins, and
// classic again when the last one has left. group.consumer.migration.policy may forbid
// either.

// mayUpgrade tells whether a member of the new protocol can join a classic group: its
// members must be consumers, whose bytes the coordinator can read.
func (e *Engine) mayUpgrade(g *group) bool {
	if e.settings.Value[setting.Migration]&setting.Upgrade == 0 || g.protocolType != consumerProtocol || g.state == protocol.GroupDead ||
		int64(len(g.members)) > e.settings.Modern(setting.ModernMaxSize, false) {
		return false
	}
	for _, m := range g.members {
		_, err := m.subscription()
		if _, err2 := assign.ParseAssignment(m.assignment); err != nil || err2 != nil {
			return false
		}
	}
	return true
}

// subscription is what a member of the classic protocol says that it wants.
func (m *member) subscription() (assign.Subscription, error) {
	return assign.ParseSubscription(m.protocols[0].Metadata)
}

// upgrade makes a classic group a consumer group. Everybody keeps its partitions, and
// the generation goes on as the group epoch.
func (e *Engine) upgrade(g *group, from protocol.Session) {
	e.forgetGroup(g)
	e.forgetSyncs(g)
	g.joinEpoch++
	g.initial, g.newMemberAdded, g.pendingJoin = false, false, 0
	g.byName = make(map[string]*member, len(g.members)) // without the ids that nobody has used
	g.become(protocol.GroupConsumer)
	g.assignmentEpoch = g.generation
	e.emitGroup(protocol.KindGroupConverted, from, g, 0, 0, int64(protocol.GroupConsumer), nil)
	e.writeEpoch(g)
	for _, m := range g.members {
		e.answerJoin(g, m, protocol.RebalanceInProgress, &protocol.JoinGroupReply{Member: m.name, Generation: -1})
		e.answerSync(g, m, protocol.RebalanceInProgress, &protocol.SyncGroupReply{})
		g.byName[m.name] = m
		m.isNew, m.epoch, m.previousEpoch = false, g.generation, g.generation
		s, _ := m.subscription()
		m.subscribe(s.Topics)
		m.rack = s.Rack
		a, _ := assign.ParseAssignment(m.assignment)
		for _, x := range e.placesNamed(a.Partitions) {
			if g.owner[x] == 0 { // the group leader may have given one out twice
				m.assigned = append(m.assigned, x)
				g.owner[x] = m.id
			}
		}
		m.target, m.assignment = m.assigned, e.assignmentOf(m.assigned)
		m.assignedIn = assignedAllIn(m.assigned, g.generation)
		e.keepAlive(g, m, m.sessionTimeoutMs)
		e.writeMember(g, m)
		e.writeTarget(g, m)
		e.writeCurrent(g, m)
	}
	e.writeTargetEpoch(g)
}

// mayDowngrade tells whether only members of the classic protocol are left.
func (e *Engine) mayDowngrade(g *group) bool {
	return g.kind == protocol.GroupConsumer && g.moderns == 0 && len(g.members) > 0 && e.settings.Value[setting.Migration]&setting.Downgrade != 0 &&
		int64(len(g.members)) <= e.settings.Value[setting.GroupMaxSize]
}

// downgrade makes a consumer group a classic one. Its members keep what they have.
func (e *Engine) downgrade(g *group, from protocol.Session) {
	for _, m := range g.members {
		e.forgetMember(g, m)
		m.memberTarget = memberTarget{}
	}
	e.forgetGroup(g)
	e.flushRecords(from, g)
	g.become(protocol.GroupClassic)
	g.protocolType = consumerProtocol
	g.leader, g.protocol = g.members[0], g.selectProtocol()
	g.transition(protocol.GroupStable, e.wall())
	e.emitGroup(protocol.KindGroupConverted, from, g, 0, 0, int64(protocol.GroupClassic), nil)
	e.writeGroup(from, g, false)
	for _, m := range g.members {
		e.keepAlive(g, m, m.sessionTimeoutMs)
	}
}

// begin makes the group a new one of that kind, which nobody has joined.
func (g *group) begin(kind protocol.GroupKind) {
	g.become(kind)
	g.generation = 1
	if kind == protocol.GroupClassic {
		g.generation = 0
	}
}

// become makes the group, which has no members or is being converted, one of that kind.
func (g *group) become(kind protocol.GroupKind) {
	shares := g.shares
	g.kind, g.groupTarget = kind, groupTarget{}
	g.protocol, g.leader = "", nil
	switch kind {
	case protocol.GroupClassic:
		g.protocolType = ""
	case protocol.GroupConsumer:
		g.protocolType, g.owner = consumerProtocol, map[place]protocol.MemberID{}
	case protocol.GroupShare:
		g.protocolType, g.shares = "share", shares
	}
}

// subscribe sets the topics that a member asks for by name.
func (m *member) subscribe(topics []string) {
	m.topics = lists.SortOnce(append(topics[:0:0], topics...))
}
