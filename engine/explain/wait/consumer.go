package wait

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

// Silence returns the reasons why a reader gets no record now, the most important first. The list is never empty.
func (r *Reader) Silence() (list []Reason) {
	if reason := r.stopped(); reason.Text != "" {
		return []Reason{r.sign(reason)}
	}
	// Each kind of reason is told once, for the first partition that has it.
	var held, start Reason
	for _, tp := range r.examined() {
		p := r.progressIn(r.Place(tp.Topic, tp.Partition))
		if reason := r.held(&p, p.position); reason.Text == "" && start.Text == "" {
			start = r.startedAtEnd(&p)
		} else if reason.Text != "" && (held.Text == "" || held.Routine && !reason.Routine) {
			held = reason
		}
	}
	unassigned, taken, isTakenNew := r.otherPartitions()
	switch {
	case held.Text != "":
		list = []Reason{held, unassigned}
	case isTakenNew:
		list = slices.Concat([]Reason{unassigned, taken, start}, r.awaited(true))
	default:
		list = slices.Concat([]Reason{unassigned, start, taken}, r.awaited(start.Text == ""))
	}
	list = lists.RemoveFunc(list, func(reason Reason) bool { return reason.Text == "" })
	for i := range list {
		list[i] = r.sign(list[i])
	}
	return list
}

// awaited returns the reasons why the records that a reader waits for are not in its topics. If tellsEnd is true, the
// list also says that the reader has nothing left to read.
func (r *Reader) awaited(tellsEnd bool) (list []Reason) {
	var past []Reason
	for _, topic := range r.topics() {
		list = append(list, lists.RemoveFunc(r.buffered(topic, ""), func(reason Reason) bool { return reason.Routine })...)
		past = append(past, r.dropped(topic, "")...)
	}
	if tellsEnd {
		list = append(list, r.atEnd())
	}
	return append(list, past...)
}

// stopped returns the reason why a reader reads none of its topics, whatever records they have.
func (r *Reader) stopped() Reason {
	if reason := r.processState(); reason.Text != "" {
		return reason
	}
	for i := range r.Report.Causes {
		c := &r.Report.Causes[i]
		isOwn := lists.Has(c.Members, func(m diagnosis.MemberRef) bool { return m.Group == r.group.Name && m.Name == r.Name })
		if isOwn && (c.Kind == diagnosis.BadRecord || c.Kind == diagnosis.NoTopic && c.Topic != "") {
			return because(c.Text).with(c.Follows)
		}
	}
	isRebalancing := r.group.State == protocol.GroupPreparingRebalance || r.group.State == protocol.GroupCompletingRebalance
	switch {
	case r.cfg.Assigned != nil:
		return Reason{}
	case r.member == nil:
		return r.unlessHindered(because(texts.Say("{0} is still joining {1}.", r.Name, r.group.Name)))
	case r.group.InInitialDelay:
		return because(texts.Say("{0} was empty, so its coordinator first waits for more members (group.initial.rebalance.delay.ms).", r.group.Name), "group.initial.rebalance.delay.ms")
	case isRebalancing && (len(r.owns) == 0 || r.member.AwaitingJoin && !strings.HasPrefix(r.group.Protocol, "cooperative")):
		return r.rebalancing()
	case len(r.owns) == 0:
		return r.idle()
	}
	return Reason{}
}

