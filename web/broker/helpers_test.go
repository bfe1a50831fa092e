package broker

import (
	"bytes"
	"context"
	"errors"
	"log/slog"
	"sync"
	"testing"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/web/live/host"
)

// testTimeout is the timeout for a test with real clients.
const testTimeout = time.Minute

// testServer is a running Server with its rooms and its log.
type testServer struct {
	t     testing.TB
	rooms *host.Rooms
	*Server
	log *safeBuffer
}

// safeBuffer is a log buffer that is safe for concurrent use.
type safeBuffer struct {
	mu sync.Mutex
	b  bytes.Buffer
}

func (s *safeBuffer) Write(p []byte) (int, error) {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.b.Write(p)
}

func (s *safeBuffer) String() string {
	s.mu.Lock()
	defer s.mu.Unlock()
	return s.b.String()
}

// start starts a server with one broker on a free port. The server stops when the test ends.
func start(t testing.TB) *testServer { return startOf(t, 1) }

// startOf is like start, but with the given number of brokers.
func startOf(t testing.TB, brokers int) *testServer { return startWith(t, brokers, Config{}) }

// fastSettings shorten the delays and timeouts of groups, so that tests run faster.
var fastSettings = []protocol.ConfigEntry{
	{Name: "group.initial.rebalance.delay.ms", Value: "300"},
	{Name: "group.min.session.timeout.ms", Value: "1000"},
	{Name: "group.consumer.heartbeat.interval.ms", Value: "500"},
	{Name: "group.consumer.session.timeout.ms", Value: "4000"},
}

// startWith is like startOf, but also takes a server config and broker settings.
func startWith(t testing.TB, brokers int, config Config, settings ...protocol.ConfigEntry) *testServer {
	t.Helper()
	if test, ok := t.(*testing.T); ok {
		test.Parallel() // tests with real clients spend most of their time waiting
	}
	log := &safeBuffer{}
	logger := slog.New(slog.NewTextHandler(log, nil))
	rooms, err := host.NewRoomsOf(host.Config{Log: logger, Brokers: brokers, Settings: append(fastSettings, settings...)})
	if err != nil {
		t.Fatal(err)
	}
	config.Addr, config.Log = "127.0.0.1:0", logger
	s := New(rooms, config)
	if err := s.Listen(); err != nil {
		t.Fatal(err)
	}
	s.Serve()
	t.Cleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
		defer cancel()
		if err := errors.Join(s.Close(ctx), rooms.Stop(ctx)); err != nil {
			t.Errorf("the server did not stop: %v", err)
		}
		if t.Failed() {
			t.Log(log.String())
		}
	})
	return &testServer{t, rooms, s, log}
}

// main returns the main room, which clients join by default.
func (p *testServer) main() *host.Host {
	p.t.Helper()
	h, err := p.rooms.Visit(host.MainCode)
	if err != nil {
		p.t.Fatal(err)
	}
	return h
}

// topic creates a topic. line holds the arguments of the script command "topic create".
func (p *testServer) topic(line string) { p.script("topic create " + line) }

// script runs a script line in the main room, and fails the test if the line fails.
func (p *testServer) script(line string) {
	p.t.Helper()
	results, err := p.main().Script(line)
	if err != nil || results[0].Error != "" {
		p.t.Fatal(err, results)
	}
}

// records returns the number of records in a topic between the log start offsets and the high watermarks.
func (p *testServer) records(topic string) (n int) {
	p.main().Look(func(w *sim.World) {
		v, _ := w.Engine().Topic(topic)
		for i := range v.Partitions {
			part, _ := w.Engine().Partition(v.ID, protocol.Partition(i))
			n += int(part.HighWatermark - part.LogStart)
		}
	})
	return n
}
