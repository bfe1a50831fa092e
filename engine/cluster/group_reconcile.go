package cluster

import (
	"slices"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// advanceGroup increases the group epoch if the subscriptions or the subscribed topics have changed. It then
// computes a target assignment for the epoch, unless the assignment interval has not passed yet.
func (e *Engine) advanceGroup(g *group, m *member, from protocol.Session, bump bool, cause protocol.Cause) {
	if bump || g.topicsSeen != e.topics.serial {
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
	wait, what := e.assignmentDelay(g)
	switch {
	case wait <= 0:
		e.retarget(g, from)
	case bump:
		e.emitGroup(protocol.KindAssignmentWaits, from, g, 0, g.generation, int64(wait), []byte(what))
	}
}

// refreshPatterns increases the group epoch if the group's regular expressions match other topics now. Kafka matches
// them in the background. So the caller has already reconciled m, and the next heartbeat computes the assignment.
func (e *Engine) refreshPatterns(g *group, m *member, from protocol.Session) {
	if resolved, changed := e.resolvePatterns(g, m, from); resolved && (e.compareTopics(g) || changed) {
		e.bumpEpoch(g, from, protocol.CauseTopics, m.id)
	}
}

// assignmentDelay returns how long the next target assignment must wait, and the name of the setting that causes
// the wait. Kafka has this minimum interval between assignments since 4.3. With it, many members that join at once
// cause two assignments, not one per member.
func (e *Engine) assignmentDelay(g *group) (wait protocol.Time, what string) {
	s := kindSettings[g.kind].assignMs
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

// keepsTopics reports whether g.subscribed is still correct after the given members were removed. The search ends at
// the first member with the same subscription, so the expiry of a whole group does not take quadratic time.
func (e *Engine) keepsTopics(g *group, gone []*member) bool {
	return len(gone) == 1 && len(g.patterns) == 0 && g.topicsSeen == e.topics.serial &&
		slices.ContainsFunc(g.members, func(m *member) bool { return slices.Equal(m.topics, gone[0].topics) })
}

// compareTopics updates g.subscribed, the list of existing subscribed topics with their partition counts. It
// reports whether the list has changed.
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

// topicsOf returns the existing topics that a member subscribes to, by name or by regular expression.
func (e *Engine) topicsOf(g *group, m *member) (names []string) {
	for _, name := range m.topics {
		if e.topicNamed(name) != nil {
			names = append(names, name)
		}
	}
	for _, name := range g.matches(m.regex) {
		if e.topicNamed(name) != nil && !slices.Contains(m.topics, name) {
			names = append(names, name)
		}
	}
	return names
}

// retarget computes the target assignment for the current group epoch.
func (e *Engine) retarget(g *group, from protocol.Session) {
	switch g.kind {
	case protocol.GroupShare:
		e.assignShareTargets(g, from)
	case protocol.GroupStreams:
		e.assignTasks(g, from)
	default:
		e.targetConsumers(g, from)
	}
	g.assignmentEpoch, g.assignedAt = g.generation, max(1, e.wall())
	e.writeTargetEpoch(g)
	e.emitGroup(protocol.KindTargetAssigned, from, g, 0, g.assignmentEpoch, int64(len(g.members)), nil)
}

func (e *Engine) targetConsumers(g *group, from protocol.Session) {
	members := make([]assignor.Member, len(g.members))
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
	topics := make([]assignor.Topic, len(g.subscribed))
	for i, s := range g.subscribed {
		topics[i] = assignor.Topic{Name: e.TopicName(s.topic()), Partitions: int32(s.partition())}
	}
	result, _ := assignor.OnServer(g.serverAssignor(), members, topics)
	for i := range result {
		e.setTarget(g, g.byName[result[i].Member], e.placesNamed(result[i].Partitions), from)
	}
}

// serverAssignor returns the server-side assignor that most members request, or the default assignor.
func (g *group) serverAssignor() string {
	votes := [len(assignor.ServerNames)]int{}
	best := 0
	for _, m := range g.members {
		if i := slices.Index(assignor.ServerNames[:], m.assignor); i >= 0 {
			votes[i]++
		}
	}
	for i := range votes {
		if votes[i] > votes[best] {
			best = i
		}
	}
	return assignor.ServerNames[best]
}

// reconcile moves a member one step towards its target assignment (CurrentAssignmentBuilder in KIP-848). First the
// member revokes the partitions that are not in its target, and confirms this by reporting its owned partitions.
// Then it moves to the epoch of the target assignment and gets the target partitions that no other member owns.
//
// The parameter changed is true if the member has just changed its subscription. The member then loses the
// partitions of unsubscribed topics at once, even if the next target assignment must wait.
func (e *Engine) reconcile(g *group, m *member, from protocol.Session, changed, owns bool, owned []place) {
	if !owns {
		owned = m.ownedPartitions() // the heartbeat lists no partitions, so assume that nothing was revoked
	}
	there := m.progress == ProgressStable && m.epoch == g.assignmentEpoch
	if there || m.progress == ProgressRevoking && len(filterPlaces(owned, m.revoking, true)) > 0 {
		if changed {
			e.unsubscribe(g, m, from, owned)
		}
		return
	}
	target := m.target
	if g.assignmentEpoch < g.generation { // the target may be older than the member's subscription
		target = e.filterSubscribed(g, m, target)
	}
	if g.kind == protocol.GroupShare { // members of a share group can share a partition, so they never wait
		e.setCurrentAssignment(g, m, from, g.assignmentEpoch, ProgressStable, target, nil)
		return
	}
	keep, revoke := filterPlaces(m.assigned, target, true), filterPlaces(m.assigned, target, false)
	var free []place
	progress := ProgressStable
	for _, x := range filterPlaces(target, keep, false) {
		if who := g.owner[x]; who == 0 || who == m.id { // the partition is free, or this member was revoking it and gets it back
			free = append(free, x)
		} else {
			progress = ProgressUnreleased
		}
	}
	if len(filterPlaces(owned, revoke, true)) > 0 {
		e.setCurrentAssignment(g, m, from, m.epoch, ProgressRevoking, keep, revoke)
		return
	}
	e.setCurrentAssignment(g, m, from, g.assignmentEpoch, progress, joinPlaces(keep, free), nil)
}

// unsubscribe revokes the partitions of topics that a member no longer subscribes to. The member's epoch does not
// change.
func (e *Engine) unsubscribe(g *group, m *member, from protocol.Session, owned []place) {
	keep := e.filterSubscribed(g, m, m.assigned)
	revoke := joinPlaces(m.revoking, filterPlaces(m.assigned, keep, false))
	if g.kind == protocol.GroupShare || len(filterPlaces(owned, revoke, true)) == 0 {
		e.setCurrentAssignment(g, m, from, m.epoch, m.progress, keep, m.revoking)
		return
	}
	e.setCurrentAssignment(g, m, from, m.epoch, ProgressRevoking, keep, revoke)
}

// filterSubscribed returns the partitions in list whose topics the member currently subscribes to.
func (e *Engine) filterSubscribed(g *group, m *member, list []place) (out []place) {
	names := e.topicsOf(g, m)
	for _, x := range list {
		if t := e.topicAt(x.topic()); t != nil && slices.Contains(names, t.name) {
			out = append(out, x)
		}
	}
	return out
}

// ownedPartitions returns the member's assigned partitions and the partitions that it is still revoking.
func (m *member) ownedPartitions() []place { return joinPlaces(m.assigned, m.revoking) }

// setCurrentAssignment calls applyAssignment if the member's epoch, state or partitions change.
func (e *Engine) setCurrentAssignment(g *group, m *member, from protocol.Session, epoch int32, progress Progress, assigned, revoking []place) {
	if !slices.Equal(m.assigned, assigned) || m.epoch != epoch || m.progress != progress || !slices.Equal(m.revoking, revoking) {
		e.applyAssignment(g, m, from, epoch, progress, assigned, revoking)
	}
}

// applyAssignment sets a member's epoch, state and partitions, emits the events and writes the member's record.
func (e *Engine) applyAssignment(g *group, m *member, from protocol.Session, epoch int32, progress Progress, assigned, revoking []place) {
	same := slices.Equal(m.assigned, assigned)
	if gone := filterPlaces(m.revoking, revoking, false); len(gone) > 0 {
		e.emitGroup(protocol.KindRevoked, from, g, m.id, epoch, 0, e.assignmentOf(gone))
	}
	// A new member that waits for its first assignment gets no event here, because KindAssignmentWaits was already
	// emitted.
	waits := m.epoch == joinEpoch && len(assigned) == 0 && g.assignmentEpoch < g.generation
	g.release(m)
	if g.kind == protocol.GroupConsumer {
		m.assignedIn = m.nextAssignedIn(assigned, revoking, epoch)
	}
	m.previousEpoch, m.epoch, m.progress, m.assigned, m.revoking = m.epoch, epoch, progress, assigned, revoking
	g.setOwner(m, assigned)
	g.setOwner(m, revoking)
	if !same || m.assignment == nil {
		if m.assignment = e.assignmentOf(assigned); !waits {
			e.emitGroup(protocol.KindAssigned, from, g, m.id, epoch, 0, m.assignment)
		}
	}
	switch {
	case waits:
	case m.streams != nil && (progress == ProgressRevoking && len(revoking) == 0 || progress == ProgressUnreleased && len(m.target) <= len(assigned)):
		// Only standby tasks are concerned, and events name partitions.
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

// setDue sets the deadline by which a member must revoke, join or sync to ms milliseconds from now.
//
//go:noinline
func (e *Engine) setDue(g *group, m *member, ms int32) {
	m.due = e.timers.set(timer{at: e.now.Plus(protocol.Time(ms)), kind: timerDue, owner: uint32(g.id), key: uint32(m.id)})
}

//go:noinline
func (g *group) setOwner(m *member, list []place) {
	if g.owner != nil {
		for _, x := range list {
			g.owner[x] = m.id
		}
	}
}
