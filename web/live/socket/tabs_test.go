package socket

import (
	"fmt"
	"net/http/httptest"
	"slices"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/live/host"
)

// tab simulates a browser tab that is a consumer. It runs the tab's consumer code (room.Seat) over a real
// WebSocket.
type tab struct {
	client *socketClient
	seat   *room.Seat
	in     chan []byte
	orders chan string
	gone   chan struct{}
}

const sessionTimeout = 10 * time.Second

// takeSeat opens a tab as a consumer in the main room. The tab runs until its socket ends.
func (s *server) takeSeat(name string) *tab {
	s.t.Helper()
	seat, err := room.NewSeat(fmt.Sprintf("room=main\nname=%s\ngroup.id=%s\ntopics=%s\nsession.timeout.ms=%d\nheartbeat.interval.ms=3000",
		name, host.TabsGroup, host.TabsTopic, sessionTimeout.Milliseconds()))
	if err != nil {
		s.t.Fatal(err)
	}
	b := &tab{client: s.dial("main?tab=" + name), seat: seat, in: make(chan []byte, 16), orders: make(chan string), gone: make(chan struct{})}
	go func() {
		defer close(b.in)
		for {
			_, packet, err := b.client.conn.ReadMessage()
			if err != nil {
				return
			}
			select {
			case b.in <- packet:
			case <-b.gone: // the tab's run loop has ended
				return
			}
		}
	}()
	go b.run()
	b.orders <- "online"
	return b
}

func (b *tab) run() {
	defer close(b.gone)
	timer := time.NewTimer(0)
	frozen := false
	for {
		now := func() protocol.Time { return protocol.Time(time.Now().UnixMilli()) }
		var err error
		select {
		case packet, ok := <-b.in:
			if !ok {
				return
			}
			if !frozen {
				err = b.seat.Receive(now(), packet)
			}
		case line := <-b.orders:
			if frozen = line == "freeze"; !frozen {
				err = b.seat.Order(now(), line)
			}
		case <-timer.C:
		}
		if frozen {
			continue // a browser keeps the socket of a frozen tab open
		}
		if err != nil {
			b.client.t.Errorf("the tab's seat returned an error: %v", err)
		}
		next := b.seat.Tick(now())
		for packet := b.seat.Output(); packet != nil; packet = b.seat.Output() {
			if packet[0] < room.ToPage && b.client.conn.WriteMessage(websocket.BinaryMessage, packet) != nil {
				return
			}
		}
		timer.Reset(time.Duration(max(1, next-now())) * time.Millisecond)
	}
}

// close ends the tab's socket as a browser does when the tab is closed.
func (b *tab) close() {
	b.client.conn.WriteControl(websocket.CloseMessage, websocket.FormatCloseMessage(websocket.CloseGoingAway, ""), time.Now().Add(time.Second))
	<-b.gone
	b.client.conn.Close()
}

// cut closes the tab's connection without sending a close frame.
func (b *tab) cut() {
	b.client.conn.NetConn().Close()
	<-b.gone
}

// owners returns how many partitions each member of the tabs' group owns, as in "a=3 b=3". It returns "" while the
// group is not Stable.
func (s *server) owners() string {
	s.t.Helper()
	main, _ := s.rooms.Find(host.MainCode)
	var parts []string
	err := main.Look(func(w *sim.World) {
		g, ok := w.Engine().Group(host.TabsGroup)
		if !ok || g.State != protocol.GroupStable {
			return
		}
		taken := map[int32]bool{}
		for _, m := range w.Engine().Members(g.ID, nil) {
			assignment, err := assignor.ParseAssignment(m.Assignment)
			if err != nil {
				s.t.Error(err)
			}
			n := 0
			for _, topic := range assignment.Partitions {
				for _, p := range topic.Partitions {
					if taken[p] {
						s.t.Errorf("partition %d has two owners", p)
					}
					taken[p] = true
					n++
				}
			}
			parts = append(parts, fmt.Sprintf("%s=%d", m.ClientID, n))
		}
	})
	if err != nil {
		s.t.Fatal(err)
	}
	slices.Sort(parts)
	return strings.Join(parts, " ")
}

