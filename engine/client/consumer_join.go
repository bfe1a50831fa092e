package client

import (
	"slices"
	"strings"

	"partita/engine/assign"
	"partita/engine/lists"
	"partita/engine/protocol"
)

// joinLapse is how much longer than the rebalance timeout a JoinGroup may take
// (Java's JOIN_GROUP_TIMEOUT_LAPSE), in milliseconds.
const joinLapse = 5_000

// coordinate is the group's part of poll: it takes over an assignment that has come,
// and joins again when that is needed. It goes on until there is something to wait
// for.
func (c *Consumer) coordinate() {
	for c.ended == 0 {
		if c.joinAnswered {
			if !c.readyToLead() {
				return
			}
			c.joined()
			continue
		}
		if c.assigned {
			c.complete()
			continue
		}
		known := c.coordinated() // the first time it is looked for while metadata is fetched
		switch {
		case !c.rejoin, !c.known, !known, c.waiting(callJoin), c.waiting(callSync):
			return
		case c.joinAt > c.now:
			c.wake(c.joinAt)
			return
		case c.needsPrepare && !c.prepare():
			return
		}
		c.join()
	}
}

// prepare gives up partitions before JoinGroup (Java's onJoinPrepare): all of them if
// eager, else only those of topics not subscribed to any more. With auto commit it
// commits first, and waits for that. It returns false while it waits.
func (c *Consumer) prepare() bool {
	if !c.commitFirst() {
		return false
	}
	c.needsPrepare, c.prepareTill, c.preparing = false, 0, nil
	c.leads, c.groupWide = false, nil
	switch {
	case c.generation < 0 || c.memberID == "":
		c.revokePartitions(FactLost, func(*part) bool { return true })
	case c.eager:
		c.revokePartitions(FactRevoked, func(*part) bool { return true })
	default:
		c.revokePartitions(FactRevoked, func(p *part) bool { return !slices.Contains(c.subscribed, p.topic) })
	}
	return true
}

// commitFirst is the auto commit before partitions change hands. It returns false while
// it waits for that, for at most max.poll.interval.ms.
func (c *Consumer) commitFirst() bool {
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

// revokePartitions takes away the partitions for which gone holds.
func (c *Consumer) revokePartitions(kind FactKind, gone func(*part) bool) {
	epoch := c.generation
	if epoch < 0 {
		epoch = c.lastGeneration
	}
	c.parts = lists.RemoveFunc(c.parts, func(p *part) bool {
		if p.revoked = gone(p); p.revoked {
			p.forgetFetched()
			p.unfinished = nil
			c.fact(Fact{Kind: kind, Topic: p.topic, ID: p.id, Partition: p.index, Offset: p.position, Epoch: epoch})
		}
		return p.revoked
	})
	c.queue = lists.RemoveFunc(c.queue, func(p *part) bool { return p.revoked })
	c.tasks = lists.RemoveFunc(c.tasks, func(h handed) bool { return h.part.revoked })
	c.forget(callOffsets) // it may ask for them: the answer would be out of date
}

// join sends JoinGroup.
func (c *Consumer) join() {
	c.state, c.joinedWith = joining, c.subscribed
	cmd := &protocol.JoinGroup{
		Group: c.cfg.GroupID, Member: c.memberID, Instance: c.cfg.GroupInstanceID,
		ClientID: c.cfg.ClientID, Host: c.cfg.Host, ProtocolType: "consumer",
		SessionTimeoutMs: int32(c.cfg.SessionTimeoutMs), RebalanceTimeoutMs: int32(c.cfg.MaxPollIntervalMs),
	}
	for _, name := range c.cfg.Assignors {
		a, _ := assign.Named(name)
		s := assign.Subscription{Topics: c.subscribed, Owned: c.owned(), Generation: c.generation, Rack: c.cfg.ClientRack,
			UserData: a.UserData(c.lastGiven, c.lastGeneration)}
		cmd.Protocols = append(cmd.Protocols, protocol.JoinProtocol{Name: name, Metadata: s.Append(nil, assign.ProtocolVersion)})
	}
	patience := max(c.cfg.RequestTimeoutMs, c.cfg.MaxPollIntervalMs+joinLapse)
	c.send(call{kind: callJoin, to: -c.coordinator, deadline: c.now.Plus(protocol.Time(patience))}, cmd)
}

// owned lists the partitions that the consumer holds.
func (c *Consumer) owned() (list []assign.TopicPartitions) {
	for _, p := range c.parts {
		if n := len(list); n == 0 || list[n-1].Topic != p.topic {
			list = append(list, assign.TopicPartitions{Topic: p.topic})
		}
		last := &list[len(list)-1]
		last.Partitions = append(last.Partitions, int32(p.index))
	}
	return list
}

// joined looks at JoinGroup's answer, which only poll does: between polls nobody
// reads it, because there are no heartbeats to be sent.
func (c *Consumer) joined() {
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
		c.startBeating()
		c.sync(body)
	case protocol.MemberIDRequired:
		c.reset(true)
		if ok {
			c.memberID = strings.Clone(body.Member)
		}
	default:
		c.joinFailed(callJoin, r.Code)
	}
}

