package testkit

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// Tab simulates a browser tab that is a consumer. It connects a real room.Seat to a session of a room.
type Tab struct {
	t      testing.TB
	orders chan func(now protocol.Time)
	done   chan struct{}
	runs   sync.WaitGroup
	end    sync.Once

	seat   *room.Seat // only the tab's goroutine uses seat and the fields below
	frozen bool
	page   string // the last ToPage packet from the seat
	viewer *Viewer
}

// Sit opens a tab that joins room r as a consumer. The parameter `more` holds extra consumer settings, one
// name=value per line. The optional function `next` returns a room. When the session ends, the tab reconnects to
// that room, like a browser.
func Sit(t testing.TB, r Room, name, group, topics, more string, next func() Room) *Tab {
	t.Helper()
	seat, err := room.NewSeat("room=cluster\nname=" + name + "\ngroup.id=" + group + "\ntopics=" + topics + "\n" + more)
	if err != nil {
		t.Fatal(err)
	}
	tab := &Tab{t: t, seat: seat, orders: make(chan func(protocol.Time)), done: make(chan struct{})}
	tab.connect(r)
	tab.runs.Go(func() { tab.run(next) })
	t.Cleanup(func() { tab.Close(false) })
	return tab
}

// connect opens a session in r and makes the seat send its hello.
func (b *Tab) connect(r Room) {
	b.viewer = &Viewer{t: b.t, room: r, came: make(chan struct{}, 1)}
	var err error
	if b.viewer.id, err = r.Open(b.viewer, room.Visitor{Standing: room.Participant}); err != nil {
		b.t.Errorf("opening a session for a tab: %v", err)
	}
	b.order("online")
}

func (b *Tab) order(line string) {
	if err := b.seat.Order(now(), line); err != nil {
		b.t.Errorf("the seat rejected the order %s: %v", line, err)
	}
	b.flush()
}

func now() protocol.Time { return protocol.Time(time.Now().UnixMilli()) }

func (b *Tab) run(next func() Room) {
	timer := time.NewTimer(0)
	defer timer.Stop()
	for {
		select {
		case <-b.done:
			return
		case order := <-b.orders:
			order(now())
		case <-b.viewer.came:
		case <-timer.C:
		}
		if b.frozen {
			continue // incoming packets stay queued, as in a frozen browser tab
		}
		packet, ended := b.viewer.popPacket()
		for ; packet != nil; packet, ended = b.viewer.popPacket() {
			if err := b.seat.Receive(now(), packet); err != nil {
				b.t.Errorf("the seat rejected a packet from the room: %v", err)
			}
		}
		if ended != nil && next != nil {
			b.order("offline")
			b.connect(next())
		}
		due := b.seat.Tick(now())
		b.flush()
		timer.Reset(time.Duration(max(1, due-now())) * time.Millisecond)
	}
}

// flush sends the seat's pending packets to the room. If the room rejects a packet, the session ends.
func (b *Tab) flush() {
	for packet := b.seat.Output(); packet != nil; packet = b.seat.Output() {
		if packet[0] == room.ToPage {
			b.page = string(packet)
		} else if packet[0] < room.ToPage {
			if err := b.viewer.room.Receive(b.viewer.id, slices.Clone(packet)); err != nil {
				b.viewer.End(err)
			}
		}
	}
}

// do runs the given function in the tab's goroutine and waits for it to finish.
func (b *Tab) do(order func(now protocol.Time)) {
	ready := make(chan struct{})
	select {
	case b.orders <- func(now protocol.Time) { order(now); close(ready) }:
		<-ready
	case <-b.done:
	}
}

// Freeze pauses or resumes the tab.
func (b *Tab) Freeze(frozen bool) { b.do(func(protocol.Time) { b.frozen = frozen }) }

// Says reports whether the tab's page contains the given English text.
func (b *Tab) Says(text string) (says bool) {
	b.do(func(now protocol.Time) {
		b.seat.Draw(now)
		b.flush()
		says = strings.Contains(b.page, text)
	})
	return says
}

// Records returns the records that the tab has processed, one line each, in the format of Seat.AppendHistory.
func (b *Tab) Records() (lines []string) {
	b.do(func(protocol.Time) {
		lines = strings.Split(strings.TrimSpace(string(b.seat.AppendHistory(nil))), "\n")[1:]
	})
	return lines
}

// Close closes the tab. If polite is true, the room also makes the tab's consumer leave its group.
func (b *Tab) Close(polite bool) {
	b.end.Do(func() {
		close(b.done)
		b.runs.Wait() // the goroutine may be reconnecting
		b.viewer.room.Close(b.viewer.id, polite)
	})
}
