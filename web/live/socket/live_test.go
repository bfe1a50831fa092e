package socket

import (
	"bytes"
	"io"
	"net/http"
	"strings"
	"testing"
	"testing/synctest"
	"time"

	"github.com/gorilla/websocket"

	"partita/engine/room"
	"partita/web/limit"
	"partita/web/live/host"
)

func TestPacketsGoBothWays(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := start(t).dial("main")
		defer c.conn.Close()
		c.hello(room.RoleViewer, "")
		c.script(7, "show topics")
		if got := c.read(room.FromResult); got[1] != 7 {
			t.Errorf("got the result of script %d, want script 7", got[1])
		}
		c.pull()
		if got := c.read(room.FromFrame); len(got) < 100 {
			t.Errorf("got a frame of %d bytes, want at least 100", len(got))
		}
	})
}

// TestRefusals checks that an invalid packet closes the socket with the reason in the close frame, and that other
// sockets continue to work.
func TestRefusals(t *testing.T) {
	for _, c := range []struct {
		name    string
		kind    int
		packet  []byte
		code    int
		because string
	}{
		{"oversized", websocket.BinaryMessage, append([]byte{room.ToScript}, make([]byte, room.MaxPacket)...), 1009, "1 MiB"},
		{"text", websocket.TextMessage, []byte("hello"), 1003, "binary"},
		{"unknown type", websocket.BinaryMessage, []byte{200, 1, 2}, 1008, "packet"},
		{"empty", websocket.BinaryMessage, nil, 1008, "packet"},
		{"garbage", websocket.BinaryMessage, bytes.Repeat([]byte{0xff}, 900), 1008, "packet"},
		{"a cut command", websocket.BinaryMessage, []byte{room.ToCommand, 1}, 1008, ""},
		{"a hello of an older page", websocket.BinaryMessage, []byte{room.ToHello, room.Version - 1, room.RoleTab, 0}, 1008, "the server has been updated"},
		{"a second hello", websocket.BinaryMessage, []byte{room.ToHello, room.Version, room.RoleViewer, 0}, 1008, "hello"},
	} {
		t.Run(c.name, func(t *testing.T) {
			synctest.Test(t, func(t *testing.T) {
				s := start(t)
				client, other := s.dial("main"), s.dial("main")
				client.hello(room.RoleTab, "c1")
				other.hello(room.RoleViewer, "")
				go client.conn.WriteMessage(c.kind, c.packet)
				if text := client.expectClose(c.code); !strings.Contains(text, c.because) {
					t.Errorf("got the close reason %q, want it to contain %q", text, c.because)
				}
				other.script(1, "show topics")
				other.read(room.FromResult)
				other.conn.Close()
			})
		})
	}
}

// TestBrokenFrames checks that the server closes a socket that sends invalid WebSocket frames.
func TestBrokenFrames(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := start(t).dial("main")
		c.hello(room.RoleViewer, "")
		raw := c.conn.NetConn()
		go raw.Write(bytes.Repeat([]byte{0xff}, 64))
		if _, err := io.Copy(io.Discard, raw); err != nil {
			t.Errorf("got %v while reading, want the server to close the connection", err)
		}
	})
}

func TestRoomsThatCannotBeHad(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		if text := s.dial("no_such_code").expectClose(websocket.ClosePolicyViolation); text != host.ErrCode.Error() {
			t.Errorf("invalid room code: got the close reason %q, want host.ErrCode", text)
		}
		for i := range host.Usual.Rooms - 1 {
			if _, err := s.rooms.Visit("r" + strings.Repeat("x", i%30) + string(rune('a'+i/30))); err != nil {
				t.Fatal(err)
			}
		}
		if text := s.dial("one-more").expectClose(websocket.CloseTryAgainLater); !strings.HasPrefix(limit.ErrTooMany.Error(), text[:40]) {
			t.Errorf("too many rooms: got the close reason %q, want door.ErrTooMany", text)
		}
	})
}

func TestOtherOrigins(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		for origin, ok := range map[string]bool{
			"http://partita.test": true, "https://PARTITA.test": true,
			"http://partita.test:81": false, "http://elsewhere.test": false, "null": false,
		} {
			conn, response, err := s.try("main", http.Header{"Origin": {origin}})
			if (err == nil) != ok {
				t.Errorf("origin %s was wrongly accepted or refused (error: %v)", origin, err)
			}
			if conn != nil {
				conn.Close()
			} else if response.StatusCode != http.StatusForbidden {
				t.Errorf("origin %s: got status %d, want 403", origin, response.StatusCode)
			}
		}
	})
}

