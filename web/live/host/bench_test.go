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
				h.toPresenters.published = time.Time{}
				h.mu.unlock(hold)
				h.wakeLoop()
				shown.Wait()
			}
		})
	}
}

// signalPeer is a Peer that signals each frame.
type signalPeer chan struct{}

func (p signalPeer) Send([]byte) {}
func (p signalPeer) Show([]byte) { p <- struct{}{} }
func (p signalPeer) End(error)   { close(p) }

// BenchmarkPresentersPicture measures how long a presenter waits for a picture of a busy room. Beside the presenter,
// participants of different sizes ask for their next picture as soon as they have one. The budget is 100 ms.
func BenchmarkPresentersPicture(b *testing.B) {
	for _, viewers := range []int{0, 30, 900} {
		b.Run(fmt.Sprintf("viewers=%d", viewers), func(b *testing.B) {
			rooms, err := NewRooms(slog.New(slog.DiscardHandler))
			if err != nil {
				b.Fatal(err)
			}
			defer rooms.Stop(b.Context())
			h, _ := rooms.Visit(MainCode)
			h.Script("producer add p1 topic=orders rate=100/s\nconsumer add c1 group=billing topics=orders")
			connect := func(standing room.Standing, size int) (pull func() bool) {
				shown := make(signalPeer, 1)
				s, _ := h.Open(shown, room.Visitor{Host: "/10.0.0.1", Standing: standing})
				h.Receive(s, room.AppendHello(nil, room.Hello{}))
				h.Receive(s, []byte{room.ToUnpack})
				return func() bool {
					h.Receive(s, pullSize(size))
					_, isOpen := <-shown
					return isOpen
				}
			}
			for i := range viewers {
				pull := connect(room.Participant, i)
				go func() {
					for pull() {
					}
				}()
			}
			pull, longest := connect(room.Presenter, 1000), time.Duration(0)
			for b.Loop() {
				began := time.Now()
				pull()
				longest = max(longest, time.Since(began))
			}
			b.ReportMetric(float64(longest.Milliseconds()), "max-ms")
		})
	}
}
