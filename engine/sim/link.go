package sim

import (
	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/ledger"
)

// machine is the interface that the producer and the consumer of package client both implement.
type machine interface {
	Size() int64
	Tick(now protocol.Time)
	Deadline() (protocol.Time, bool)
	Requests() []client.Request
	Sent()
	ConnectionOf(r *client.Request, broker int32) client.Connection
	Reply(now protocol.Time, r *protocol.Reply)
	Facts() []client.Fact
	ClearFacts()
	SetClock(ahead protocol.Time)
}

// link connects one client process to the cluster, with one session. A restarted client gets a new link, and
// responses in flight on the old link are lost.
type link struct {
	world    *World
	session  protocol.Session
	machine  machine
	consumer *Consumer // either consumer or producer is set
	producer *Producer
	network  *network
	wakes    []protocol.Time // scheduled wake-up times, latest first
	open     bool            // false after the client's process has ended
	frozen   bool
	waiting  []*packet // responses that arrived while the client was frozen

	serving        []requestID // requests that the brokers have read and not answered; see connection.go
	unread         []*packet   // requests that wait behind these, in the order of arrival
	isDisconnected bool        // the brokers have noticed the end of the process
}

func (w *World) newLink(m machine, c *network) *link {
	c.setLatency(w.latency)
	m.SetClock(w.date.Plus(c.skew))
	l := &link{world: w, session: protocol.SimulatedSessions + protocol.Session(len(w.links)), machine: m, network: c, open: true}
	w.links = append(w.links, l)
	return l
}

// authenticate sends the principal and client id of a link to the brokers.
func (l *link) authenticate() {
	w, name := l.world, l.world.ClientName(l.session)
	w.engine.Apply(w.now, l.session, 0, &protocol.Authenticate{Principal: l.network.principal(), Host: ClientHost, ClientID: name})
	w.handleReady()
}

// close ends a client's process. The cluster notices the closed connection after the network latency. Requests
// in flight still arrive.
func (l *link) close() {
	l.open = false
	for _, p := range l.waiting {
		p.free()
	}
	l.waiting = nil
	// The disconnect always reaches the brokers, even if the network is cut or drops packets.
	p := l.newPacket()
	p.route = int32(l.network.route(l.pickBroker(nil)))
	p.cmd, p.broker = &protocol.Disconnect{}, 0 // 0 means all brokers; a reused packet still has its old broker
	y := &l.network.routes[p.route]
	y.last[Out] = max(y.last[Out], l.world.now.Plus(l.network.latency))
	p.arrives = y.last[Out]
	l.world.eventQueue.add(due{at: p.arrives, kind: dueRequest, link: l, packet: p})
	l.world.links[l.session-protocol.SimulatedSessions] = nil
	l.world.closing = append(l.world.closing, l)
	if l.producer != nil && l.producer.byHand {
		l.world.consoles--
	}
}

// routeBits is the number of low bits in a request's token that identify its route (an index into network.routes). The
// response uses these bits to take the same route.
const routeBits = 4

// send sends a request to a broker. Broker 0 means any broker that is up.
func (l *link) send(r *client.Request) {
	p, broker := l.newPacket(), r.Broker
	p.broker = broker
	if broker == 0 {
		broker = l.pickBroker(r)
	}
	p.route = int32(l.network.route(broker))
	p.requestID = requestID{l.machine.ConnectionOf(r, broker), r.Round, r.Token<<routeBits | protocol.Token(p.route)}
	p.storeCommand(r.Command)
	if c, ok := r.Command.(*protocol.Produce); ok {
		p.out = l.world.Ledger.NoteProduce(l.sender(), c)
	}
	p.dispatch(Out)
}

// pickBroker chooses the broker for a request that any broker can answer. It rotates through the brokers that are
// up and reachable. Like Java's leastLoadedNode, it prefers an idle connection, unless r is nil.
func (l *link) pickBroker(r *client.Request) int32 {
	w, c := l.world, l.network
	w.brokers = w.engine.Brokers(w.brokers[:0])
	n := len(w.brokers)
	for i := range 2 * n { // the second pass also accepts a busy connection
		b := &w.brokers[(int(c.turn)+i)%n]
		if i < n && r != nil && l.isBusyWith(l.machine.ConnectionOf(r, b.ID)) {
			continue
		}
		if y := &c.routes[c.route(b.ID)]; b.State != cluster.BrokerDown && !y.cut[Out] && !y.cut[In] || n == 1 {
			c.turn = uint8((int(c.turn) + i + 1) % n)
			return b.ID
		}
	}
	return protocol.FirstBroker
}

