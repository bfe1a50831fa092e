// Package watchtest is people in rooms that show real clusters, for tests: one who looks, and a tab
// that is a consumer.
package watchtest

import (
	"encoding/binary"
	"slices"
	"sync"
	"testing"
	"time"

	"partita/engine/room"
	"partita/web/host"
)

// Most is how long anything may take.
const Most = 60 * time.Second

// Room is where sessions take place.
type Room interface {
	Open(peer host.Peer, who room.Visitor) (room.Session, error)
	Receive(s room.Session, packet []byte) error
	Close(s room.Session, polite bool)
}

// Viewer is the end of a session that somebody has with a room.
type Viewer struct {
	t    testing.TB
	room Room
	id   room.Session

	mu      sync.Mutex
	packets [][]byte
	ended   error
	came    chan struct{}
}

// Enter begins a session in a role of package room, and says hello.
func Enter(t testing.TB, r Room, role uint8, standing room.Standing, name string) *Viewer {
	t.Helper()
	v := &Viewer{t: t, room: r, came: make(chan struct{}, 1)}
	var err error
	if v.id, err = r.Open(v, room.Visitor{Standing: standing}); err != nil {
		t.Fatal(err)
	}
	v.Tell(room.AppendHello(nil, room.Hello{Role: role, Name: name}))
	return v
}

// Send takes a packet of the room.
func (v *Viewer) Send(packet []byte) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.packets = append(v.packets, slices.Clone(packet))
	v.stir()
}

// Show takes a picture.
func (v *Viewer) Show(packet []byte) { v.Send(packet) }

// End takes the reason why the session is over.
func (v *Viewer) End(why error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.ended = why
	v.stir()
}

func (v *Viewer) stir() {
	select {
	case v.came <- struct{}{}:
	default:
	}
}

// Tell sends a packet, which the room must take.
func (v *Viewer) Tell(packet []byte) {
	v.t.Helper()
	if err := v.room.Receive(v.id, packet); err != nil {
		v.t.Fatal(err)
	}
}

// Ask sends a script or a question (room.ToScript, room.ToAsk).
func (v *Viewer) Ask(kind uint8, text string) { v.Tell(append([]byte{kind, 1, 0, 0, 0}, text...)) }

// Want asks for a picture of a topic or group.
func (v *Viewer) Want(wish string) {
	v.t.Helper()
	v.Tell(append(binary.LittleEndian.AppendUint16([]byte{room.ToPull}, 24), wish...))
}

// Pull is Want, and waits for the picture.
func (v *Viewer) Pull(wish string) {
	v.t.Helper()
	v.Want(wish)
	v.Next(room.FromFrame)
}

// Next gives the body of the oldest packet of a type, and leaves out others before it.
func (v *Viewer) Next(kind uint8) []byte {
	v.t.Helper()
	late := time.After(Most)
	for {
		packet, ended := v.take()
		switch {
		case packet != nil && packet[0] == kind:
			return packet[1:]
		case packet != nil:
			continue
		case ended != nil:
			v.t.Fatalf("the session has ended: %v", ended)
		}
		select {
		case <-v.came:
		case <-late:
			v.t.Fatalf("no packet of type %d came", kind)
		}
	}
}

// take gives the oldest packet, or why no more will come.
func (v *Viewer) take() (packet []byte, ended error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if len(v.packets) > 0 {
		packet, v.packets = v.packets[0], v.packets[1:]
		return packet, nil
	}
	return nil, v.ended
}

// Ended waits for the end of the session and gives its reason.
func (v *Viewer) Ended() error {
	v.t.Helper()
	late := time.After(Most)
	for {
		if packet, ended := v.take(); packet == nil && ended != nil {
			return ended
		} else if packet != nil {
			continue
		}
		select {
		case <-v.came:
		case <-late:
			v.t.Fatal("the session does not end")
		}
	}
}

// Leave ends the session.
func (v *Viewer) Leave() { v.room.Close(v.id, true) }

// Until waits until something is so. It lets others work meanwhile.
func Until(t testing.TB, what string, so func() bool) {
	t.Helper()
	tick := time.NewTicker(20 * time.Millisecond)
	defer tick.Stop()
	for late := time.After(Most); !so(); {
		select {
		case <-tick.C:
		case <-late:
			t.Fatalf("it never came to this: %s", what)
		}
	}
}
