package broker

import (
	"bufio"
	"encoding/binary"
	"net"
	"strings"
	"sync"
	"sync/atomic"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/web/limit"
	"partita/web/live/host"
)

// conn is one client's connection to one broker.
type conn struct {
	server *Server
	broker int32
	net    net.Conn
	from   string // the client's address as Kafka shows it: /127.0.0.1

	guest    limit.Guest        // identifies the client for the server's limits; used only by the answering goroutine
	account  *limit.Account     // counts the memory of requests until they are answered
	stranger *limit.PendingConn // counts the connection as not yet admitted, until it is admitted

	leave      func()       // frees the connection's slot in the server's limit; nil if it has no slot
	lastReadAt atomic.Int64 // when reading of the latest request began, in Unix nanoseconds
	login      *time.Timer  // closes the connection if authentication takes too long

	room    string
	cluster string // the name of the room's cluster, from host.Host.Cluster
	host    *host.Host
	session room.Session

	isAuthenticated atomic.Bool    // the client has authenticated
	bare            atomic.Bool    // SASL tokens arrive without a Kafka request header
	sasl            exchange       // the SASL authentication in progress, or nil
	user            string         // the authenticated user; empty before authentication
	restricted      bool           // the client is a participant of a class; see checkCompressed
	super           bool           // the user is a super user, with the rights of a room's presenter
	sentIdentity    clientIdentity // the user and client id last sent to the engine

	disturbed atomic.Bool   // some client in the room is frozen or has a network fault
	changed   chan struct{} // signals that frozen clients or network faults have changed

	gone   chan struct{} // closed when the connection must end
	ending sync.Once
	turns

	names   names     // cache of names from requests; used only by the reading goroutine
	largest int       // size of the largest request so far, in bytes
	out     output    // responses that are not written yet
	expires time.Time // the current write deadline

	answers   *limit.Answer // accounts for the memory of responses until they are written
	call      call          // the request that is being answered
	producing producing
	fetching  fetching

	// These fields collect the engine's replies for the current request. The room's lock guards them.
	first   protocol.Token // token of the first submitted command
	replies []protocol.Reply
	left    int  // number of replies still pending
	waiting bool // the answering goroutine is waiting on the channel signal
	signal  chan struct{}
}

var _ host.Client = (*conn)(nil)

// begin waits for the first request, opens the session and serves the connection until it ends. A client joins a
// room only after it has sent data. If passwords are required, it joins after authentication.
func (c *conn) begin() error {
	defer c.end()
	limits := c.server.rooms.Limits()
	c.net.SetDeadline(time.Now().Add(limits.FirstRequest)) // also a write deadline, because the TLS handshake writes
	c.buffer = bufio.NewReaderSize(c.net, readBytes)
	if _, err := c.buffer.Peek(4); err != nil {
		return errGone
	}
	if c.server.users != nil {
		c.login = time.AfterFunc(limits.Login, c.end)
		defer c.login.Stop()
	} else if err := c.admit(c.server.room); err != nil {
		return err
	}
	defer func() {
		if c.host != nil {
			c.host.Part(c.session)
		}
	}()
	return c.run()
}

// admit adds the client to a room if the connection limits allow it. It returns errGone if the client's broker is
// down in that room, so the connection closes as if the broker were not listening.
func (c *conn) admit(room string) error {
	if err := c.server.admit(c); err != nil {
		return err
	}
	if err := c.enterRoom(room); err != nil {
		return err
	}
	if !c.brokerUp() {
		return errGone
	}
	return nil
}

// visitor returns the client's address and role, which the server's limits use.
func (c *conn) visitor() room.Visitor {
	who := room.Visitor{Host: c.from, Standing: room.Participant}
	if c.super {
		who.Standing = room.Presenter
	}
	return who
}

// identify returns the identity under which the server's limits count this connection when it has the given user.
func (c *conn) identify(user string) limit.Guest {
	who := c.visitor()
	who.Browser = user
	return limit.GuestOf(&who)
}

// enterRoom opens a session in the room with the given code, and closes the session in the previous room.
func (c *conn) enterRoom(code string) error {
	who := c.visitor()
	who.Host = "" // users have passwords, so their rooms are not limited per address
	h, err := c.server.rooms.VisitBy(&who, code)
	if err != nil || h == c.host {
		return err
	}
	if who.Host = c.from; c.server.users == nil && !c.server.open || c.server.rooms.IsBare() && !c.super {
		who.Standing = room.Owner // Only this machine can connect, or the cluster serves tests and has no class to protect.
	}
	c.restricted = who.Standing == room.Participant
	session, err := h.Join(c, who)
	if err != nil {
		return err
	}
	if c.host != nil {
		c.host.Part(c.session)
	}
	c.host, c.session, c.room, c.cluster, c.sentIdentity = h, session, h.Code(), h.Cluster(), clientIdentity{}
	return nil
}

// sendIdentity sends the user and client id to the engine if they have changed since the previous request.
func (c *call) sendIdentity() {
	now := clientIdentity{c.user, c.clientID, true}
	if c.sentIdentity == now {
		return
	}
	principal := "User:ANONYMOUS"
	if c.user != "" {
		principal = "User:" + c.user
	}
	c.apply(&protocol.Authenticate{Principal: principal, Host: strings.TrimPrefix(c.from, "/"), ClientID: c.clientID})
	c.sentIdentity = now
}

// clientIdentity is the user and client id that the engine has for a session.
type clientIdentity struct {
	user, clientID string
	ever           bool
}

