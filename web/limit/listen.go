package limit

import (
	"context"
	"crypto/tls"
	"net"
	"net/http"
	"net/netip"
	"sync"
	"sync/atomic"
	"time"
)

// Limits for HTTP connections. They stop applying after an upgrade to WebSocket.
const (
	requestTimeout = 30 * time.Second // time limit for reading a request with its body
	answerTimeout  = 60 * time.Second
	idleTimeout    = 120 * time.Second
	maxHeaderBytes = 64 << 10
	// net/http stores each header line as a map entry of about headerLine bytes. In the worst case, with very
	// short lines, a header needs headerGrowth times its size in memory. The door assumes this worst case until a
	// header is complete.
	headerLine, headerGrowth = 100, 16
)

// NewHTTPServer returns a server with the door's limits. Its listener must come from Listen, and its handler should
// come from Handler.
//
// The server speaks only HTTP/1.1, which WebSockets need anyway. With HTTP/2, one connection could have hundreds of
// open requests, and the limits on connections would bound nothing.
func (d *Door) NewHTTPServer(handler http.Handler) *http.Server {
	var protocols http.Protocols
	protocols.SetHTTP1(true)
	return &http.Server{
		Handler:           handler,
		Protocols:         &protocols,
		ReadHeaderTimeout: d.budgets.FirstRequest,
		ReadTimeout:       requestTimeout,
		WriteTimeout:      answerTimeout,
		IdleTimeout:       idleTimeout,
		MaxHeaderBytes:    maxHeaderBytes,
		ConnState:         trackState,
		ConnContext: func(ctx context.Context, c net.Conn) context.Context {
			return context.WithValue(ctx, connKey{}, unwrap(c))
		},
		ErrorLog: d.errorLog(),
	}
}

// Listen wraps l with the door's limits. Each connection counts against Budgets.PageConnections, and its headers
// count against Budgets.RequestMemory. The callback isProxy reports whether an address is a trusted proxy. The
// limit for one address does not apply to a proxy, which serves many clients.
func (d *Door) Listen(l net.Listener, isProxy func(netip.Addr) bool) net.Listener {
	return &listener{l, d, isProxy}
}

type listener struct {
	net.Listener
	door    *Door
	isProxy func(netip.Addr) bool
}

func (l *listener) Accept() (net.Conn, error) {
	conn, err := l.Listener.Accept()
	if err != nil {
		return nil, err
	}
	from := conn.RemoteAddr().String()
	if at, err := netip.ParseAddrPort(from); err == nil && !l.isProxy(at.Addr()) {
		from = at.Addr().String()
	}
	c := &httpConn{Conn: conn, closed: make(chan struct{}), noiseLeft: NewLimiter(noiseRate, noiseBurst, nil)}
	c.account = l.door.OpenAccount(Guest{Address: addressKey(from)}, func(error) { c.Close() })
	c.place = l.door.PageConnections.Enter(from, func() { c.Close() })
	return c, nil
}

// httpConn is an HTTP connection that counts the bytes that it reads.
type httpConn struct {
	net.Conn
	place   *PendingConn
	account *Account     // counts the header of the current request, until the request ends
	state   atomic.Int32 // the connection's http.ConnState
	closed  chan struct{}
	closing sync.Once

	// Only the reader of a WebSocket uses these fields.
	noise     int // bytes read that are not known to belong to a packet
	noiseLeft *Limiter
}

// connKey is the context key of a request's *httpConn.
type connKey struct{}

// settleHeader replaces the estimated memory of a request's header with the real size. It returns a channel that
// is closed when the server closes the connection. The request's context cannot replace this channel, because it
// notices the close only during a read.
func settleHeader(r *http.Request) (closed <-chan struct{}) {
	c, ok := r.Context().Value(connKey{}).(*httpConn)
	if !ok {
		return r.Context().Done()
	}
	size := len(r.RequestURI)
	for name, values := range r.Header {
		for _, value := range values {
			size += len(name) + len(value) + headerLine
		}
	}
	c.account.release(max(0, c.account.held.Load()-int64(size)))
	return c.closed
}

// unwrap returns the httpConn below conn, or nil.
func unwrap(conn net.Conn) *httpConn {
	if secure, ok := conn.(*tls.Conn); ok {
		conn = secure.NetConn()
	}
	c, _ := conn.(*httpConn)
	return c
}

// trackState is the http.Server.ConnState hook. net/http reports StateActive when it has read a whole header.
func trackState(conn net.Conn, state http.ConnState) {
	c := unwrap(conn)
	c.state.Store(int32(state))
	switch state {
	case http.StateActive:
		c.place.setBusy(true)
	case http.StateIdle:
		c.place.setBusy(false)
		c.account.releaseAll()
	case http.StateHijacked, http.StateClosed:
		c.account.Close()
		if !c.place.Leave() {
			// The connection was evicted. Close it now, before the client starts to rely on the WebSocket.
			c.Close()
		}
	}
}

func (c *httpConn) Read(p []byte) (int, error) {
	state := http.ConnState(c.state.Load())
	if state == http.StateHijacked && !c.allowNoise() {
		return 0, ErrNoise
	}
	n, err := c.Conn.Read(p)
	switch {
	case n == 0, state == http.StateActive: // Door.Handler counts the body
	case state == http.StateHijacked:
		c.noise += n
	default:
		if refusal := c.account.Claim(n*headerGrowth, c.closed); refusal != nil {
			return 0, refusal
		}
	}
	return n, err
}

// allowNoise reports whether the connection is within its rate limit for noise. Noise means received bytes that
// are not part of a packet, such as pings.
func (c *httpConn) allowNoise() bool {
	// The step is larger than the read buffers of the WebSocket library and of TLS.
	const step = 32 << 10
	if c.noise < 2*step {
		return true
	}
	c.noise -= step
	return c.noiseLeft.Take(step) == step
}

// excuse records that n of the received bytes were part of a packet. Only bytes outside packets, such as pings, count
// against the rate limit of allowNoise. c can be nil.
func (c *httpConn) excuse(n int) {
	if c != nil {
		c.noise = max(0, c.noise-n)
	}
}

func (c *httpConn) Close() error {
	c.closing.Do(func() { close(c.closed) })
	return c.Conn.Close()
}

// CloseWrite closes only the sending side. net/http uses it to deliver an error response before it closes a
// connection with unread input.
func (c *httpConn) CloseWrite() error {
	if tcp, ok := c.Conn.(*net.TCPConn); ok {
		return tcp.CloseWrite()
	}
	return nil
}
