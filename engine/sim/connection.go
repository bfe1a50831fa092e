package sim

import (
	"partita/engine/base/lists"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

// A broker serves one request of a connection at a time. It reads the next request only after it has answered the
// previous one (Kafka's SocketServer mutes the channel). So a LeaveGroup waits behind a JoinGroup, a ListOffsets behind
// a Fetch that finds no records, and a Produce behind a Produce that waits for the followers.
//
// This file applies that rule to simulated clients. Package web/broker applies it to the sockets of real clients.

// requestID identifies a request, or one partition's part of a ProduceRequest.
type requestID struct {
	connection client.Connection
	round      uint64 // see client.Request.Round
	token      protocol.Token
}

// delays reports whether request next must wait until request id is answered. A duplicated packet does not wait for
// its original.
func (id *requestID) delays(next *requestID) bool {
	return id.connection == next.connection && id.token != next.token && (id.round == 0 || id.round != next.round)
}

// receive handles a request that has reached its broker.
func (l *link) receive(p *packet) {
	if l.mustWait(p, l.unread) {
		p.isUnread = true
		l.unread = append(l.unread, p)
		return
	}
	l.serve(p)
}

// mustWait reports whether the broker cannot read a request yet. earlier lists the unread requests that arrived before it.
// The broker notices the end of a process only after it has read all requests of that process.
func (l *link) mustWait(p *packet, earlier []*packet) bool {
	if _, isEnd := p.cmd.(*protocol.Disconnect); isEnd {
		return len(earlier) > 0
	}
	for i := range l.serving {
		if l.serving[i].delays(&p.requestID) {
			return true
		}
	}
	return lists.Has(earlier, func(o *packet) bool { return o.delays(&p.requestID) })
}

// serve passes a request to the cluster.
func (l *link) serve(p *packet) {
	w := l.world
	if _, isEnd := p.cmd.(*protocol.Disconnect); isEnd {
		l.serving, l.isDisconnected = nil, true
		w.closing = lists.RemoveFunc(w.closing, func(o *link) bool { return o == l })
	}
	produce, _ := p.cmd.(*protocol.Produce)
	if !l.isDisconnected && (produce == nil || produce.Acks != 0) { // with acks=0, the broker sends no response
		l.serving = append(l.serving, p.requestID)
	}
	w.applying = p
	w.apply(p.broker, l.session, p.token, p.cmd)
	w.applying = nil
	w.Ledger.NoteArrival(&p.out, l.network.routes[p.route].broker)
	p.free()
}

// noteAnswered lets the broker read the next request of a connection, after it has sent the reply with a token.
func (l *link) noteAnswered(token protocol.Token) {
	l.serving = lists.RemoveFunc(l.serving, func(id requestID) bool { return id.token == token })
	l.scheduleRead()
}

// scheduleRead schedules a step for the next unread request that can be read now. The cluster cannot take a command
// while it sends replies.
func (l *link) scheduleRead() {
	if l.nextReadable() >= 0 {
		l.world.eventQueue.add(due{at: l.world.now, kind: dueRead, link: l})
	}
}

// nextReadable returns the index of the first unread request that no longer has to wait, or -1.
func (l *link) nextReadable() int {
	return lists.Index(len(l.unread), func(i int) bool { return !l.mustWait(l.unread[i], l.unread[:i]) })
}

// readNext serves one request that has waited.
func (l *link) readNext() {
	i := l.nextReadable()
	if i < 0 {
		return
	}
	p := l.unread[i]
	l.unread, p.isUnread = lists.RemoveAt(l.unread, i), false
	l.serve(p)
	l.scheduleRead()
}

// isBusyWith reports whether a broker has not answered a request on a connection yet.
func (l *link) isBusyWith(connection client.Connection) bool {
	return lists.Has(l.serving, func(id requestID) bool { return id.connection == connection })
}

// routeReply passes a reply of the cluster to the link of its session. The client of a closed link gets nothing, but
// its unread requests can go on.
func (w *World) routeReply(r *protocol.Reply) {
	if l := w.linkOf(r.To); l != nil {
		l.sendReply(r)
		l.noteAnswered(r.Token)
		return
	}
	for _, l := range w.closing {
		if l.session == r.To {
			l.noteAnswered(r.Token)
		}
	}
}
