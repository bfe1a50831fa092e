package conformance

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"os"
	"slices"
	"sync"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/kafka/protocol"
	"partita/web/broker"
	"partita/web/live/host"
)

// target is a cluster that the tests send requests to: Apache Kafka or Partita.
type target struct {
	name  string
	addr  string
	rooms *host.Rooms // nil if the target is Apache Kafka
}

// Values of target.name.
const (
	nameApache  = "Apache Kafka"
	namePartita = "Partita"
)

// The tests of Kafka's command-line tools share these two clusters. A test that reads all groups or cluster-wide
// settings starts its own cluster, so that it can run in parallel with them.
var (
	theApache  = sync.OnceValues(startReferee)
	thePartita = sync.OnceValues(startPartita)
)

// theWorker is a second Apache Kafka cluster, used by TestSameWork, the lesson tests and others. It is separate so
// that their topics and groups do not appear in the lists that the tool tests compare.
var theWorker = sync.OnceValues(startReferee)

var (
	cleaning sync.Mutex
	cleanups []func()
)

// addFinalCleanup registers a function that runs after all tests have finished.
func addFinalCleanup(clean func()) {
	cleaning.Lock()
	defer cleaning.Unlock()
	cleanups = append(cleanups, clean)
}

// startReferee starts an Apache Kafka cluster that runs until all tests have finished.
func startReferee() (*apache, error) {
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	a, err := startApache(ctx, settings)
	if a != nil {
		addFinalCleanup(a.stop)
	}
	return a, err
}

// TestMain runs the tests, and then stops the clusters that they started.
func TestMain(m *testing.M) {
	status := m.Run()
	for _, clean := range cleanups {
		clean()
	}
	os.Exit(status)
}

// apacheKafka returns the shared Apache Kafka cluster, whose behaviour is the reference.
func apacheKafka(t testing.TB) *target {
	t.Helper()
	a, err := theApache()
	if err != nil {
		t.Fatal(err)
	}
	return &target{name: nameApache, addr: a.addr}
}

// partita returns the shared Partita cluster, which the tests compare with Apache Kafka.
func partita(t testing.TB) *target {
	t.Helper()
	p, err := thePartita()
	if err != nil {
		t.Fatal(err)
	}
	return p
}

// startPartita starts a Partita server with one broker and an empty live room.
func startPartita() (*target, error) { return startPartitaOf(1) }

// startPartitaOf starts a Partita server with an empty live room, the given number of brokers, and additional
// broker settings.
func startPartitaOf(brokers int, more ...protocol.ConfigEntry) (*target, error) {
	quiet := slog.New(slog.DiscardHandler)
	rooms, err := host.NewRoomsOf(host.Config{Log: quiet, Brokers: brokers, Settings: slices.Concat(settings, more)})
	if err != nil {
		return nil, err
	}
	s := broker.New(rooms, broker.Config{Addr: "127.0.0.1:0", Log: quiet})
	if err := s.Listen(); err != nil {
		return nil, err
	}
	s.Serve()
	addFinalCleanup(func() {
		ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
		defer cancel()
		if err := errors.Join(s.Close(ctx), rooms.Stop(ctx)); err != nil {
			fmt.Fprintln(os.Stderr, "Partita did not stop:", err)
		}
	})
	p := &target{name: namePartita, addr: s.Addr(), rooms: rooms}
	return p, p.deleteDefaults()
}

// deleteDefaults deletes the group and the topic that every new live room has.
func (p *target) deleteDefaults() error {
	c, err := kgo.NewClient(kgo.SeedBrokers(p.addr))
	if err != nil {
		return err
	}
	defer c.Close()
	ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
	defer cancel()
	groups, err := kadm.NewClient(c).DeleteGroups(ctx, host.TabsGroup)
	if err == nil {
		err = groups.Error()
	}
	if err != nil {
		return err
	}
	topics, err := kadm.NewClient(c).DeleteTopics(ctx, host.TabsTopic)
	return errors.Join(err, topics.Error())
}

// timeoutContext returns a context that is cancelled after the standard test timeout, or when the test ends.
func timeoutContext(t testing.TB) context.Context {
	ctx, cancel := context.WithTimeout(t.Context(), testTimeout)
	t.Cleanup(cancel)
	return ctx
}

// franz returns a franz-go client for the cluster. The client is closed when the test ends.
func (p *target) franz(t testing.TB, options ...kgo.Opt) *kgo.Client {
	t.Helper()
	c, err := kgo.NewClient(append([]kgo.Opt{kgo.SeedBrokers(p.addr), kgo.MetadataMinAge(50 * time.Millisecond)}, options...)...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(c.Close)
	return c
}