// TestSlowViewer checks that pictures do not pile up for a viewer that does not read. When the viewer reads again,
// it gets at most two pictures.
func TestSlowViewer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		slow, quick := s.dial("main"), s.dial("main")
		slow.hello(room.RoleViewer, "")
		quick.hello(room.RoleViewer, "")
		for range 20 {
			slow.pull()
			quick.pull()
			quick.read(room.FromFrame)
		}
		time.Sleep(writeTimeout / 2)
		frames := 0
		slow.conn.SetReadDeadline(time.Now().Add(time.Second))
		for {
			_, packet, err := slow.conn.ReadMessage()
			if err != nil {
				break
			}
			if packet[0] == room.FromFrame {
				frames++
			}
		}
		// One picture was already being written, and the other is the newest.
		if frames < 1 || frames > 2 {
			t.Errorf("a viewer that did not read during 20 frames got %d frames, want 1 or 2", frames)
		}
		quick.conn.Close()
		slow.conn.Close()
	})
}

// TestFrozenTab checks that the server disconnects a tab that does not read, so that the tab's queue cannot grow
// without limit.
func TestFrozenTab(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		c := s.dial("main")
		c.hello(room.RoleViewer, "")
		began := time.Now()
		for {
			packet := append([]byte{room.ToScript, 0, 0, 0, 0}, bytes.Repeat([]byte("show topics\n"), 500)...)
			if c.conn.WriteMessage(websocket.BinaryMessage, packet) != nil {
				break
			}
			time.Sleep(time.Millisecond)
			if time.Since(began) > time.Minute {
				t.Fatal("the socket of a tab that does not read is still open after a minute")
			}
		}
		if took := time.Since(began); took > writeTimeout+goodbyeTimeout {
			t.Errorf("the tab was disconnected after %v, want at most writeTimeout + goodbyeTimeout", took)
		}
	})
}

// TestSilentPeer checks that the server closes a socket whose client does not answer pings.
func TestSilentPeer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := start(t).dial("main")
		c.hello(room.RoleViewer, "")
		c.conn.SetPingHandler(func(string) error { return nil })
		began := time.Now()
		c.conn.ReadMessage()
		if took := time.Since(began); took != pongTimeout {
			t.Errorf("the socket was closed after %v, want %v", took, pongTimeout)
		}
	})
}

// TestQuietPeer checks that an idle client stays connected as long as it answers pings, and that the server
// answers the client's pings.
func TestQuietPeer(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		c := start(t).dial("main")
		c.hello(room.RoleViewer, "")
		time.AfterFunc(10*time.Minute, func() { c.script(3, "show topics") })
		c.read(room.FromResult)
		c.conn.WriteControl(websocket.PingMessage, []byte("you?"), time.Now().Add(time.Second))
		answered := false
		c.conn.SetPongHandler(func(data string) error { answered = data == "you?"; c.conn.Close(); return nil })
		c.conn.ReadMessage()
		if !answered {
			t.Error("the server did not answer a ping")
		}
	})
}

func TestServerStops(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		c := s.dial("main")
		c.hello(room.RoleTab, "c1")
		go s.rooms.Stop(t.Context())
		if text := c.expectClose(websocket.CloseGoingAway); text != host.ErrStopping.Error() {
			t.Errorf("got the close reason %q, want host.ErrStopping", text)
		}
	})
}

func TestCloseReasonsFit(t *testing.T) {
	for _, reason := range []string{"", "short", strings.Repeat("x", 300), strings.Repeat("ü", 300), strings.Repeat("音", 60) + "x"} {
		frame := appendClose(nil, 1008, reason)
		if len(frame) != 2+int(frame[1]) || frame[1] > maxControlPayload {
			t.Errorf("a close frame of %d bytes has the payload length %d, want the frame size minus 2, and at most 125", len(frame), frame[1])
		}
		if !strings.HasPrefix(reason, string(frame[4:])) || len(reason) > 200 && frame[1] < maxControlPayload-4 {
			t.Errorf("the reason %q was truncated to %q, want the longest prefix that fits", reason, frame[4:])
		}
	}
}

func TestHeaders(t *testing.T) {
	for size, want := range map[int][]byte{
		0: {0x82, 0}, 125: {0x82, 125}, 126: {0x82, 126, 0, 126}, 65535: {0x82, 126, 255, 255},
		65536: {0x82, 127, 0, 0, 0, 0, 0, 1, 0, 0},
	} {
		if got := appendHeader(nil, websocket.BinaryMessage, size); !bytes.Equal(got, want) {
			t.Errorf("the header for %d bytes is % x, want % x", size, got, want)
		}
	}
}

// TestSilent checks that the server soon closes a socket that never sends a packet, so that the socket does not
// block a connection slot. A tab that has sent its hello can stay idle.
func TestSilent(t *testing.T) {
	synctest.Test(t, func(t *testing.T) {
		s := start(t)
		silent, quiet := s.dial("main"), s.dial("main")
		quiet.hello(room.RoleViewer, "")
		if text := silent.expectClose(websocket.CloseTryAgainLater); text != errSilent.Error() {
			t.Errorf("got the close reason %q, want errSilent", text)
		}
		quiet.script(1, "show topics")
		quiet.read(room.FromResult)
		quiet.conn.Close()
	})
}
