package main

import (
	"bytes"
	"context"
	"io"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kgo"
)

// startKafkaServer runs "partita serve" with a Kafka port until the test ends, and returns its bootstrap address.
func startKafkaServer(t *testing.T, flags ...string) string {
	t.Helper()
	// Without the initial delay, a test does not wait 3 s for each new group.
	ready := startServer(t, append([]string{"--kafka", "127.0.0.1:0", "--config", "group.initial.rebalance.delay.ms=0"}, flags...)...)
	return strings.TrimPrefix(ready[:strings.IndexAny(ready, ", ")], "bootstrap.servers=")
}

// startServer runs "partita serve" until the test ends, and returns the ready line without its first word.
func startServer(t *testing.T, flags ...string) (line string) {
	t.Helper()
	ctx, stop := context.WithCancel(context.Background())
	ready, ended := make(chan string, 1), make(chan error, 1)
	out := &bytes.Buffer{} // read only in the ready callback
	p := program{in: strings.NewReader(""), out: out, errors: io.Discard, ready: func(string) { ready <- out.String() }}
	go func() {
		ended <- p.run(ctx, append([]string{"serve", "--addr", "127.0.0.1:0"}, flags...)...)
	}()
	t.Cleanup(func() {
		stop()
		if err := <-ended; err != nil {
			t.Errorf("partita serve: %v", err)
		}
	})
	select {
	case text := <-ready:
		_, line, _ = strings.Cut(text, "ready ")
	case err := <-ended:
		ended <- nil
		t.Fatalf("partita serve: %v", err)
	}
	return strings.TrimSpace(line)
}

// newClient returns a client of a server, which ends with the test.
func newClient(t *testing.T, server string, options ...kgo.Opt) *kgo.Client {
	t.Helper()
	client, err := kgo.NewClient(append(options, kgo.SeedBrokers(server))...)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(client.Close)
	return client
}

func newAdmin(t *testing.T, server string) *kadm.Client {
	t.Helper()
	return kadm.NewClient(newClient(t, server))
}

func createTopic(t *testing.T, server, name string, partitions int32) {
	t.Helper()
	if _, err := newAdmin(t, server).CreateTopic(t.Context(), partitions, -1, nil, name); err != nil {
		t.Fatalf("creating the topic %s: %v", name, err)
	}
}
