package host

import (
	"fmt"
	"log/slog"
	"sync"
	"testing"
	"time"

	"partita/engine/room"
)

// countingPeer is a Peer that discards its frames and calls shown.Done for each frame.
type countingPeer struct{ shown *sync.WaitGroup }

func (p *countingPeer) Send([]byte) {}
func (p *countingPeer) Show([]byte) { p.shown.Done() }
func (p *countingPeer) End(error)   {}

// BenchmarkPublish measures one round of publishing in a busy room: every viewer requests a frame and receives it.
// The minimum interval between rounds is skipped.
func BenchmarkPublish(b *testing.B) {
	for _, viewers := range []int{10, 1_000} {
		b.Run(fmt.Sprintf("viewers=%d", viewers), func(b *testing.B) {
			rooms, err := NewRooms(slog.New(slog.DiscardHandler))
			if err != nil {
				b.Fatal(err)
			}
			defer rooms.Stop(b.Context())
			h, _ := rooms.Visit(MainCode)
			h.Script("producer add p1 topic=orders rate=100/s keys=truck-1..truck-6")
			shown := new(sync.WaitGroup)
			sessions := make([]room.Session, viewers)
			for i := range sessions {
				sessions[i], _ = h.Open(&countingPeer{shown}, room.Visitor{Host: "/test"})
				h.Receive(sessions[i], []byte{room.ToHello, room.Version, room.RoleViewer, 0})
			}
			for b.Loop() {
				shown.Add(viewers)
				for _, s := range sessions {
					h.Receive(s, []byte{room.ToPull, 48, 0})
				}
				hold, _ := h.mu.lock()
				h.published = time.Time{}
				h.mu.unlock(hold)
				h.wakeLoop()
				shown.Wait()
			}
		})
	}
}
