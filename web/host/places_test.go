package host

import (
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

// roomsOf creates rooms with the default limits as modified by change, and stops them when the test ends.
func roomsOf(t *testing.T, change func(l *Limits)) *Rooms {
	t.Helper()
	limits := Usual
	change(&limits)
	rooms, err := NewRoomsOf(Config{Log: slog.New(slog.DiscardHandler), Limits: &limits})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { rooms.Stop(t.Context()) })
	return rooms
}

func guestAt(address string) *room.Visitor {
	return &room.Visitor{Host: "/" + address, Standing: room.Participant}
}

func presenterAt(address string) *room.Visitor {
	return &room.Visitor{Host: "/" + address, Standing: room.Presenter}
}

// TestAdmit checks the total connection limit and the limit for one address, and that a closed connection frees
// its slot.
func TestAdmit(t *testing.T) {
	rooms := roomsOf(t, func(l *Limits) { l.Connections, l.AddressConnections = 3, 2 })
	leave, _ := rooms.Admit(guestAt("2001:db8::1"))
	rooms.Admit(guestAt("2001:db8::2"))
	if _, err := rooms.Admit(guestAt("2001:db8::3")); !errors.Is(err, ErrCrowd) {
		t.Errorf("a third connection from one IPv6 network got %v, want ErrCrowd", err)
	}
	rooms.Admit(guestAt("10.0.0.2"))
	if _, err := rooms.Admit(guestAt("10.0.0.3")); !errors.Is(err, ErrFull) {
		t.Errorf("a fourth connection in total got %v, want ErrFull", err)
	}
	leave()
	if _, err := rooms.Admit(guestAt("2001:db8::4")); err != nil {
		t.Errorf("a connection after another one was closed got %v, want no error", err)
	}
}

// TestPresentersHaveTheirOwn checks that a presenter can connect, open rooms and run scripts after participants
// have used up every budget, even from the same address. The presenters' budgets must be limited too.
func TestPresentersHaveTheirOwn(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms := roomsOf(t, func(l *Limits) {
			l.Rooms, l.AddressRooms, l.Connections, l.AddressConnections, l.Lines, l.RoomLines = 5, 3, 5, 3, 1, 2
		})
		defer rooms.Stop(t.Context())
		main := visit(t, rooms, MainCode)
		take := func(who *room.Visitor) (sockets, opened, lines int) {
			for i := range 10 {
				if _, err := rooms.Admit(who); err == nil {
					sockets++
				}
				if _, err := rooms.VisitBy(who, strconv.FormatInt(time.Now().UnixNano(), 36)+"-"+strconv.Itoa(i)); err == nil {
					opened++
				}
				time.Sleep(1)
			}
			results, err := main.ScriptOf(*who, strings.Repeat("show topics\n", 99)+"show topics")
			if err != nil {
				t.Fatal(err)
			}
			for _, r := range results {
				if r.Error == "" {
					lines++
				}
			}
			return sockets, opened, lines
		}
		for _, c := range []struct {
			who                    *room.Visitor
			sockets, opened, lines int
		}{
			{guestAt("school"), 3, 3, 60}, {guestAt("home"), 2, 1, 60}, {guestAt("elsewhere"), 0, 0, 0},
			{presenterAt("school"), 3, 3, 60}, {presenterAt("home"), 2, 1, 60},
		} {
			if sockets, opened, lines := take(c.who); sockets != c.sockets || opened != c.opened || lines != c.lines {
				t.Errorf("%v gets %d sockets, %d rooms, %d lines; want %d, %d, %d", *c.who, sockets, opened, lines, c.sockets, c.opened, c.lines)
			}
		}
	})
}

// TestAsking checks that a new HTTP connection is always accepted. The evicted connection must be the longest idle
// connection of the address with the most connections.
func TestAsking(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms := roomsOf(t, func(l *Limits) { l.PageConnections, l.AddressPageConnections = 5, 3 })
		defer rooms.Stop(t.Context())
		var mu sync.Mutex // guards gone, because each callback runs in its own goroutine
		var gone string
		come := func(address, name string) *HTTPConn {
			time.Sleep(time.Second)
			return rooms.AdmitRequests(address, func() {
				mu.Lock()
				defer mu.Unlock()
				gone += name + " "
			})
		}
		want := func(text string) {
			t.Helper()
			synctest.Wait()
			mu.Lock()
			defer mu.Unlock()
			if gone != text {
				t.Errorf("got evicted connections %q, want %q", gone, text)
			}
			gone = ""
		}
		first := come("school", "a1")
		come("school", "a2")
		come("home", "b1")
		come("school", "a3")
		first.SetBusy(true)
		want("")
		come("school", "a4")
		want("a2 ")
		come("home", "b2")
		come("elsewhere", "c1") // the sixth connection exceeds the total limit
		want("a3 ")
		first.SetBusy(false)
		come("school", "a5") // evicts b1: both addresses have two, and b1 is idle the longest
		come("elsewhere", "c2")
		want("b1 a4 ")
		first.Leave()
		first.Leave()
		come("elsewhere", "c2")
		want("")
		if n := rooms.Figures().PageConnections; n != 5 {
			t.Errorf("got %d open connections, want 5", n)
		}
	})
}
