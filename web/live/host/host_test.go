package host

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/web/limit"
)

// open creates the rooms for one test and returns them with a buffer that holds their log.
func open(t *testing.T) (*Rooms, *bytes.Buffer) {
	t.Helper()
	var log bytes.Buffer
	rooms, err := NewRooms(slog.New(slog.NewTextHandler(&log, nil)))
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), time.Minute)
		defer cancel()
		if err := rooms.Stop(ctx); err != nil {
			t.Error(err)
		}
	})
	return rooms, &log
}

func visit(t *testing.T, rooms *Rooms, code string) *Host {
	t.Helper()
	h, err := rooms.Visit(code)
	if err != nil {
		t.Fatal(err)
	}
	return h
}

// guestPeer is a Peer that records all packets and frames that it receives.
type guestPeer struct {
	h *Host
	s room.Session

	// The room writes from its own goroutine. synctest.Wait does not order a test's read before a later write.
	mu  sync.Mutex
	log peerLog
}

// peerLog is what a guestPeer has received.
type peerLog struct {
	sent   [][]byte
	frames [][]byte
	times  []time.Time // arrival time of each frame
	why    error
}

func (p *guestPeer) Send(packet []byte) {
	p.update(func(l *peerLog) { l.sent = append(l.sent, bytes.Clone(packet)) })
}

func (p *guestPeer) End(why error) { p.update(func(l *peerLog) { l.why = why }) }

func (p *guestPeer) Show(packet []byte) {
	p.update(func(l *peerLog) { l.frames, l.times = append(l.frames, packet), append(l.times, time.Now()) })
}

func (p *guestPeer) clearFrames() { p.update(func(l *peerLog) { l.frames = nil }) }

func (p *guestPeer) received() (log peerLog) {
	p.update(func(l *peerLog) { log = *l })
	return log
}

func (p *guestPeer) update(change func(*peerLog)) {
	p.mu.Lock()
	defer p.mu.Unlock()
	change(&p.log)
}

func enter(t *testing.T, h *Host, role uint8) *guestPeer {
	t.Helper()
	p := &guestPeer{h: h}
	var err error
	if p.s, err = h.Open(p, room.Visitor{Host: "/test"}); err != nil {
		t.Fatal(err)
	}
	p.sendPacket(t, room.AppendHello(nil, room.Hello{Role: role})...)
	return p
}

func (p *guestPeer) sendPacket(t *testing.T, packet ...byte) {
	t.Helper()
	if err := p.h.Receive(p.s, packet); err != nil {
		t.Fatal(err)
	}
}

func (p *guestPeer) script(t *testing.T, lines string) {
	t.Helper()
	p.sendPacket(t, append([]byte{room.ToScript, 0, 0, 0, 0}, lines...)...)
}

func (p *guestPeer) pull(t *testing.T) { t.Helper(); p.sendPacket(t, room.ToPull, 24, 0) }

// TestFrames checks that a viewer gets one frame for each frame request: about 30 a second while records move, and
// 4 a second otherwise. Viewers with the same viewport must share the frame's bytes.
func TestFrames(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h := visit(t, rooms, "main")
		a, b := enter(t, h, room.RoleViewer), enter(t, h, room.RoleViewer)
		time.Sleep(time.Second)
		synctest.Wait()
		if len(a.received().frames) != 0 {
			t.Fatalf("got %d frames before the first pull, want 0", len(a.received().frames))
		}
		a.pull(t)
		b.pull(t)
		time.Sleep(time.Second)
		synctest.Wait()
		if len(a.received().frames) != 1 || len(b.received().frames) != 1 {
			t.Fatalf("two viewers got %d and %d frames for one pull each, want 1 and 1", len(a.received().frames), len(b.received().frames))
		}
		a.pull(t)
		b.pull(t)
		synctest.Wait()
		if len(a.received().frames) == 2 && len(b.received().frames) == 2 && &a.received().frames[1][0] != &b.received().frames[1][0] {
			t.Error("two viewers with the same viewport got separately encoded frames, want one shared frame")
		}
		rate := func(seconds int) int {
			synctest.Wait()
			n := len(a.received().frames)
			for range seconds * 100 {
				a.pull(t)
				time.Sleep(10 * time.Millisecond)
			}
			synctest.Wait()
			return (len(a.received().frames) - n) / seconds
		}
		if got := rate(5); got < 3 || got > 5 {
			t.Errorf("%d frames a second while nothing moves, want 4", got)
		}
		quit := make(chan struct{})
		go func() { // a second viewer keeps sending read-only commands
			for {
				select {
				case <-quit:
					return
				case <-time.After(70 * time.Millisecond):
					b.script(t, "kafka-consumer-groups --describe --group billing\nshow groups")
					b.sendPacket(t, append([]byte{room.ToAsk, 0, 0, 0, 0}, "complete consumer "...)...)
				}
			}
		}()
		if got := rate(5); got < 3 || got > 5 {
			t.Errorf("got %d frames a second while another viewer sends read-only commands, want 4", got)
		}
		close(quit)
		if _, err := h.Script("producer add p1 topic=orders rate=50/s"); err != nil {
			t.Fatal(err)
		}
		if got := rate(5); got < 24 || got > 31 {
			t.Errorf("got %d frames a second while a producer sends, want about 30", got)
		}
		for i := 1; i < len(a.received().times); i++ {
			if d := a.received().times[i].Sub(a.received().times[i-1]); d < frameInterval {
				t.Fatalf("two frames were %v apart, want at least frameInterval", d)
			}
		}
	})
}

