package client

import (
	"slices"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
)

// joinLapse is how many milliseconds a JoinGroup may take beyond the rebalance timeout (Java's
// JOIN_GROUP_TIMEOUT_LAPSE).
const joinLapse = 5_000

// ensureActiveGroup runs the classic group protocol inside poll. It applies a received assignment, and rejoins the
// group if needed. It returns when it has to wait for a reply or a backoff.
func (c *Consumer) ensureActiveGroup() {
	for c.ended == 0 && !c.inCallback() {
		if c.joinAnswered {
			if !c.readyToLead() {
				return
			}
			c.handleJoinReply()
			continue
		}
		if c.assigned {
			c.completeJoin()
			continue
		}
		// Call this first, so the initial coordinator lookup runs in parallel with the metadata request.
		known := c.ensureCoordinator()
		switch {
		case !c.rejoin, !c.known, !known, c.hasPendingCall(callJoin), c.hasPendingCall(callSync):
			return
		case c.joinAt > c.now:
			c.wake(c.joinAt)
			return
		case c.needsPrepare && !c.prepareJoin():
			return
		}
		c.sendJoinGroup()
	}
}

// prepareJoin revokes partitions before JoinGroup (Java's onJoinPrepare). An eager member revokes all partitions,
// a cooperative member only those of unsubscribed topics. With auto commit it commits first, and returns false
// while that commit or onPartitionsRevoked is pending.
func (c *Consumer) prepareJoin() bool {
	if !c.commitBeforeRevoking() {
		return false
	}
	kind := FactRevoked
	if c.generation < 0 || c.memberID == "" {
		kind = FactLost
	}
	if !c.revokePartitions(kind, func(p *part) bool { return kind == FactLost || c.eager || !slices.Contains(c.subscribed, p.topic) }) {
		return false
	}
	c.needsPrepare, c.prepareTill, c.preparing = false, 0, nil
	c.leads, c.groupWide = false, nil
	return true
}

// commitBeforeRevoking runs the auto commit before partitions are revoked. It returns false while the commit is
// pending. It stops waiting for the commit after max.poll.interval.ms.
func (c *Consumer) commitBeforeRevoking() bool {
	if c.commitsInPoll() && c.prepareTill == 0 {
		c.prepareTill = c.now.Plus(protocol.Time(c.cfg.MaxPollIntervalMs))
		c.preparing = c.commitPositions(commitPrepare)
	}
	if c.preparing != nil && !c.preparing.done {
		if c.now < c.prepareTill {
			c.wake(c.prepareTill)
			return false
		}
		c.preparing.done = true
	}
	return true
}

// sendJoinGroup sends a JoinGroup request with a subscription for each configured assignor.
func (c *Consumer) sendJoinGroup() {
	c.state, c.joinedWith = joining, c.subscribed
	cmd := &protocol.JoinGroup{
		Group: c.cfg.GroupID, Member: c.memberID, Instance: c.cfg.GroupInstanceID,
		ClientID: c.cfg.ClientID, Host: c.cfg.Host, ProtocolType: "consumer",
		SessionTimeoutMs: int32(c.cfg.SessionTimeoutMs), RebalanceTimeoutMs: int32(c.cfg.MaxPollIntervalMs),
	}
	for _, name := range c.cfg.Assignors {
		a, _ := assignor.Named(name)
		s := assignor.Subscription{Topics: c.subscribed, Owned: c.ownedPartitions(), Generation: c.generation, Rack: c.cfg.ClientRack,
			UserData: a.UserData(c.lastGiven, c.lastGeneration)}
		cmd.Protocols = append(cmd.Protocols, protocol.JoinProtocol{Name: name, Metadata: s.Append(nil, assignor.ProtocolVersion)})
	}
	patience := max(c.cfg.RequestTimeoutMs, c.cfg.MaxPollIntervalMs+joinLapse)
	c.send(call{kind: callJoin, to: -c.coordinator, deadline: c.now.Plus(protocol.Time(patience))}, cmd)
}

// ownedPartitions returns the consumer's assigned partitions, grouped by topic.
func (c *Consumer) ownedPartitions() (list []assignor.TopicPartitions) {
	for _, p := range c.parts {
		if n := len(list); n == 0 || list[n-1].Topic != p.topic {
			list = append(list, assignor.TopicPartitions{Topic: p.topic})
		}
		last := &list[len(list)-1]
		last.Partitions = append(last.Partitions, int32(p.index))
	}
	return list
}

// handleJoinReply handles the stored JoinGroup reply. Only poll calls it: the heartbeat thread is idle during a
// join, so no thread reads the reply between polls.
func (c *Consumer) handleJoinReply() {
	r := c.joinReply
	c.joinReply, c.joinAnswered = protocol.Reply{}, false
	body, ok := r.Body.(*protocol.JoinGroupReply)
	if r.Code == protocol.None && !ok {
		r.Code = protocol.UnknownServerError
	}
	switch r.Code {
	case protocol.None:
		c.memberID, c.generation, c.protocol = strings.Clone(body.Member), body.Generation, strings.Clone(body.Protocol)
		c.state, c.joinFail = completing, 0
		c.startHeartbeats()
		c.sendSyncGroup(body)
	case protocol.MemberIDRequired:
		c.resetMembership(true)
		if ok {
			c.memberID = strings.Clone(body.Member)
		}
	default:
		c.handleJoinError(callJoin, r.Code)
	}
}

