package limit

import (
	"bytes"
	"errors"
	"log/slog"
	"strconv"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/room"
)

// newDoor returns a door with the default budgets. The callback can modify the budgets first.
func newDoor(change func(b *Budgets)) *Door {
	b := Usual
	change(&b)
	return New(b, slog.New(slog.DiscardHandler))
}

func participant(address, browser string) Guest {
	return GuestOf(&room.Visitor{Host: "/" + address, Browser: browser, Standing: room.Participant})
}

// names collects the names of evicted connections from concurrent callbacks.
type names struct {
	mu   sync.Mutex
	list []string
}

func (n *names) add(name string) {
	n.mu.Lock()
	defer n.mu.Unlock()
	n.list = append(n.list, name)
}

// drain waits until all goroutines block, and returns the names that were added since the last call.
func (n *names) drain() []string {
	synctest.Wait()
	n.mu.Lock()
	defer n.mu.Unlock()
	list := n.list
	n.list = nil
	return list
}

// TestPlaces checks the total connection limit and the limit for one address, and that a closed connection frees
// its place.
func TestPlaces(t *testing.T) {
	p := newDoor(func(b *Budgets) { b.Connections, b.AddressConnections = 3, 2 }).Connections
	leave, _ := p.Acquire(participant("2001:db8::1", "a"))
	p.Acquire(participant("2001:db8::2", "b"))
	if _, err := p.Acquire(participant("2001:db8::3", "c")); !errors.Is(err, ErrCrowd) {
		t.Errorf("a third connection from one IPv6 network got %v, want ErrCrowd", err)
	}
	p.Acquire(participant("10.0.0.2", ""))
	if _, err := p.Acquire(participant("10.0.0.3", "")); !errors.Is(err, ErrFull) {
		t.Errorf("a fourth connection in total got %v, want ErrFull", err)
	}
	leave()
	if _, err := p.Acquire(participant("2001:db8::4", "")); err != nil {
		t.Errorf("a connection after another one was closed got %v, want no error", err)
	}
}

// TestLobby checks that a new connection is always accepted. The lobby must evict from the address with the most
// connections. There it must choose the connection that has been idle the longest.
func TestLobby(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		l := newDoor(func(*Budgets) {}).NewPendingConns(5, 3)
		var evicted names
		enter := func(address, name string) *PendingConn {
			time.Sleep(time.Second)
			return l.Enter(address, func() { evicted.add(name) })
		}
		want := func(text string) {
			t.Helper()
			if got := strings.Join(evicted.drain(), " "); got != text {
				t.Errorf("got evicted connections %q, want %q", got, text)
			}
		}
		first := enter("school", "a1")
		enter("school", "a2")
		enter("home", "b1")
		enter("school", "a3")
		first.setBusy(true)
		want("")
		enter("school", "a4")
		want("a2")
		enter("home", "b2")
		enter("elsewhere", "c1") // the sixth connection exceeds the total limit
		want("a3")
		first.setBusy(false)
		enter("school", "a5") // evicts b1: both addresses have two, and b1 is idle the longest
		enter("elsewhere", "c2")
		want("b1 a4")
		first.Leave()
		first.Leave()
		enter("elsewhere", "c2")
		want("")
		if n := l.Count(); n != 5 {
			t.Errorf("got %d open connections, want 5", n)
		}
	})
}

// TestLinesWithoutCookie checks the rate limit for script lines. A participant must gain nothing by omitting the
// browser cookie. A participant who changes the cookie must still stay within the limit of the address.
func TestLinesWithoutCookie(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		d := newDoor(func(*Budgets) {})
		var without, changing int
		for i := range 5000 {
			without += d.GrantLines(participant("10.0.0.1", ""), 5)
			changing += d.GrantLines(participant("10.0.0.2", strconv.Itoa(i)), 5)
		}
		if want := Usual.GuestLines * GuestBurst; without != want {
			t.Errorf("a participant without a cookie got %d lines, want %d", without, want)
		}
		if want := Usual.Lines * LineBurst; changing != want {
			t.Errorf("a participant with ever new cookies got %d lines, want %d", changing, want)
		}
	})
}

// TestWarningsAreLimited checks that each warning is logged once a second with a bounded size, including the errors
// of net/http.
func TestWarningsAreLimited(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		var out bytes.Buffer
		d := New(Usual, slog.New(slog.NewTextHandler(&out, nil)))
		server := d.NewHTTPServer(nil)
		for range 2 {
			for i := range 1000 {
				server.ErrorLog.Printf("http: TLS handshake error from 10.0.0.1:%d", i)
				d.Warn("a connection was closed", "10.0.0.1", strings.Repeat("x", 100_000))
			}
			time.Sleep(time.Second)
		}
		text := out.String()
		if strings.Count(text, "\n") != 4 || strings.Count(text, "=999") != 2 || len(text) > 3*maxLogValue {
			t.Errorf("got a log of %d bytes, want four short lines, two of which count 999 others:\n%.2000s", len(text), text)
		}
	})
}
