package engine

import (
	"slices"

	"partita/engine/assign"
	"partita/engine/protocol"
	"partita/engine/setting"
)

// advanceGroup moves the group epoch when what its members subscribe to, or the topics
// themselves, have changed, and makes a target assignment for it.
func (e *Engine) advanceGroup(g *group, m *member, from protocol.Session, bump bool, cause protocol.Cause) {
	if resolved := e.resolvePatterns(g, m, from); bump || resolved || g.topicsSeen != e.topics.serial {
		if e.compareTopics(g) && !bump {
			bump, cause = true, protocol.CauseTopics
		}
	}
	if bump {
		e.bumpEpoch(g, from, cause, m.id)
	}
	if g.generation == g.assignmentEpoch {
		return
	}
	wait, what := e.assignsIn(g)
	switch {
	case wait <= 0:
		e.retarget(g, from)
	case bump:
		e.emitGroup(protocol.KindAssignmentWaits, from, g, 0, g.generation, int64(wait), []byte(what))
	}
}

// assignsIn tells how long the next target assignment has to wait, and for which setting: since
// Kafka 4.3 many members that come at once cost two assignments, not one each.
func (e *Engine) assignsIn(g *group) (wait protocol.Time, what string) {
	s := setting.GroupAssignMs
	if g.kind == protocol.GroupShare {
		s = setting.GroupShareAssignMs
	}
	if ms := e.groupSetting(g.name, s); ms > 0 && g.assignedAt != 0 {
		wait = g.assignedAt.Plus(protocol.Time(ms)) - e.wall()
	}
	return wait, s.String()
}

func (e *Engine) bumpEpoch(g *group, from protocol.Session, cause protocol.Cause, who protocol.MemberID) {
	g.generation++
	e.writeEpoch(g)
	var assignor []byte
	if cause == protocol.CauseAssignor {
		assignor = []byte(g.serverAssignor())
	}
	e.emitGroup(protocol.KindGroupEpoch, from, g, who, g.generation, int64(cause), assignor)
}

// compareTopics looks which of the topics that members subscribe to exist, with how many
// partitions, and tells whether that is news.
func (e *Engine) compareTopics(g *group) bool {
	e.dropUnusedPatterns(g)
	var now []place
	add := func(t *topic) {
		if x := placeOf(t.id, protocol.Partition(len(t.partitions))); !slices.Contains(now, x) {
			now = append(now, x)
		}
	}
	for i, m := range g.members {
		if i > 0 && m.regex == g.members[i-1].regex && slices.Equal(m.topics, g.members[i-1].topics) {
			continue
		}
		for _, name := range e.topicsOf(g, m) {
			add(e.topicNamed(name))
		}
	}
	sortPlaces(now)
	g.topicsSeen = e.topics.serial
	if slices.Equal(now, g.subscribed) {
		return false
	}
	g.subscribed = now
	e.writeSubscribed(g)
	return true
}

// topicsOf lists the existing topics that a member subscribes to.
func (e *Engine) topicsOf(g *group, m *member) (names []string) {
	for _, name := range m.topics {
		if e.topicNamed(name) != nil {
			names = append(names, name)
		}
	}
	if p := g.pattern(m.regex); p != nil {
		for _, name := range p.topics {
			if e.topicNamed(name) != nil && !slices.Contains(m.topics, name) {
				names = append(names, name)
			}
		}
	}
	return names
}

// retarget makes the target assignment of the group epoch.
func (e *Engine) retarget(g *group, from protocol.Session) {
	if g.kind == protocol.GroupShare {
		e.targetShared(g, from)
	} else {
		e.targetConsumers(g, from)
	}
	g.assignmentEpoch, g.assignedAt = g.generation, max(1, e.wall())
	e.writeTargetEpoch(g)
	e.emitGroup(protocol.KindTargetAssigned, from, g, 0, g.assignmentEpoch, int64(len(g.members)), nil)
}

func (e *Engine) targetConsumers(g *group, from protocol.Session) {
	members := make([]assign.Member, len(g.members))
	for i, m := range g.members {
		if i > 0 && m.regex == g.members[i-1].regex && slices.Equal(m.topics, g.members[i-1].topics) {
			members[i].Subscription.Topics = members[i-1].Subscription.Topics
		} else {
			members[i].Subscription.Topics = e.topicsOf(g, m)
		}
		a := &members[i]
		a.ID, a.Instance, a.Subscription.Rack, a.Subscription.Generation = m.name, m.instance, m.rack, -1
		a.Subscription.Owned = e.namedPlaces(m.target)
	}
	topics := make([]assign.Topic, len(g.subscribed))
	for i, s := range g.subscribed {
		topics[i] = assign.Topic{Name: e.TopicName(s.topic()), Partitions: int32(s.partition())}
	}
	result, _ := assign.OnServer(g.serverAssignor(), members, topics)
	for i := range result {
		e.setTarget(g, g.byName[result[i].Member], e.placesNamed(result[i].Partitions), from)
	}
}

// serverAssignor is the one that most members ask for, or the default.
func (g *group) serverAssignor() string {
	votes := [len(assign.ServerNames)]int{}
	best := 0
	for _, m := range g.members {
		if i := slices.Index(assign.ServerNames[:], m.assignor); i >= 0 {
			votes[i]++
		}
	}
	for i := range votes {
		if votes[i] > votes[best] {
			best = i
		}
	}
	return assign.ServerNames[best]
}