// TestNews checks that a change in an idle room triggers a frame at once, without waiting for stillInterval.
func TestNews(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h := visit(t, rooms, "main")
		a := enter(t, h, room.RoleViewer)
		a.pull(t)
		time.Sleep(time.Second)
		a.pull(t)
		time.Sleep(time.Second)
		a.pull(t) // gets a frame at once, because the last frame is old
		synctest.Wait()
		a.pull(t) // stays pending, because nothing has changed
		time.Sleep(frameInterval + time.Millisecond)
		synctest.Wait()
		n := len(a.received().frames)
		h.Script("topic create news partitions=1")
		time.Sleep(time.Millisecond)
		synctest.Wait()
		if len(a.received().frames) != n+1 || !bytes.Contains(a.received().frames[n], []byte("news")) {
			t.Errorf("got %d new frames, want one frame with the new topic", len(a.received().frames)-n)
		}
	})
}

// TestPanic checks that a panic ends only the affected room, with ErrBroken, and is logged once. The next visitor
// must get a new room.
func TestPanic(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, log := open(t)
		main, other := visit(t, rooms, "main"), visit(t, rooms, "other")
		a, b := enter(t, main, room.RoleViewer), enter(t, other, room.RoleViewer)
		main.Look(func(w *sim.World) { w.OnEvent = func(*protocol.Event) { panic("a mistake") } })
		if err := main.Receive(a.s, append([]byte{room.ToScript, 0, 0, 0, 0}, "topic create t partitions=1"...)); !errors.Is(err, ErrBroken) {
			t.Errorf("Receive of the packet that caused the panic returned %v, want ErrBroken", err)
		}
		if !errors.Is(a.received().why, ErrBroken) {
			t.Errorf("the session ended with %v, want ErrBroken", a.received().why)
		}
		if _, err := main.Open(a, room.Visitor{Host: "/test"}); !errors.Is(err, ErrBroken) {
			t.Errorf("Open on a broken room returned %v, want ErrBroken", err)
		}
		main.Close(a.s, true)
		if text := log.String(); strings.Count(text, "level=ERROR") != 1 || !strings.Contains(text, "a mistake") || !strings.Contains(text, "digest=") {
			t.Errorf("want exactly one error in the log, with the panic's cause and a digest; got: %s", text)
		}
		if b.received().why != nil {
			t.Errorf("the panic also ended a session in another room: %v", b.received().why)
		}
		again := visit(t, rooms, "main")
		if again == main {
			t.Fatal("Visit returned the broken room, want a new room")
		}
		enter(t, again, room.RoleViewer)
	})
}

// TestPanicInTime checks that a panic also ends the room if it happens while the room's goroutine advances time.
func TestPanicInTime(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h := visit(t, rooms, "main")
		a := enter(t, h, room.RoleViewer)
		h.Script("producer add p1 topic=orders rate=1/s")
		h.Look(func(w *sim.World) { w.OnEvent = func(*protocol.Event) { panic("a mistake") } })
		time.Sleep(5 * time.Second)
		synctest.Wait()
		if !errors.Is(a.received().why, ErrBroken) {
			t.Errorf("the session ended with %v, want ErrBroken", a.received().why)
		}
		if visit(t, rooms, "main") == h {
			t.Error("Visit returned the broken room, want a new room")
		}
	})
}

