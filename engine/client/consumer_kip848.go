package client

import (
	"math/rand/v2"

	"partita/engine/kafka/protocol"
)

// modern is the membership state for group.protocol=consumer (KIP-848). The coordinator computes the assignment,
// and all group communication uses heartbeats. The field generation then holds the member epoch.
type modern struct {
	target   []protocol.OwnedTopic // the assignment from the coordinator, until poll applies it
	targeted bool
	tell     bool // whether the next heartbeat resends the subscription and settings
	owns     bool // whether the next heartbeat lists the owned partitions
	hurry    bool // whether the next heartbeat is sent immediately
	lost     bool // whether the next poll must report the partitions as lost
	stale    bool // whether the member left after a poll timeout; poll then rejoins
}

func (c *Consumer) isModern() bool {
	return c.cfg.GroupProtocol == "consumer" && c.cfg.Assigned == nil || c.cfg.Share
}

// newMemberID returns a random member id in the format of Kafka's Uuid: 16 bytes in base64. The id lasts as long
// as the process (KIP-1082). It returns "" if the consumer has no process number and is not a share consumer. The
// coordinator then creates the id, as in the first version of the protocol.
func (c *Consumer) newMemberID() string {
	if c.cfg.Process == 0 && !c.cfg.Share {
		return ""
	}
	chance := rand.NewPCG(c.cfg.Process, uint64(placeFNV1a([]byte(c.cfg.ClientID), maxInt32)))
	const digits = "ABCDEFGHIJKLMNOPQRSTUVWXYZabcdefghijklmnopqrstuvwxyz0123456789-_"
	var id [22]byte
	for i := range id {
		id[i] = digits[randomBelow(chance, 64)]
	}
	return string(id[:])
}

// runModernHeartbeatThread models the background thread for KIP-848 and share groups. It sends heartbeats, and
// leaves the group if the application has not polled for max.poll.interval.ms.
func (c *Consumer) runModernHeartbeatThread() {
	if c.inPoll() {
		c.lastPoll, c.stale = c.now, false
	}
	at := c.beatAt
	if c.hurry {
		at = c.now
	}
	switch {
	case c.state == stable && c.now >= c.pollDeadline():
		c.addFact(Fact{Kind: FactPollTimeout, Epoch: c.generation})
		c.leave("")
		c.markOutOfGroup()
		c.stale = true
		return
	case c.hasPendingCall(callBeat) || c.stale || c.lost:
	case at > c.now:
		c.wake(at)
	case c.ensureCoordinator():
		c.sendGroupHeartbeat()
	}
	if c.state == stable && !c.inPoll() {
		c.wake(c.pollDeadline())
	}
}

func (c *Consumer) sendGroupHeartbeat() {
	cmd := &protocol.ConsumerGroupHeartbeat{Group: c.cfg.GroupID, Member: c.memberID, Instance: c.cfg.GroupInstanceID,
		Epoch: max(0, c.generation), RebalanceTimeoutMs: -1}
	if c.state != stable {
		if c.memberID == "" {
			c.memberID = c.newMemberID()
			cmd.Member = c.memberID
		}
		c.state, c.tell, c.owns = joining, true, true
	}
	if c.tell {
		cmd.Rack, cmd.ClientID, cmd.Host = c.cfg.ClientRack, c.cfg.ClientID, c.cfg.Host
		cmd.RebalanceTimeoutMs = int32(c.cfg.MaxPollIntervalMs)
		cmd.Subscribed, cmd.Topics, cmd.Matching, cmd.Regex = true, c.subscribed, true, c.cfg.Pattern
		cmd.Assignor = c.cfg.GroupRemoteAssignor
	}
	if cmd.Owns = c.owns; c.owns {
		cmd.Owned = c.ownedByID()
	}
	c.tell, c.owns, c.hurry = false, false, false
	c.beatAt = c.now.Plus(protocol.Time(c.cfg.HeartbeatIntervalMs)) // the configured interval applies until the reply sets one
	c.send(call{kind: callBeat, to: -c.coordinator}, c.heartbeatCommand(cmd))
}

// heartbeatCommand converts a heartbeat to a ShareGroupHeartbeat for a share consumer, and returns it unchanged
// otherwise.
func (c *Consumer) heartbeatCommand(cmd *protocol.ConsumerGroupHeartbeat) protocol.Command {
	if !c.cfg.Share {
		return cmd
	}
	return &protocol.ShareGroupHeartbeat{Group: cmd.Group, Member: cmd.Member, Epoch: cmd.Epoch, Rack: cmd.Rack,
		ClientID: c.cfg.ClientID, Host: cmd.Host, Topics: cmd.Topics}
}

func (c *Consumer) ownedByID() (list []protocol.OwnedTopic) {
	for _, p := range c.parts {
		if n := len(list); n == 0 || list[n-1].Topic != p.id {
			list = append(list, protocol.OwnedTopic{Topic: p.id})
		}
		last := &list[len(list)-1]
		last.Partitions = append(last.Partitions, p.index)
	}
	return list
}

