package group

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// advanceGroup increases the group epoch if the subscriptions or the subscribed topics have changed. It then
// computes a target assignment for the epoch, unless the assignment interval has not passed yet.
func (co *Coordinator) advanceGroup(g *group, m *member, from protocol.Session, bump bool, cause protocol.Cause) {
	if bump || g.topicsSeen != co.cluster.MetadataVersion() {
		if co.compareTopics(g) && !bump {
			bump, cause = true, protocol.CauseTopics
		}
	}
	if bump {
		co.bumpEpoch(g, from, cause, m.id)
	}
	if g.generation == g.assignmentEpoch {
		return
	}
	wait, what := co.assignmentDelay(g)
	switch {
	case wait <= 0:
		co.retarget(g, from)
	case bump:
		co.emitGroup(protocol.KindAssignmentWaits, from, g, 0, g.generation, int64(wait), []byte(what))
	}
}

// refreshPatterns increases the group epoch if the group's regular expressions match other topics now. Kafka matches
// them in the background. So the caller has already reconciled m, and the next heartbeat computes the assignment.
func (co *Coordinator) refreshPatterns(g *group, m *member, from protocol.Session) {
	if resolved, changed := co.resolvePatterns(g, m, from); resolved && (co.compareTopics(g) || changed) {
		co.bumpEpoch(g, from, protocol.CauseTopics, m.id)
	}
}

// assignmentDelay returns how long the next target assignment must wait, and the name of the setting that causes
// the wait. Kafka has this minimum interval between assignments since 4.3. With it, many members that join at once
// cause two assignments, not one per member.
func (co *Coordinator) assignmentDelay(g *group) (wait protocol.Time, what string) {
	s := kindSettings[g.kind].assignMs
	if ms := co.groupSetting(g.name, s); ms > 0 && g.assignedAt != 0 {
		wait = g.assignedAt.Plus(protocol.Time(ms)) - co.k.Wall()
	}
	return wait, s.String()
}

func (co *Coordinator) bumpEpoch(g *group, from protocol.Session, cause protocol.Cause, who protocol.MemberID) {
	g.generation++
	co.writeEpoch(g)
	var assignor []byte
	if cause == protocol.CauseAssignor {
		assignor = []byte(g.serverAssignor())
	}
	co.emitGroup(protocol.KindGroupEpoch, from, g, who, g.generation, int64(cause), assignor)
}

// keepsTopics reports whether g.subscribed is still correct after the given members were removed. The search ends at
// the first member with the same subscription, so the expiry of a whole group does not take quadratic time.
func (co *Coordinator) keepsTopics(g *group, gone []*member) bool {
	return len(gone) == 1 && len(g.patterns) == 0 && g.topicsSeen == co.cluster.MetadataVersion() &&
		lists.Has(g.members, func(m *member) bool { return slices.Equal(m.topics, gone[0].topics) })
}

// compareTopics updates g.subscribed, the list of existing subscribed topics with their partition counts. It
// reports whether the list has changed.
func (co *Coordinator) compareTopics(g *group) bool {
	co.dropUnusedPatterns(g)
	var now []PartitionID
	for i, m := range g.members {
		if i > 0 && m.regex == g.members[i-1].regex && slices.Equal(m.topics, g.members[i-1].topics) {
			continue
		}
		for _, name := range co.topicsOf(g, m) {
			t := co.cluster.Topic(name)
			if x := PartitionIDOf(t.ID, t.Partitions); !slices.Contains(now, x) {
				now = append(now, x)
			}
		}
	}
	sortPartitions(now)
	g.topicsSeen = co.cluster.MetadataVersion()
	if slices.Equal(now, g.subscribed) {
		return false
	}
	g.subscribed = now
	co.writeSubscribed(g)
	return true
}

// topicsOf returns the existing topics that a member subscribes to, by name or by regular expression.
func (co *Coordinator) topicsOf(g *group, m *member) (names []string) {
	for _, name := range m.topics {
		if co.topicID(name) != 0 {
			names = append(names, name)
		}
	}
	for _, name := range g.matches(m.regex) {
		if co.topicID(name) != 0 && !slices.Contains(m.topics, name) {
			names = append(names, name)
		}
	}
	return names
}

// retarget computes the target assignment for the current group epoch.
func (co *Coordinator) retarget(g *group, from protocol.Session) {
	switch g.kind {
	case protocol.GroupShare:
		co.assignShareTargets(g, from)
	default:
		co.targetConsumers(g, from)
	}
	g.assignmentEpoch, g.assignedAt = g.generation, max(1, co.k.Wall())
	co.writeTargetEpoch(g)
	co.emitGroup(protocol.KindTargetAssigned, from, g, 0, g.assignmentEpoch, int64(len(g.members)), nil)
}

