package host

import (
	"bytes"
	"errors"
	"log/slog"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"partita/engine/explain/frame"
	"partita/engine/room"
	"partita/engine/sim"
)

// channelPeer is a Peer that reports its frames and its end through channels.
type channelPeer struct {
	shown  chan struct{}
	ended  chan error
	onShow func() // may be nil
}

func (p *channelPeer) Send([]byte)   {}
func (p *channelPeer) End(why error) { p.ended <- why }
func (p *channelPeer) Show([]byte) {
	if p.onShow != nil {
		p.onShow()
	}
	p.shown <- struct{}{}
}

func watchRoom(t *testing.T, h *Host, onShow func()) (*channelPeer, room.Session) {
	t.Helper()
	p := &channelPeer{make(chan struct{}, 1), make(chan error, 2), onShow}
	s, err := h.Open(p, room.Visitor{Host: "/test"})
	if err = errors.Join(err, h.Receive(s, room.AppendHello(nil, room.Hello{}))); err != nil {
		t.Fatal(err)
	}
	return p, s
}

// endlessLoop spins until its field stop is set. It closes begun first.
type endlessLoop struct {
	begun chan struct{}
	stop  atomic.Bool
}

func (l *endlessLoop) run() {
	for close(l.begun); !l.stop.Load(); {
	}
}

type lockedBuffer struct {
	sync.Mutex
	bytes.Buffer
}

func (b *lockedBuffer) Write(p []byte) (int, error) {
	b.Lock()
	defer b.Unlock()
	return b.Buffer.Write(p)
}

// openWithOneProcessor returns rooms in which one stuck turn could take all processors, and a loop that ends with
// the test. These tests use real time, because virtual time stands still while a goroutine spins.
func openWithOneProcessor(t *testing.T, stuck time.Duration) (*Rooms, *endlessLoop, *lockedBuffer) {
	limits, log, loop := Usual, &lockedBuffer{}, &endlessLoop{begun: make(chan struct{})}
	limits.Processors, limits.Stuck = 1, stuck
	rooms, err := NewRoomsOf(Config{Log: slog.New(slog.NewTextHandler(log, nil)), Limits: &limits})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { loop.stop.Store(true) })
	return rooms, loop, log
}

// TestStuckRoomLeavesFramesToOthers plants an endless loop under one room's lock. The main room must send frames
// long before the watchdog acts.
func TestStuckRoomLeavesFramesToOthers(t *testing.T) {
	for name, plant := range map[string]func(t *testing.T, h *Host, loop func()){
		"in a request": func(_ *testing.T, h *Host, loop func()) { go h.Look(func(*sim.World) { loop() }) },
		"in the room's goroutine": func(t *testing.T, h *Host, loop func()) {
			_, s := watchRoom(t, h, loop)
			go h.Receive(s, []byte{room.ToPull, 48, 0})
		},
	} {
		t.Run(name, func(t *testing.T) {
			rooms, loop, _ := openWithOneProcessor(t, time.Hour)
			main, stuck := visit(t, rooms, MainCode), visit(t, rooms, "stuck")
			_, asker := watchRoom(t, stuck, nil)
			plant(t, stuck, loop.run)
			<-loop.begun
			stuck.wakeLoop()
			for range 100 {
				go stuck.Receive(asker, trialPacket("begin"))
			}
			viewer, s := watchRoom(t, main, nil)
			for range 5 {
				main.Receive(s, []byte{room.ToPull, 48, 0})
				<-viewer.shown
			}
			loop.stop.Store(true)
			rooms.Stop(t.Context())
		})
	}
}

// TestStuckRoomIsSetAside checks that everybody who waits for a stuck room gets an answer, and that only a presenter
// begins the room again.
func TestStuckRoomIsSetAside(t *testing.T) {
	rooms, loop, log := openWithOneProcessor(t, time.Second)
	stuck := visit(t, rooms, MainCode)
	viewer, s := watchRoom(t, stuck, nil)
	returned, waited := make(chan error, 1), make(chan error)
	go func() { returned <- stuck.doFor(s, 0, func(*room.Room) { loop.run() }) }()
	<-loop.begun
	go func() { waited <- stuck.Receive(s, []byte{room.ToPull, 48, 0}) }()
	go func() { waited <- stuck.Look(func(*sim.World) {}) }()
	for _, err := range []error{<-waited, <-waited, <-viewer.ended} {
		if !errors.Is(err, ErrStuck) {
			t.Errorf("a visitor of the stuck room got %v, want ErrStuck", err)
		}
	}
	log.Lock()
	if text := log.String(); !strings.Contains(text, `a room is stuck, and was set aside" room=main`) || !strings.Contains(text, "(*endlessLoop).run") {
		t.Errorf("the log names neither the room nor the loop:\n%s", text)
	}
	log.Unlock()

	presenter := &room.Visitor{Standing: room.Presenter}
	rooms.Picture(&room.Visitor{Standing: room.Participant}, MainCode, 24, func(*frame.Frame) {})
	if h, _ := rooms.VisitBy(presenter, MainCode); h != stuck {
		t.Error("a participant's page or a presenter's reconnect has begun the room again")
	}
	rooms.Picture(presenter, MainCode, 24, func(*frame.Frame) {})
	again, _ := rooms.VisitBy(presenter, MainCode)
	if results, err := again.Script("topic create fresh"); err != nil || results[0].Error != "" {
		t.Fatalf("the presenter's new room answers %v, %v", results, err)
	}
	if got := rooms.Stuck(); !slices.Equal(got, []string{MainCode}) {
		t.Errorf("got the stuck rooms %q while the loop runs, want main", got)
	}
	if err := rooms.Stop(t.Context()); err != nil {
		t.Errorf("the server does not stop while the loop runs: %v", err)
	}
	loop.stop.Store(true)
	if err := <-returned; !errors.Is(err, ErrStuck) || rooms.Stuck() != nil {
		t.Errorf("after the loop's end: got %v and the stuck rooms %q, want ErrStuck and none", err, rooms.Stuck())
	}
}
