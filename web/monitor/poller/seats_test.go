package poller

import (
	"fmt"
	"slices"
	"strings"
	"sync"
	"testing"

	"partita/engine/explain/frame"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/web/monitor/poller/pollertest"
)

// quick holds consumer settings with a short session timeout, so that tests do not wait long for a session to
// expire.
const quick = "session.timeout.ms=6000\nheartbeat.interval.ms=500\nprocess=1ms"

// demo is a room configuration that lets tabs join the group "demo".
var demo = Config{Seats: Seats{Group: "demo", Topics: []string{"places"}}}

// members returns the members of the seats' group with their partition counts, such as "ann 2, bob 2".
func (w *pair) members(t *testing.T) string {
	t.Helper()
	var list []string
	if err := w.inside.Picture(24, func(f *frame.Frame) {
		for i := range f.Groups {
			if g := &f.Groups[i]; g.Name == demo.Seats.Group && g.State == "Stable" {
				for _, m := range g.Members {
					list = append(list, fmt.Sprint(strings.TrimSuffix(m.Name, "@partita"), " ", len(m.Chips)))
				}
			}
		}
	}); err != nil {
		t.Fatal(err)
	}
	slices.Sort(list)
	return strings.Join(list, ", ")
}

// TestSeats checks that tabs can be consumers in a real group, with both group protocols. A tab that closes leaves
// the group immediately. A frozen tab is removed after its session timeout.
func TestSeats(t *testing.T) {
	t.Parallel()
	for _, groupProtocol := range []string{"classic", "consumer"} {
		t.Run(groupProtocol, func(t *testing.T) {
			t.Parallel()
			w := newPair(t, demo, "topic delete orders\ntopic create places partitions=4\nproducer add p1 topic=places rate=20/s keys=k-1..k-9")
			sit := func(name string) *pollertest.Tab {
				more := quick
				if groupProtocol == "consumer" {
					more = "process=1ms\ngroup.protocol=consumer"
				}
				return pollertest.Sit(t, w.outside, name, demo.Seats.Group, demo.Seats.Topics[0], more, nil)
			}
			is := func(want string) {
				t.Helper()
				pollertest.Until(t, want, func() bool { return w.members(t) == want })
			}
			ann := sit("ann")
			is("ann 4")
			bob := sit("bob")
			is("ann 2, bob 2")
			pollertest.Until(t, "both read", func() bool { return len(ann.Records()) > 5 && len(bob.Records()) > 5 })
			pollertest.Until(t, "ann counts bob", func() bool { return ann.Says("One other member") })
			bob.Close(true)
			is("ann 4")
			cat := sit("cat")
			is("ann 2, cat 2")
			cat.Freeze(true)
			is("ann 4")
		})
	}
}

// TestOthersGroup checks that a tab cannot join a group in which an application is a member, unless the operator
// sets Seats.Shared.
func TestOthersGroup(t *testing.T) {
	t.Parallel()
	w := newPair(t, demo, "topic delete orders\ntopic create places partitions=4\nconsumer add app group=demo topics=places")
	pollertest.Until(t, "the application is in its group", func() bool { return w.members(t) == "app 4" })
	v := pollertest.Enter(t, w.outside, room.RoleTab, room.Participant, "ann")
	if err := v.WaitForEnd(); err == nil || !strings.Contains(err.Error(), "app reads for group demo") {
		t.Errorf("joining an application's group: got error %v, want \"app reads for group demo\"", err)
	}
	shared := demo
	shared.Seats.Shared = true
	among := w.watch(t, shared)
	pollertest.Sit(t, among, "ann", demo.Seats.Group, "places", quick, nil)
	pollertest.Until(t, "they share the work", func() bool { return w.members(t) == "ann 2, app 2" })
}

// TestSeatAsksSideBySide checks that a seat can handle concurrent commands, because a tab sends requests without
// waiting for earlier responses. Data races in the seat show up only with -race.
func TestSeatAsksSideBySide(t *testing.T) {
	t.Parallel()
	w := newPair(t, demo, "topic delete orders\ntopic create places partitions=4")
	seat, err := w.outside.scope.Seat(t.Context(), "ann", w.outside.scope.NewMember())
	if err != nil {
		t.Fatal(err)
	}
	defer seat.Close()
	commands := []protocol.Command{
		&protocol.Metadata{All: true},
		&protocol.Metadata{Names: demo.Seats.Topics},
		&protocol.FindCoordinator{Key: demo.Seats.Group},
		&protocol.ListOffsets{Timestamp: protocol.TimestampLatest, Parts: []protocol.AskedPart{{Topic: 1, Current: -1}}},
		&protocol.OffsetFetch{Group: demo.Seats.Group, Partitions: []protocol.TopicPartition{{Topic: "places"}}},
	}
	var all sync.WaitGroup
	for _, cmd := range commands {
		all.Go(func() {
			for range 20 {
				if r := seat.Ask(t.Context(), cmd); r.Code != protocol.None {
					t.Errorf("%T: got error code %v, want none", cmd, r.Code)
				}
			}
		})
	}
	all.Wait()
}

