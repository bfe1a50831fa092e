package limit

import (
	"bytes"
	"errors"
	"io"
	"net"
	"net/http"
	"net/http/httptest"
	"net/netip"
	"strings"
	"sync/atomic"
	"testing"
	"testing/iotest"
	"testing/synctest"
	"time"

	"partita/engine/room"
)

// TestPacketsAreBounded checks that a handler never gets a packet above the maximum size of the packet's type. The
// packet must count against the memory budget while it is handled.
func TestPacketsAreBounded(t *testing.T) {
	const refused = -1
	for _, c := range []struct {
		kind       byte
		trusted    bool
		sent, want int
	}{
		{room.ToPull, false, 3, 3}, {room.ToPull, false, 512, 512}, {room.ToPull, true, mib, 1 << 10},
		{room.ToHello, false, mib, 1 << 10}, {room.ToAsk, true, mib, room.MaxQuestion + 2},
		{room.ToScript, false, 64 << 10, 64 << 10}, {room.ToScript, false, 64<<10 + 1, refused},
		{room.ToScript, true, room.MaxPacket, room.MaxPacket}, {room.ToScript, true, room.MaxPacket + 1, refused},
		{room.ToCommand, false, mib, refused}, {room.ToReport, false, mib, refused},
		{room.ToClass, false, mib, 17 << 10}, {room.ToClass, true, mib, mib}, {room.ToClass, true, 2 * mib, refused},
		{200, true, 1<<10 + 1, refused},
	} {
		d := newDoor(func(*Budgets) {})
		s, _ := d.OpenSocket(nil, Guest{Trusted: c.trusted}, nil, nil)
		sent, got := bytes.Repeat([]byte{c.kind}, c.sent), refused
		err := s.ReadPacket(iotest.HalfReader(bytes.NewReader(sent)), func(packet []byte) {
			if got = len(packet); !bytes.HasPrefix(sent, packet) || got > cap(s.scratch) && d.RequestBytes() < int64(got) {
				t.Errorf("%+v: the packet is changed, or only %d of its bytes are counted", c, d.RequestBytes())
			}
		})
		if got != c.want || errors.As(err, new(*TooLargeError)) != (c.want == refused) || d.RequestBytes() != 0 {
			t.Errorf("%+v: got %d bytes and the error %v, and %d bytes are still counted", c, got, err, d.RequestBytes())
		}
	}
}

// TestBodiesAreBounded checks the size limit of HTTP bodies, with and without a Content-Length. The wrapped
// handler has no limit of its own.
func TestBodiesAreBounded(t *testing.T) {
	for _, c := range []struct {
		path     string
		standing room.Standing
		limit    int
	}{{"/new", room.Presenter, 4 << 10}, {"/api/rooms/a/script", room.Participant, 64 << 10}, {"/api/rooms/a/script", room.Owner, mib}} {
		d := newDoor(func(*Budgets) {})
		h := d.Handler(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) { io.Copy(w, r.Body) }),
			func(*http.Request) room.Visitor { return room.Visitor{Standing: c.standing} }, nil)
		for _, size := range []int{c.limit, c.limit + 1} {
			for _, length := range []int{size, -1} {
				r, w := httptest.NewRequest("POST", c.path, strings.NewReader(strings.Repeat("x", size))), httptest.NewRecorder()
				r.ContentLength = int64(length)
				h.ServeHTTP(w, r)
				if size == c.limit && w.Body.Len() != size || size > c.limit && (w.Code != http.StatusRequestEntityTooLarge || !strings.Contains(w.Body.String(), "the limit is")) {
					t.Errorf("%+v, %d bytes, Content-Length %d: got status %d and %.60q", c, size, length, w.Code, w.Body)
				}
			}
		}
		if d.RequestBytes() != 0 {
			t.Errorf("%+v: %d bytes are still counted, want 0", c, d.RequestBytes())
		}
	}
}

// pipeListener accepts the connections that are sent to it.
type pipeListener chan net.Conn

