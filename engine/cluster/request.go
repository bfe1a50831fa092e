package cluster

import (
	"math"

	"partita/engine/kafka/protocol"
)

// This file routes a request from the broker that receives it to its handler method.

// receive handles a command, unless its connection is muted, the session lacks the permission, or memory is short.
func (e *Engine) receive(req protocol.Request, cmd protocol.Command) {
	if (e.access.authorizing || e.access.metering) && e.deferMuted(req, cmd) || e.answerIfRefused(req, &cmd) {
		return
	}
	if e.access.metering {
		e.handleMetered(req, cmd)
		return
	}
	e.handle(req, cmd)
}

// handleMetered counts a command against the session's quotas, and handles it. The reply is not delayed. It
// carries the throttle time, during which the connection is muted (KIP-219).
func (e *Engine) handleMetered(req protocol.Request, cmd protocol.Command) {
	ms, key := e.meterRequest(req, cmd)
	req.ThrottleMs = int32(min(ms, math.MaxInt32))
	before := len(e.k.Ready.Replies)
	e.handle(req, cmd)
	for i := before; i < len(e.k.Ready.Replies); i++ {
		if r := &e.k.Ready.Replies[i]; r.To == req.From && r.Token == req.Token {
			r.ThrottleMs = max(r.ThrottleMs, req.ThrottleMs)
		}
	}
	e.mute(req, ms, key)
}

// answerIfRefused replies with an error if the session lacks the permission for a command, or if memory is short.
// It reports whether it replied.
func (e *Engine) answerIfRefused(req protocol.Request, cmd *protocol.Command) bool {
	return e.access.authorizing && e.replyIfUnauthorized(req, cmd) || e.k.Memory.Max > 0 && e.refuseIfFull(req, *cmd)
}

// handle passes a command to its handler. A command for a group coordinator fails at any other broker. Most
// replies of a coordinator wait until its writes are replicated.
func (e *Engine) handle(req protocol.Request, cmd protocol.Command) {
	if e.isSingleBroker() && e.CanHaveGroups() {
		protocol.Dispatch(cmd, (*handler)(e), e.groups, req)
		return
	}
	about := protocol.About(cmd)
	if !about.Coordinated {
		protocol.Dispatch(cmd, (*handler)(e), e.groups, req)
		return
	}
	_, req.Unserved = e.coordinatorFor(req.Broker, about.Group, false)
	n := len(e.k.Ready.Replies)
	protocol.Dispatch(cmd, (*handler)(e), e.groups, req)
	if e.CanHaveGroups() && e.groups.WaitsForWrites(cmd, about.Group) {
		e.delayReplyUntilReplicated(e.partitionOf(e.groups.PartitionFor(about.Group)), req, cmd, n)
	}
}

// handleQueued handles, in order, the queued commands of a broker that are now due.
func (e *Engine) handleQueued(b *broker) {
	for b.isRunning() && len(b.queued) > 0 && b.queued[0].at <= e.k.Now {
		h := b.queued[0]
		b.queued[0].cmd = nil
		b.queued = b.queued[1:]
		e.receive(h.Request, h.cmd)
	}
	if len(b.queued) == 0 {
		b.queued = nil
	}
}

// refuseDown replies with NetworkException, as if the connection to the broker had broken.
func (e *Engine) refuseDown(req protocol.Request, cmd protocol.Command) {
	if _, bye := cmd.(*protocol.Disconnect); !bye {
		e.k.Reply(req, protocol.NetworkException, nil)
	}
}

// dropQueued fails all queued commands of a broker when its process ends.
func (e *Engine) dropQueued(b *broker) {
	for i := range b.queued {
		e.refuseDown(b.queued[i].Request, b.queued[i].cmd)
	}
	b.queued = nil
}

func (h *handler) Disconnect(c *protocol.Disconnect, req protocol.Request) {
	e := (*Engine)(h)
	notices := func(broker int32) bool {
		return broker == req.Broker || req.Broker == 0 && !e.isPaused(broker)
	}
	if req.Broker == 0 {
		e.queueAtPausedBrokers(req.From, c)
	}
	for i := 0; i < len(e.fetches.delayed); {
		if e.fetches.delayed[i].From == req.From && notices(e.fetches.delayed[i].Broker) {
			e.removeDelayedFetch(i)
		} else {
			i++
		}
	}
	e.groups.DropSession(req.From, notices)
	e.forgetCaller(req.From)
}

// queueAtPausedBrokers queues a command at each paused broker. The broker handles the command when it resumes.
func (e *Engine) queueAtPausedBrokers(from protocol.Session, c protocol.Command) {
	for i := range e.cluster.brokers {
		if b := &e.cluster.brokers[i]; e.isPaused(b.id) {
			b.queued = append(b.queued, queuedCommand{e.k.Now, protocol.Request{From: from, Broker: b.id}, c})
		}
	}
}

// refusalOf returns the error code for a rejected command. A Produce with acks=0 has no response that could carry
// the code, so the broker closes the connection instead (KafkaApis.handleProduceRequest).
func refusalOf(cmd protocol.Command, code protocol.Code) protocol.Code {
	if c, ok := cmd.(*protocol.Produce); ok && c.Acks == 0 {
		return protocol.NetworkException
	}
	return code
}

// handler is the brokers' part of a protocol.Handler. Each method executes the command of the same name and replies, at
// once or later. It is a separate type with no other methods, so that the WebAssembly binary has type metadata
// only for these methods.
type handler Engine