// processState returns the reason why a reader's process asks for no records.
func (r *Reader) processState() Reason {
	state := rebalance.Running // a tab reports its state to the group's history, and a real client does not
	if h := r.World.Ledger.GroupHistory(r.group.Name); r.sim == nil && h != nil && h.Consumer(r.Name) != nil {
		state = h.Consumer(r.Name).State
	}
	switch {
	case r.view.Fatal == protocol.OffsetOutOfRange:
		return because(texts.Say("{0} has no valid offset to start at, and auto.offset.reset=none: it stops for good.", r.Name), "auto.offset.reset")
	case r.view.Fatal != protocol.None:
		return because(texts.Say("{0} has ended with the error {1}.", r.Name, r.view.Fatal.String()))
	case r.sim == nil && r.World.Ledger.Outlived(r.member.ID):
		return because(texts.Say("An earlier process of {0} is still a member, and keeps its partitions until its session times out.", r.Name))
	case r.sim != nil && r.sim.HasEnded(), state == rebalance.Crashed, state == rebalance.Closed:
		return because(texts.Say("{0} is not running.", r.Name))
	case r.sim != nil && r.sim.State() == sim.Frozen, state == rebalance.Frozen:
		return because(texts.Say("{0} is frozen.", r.Name))
	case r.sim != nil && !r.view.Polling, r.view.State == client.OutOfGroup && r.view.InHand > 0, state == rebalance.Busy:
		return because(texts.Say("{0} does not call poll, and only poll returns records.", r.Name), "max.poll.interval.ms")
	case r.sim == nil && diagnosis.MissesHeartbeats(r.member, r.World.Now()):
		return because(texts.Say("The heartbeats of {0} do not arrive. The member keeps its partitions until its session times out.", r.Name))
	}
	return Reason{}
}

// unlessHindered replaces a step that normally ends at once with the fault that delays it.
func (r *Reader) unlessHindered(step Reason) Reason {
	if fault := r.Report.Hindrance(r.group.Name, r.Name); fault != "" {
		return because(fault)
	}
	return step
}

func (r *Reader) rebalancing() Reason {
	if r.group.Kind != protocol.GroupClassic {
		setting := "consumer.heartbeat.interval.ms"
		if r.isShared() {
			setting = "share.heartbeat.interval.ms"
		}
		return because(texts.Say("The coordinator of {0} hands out the partitions with the next heartbeats ({1}).", r.group.Name, setting), setting)
	}
	return because(texts.Say("{0} rebalances, and waits until every member has joined again.", r.group.Name), "heartbeat.interval.ms", "max.poll.interval.ms").with(r.Report.RebalanceWait(r.group.Name))
}

// idle returns the reason why a member has no partition.
func (r *Reader) idle() Reason {
	topics, partitions := r.topics(), 0
	for _, topic := range topics {
		partitions += len(r.Places(topic))
	}
	rivals := lists.RemoveFunc(r.Readers(r.group.Name), func(o *Reader) bool { return o.member == nil || !lists.Has(topics, o.subscribes) })
	unassigned, _, _ := r.otherPartitions()
	switch {
	case partitions == 0 && r.cfg.Pattern != "":
		return because(texts.Say("No topic matches the pattern {0}.", r.cfg.Pattern), "metadata.max.age.ms")
	case partitions == 0 && len(topics) > 0:
		return because(texts.Say("{0} subscribes to {1}, and that topic does not exist.", r.Name, topics[0]), "allow.auto.create.topics", "auto.create.topics.enable")
	case r.member.Modern && r.group.AssignmentEpoch < r.group.Generation:
		return r.rebalancing().with(r.assignmentDelay(rivals))
	case len(r.member.Target) > 0:
		return r.rebalancing()
	case unassigned.Text != "":
		return unassigned
	case len(rivals) > partitions && !r.isShared():
		return because(texts.Say("{0} has no partition: {1} has {2} for {3}, and a partition has only one owner in a group.", r.Name, r.group.Name,
			texts.Count(int64(len(rivals)), "{0} member", "{0} members"), texts.Count(int64(partitions), "{0} partition", "{0} partitions")))
	}
	return because(texts.Say("The assignor {0} has given no partition to {1}.", r.group.Protocol, r.Name), "partition.assignment.strategy")
}

// assignmentDelay says why a coordinator has not computed the assignment for the present members yet.
func (r *Reader) assignmentDelay(members []*Reader) string {
	setting := "consumer.assignment.interval.ms"
	if r.isShared() {
		setting = "share.assignment.interval.ms"
	}
	if r.isShared() && !lists.Has(members, func(o *Reader) bool { return len(o.owns) > 0 }) {
		return texts.Say("The group has just begun: its coordinator first notes from where it reads each partition. Members get them with their next heartbeat.")
	}
	return texts.Say("The group had an assignment just before it came. The next one is made with the first heartbeat after {0}, so that many who come at once do not cost one each.", setting)
}

