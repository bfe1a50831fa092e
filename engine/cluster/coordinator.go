package cluster

import (
	"partita/engine/base/lists"
	"partita/engine/group"
	"partita/engine/kafka/protocol"
	"partita/engine/kernel"
)

// coordinatorFor returns the coordinator of a group or transactional id. The error code is None if the given
// broker can serve as that coordinator now.
func (e *Engine) coordinatorFor(broker int32, key string, transactional bool) (int32, protocol.Code) {
	var p *partition
	switch {
	case transactional && !e.refuseInternalTopic(transactionsKind):
		p = e.txnPartition(key)
	case !transactional && !e.refuseInternalTopic(offsetsKind):
		p = e.partitionOf(e.groups.PartitionFor(key))
	default:
		return -1, protocol.CoordinatorNotAvailable
	}
	if p.rep == nil {
		if broker != 0 && broker != p.home {
			return p.home, protocol.NotCoordinator
		}
		return p.home, protocol.None
	}
	reg := p.rep.reg()
	if b := e.brokerAt(broker); b != nil {
		if reg = p.rep.regKnownTo(b); reg == nil {
			return -1, protocol.CoordinatorNotAvailable
		}
	}
	r, code := e.leaderReplica(broker, p)
	switch code {
	case protocol.None:
		if r != p.rep.main {
			code = protocol.NotCoordinator // this broker is a stale leader: another broker has taken over
		}
	case protocol.NotLeaderOrFollower, protocol.UnknownTopicOrPartition:
		code = protocol.NotCoordinator
	case protocol.LeaderNotAvailable:
		code = protocol.CoordinatorNotAvailable
	}
	return reg.leader, code
}

func (h *handler) FindCoordinator(c *protocol.FindCoordinator, req protocol.Request) {
	e := (*Engine)(h)
	id, _ := e.coordinatorFor(req.Broker, c.Key, c.Transactional)
	b := e.brokerAt(id)
	if at := e.brokerAt(req.Broker); b == nil || at != nil && at.alive&b.bit() == 0 {
		e.k.Reply(req, protocol.CoordinatorNotAvailable, nil)
		return
	}
	e.k.Reply(req, protocol.None, &protocol.FindCoordinatorReply{Broker: id})
}

// isTxnCoordinator reports whether a broker coordinates a transactional id. It returns true for every broker until
// the transaction topic exists, and always for broker 0.
func (e *Engine) isTxnCoordinator(broker int32, name string) bool {
	if e.txns.topic == 0 || broker == 0 {
		return true
	}
	p := e.txnPartition(name)
	return p.actingLeader() == broker && (p.rep == nil || p.rep.main.lead != nil)
}

// txnPartition returns the partition of TransactionsTopic that stores a transactional id.
func (e *Engine) txnPartition(name string) *partition {
	parts := e.transactionsTopic().partitions
	return parts[protocol.CoordinatorPartition(name, int32(len(parts)))]
}

// A coordinator's write becomes visible to clients when it is replicated. The coordinator appends the records,
// stores the action that must follow, and continues without blocking. If the high watermark does not reach the
// records in time, the request fails (Kafka: CoordinatorRuntime). The records stay in the log, because they can
// still be replicated later.

// delayedWrite is a coordinator's write that is not replicated yet.
type delayedWrite struct {
	end   protocol.Offset // the offset after the last record of the write
	until protocol.Time
	then  *group.Write   // the action that follows the write; nil to send the reply
	reply protocol.Reply // the reply to the waiting request
}

// finishWhenReplicated runs the action of w when p is replicated up to w.end, which can be at once. The write
// fails after ms milliseconds. All writes to one log must use the same timeout.
func (e *Engine) finishWhenReplicated(p *partition, w delayedWrite, ms protocol.Time) {
	if p.highWatermark() >= w.end {
		e.finishWrite(p, &w, protocol.None)
		return
	}
	w.until = e.k.Now.Plus(ms)
	p.rep.writes = append(p.rep.writes, w)
	e.watchWrites(p)
}

// watchWrites sets a timer for the oldest delayed write of a log, unless such a timer is already set.
func (e *Engine) watchWrites(p *partition) {
	if rep := p.rep; !rep.timing && len(rep.writes) > 0 {
		rep.timing = true
		rep.timers++
		e.k.Timers.Set(kernel.Timer{At: rep.writes[0].until, Kind: timerWrites, Owner: uint32(p.topic.id), Key: uint32(p.index), Epoch: rep.timers})
	}
}

func (e *Engine) writesTimedOut(t kernel.Timer) {
	p := e.topicAt(protocol.TopicID(t.Owner)).partitions[t.Key]
	p.rep.timing = false
	for len(p.rep.writes) > 0 && p.rep.writes[0].until <= e.k.Now {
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
}

// dropWrites discards the delayed writes of a coordinator that has lost its partition, and answers the waiting
// requests with code.
func (e *Engine) dropWrites(p *partition, code protocol.Code) {
	if p.rep == nil {
		return
	}
	list := p.rep.writes
	p.rep.writes, p.rep.timing = nil, false
	for i := range list {
		if list[i].then == nil {
			e.finishWrite(p, &list[i], code)
		}
	}
}

func (e *Engine) finishWrite(p *partition, w *delayedWrite, code protocol.Code) {
	if w.then != nil {
		e.groups.FinishWrite(w.then, code)
		return
	}
	if code != protocol.None {
		failReply(&w.reply, group.ClientError(code))
	}
	e.sendReply(p.actingLeader(), w.reply)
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
// the ready replies, at index n or later.
func (e *Engine) delayReplyUntilReplicated(p *partition, req protocol.Request, cmd protocol.Command, n int) {
	if p.highWatermark() >= p.End || !e.isServed(p) {
		return
	}
	for i := n; i < len(e.k.Ready.Replies); i++ {
		r := &e.k.Ready.Replies[i]
		if _, beat := cmd.(*protocol.Heartbeat); r.To != req.From || r.Token != req.Token || r.Code != protocol.None && !(beat && r.Code == protocol.RebalanceInProgress) {
			continue
		}
		w := delayedWrite{end: p.End, reply: *r}
		e.k.Ready.Replies = lists.RemoveAt(e.k.Ready.Replies, i)
		e.finishWhenReplicated(p, w, group.WriteTimeoutMs)
		return
	}
}
