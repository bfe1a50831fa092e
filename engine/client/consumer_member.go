package client

import (
	"partita/engine/kafka/protocol"

	"partita/engine/kafka/assignor"
)

// membership is the state of the consumer's group membership.
type membership struct {
	state      memberState
	memberID   string
	generation int32 // -1 if the consumer is not part of a generation
	protocol   string
	eager      bool // whether a rebalance revokes all partitions first (KIP-429)
	everJoined bool

	rejoin       bool // whether the next poll must rejoin the group
	needsPrepare bool // whether partitions must be revoked before the rejoin
	prepareTill  protocol.Time
	preparing    *commit        // the auto commit before partitions are revoked
	joinReply    protocol.Reply // the JoinGroup reply, stored until poll handles it
	joinAnswered bool
	joinAt       protocol.Time // earliest time of the next JoinGroup
	joinFail     int
	assignment   []byte // the assignment from SyncGroup, stored until poll applies it
	assigned     bool   // whether an assignment is waiting for poll

	leads   bool
	divided []topic // the topic metadata that the group leader used for its last assignment

	lastGiven      []assignor.TopicPartitions // the last assignment, for the sticky assignors' user data
	lastGeneration int32

	joinedAs    GroupMetadata // group metadata at the time of the last applied assignment
	coordinator int32         // broker id of the group coordinator; -1 if unknown
	findAt      protocol.Time
	findFail    int

	beatAt      protocol.Time // time of the next heartbeat
	beatFail    int
	sessionFrom protocol.Time // when the coordinator last confirmed the session
}

// memberState is Java's AbstractCoordinator.MemberState.
type memberState uint8

const (
	unjoined   memberState = iota
	alone                  // not in a group: the partitions were chosen with assign()
	joining                // JoinGroup is in flight, or poll has not handled its reply yet
	completing             // SyncGroup is in flight
	stable
)

// inGroup reports whether JoinGroup has succeeded, so the heartbeat thread is active.
func (m *membership) inGroup() bool { return m.state >= completing }

// mayCommit reports whether the member's state allows an offset commit.
func (m *membership) mayCommit() bool { return m.state == stable || m.state == alone }

// runHeartbeatThread models Java's heartbeat thread for a classic group. It sends heartbeats, and leaves the group
// if the application has not polled for max.poll.interval.ms.
func (c *Consumer) runHeartbeatThread() {
	if c.inPoll() {
		c.lastPoll = c.now
	}
	switch {
	case !c.inGroup():
	case c.now >= c.pollDeadline():
		c.addFact(Fact{Kind: FactPollTimeout, Epoch: c.generation})
		c.leave("consumer poll timeout has expired.")
		c.resetMembership(true)
	case c.now >= c.beatAt && !c.hasPendingCall(callHeartbeat) && c.ensureCoordinator():
		c.beatAt = c.now.Plus(protocol.Time(c.cfg.HeartbeatIntervalMs))
		c.send(call{kind: callHeartbeat, to: -c.coordinator, deadline: requestDeadline(c.now, min(c.cfg.RequestTimeoutMs, c.cfg.SessionTimeoutMs))},
			&protocol.Heartbeat{Group: c.cfg.GroupID, Member: c.memberID, Instance: c.cfg.GroupInstanceID, Generation: c.generation})
	}
}

// heartbeatThreadDeadline returns the time of the heartbeat thread's next action.
func (c *Consumer) heartbeatThreadDeadline() protocol.Time {
	at := never
	if !c.inGroup() {
		return at
	}
	if !c.hasPendingCall(callHeartbeat) && c.coordinator >= 0 {
		at = max(c.beatAt, c.usableAt(-c.coordinator))
	}
	if !c.inPoll() {
		at = min(at, c.pollDeadline())
	}
	return at
}

func (c *Consumer) pollDeadline() protocol.Time {
	return c.lastPoll.Plus(protocol.Time(c.cfg.MaxPollIntervalMs))
}

// ensureCoordinator reports whether the coordinator is known and its connection is usable. If the coordinator is
// unknown, it sends FindCoordinator.
func (c *Consumer) ensureCoordinator() bool {
	at := c.findAt
	if c.coordinator >= 0 {
		at = c.usableAt(-c.coordinator)
	}
	switch {
	case at > c.now:
		c.wake(at)
	case c.coordinator >= 0:
		return true
	case !c.hasPendingCall(callFind):
		c.send(call{kind: callFind}, &protocol.FindCoordinator{Key: c.cfg.GroupID})
	}
	return false
}

