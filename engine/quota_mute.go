package engine

import (
	"math"
	"slices"

	"partita/engine/lists"
	"partita/engine/protocol"
)

// A broker mutes the connection of a client that is over a quota: it replies at once, and reads
// no further request for the throttle time (KIP-219). The client's connections to other brokers go on.

// muteSlot is a broker's index in caller.muted. Requests that name no broker have slot 0.
func muteSlot(broker int32) int32 {
	if slot := broker - protocol.FirstBroker + 1; slot > 0 && slot <= MaxBrokers {
		return slot
	}
	return 0
}

// mute mutes the connection of a request for ms, which can be 0. It returns the throttle time for the reply.
func (e *Engine) mute(req protocol.Request, ms int64, key string) (throttleMs int32) {
	if ms <= 0 {
		return 0
	}
	muted := &e.callerOf(req.From).muted[muteSlot(req.Broker)]
	if until := e.now.Plus(protocol.Time(ms)); until > *muted {
		*muted = until
		e.timers.set(timer{at: until, kind: timerUnmute, owner: uint32(req.From)})
		e.emit(protocol.Event{Kind: protocol.KindThrottled, Session: req.From, Aux: ms, Bytes: []byte(key)})
	}
	return int32(min(ms, math.MaxInt32))
}

// deferMuted keeps a command for later if its connection is muted, and reports whether it did.
// Commands for a group coordinator use a connection of their own, as in Kafka's consumer.
func (e *Engine) deferMuted(req protocol.Request, cmd protocol.Command) bool {
	p := e.callerOf(req.From)
	if p.muted[muteSlot(req.Broker)] <= e.now && !lists.Any(len(p.held), func(i int) bool { return p.held[i].Broker == req.Broker }) {
		return false
	}
	switch cmd.(type) {
	case *protocol.Disconnect, *protocol.Authenticate, *protocol.FindCoordinator:
		return false
	}
	if about := protocol.About(cmd); about.Coordinated && about.Right.Resource == protocol.OnGroup {
		return false
	}
	if e.waits(cmd) {
		e.refuseDown(req, cmd)
		return true
	}
	if produce, ok := cmd.(*protocol.Produce); ok {
		copied := *produce
		copied.Batch = append([]byte(nil), produce.Batch...)
		cmd = &copied
	}
	p.held = append(slices.Clip(p.held), mutedCommand{req, cmd})
	return true
}

// unmute handles the commands that a session sent while it was muted, in order. A command whose
// connection is still muted, or muted again, stays.
func (e *Engine) unmute(s protocol.Session) {
	at, ok := e.findCaller(s)
	if !ok {
		return // the session has ended
	}
	p := e.access.callers[at]
	waiting := p.held
	p.held = nil
	for _, h := range waiting {
		b := e.brokerAt(h.Broker)
		switch {
		case p.muted[muteSlot(h.Broker)] > e.now:
			p.held = append(p.held, h)
		case e.paused(h.Broker):
			b.queued = append(b.queued, queuedCommand{e.now, h.Request, h.cmd})
		case b != nil && !b.up():
			e.refuseDown(h.Request, h.cmd)
		default:
			e.receive(h.Request, h.cmd)
		}
	}
}
