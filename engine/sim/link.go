package sim

import (
	"partita/engine"
	"partita/engine/client"
	"partita/engine/protocol"
)

// machine is what a producer and a consumer have in common.
type machine interface {
	Size() int64
	Tick(now protocol.Time)
	Deadline() (protocol.Time, bool)
	Requests() []client.Request
	Sent()
	Reply(now protocol.Time, r *protocol.Reply)
	Facts() []client.Fact
	ClearFacts()
	SetClock(ahead protocol.Time)
}

// link joins one client process to the cluster: one session, and one machine at its
// end. Whoever restarts gets a new link; what is under way on the old one is lost.
type link struct {
	session  protocol.Session
	machine  machine
	consumer *Consumer // one of these two
	producer *Producer
	network  *network
	wakes    []protocol.Time // on the agenda, the latest first
	open     bool            // false: nobody is at the other end any more
	frozen   bool
	waiting  []*packet // replies that came while frozen
}

// packet is one request on its way to the cluster, or one reply on its way back.
// Packets are used again, with the memory of their batch.
type packet struct {
	link    *link
	way     int32 // of the link's network
	broker  int32 // as the client asked for it; 0: any
	token   protocol.Token
	cmd     protocol.Command // nil for a reply
	reply   protocol.Reply
	produce protocol.Produce // the storage of cmd, when it is one
	out     outgoing         // the batch of a simulated producer in it
	arrived bool             // a log has it
	sent    protocol.Time
	arrives protocol.Time
	index   int32 // in World.underway
}

func (w *World) newLink(m machine, c *network) *link {
	c.latency = w.latency
	m.SetClock(w.date.Plus(c.skew))
	l := &link{session: firstSession + protocol.Session(len(w.links)), machine: m, network: c, open: true}
	w.links = append(w.links, l)
	return l
}

// authenticate lets the brokers know who is at the end of a link.
func (w *World) authenticate(l *link) {
	who := l.network.user
	if who == "" {
		who = "User:ANONYMOUS"
	}
	w.engine.Apply(w.now, l.session, 0, &protocol.Authenticate{Principal: who, Host: "127.0.0.1", ClientID: w.ClientName(l.session)})
	w.handleReady()
}

// closeLink takes the client away. The cluster notices the closed connection when
// the news has travelled there; requests under way still arrive.
func (w *World) closeLink(l *link) {
	l.open = false
	for _, p := range l.waiting {
		w.free(p)
	}
	l.waiting = nil
	// Its sockets close, and that travels even where nothing else does.
	p := w.newPacket(l)
	p.way = int32(l.network.way(w.broker(l.network)))
	p.cmd, p.broker = &protocol.Disconnect{}, 0 // 0 is every broker; a reused packet still names its last one
	y := &l.network.ways[p.way]
	y.last[Out] = max(y.last[Out], w.now.Plus(l.network.latency))
	p.arrives = y.last[Out]
	w.agenda.add(due{at: p.arrives, kind: dueRequest, link: l, packet: p})
	w.links[l.session-firstSession] = nil
}

func (w *World) newPacket(l *link) *packet {
	var p *packet
	if n := len(w.spare); n > 0 {
		p = w.spare[n-1]
		w.spare = w.spare[:n-1]
	} else {
		p = &packet{}
	}
	p.link, p.sent = l, w.now
	p.index = int32(len(w.underway))
	w.underway = append(w.underway, p)
	return p
}

func (w *World) free(p *packet) {
	last := len(w.underway) - 1
	moved := w.underway[last]
	w.underway[p.index] = moved
	moved.index = p.index
	w.underway[last] = nil
	w.underway = w.underway[:last]
	p.link, p.cmd, p.reply, p.out, p.arrived = nil, nil, protocol.Reply{}, outgoing{}, false
	w.spare = append(w.spare, p)
}

// wayBits of a request's token name the way it took, for the reply.
const wayBits = 4

// send puts a request on its way to a broker; 0 stands for any that is up.
func (w *World) send(l *link, broker int32, tok protocol.Token, cmd protocol.Command) {
	p := w.newPacket(l)
	p.broker = broker
	if broker == 0 {
		broker = w.broker(l.network)
	}
	p.way = int32(l.network.way(broker))
	p.token = tok<<wayBits | protocol.Token(p.way)
	p.keep(cmd)
	if c, ok := cmd.(*protocol.Produce); ok {
		p.out = w.noteProduce(l.sender(), c)
	}
	w.dispatch(p, Out)
}

