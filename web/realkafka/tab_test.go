package realkafka

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/web/test/testkit"
)

// The settings of quick tabs, by group protocol.
var quick = map[string]string{
	"classic":  "process=1ms\nauto.offset.reset=earliest\nsession.timeout.ms=6000\nheartbeat.interval.ms=500",
	"consumer": "process=1ms\nauto.offset.reset=earliest\ngroup.protocol=consumer",
}

// TestTabsShareTheGroup checks tabs and another client in one group, with both group protocols. A tab that closes
// leaves the group. The coordinator removes a frozen tab.
func TestTabsShareTheGroup(t *testing.T) {
	t.Parallel()
	for name, settings := range quick {
		t.Run(name, func(t *testing.T) {
			t.Parallel()
			c := newCluster(t, "")
			r := c.open()
			c.run("consumer add app group=demo topics=places group.protocol=" + name)
			ann := testkit.Sit(t, r, "ann", "demo", "places", settings, nil)
			bob := testkit.Sit(t, r, "bob", "demo", "places", settings, nil)
			c.waitForShares("ann 2, app 2, bob 2", r)
			testkit.Until(t, "both tabs read", func() bool { return len(ann.Records()) > 1 && len(bob.Records()) > 1 })
			testkit.Until(t, "ann counts the others", func() bool { return ann.Says("other members") })
			color := ""
			r.Picture(1, func(f *frame.Frame) {
				at := slices.IndexFunc(f.Groups[0].Members, func(m frame.Member) bool { return m.Name == "ann" })
				color = fmt.Sprint(f.Groups[0].Members[at].Color)
			})
			r.mu.Lock()
			if got := r.membersAnswer("ann"); got != "3\n\n"+color {
				t.Errorf("ann is told %q, want three members and the colour %s of the picture", got, color)
			}
			r.mu.Unlock()
			bob.Close(true)
			testkit.Until(t, "bob has said that it leaves", func() bool { return slices.ContainsFunc(c.sent(), isLeave) })
			c.waitForShares("ann 3, app 3", r)
			ann.Freeze(true)
			c.waitForShares("app 6", r)
		})
	}
}

// TestSeatAsksSideBySide checks that a seat handles concurrent commands, because a tab sends requests without waiting
// for earlier responses. Data races show up only with -race.
func TestSeatAsksSideBySide(t *testing.T) {
	t.Parallel()
	r := newCluster(t, "").open()
	seat, err := r.newSeat(t.Context(), "ann", r.newMember())
	if err != nil {
		t.Fatal(err)
	}
	defer seat.client.Close()
	var all sync.WaitGroup
	for _, cmd := range []protocol.Command{
		&protocol.Metadata{All: true},
		&protocol.Metadata{Names: []string{"places"}},
		&protocol.FindCoordinator{Key: "demo"},
		&protocol.ListOffsets{Timestamp: protocol.TimestampLatest, Parts: []protocol.AskedPart{{Topic: 1, Current: -1}}},
		&protocol.OffsetFetch{Group: "demo", Partitions: []protocol.TopicPartition{{Topic: "places"}}},
	} {
		all.Go(func() {
			for range 20 {
				if reply := seat.ask(t.Context(), cmd); reply.Code != protocol.None {
					t.Errorf("%T: got the error code %v, want none", cmd, reply.Code)
				}
			}
		})
	}
	all.Wait()
}

// TestTwoServers checks that the tabs of two servers share the group, and that only one server produces. When that
// server stops, its tab continues on the other server, which then produces. No record is skipped.
func TestTwoServers(t *testing.T) {
	t.Parallel()
	c := newCluster(t, "")
	first, second := c.open(), c.open()
	if second.producer.id < first.producer.id {
		first, second = second, first
	}
	ann := testkit.Sit(t, first, "ann", "demo", "places", quick["classic"], func() testkit.Room { return second })
	bob := testkit.Sit(t, second, "bob", "demo", "places", quick["classic"], nil)
	c.waitForShares("ann 3, bob 3", first, second)
	testkit.Until(t, "only the first server produces", func() bool { return second.producer.isPaused() && !first.producer.isPaused() })
	first.Stop()
	testkit.Until(t, "the second server produces", func() bool { return !second.producer.isPaused() })
	ends := second.latest.Load().partitions
	testkit.Until(t, "each record was read, and a later one in each partition", func() bool {
		read := strings.Join(slices.Concat(ann.Records(), bob.Records()), "\n")
		for _, p := range ends {
			for offset := range p.end + 1 {
				if !strings.Contains(read, fmt.Sprintf("places,%d,%d,", p.Partition, offset)) {
					return false
				}
			}
		}
		return true
	})
	c.waitForShares("ann 3, bob 3", second)
}
