//go:build siege

package abuse

import (
	"context"
	"errors"
	"fmt"
	"maps"
	"net/http"
	"os"
	"slices"
	"strings"
	"sync"
	"sync/atomic"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kgo"
)

// minSuccesses is the number of successful actions that each honest visitor needs in each phase of the siege.
const minSuccesses = 3

// length returns the minimum duration of the attacks: $PARTITA_SOAK, or 5 seconds.
func length(t *testing.T) time.Duration {
	text := os.Getenv("PARTITA_SOAK")
	if text == "" {
		return 5 * time.Second
	}
	d, err := time.ParseDuration(text)
	if err != nil {
		t.Fatalf("PARTITA_SOAK must be a duration such as 30m or 1h: %v", err)
	}
	return d
}

// honest lists the ordinary visitors of the main room. The function in the field `ready` sets a visitor up. It
// returns the action to repeat and a cleanup function.
var honest = []struct {
	who   string
	ready func(p *person) (again func(n int) error, leave func(), err error)
}{
	{"a viewer sees the room go on", func(p *person) (func(int) error, func(), error) {
		conn, err := p.watch("main", "")
		if err != nil {
			return nil, nil, err
		}
		return func(int) error { return awaitFrame(conn) }, func() { conn.Close() }, nil
	}},
	{"a reader gets pages", func(p *person) (func(int) error, func(), error) {
		paths := []string{"/", "/room/main", "/room/main/seat", "/healthz", "/api/rooms/main"}
		return func(n int) error {
			path := paths[n%len(paths)]
			status, text, err := p.request(p.t.Context(), "GET", path, "")
			if err == nil && status != http.StatusOK {
				err = fmt.Errorf("%s: %d %.200s", path, status, text)
			}
			return err
		}, p.web.CloseIdleConnections, nil
	}},
	{"a pupil sends records", func(p *person) (func(int) error, func(), error) {
		return func(n int) error {
			text, err := p.script(p.t.Context(), "main", fmt.Sprintf("send orders hello-%d", n))
			if err == nil && !strings.Contains(text, `"failed":0`) {
				err = errors.New(text)
			}
			return err
		}, p.web.CloseIdleConnections, nil
	}},
	{"a Kafka client gets back what it has sent", func(p *person) (func(int) error, func(), error) {
		said := &logTail{}
		client, err := p.client("main", kgo.ConsumeTopics("orders"), kgo.ConsumeResetOffset(kgo.NewOffset().AtEnd()),
			kgo.WithLogger(kgo.BasicLogger(said, kgo.LogLevelDebug, func() string { return time.Now().Format("15:04:05.000 ") })))
		if err != nil {
			return nil, nil, err
		}
		return func(n int) error {
			ctx, cancel := context.WithTimeout(p.t.Context(), patience)
			defer cancel()
			value := fmt.Sprintf("%d %s", n, strings.Repeat("large ", 20_000)) // large enough to need the server's memory budget
			sent, err := client.ProduceSync(ctx, &kgo.Record{Value: []byte(value)}).First()
			if err == nil {
				err = readBack(ctx, client, sent)
			}
			if err != nil {
				err = fmt.Errorf("%w\n%s", err, said.last())
			}
			return err
		}, client.Close, nil
	}},
}

// logTail is an io.Writer that keeps the last lines of a Kafka client's log.
type logTail struct {
	mu    sync.Mutex
	lines []string
}

func (d *logTail) Write(line []byte) (int, error) {
	d.mu.Lock()
	defer d.mu.Unlock()
	d.lines = append(d.lines[max(0, len(d.lines)-200):], string(line))
	return len(line), nil
}

func (d *logTail) last() string {
	d.mu.Lock()
	defer d.mu.Unlock()
	return strings.Join(d.lines, "")
}

// readBack fetches the sent record by its offset and checks that its value is unchanged.
func readBack(ctx context.Context, client *kgo.Client, sent *kgo.Record) error {
	client.SetOffsets(map[string]map[int32]kgo.EpochOffset{sent.Topic: {sent.Partition: {Epoch: -1, Offset: sent.Offset}}})
	for {
		some := client.PollFetches(ctx)
		if err := ctx.Err(); err != nil {
			return fmt.Errorf("record %d of partition %d does not come: %w", sent.Offset, sent.Partition, err)
		}
		for _, r := range some.Records() {
			if r.Partition == sent.Partition && r.Offset == sent.Offset {
				if string(r.Value) != string(sent.Value) {
					return fmt.Errorf("record %d of partition %d came back changed", r.Offset, r.Partition)
				}
				return nil
			}
		}
	}
}