// reconcile takes a member one step towards its target (CurrentAssignmentBuilder of
// KIP-848). It first gives up what it is not to have, and says so with its owned
// partitions; then it enters the epoch of the target assignment, and gets from its target
// what nobody else has any more. Where changed says that it has just subscribed to something
// else, it gives up what it does not want, even if the next target assignment has to wait.
func (e *Engine) reconcile(g *group, m *member, from protocol.Session, changed, owns bool, owned []place) {
	if !owns {
		owned = m.everything() // it did not say, so it may have all of it still
	}
	there := m.progress == ProgressStable && m.epoch == g.assignmentEpoch
	if there || m.progress == ProgressRevoking && len(pick(owned, m.revoking, true)) > 0 {
		if changed {
			e.unsubscribe(g, m, from, owned)
		}
		return
	}
	target := m.target
	if g.assignmentEpoch < g.generation { // it may be older than what the member subscribes to
		target = e.wanted(g, m, target)
	}
	if g.kind == protocol.GroupShare { // several members may have a partition: nothing to wait for
		e.reach(g, m, from, g.assignmentEpoch, ProgressStable, target, nil)
		return
	}
	keep, revoke := pick(m.assigned, target, true), pick(m.assigned, target, false)
	var free []place
	progress := ProgressStable
	for _, x := range pick(target, keep, false) {
		if who := g.owner[x]; who == 0 || who == m.id { // it has given it up, and gets it back
			free = append(free, x)
		} else {
			progress = ProgressUnreleased
		}
	}
	if len(pick(owned, revoke, true)) > 0 {
		e.reach(g, m, from, m.epoch, ProgressRevoking, keep, revoke)
		return
	}
	e.reach(g, m, from, g.assignmentEpoch, progress, joinPlaces(keep, free), nil)
}

// unsubscribe takes from a member what it does not subscribe to any more. It stays in its epoch.
func (e *Engine) unsubscribe(g *group, m *member, from protocol.Session, owned []place) {
	keep := e.wanted(g, m, m.assigned)
	revoke := joinPlaces(m.revoking, pick(m.assigned, keep, false))
	if g.kind == protocol.GroupShare || len(pick(owned, revoke, true)) == 0 {
		e.reach(g, m, from, m.epoch, m.progress, keep, m.revoking)
		return
	}
	e.reach(g, m, from, m.epoch, ProgressRevoking, keep, revoke)
}

// wanted are those of a list that a member subscribes to now.
func (e *Engine) wanted(g *group, m *member, list []place) (out []place) {
	names := e.topicsOf(g, m)
	for _, x := range list {
		if t := e.topicAt(x.topic()); t != nil && slices.Contains(names, t.name) {
			out = append(out, x)
		}
	}
	return out
}

// everything is what a member has or was told to give up.
func (m *member) everything() []place { return joinPlaces(m.assigned, m.revoking) }

// reach notes how far a member has come, if that is anything new.
func (e *Engine) reach(g *group, m *member, from protocol.Session, epoch int32, progress Progress, assigned, revoking []place) {
	same := slices.Equal(m.assigned, assigned)
	if same && m.epoch == epoch && m.progress == progress && slices.Equal(m.revoking, revoking) {
		return
	}
	if gone := pick(m.revoking, revoking, false); len(gone) > 0 {
		e.emitGroup(protocol.KindRevoked, from, g, m.id, epoch, 0, e.assignmentOf(gone))
	}
	waits := m.epoch == joinEpoch && len(assigned) == 0 && g.assignmentEpoch < g.generation // KindAssignmentWaits has said so
	g.release(m)
	if g.kind == protocol.GroupConsumer {
		m.assignedIn = m.nextAssignedIn(assigned, revoking, epoch)
	}
	m.previousEpoch, m.epoch, m.progress, m.assigned, m.revoking = m.epoch, epoch, progress, assigned, revoking
	g.own(m, assigned)
	g.own(m, revoking)
	if !same || m.assignment == nil {
		if m.assignment = e.assignmentOf(assigned); !waits {
			e.emitGroup(protocol.KindAssigned, from, g, m.id, epoch, 0, m.assignment)
		}
	}
	switch {
	case waits:
	case progress == ProgressRevoking:
		e.emitGroup(protocol.KindReconciling, from, g, m.id, epoch, 0, e.assignmentOf(revoking))
	case progress == ProgressUnreleased:
		e.emitGroup(protocol.KindReconciling, from, g, m.id, epoch, int64(len(m.target)-len(assigned)), nil)
	default:
		e.emitGroup(protocol.KindMemberStable, from, g, m.id, epoch, 0, nil)
	}
	if m.modern {
		m.due = 0
		if progress == ProgressRevoking {
			e.setDue(g, m, m.rebalanceTimeoutMs)
		}
	}
	e.writeCurrent(g, m)
}

// setDue gives a member time to revoke, join or sync.
//
//go:noinline
func (e *Engine) setDue(g *group, m *member, ms int32) {
	m.due = e.timers.set(timer{at: e.now.Plus(protocol.Time(ms)), kind: timerDue, owner: uint32(g.id), key: uint32(m.id)})
}

//go:noinline
func (g *group) own(m *member, list []place) {
	if g.owner != nil {
		for _, x := range list {
			g.owner[x] = m.id
		}
	}
}
