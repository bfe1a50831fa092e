package socket

import (
	"bytes"
	"testing"
	"testing/synctest"

	"github.com/gorilla/websocket"

	"partita/engine/room"
	"partita/web/limit"
	"partita/web/live/host"
)

// TestUnfinishedFragments checks that the fragments of an unfinished packet count against the memory limit. When
// another tab needs the memory, their sender must be disconnected with a reason.
func TestUnfinishedFragments(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		limits := host.Usual
		limits.RequestMemory = 1 << 20
		s := startWith(t, &limits)
		staller, honest := s.dial("main"), s.dial("main")
		defer honest.conn.Close()
		staller.hello(room.RoleViewer, "")
		honest.hello(room.RoleViewer, "")
		unfinished, _ := staller.conn.NextWriter(websocket.BinaryMessage)
		unfinished.Write(bytes.Repeat([]byte{room.ToScript}, 500_000))
		if synctest.Wait(); s.rooms.Door().RequestBytes() < 490_000 {
			t.Errorf("an unfinished packet of 500,000 bytes counts %d bytes", s.rooms.Door().RequestBytes())
		}
		reason := make(chan string)
		go func() { reason <- staller.expectClose(websocket.CloseTryAgainLater) }()
		honest.script(1, "#"+string(bytes.Repeat([]byte("x"), 400_000)))
		honest.read(room.FromResult)
		if got := <-reason; got != limit.ErrMemory.Error() {
			t.Errorf("got the close reason %q, want door.ErrMemory", got)
		}
	})
}

// TestNoise checks that a flood of empty fragments closes the socket with a reason, and that a flood of small
// packets does not.
func TestNoise(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := start(t).dial("main")
		c.hello(room.RoleViewer, "")
		pulls := bytes.Repeat([]byte{0x82, 0x83, 0, 0, 0, 0, room.ToPull, 24, 0}, 60_000)
		if _, err := c.conn.NetConn().Write(pulls); err != nil {
			t.Fatal(err)
		}
		c.script(1, "show topics")
		c.read(room.FromResult)
		go c.conn.NetConn().Write(append([]byte{0x02, 0x80, 0, 0, 0, 0}, bytes.Repeat([]byte{0, 0x80, 0, 0, 0, 0}, 100_000)...))
		c.conn.SetCloseHandler(func(int, string) error { return nil })
		if got := c.expectClose(websocket.CloseTryAgainLater); got != limit.ErrNoise.Error() {
			t.Errorf("got the close reason %q, want door.ErrNoise", got)
		}
	})
}
