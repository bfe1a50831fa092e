package host

import (
	"bytes"
	"encoding/binary"
	"fmt"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
	"partita/engine/room/full"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

// pullSize returns the packet that asks for the i-th of 2,000 different pictures.
func pullSize(i int) []byte {
	return fmt.Appendf([]byte{room.ToPull, 48, 0}, "\n%d %d group ", 288+i%50*24, 264+i/50%30*24)
}

func enterAs(t *testing.T, h *Host, who room.Visitor, hello room.Hello) *guestPeer {
	t.Helper()
	p := &guestPeer{h: h}
	var err error
	if p.s, err = h.Open(p, who); err != nil {
		t.Fatal(err)
	}
	p.sendPacket(t, room.AppendHello(nil, hello)...)
	return p
}

// TestManySizesDelayOnlyTheirGuest lets one guest ask for 900 pictures. Everybody else must be in the next round.
func TestManySizesDelayOnlyTheirGuest(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h := visit(t, rooms, "main")
		for i := range 900 {
			enterAs(t, h, room.Visitor{Host: "/10.0.0.1", Browser: "eve", Standing: room.Participant}, room.Hello{}).sendPacket(t, pullSize(i)...)
		}
		for i, who := range []room.Visitor{
			{Host: "/10.0.0.1", Browser: "teacher", Standing: room.Presenter},
			{Host: "/10.0.0.1", Browser: "ann", Standing: room.Participant},
			{Host: "/10.0.0.2", Browser: "bob", Standing: room.Participant},
		} {
			p := enterAs(t, h, who, room.Hello{})
			p.sendPacket(t, pullSize(1000+i)...)
			time.Sleep(frameInterval)
			synctest.Wait()
			if len(p.received().frames) != 1 {
				t.Errorf("%s has no picture after one round", who.Browser)
			}
		}
	})
}

// TestAFloodDoesNotFillTheRecording lets a participant's tab send as fast as it can for 5 s.
func TestAFloodDoesNotFillTheRecording(t *testing.T) {
	command := func(cmd protocol.Command) []byte {
		return codec.AppendCommand(append(binary.LittleEndian.AppendUint64([]byte{room.ToCommand}, 1), 0), cmd)
	}
	for name, packet := range map[string]func(i int) []byte{
		"reports": func(i int) []byte { // The consumer freezes and runs in turn.
			report := append([]byte{room.ToReport}, make([]byte, 23)...)
			report[10] = byte(rebalance.Frozen) << 4 * byte(i%2)
			return report
		},
		"heartbeats": func(i int) []byte { return command(&protocol.Heartbeat{Group: "billing", Member: fmt.Sprint(i)}) },
		"large heartbeats": func(i int) []byte {
			return command(&protocol.Heartbeat{Group: "billing", Member: fmt.Sprint(i, strings.Repeat("x", 30_000))})
		},
	} {
		synctest.Test(t, func(t *testing.T) {
			rooms, _ := open(t)
			h := visit(t, rooms, "main")
			eve := enterAs(t, h, room.Visitor{Host: "/10.0.0.1", Browser: "eve", Standing: room.Participant}, room.Hello{Role: room.RoleTab, Name: "Eve"})
			eve.sendPacket(t, command(&protocol.ConsumerGroupHeartbeat{Group: "billing", Member: "eve", RebalanceTimeoutMs: 1000, Subscribed: true, Owns: true})...)
			for i, sent, began := 0, 0, time.Now(); sent < 2<<20 && time.Since(began) < 5*time.Second; i++ {
				sent += len(packet(i))
				eve.sendPacket(t, packet(i)...)
			}
			file, _, _, _ := h.Run()
			if n := len(bytes.Join(file, nil)); n > 64<<10 || bytes.Contains(bytes.Join(file, nil), []byte("was full")) {
				t.Errorf("%s: the recording has %d bytes, want at most 64 KiB and no early end", name, n)
			}
		})
	}
}

// TestPauseIsSkipped stops a server for two hours. No member may time out, and the cluster must know the date.
func TestPauseIsSkipped(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h := visit(t, rooms, "main")
		h.Script("producer add p1 topic=orders rate=5/s\nconsumer add c1 group=billing topics=orders")
		time.Sleep(10 * time.Second)
		before := h.now()
		// Virtual time cannot pass while no goroutine runs. So move the past instead, which has the same effect.
		h.clock.mu.Lock()
		h.clock.read = h.clock.read.Add(-2 * time.Hour)
		h.clock.mu.Unlock()
		time.Sleep(time.Second)
		h.Picture(24, func(f *frame.Frame) {
			if passed := f.Time - int64(before); passed > 1000 || f.Trouble != "" {
				t.Errorf("%d ms have passed in the room, and it says %q", passed, f.Trouble)
			}
		})

		// The machine's date is now two hours ahead of the room's time.
		h.do(func(r *room.Room) { r.ShiftDate(7_200_000) })
		time.Sleep(time.Second)
		file, _, _, _ := h.Run()
		replay, err := room.New(room.Config{Features: full.Features(), Script: string(bytes.Join(file, nil))})
		if err != nil {
			t.Fatal(err)
		}
		h.Look(func(w *sim.World) {
			if got, want := replay.World().Wall(), w.Wall(); got != want || want-int64(w.Now()) < 7_200_000 {
				t.Errorf("the replay ends at the date %d, and the room has %d at its time %d", got, want, w.Now())
			}
		})
	})
}

// TestDateFollowsTheMachine checks that a room notices a sleep which the monotonic clock has not counted.
func TestDateFollowsTheMachine(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		rooms, _ := open(t)
		h := visit(t, rooms, "main")
		h.clock.mu.Lock()
		h.clock.elapsed -= time.Hour
		h.clock.mu.Unlock()
		time.Sleep(time.Second)
		h.Look(func(w *sim.World) {
			if ahead := w.Wall() - int64(w.Now()); ahead != time.Hour.Milliseconds() {
				t.Errorf("the cluster's date is %d ms ahead of the room's time, want an hour", ahead)
			}
		})
	})
}