// sendReply sends a response to a simulated client. The client may keep the response's body.
func (l *link) sendReply(r *protocol.Reply) {
	if l.consumer != nil {
		l.world.Ledger.NoteFetchReply(l.consumer.record, r)
	}
	p := l.newPacket()
	p.reply = *r
	p.route = int32(r.Token & (1<<routeBits - 1))
	p.reply.Token = r.Token >> routeBits
	p.dispatch(In)
}

// drain handles a client's new facts, sends its new requests, and schedules its next wake-up. Call it after every call of
// the client's state machine.
func (l *link) drain() {
	if !l.open {
		return
	}
	l.handleFacts()
	requests := l.machine.Requests()
	for i := range requests {
		l.send(&requests[i])
	}
	l.machine.Sent()
	// Between two lines, the producer of "send" stands for no process. So it must not refresh its metadata.
	if at, ok := l.machine.Deadline(); ok && (l.producer == nil || !l.producer.byHand || !l.producer.machine.Idle()) {
		l.scheduleWake(max(at, l.world.now))
	}
	switch {
	case l.consumer != nil:
		l.consumer.endIfStopped()
	case l.producer.retired && l.producer.machine.Idle():
		l.close()
	}
}

// scheduleWake makes sure that a client wakes up no later than the given time. If an earlier wake-up is scheduled,
// it adds nothing, because the client schedules again when it wakes. So a busy client has two or three scheduled
// wake-ups, not one for the timeout of every request.
func (l *link) scheduleWake(at protocol.Time) {
	if n := len(l.wakes); n > 0 && l.wakes[n-1] <= at {
		return
	}
	l.wakes = append(l.wakes, at)
	l.world.eventQueue.add(due{at: at, kind: dueWake, link: l})
}

// wake calls Tick on a link's state machine if its deadline has passed.
func (l *link) wake() {
	if !l.open {
		return
	}
	l.wakes = l.wakes[:len(l.wakes)-1]
	if l.frozen {
		return
	}
	if next, ok := l.machine.Deadline(); ok && next <= l.world.now {
		l.machine.Tick(l.world.now)
	}
	l.drain()
}

func (l *link) thaw() {
	l.frozen = false
	l.world.stirred = true
	waiting := l.waiting
	l.waiting = nil
	l.machine.Tick(l.world.now)
	l.drain()
	for _, p := range waiting {
		p.deliver()
	}
}

// linkOf returns the link of a session, or nil if the session is closed or external.
func (w *World) linkOf(s protocol.Session) *link {
	if i := int(s) - int(protocol.SimulatedSessions); i >= 0 && i < len(w.links) {
		return w.links[i]
	}
	return nil
}

// SenderOf returns the sender of a simulated client, or nil if the session is closed or external. If the cluster is
// handling a request of that session, applying identifies the request's batch.
func (w *World) SenderOf(s protocol.Session) (sender *ledger.Sender, applying *ledger.Outgoing) {
	if p := w.applying; p != nil && p.link.session == s {
		applying = &p.out
	}
	if l := w.linkOf(s); l != nil {
		sender = l.sender()
	}
	return sender, applying
}

func (l *link) sender() *ledger.Sender {
	if l.producer != nil {
		return &l.producer.sender
	}
	return &l.consumer.record.Sender
}

// handleFacts processes and clears the facts that a simulated client has reported.
func (l *link) handleFacts() {
	facts := l.machine.Facts()
	if len(facts) == 0 {
		return
	}
	l.world.stirred, l.world.changed = true, true
	if l.world.History.Step != nil {
		l.world.History.DescribeStep(nil, l.world.ClientName(l.session), facts)
	}
	if l.consumer != nil {
		l.consumer.handleFacts(facts)
	} else {
		for i := range facts {
			l.producer.handleFact(&facts[i])
		}
	}
	l.machine.ClearFacts()
}

// deploy simulates a deployment: it restarts the consumer's process if that process is still running.
func (l *link) deploy() {
	switch c := l.consumer; {
	case !l.open || c.state != Running:
	case c.cfg.App.DeployCloses:
		c.again = true
		c.leave()
	default:
		c.Restart()
	}
}