// waitForOwners waits until the method owners returns the wanted text. It returns how long it waited.
func (s *server) waitForOwners(want string) time.Duration {
	s.t.Helper()
	began, tick := time.Now(), time.NewTicker(10*time.Millisecond) // the clock is synctest's fake clock
	defer tick.Stop()
	for s.owners() != want {
		if time.Since(began) > time.Minute {
			s.t.Fatalf("the owners are %q after a minute, want %q", s.owners(), want)
		}
		<-tick.C
	}
	return time.Since(began)
}

// TestTabsShareAGroup checks that tabs share the partitions of a group. A closed tab leaves the group at once. A
// tab that freezes or loses its connection is removed when its session times out.
func TestTabsShareAGroup(t *testing.T) {
	for _, c := range []struct {
		name    string
		end     func(b *tab)
		at      time.Duration // the minimum time until the other tab owns all partitions
		maximum time.Duration
	}{
		// The remaining tab learns about the rebalance from its next heartbeat, so allow one heartbeat interval.
		{"closed", (*tab).close, 0, 4 * time.Second},
		{"cut", (*tab).cut, sessionTimeout - 4*time.Second, sessionTimeout + 4*time.Second},
		{"frozen", func(b *tab) { b.orders <- "freeze" }, sessionTimeout - 4*time.Second, sessionTimeout + 4*time.Second},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := start(t)
				a := s.takeSeat("a")
				s.waitForOwners("a=6")
				b := s.takeSeat("b")
				s.waitForOwners("a=3 b=3")
				c.end(b)
				if took := s.waitForOwners("a=6"); took < c.at || took > c.maximum {
					t.Errorf("the remaining tab owned all partitions after %v, want %v to %v", took, c.at, c.maximum)
				}
				back := s.takeSeat("b2")
				s.waitForOwners("a=3 b2=3")
				back.close()
				a.close()
				b.client.conn.Close()
			})
		})
	}
}

// TestGoodbyes checks that a tab leaves its group at once only for the close codes of a normal close.
func TestGoodbyes(t *testing.T) {
	for _, c := range []struct {
		code   int
		polite bool
	}{
		{websocket.CloseNormalClosure, true}, {websocket.CloseGoingAway, true}, {websocket.CloseNoStatusReceived, true},
		{websocket.CloseInternalServerErr, false}, {4000, false},
	} {
		t.Run(fmt.Sprint(c.code), func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := start(t)
				b := s.takeSeat("b")
				s.waitForOwners("b=6")
				message := websocket.FormatCloseMessage(c.code, "")
				if c.code == websocket.CloseNoStatusReceived {
					message = nil
				}
				b.client.conn.WriteControl(websocket.CloseMessage, message, time.Now().Add(time.Second))
				<-b.gone
				synctest.Wait()
				main, _ := s.rooms.Find(host.MainCode)
				main.Look(func(w *sim.World) {
					g, _ := w.Engine().Group(host.TabsGroup)
					if left := g.MemberCount == 0; left != c.polite {
						t.Errorf("whether the member left the group: got %v, want %v", left, c.polite)
					}
				})
				b.client.conn.Close()
			})
		})
	}
}

// TestGoodbyeOfAPage checks that a tab leaves its group after the page's Goodbye request, even if its socket stays
// open.
func TestGoodbyeOfAPage(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		a, b := s.takeSeat("a"), s.takeSeat("b")
		s.waitForOwners("a=3 b=3")
		b.orders <- "freeze"
		s.sockets.Goodbye(httptest.NewRecorder(), httptest.NewRequest("POST", "/room/main/socket?tab=b", nil))
		if took := s.waitForOwners("a=6"); took >= sessionTimeout-4*time.Second {
			t.Errorf("the remaining tab owned all partitions after %v, want this well before the session timeout", took)
		}
		a.close()
		b.client.conn.Close()
	})
}
