package host

import (
	"fmt"
	"log/slog"
	"math"
	"slices"
	"sync"
	"sync/atomic"
	"testing"
	"testing/synctest"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

const busyProducer = "producer add p1 topic=orders rate=50/s keys=k1..k9"

// TestViewerOfSmallRoom compares a room with one viewer and a room with 16 viewers. The single viewer must get at
// most 25 % more bytes than each of the 16.
func TestViewerOfSmallRoom(t *testing.T) {
	perViewer := func(viewers int) (sent int) {
		synctest.Test(t, func(t *testing.T) {
			rooms, _ := open(t)
			h := visit(t, rooms, "main")
			h.Script(busyProducer)
			list := crowd(t, h, 3, viewers)
			time.Sleep(10 * time.Second)
			for range 60 {
				for _, p := range list {
					p.pull(t)
				}
				time.Sleep(frameInterval)
				synctest.Wait()
			}
			for _, p := range list {
				for _, frame := range p.received().frames {
					sent += len(frame)
				}
			}
		})
		return sent / viewers
	}
	if alone, among := perViewer(1), perViewer(16); alone == 0 || alone > among*5/4 {
		t.Errorf("for 60 frames a single viewer got %d bytes and each of 16 viewers got %d, want at most a quarter more for the single viewer", alone, among)
	}
}

// TestTrafficOfTheTopicView checks the budget of 4 MB/s for 200 viewers, in a room with 200 tabs and a rebalance.
func TestTrafficOfTheTopicView(t *testing.T) {
	perSecond := func(subject string, interval time.Duration) (sent int) {
		const seconds = 8
		synctest.Test(t, func(t *testing.T) {
			rooms, _ := open(t)
			h := visit(t, rooms, "main")
			h.Script(busyProducer)
			for i := range 200 {
				runTab(t, h, i)
			}
			p := crowd(t, h, 0, 1)[0]
			time.Sleep(10 * time.Second)
			if results, err := h.Script("expect group billing members=200 state=Stable\nseat remove Tab0"); err != nil || results[0].Error != "" || results[1].Error != "" {
				t.Fatal(results, err)
			}
			for range seconds * time.Second / interval {
				p.sendPacket(t, append([]byte{room.ToPull, 24, 0}, subject...)...)
				time.Sleep(interval)
				synctest.Wait()
			}
			for _, frame := range p.received().frames {
				sent += len(frame)
			}
		})
		return sent / seconds
	}
	// A page asks for a picture about ten times a second, and glides in between.
	// Runs differ by a tenth, so the budget applies to their median.
	var runs []int
	for range 5 {
		runs = append(runs, perSecond("\n1224 480 topic ", 90*time.Millisecond))
	}
	slices.Sort(runs)
	topic := runs[len(runs)/2]
	t.Logf("one viewer gets %d B/s, the median of %v", topic, runs)
	if topic == 0 || topic > 4_000_000/200 {
		t.Errorf("one viewer gets %d B/s, want at most 20,000", topic)
	}
}

// tabPeer passes the room's packets to the goroutine of a tab.
type tabPeer chan []byte

func (p tabPeer) Send(packet []byte) { p <- slices.Clone(packet) }
func (tabPeer) Show([]byte)          {}
func (tabPeer) End(error)            {}

// runTab runs a tab as a consumer of the room's group, until the test ends.
func runTab(t *testing.T, h *Host, n int) {
	now := func() protocol.Time { return protocol.Time(time.Now().UnixMilli()) }
	seat, err := room.NewSeat(fmt.Sprintf("name=Tab%d\nkey=the-key-of-the-tab-%d\ngroup.id=%s\ntopics=%s\nprocess=100ms\nheartbeat.interval.ms=1000", n, n, TabsGroup, TabsTopic))
	if err != nil {
		t.Fatal(err)
	}
	inbox := make(tabPeer, 1000)
	session, err := h.Open(inbox, room.Visitor{Host: "/tab"})
	if err != nil {
		t.Fatal(err)
	}
	seat.Order(now(), "online")
	go func() {
		for t.Context().Err() == nil {
			next := seat.Tick(now())
			for packet := seat.Output(); packet != nil; packet = seat.Output() {
				if packet[0] < room.ToPage {
					h.Receive(session, slices.Clone(packet))
				}
			}
			select {
			case packet := <-inbox:
				seat.Receive(now(), packet)
			case <-time.After(time.Duration(next-now()) * time.Millisecond):
			case <-t.Context().Done():
			}
		}
	}()
}

// measuringPeer is a Peer that adds up the sizes of its frames.
type measuringPeer struct {
	countingPeer
	bytes *atomic.Int64
}

func (p *measuringPeer) Show(packet []byte) {
	p.bytes.Add(int64(len(packet)))
	p.shown.Done()
}

// BenchmarkBytesByViewers prints the bytes a second that a room sends to 2, 20 and 200 viewers. It also prints the
// exponent with which the traffic grows, which is 1 for linear growth.
func BenchmarkBytesByViewers(b *testing.B) {
	for b.Loop() {
		before := 0.0
		for _, viewers := range []int{2, 20, 200} {
			rate := bytesPerSecond(b, viewers)
			b.Logf("%d viewers: %.0f kB/s, %.1f kB/s each", viewers, rate/1000, rate/1000/float64(viewers))
			if before > 0 {
				b.Logf("exponent from %d to %d viewers: %.2f", viewers/10, viewers, math.Log10(rate/before))
			}
			before = rate
		}
	}
}

// bytesPerSecond measures a busy room's total traffic to the given number of viewers, over 120 frames in real
// time.
func bytesPerSecond(b *testing.B, viewers int) float64 {
	rooms, err := NewRooms(slog.New(slog.DiscardHandler))
	if err != nil {
		b.Fatal(err)
	}
	defer rooms.Stop(b.Context())
	h, _ := rooms.Visit(MainCode)
	h.Script(busyProducer)
	peer := &measuringPeer{countingPeer{new(sync.WaitGroup)}, new(atomic.Int64)}
	sessions := make([]room.Session, viewers)
	for i := range sessions {
		sessions[i], _ = h.Open(peer, room.Visitor{Host: "/test"})
		h.Receive(sessions[i], []byte{room.ToHello, room.Version, room.RoleViewer, 0})
		h.Receive(sessions[i], []byte{room.ToUnpack})
	}
	show := func(frames int) {
		for range frames {
			peer.shown.Add(viewers)
			for _, s := range sessions {
				h.Receive(s, []byte{room.ToPull, 48, 0})
			}
			peer.shown.Wait()
		}
	}
	show(120) // warm up until the frames are full of records
	peer.bytes.Store(0)
	began := time.Now()
	show(120)
	return float64(peer.bytes.Load()) / time.Since(began).Seconds()
}
