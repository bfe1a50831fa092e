package web

import (
	"fmt"
	"net/http"
	"strings"
	"testing"
	"time"

	"partita/engine/sim"
	"partita/web/live/host"
)

// startWithStuckRoom starts a shared server whose main room holds its lock until the function release is called.
func startWithStuckRoom(t *testing.T, limit time.Duration) (s *Server, release func()) {
	limits := host.Usual
	limits.Stuck = limit
	s = startServer(t, Config{Reach: Reach{Hosts: []string{"kafka.school.example"}}, Limits: &limits})
	main, _ := s.rooms.Find("main")
	begun, released := make(chan struct{}), make(chan struct{})
	go main.Look(func(*sim.World) { close(begun); <-released })
	<-begun
	return s, func() { close(released) }
}

// TestRequestsForStuckRoomBlockNothing checks that a class which reloads a stuck room leaves the server to others.
func TestRequestsForStuckRoomBlockNothing(t *testing.T) {
	s, release := startWithStuckRoom(t, time.Hour)
	defer release()
	const reloads = 60
	for i := range reloads {
		go func() {
			if r, err := http.Get(s.URL() + []string{"/room/main", "/api/rooms/MAIN"}[i%2]); err == nil {
				r.Body.Close()
			}
		}()
	}
	for range reloads { // Each of these requests lets one more of the reloads have a turn.
		if r, _ := get(t, s.URL()+"/room/other", "localhost"); r.StatusCode != 200 {
			t.Fatalf("another room's page has the status %d", r.StatusCode)
		}
	}
}

// TestStuckRoomIsShown checks what operators, participants and presenters see of a room that was set aside.
func TestStuckRoomIsShown(t *testing.T) {
	s, release := startWithStuckRoom(t, time.Second)
	defer release()
	key := []string{"Authorization", "Bearer " + s.PresenterKey()}
	expect := func(path string, header []string, status int, want string) {
		t.Helper()
		if r, text := get(t, s.URL()+path, "localhost", header...); r.StatusCode != status || !strings.Contains(text, want) {
			t.Errorf("GET %s: got %d %s, want %d with %q", path, r.StatusCode, fmt.Sprintf("%.300q", text), status, want)
		}
	}
	expect("/room/main", nil, 503, "Its presenter can open it to begin again")
	expect("/api/rooms/main", nil, 503, "got stuck")
	expect("/healthz", nil, 200, `{"status":"degraded","stuck":1}`)
	expect("/healthz", key, 200, `"rooms":["main"]`)
	expect("/room/main", key, 200, "orders")
	runLine(t, s, "class restart", key...)
	expect("/api/rooms/main", nil, 200, "orders")
}
