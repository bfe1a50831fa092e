package rebalance

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// This file handles the requests of a rebalance, and the coordinator's decisions.

// Event handles an event of the group that needs no lookups. It ignores other events.
func (h *History) Event(c Cluster, ev *protocol.Event) {
	switch ev.Kind {
	case protocol.KindRebalance, protocol.KindGroupEpoch:
		h.beginRound(c, protocol.Cause(ev.Aux), ev.Member)
	case protocol.KindGeneration:
		h.endRound(c, ev)
	case protocol.KindTargetAssigned:
		if h.joined > 0 || h.leader != 0 { // A classic group has become a KIP-848 group.
			h.forgetJoins()
		}
		h.noteProtocol(c)
		if r := h.open(); r != nil {
			r.round = len(r.Steps)
		}
		h.addStep(c, Step{Kind: StepTarget, Generation: ev.Epoch})
	case protocol.KindMemberLeft:
		h.Leave(c, ev.Member, string(ev.Bytes))
	case protocol.KindMemberAway:
		h.Away(c, ev.Member)
	case protocol.KindOffsetCommitted:
		if m := h.member(ev.Member); m != nil {
			m.committedAt = ev.At
		}
	case protocol.KindGroupStable, protocol.KindGroupEmpty, protocol.KindMemberStable:
		h.settle(c)
	}
}

// beginRound notes that the coordinator has begun a rebalance.
func (h *History) beginRound(c Cluster, why protocol.Cause, by protocol.MemberID) {
	r := h.open()
	if r == nil {
		cause := Cause{Kind: Other, At: c.Now()}
		if reader := h.ReaderOf(by); reader != nil {
			cause.Kind, cause.Reader = Requested, reader
		} else if why == protocol.CauseTopics {
			cause.Kind = TopicsChanged
		}
		r = h.begin(c, cause)
	}
	r.Rebalanced, r.roundAt, r.fromEmpty = true, c.Now(), h.joined == len(h.members)
	r.hasGeneration = false
}

// forgetJoins resets what the members of a classic group have done in a round.
func (h *History) forgetJoins() {
	h.leader, h.joined = 0, 0
	for i := range h.members {
		m := &h.members[i]
		m.joined, m.synced, m.planned, m.toldAt = false, false, false, -1
	}
}

// endRound notes that all members of a classic group have joined.
func (h *History) endRound(c Cluster, ev *protocol.Event) {
	h.forgetJoins()
	h.leader = ev.Member
	r := h.open()
	if r == nil {
		return
	}
	h.noteProtocol(c)
	r.hasGeneration = true
	r.Rounds, r.round, r.delayed = r.Rounds+1, len(r.Steps), r.delayed || r.fromEmpty && c.Now()-r.roundAt >= 1000
	h.addStep(c, Step{Kind: StepGeneration, Reader: h.ReaderOf(ev.Member), Leader: true, Generation: ev.Epoch})
}

// Rejoin notes a JoinGroup request of a member, which lists the partitions that it keeps. Call it after the event
// that begins the rebalance, and before the event of the new generation.
func (h *History) Rejoin(c Cluster, member protocol.MemberID, keeps []Key) {
	m, r := h.member(member), h.open()
	if m == nil || r == nil || m.joined {
		return
	}
	step := h.giveUp(c, m, keeps)
	m.joined, h.joined = true, h.joined+1
	if waited := int64(c.Now() - r.roundAt); h.joined == len(h.members) && waited > r.WaitedMs {
		r.WaitedFor, r.WaitedMs = m.reader, waited
	}
	if h.addStep(c, step); m.closes {
		h.beginClose(c, m)
	}
}

// RejoinClassic notes the JoinGroup request of a classic member in a KIP-848 group. The coordinator answers it at once,
// without the other members. The parameter id is Kafka's member id.
func (h *History) RejoinClassic(c Cluster, id string, keeps []Key) {
	m := h.member(h.memberIDs[id])
	if m == nil || m.stopped {
		return
	}
	if h.open() == nil {
		h.begin(c, Cause{Kind: Requested, Reader: m.reader, At: c.Now()})
	}
	h.addStep(c, h.giveUp(c, m, keeps))
	m.synced, m.planned, m.toldAt = false, true, -1
}

// giveUp releases the partitions that a member's JoinGroup does not keep, and returns the step of that request.
func (h *History) giveUp(c Cluster, m *member, keeps []Key) Step {
	kept := make(map[Key]bool, len(keeps))
	for _, k := range keeps {
		kept[k] = true
	}
	if len(keeps) > 0 && m.protocol == Eager { // Some clients follow the assignor that the group has chosen.
		h.mix[Eager]--
		h.mix[Cooperative]++
		m.protocol, h.Consumer(m.reader.Name).Protocol = Cooperative, Cooperative
	}
	// A cooperative member begins the second round by itself, without being told.
	since := m.toldAt
	if since < 0 {
		since = max(0, c.Now()-commitBeforeMs)
	}
	step := Step{Kind: StepJoin, Reader: m.reader, Committed: m.committedAt >= since}
	m.committedAt = -1
	h.eachHeld(m, func(k Key, p *Partition) {
		if !kept[k] {
			h.release(k, p, c.Now())
			step.Keys = append(step.Keys, k)
		}
	})
	return step
}

