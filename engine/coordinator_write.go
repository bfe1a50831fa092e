package engine

import (
	"partita/engine/lists"
	"partita/engine/protocol"
)

// What a coordinator writes becomes true for others when it is replicated. It appends,
// goes on at once, and keeps what is to be done then; when the high watermark does not get
// there in time, the request fails (CoordinatorRuntime). Nothing is taken back that is in
// the log: it may yet be replicated.

// coordinatorTimeoutMs is how long a group coordinator waits for that
// (offsets.commit.timeout.ms).
const coordinatorTimeoutMs = 5_000

// delayedWrite is a write that is not replicated yet, and what is to be done then.
type delayedWrite struct {
	end        protocol.Offset // of its records
	until      protocol.Time
	then       landing
	reply      protocol.Reply // of the request that waits
	group      protocol.GroupID
	generation int32
	was        *replacedMember
}

// landing is what follows a write.
type landing uint8

const (
	landReply    landing = iota // the request is answered
	landAssigned                // the members of a classic group get their assignments
	landCreated                 // nothing, unless it fails: a group is not there, and who joined hears of it
	landReplaced                // a static member that came back may go on
)

// finishWhenReplicated does what is to be done when the partition is replicated up to the write's end: now,
// or later, or it fails after some ms. All writes to one log wait equally long.
func (e *Engine) finishWhenReplicated(p *partition, w delayedWrite, ms protocol.Time) {
	if p.highWatermark() >= w.end {
		e.landed(p, &w, protocol.None)
		return
	}
	w.until = e.now.Plus(ms)
	p.rep.writes = append(p.rep.writes, w)
	e.watchWrites(p)
}

// watchWrites sets the one timer that counts for a log's writes.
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
		e.landed(p, p.nextWrite(), protocol.RequestTimedOut)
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

// writesReplicated follows the high watermark of a coordinator's log.
func (e *Engine) writesReplicated(p *partition) {
	for len(p.rep.writes) > 0 && p.rep.writes[0].end <= p.highWatermark() {
		e.landed(p, p.nextWrite(), protocol.None)
	}
	e.seeOffsets(p)
}

// dropWrites answers who waits for a coordinator that is no more.
func (e *Engine) dropWrites(p *partition, code protocol.Code) {
	if p.rep == nil {
		return
	}
	list := p.rep.writes
	p.rep.writes, p.rep.unseen, p.rep.timing = nil, nil, false
	for i := range list {
		if list[i].then == landReply {
			e.landed(p, &list[i], code)
		}
	}
}

func (e *Engine) landed(p *partition, w *delayedWrite, code protocol.Code) {
	code = storeError(code)
	g := e.groupAt(w.group)
	switch {
	case w.then == landReply:
		if code != protocol.None {
			failReply(&w.reply, code)
		}
		e.say(p.actingLeader(), w.reply)
	case g == nil || g.kind != protocol.GroupClassic:
	case w.then == landAssigned:
		e.assigned(g, w, code)
	case w.then == landCreated && code != protocol.None:
		e.refuseCreated(g, w, code)
	case w.then == landReplaced:
		e.replacedStatic(g, w, code)
	}
}

// failReply turns a reply into a refusal.
func failReply(r *protocol.Reply, code protocol.Code) {
	r.Code = code
	switch b := r.Body.(type) { // a snapshot may share the body
	case *protocol.OffsetCommitReply:
		r.Body = &protocol.OffsetCommitReply{Codes: refused(b.Codes, code)}
	case *protocol.DeleteGroupsReply:
		r.Code, r.Body = protocol.None, &protocol.DeleteGroupsReply{Codes: refused(b.Codes, code)}
	case *protocol.ConsumerGroupHeartbeatReply:
		r.Body = &protocol.ConsumerGroupHeartbeatReply{Member: b.Member}
	case *protocol.OffsetFetchReply:
		r.Body = &protocol.OffsetFetchReply{}
	}
}

// refused has code wherever nothing else was wrong.
func refused(codes []protocol.Code, code protocol.Code) []protocol.Code {
	codes = append(codes[:0:0], codes...)
	for i := range codes {
		if codes[i] == protocol.None {
			codes[i] = code
		}
	}
	return codes
}

// holdReply keeps back the reply to a request, which is among those from index n on, until
// everything that the coordinator has written is replicated: what the reply says may rest
// on it, even when the request itself has written nothing. Errors are told at once.
func (e *Engine) holdReply(p *partition, req protocol.Request, cmd protocol.Command, n int) {
	if p.highWatermark() >= p.End || !e.served(p) {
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

// waitsForWrites tells which requests GroupCoordinatorService schedules as write operations.
// Classic groups answer JoinGroup and SyncGroup when their members are there, and what only
// reads goes by what is replicated.
func (e *Engine) waitsForWrites(cmd protocol.Command, group string) bool {
	switch c := cmd.(type) {
	case *protocol.JoinGroup, *protocol.SyncGroup:
		g := e.groupNamed(group)
		return g != nil && g.kind != protocol.GroupClassic
	case *protocol.OffsetFetch:
		return c.RequireStable
	case *protocol.DescribeGroups, *protocol.ConsumerGroupDescribe, *protocol.ShareGroupDescribe, *protocol.DescribeShareOffsets:
		return false
	}
	return true
}
