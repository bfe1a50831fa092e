package socket

import (
	"context"
	"net/http"
	"net/url"
	"strings"
	"sync"

	"github.com/gorilla/websocket"

	"partita/engine/room"
	"partita/web/limit"
	"partita/web/live/host"
)

// buffers is a shared pool of write buffers, so that the WebSocket library does not keep a buffer for each socket.
var buffers sync.Pool

func refuse(w http.ResponseWriter, _ *http.Request, status int, reason error) {
	text := "This address is for WebSockets: " + reason.Error() + "."
	if status == http.StatusForbidden {
		text = "A room takes sockets only from its own pages."
	}
	http.Error(w, text, status)
}

// Room is the room that a socket connects to: a host.Host, or a room that shows a real cluster.
type Room interface {
	Open(peer host.Peer, who room.Visitor) (room.Session, error)
	Receive(s room.Session, packet []byte) error
	Close(s room.Session, polite bool)
}

// otherRoom is a room that host.Rooms does not manage. It has its own queue for the packets from its visitors.
type otherRoom struct {
	Room
	queue *limit.Queue
}

// Sockets is an HTTP handler that accepts WebSockets and connects them to rooms.
type Sockets struct {
	rooms    *host.Rooms
	others   map[string]*otherRoom // rooms registered with Add, by code; looked up first
	who      func(r *http.Request) room.Visitor
	upgrader websocket.Upgrader
	open     sync.WaitGroup
	named    sync.Map // maps the URL parameter "tab" to its *socket
}

// New returns a WebSocket handler for the rooms. It accepts sockets only from the server's own pages. The Origin
// header must be absent, match the request's host, or equal the parameter public (the server's origin behind a
// proxy). Other requests get status 403. The function parameter "who" identifies the visitor of a request.
func New(rooms *host.Rooms, public string, who func(r *http.Request) room.Visitor) *Sockets {
	return &Sockets{rooms: rooms, others: map[string]*otherRoom{}, who: who, upgrader: websocket.Upgrader{
		HandshakeTimeout: handshakeTimeout,
		ReadBufferSize:   1 << 10,
		WriteBufferSize:  256,
		WriteBufferPool:  &buffers,
		Error:            refuse,
		CheckOrigin: func(r *http.Request) bool {
			from, err := url.Parse(r.Header.Get("Origin"))
			return err == nil && (from.String() == "" || from.String() == public || strings.EqualFold(from.Host, r.Host))
		},
	}}
}

// Add registers a room that host.Rooms does not manage. Call it before the first socket is served.
func (l *Sockets) Add(code string, r Room) { l.others[code] = &otherRoom{r, limit.NewQueue(1)} }

// ServeHTTP accepts a WebSocket for the room in the path parameter {code}, and creates the room if needed. If the
// room is not available, the reason is sent in a close frame, because a page cannot see why a handshake failed.
func (l *Sockets) ServeHTTP(w http.ResponseWriter, r *http.Request) {
	code, _ := host.ParseCode(r.PathValue("code")) // an invalid code becomes "", which openSession refuses
	code, who := strings.Clone(code), l.who(r)
	// Count the socket before the handshake completes, because the server can stop right after it.
	l.open.Add(1)
	conn, err := l.upgrader.Upgrade(w, r, nil)
	if err != nil {
		l.open.Done()
		return // Upgrade has already sent the error response
	}
	s := newSocket(conn, l.rooms.Door(), limit.GuestOf(&who))
	name := tabName(r)
	if name != "" {
		l.named.Store(name, s)
	}
	// Read in a new goroutine and return, so that the request and its buffers are freed. A socket can stay open
	// for hours.
	go func() {
		defer l.open.Done()
		defer l.named.CompareAndDelete(name, s)
		s.read(l, code, who)
	}()
	go s.write()
}

// Goodbye handles the request that a page sends when it closes. It ends the socket that was opened with the same
// ?tab= parameter. This is needed because WebKit keeps the sockets of a closed tab open.
func (l *Sockets) Goodbye(w http.ResponseWriter, r *http.Request) {
	if s, ok := l.named.Load(tabName(r)); ok {
		s.(*socket).markLeaving()
	}
	w.WriteHeader(http.StatusNoContent)
}

// maxTabName is the maximum length of the parameter "tab", in bytes.
const maxTabName = 64

// tabName returns a copy of the parameter "tab", so that an open socket does not keep the whole URL in memory.
func tabName(r *http.Request) string {
	name := r.URL.Query().Get("tab")
	return strings.Clone(name[:min(len(name), maxTabName)])
}

// Wait waits until every socket is closed or ctx is done. Call it after Rooms.Stop, when the HTTP server
// takes no more requests.
func (l *Sockets) Wait(ctx context.Context) error {
	closed := make(chan struct{})
	go func() { l.open.Wait(); close(closed) }()
	select {
	case <-closed:
		return nil
	case <-ctx.Done():
		return ctx.Err()
	}
}
