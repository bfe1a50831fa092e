package watchtest

import (
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"partita/engine/protocol"
	"partita/engine/room"
)

// Tab is a browser tab that is a consumer: the engine's own seat, in a session of a room.
type Tab struct {
	t      testing.TB
	orders chan func(now protocol.Time)
	done   chan struct{}
	end    sync.Once

	seat   *room.Seat // only its goroutine uses these
	frozen bool
	page   string // the last picture that the seat drew
	viewer *Viewer
}

// Sit opens a tab that takes a seat, with more settings of a consumer (name=value, a line each).
// When its room ends it does what a browser does: next gives the room where it goes on.
func Sit(t testing.TB, r Room, name, group, topics, more string, next func() Room) *Tab {
	t.Helper()
	seat, err := room.NewSeat("room=cluster\nname=" + name + "\ngroup.id=" + group + "\ntopics=" + topics + "\n" + more)
	if err != nil {
		t.Fatal(err)
	}
	tab := &Tab{t: t, seat: seat, orders: make(chan func(protocol.Time)), done: make(chan struct{})}
	tab.enter(r)
	go tab.run(next)
	t.Cleanup(func() { tab.Close(false) })
	return tab
}

// enter opens a session and greets.
func (b *Tab) enter(r Room) {
	b.viewer = &Viewer{t: b.t, room: r, came: make(chan struct{}, 1)}
	var err error
	if b.viewer.id, err = r.Open(b.viewer, room.Visitor{Standing: room.Participant}); err != nil {
		b.t.Errorf("a tab may not come in: %v", err)
	}
	b.order("online")
}

func (b *Tab) order(line string) {
	if err := b.seat.Order(now(), line); err != nil {
		b.t.Errorf("a seat: %s: %v", line, err)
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
			continue // what comes waits in the browser
		}
		packet, ended := b.viewer.take()
		for ; packet != nil; packet, ended = b.viewer.take() {
			if err := b.seat.Receive(now(), packet); err != nil {
				b.t.Errorf("a seat: %v", err)
			}
		}
		if ended != nil && next != nil {
			b.order("offline")
			b.enter(next())
		}
		due := b.seat.Tick(now())
		b.flush()
		timer.Reset(time.Duration(max(1, due-now())) * time.Millisecond)
	}
}

// flush sends what the seat has to say. A session that has ended takes nothing more.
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

// do runs something in the tab's goroutine.
func (b *Tab) do(order func(now protocol.Time)) {
	ready := make(chan struct{})
	select {
	case b.orders <- func(now protocol.Time) { order(now); close(ready) }:
		<-ready
	case <-b.done:
	}
}

// Freeze stops the tab, or lets it go on.
func (b *Tab) Freeze(frozen bool) { b.do(func(protocol.Time) { b.frozen = frozen }) }

// Says reports whether the tab's picture contains an English text.
func (b *Tab) Says(text string) (says bool) {
	b.do(func(now protocol.Time) {
		b.seat.Draw(now)
		b.flush()
		says = strings.Contains(b.page, text)
	})
	return says
}

// Records lists what the tab has processed: a line each, as Seat.AppendHistory writes it.
func (b *Tab) Records() (lines []string) {
	b.do(func(protocol.Time) {
		lines = strings.Split(strings.TrimSpace(string(b.seat.AppendHistory(nil))), "\n")[1:]
	})
	return lines
}

// Close ends the tab. A polite one has left its group when its session ends.
func (b *Tab) Close(polite bool) {
	b.end.Do(func() {
		close(b.done)
		b.viewer.room.Close(b.viewer.id, polite)
	})
}