// allowedBeforeLogin reports whether an API can be used before authentication: SaslHandshake, SaslAuthenticate and
// ApiVersions.
func allowedBeforeLogin(key int16) bool { return key == 17 || key == 36 || key == apiVersionsKey }

// brokerUp reports whether this connection's broker is running.
func (c *conn) brokerUp() (up bool) {
	c.host.At(c.session, func(d host.Commands) {
		for _, b := range d.Engine().Brokers(nil) {
			up = up || b.ID == c.broker && b.State != cluster.BrokerDown
		}
	})
	return up
}

// Reply stores the engine's reply to one command of the current request. The last reply wakes the goroutine that
// waits for the replies.
func (c *conn) Reply(r *protocol.Reply) {
	i := uint64(r.Token - c.first)
	if i >= uint64(len(c.replies)) || c.replies[i].Token != 0 {
		// The reply belongs to an abandoned request, or to a Produce with acks=0 that a slow broker rejects late.
		if r.Code == protocol.NetworkException {
			// Close in a goroutine: the room is locked, and closing a TLS connection can block.
			go c.end()
		}
		return
	}
	c.replies[i] = *r
	if c.left--; c.left == 0 && c.waiting {
		c.waiting = false
		c.signal <- struct{}{}
	}
}

// End closes the connection. The host calls it when the room closes the session.
func (c *conn) End(error) { c.end() }

// end closes the socket and makes the connection's goroutines stop.
func (c *conn) end() {
	c.ending.Do(func() {
		close(c.gone)
		c.net.Close()
	})
}

// read reads and parses one request. It returns errGone if the client has disconnected.
func (c *conn) read() (*request, error) {
	now := time.Now()
	c.lastReadAt.Store(now.UnixNano())
	c.net.SetReadDeadline(now.Add(c.server.limits.idle))
	head, err := c.buffer.Peek(4)
	if err != nil {
		return nil, errGone
	}
	size := int(int32(binary.BigEndian.Uint32(head)))
	c.buffer.Discard(4)
	if size < 0 || size > maxRequestBytes || size > maxPreAuthBytes && c.server.users != nil && !c.isAuthenticated.Load() {
		return nil, errLarge
	}
	if size > maxPreAuthBytes && !c.reserveLarge(size) {
		return nil, errGone
	}
	q := requestPool(size).Get().(*request)
	q.size = size
	if c.buffer.Buffered() < size {
		c.net.SetReadDeadline(time.Now().Add(c.server.limits.frame))
	}
	room := max(firstBytes, 2*c.largest) // a client that sent a large request will probably do so again
	if size <= maxPreallocatedBytes {
		room = size
	}
	err = q.read(c.buffer, room, c.account, c.gone)
	c.largest = max(c.largest, len(q.frame))
	switch {
	case err != nil:
	case c.bare.Load():
		q.parseBareToken()
	default:
		err = q.parse(&c.names)
	}
	if err != nil {
		c.releaseClaim(q)
		return nil, err
	}
	return q, nil
}

// release frees the request's share of the memory budget and returns the request to the pool.
func (c *conn) release(q *request) {
	c.releaseClaim(q)
	q.recycle()
}

// answer handles one request and buffers its response. It returns errGone if the request was abandoned.
func (c *conn) answer(q *request) (throttle time.Duration, err error) {
	if q.api == nil {
		return 0, c.out.respond(q.correlation, unsupportedApiVersions(), nil)
	}
	work := &c.call
	*work = call{conn: c, clientID: q.clientID, version: q.version, request: q}
	defer work.endTrial()
	if !allowedBeforeLogin(q.key) {
		if c.user == "" && c.server.users != nil {
			return 0, errStranger
		}
		work.sendIdentity()
	}
	if err := work.decodeWithinBudget(); err != nil {
		return 0, err
	}
	if work.applyNetworkFaults(false); work.gone {
		return 0, errGone
	}
	a := q.response
	if a == nil {
		a = q.body.ResponseKind()
	}
	q.api.serve(work, q.body, a)
	work.applyNetworkFaults(true) // the client may have been frozen while the request was waiting
	if work.gone {
		return 0, errGone
	}
	if work.silent {
		return 0, nil
	}
	if t, ok := a.(kmsg.SetThrottleResponse); ok && work.throttleMs > 0 {
		t.SetThrottle(work.throttleMs)
	}
	if q.bare {
		if work.last {
			return 0, errPassword
		}
		c.out.respondBare(a.(*kmsg.SASLAuthenticateResponse).SASLAuthBytes)
		return 0, nil
	}
	err = c.out.respond(q.correlation, a, c.fetching.more)
	if work.weight > 0 {
		work.weight = 0
		work.updateAnswerMemory()
	}
	if q.key == 1 {
		c.fetching.releaseRecords()
	}
	if work.last {
		err = errPassword
	}
	if err != nil {
		c.flush() // the connection closes, and the client must still get the buffered responses
		return 0, err
	}
	return time.Duration(work.throttleMs) * time.Millisecond, nil
}

// flush writes the buffered responses to the socket.
func (c *conn) flush() error {
	if c.out.pendingBytes() == 0 {
		return nil
	}
	// Setting a deadline costs more than a small write, so renew the deadline only when half of it has passed.
	if now := time.Now(); c.expires.Sub(now) < c.server.limits.write/2 {
		c.expires = now.Add(c.server.limits.write)
		c.net.SetWriteDeadline(c.expires)
	}
	err := c.out.writeTo(c.net)
	c.updateAnswerMemory()
	if err != nil && !c.hungUp.Load() {
		return errGone
	}
	return nil
}
