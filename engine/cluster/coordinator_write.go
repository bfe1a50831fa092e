package cluster

import (
	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// A coordinator's write becomes visible to clients when it is replicated. The coordinator appends the records,
// stores the action that must follow, and continues without blocking. If the high watermark does not reach the
// records in time, the request fails (Kafka: CoordinatorRuntime). The records stay in the log, because they can
// still be replicated later.

// coordinatorTimeoutMs is how long a group coordinator waits for the replication of a write
// (offsets.commit.timeout.ms).
const coordinatorTimeoutMs = 5_000

// delayedWrite is a coordinator's write that is not replicated yet, with the action to run after replication.
type delayedWrite struct {
	end        protocol.Offset // the offset after the last record of the write
	until      protocol.Time
	then       writeAction
	reply      protocol.Reply // the reply to the waiting request
	group      protocol.GroupID
	generation int32
	was        *replacedMember
}

// writeAction is the action that a coordinator runs when a write is replicated or fails.
type writeAction uint8

const (
	thenReply         writeAction = iota // send the reply
	thenAssign                           // send the assignments to the members of a classic group
	thenCheckCreated                     // if storing a new group failed, fail the JoinGroup that created it
	thenReplaceMember                    // answer the JoinGroup of a restarted static member
)

// finishWhenReplicated runs the action of w when p is replicated up to w.end, which can be at once. The write
// fails after ms milliseconds. All writes to one log must use the same timeout.
func (e *Engine) finishWhenReplicated(p *partition, w delayedWrite, ms protocol.Time) {
	if p.highWatermark() >= w.end {
		e.finishWrite(p, &w, protocol.None)
		return
	}
	w.until = e.now.Plus(ms)
	p.rep.writes = append(p.rep.writes, w)
	e.watchWrites(p)
}

// watchWrites sets a timer for the oldest delayed write of a log, unless such a timer is already set.
func (e *Engine) watchWrites(p *partition) {
	if rep := p.rep; !rep.timing && len(rep.writes) > 0 {
		rep.timing = true
		rep.timers++
		e.timers.set(timer{at: rep.writes[0].until, kind: timerWrites, owner: uint32(p.topic.id), key: uint32(p.index), epoch: rep.timers})
	}
}

func (e *Engine) writesTimedOut(t timer) {
	p := e.topicAt(protocol.TopicID(t.owner)).partitions[t.key]
	p.rep.timing = false
	for len(p.rep.writes) > 0 && p.rep.writes[0].until <= e.now {
		e.finishWrite(p, p.nextWrite(), protocol.RequestTimedOut)
	}
	e.watchWrites(p)
}

func (p *partition) nextWrite() *delayedWrite {
	w := p.rep.writes[0]
	if p.rep.writes = p.rep.writes[1:]; len(p.rep.writes) == 0 {
		p.rep.writes = nil
	}
	return &w
}

// writesReplicated finishes the delayed writes that are now below the high watermark of a coordinator's log.
func (e *Engine) writesReplicated(p *partition) {
	for len(p.rep.writes) > 0 && p.rep.writes[0].end <= p.highWatermark() {
		e.finishWrite(p, p.nextWrite(), protocol.None)
	}
	e.publishReplicatedOffsets(p)
}

// dropWrites discards the delayed writes of a coordinator that has lost its partition, and answers the waiting
// requests with code.
func (e *Engine) dropWrites(p *partition, code protocol.Code) {
	if p.rep == nil {
		return
	}
	list := p.rep.writes
	p.rep.writes, p.rep.unseen, p.rep.timing = nil, nil, false
	for i := range list {
		if list[i].then == thenReply {
			e.finishWrite(p, &list[i], code)
		}
	}
}

func (e *Engine) finishWrite(p *partition, w *delayedWrite, code protocol.Code) {
	code = storeError(code)
	g := e.groupAt(w.group)
	switch {
	case w.then == thenReply:
		if code != protocol.None {
			failReply(&w.reply, code)
		}
		e.say(p.actingLeader(), w.reply)
	case g == nil || g.kind != protocol.GroupClassic:
	case w.then == thenAssign:
		e.finishAssignments(g, w, code)
	case w.then == thenCheckCreated && code != protocol.None:
		e.refuseCreated(g, w, code)
	case w.then == thenReplaceMember:
		e.finishReplaceStatic(g, w, code)
	}
}

// failReply turns a reply into an error reply with the given code.
func failReply(r *protocol.Reply, code protocol.Code) {
	r.Code = code
	switch b := r.Body.(type) { // replace the body instead of modifying it: a snapshot may share it
	case *protocol.OffsetCommitReply:
		r.Body = &protocol.OffsetCommitReply{Codes: withErrorCode(b.Codes, code)}
	case *protocol.DeleteGroupsReply:
		r.Code, r.Body = protocol.None, &protocol.DeleteGroupsReply{Codes: withErrorCode(b.Codes, code)}
	case *protocol.ConsumerGroupHeartbeatReply:
		r.Body = &protocol.ConsumerGroupHeartbeatReply{Member: b.Member}
	case *protocol.StreamsGroupHeartbeatReply:
		r.Body = nil
	case *protocol.OffsetFetchReply:
		r.Body = &protocol.OffsetFetchReply{}
	}
}

// withErrorCode returns a copy of codes in which every None is replaced by code.
func withErrorCode(codes []protocol.Code, code protocol.Code) []protocol.Code {
	codes = append(codes[:0:0], codes...)
	for i := range codes {
		if codes[i] == protocol.None {
			codes[i] = code
		}
	}
	return codes
}

// delayReplyUntilReplicated delays the reply to req until all of the coordinator's writes are replicated. Even the
// reply to a read can depend on these writes. Error replies are not delayed. The reply must already be in
// e.ready.Replies, at index n or later.
func (e *Engine) delayReplyUntilReplicated(p *partition, req protocol.Request, cmd protocol.Command, n int) {
	if p.highWatermark() >= p.End || !e.isServed(p) {
		return
	}
	for i := n; i < len(e.ready.Replies); i++ {
		r := &e.ready.Replies[i]
		if _, beat := cmd.(*protocol.Heartbeat); r.To != req.From || r.Token != req.Token || r.Code != protocol.None && !(beat && r.Code == protocol.RebalanceInProgress) {
			continue
		}
		w := delayedWrite{end: p.End, reply: *r}
		e.ready.Replies = lists.RemoveAt(e.ready.Replies, i)
		e.finishWhenReplicated(p, w, coordinatorTimeoutMs)
		return
	}
}

// waitsForWrites reports whether the reply to cmd must wait for replication. This is true for the requests that
// Kafka's GroupCoordinatorService schedules as write operations. JoinGroup and SyncGroup of a classic group wait
// for the other members instead, and read operations use only replicated state.
func (e *Engine) waitsForWrites(cmd protocol.Command, group string) bool {
	switch c := cmd.(type) {
	case *protocol.JoinGroup, *protocol.SyncGroup:
		g := e.groupNamed(group)
		return g != nil && g.kind != protocol.GroupClassic
	case *protocol.OffsetFetch:
		return c.RequireStable
	case *protocol.DescribeGroups, *protocol.ConsumerGroupDescribe, *protocol.ShareGroupDescribe, *protocol.StreamsGroupDescribe,
		*protocol.DescribeShareOffsets:
		return false
	}
	return true
}
