package poller

import (
	"log/slog"
	"net"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/web/monitor/client"
	"partita/web/monitor/poller/pollertest"
)

// TestAtNight checks that the room records events while it has no viewers, and shows them to a viewer that
// connects later.
func TestAtNight(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{Every: time.Millisecond}, `topic create places partitions=2 replication=3
topic create trips partitions=2
consumer add c1 group=billing topics=places heartbeat.interval.ms=200ms
consumer add c2 group=billing topics=places heartbeat.interval.ms=200ms`)
	tells := func(want ...string) {
		t.Helper()
		pollertest.Until(t, strings.Join(want, ", "), func() bool {
			all := ""
			for _, e := range w.outside.Hour().Events {
				all += texts.Plain(e.Text) + " [" + e.About + "]\n"
			}
			return !slices.ContainsFunc(want, func(text string) bool { return !strings.Contains(all, text) })
		})
	}
	pollertest.Until(t, "the group has been seen at work", func() bool { return w.outside.hasStableGroup("billing", 2) })
	w.run(t, "consumer leave c2")
	tells("c2 is not in billing any more. 1 partition changed hands. [group billing]")
	w.run(t, "topic delete trips\nbroker stop 103")
	tells("Deleted: topic trips. []", "Broker 103 is down. [broker 103]")
	v := pollertest.Enter(t, w.outside, room.RoleViewer, room.Owner, "")
	var h Hour
	askAndDecode(t, v, "hour", &h)
	if len(h.Events) < 3 || h.Since == 0 || h.Unseen != "" {
		t.Errorf("a later viewer got history %+v, want at least 3 events, a start time and an empty Unseen", h)
	}
}

// requestCounter is a kgo hook that counts a client's requests by API name.
type requestCounter struct {
	mu    sync.Mutex
	count map[string]int
}

func (a *requestCounter) OnBrokerWrite(_ kgo.BrokerMetadata, key int16, _ int, _, _ time.Duration, _ error) {
	a.mu.Lock()
	defer a.mu.Unlock()
	a.count[kmsg.NameForKey(key)]++
}

func (a *requestCounter) OnBrokerConnect(kgo.BrokerMetadata, time.Duration, net.Conn, error) {}

// TestNightIsCheap checks the number of requests in one poll of a room without viewers. OPERATING.md documents
// this load.
func TestNightIsCheap(t *testing.T) {
	t.Parallel()
	w := newPair(t, Config{}, "topic create places partitions=6 replication=3\nconsumer add c1 group=billing topics=places\nconsumer add c2 group=audit topics=orders")
	sent := &requestCounter{count: map[string]int{}}
	cluster, err := client.Dial(t.Context(), client.Options{Servers: []string{w.addr}, Timeout: pollertest.WaitTimeout, Only: client.Looking}, kgo.WithHooks(sent))
	if err != nil {
		t.Fatal(err)
	}
	defer cluster.Close()
	p := &poller{cluster: cluster, config: &Config{Log: slog.New(slog.DiscardHandler)}, alone: true}
	p.poll(t.Context(), []string{""}) // warm-up: connects and finds the group coordinators
	sent.mu.Lock()
	sent.count = map[string]int{}
	sent.mu.Unlock()
	// Make all requests due, as they would be half a minute later.
	p.topicsDue, p.whole.due, p.surveyor.job.due = time.Time{}, time.Time{}, time.Time{}
	for _, b := range p.peers {
		b.offsets.due, b.groups.due, b.asker.due = time.Time{}, time.Time{}, time.Time{}
	}
	if next := p.poll(t.Context(), []string{""}); next.trouble != "" {
		t.Fatal(next.trouble)
	}
	sent.mu.Lock()
	defer sent.mu.Unlock()
	total := 0
	for _, n := range sent.count {
		total += n
	}
	t.Log(total, sent.count)
	if total > 45 {
		t.Errorf("one poll sent %d requests, want at most 45: %v. Send fewer, or update this limit and the numbers in OPERATING.md", total, sent.count)
	}
}