func (l pipeListener) Accept() (net.Conn, error) {
	if c, ok := <-l; ok {
		return c, nil
	}
	return nil, net.ErrClosed
}
func (l pipeListener) Close() error   { close(l); return nil }
func (l pipeListener) Addr() net.Addr { return &net.TCPAddr{} }

// TestUnfinishedHTTPRequests checks that all unfinished headers and bodies together stay within the memory budget,
// and that a complete large request is still served. If a request is evicted during its body, the response must
// explain why.
func TestUnfinishedHTTPRequests(t *testing.T) {
	const post = "POST /script HTTP/1.1\r\nHost: a\r\nConnection: close\r\nContent-Length: 60000\r\n\r\n"
	for name, c := range map[string]struct{ unfinished, refusal string }{
		"headers": {"GET / HTTP/1.1\r\n" + strings.Repeat("a: b\r\n", 5000), ""},
		"bodies":  {post + strings.Repeat("x", 59_999), ErrMemory.Error()},
	} {
		t.Run(name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				const budget, attackers = mib, 40
				d, l := newDoor(func(b *Budgets) { b.RequestMemory = budget }), make(pipeListener)
				server := d.NewHTTPServer(d.Handler(http.HandlerFunc(func(http.ResponseWriter, *http.Request) {}),
					func(r *http.Request) room.Visitor { return room.Visitor{Browser: r.URL.RawQuery} }, nil))
				go server.Serve(d.Listen(l, func(netip.Addr) bool { return false }))
				send := func(text string, responses chan string) {
					ours, theirs := net.Pipe()
					l <- theirs
					go io.WriteString(ours, text)
					go func() { all, _ := io.ReadAll(ours); responses <- string(all) }()
				}
				refusals, honest := make(chan string, attackers), make(chan string)
				for range attackers {
					send(c.unfinished, refusals)
				}
				if synctest.Wait(); d.RequestBytes() < budget/2 || d.RequestBytes() > budget+attackers*tinyBytes {
					t.Errorf("the unfinished requests count %d bytes, want about the budget of %d", d.RequestBytes(), budget)
				}
				send(strings.Replace(post, "/script", "/script?ann", 1)+strings.Repeat("x", 60_000), honest)
				if got := <-honest; !strings.HasPrefix(got, "HTTP/1.1 200") {
					t.Errorf("the complete request got %.200q, want status 200", got)
				}
				all := ""
				for range attackers {
					all += <-refusals
				}
				if !strings.Contains(all, c.refusal) {
					t.Errorf("the unfinished requests got %.300q, want %q for one of them", all, c.refusal)
				}
				server.Close()
				if synctest.Wait(); d.RequestBytes() != 0 {
					t.Errorf("%d bytes are still counted after all connections have closed, want 0", d.RequestBytes())
				}
			})
		})
	}
}

// TestSlowHandlers checks that a few waiting handlers do not block other requests. It also checks that the number
// of concurrent handlers for one address is limited.
func TestSlowHandlers(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d, proceed := newDoor(func(*Budgets) {}), make(chan struct{})
		d.handlers = NewQueue(2)
		var running atomic.Int32
		h := d.Handler(http.HandlerFunc(func(http.ResponseWriter, *http.Request) { running.Add(1); <-proceed }),
			func(*http.Request) room.Visitor { return room.Visitor{Host: "/school"} }, nil)
		for range 100 {
			go h.ServeHTTP(httptest.NewRecorder(), httptest.NewRequest("GET", "/", nil))
		}
		time.Sleep(time.Minute)
		if got, want := running.Load(), int32(2+maxOverdue/4); got != want {
			t.Errorf("%d handlers are running, want %d", got, want)
		}
		close(proceed)
		if synctest.Wait(); running.Load() != 100 || d.overdue.Count() != 0 {
			t.Errorf("%d of 100 handlers have run, and %d still count as overdue", running.Load(), d.overdue.Count())
		}
	})
}