func (co *Coordinator) targetConsumers(g *group, from protocol.Session) {
	members := make([]assignor.Member, len(g.members))
	for i, m := range g.members {
		if i > 0 && m.regex == g.members[i-1].regex && slices.Equal(m.topics, g.members[i-1].topics) {
			members[i].Subscription.Topics = members[i-1].Subscription.Topics
		} else {
			members[i].Subscription.Topics = co.topicsOf(g, m)
		}
		a := &members[i]
		a.ID, a.Instance, a.Subscription.Rack, a.Subscription.Generation = m.name, m.instance, m.rack, -1
		a.Subscription.Owned = co.namedPartitions(m.target)
	}
	topics := make([]assignor.Topic, len(g.subscribed))
	for i, s := range g.subscribed {
		topics[i] = assignor.Topic{Name: co.topicName(s.Topic()), Partitions: int32(s.Index())}
	}
	result, _ := assignor.OnServer(g.serverAssignor(), members, topics)
	for i := range result {
		co.setTarget(g, g.byName[result[i].Member], co.partitionsNamed(result[i].Partitions), from)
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
func (co *Coordinator) reconcile(g *group, m *member, from protocol.Session, changed, owns bool, owned []PartitionID) {
	if !owns {
		owned = m.ownedPartitions() // the heartbeat lists no partitions, so assume that nothing was revoked
	}
	there := m.progress == ProgressStable && m.epoch == g.assignmentEpoch
	if there || m.progress == ProgressRevoking && len(filterPartitions(owned, m.revoking, true)) > 0 {
		if changed {
			co.unsubscribe(g, m, from, owned)
		}
		return
	}
	target := m.target
	if g.assignmentEpoch < g.generation { // the target may be older than the member's subscription
		target = co.filterSubscribed(g, m, target)
	}
	if g.kind == protocol.GroupShare { // members of a share group can share a partition, so they never wait
		co.setCurrentAssignment(g, m, from, g.assignmentEpoch, ProgressStable, target, nil)
		return
	}
	keep, revoke := filterPartitions(m.assigned, target, true), filterPartitions(m.assigned, target, false)
	var free []PartitionID
	progress := ProgressStable
	for _, x := range filterPartitions(target, keep, false) {
		if who := g.owner[x]; who == 0 || who == m.id { // the partition is free, or this member was revoking it and gets it back
			free = append(free, x)
		} else {
			progress = ProgressUnreleased
		}
	}
	if len(filterPartitions(owned, revoke, true)) > 0 {
		co.setCurrentAssignment(g, m, from, m.epoch, ProgressRevoking, keep, revoke)
		return
	}
	co.setCurrentAssignment(g, m, from, g.assignmentEpoch, progress, joinPartitions(keep, free), nil)
}

// unsubscribe revokes the partitions of topics that a member no longer subscribes to. The member's epoch does not
// change.
func (co *Coordinator) unsubscribe(g *group, m *member, from protocol.Session, owned []PartitionID) {
	keep := co.filterSubscribed(g, m, m.assigned)
	revoke := joinPartitions(m.revoking, filterPartitions(m.assigned, keep, false))
	if g.kind == protocol.GroupShare || len(filterPartitions(owned, revoke, true)) == 0 {
		co.setCurrentAssignment(g, m, from, m.epoch, m.progress, keep, m.revoking)
		return
	}
	co.setCurrentAssignment(g, m, from, m.epoch, ProgressRevoking, keep, revoke)
}

// filterSubscribed returns the partitions in list whose topics the member currently subscribes to.
func (co *Coordinator) filterSubscribed(g *group, m *member, list []PartitionID) (out []PartitionID) {
	names := co.topicsOf(g, m)
	for _, x := range list {
		if slices.Contains(names, co.topicName(x.Topic())) {
			out = append(out, x)
		}
	}
	return out
}

// ownedPartitions returns the member's assigned partitions and the partitions that it is still revoking.
func (m *member) ownedPartitions() []PartitionID { return joinPartitions(m.assigned, m.revoking) }

// setCurrentAssignment calls applyAssignment if the member's epoch, state or partitions change.
func (co *Coordinator) setCurrentAssignment(g *group, m *member, from protocol.Session, epoch int32, progress Progress, assigned, revoking []PartitionID) {
	if !slices.Equal(m.assigned, assigned) || m.epoch != epoch || m.progress != progress || !slices.Equal(m.revoking, revoking) {
		co.applyAssignment(g, m, from, epoch, progress, assigned, revoking)
	}
}

// applyAssignment sets a member's epoch, state and partitions, emits the events and writes the member's record.
func (co *Coordinator) applyAssignment(g *group, m *member, from protocol.Session, epoch int32, progress Progress, assigned, revoking []PartitionID) {
	same := slices.Equal(m.assigned, assigned)
	if gone := filterPartitions(m.revoking, revoking, false); len(gone) > 0 {
		co.emitGroup(protocol.KindRevoked, from, g, m.id, epoch, 0, co.assignmentOf(gone))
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
		if m.assignment = co.assignmentOf(assigned); !waits {
			co.emitGroup(protocol.KindAssigned, from, g, m.id, epoch, 0, m.assignment)
		}
	}
	switch {
	case waits:
	case progress == ProgressRevoking:
		co.emitGroup(protocol.KindReconciling, from, g, m.id, epoch, 0, co.assignmentOf(revoking))
	case progress == ProgressUnreleased:
		co.emitGroup(protocol.KindReconciling, from, g, m.id, epoch, int64(len(m.target)-len(assigned)), nil)
	default:
		co.emitGroup(protocol.KindMemberStable, from, g, m.id, epoch, 0, nil)
	}
	if m.modern {
		m.due = 0
		if progress == ProgressRevoking {
			co.setDue(g, m, m.rebalanceTimeoutMs)
		}
	}
	co.writeCurrent(g, m)
}

// setDue sets the deadline by which a member must revoke, join or sync to ms milliseconds from now.
//
//go:noinline
func (co *Coordinator) setDue(g *group, m *member, ms int32) {
	m.due = co.k.Timers.Set(kernel.Timer{At: co.k.Now.Plus(protocol.Time(ms)), Kind: timerDue, Owner: uint32(g.id), Key: uint32(m.id)})
}

//go:noinline
func (g *group) setOwner(m *member, list []PartitionID) {
	if g.owner != nil {
		for _, x := range list {
			g.owner[x] = m.id
		}
	}
}
