package broker

import (
	"context"
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/explain/frame"
	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/live/host"
)

// tab is a seat (the consumer of a browser tab) that runs without a browser.
type tab struct {
	seat    *room.Seat
	packets chan []byte // packets from the room, in order
}

// Send queues a packet from the room for the tab.
func (s *tab) Send(packet []byte) { s.packets <- slices.Clone(packet) }

// Show does nothing, because this tab has no page to draw.
func (s *tab) Show([]byte) {}

// End does nothing, because the session ends only with the test.
func (s *tab) End(error) {}

// tab starts a simulated browser tab that joins group g and consumes a topic until the test ends.
func (p *testServer) tab(topic string) {
	p.t.Helper()
	seat, err := room.NewSeat("room=main\nname=tab-9\ntopics=" + topic + "\ngroup.id=g\npartition.assignment.strategy=range\nsession.timeout.ms=30000\nheartbeat.interval.ms=500")
	if err != nil {
		p.t.Fatal(err)
	}
	s, h := &tab{seat, make(chan []byte, 10_000)}, p.main()
	id, err := h.Open(s, room.Visitor{Host: "/tab"})
	if err != nil {
		p.t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan struct{})
	p.t.Cleanup(func() { stop(); <-done })
	go func() {
		defer close(done)
		tick := time.NewTicker(20 * time.Millisecond)
		defer tick.Stop()
		now := func() protocol.Time { return protocol.Time(time.Now().UnixMilli()) }
		seat.Order(now(), "online")
		for ctx.Err() == nil {
			seat.Tick(now())
			var packets [][]byte
			for packet := seat.Output(); packet != nil; packet = seat.Output() {
				if packet[0] != room.ToPage {
					packets = append(packets, slices.Clone(packet))
				}
			}
			for _, packet := range packets {
				h.Receive(id, packet)
			}
			select {
			case packet := <-s.packets:
				seat.Receive(now(), packet)
			case <-tick.C:
			case <-ctx.Done():
			}
		}
	}()
}

// waitForOwners waits until group g has n members and each partition has exactly one owner. It returns the
// members' client ids, sorted.
func (p *testServer) waitForOwners(topic string, partitions, n int) []string {
	p.t.Helper()
	last := ""
	for limit := time.After(testTimeout); ; {
		var names []string
		owned := map[protocol.Partition]int{}
		p.main().Look(func(w *sim.World) {
			e := w.Engine()
			g, _ := e.Group("g")
			for _, m := range e.Members(g.ID, nil) {
				names = append(names, m.ClientID)
				if a, err := assignor.ParseAssignment(m.Assignment); err == nil && g.State == protocol.GroupStable {
					for _, tp := range a.Partitions {
						for _, part := range tp.Partitions {
							owned[protocol.Partition(part)]++
						}
					}
				}
			}
		})
		slices.Sort(names)
		complete := len(owned) == partitions
		for _, times := range owned {
			complete = complete && times == 1
		}
		if complete && len(names) == n {
			return names
		}
		last = fmt.Sprint(names, owned)
		select {
		case <-time.After(20 * time.Millisecond):
		case <-limit:
			p.t.Fatalf("timed out waiting for %d members that own each of %d partitions exactly once; last state: %s", n, partitions, last)
		}
	}
}

// TestGroupOfMany checks that a browser tab and two Kafka clients can share a group.
func TestGroupOfMany(t *testing.T) {
	groupOfMany(t, "another", func(p *testServer) (end func()) { return p.reader("another", "many").Close })
}

// groupOfMany checks that three clients share a group: a browser tab, franz-go, and a client that the function
// begin starts. The page must show all three. Each partition must have exactly one owner, also after the third
// client stops.
func groupOfMany(t *testing.T, name string, begin func(*testServer) (end func())) {
	p := start(t)
	p.topic("many partitions=6")
	p.tab("many")
	franz := p.franz(kgo.ClientID("franz-go"), kgo.ConsumeTopics("many"), kgo.ConsumerGroup("g"), kgo.Balancers(kgo.RangeBalancer()), kgo.HeartbeatInterval(500*time.Millisecond))
	ctx, stop := context.WithCancel(within(t))
	defer stop()
	go func() {
		for ctx.Err() == nil {
			franz.PollFetches(ctx)
		}
	}()
	end := begin(p)

	want := []string{"franz-go", name, "tab-9"}
	slices.Sort(want)
	if got := p.waitForOwners("many", 6, 3); !slices.Equal(got, want) {
		t.Errorf("got members %v, want %v", got, want)
	}
	p.main().Picture(20, func(f *frame.Frame) { checkMembers(t, f, name) })
	end()
	if got := p.waitForOwners("many", 6, 2); strings.Join(got, " ") != "franz-go tab-9" {
		t.Errorf("got members %v after %s stopped, want franz-go and tab-9", got, name)
	}
}

// checkMembers checks that the frame shows the real clients and the tab as different kinds of member, each with
// its address.
func checkMembers(t *testing.T, f *frame.Frame, name string) {
	kinds := map[string]string{}
	for _, g := range f.Groups {
		if g.Name == "g" {
			for _, m := range g.Members {
				kinds[m.Name] = fmt.Sprint(m.Kind, " ", m.Host)
			}
		}
	}
	foreign := fmt.Sprint(frame.MemberForeign, " /127.0.0.1")
	want := map[string]string{"franz-go": foreign, name: foreign, "tab-9": fmt.Sprint(frame.MemberTab, " /tab")}
	if fmt.Sprint(kinds) != fmt.Sprint(want) {
		t.Errorf("the stage shows %v, want %v", kinds, want)
	}
}

var _ host.Peer = (*tab)(nil)