// joinFailed takes an error of JoinGroup or SyncGroup.
func (c *Consumer) joinFailed(kind callKind, code protocol.Code) {
	switch r := reactionTo(kind, code); {
	case r == givesUp:
		c.fail(Fact{Code: code})
	case r.again():
		c.rejoin, c.joinAt = true, c.retryAt(&c.joinFail)
	case code != protocol.RebalanceInProgress:
		c.thrownOut(code)
	case kind == callSync:
		c.fact(Fact{Kind: FactRejoining, Code: code, Epoch: c.generation})
	}
}

// sync sends SyncGroup: the group leader's with everybody's assignment.
func (c *Consumer) sync(joined *protocol.JoinGroupReply) {
	cmd := &protocol.SyncGroup{Group: c.cfg.GroupID, Member: c.memberID, Instance: c.cfg.GroupInstanceID,
		Generation: c.generation, ProtocolType: "consumer", Protocol: c.protocol}
	if joined.Leader == c.memberID {
		cmd.Assignments = c.lead(joined)
	}
	c.send(call{kind: callSync, to: -c.coordinator}, cmd)
}

// synced takes SyncGroup's answer. The assignment waits for poll.
func (c *Consumer) synced(r *protocol.Reply) {
	body, ok := r.Body.(*protocol.SyncGroupReply)
	code := r.Code
	if code == protocol.None && !ok {
		code = protocol.UnknownServerError
	}
	if c.rejoin = code != protocol.None; c.rejoin {
		c.joinFailed(callSync, code)
		return
	}
	c.state, c.assignment, c.assigned = stable, body.Assignment, true
	c.sessionFrom = c.now
}

// complete takes over the assignment (Java's onJoinComplete). A cooperative member
// that has to give up partitions does so now, and joins once more so that others get
// them (KIP-429).
func (c *Consumer) complete() {
	bytes := c.assignment
	c.assignment, c.assigned = nil, false
	a, err := assign.ParseAssignment(bytes)
	if err != nil {
		c.fail(Fact{Code: protocol.InconsistentGroupProtocol})
		return
	}
	c.needsPrepare, c.everJoined = true, true
	c.joinedAs = c.membership.metadata(&c.cfg)
	c.fact(Fact{Kind: FactJoined, Epoch: c.generation})
	for _, t := range a.Partitions {
		if !slices.Contains(c.subscribed, t.Topic) { // the subscription has changed since
			c.rejoin = true
			return
		}
	}
	if !c.eager {
		before := len(c.parts)
		kept := map[*part]bool{}
		for _, t := range a.Partitions {
			for _, index := range t.Partitions {
				kept[c.held(t.Topic, protocol.Partition(index))] = true
			}
		}
		c.revokePartitions(FactRevoked, func(p *part) bool { return !kept[p] })
		c.rejoin = c.rejoin || len(c.parts) < before
	}
	c.lastGiven, c.lastGeneration = a.Partitions, c.generation
	c.autoAt = c.now.Plus(protocol.Time(c.cfg.AutoCommitIntervalMs))
	for _, t := range a.Partitions {
		for _, index := range t.Partitions {
			c.addPartition(t.Topic, protocol.Partition(index))
		}
	}
	c.watch()
}

// takeAssigned is what poll does instead of joining a group: it takes the partitions that
// were assigned by hand, each as soon as there is one.
func (c *Consumer) takeAssigned() {
	if c.known && c.state != alone {
		c.state, c.autoAt = alone, c.now.Plus(protocol.Time(c.cfg.AutoCommitIntervalMs))
	}
	for _, a := range c.cfg.Assigned {
		if t, ok := c.topicNamed(a.Topic); ok && int32(a.Partition) < t.count {
			c.addPartition(a.Topic, a.Partition)
		}
	}
}

// addPartition adds a partition, unless the consumer holds it already.
func (c *Consumer) addPartition(topic string, index protocol.Partition) {
	i, ok := c.find(topic, index)
	if ok {
		return
	}
	p := &part{topic: strings.Clone(topic), index: index, position: -1, processed: -1, began: -1, committed: -1, hw: -1, epoch: -1, lead: unknownLeader, seen: unknownLeader}
	c.place(p)
	c.parts = lists.InsertAt(c.parts, i, p)
	c.fact(Fact{Kind: FactAssigned, Topic: p.topic, ID: p.id, Partition: index, Offset: -1, Epoch: c.generation})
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

// held returns a partition that the consumer holds, or nil.
func (c *Consumer) held(topic string, index protocol.Partition) *part {
	if i, ok := c.find(topic, index); ok {
		return c.parts[i]
	}
	return nil
}
