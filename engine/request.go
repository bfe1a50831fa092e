package engine

import (
	"math"

	"partita/engine/protocol"
)

// The way of a request, from the broker that gets it to the method that handles it.

// receive handles a command, if the session may give it, its time has come and there is memory for it.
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

// handleMetered counts a command for the session's quotas, and handles it. The reply goes out
// without delay and says for how long the connection is muted (KIP-219).
func (e *Engine) handleMetered(req protocol.Request, cmd protocol.Command) {
	ms, key := e.meterRequest(req, cmd)
	req.ThrottleMs = int32(min(ms, math.MaxInt32))
	before := len(e.ready.Replies)
	e.handle(req, cmd)
	for i := before; i < len(e.ready.Replies); i++ {
		if r := &e.ready.Replies[i]; r.To == req.From && r.Token == req.Token {
			r.ThrottleMs = max(r.ThrottleMs, req.ThrottleMs)
		}
	}
	e.mute(req, ms, key)
}

// answerIfRefused answers a command that its session may not give, or that there is no memory for.
func (e *Engine) answerIfRefused(req protocol.Request, cmd *protocol.Command) bool {
	return e.access.authorizing && e.refused(req, cmd) || e.memory.most > 0 && e.refusedFull(req, *cmd)
}

// handle applies a command. Those for a coordinator are refused by any other broker, and
// most replies wait until what it has stored is replicated.
func (e *Engine) handle(req protocol.Request, cmd protocol.Command) {
	if e.alone() {
		protocol.Dispatch(cmd, (*handler)(e), req)
		return
	}
	about := protocol.About(cmd)
	if !about.Coordinated {
		protocol.Dispatch(cmd, (*handler)(e), req)
		return
	}
	_, req.Unserved = e.coordinatorFor(req.Broker, about.Group, false)
	p := e.offsetsPartition(about.Group)
	n := len(e.ready.Replies)
	protocol.Dispatch(cmd, (*handler)(e), req)
	if e.waitsForWrites(cmd, about.Group) {
		e.holdReply(p, req, cmd, n)
	}
}

// handleQueued lets a broker handle what it kept, in order, as far as its time has come.
func (e *Engine) handleQueued(b *broker) {
	for b.runs() && len(b.queued) > 0 && b.queued[0].at <= e.now {
		h := b.queued[0]
		b.queued[0].cmd = nil
		b.queued = b.queued[1:]
		e.receive(h.Request, h.cmd)
	}
	if len(b.queued) == 0 {
		b.queued = nil
	}
}

// refuseDown answers for a broker that is not there: the connection breaks.
func (e *Engine) refuseDown(req protocol.Request, cmd protocol.Command) {
	if _, bye := cmd.(*protocol.Disconnect); !bye {
		e.reply(req, protocol.NetworkException, nil)
	}
}

// dropQueued answers what a broker kept when its process ends.
func (e *Engine) dropQueued(b *broker) {
	for i := range b.queued {
		e.refuseDown(b.queued[i].Request, b.queued[i].cmd)
	}
	b.queued = nil
}

func (h *handler) Disconnect(c *protocol.Disconnect, req protocol.Request) {
	e := (*Engine)(h)
	notices := func(broker int32) bool {
		return broker == req.Broker || req.Broker == 0 && !e.paused(broker)
	}
	if req.Broker == 0 {
		e.tellPaused(req.From, c)
	}
	for i := 0; i < len(e.fetches.delayed); {
		if e.fetches.delayed[i].From == req.From && notices(e.fetches.delayed[i].Broker) {
			e.takeDelayedFetch(i)
		} else {
			i++
		}
	}
	e.endShares(req.From, notices)
	e.dropGroupCalls(req.From)
	e.forgetCaller(req.From)
}

// tellPaused keeps a command for the brokers that are paused: they notice when they run.
func (e *Engine) tellPaused(from protocol.Session, c protocol.Command) {
	for i := range e.cluster.brokers {
		if b := &e.cluster.brokers[i]; e.paused(b.id) {
			b.queued = append(b.queued, queuedCommand{e.now, protocol.Request{From: from, Broker: b.id}, c})
		}
	}
}