// handleGroupHeartbeatReply handles the reply to a ConsumerGroupHeartbeat or ShareGroupHeartbeat.
func (c *Consumer) handleGroupHeartbeatReply(k *call, r *protocol.Reply) {
	body, ok := r.Body.(*protocol.ConsumerGroupHeartbeatReply)
	if k.generation != c.generation {
		return
	}
	switch code := r.Code; {
	case code == protocol.None && ok:
		c.beatFail, c.sessionFrom, c.memberID = 0, c.now, body.Member
		c.beatAt = k.sent.Plus(protocol.Time(max(1, body.HeartbeatIntervalMs)))
		if c.state != stable || body.Epoch != c.generation {
			c.state, c.generation, c.everJoined, c.protocol = stable, body.Epoch, true, c.cfg.GroupRemoteAssignor
			c.lastGeneration = body.Epoch
			c.joinedAs = c.membership.metadata(&c.cfg)
			c.addFact(Fact{Kind: FactJoined, Epoch: c.generation})
		}
		if body.Assigned {
			c.target, c.targeted = body.Assignment, true
		}
	case reactionTo(callBeat, code) == rejoins:
		c.addFact(Fact{Kind: FactRejoining, Code: code, Epoch: c.generation})
		c.markOutOfGroup()
		// Wait 1 ms. Otherwise repeated refusals would loop forever without advancing the simulated time.
		if k.sent == c.now {
			c.beatAt++
		}
	case code == protocol.None || reactionTo(callBeat, code).isRetry():
		c.tell, c.owns = true, c.generation > 0 // The last heartbeat may be lost: resend all fields.
		c.beatAt = c.retryAt(&c.beatFail)
	default:
		c.markOutOfGroup()
		c.fail(Fact{Code: code})
	}
}

// markOutOfGroup resets the membership after the member has left or was removed. Its partitions are lost.
func (c *Consumer) markOutOfGroup() {
	c.resetMembership(false)
	c.modern = modern{lost: len(c.parts) > 0}
	c.beatAt = c.now
}

// reconcile applies the target assignment inside poll. It revokes the partitions that are not in the target, adds
// the new partitions, and schedules an immediate heartbeat to confirm them. The member confirms only after the
// listener's callbacks have returned.
func (c *Consumer) reconcile() {
	if c.lost {
		if !c.revokePartitions(FactLost, func(*part) bool { return true }) {
			return
		}
		c.lost = false
		c.wake(c.now)
	}
	if !c.targeted {
		return
	}
	count, kept := 0, map[*part]bool{}
	for _, t := range c.target {
		name := c.nameOf(t.Topic)
		if name == "" {
			c.invalidateMetadata() // The cached metadata does not have this topic id yet.
			return
		}
		count += len(t.Partitions)
		for _, index := range t.Partitions {
			if p := c.ownedPart(name, index); p != nil && p.id == t.Topic {
				kept[p] = true
			}
		}
	}
	changes := count != len(c.parts) || len(kept) != len(c.parts)
	if changes && !c.cfg.Share && !c.commitBeforeRevoking() {
		return
	}
	if !c.revokePartitions(FactRevoked, func(p *part) bool { return !kept[p] }) {
		return
	}
	c.preparing, c.prepareTill = nil, 0
	for _, t := range c.target {
		name := c.nameOf(t.Topic)
		for _, index := range t.Partitions {
			c.addPartition(name, index)
		}
	}
	if c.inCallback() {
		return
	}
	if c.autoAt == 0 {
		c.autoAt = c.now.Plus(protocol.Time(c.cfg.AutoCommitIntervalMs))
	}
	c.target, c.targeted = nil, false
	c.owns, c.hurry = !c.cfg.Share, !c.cfg.Share
	c.wake(c.now)
}

func (c *Consumer) nameOf(id protocol.TopicID) string {
	for i := range c.topics {
		if c.topics[i].id == id {
			return c.topics[i].name
		}
	}
	return ""
}

// leaveModern sends the heartbeat that leaves the group, and reports whether it did. A static member sends epoch
// -2, which means that it leaves only temporarily. A member also leaves if its first heartbeat has no reply yet,
// because the coordinator may have added it (KAFKA-17116).
func (c *Consumer) leaveModern() bool {
	if c.memberID == "" || c.state == unjoined || c.coordinator < 0 {
		return false
	}
	epoch := int32(-1)
	if c.cfg.GroupInstanceID != "" && !c.cfg.Share {
		epoch = -2
	}
	c.send(call{kind: callLeave, to: -c.coordinator}, c.heartbeatCommand(&protocol.ConsumerGroupHeartbeat{Group: c.cfg.GroupID, Member: c.memberID,
		Instance: c.cfg.GroupInstanceID, Epoch: epoch, RebalanceTimeoutMs: -1}))
	return true
}
