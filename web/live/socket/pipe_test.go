package socket

import (
	"context"
	"encoding/binary"
	"errors"
	"log/slog"
	"net"
	"net/http"
	"net/netip"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"partita/engine/room"
	"partita/web/live/host"
)

// server is a real HTTP server that uses in-memory pipes as connections, so that tests can run with the fake clock
// of testing/synctest.
type server struct {
	t       *testing.T
	rooms   *host.Rooms
	sockets *Sockets
	conns   chan net.Conn
	closed  chan struct{}
	close   func()
}

func (s *server) Accept() (net.Conn, error) {
	select {
	case conn := <-s.conns:
		return conn, nil
	case <-s.closed:
		return nil, net.ErrClosed
	}
}

func (s *server) Close() error   { s.close(); return nil }
func (s *server) Addr() net.Addr { return &net.TCPAddr{IP: net.IPv4(127, 0, 0, 1), Port: 80} }

// start starts a WebSocket server that runs until the test ends.
func start(t *testing.T) *server { return startWith(t, &host.Usual) }

// startWith is like start, with the given limits.
func startWith(t *testing.T, limits *host.Limits) *server {
	t.Helper()
	rooms, err := host.NewRoomsOf(host.Config{Log: slog.New(slog.DiscardHandler), Limits: limits})
	if err != nil {
		t.Fatal(err)
	}
	s := &server{t: t, rooms: rooms, sockets: New(rooms, "https://partita.school", func(r *http.Request) room.Visitor { return room.Visitor{Host: r.RemoteAddr} }), conns: make(chan net.Conn), closed: make(chan struct{})}
	s.close = sync.OnceFunc(func() { close(s.closed) })
	mux := http.NewServeMux()
	mux.Handle("GET /room/{code}/socket", s.sockets)
	web := rooms.Door().NewHTTPServer(mux)
	ended := make(chan error, 1)
	go func() { ended <- web.Serve(rooms.Door().Listen(s, func(netip.Addr) bool { return false })) }()
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := errors.Join(rooms.Stop(ctx), s.sockets.Wait(ctx), web.Shutdown(ctx)); err != nil {
			t.Errorf("the server did not stop: %v", err)
		}
		<-ended
	})
	return s
}

// socketClient is the client side of one WebSocket.
type socketClient struct {
	t    *testing.T
	conn *websocket.Conn
}

// dial opens a WebSocket to a room. The room code can be followed by a query, as in "main?tab=a".
func (s *server) dial(code string) *socketClient {
	s.t.Helper()
	conn, response, err := s.try(code, nil)
	if err != nil {
		s.t.Fatalf("opening the socket: %v, response %v", err, response)
	}
	return &socketClient{s.t, conn}
}

func (s *server) try(code string, header http.Header) (*websocket.Conn, *http.Response, error) {
	dialer := websocket.Dialer{NetDial: func(string, string) (net.Conn, error) {
		ours, theirs := net.Pipe()
		s.conns <- theirs
		return ours, nil
	}}
	code, query, _ := strings.Cut(code, "?")
	return dialer.Dial("ws://partita.test/room/"+code+"/socket?"+query, header)
}

func (c *socketClient) send(packet ...byte) {
	c.t.Helper()
	if err := c.conn.WriteMessage(websocket.BinaryMessage, packet); err != nil {
		c.t.Fatal(err)
	}
}

func (c *socketClient) hello(role uint8, name string) {
	c.t.Helper()
	c.send(room.AppendHello(nil, room.Hello{Role: role, Name: name})...)
	if got := c.read(room.FromWelcome); len(got) < 13 {
		c.t.Fatalf("got a welcome packet of %d bytes, want at least 13", len(got))
	}
}

func (c *socketClient) script(number uint32, lines string) {
	c.t.Helper()
	packet := binary.LittleEndian.AppendUint32([]byte{room.ToScript}, number)
	c.send(append(packet, lines...)...)
}

func (c *socketClient) pull() {
	c.t.Helper()
	c.send(room.ToPull, 24, 0)
}

// read returns the next packet of the given type. It skips packets of other types.
func (c *socketClient) read(kind byte) []byte {
	c.t.Helper()
	c.conn.SetReadDeadline(time.Now().Add(time.Hour))
	for {
		_, packet, err := c.conn.ReadMessage()
		if err != nil {
			c.t.Fatalf("waiting for packet type %d: %v", kind, err)
		}
		if packet[0] == kind {
			return packet
		}
	}
}

// expectClose reads until the server closes the socket. It checks the close code and returns the close reason.
func (c *socketClient) expectClose(code int) string {
	c.t.Helper()
	defer c.conn.Close()
	c.conn.SetReadDeadline(time.Now().Add(time.Hour))
	for {
		_, _, err := c.conn.ReadMessage()
		var end *websocket.CloseError
		if errors.As(err, &end) {
			if end.Code != code {
				c.t.Errorf("got the close code %d with reason %q, want code %d", end.Code, end.Text, code)
			}
			return end.Text
		}
		if err != nil {
			c.t.Errorf("the socket ended without a close frame: %v", err)
			return ""
		}
	}
}
