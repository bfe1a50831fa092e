//go:build siege

package abuse

import (
	"context"
	"fmt"
	"os"
	"regexp"
	"slices"
	"strconv"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/gorilla/websocket"
)

// floodAttack is an attack by many connections at once. Each connection stays within the limits for one connection.
type floodAttack struct {
	name    string
	sockets int
	// run makes one connection's attack until ctx ends or the server closes the connection. It calls tried after
	// each attempt.
	run func(r *raider, tried func())
}

// floodKind is a known attack together with its variants. They run at the same time, in the room with the given
// code.
type floodKind struct {
	name, room   string
	setup        []string // a presenter's script lines that prepare the room
	floodAttacks []floodAttack
	// check is optional. It runs during the raids, and returns an error if they have harmed an honest user.
	check func(honest *person, code string) error
}

// raider is one connection of a raid.
type raider struct {
	*person
	ctx    context.Context
	room   string
	number int // unique among the raiders of a kind
}

// raiderAddresses is the number of IP addresses that the raiders share.
const raiderAddresses = 5

// minFrames is the number of frames that the honest viewer must get during each kind of raid.
const minFrames = 10

// TestDoor checks that the server stays within its memory and serves an honest viewer during each kind of raid.
// The viewer shares its address with a fifth of the raiders, as a pupil shares the address of a school.
//
// If $PARTITA_SOAK is set, its duration is divided among the kinds, and the raids open all their sockets.
// Otherwise they open a quarter, and slowFloodKinds is left out. The test log shows the viewer's frame rate.
func TestDoor(t *testing.T) {
	s := start(t, "--max-room-memory", "64", "--max-memory", "256", "--max-request-memory", "64", "--max-answer-memory", "32")
	kinds, duration, divisor := floodKinds, time.Duration(0), 4
	if os.Getenv("PARTITA_SOAK") != "" {
		kinds = slices.Concat(floodKinds, slowFloodKinds)
		duration, divisor = length(t)/time.Duration(len(kinds)), 1
	}
	for _, kind := range kinds {
		if !t.Run(kind.name, func(t *testing.T) { s.withstand(t, &kind, duration, divisor) }) {
			return
		}
	}
	s.waitUntil("the raiders' requests are released", func() bool { return s.metrics()["partita_request_bytes"] < 64<<10 })
}

// withstand runs the raids of one kind for at least the given duration.
func (s *server) withstand(t *testing.T, kind *floodKind, duration time.Duration, divisor int) {
	honest := s.person(1)
	defer honest.web.CloseIdleConnections()
	header := []string{"Cookie", cookie(-1)}
	if kind.room == clusterRoom {
		header = asPresenter
	}
	viewer, err := honest.watch(kind.room, "", header...)
	if err == nil {
		defer viewer.Close()
		err = awaitFrame(viewer)
	}
	for _, line := range append([]string{"producer add honest topic=orders rate=30/s"}, kind.setup...) {
		if err == nil && kind.room != clusterRoom {
			_, err = honest.script(t.Context(), kind.room, line)
		}
	}
	if err != nil {
		t.Fatalf("preparing the room: %v", err)
	}

	linesBefore, began := s.lines.Load(), time.Now()
	pending, retreat := s.floodAttack(kind, divisor)
	defer retreat()
	frames, longest := 0, time.Duration(0)
	for left, enough := minFrames, began.Add(duration); left > 0 || time.Now().Before(enough); frames++ {
		asked := time.Now()
		if err := awaitFrame(viewer); err != nil {
			t.Fatalf("the honest viewer got no frame after %d frames: %v", frames, err)
		}
		if longest = max(longest, time.Since(asked)); pending.Load() == 0 {
			left--
		} else if time.Since(began) > patience {
			t.Fatalf("%d raiders are still not served or refused", pending.Load())
		}
	}
	rate := float64(frames) / time.Since(began).Seconds()
	if kind.check != nil {
		if err := kind.check(s.person(9), kind.room); err != nil {
			t.Error(err)
		}
	}
	if err := checkAccess(s.person(9)); err != nil {
		t.Errorf("an honest visitor got an error: %v", err)
	}
	peak, lines := s.peakMemory(), s.lines.Load()-linesBefore
	t.Logf("%.0f frames/s, longest wait %v, peak memory %d MB, %d log lines", rate, longest.Round(time.Millisecond), peak>>20, lines)
	if peak > maxMemoryBytes {
		t.Errorf("the server has used %d MB of resident memory, more than maxMemoryBytes", peak>>20)
	}
	// A few warnings may each be logged once a second, so the allowed number of lines grows with the elapsed time.
	if allowed := 5 * int64(2+time.Since(began).Seconds()); lines > allowed {
		t.Errorf("the server logged %d lines, want at most %d. Log refusals with Door.Warn", lines, allowed)
	}
}

// floodAttack starts the raids of a kind from all addresses. pending counts the raiders that have not made an attempt
// yet. retreat ends the raids and waits for them.
func (s *server) floodAttack(kind *floodKind, divisor int) (pending *atomic.Int64, retreat func()) {
	ctx, cancel := context.WithCancel(context.Background())
	var all sync.WaitGroup
	pending = new(atomic.Int64)
	number := 0
	for _, attack := range kind.floodAttacks {
		for range attack.sockets / divisor {
			number++
			pending.Add(1)
			r := &raider{s.person(byte(1 + number%raiderAddresses)), ctx, kind.room, number}
			all.Go(func() {
				defer r.web.CloseIdleConnections()
				tried := sync.OnceFunc(func() { pending.Add(-1) })
				for ctx.Err() == nil {
					attack.run(r, tried)
					tried()
					r.pause(time.Second)
				}
			})
		}
	}
	return pending, func() { cancel(); all.Wait() }
}

// pause paces a raider, and returns early when the raid ends.
func (r *raider) pause(d time.Duration) {
	select {
	case <-r.ctx.Done():
	case <-time.After(d):
	}
}

// cookie returns the Cookie header of the browser with the given number.
func cookie(number int) string { return fmt.Sprintf("partita-browser=%026d", number+1) }

// repeat sends a packet again and again. After each send, it waits for the packet type in the parameter reply.
func repeat(conn *websocket.Conn, tried func(), packet []byte, reply ...byte) {
	for conn.WriteMessage(websocket.BinaryMessage, packet) == nil {
		for conn.SetReadDeadline(time.Now().Add(patience)); len(reply) > 0; {
			_, got, err := conn.ReadMessage()
			if err != nil {
				return
			}
			if slices.Contains(reply, got[0]) {
				break
			}
		}
		tried()
	}
}

var peakLine = regexp.MustCompile(`VmHWM:\s*(\d+) kB`)

// peakMemory returns the highest resident memory of the server so far, in bytes.
func (s *server) peakMemory() int {
	status, _ := os.ReadFile("/proc/" + strconv.Itoa(s.process.Process.Pid) + "/status")
	found := peakLine.FindSubmatch(status)
	if found == nil {
		s.t.Fatal("the server has exited")
	}
	kB, _ := strconv.Atoi(string(found[1]))
	return kB << 10
}