// TestIdle checks that a room without sessions closes after half an hour, and that the main room stays open.
func TestIdle(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		left, used := visit(t, rooms, "left"), visit(t, rooms, "used")
		a, b := enter(t, left, room.RoleViewer), enter(t, used, room.RoleViewer)
		a.script(t, "topic create mine")
		left.Close(a.s, true)
		time.Sleep(maxIdle - time.Second)
		if _, ok := rooms.Find("left"); !ok {
			t.Fatal("an empty room was closed before maxIdle had passed")
		}
		time.Sleep(2 * idleCheck)
		if _, ok := rooms.Find("left"); ok {
			t.Error("an empty room is still open after maxIdle")
		}
		if err := left.Receive(a.s, []byte{room.ToBye}); !errors.Is(err, ErrIdle) {
			t.Errorf("Receive on a closed room returned %v, want ErrIdle", err)
		}
		if _, ok := rooms.Find("used"); !ok || b.received().why != nil {
			t.Error("a room with an open session was closed as idle")
		}
		if _, ok := rooms.Find("main"); !ok {
			t.Error("the main room was closed as idle")
		}
	})
}

func TestCodes(t *testing.T) {
	for text, want := range map[string]string{
		"main": "main", "7F3K": "7f3k", "a-b-3": "a-b-3", strings.Repeat("x", 32): strings.Repeat("x", 32),
		"": "", strings.Repeat("x", 33): "", "a b": "", "a/b": "", "../x": "", "ä": "", "a_b": "", "<script>": "", "\u212a": "",
	} {
		got, err := ParseCode(text)
		if got != want || (err == nil) != (want != "") {
			t.Errorf("ParseCode(%q) = %q, %v; want %q", text, got, err, want)
		}
	}
}

func TestTooManyRooms(t *testing.T) {
	rooms, _ := open(t)
	for i := range Usual.Rooms - 1 {
		visit(t, rooms, "r"+strings.Repeat("x", i%30)+strings.Repeat("y", i/30))
	}
	if _, err := rooms.Visit("more"); !errors.Is(err, limit.ErrTooMany) {
		t.Errorf("Visit above the room limit returned %v, want ErrTooMany", err)
	}
	if visit(t, rooms, "RX").Code() != "rx" {
		t.Error("at the room limit, Visit(\"RX\") did not return the existing room rx")
	}
}

func TestStop(t *testing.T) {
	rooms, _ := open(t)
	h := visit(t, rooms, "main")
	a := enter(t, h, room.RoleTab)
	if err := rooms.Stop(t.Context()); err != nil {
		t.Fatal(err)
	}
	if !errors.Is(a.received().why, ErrStopping) {
		t.Errorf("the session ended with %v, want ErrStopping", a.received().why)
	}
	if _, err := rooms.Visit("main"); !errors.Is(err, ErrStopping) {
		t.Errorf("Visit after Stop returned %v, want ErrStopping", err)
	}
	if _, ok := rooms.Find("main"); ok {
		t.Error("Find still returns the main room after Stop")
	}
}

// TestMemoryIsBounded checks that retention limits a room's memory while a producer writes continuously.
func TestMemoryIsBounded(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h := visit(t, rooms, "main")
		results, err := h.Script("producer add p1 topic=orders rate=2000/s keys=k1..k60 value=" + strings.Repeat("v", 1000))
		if err != nil || results[0].Error != "" {
			t.Fatal(err, results[0].Error)
		}
		time.Sleep(2 * time.Minute)
		var held, written int64
		h.Look(func(w *sim.World) {
			topic, _ := w.Engine().Topic(TabsTopic)
			for p := range protocol.Partition(topic.Partitions) {
				v, _ := w.Engine().Partition(topic.ID, p)
				held += v.Bytes
				written += int64(v.LogEnd) * 1000
			}
		})
		if written < 100<<20 {
			t.Fatalf("the producer wrote only %d MiB, want at least 100 MiB", written>>20)
		}
		// Allow 8 MiB of retention and one extra segment for each of the 6 partitions. Add 20 MiB for the records
		// written since the last retention check.
		if held > (6*9+20)<<20 {
			t.Errorf("the topic holds %d MiB of the %d MiB written, want at most 74 MiB", held>>20, written>>20)
		}
	})
}

func TestOpening(t *testing.T) {
	r, err := Play(script.Opening, sim.Limits{})
	if err != nil {
		t.Fatal(err)
	}
	f := r.Picture(24, "")
	if len(f.Logs) != 3 || len(f.Groups) != 1 || len(f.Producers) != 1 || f.Live {
		t.Errorf("the opening frame has %d logs, %d groups, %d producers, live %v; want 3 logs, a group, a producer, live false", len(f.Logs), len(f.Groups), len(f.Producers), f.Live)
	}
	for _, s := range f.Logs {
		if s.LEO == 0 {
			t.Errorf("partition %d is empty in the opening frame, want records", s.Partition)
		}
	}
}