// Told notes that a member's Heartbeat was answered with REBALANCE_IN_PROGRESS. The parameter id is Kafka's member id.
func (h *History) Told(c Cluster, id string) {
	if m := h.member(h.memberIDs[id]); m != nil && m.toldAt < 0 && !m.joined {
		m.toldAt = c.Now()
		h.addStep(c, Step{Kind: StepTold, Reader: m.reader})
	}
}

// Sync notes a SyncGroup request, before the coordinator handles it. The parameter id is Kafka's member id.
func (h *History) Sync(c Cluster, id string) {
	m := h.member(h.memberIDs[id])
	if m == nil || m.synced {
		return
	}
	m.synced = true
	h.addStep(c, Step{Kind: StepSync, Reader: m.reader, Leader: m.id == h.leader})
	if m.planned {
		h.addStep(c, Step{Kind: StepAssigned, Reader: m.reader, Keys: h.owned(m)})
	}
	if h.mix[Incremental] > 0 { // The JoinGroup of this member may have changed nothing.
		h.settle(c)
	}
}

// Assign notes the partitions that the coordinator has assigned to a member. AddTopic must have added them.
func (h *History) Assign(c Cluster, member protocol.MemberID, keys []Key) {
	m := h.member(member)
	if m == nil {
		return
	}
	gains := lists.RemoveFunc(append(keys[:0:0], keys...), func(k Key) bool { return h.Partition(k).Owner == member })
	switch r := h.Last(); {
	case len(gains) == 0 || h.IsOpen():
	case r != nil && r.Members > 0 && r.Ended == c.Now(): // A static member has returned, and now gets its new partitions.
		r.Done, r.Ended = false, 0
	default:
		h.begin(c, Cause{Kind: Other, At: c.Now()})
	}
	for _, k := range gains {
		_, h.Partition(k).AssignedAt = c.Offsets(h.Group, k)
	}
	h.own(m, keys)
	// A member of a classic group gets its partitions with the reply to its own SyncGroup.
	if m.planned = true; m.synced {
		h.addStep(c, Step{Kind: StepAssigned, Reader: m.reader, Keys: h.owned(m)})
	} else if len(gains) > 0 && m.protocol == Incremental {
		h.addStep(c, Step{Kind: StepAssigned, Reader: m.reader, Keys: gains})
	}
}

// Revoke notes that the reply to a heartbeat asks a member to give up partitions (KIP-848).
func (h *History) Revoke(c Cluster, member protocol.MemberID, keys []Key) {
	if m := h.member(member); m != nil && len(keys) > 0 && m.protocol == Incremental { // A classic member has other requests.
		m.toldAt = c.Now()
		h.addStep(c, Step{Kind: StepRevoke, Reader: m.reader, Keys: keys})
	}
}

// Revoked notes that a member's heartbeat confirms that it has given up partitions (KIP-848).
func (h *History) Revoked(c Cluster, member protocol.MemberID, keys []Key) {
	m := h.member(member)
	if m == nil || h.open() == nil || len(keys) == 0 {
		return
	}
	for _, k := range keys {
		if p := h.Partition(k); p != nil && p.holder == member {
			h.release(k, p, c.Now())
		}
	}
	if m.protocol == Incremental {
		h.addStep(c, Step{Kind: StepRevoked, Reader: m.reader, Keys: keys, Committed: m.toldAt >= 0 && m.committedAt >= m.toldAt})
	}
}

// Committed is the answer to an OffsetFetch request for one partition. Offset is -1 if the group has none.
type Committed struct {
	Key
	Offset protocol.Offset
}

// OffsetsFetched notes the reply to an OffsetFetch request from a client of the given kind. The request names no
// member in a classic group, so it counts for the owner of each partition.
func (h *History) OffsetsFetched(c Cluster, from Kind, offsets []Committed) {
	step := Step{Kind: StepOffsets}
	for _, o := range offsets {
		p := h.Partition(o.Key)
		if p == nil {
			continue
		}
		if owner := h.ReaderOf(p.Owner); owner != nil && owner.Kind == from && h.start(c, o.Key, p, o.Offset) != nil {
			step.Reader, step.Keys = owner, append(step.Keys, o.Key)
		}
	}
	if step.Reader != nil {
		h.addStep(c, step)
		h.settle(c)
	}
}

// IsOpen reports whether the newest record has not ended. Only then do Told and OffsetsFetched matter.
func (h *History) IsOpen() bool { return h.open() != nil }

// KnownID returns the history's own copy of Kafka's member id, or "" if the group has no such member.
func (h *History) KnownID(id string) string {
	if m := h.member(h.memberIDs[id]); m != nil {
		return m.name
	}
	return ""
}