// otherPartitions looks at the partitions of a reader's topics that the reader does not own. It returns one reason for a
// partition without an owner, and one if another member has got the newest record. isNew is true if that record was
// written after the reader's start.
func (r *Reader) otherPartitions() (unassigned, taken Reason, isNew bool) {
	readers := r.Readers(r.group.Name)
	var newest Place
	var newestAt int64
	for _, topic := range r.topics() {
		for _, at := range r.Places(topic) {
			if unassigned.Text == "" && ownerOf(readers, at) == nil && (r.cfg.Assigned == nil || at.LogEnd > 0) {
				unassigned = r.unassigned(at)
			}
			if h, _ := r.lastBatch(at); h.MaxTimestamp > newestAt || h.MaxTimestamp == newestAt && r.isOwner(at.TopicPartition) {
				newest, newestAt = at, h.MaxTimestamp
			}
		}
	}
	if owner := ownerOf(readers, newest); owner != nil && newestAt > 0 && !r.isOwner(newest.TopicPartition) {
		placement := r.placement(newest)
		taken = because(texts.Say("The newest record is in {0}, which {1} owns. In a group, only one member gets each record.", newest.String(), owner.Name)).with(placement.Text)
		taken.Routine = r.sim == nil || r.sim.Batch() > 0
		isNew = r.sim == nil || r.World.Wall()-newestAt <= int64(r.World.Now()-r.sim.Since())
	}
	return unassigned, taken, isNew
}

// unassigned returns the reason why no member owns a partition of a topic that the reader subscribes to.
func (r *Reader) unassigned(at Place) Reason {
	switch h := r.World.Ledger.GroupHistory(r.group.Name); {
	case r.cfg.Assigned != nil:
		return because(texts.Say("{0} chose its partitions with assign(), and {1} is not among them.", r.Name, at.String()))
	case r.group.Kind != protocol.GroupClassic || r.group.State != protocol.GroupStable || h != nil && h.IsOpen():
		return r.rebalancing()
	}
	reason := because(texts.Say("No member owns {0} yet. Consumers find new topics and partitions only every metadata.max.age.ms.", at.String()), "metadata.max.age.ms")
	if r.sim != nil {
		reason.Detail = texts.Say("{0} asks for metadata again in {1}.", r.Name, texts.Span(r.msUntil(r.view.NextMetadata)))
	}
	return reason
}

// atEnd returns the reason for a reader that has nothing left to read.
func (r *Reader) atEnd() Reason {
	at := r.Place(r.owns[0].Topic, r.owns[0].Partition)
	isEmpty := !lists.Has(r.owns, func(tp protocol.TopicPartition) bool { return r.Place(tp.Topic, tp.Partition).LogEnd > 0 })
	switch {
	case isEmpty:
		var newest cluster.TopicView
		r.World.Engine().Topics(func(t cluster.TopicView) bool {
			if !t.Internal && t.LastWrite > newest.LastWrite && !r.subscribes(t.Name) {
				newest = t
			}
			return true
		})
		if newest.Name != "" {
			return because(texts.Say("No record has been written to {0}. The newest record is in the topic {1}, to which {2} does not subscribe.", r.ownedNames(), newest.Name, r.Name))
		}
		return because(texts.Say("No record has been written to {0} yet.", r.ownedNames()))
	case r.isShared():
		return routine(texts.Say("{0} has delivered every record of {1}. In a share group, only one member gets each record.", r.group.Name, r.ownedNames()))
	case at.LogStart == at.LogEnd && len(r.owns) == 1:
		return Reason{Text: texts.Say("All records of {0} have been deleted.", at.String()), Topic: at.Topic, Settings: []string{"retention.ms", "retention.bytes"}}
	}
	return routine(texts.Say("{0} is at the end of {1}, and waits for new records.", r.Name, r.ownedNames()))
}

// ownedNames lists the first partitions that a reader owns.
func (r *Reader) ownedNames() (list string) {
	const shown = 3
	for _, tp := range r.owns[:min(len(r.owns), shown)] {
		list += ", " + tp.String()
	}
	if len(r.owns) > shown {
		list += ", …"
	}
	return list[2:]
}
