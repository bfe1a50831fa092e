package cluster

import (
	"slices"

	"partita/engine/base/lists"
	"partita/engine/kafka/protocol"
)

// The reply to an acknowledgement waits until its write to ShareStateTopic is replicated. If the write fails, the
// client gets CoordinatorNotAvailable. Kafka then rolls back the state in memory. Here the state is kept, and is
// written again when the log has a leader.

// shareWriteMs is the timeout for a write of share state (share.coordinator.write.timeout.ms).
const shareWriteMs = 5_000

// shareWrite is a write to ShareStateTopic that must be replicated before a reply is sent.
type shareWrite struct {
	log  protocol.Partition
	end  protocol.Offset // offset after the written record
	part int             // index of the affected partition in the reply
}

// delayedShareReply is a reply that waits for writes to ShareStateTopic.
type delayedShareReply struct {
	id     uint32
	at     int32 // the broker that sends the reply
	reply  protocol.Reply
	writes []shareWrite
}

// canWriteShareState reports whether the share coordinator of the given log is running, and whether the leader of
// partition p can reach that coordinator.
func (e *Engine) canWriteShareState(p, log *partition) bool {
	return e.isLedByMain(log) && e.canReach(p.actingLeader(), log.actingLeader())
}

// replyShare sends a reply as soon as all of the given writes are replicated.
func (e *Engine) replyShare(req protocol.Request, body protocol.Body, writes []shareWrite) {
	w := delayedShareReply{at: req.Broker, reply: protocol.Reply{To: req.From, Token: req.Token, Offset: -1, At: -1, ThrottleMs: req.ThrottleMs, Body: body}, writes: e.unreplicatedWrites(writes)}
	if len(w.writes) == 0 {
		e.reply(req, protocol.None, body)
		return
	}
	e.shares.serial++
	w.id = e.shares.serial
	e.shares.replies = append(e.shares.replies, w)
	e.timers.set(timer{at: e.now.Plus(shareWriteMs), kind: timerShareWrite, owner: w.id})
}

// delayedShareReplyAt returns the index of the delayed reply with that id, or -1 if it was already sent.
func (e *Engine) delayedShareReplyAt(id uint32) int {
	return lists.Index(len(e.shares.replies), func(i int) bool { return e.shares.replies[i].id == id })
}

// unreplicatedWrites returns the writes that are not replicated yet.
func (e *Engine) unreplicatedWrites(writes []shareWrite) (left []shareWrite) {
	for _, w := range writes {
		if e.topicAt(e.shares.topic).partitions[w.log].highWatermark() < w.end {
			left = append(left, w)
		}
	}
	return left
}

// completeShareReplies sends the delayed replies whose writes have all been replicated or have failed. The
// parameters select pending writes that fail now: all writes to one partition of ShareStateTopic (-1 for none),
// and all writes of one reply (0 for none).
func (e *Engine) completeShareReplies(failed protocol.Partition, id uint32) {
	list := e.shares.replies
	e.shares.replies = nil
	for i := range list {
		w := &list[i]
		w.writes = e.unreplicatedWrites(w.writes)
		n := 0
		for _, one := range w.writes {
			if one.log == failed || w.id == id {
				w.reply.Body = withFailedAck(w.reply.Body, one.part)
			} else {
				w.writes[n] = one
				n++
			}
		}
		if w.writes = w.writes[:n]; n > 0 {
			e.shares.replies = append(e.shares.replies, *w)
		} else {
			e.say(w.at, w.reply)
		}
	}
}

// failShareWrites runs when a log of ShareStateTopic loses its leader. It fails the acknowledgements that wait for
// that log. The next leader may write other records at the same offsets, so its high watermark does not prove that
// these writes survived.
func (e *Engine) failShareWrites(log protocol.Partition) {
	e.completeShareReplies(log, 0)
	for i := range e.shares.delayed {
		f := &e.shares.delayed[i]
		waiting := e.unreplicatedWrites(f.writes)
		f.writes, f.answers = nil, slices.Clone(f.answers) // do not modify the slices in place, because a snapshot shares them
		for _, w := range waiting {
			if w.log == log {
				f.answers[w.part].AckCode = protocol.CoordinatorNotAvailable
			} else {
				f.writes = append(f.writes, w)
			}
		}
	}
}

// withFailedAck returns a copy of a reply body. In the copy, the acknowledgement for one partition has the error
// CoordinatorNotAvailable. The original stays unchanged, because an engine snapshot may share it.
func withFailedAck(body protocol.Body, part int) protocol.Body {
	switch b := body.(type) {
	case *protocol.ShareAcknowledgeReply:
		c := *b
		c.Codes = append([]protocol.Code(nil), b.Codes...)
		c.Codes[part] = protocol.CoordinatorNotAvailable
		return &c
	case *protocol.ShareFetchReply:
		c := *b
		c.Parts = append([]protocol.SharedPart(nil), b.Parts...)
		c.Parts[part].AckCode = protocol.CoordinatorNotAvailable
		return &c
	}
	return body
}
