package engine

import (
	"slices"

	"partita/engine/lists"
	"partita/engine/protocol"
)

// Writing the state of share groups takes replication, as everything: the reply to an
// acknowledgement waits until what it stored in ShareStateTopic is replicated. Kafka takes
// back in memory what could not be written; here it stays, the client is told
// CoordinatorNotAvailable, and the state is written once there is a leader again.

// shareWriteMs is how long a write may take (share.coordinator.write.timeout.ms).
const shareWriteMs = 5_000

// shareWrite is a record in a log of ShareStateTopic that a reply waits for.
type shareWrite struct {
	log  protocol.Partition
	end  protocol.Offset // where the record ends
	part int             // which of the request's partitions it is about
}

// delayedShareReply is a reply that is held back.
type delayedShareReply struct {
	id     uint32
	at     int32 // the broker that holds it back
	reply  protocol.Reply
	writes []shareWrite
}

// writable: the partition's leader reaches the share coordinator, who can write.
func (e *Engine) writable(p, log *partition) bool {
	return e.leads(log) && e.reaches(p.actingLeader(), log.actingLeader())
}

// replyShare answers when everything is replicated that was written for it.
func (e *Engine) replyShare(req protocol.Request, body protocol.Body, writes []shareWrite) {
	w := delayedShareReply{at: req.Broker, reply: protocol.Reply{To: req.From, Token: req.Token, Offset: -1, At: -1, ThrottleMs: req.ThrottleMs, Body: body}, writes: e.unwritten(writes)}
	if len(w.writes) == 0 {
		e.reply(req, protocol.None, body)
		return
	}
	e.shares.serial++
	w.id = e.shares.serial
	e.shares.replies = append(e.shares.replies, w)
	e.timers.set(timer{at: e.now.Plus(shareWriteMs), kind: timerShareWrite, owner: w.id})
}

// delayedShareReplyAt is the place of a reply that is held back, -1 when it was sent.
func (e *Engine) delayedShareReplyAt(id uint32) int {
	return lists.Index(len(e.shares.replies), func(i int) bool { return e.shares.replies[i].id == id })
}

// unwritten leaves out what is replicated.
func (e *Engine) unwritten(writes []shareWrite) (left []shareWrite) {
	for _, w := range writes {
		if e.topicAt(e.shares.topic).partitions[w.log].highWatermark() < w.end {
			left = append(left, w)
		}
	}
	return left
}

// sharesWritten looks again at the replies that are held back: all writes to one log
// fail, or for -1 those of the reply numbered id, or what is replicated now is.
func (e *Engine) sharesWritten(failed protocol.Partition, id uint32) {
	list := e.shares.replies
	e.shares.replies = nil
	for i := range list {
		w := &list[i]
		w.writes = e.unwritten(w.writes)
		n := 0
		for _, one := range w.writes {
			if one.log == failed || w.id == id {
				w.reply.Body = failShare(w.reply.Body, one.part)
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

// failShareWrites fails the acknowledgements that wait for a log whose leader is gone. The next leader may
// write other records at their offsets, so its high watermark says nothing about them.
func (e *Engine) failShareWrites(log protocol.Partition) {
	e.sharesWritten(log, 0)
	for i := range e.shares.delayed {
		f := &e.shares.delayed[i]
		waiting := e.unwritten(f.writes)
		f.writes, f.answers = nil, slices.Clone(f.answers) // a snapshot shares both lists
		for _, w := range waiting {
			if w.log == log {
				f.answers[w.part].AckCode = protocol.CoordinatorNotAvailable
			} else {
				f.writes = append(f.writes, w)
			}
		}
	}
}

// failShare says of one partition that its state could not be stored. A snapshot may have
// the body too.
func failShare(body protocol.Body, part int) protocol.Body {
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