// handleFindCoordinatorReply stores the coordinator from the reply, or handles the error.
func (c *Consumer) handleFindCoordinatorReply(r *protocol.Reply) {
	body, ok := r.Body.(*protocol.FindCoordinatorReply)
	switch {
	case r.Code == protocol.None && ok:
		c.coordinator, c.findFail = body.Broker, 0
	case reactionTo(callFind, r.Code).isRetry():
		c.findAt = c.retryAt(&c.findFail)
	default:
		c.findAt = c.retryAt(&c.findFail) // A consumer that closes asks again, to commit and to leave.
		c.fail(Fact{Code: r.Code})
	}
}

// markCoordinatorUnknown forgets the coordinator and closes its connection, like the Java method of the same name.
func (c *Consumer) markCoordinatorUnknown() {
	if to := c.coordinator; to >= 0 {
		c.coordinator = -1
		c.conn(-to).closes++
		c.handleDisconnect(-to)
	}
}

// startHeartbeats resets the heartbeat timers after a successful JoinGroup.
func (c *Consumer) startHeartbeats() {
	c.abandonCalls(callHeartbeat)
	c.sessionFrom, c.lastPoll, c.beatFail = c.now, c.now, 0
	c.beatAt = c.now.Plus(protocol.Time(c.cfg.HeartbeatIntervalMs))
}

// handleHeartbeatReply handles the reply to a heartbeat in a classic group.
func (c *Consumer) handleHeartbeatReply(k *call, code protocol.Code) {
	if k.generation != c.generation || !c.inGroup() {
		return
	}
	switch r := reactionTo(callHeartbeat, code); {
	case code == protocol.None:
		c.sessionFrom, c.beatFail = c.now, 0
	case code == protocol.RebalanceInProgress:
		c.sessionFrom, c.beatFail = c.now, 0
		if c.state == stable && !c.rejoin {
			c.rejoin = true
			c.addFact(Fact{Kind: FactRejoining, Code: code, Epoch: c.generation})
		}
	case r == givesUp:
		c.fail(Fact{Code: code})
	case r == rejoins:
		c.handleLostMembership(code)
	default:
		c.beatAt = c.retryAt(&c.beatFail)
	}
}

// handleLostMembership handles an error for an unknown member or generation. The next poll reports the partitions
// as lost and rejoins. After ILLEGAL_GENERATION, the member keeps its id.
func (c *Consumer) handleLostMembership(code protocol.Code) {
	c.addFact(Fact{Kind: FactRejoining, Code: code, Epoch: c.generation})
	c.resetMembership(code != protocol.IllegalGeneration)
}

// resetMembership is Java's resetStateAndRejoin. The next poll reports all partitions as lost and rejoins, even if
// the consumer has already prepared a join. If memberToo is true, the member id is cleared as well.
func (c *Consumer) resetMembership(memberToo bool) {
	c.state, c.generation, c.protocol = unjoined, -1, ""
	c.rejoin, c.needsPrepare, c.joinAnswered, c.assigned = true, true, false, false
	c.assignment = nil
	if memberToo {
		c.memberID = ""
	}
	c.abandonCalls(callJoin)
	c.abandonCalls(callSync)
	c.abandonCalls(callHeartbeat)
	c.abandonCalls(callBeat)
}

// leave sends a request to leave the group, and reports whether it did. In a classic group, static members do not
// send LeaveGroup (KIP-345).
func (c *Consumer) leave(reason string) bool {
	if c.isModern() {
		return c.leaveModern()
	}
	if c.cfg.GroupInstanceID != "" || c.memberID == "" || c.state == unjoined || c.coordinator < 0 {
		return false
	}
	c.send(call{kind: callLeave, to: -c.coordinator}, &protocol.LeaveGroup{Group: c.cfg.GroupID,
		Members: []protocol.LeavingMember{{Member: c.memberID, Reason: reason}}})
	return true
}

// fail stops the consumer with the fatal error f, which Java's poll would throw. The application then closes the
// consumer and exits. A fenced consumer closes without leaving the group.
func (c *Consumer) fail(f Fact) {
	if c.ended != 0 {
		return
	}
	f.Kind = FactFatal
	c.fatal = f.Code
	c.addFact(f)
	if f.Code != protocol.FencedInstanceID {
		c.startClosing(Failed)
		return
	}
	c.resetMembership(true)
	c.startClosing(Fenced)
}
