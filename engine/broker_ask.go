package engine

import "partita/engine/protocol"

// Ask is ApplyTo for somebody for whom time stands still until there is an answer, as for
// the tools of a console. A broker that is slow answers at once; one that is paused does not
// answer, and what it was asked is forgotten: RequestTimedOut.
func (e *Engine) Ask(at protocol.Time, to int32, from protocol.Session, tok protocol.Token, cmd protocol.Command) {
	e.Tick(at)
	req := protocol.Request{Token: tok, From: from, Broker: to}
	switch b := e.brokerAt(to); {
	case b == nil || !b.up():
		e.refuseDown(req, cmd)
	case b.state == BrokerSuspended:
		e.reply(req, protocol.RequestTimedOut, nil)
	default:
		e.receive(req, cmd)
	}
}
