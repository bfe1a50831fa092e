package poller

import (
	"bytes"
	"context"
	"flag"
	"fmt"
	"log/slog"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/codec"
	"partita/engine/script/cmdline"
	"partita/web/broker"
	"partita/web/monitor/client"
	"partita/web/monitor/poller/pollertest"
)

var (
	firstCorruptionSeed = flag.Uint64("liar-first", 1, "the first seed of TestRoomSurvivesLies")
	corruptionSeeds     = flag.Uint64("liar-seeds", 8, "how many seeds TestRoomSurvivesLies runs")
)

// busyCluster is a script that creates records, groups and an open transaction, so that every kind of response has
// content.
const busyCluster = `topic delete orders
topic create places partitions=3 replication=3
send places a key=1
send places b key=2
producer add p1 topic=places rate=20/s keys=k-1..k-9
consumer add c1 group=billing topics=places auto.offset.reset=earliest auto.commit.interval.ms=200ms
consumer add m1 group=audit topics=places group.protocol=consumer auto.offset.reset=earliest
group config crew share.auto.offset.reset=earliest
share add s1 group=crew topics=places
producer add t1 topic=places rate=0 transactional.id=t1 transaction.timeout.ms=15m
producer begin t1
producer send t1 maybe key=1`

// logLines collects a room's log.
type logLines struct {
	mu   sync.Mutex
	text bytes.Buffer
}

func (l *logLines) Write(p []byte) (int, error) {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.Write(p)
}

func (l *logLines) String() string {
	l.mu.Lock()
	defer l.mu.Unlock()
	return l.text.String()
}

// corruptedRoom is a room that polls a cluster through a proxy that falsifies responses. The test runs the polls
// itself, without pauses.
type corruptedRoom struct {
	*Room
	corrupter *pollertest.CorruptingProxy
	poller    *poller
	log       *logLines
}

func newCorruptedRoom(t *testing.T, w *pair, group string, timeout time.Duration, open func([]byte) []byte) *corruptedRoom {
	f := &corruptedRoom{corrupter: pollertest.NewCorruptingProxy(t, w.addr), log: &logLines{}}
	cluster, err := client.Dial(t.Context(), client.Options{Servers: []string{f.corrupter.Addr}, Timeout: timeout, Later: true, Only: client.Reading, Shown: client.Shown{Keys: true, Values: true, Open: open}})
	if err != nil {
		t.Fatal(err)
	}
	f.Room, err = New(t.Context(), cluster, Config{Log: slog.New(slog.NewTextHandler(f.log, nil)), Seats: Seats{Group: group, Topics: []string{"places"}, Shared: true}})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(f.Stop)
	f.poller = &poller{cluster: cluster, config: &f.config}
	return f
}

// wishes are the simulated viewers' selections: the default view, a group and a broker.
var wishes = []string{"", "group billing", "broker 102"}

// makeRequestsDue resets the poller's cooldowns, so that the next poll sends its requests immediately.
func (f *corruptedRoom) makeRequestsDue() *poller {
	p := f.poller
	p.topicsDue, p.whole.due, p.surveyor.job.due = time.Time{}, time.Time{}, time.Time{}
	for _, b := range p.peers {
		b.offsets.due, b.groups.due = time.Time{}, time.Time{}
	}
	return p
}

// pollOnce polls the cluster once and returns the resulting frame.
func (f *corruptedRoom) pollOnce(ctx context.Context) (fr *frame.Frame) {
	f.poller = f.round(ctx, f.makeRequestsDue(), wishes)
	f.Picture(24, func(drawn *frame.Frame) { fr = drawn })
	return fr
}

