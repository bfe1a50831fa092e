package web

import (
	"net"
	"net/http"
	"strings"
	"testing"
	"time"

	"github.com/gorilla/websocket"

	"partita/engine/room"
	"partita/web/live/host"
)

// TestMetrics checks that /metrics reports rooms, connections and refusals. If other machines can reach the
// server, /metrics requires the presenters' key.
func TestMetrics(t *testing.T) {
	s, key, _ := startSharedServer(t)
	if r, _ := get(t, s.URL()+"/metrics", "localhost"); r.StatusCode != http.StatusUnauthorized {
		t.Errorf("GET /metrics as a participant: got status %d, want 401", r.StatusCode)
	}
	get(t, s.URL()+"/", "evil.example")
	runLine(t, s, "send orders hello")
	runLine(t, s, "topic delete orders")
	conn, _, err := websocket.DefaultDialer.Dial("ws://"+s.Addr()+"/room/main/socket", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	conn.WriteMessage(websocket.BinaryMessage, room.AppendHello(nil, room.Hello{}))
	conn.ReadMessage() // wait for the welcome packet
	r, text := get(t, s.URL()+"/metrics", "localhost", "Authorization", "Bearer "+key)
	if r.StatusCode != 200 || !strings.HasPrefix(r.Header.Get("Content-Type"), "text/plain") {
		t.Fatal(r.StatusCode, text)
	}
	for _, want := range []string{"partita_rooms 1", `partita_room_viewers{room="main"} 1`, `partita_room_members{room="main"} 0`, `partita_room_records{room="main"} `, `partita_room_behind_seconds{room="main"} `, `partita_room_troubles{kind="unread",room="main"} 0`, `partita_room_verdict{room="main"} 0`,
		`partita_connections{of="clients"} 1`, `partita_connections{of="requests"} `, `partita_refusals_total{kind="host names"} 1`, `partita_refusals_total{kind="rights"} 2`, "process_resident_memory_bytes ", "go_goroutines "} {
		if !strings.Contains(text, "\n"+want) {
			t.Errorf("/metrics has no line that starts with %s", want)
		}
	}
	alone := startServer(t, Config{})
	if r, _ := get(t, alone.URL()+"/metrics", "localhost"); r.StatusCode != 200 {
		t.Errorf("GET /metrics on a local-only server: got status %d, want 200", r.StatusCode)
	}
}

// TestConnections checks that the server refuses connections over the limit for one address, and keeps serving the
// existing connections.
func TestConnections(t *testing.T) {
	limits := host.Usual
	limits.AddressPageConnections, limits.AddressConnections = 3, 1
	s := startServer(t, Config{Limits: &limits})
	conn, _, err := websocket.DefaultDialer.Dial("ws://"+s.Addr()+"/room/main/socket", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer conn.Close()
	conn.WriteMessage(websocket.BinaryMessage, room.AppendHello(nil, room.Hello{}))
	if _, packet, err := conn.ReadMessage(); err != nil {
		t.Fatal(packet, err)
	}
	second, _, err := websocket.DefaultDialer.Dial("ws://"+s.Addr()+"/room/main/socket", nil)
	if err != nil {
		t.Fatal(err)
	}
	defer second.Close()
	if _, _, err := second.ReadMessage(); !websocket.IsCloseError(err, websocket.CloseTryAgainLater) || !strings.Contains(err.Error(), "your address has too many") {
		t.Errorf("second WebSocket from the same address: got error %v, want close code TryAgainLater", err)
	}
	// A refused WebSocket counts as an HTTP connection until the server has read its close frame.
	waitUntil(t, "the refused WebSocket is closed", func() bool { return s.rooms.Figures().PageConnections == 0 })

	// Ten idle connections: three fill the limit, and seven are refused.
	silent := make([]net.Conn, 10)
	for i := range silent {
		if silent[i], err = net.Dial("tcp", s.Addr()); err != nil {
			t.Fatal(err)
		}
		defer silent[i].Close()
	}
	waitUntil(t, "seven are refused", func() bool { return s.rooms.Figures().Refusals["connections of one address"] == 8 })
	if f := s.rooms.Figures(); f.PageConnections != 3 {
		t.Errorf("got %d open connections from one address, want 3", f.PageConnections)
	}
	conn.WriteMessage(websocket.BinaryMessage, append([]byte{2, 0, 0, 0, 0}, "show topics"...))
	if _, packet, err := conn.ReadMessage(); err != nil || packet[5] != 0 {
		t.Errorf("command on the first WebSocket: got packet %q, error %v; want success", packet, err)
	}
	for _, c := range silent {
		c.Close()
	}
	waitUntil(t, "their places are free", func() bool { return s.rooms.Figures().PageConnections == 0 })
	if r, _ := get(t, s.URL()+"/healthz", "localhost"); r.StatusCode != 200 {
		t.Errorf("GET /healthz after closing the idle connections: got status %d, want 200", r.StatusCode)
	}
}

// waitUntil polls until happened returns true. It fails the test after 30 seconds.
func waitUntil(t *testing.T, what string, happened func() bool) {
	t.Helper()
	again := time.NewTicker(time.Millisecond)
	defer again.Stop()
	for limit := time.After(30 * time.Second); !happened(); {
		select {
		case <-again.C:
		case <-limit:
			t.Fatal("timed out waiting until " + what)
		}
	}
}