// visit repeats one honest visitor's action until the channel `over` is closed, and counts the successes.
func visit(p *person, who string, ready func(*person) (func(int) error, func(), error), count *atomic.Int64, over <-chan struct{}) {
	again, leave, err := ready(p)
	if err != nil {
		p.t.Errorf("honest visitor '%s' could not connect: %v", who, err)
		return
	}
	defer leave()
	pause := time.NewTicker(50 * time.Millisecond)
	defer pause.Stop()
	for n := 0; ; n++ {
		if err := again(n); err != nil {
			p.t.Errorf("honest visitor '%s' failed after %d successes: %v", who, n, err)
			return
		}
		count.Add(1)
		select {
		case <-over:
			return
		case <-pause.C:
		}
	}
}

// atOnce is the number of attacks that run at the same time. Together they saturate two processors, and the honest
// visitors must still get some CPU time.
const atOnce = 9

// TestSiege checks three things: honest visitors are served during many concurrent attacks, the attacks leak no
// file descriptors or goroutines, and the server shuts down cleanly while under attack.
func TestSiege(t *testing.T) {
	s := start(t, "--max-room-memory", "64", "--max-memory", "256", "--max-request-memory", "64", "--max-answer-memory", "32",
		"--config", "group.initial.rebalance.delay.ms=0") // attackers join hundreds of groups and do not wait
	counts, over := make([]atomic.Int64, len(honest)), make(chan struct{})
	var visitors sync.WaitGroup
	leave := sync.OnceFunc(func() { close(over); visitors.Wait() })
	defer leave()
	for i, h := range honest {
		visitors.Go(func() { visit(s.person(1), h.who, h.ready, &counts[i], over) })
	}
	done := func(more int64) func() bool {
		from := make([]int64, len(counts))
		for i := range counts {
			from[i] = counts[i].Load()
		}
		return func() bool {
			for i := range counts {
				if counts[i].Load() < from[i]+more {
					return t.Failed()
				}
			}
			return true
		}
	}
	s.waitUntil("all honest visitors are served before anything happens", done(minSuccesses))
	before := s.metrics()

	enough := time.After(length(t))
	for first := true; first || !passed(enough) && !t.Failed(); first = false {
		for wave := range slices.Chunk(attacks, atOnce) {
			served := done(minSuccesses)
			retreat := s.attack(wave)
			for _, a := range wave {
				s.waitUntil(a.name+": it is tried", func() bool { return a.tried.Load() > 0 || t.Failed() })
				if err := a.sees(s.person(1)); err != nil {
					t.Errorf("during attack '%s', an honest visitor got an error: %v", a.name, err)
				}
			}
			if now := s.metrics()["process_resident_memory_bytes"]; now > maxMemoryBytes {
				t.Errorf("the server uses %.0f MB of resident memory, more than maxMemoryBytes", now/1e6)
			}
			s.waitUntil("all honest visitors are served during the attacks", served)
			retreat()
		}
	}

	after := s.metrics()
	defer func() { report(t, before, after, counts) }()
	s.waitUntil("what the attackers had open is closed", func() bool {
		after = s.metrics()
		return after["process_open_fds"] <= before["process_open_fds"]+4 && // allow for the honest visitors' HTTP connections
			after["go_goroutines"] <= before["go_goroutines"]+20+4*(after["partita_rooms"]-before["partita_rooms"])
	})
	for _, kind := range []string{"host names", "passwords", "presenters' keys", "lines of script"} {
		if after[fmt.Sprintf("partita_refusals_total{kind=%q}", kind)] == 0 {
			t.Errorf("partita_refusals_total is 0 for kind '%s', want at least one refusal", kind)
		}
	}

	leave()
	last := attacks[:atOnce]
	retreat := s.attack(last)
	s.waitUntil("the attackers are back", func() bool {
		tried := 0
		for _, a := range last {
			tried += int(min(1, a.tried.Load()))
		}
		// Wait for only half of the attacks, because the server delays attackers that have tried to guess
		// passwords.
		return tried >= len(last)/2
	})
	s.stop()
	retreat()
}

// report logs how often each attack and each honest visitor ran, and the metrics before and after.
func report(t *testing.T, before, after map[string]float64, counts []atomic.Int64) {
	for _, a := range attacks {
		t.Logf("%6d times: %s", a.tried.Load(), a.name)
	}
	for i, h := range honest {
		t.Logf("%6d times: %s", counts[i].Load(), h.who)
	}
	for _, name := range slices.Sorted(maps.Keys(after)) {
		if strings.HasPrefix(name, "partita_") && !strings.HasPrefix(name, "partita_room_") || slices.Contains([]string{"process_resident_memory_bytes", "process_open_fds", "go_goroutines"}, name) {
			t.Logf("%12.0f, %12.0f before: %s", after[name], before[name], name)
		}
	}
}

// maxMemoryBytes is the allowed resident memory of the server, in bytes. It covers the budgets (256 MB for rooms, 64
// for requests, 32 for responses), the same again for uncollected garbage, and the program itself.
const maxMemoryBytes = 800 << 20

func passed(c <-chan time.Time) bool {
	select {
	case <-c:
		return true
	default:
		return false
	}
}