// TestRoomSurvivesLies serves viewers and seats from a cluster whose responses are falsified. It checks that the
// room never panics (a recovered panic also fails the test) and allocates little memory.
func TestRoomSurvivesLies(t *testing.T) {
	w := newPair(t, Config{}, busyCluster)
	pollertest.Until(t, "the groups read", func() bool {
		results, err := w.inside.Script("expect group billing state=Stable")
		return err == nil && results[0].Error == ""
	})
	pollertest.LimitMemory(t)
	var mu sync.Mutex
	corruptions := map[string]int{}
	var all sync.WaitGroup
	// Run eight seeds in parallel, because each run mostly waits.
	for lane := range uint64(8) {
		all.Go(func() {
			for seed := *firstCorruptionSeed + lane; seed < *firstCorruptionSeed+*corruptionSeeds; seed += 8 {
				t.Run(fmt.Sprint("seed ", seed), func(t *testing.T) {
					told := surviveCorruption(t, w, seed)
					mu.Lock()
					defer mu.Unlock()
					for key, n := range told {
						corruptions[key.Name()] += n
					}
				})
			}
		})
	}
	all.Wait()
	// One test run can reach up to 24 response types. A slow machine reaches fewer.
	if t.Log("lies:", corruptions); len(corruptions) < 10 {
		t.Errorf("only %d response types were falsified, want at least 10", len(corruptions))
	}
}

func surviveCorruption(t *testing.T, w *pair, seed uint64) map[kmsg.Key]int {
	group := fmt.Sprint("seats-", seed)
	f := newCorruptedRoom(t, w, group, 300*time.Millisecond, broker.Open)
	f.corrupter.Corrupt(seed)
	pollertest.Sit(t, f.Room, "ann", group, "places", quick, nil)
	pollertest.Sit(t, f.Room, "bob", group, "places", "process=1ms\ngroup.protocol=consumer", nil)
	seat, err := f.scope.Seat(t.Context(), "cat", f.scope.NewMember())
	if err != nil {
		t.Fatal(err)
	}
	defer seat.Close()
	for range 12 {
		var round sync.WaitGroup
		// Use a short timeout, because some false responses make the client retry for a long time.
		ctx, stop := context.WithTimeout(t.Context(), 300*time.Millisecond)
		round.Go(func() { _ = f.guard(func() { f.publish(f.makeRequestsDue().poll(ctx, wishes)) }) })
		round.Go(func() { f.askEverything(ctx) })
		for _, cmd := range seatCommands(group) {
			round.Go(func() { codec.AppendReply(nil, seat.Ask(ctx, cmd)) })
		}
		round.Wait()
		stop()
	}
	if log := f.log.String(); strings.Contains(log, "panicked") {
		t.Error(strings.ReplaceAll(log, `\n`, "\n"))
	}
	return f.corrupter.CorruptionCounts()
}

// askEverything runs the console commands, queries and views that are available to viewers.
func (f *corruptedRoom) askEverything(ctx context.Context) {
	var all sync.WaitGroup
	defer all.Wait()
	for _, line := range []string{"kafka-topics --describe", "kafka-consumer-groups --describe --all-groups", "kafka-consumer-groups --describe --all-groups --members --verbose", "kafka-transactions list",
		"kafka-share-groups --describe --all-groups", "kafka-configs --describe --all --topic places", "kafka-get-offsets", "kafka-transactions find-hanging --topic places"} {
		all.Go(func() { _ = f.guard(func() { _, _ = f.runLine(ctx, &console{}, line, &cmdline.Sequel{}) }) })
	}
	all.Go(func() { _ = f.guard(func() { _, _ = f.record(ctx, protocol.TopicPartition{Topic: "places"}, 1) }) })
	f.mu.Lock()
	defer f.mu.Unlock()
	for _, question := range []string{"overview", "lags", "hour", "find p", "complete kafka-topics --topic "} {
		_ = f.guard(func() { _, _ = f.answer(question) })
	}
	for _, wish := range []string{"places", "group billing", "group crew", "broker 102"} {
		frame.AppendFrame([]byte{room.FromFrame}, f.drawSafely(view{wish: wish, cells: maxCells}))
	}
}

// seatCommands returns the consumer commands that a real tab sends rarely or only late in a session.
func seatCommands(group string) []protocol.Command {
	return []protocol.Command{
		&protocol.Metadata{Names: []string{"places"}}, &protocol.FindCoordinator{Key: group},
		&protocol.OffsetFetch{Group: group, Partitions: []protocol.TopicPartition{{Topic: "places"}}},
		&protocol.ListOffsets{Timestamp: protocol.TimestampLatest, Parts: []protocol.AskedPart{{Topic: 1, Current: -1}}},
		&protocol.OffsetForLeaderEpoch{Parts: []protocol.AskedPart{{Topic: 1, Current: -1}}},
	}
}
