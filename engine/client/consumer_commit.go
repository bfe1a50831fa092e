package client

import (
	"errors"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// apiTimeout (default.api.timeout.ms) limits the retries of commitSync, and closeTimeout limits the commit during
// close. Both are in milliseconds.
const (
	apiTimeout   = 60_000
	closeTimeout = 30_000
)

// commit is the state of one offset commit, across all its retries.
type commit struct {
	why      commitReason
	offsets  []protocol.CommitOffset
	deadline protocol.Time
	retryAt  protocol.Time
	failures int
	sent     bool          // whether a request is in flight
	done     bool          // whether the commit has ended; it succeeded if code is None
	code     protocol.Code // error of the last attempt
}

type commitReason uint8

const (
	commitAuto    commitReason = iota // auto commit inside poll: asynchronous and not retried
	commitPrepare                     // auto commit before partitions are revoked
	commitApp                         // commitSync required by the application's commit policy
	commitAsked                       // commitSync requested with Consumer.Commit
	commitClose                       // auto commit before the consumer closes
)

// Commit commits the offsets of the records that the application has processed, like commitSync with explicit
// offsets. The result is reported as FactCommitted or FactCommitFailed.
func (c *Consumer) Commit(now protocol.Time) error {
	return c.commitAsAsked(now, c.offsetsToCommit(commitAsked))
}

// CommitOffset is like Commit, but commits the given offset. As in Java, the consumer need not own the partition, and
// its position does not change.
func (c *Consumer) CommitOffset(now protocol.Time, topic string, partition protocol.Partition, offset protocol.Offset) error {
	return c.commitAsAsked(now, []protocol.CommitOffset{{Topic: topic, Partition: partition, Offset: offset, LeaderEpoch: -1}})
}

func (c *Consumer) commitAsAsked(now protocol.Time, offsets []protocol.CommitOffset) error {
	c.now = max(c.now, now)
	switch {
	case c.ended != 0:
		return errEnded
	case c.cfg.Share:
		return errors.New("A share consumer cannot commit offsets. It acknowledges records instead.")
	case c.startCommit(commitAsked, offsets) == nil:
		return errors.New("Nothing can be committed, because no assigned partition has a position.")
	}
	c.due = 0
	return nil
}

// autoCommit commits the positions every auto.commit.interval.ms. It runs inside poll, so the commit covers the
// records that earlier polls returned.
func (c *Consumer) autoCommit() {
	switch {
	case !c.commitsInPoll() || !c.mayCommit():
	case c.autoAt > c.now:
		c.wake(c.autoAt)
	default:
		c.autoAt = c.now.Plus(protocol.Time(max(1, c.cfg.AutoCommitIntervalMs)))
		c.wake(c.autoAt)
		c.commitPositions(commitAuto)
	}
}

// commitPositions starts a commit and returns it, or nil if no position needs a commit.
func (c *Consumer) commitPositions(why commitReason) *commit {
	return c.startCommit(why, c.offsetsToCommit(why))
}

// startCommit starts a commit and returns it, or nil if the list of offsets is empty.
func (c *Consumer) startCommit(why commitReason, offsets []protocol.CommitOffset) *commit {
	m := &commit{why: why, deadline: c.now.Plus(apiTimeout), offsets: offsets}
	switch {
	case len(m.offsets) == 0:
		return nil
	case why == commitPrepare:
		m.deadline = never // commitBeforeRevoking applies its own time limit
	case why == commitClose:
		m.deadline = c.now.Plus(closeTimeout)
	}
	c.commits = append(c.commits, m)
	c.sendCommit(m)
	return m
}

// offsetsToCommit returns the offset to commit for each partition, normally its position. In two cases it uses the
// offset after the last processed record: for Commit and Close, which can interrupt processing, and for a thread
// pool without auto commit.
func (c *Consumer) offsetsToCommit(why commitReason) (list []protocol.CommitOffset) {
	for _, p := range c.parts {
		o := p.position
		if why == commitAsked || why == commitClose || c.usesPool() && !c.cfg.EnableAutoCommit {
			o = p.processed
		}
		// A transaction with the output of a poll needs the offsets of that poll, even if the topic is hidden now.
		needed := why == commitApp && c.cfg.App.ExactlyOnce && p.position != p.began
		if p.state == positioned && (!p.gone || needed) {
			list = append(list, protocol.CommitOffset{Topic: p.topic, Partition: p.index, Offset: o, LeaderEpoch: p.epoch})
		}
	}
	return list
}

// sendCommit sends or retries a commit. Outside a stable generation, the commit fails without being sent. Java
// then throws CommitFailedException, or RebalanceInProgressException during a rebalance.
func (c *Consumer) sendCommit(m *commit) {
	switch {
	case m.done || m.sent:
	case c.state == unjoined:
		c.commitFailed(m, protocol.UnknownMemberID)
	case !c.mayCommit():
		c.commitFailed(m, protocol.RebalanceInProgress)
	case c.now >= m.deadline:
		c.commitFailed(m, m.code)
	case m.retryAt > c.now:
		c.wake(min(m.retryAt, m.deadline))
	case !c.ensureCoordinator():
		c.wake(m.deadline)
	default:
		m.sent = true
		c.send(call{kind: callCommit, to: -c.coordinator, commit: m}, &protocol.OffsetCommit{Group: c.cfg.GroupID, Member: c.memberID,
			Instance: c.cfg.GroupInstanceID, Generation: c.generation, Offsets: m.offsets})
	}
}

func (c *Consumer) commitFailed(m *commit, code protocol.Code) {
	m.done, m.code = true, code
	c.addFact(Fact{Kind: FactCommitFailed, Code: code, Epoch: c.generation})
	c.wake(c.now)
}

// handleCommitReply handles the reply to an OffsetCommit.
func (c *Consumer) handleCommitReply(k *call, r *protocol.Reply) {
	m := k.commit
	m.sent = false
	if m.done {
		return
	}
	current := k.generation == c.generation
	m.code = c.recordCommitted(k, r)
	switch code, r := m.code, reactionTo(callCommit, m.code); {
	case code == protocol.None:
		m.done = true
		c.wake(c.now)
	case code == protocol.FencedInstanceID && current,
		m.why == commitApp && (code == protocol.GroupAuthorizationFailed || code == protocol.TopicAuthorizationFailed ||
			c.state == alone && code == protocol.UnknownMemberID): // fatal only with assign(): a member can rejoin
		c.commitFailed(m, code)
		c.fail(Fact{Code: code}) // Java's commitSync throws these errors.
	case code == protocol.StaleMemberEpoch && (c.state != stable || m.why == commitAuto):
		c.commitFailed(m, code) // A retry can succeed only with a newer member epoch.
	case r.isRetry():
		c.scheduleCommitRetry(m)
		if r == findsCoordinator {
			c.markCoordinatorUnknown()
		}
	case r != rejoins || !current || c.isModern() || c.state == alone:
		c.commitFailed(m, code) // Heartbeat replies, not this reply, change the membership.
	case code == protocol.RebalanceInProgress:
		c.rejoin = true
		c.commitFailed(m, code)
	default:
		c.commitFailed(m, code)
		c.handleLostMembership(code)
	}
}

// scheduleCommitRetry schedules another attempt after a retriable commit error.
func (c *Consumer) scheduleCommitRetry(m *commit) {
	if m.code.RefreshMetadata() {
		c.invalidateMetadata()
	}
	m.retryAt = c.retryAt(&m.failures)
	switch m.why {
	case commitAuto:
		c.autoAt = m.retryAt
		c.commitFailed(m, m.code)
	case commitPrepare, commitClose:
		m.offsets = c.offsetsToCommit(m.why) // Recompute the offsets: a topic may have been deleted.
		m.done = len(m.offsets) == 0
	}
}

// recordCommitted stores and reports the offsets that were committed successfully. It returns the first error code
// in the reply.
func (c *Consumer) recordCommitted(k *call, r *protocol.Reply) protocol.Code {
	body, ok := r.Body.(*protocol.OffsetCommitReply)
	if r.Code != protocol.None {
		return r.Code
	}
	if !ok || len(body.Codes) != len(k.commit.offsets) {
		return protocol.UnknownServerError
	}
	first := protocol.None
	for i, code := range body.Codes {
		if code != protocol.None {
			if first == protocol.None {
				first = code
			}
			continue
		}
		o := &k.commit.offsets[i]
		f := Fact{Kind: FactCommitted, Topic: o.Topic, Partition: o.Partition, Offset: o.Offset, Epoch: k.generation}
		if at, found := c.find(o.Topic, o.Partition); found {
			c.parts[at].committed, f.ID = o.Offset, c.parts[at].id
		}
		c.addFact(f)
	}
	return first
}

// Close starts a graceful shutdown that leaves the group, like KafkaConsumer.close. With auto commit, it first
// commits the processed offsets. Polled records that are not yet processed are dropped. Keep calling Tick and
// Reply until Closed returns true.
func (c *Consumer) Close(now protocol.Time) {
	c.now = max(c.now, now)
	if c.ended == 0 {
		c.startClosing(Closed)
	}
}

// BypassJoin lets the next requests to the coordinator use a new connection if a JoinGroup waits on the old connection.
// A LeaveGroup then takes effect at once. Java's consumer cannot do that.
func (c *Consumer) BypassJoin() {
	if c.hasPendingCall(callJoin) {
		c.conn(-c.coordinator).closes++
	}
}

// CommitsAtClose reports whether Close commits the processed offsets, as it does with enable.auto.commit.
func (c *Consumer) CommitsAtClose() bool { return c.commitsInPoll() && !c.cfg.Share }

// IsClosing reports whether a shutdown has begun and has not finished.
func (c *Consumer) IsClosing() bool { return c.ended == Closing }

// Closed reports whether a graceful Close has finished.
func (c *Consumer) Closed() bool { return c.ended == Closed }

// Ended reports whether the consumer has stopped permanently, because it was closed or had a fatal error.
func (c *Consumer) Ended() bool { return c.ended != 0 && c.ended != Closing }

// startClosing begins the shutdown of the consumer. The parameter "as" is the consumer's state after the shutdown.
func (c *Consumer) startClosing(as ConsumerState) {
	c.ended, c.endWith = Closing, as
	c.clearPolledRecords()
	for _, m := range c.commits {
		m.done = true
	}
	c.preparing = nil
	if c.cfg.Share {
		c.sendAcknowledgements(true)
	} else if c.commitsInPoll() && c.mayCommit() {
		c.preparing = c.commitPositions(commitClose)
	}
	if c.out != nil && c.out.Abort(c.now) != nil {
		c.out.Close(c.now)
	}
	c.due = 0
}

// continueClosing advances the shutdown. It waits for the last commit, then revokes the partitions and leaves the
// group.
func (c *Consumer) continueClosing() {
	if c.ended != Closing || c.inCallback() || c.hasPendingCall(callLeave) || c.hasPendingCall(callSettle) || c.preparing != nil && !c.preparing.done ||
		c.out != nil && !c.out.Idle() && c.out.state != FatalError {
		return
	}
	kind := FactRevoked
	if c.generation < 0 && c.state != alone {
		kind = FactLost
	}
	if !c.revokePartitions(kind, func(*part) bool { return true }) {
		return
	}
	left := c.leave("the consumer is being closed")
	c.resetMembership(true)
	c.calls = lists.RemoveFunc(c.calls, func(k call) bool { return k.kind != callLeave })
	if !left {
		c.ended = c.endWith
	}
}