// handleJoinError handles an error from JoinGroup or SyncGroup.
func (c *Consumer) handleJoinError(kind callKind, code protocol.Code) {
	switch r := reactionTo(kind, code); {
	case r == givesUp:
		c.fail(Fact{Code: code})
	case r.isRetry():
		c.rejoin, c.joinAt = true, c.retryAt(&c.joinFail)
	case code != protocol.RebalanceInProgress:
		c.handleLostMembership(code)
	case kind == callSync:
		c.addFact(Fact{Kind: FactRejoining, Code: code, Epoch: c.generation})
	}
}

// sendSyncGroup sends a SyncGroup request. The group leader includes the assignments of all members.
func (c *Consumer) sendSyncGroup(joined *protocol.JoinGroupReply) {
	cmd := &protocol.SyncGroup{Group: c.cfg.GroupID, Member: c.memberID, Instance: c.cfg.GroupInstanceID,
		Generation: c.generation, ProtocolType: "consumer", Protocol: c.protocol}
	if joined.Leader == c.memberID {
		cmd.Assignments = c.computeAssignments(joined)
	}
	c.send(call{kind: callSync, to: -c.coordinator}, cmd)
}

// handleSyncReply handles the reply to SyncGroup. It stores the assignment for the next poll.
func (c *Consumer) handleSyncReply(r *protocol.Reply) {
	body, ok := r.Body.(*protocol.SyncGroupReply)
	code := r.Code
	if code == protocol.None && !ok {
		code = protocol.UnknownServerError
	}
	if c.rejoin = code != protocol.None; c.rejoin {
		c.handleJoinError(callSync, code)
		return
	}
	c.state, c.assignment, c.assigned = stable, body.Assignment, true
	c.sessionFrom = c.now
}

// completeJoin applies the received assignment (Java's onJoinComplete). A cooperative member revokes the
// partitions that it lost, and then rejoins so that other members can get them (KIP-429).
func (c *Consumer) completeJoin() {
	bytes := c.assignment
	c.assignment, c.assigned = nil, false
	a, err := assignor.ParseAssignment(bytes)
	if err != nil {
		c.fail(Fact{Code: protocol.InconsistentGroupProtocol})
		return
	}
	if !c.needsPrepare { // Otherwise this call continues after onPartitionsRevoked.
		c.needsPrepare, c.everJoined = true, true
		c.joinedAs = c.membership.metadata(&c.cfg)
		c.addFact(Fact{Kind: FactJoined, Epoch: c.generation})
	}
	for _, t := range a.Partitions {
		if !slices.Contains(c.subscribed, t.Topic) { // The subscription changed after the join.
			c.rejoin = true
			return
		}
	}
	if !c.eager {
		before := len(c.parts)
		kept := map[*part]bool{}
		for _, t := range a.Partitions {
			for _, index := range t.Partitions {
				kept[c.ownedPart(t.Topic, protocol.Partition(index))] = true
			}
		}
		if !c.revokePartitions(FactRevoked, func(p *part) bool { return !kept[p] }) {
			c.assignment, c.assigned, c.rejoin = bytes, true, true
			return
		}
		c.rejoin = c.rejoin || len(c.parts) < before
	}
	c.lastGiven, c.lastGeneration = a.Partitions, c.generation
	c.autoAt = c.now.Plus(protocol.Time(c.cfg.AutoCommitIntervalMs))
	for _, t := range a.Partitions {
		for _, index := range t.Partitions {
			c.addPartition(t.Topic, protocol.Partition(index))
		}
	}
	c.rejoinIfTopicsChanged()
}

// applyManualAssignment replaces the group join for a consumer that uses assign(). It adds each requested
// partition as soon as the metadata contains it.
func (c *Consumer) applyManualAssignment() {
	if c.known && c.state != alone {
		c.state, c.autoAt = alone, c.now.Plus(protocol.Time(c.cfg.AutoCommitIntervalMs))
	}
	for _, a := range c.cfg.Assigned {
		if t, ok := c.topicNamed(a.Topic); ok && int32(a.Partition) < t.count {
			c.addPartition(a.Topic, a.Partition)
		}
	}
}

// addPartition adds a partition to the assignment, unless the consumer already owns it.
func (c *Consumer) addPartition(topic string, index protocol.Partition) {
	i, ok := c.find(topic, index)
	if ok {
		return
	}
	p := &part{topic: strings.Clone(topic), index: index, position: -1, processed: -1, began: -1, committed: -1, hw: -1, epoch: -1, lead: unknownLeader, seen: unknownLeader}
	if c.cfg.App.Seeks {
		p.state = fromReset
	}
	c.updatePartMetadata(p)
	c.parts = lists.InsertAt(c.parts, i, p)
	if ms := c.cfg.App.OnAssignedMs; ms > 0 {
		c.beginCallback(FactAssigned, p, ms)
	} else {
		c.reportAssigned(p)
	}
}

func (c *Consumer) find(topic string, index protocol.Partition) (int, bool) {
	return lists.Search(len(c.parts), func(i int) int {
		p := c.parts[i]
		if d := strings.Compare(p.topic, topic); d != 0 {
			return d
		}
		return int(p.index) - int(index)
	})
}

// ownedPart returns an assigned partition, or nil if the consumer does not own it.
func (c *Consumer) ownedPart(topic string, index protocol.Partition) *part {
	if i, ok := c.find(topic, index); ok {
		return c.parts[i]
	}
	return nil
}
