package testkit

import (
	"slices"
	"sync"
	"testing"
	"time"

	"partita/engine/room"
	"partita/web/live/host"
)

// Room is the session interface of the room under test.
type Room interface {
	Open(peer host.Peer, who room.Visitor) (room.Session, error)
	Receive(s room.Session, packet []byte) error
	Close(s room.Session, polite bool)
}

// Viewer is the client side of a session with a room.
type Viewer struct {
	t    testing.TB
	room Room
	id   room.Session

	mu      sync.Mutex
	packets [][]byte
	ended   error
	came    chan struct{}
}

// Enter opens a session and sends a hello with the given role, room.RoleViewer or room.RoleTab.
func Enter(t testing.TB, r Room, role uint8, name string) *Viewer {
	t.Helper()
	v := &Viewer{t: t, room: r, came: make(chan struct{}, 1)}
	var err error
	if v.id, err = r.Open(v, room.Visitor{Standing: room.Participant}); err != nil {
		t.Fatal(err)
	}
	v.SendToRoom(room.AppendHello(nil, room.Hello{Role: role, Name: name}))
	return v
}

// Send queues a packet from the room. It implements host.Peer.
func (v *Viewer) Send(packet []byte) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.packets = append(v.packets, slices.Clone(packet))
	v.notify()
}

// Show queues a frame from the room. It implements host.Peer.
func (v *Viewer) Show(packet []byte) { v.Send(packet) }

// End records why the session has ended. It implements host.Peer.
func (v *Viewer) End(why error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	v.ended = why
	v.notify()
}

func (v *Viewer) notify() {
	select {
	case v.came <- struct{}{}:
	default:
	}
}

// SendToRoom sends a packet to the room, and fails the test if the room rejects it.
func (v *Viewer) SendToRoom(packet []byte) {
	v.t.Helper()
	if err := v.room.Receive(v.id, packet); err != nil {
		v.t.Fatal(err)
	}
}

// Next waits for the next packet of the given type and returns its body. It discards earlier packets of other
// types.
func (v *Viewer) Next(kind uint8) []byte {
	v.t.Helper()
	late := time.After(WaitTimeout)
	for {
		packet, ended := v.popPacket()
		switch {
		case packet != nil && packet[0] == kind:
			return packet[1:]
		case packet != nil:
			continue
		case ended != nil:
			v.t.Fatalf("the session ended while waiting for a packet: %v", ended)
		}
		select {
		case <-v.came:
		case <-late:
			v.t.Fatalf("timed out waiting for a packet of type %d", kind)
		}
	}
}

// popPacket removes and returns the oldest queued packet. If the queue is empty, it returns the error that ended
// the session, if any.
func (v *Viewer) popPacket() (packet []byte, ended error) {
	v.mu.Lock()
	defer v.mu.Unlock()
	if len(v.packets) > 0 {
		packet, v.packets = v.packets[0], v.packets[1:]
		return packet, nil
	}
	return nil, v.ended
}

// Leave ends the session.
func (v *Viewer) Leave() { v.room.Close(v.id, true) }