// dispatch puts a packet on its way, in one direction.
func (w *World) dispatch(p *packet, direction int) {
	c := p.link.network
	y := &c.ways[p.way]
	f := &y.faults[direction]
	k := RequestFault{}
	if !y.cut[direction] {
		k = w.chosenFor(p, direction)
	}
	if y.cut[direction] || k.Times > 0 && k.DelayMs == 0 || c.happens(f.Drop) {
		p.arrives = 0
		w.noteExchange(p, direction)
		w.noteArrival(p, false)
		w.free(p)
		return
	}
	p.arrives = w.now.Plus(c.latency).Plus(protocol.Time(k.DelayMs))
	if f.JitterMs > 0 {
		p.arrives = p.arrives.Plus(protocol.Time(c.below(f.JitterMs + 1)))
	}
	if c.happens(f.Delay) {
		p.arrives = p.arrives.Plus(protocol.Time(f.DelayMs))
	}
	if c.happens(f.Reorder) {
		p.arrives = p.arrives.Plus(protocol.Time(c.below(int64(2*c.latency) + 10)).Plus(1))
	} else {
		y.last[direction] = max(y.last[direction], p.arrives)
		p.arrives = y.last[direction]
	}
	w.noteExchange(p, direction)
	kind := dueRequest
	if direction == In {
		kind = dueReply
	}
	w.agenda.add(due{at: p.arrives, kind: kind, link: p.link, packet: p})
	if c.happens(f.Duplicate) {
		q := w.newPacket(p.link)
		q.way, q.broker, q.token, q.reply, q.arrives = p.way, p.broker, p.token, p.reply, p.arrives.Plus(1)
		if p.cmd != nil {
			q.keep(p.cmd)
			q.out = p.out
		}
		w.agenda.add(due{at: q.arrives, kind: kind, link: q.link, packet: q})
	}
}

// broker picks one that a client asks who may ask any: each in turn that is up and that
// its network leads to.
func (w *World) broker(c *network) int32 {
	w.brokers = w.engine.Brokers(w.brokers[:0])
	n := len(w.brokers)
	for i := range n {
		b := &w.brokers[(int(c.turn)+i)%n]
		if y := &c.ways[c.way(b.ID)]; b.State != engine.BrokerDown && !y.cut[Out] && !y.cut[In] || n == 1 {
			c.turn = uint8((int(c.turn) + i + 1) % n)
			return b.ID
		}
	}
	return protocol.FirstBroker
}

// keep holds a command until it arrives. A producer uses its own again after Sent, so
// those are copied; a consumer makes each anew.
func (p *packet) keep(cmd protocol.Command) {
	p.cmd = cmd
	switch c := cmd.(type) {
	case *protocol.Produce:
		bytes := append(p.produce.Batch[:0], c.Batch...)
		p.produce = *c
		p.produce.Batch = bytes
		p.cmd = &p.produce
	case *protocol.Metadata:
		p.cmd = &protocol.Metadata{All: c.All, Names: append([]string(nil), c.Names...), Create: c.Create}
	}
}

// carry puts a reply on its way to a client. Its body is the client's to keep.
func (w *World) carry(l *link, r *protocol.Reply) {
	p := w.newPacket(l)
	p.reply = *r
	p.way = int32(r.Token & (1<<wayBits - 1))
	p.reply.Token = r.Token >> wayBits
	w.dispatch(p, In)
}

// deliver hands a reply to a client, or keeps it for one that is frozen.
func (w *World) deliver(p *packet) {
	l := p.link
	if l.frozen && l.open {
		l.waiting = append(l.waiting, p)
		return
	}
	if l.open {
		if _, asked := p.reply.Body.(*protocol.MetadataReply); asked && l.producer != nil {
			w.work += l.producer.View().Queued // records that waited for it
		}
		l.machine.Reply(w.now, &p.reply)
		if _, fetched := p.reply.Body.(*protocol.FetchReply); !fetched && p.reply.Body != nil {
			w.stirred = true // others tell by facts
		}
	}
	w.free(p)
	w.settleUp(l)
}

// settleUp takes from a machine what it wants done after it was called.
func (w *World) settleUp(l *link) {
	if !l.open {
		return
	}
	w.takeFacts(l)
	for _, r := range l.machine.Requests() {
		w.send(l, r.Broker, r.Token, r.Command)
	}
	l.machine.Sent()
	if at, ok := l.machine.Deadline(); ok {
		w.wakeBy(l, max(at, w.now))
	}
	switch {
	case l.consumer != nil:
		w.afterConsumer(l.consumer)
	case l.producer.retired && l.producer.machine.Idle():
		w.closeLink(l)
	}
}

// wakeBy sees to it that a link is woken at a time or before. One that is woken too early
// looks and plans again: so a busy client, whose next deadline is near and whose timeouts are
// far, has two or three wakes on the agenda and not one for every request that it ever sent.
func (w *World) wakeBy(l *link, at protocol.Time) {
	if n := len(l.wakes); n > 0 && l.wakes[n-1] <= at {
		return
	}
	l.wakes = append(l.wakes, at)
	w.agenda.add(due{at: at, kind: dueWake, link: l})
}

// wake ticks a machine whose deadline has come.
func (w *World) wake(l *link) {
	if !l.open {
		return
	}
	l.wakes = l.wakes[:len(l.wakes)-1]
	if l.frozen {
		return
	}
	if next, ok := l.machine.Deadline(); ok && next <= w.now {
		l.machine.Tick(w.now)
	}
	w.settleUp(l)
}

func (w *World) thaw(l *link) {
	l.frozen = false
	w.stirred = true
	waiting := l.waiting
	l.waiting = nil
	l.machine.Tick(w.now)
	w.settleUp(l)
	for _, p := range waiting {
		w.deliver(p)
	}
}