// TestHiddenRecordsComeInTurn checks that a tab gets one batch per fetch when record contents are hidden, and that
// its partitions take turns. With several batches per fetch, the tab could infer their size from how many fit into
// MaxBytes.
func TestHiddenRecordsComeInTurn(t *testing.T) {
	t.Parallel()
	w := newPair(t, demo, "topic delete orders\ntopic create places partitions=4\n"+strings.Repeat("send places secret partition=0\nsend places secret partition=3\n", 3))
	seat, err := w.outside.scope.Seat(t.Context(), "ann", w.outside.scope.NewMember())
	if err != nil {
		t.Fatal(err)
	}
	defer seat.Close()
	parts := seat.Ask(t.Context(), &protocol.Metadata{Names: demo.Seats.Topics}).Body.(*protocol.MetadataReply).Topics[0].Partitions
	if parts[0].Leader != parts[3].Leader {
		t.Fatalf("the test needs the same leader for partitions 0 and 3, got %+v", parts)
	}
	came := map[protocol.Partition]int{}
	pollertest.Until(t, "both partitions give records, again and again", func() bool {
		r := seat.Ask(t.Context(), &protocol.Fetch{MaxBytes: 1 << 20, MinBytes: 1 << 20, MaxWaitMs: 100, Parts: []protocol.FetchPart{{Topic: 1, MaxBytes: 1 << 20}, {Topic: 1, Partition: 3, MaxBytes: 1 << 20}}})
		body, ok := r.Body.(*protocol.FetchReply)
		if !ok {
			t.Fatal(r.Code)
		}
		for i := range body.Parts {
			if records := body.Parts[i].Records; len(records) > 0 {
				came[body.Parts[i].Partition]++
				if h, err := batch.Parse(records); err != nil || h.Size() < len(records) {
					t.Errorf("want exactly one valid batch in the fetch response (parse error: %v)", err)
				}
			}
		}
		return came[0] > 1 && came[3] > 1
	})
}

// TestServers runs three servers for one cluster. It checks that the tabs of a stopped server reconnect to another
// server, and that every record is read.
func TestServers(t *testing.T) {
	t.Parallel()
	w := newPair(t, demo, "topic delete orders\ntopic create places partitions=6")
	rooms := []*Room{w.outside, w.watch(t, demo), w.watch(t, demo)}
	var tabs []*pollertest.Tab
	for i, r := range rooms {
		tabs = append(tabs, pollertest.Sit(t, r, fmt.Sprint("tab-", i), demo.Seats.Group, "places", quick+"\nauto.offset.reset=earliest", func() pollertest.Room { return rooms[2] }))
	}
	pollertest.Until(t, "each has two", func() bool { return w.members(t) == "tab-0 2, tab-1 2, tab-2 2" })
	w.run(t, "producer add p1 topic=places rate=100/s keys=k-1..k-9")
	pollertest.Until(t, "all read", func() bool {
		return !slices.ContainsFunc(tabs, func(b *pollertest.Tab) bool { return len(b.Records()) < 10 })
	})
	rooms[0].Stop()
	rooms[1].Stop()
	w.run(t, "producer pause p1")
	written := int64(-1)
	var offsets []string
	if err := w.inside.Picture(24, func(f *frame.Frame) {
		written = 0
		for _, s := range f.Logs {
			written += s.LEO
			for o := range s.LEO {
				offsets = append(offsets, fmt.Sprintf("places,%d,%d,", s.Partition, o))
			}
		}
	}); err != nil {
		t.Fatal(err)
	}
	pollertest.Until(t, "every record was read", func() bool {
		var read strings.Builder
		for _, b := range tabs {
			read.WriteString(strings.Join(b.Records(), "\n") + "\n")
		}
		return !slices.ContainsFunc(offsets, func(at string) bool { return !strings.Contains(read.String(), at) })
	})
	t.Logf("%d records, all of them read", written)
}
