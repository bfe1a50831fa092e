package host

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/sim"
)

// TestMemory checks that fast simulated producers cannot push a room far beyond its memory limit, and that a full
// room accepts records again when memory is freed.
func TestMemory(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		limits := Usual
		limits.RoomMemory = 24 << 20
		rooms, err := NewRoomsOf(Config{Log: slog.New(slog.DiscardHandler), Limits: &limits})
		if err != nil {
			t.Fatal(err)
		}
		defer rooms.Stop(t.Context())
		h := visit(t, rooms, "heavy")
		lines := new(strings.Builder)
		for i := range 20 {
			fmt.Fprintf(lines, "producer add p%d topic=orders rate=20000/s\n", i)
		}
		h.Script("topic config orders retention.bytes=-1\n" + lines.String())
		full := false
		for range 300 {
			time.Sleep(100 * time.Millisecond)
			h.Look(func(w *sim.World) {
				if holds := w.MeasureMemory(limits.RoomMemory); holds > limits.RoomMemory*5/4 {
					t.Fatalf("the room holds %d bytes, more than 1.25 times its limit of %d", holds, limits.RoomMemory)
				}
				full = full || w.Full()
			})
		}
		if !full {
			t.Error("a room with unlimited retention never became full")
		}
		lines.Reset()
		for i := range 18 { // keep two producers, enough to show that records are accepted again
			fmt.Fprintf(lines, "producer remove p%d\n", i)
		}
		h.Script("topic config orders retention.bytes=1048576\n" + lines.String())
		time.Sleep(time.Minute)
		h.Look(func(w *sim.World) {
			if w.Full() {
				t.Errorf("the room is still full after retention was reduced: it holds %d bytes", w.MeasureMemory(limits.RoomMemory))
			}
		})
	})
}

// TestRecordsMakeWay checks that a room with default retention keeps accepting records, even with a small memory
// limit. It must delete old records and its recording to free memory.
func TestRecordsMakeWay(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		limits := Usual
		limits.RoomMemory = 48 << 20
		rooms, err := NewRoomsOf(Config{Log: slog.New(slog.DiscardHandler), Limits: &limits})
		if err != nil {
			t.Fatal(err)
		}
		defer rooms.Stop(t.Context())
		h := visit(t, rooms, "long")
		large := strings.Repeat("large ", 10_000)
		for i := range 1600 { // about 100 MB in total
			if results, err := h.Script("send orders \"" + large + "\" key=" + fmt.Sprint(i)); err != nil || results[0].Error != "" {
				t.Fatalf("record %d was refused: results %v, error %v", i, results, err)
			}
			time.Sleep(20 * time.Millisecond)
		}
	})
}

// TestStopDoesNotWait checks that Stop returns when its context is done, even if a room holds its lock forever.
func TestStopDoesNotWait(t *testing.T) {
	rooms, _ := open(t)
	h := visit(t, rooms, "stuck")
	hold, _ := h.mu.lock()
	ctx, cancel := context.WithCancel(t.Context())
	cancel()
	if err := rooms.Stop(ctx); !errors.Is(err, context.Canceled) {
		t.Errorf("Stop with a locked room returned %v, want context.Canceled", err)
	}
	h.mu.unlock(hold)
}
