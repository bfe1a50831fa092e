package main

import (
	"bytes"
	"context"
	"io"
	"log/slog"
	"net"
	"net/http"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"partita/web/live/host"
)

// output runs a partita command line and returns its stdout.
func output(t *testing.T, args ...string) (string, error) {
	t.Helper()
	var out bytes.Buffer
	p := program{out: &out, errors: io.Discard}
	err := p.run(t.Context(), args...)
	return out.String(), err
}

func TestVersion(t *testing.T) {
	text, err := output(t, "version")
	if err != nil || !strings.HasPrefix(text, "partita ") || !strings.Contains(text, "go1.") {
		t.Errorf("partita version: got %q and error %v, want the versions of partita and Go", text, err)
	}
}

func TestServe(t *testing.T) {
	ctx, stop := context.WithCancel(t.Context())
	var out bytes.Buffer
	url := make(chan string, 1)
	p := program{out: &out, errors: io.Discard, ready: func(u string) { url <- u }}
	ended := make(chan error, 1)
	go func() { ended <- p.run(ctx, "serve", "--addr", "127.0.0.1:0", "--kafka", "127.0.0.1:0") }()
	select {
	case err := <-ended:
		t.Fatal(err)
	case u := <-url:
		r, err := http.Get(u + "/healthz")
		if err != nil {
			t.Fatal(err)
		}
		r.Body.Close()
		if r.StatusCode != 200 {
			t.Errorf("GET /healthz: got status %d, want 200", r.StatusCode)
		}
		stop()
		if err := <-ended; err != nil {
			t.Errorf("serve returned the error %v at shutdown", err)
		}
		if want := "Partita is at " + u + " "; !strings.HasPrefix(out.String(), want) || strings.Count(out.String(), "\n") != 2 || !strings.HasSuffix(out.String(), " url="+u+"\n") {
			t.Errorf("it printed %q, want a line that begins %q, and then the ready line", out.String(), want)
		}
	}
}

func TestRun(t *testing.T) {
	file := filepath.Join(t.TempDir(), "first.txt")
	write := func(text string) {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	write("# a topic\ntopic create orders partitions=2\nsend orders hello key=a\nadvance 1s\n\nshow topics\nexpect topic orders partitions=2 records=1\n")
	text, err := output(t, "run", file)
	if err != nil || !strings.Contains(text, "orders") {
		t.Errorf("partita run: got %q and error %v, want the topic orders in the output", text, err)
	}
	write("topic create orders partitions=2\nshow topics\nnonsense\nshow config orders\n")
	text, err = output(t, "run", file)
	if err == nil || !strings.Contains(err.Error(), file+":3: ") || strings.Contains(text, "retention.ms") {
		t.Errorf("script with an invalid line 3: got %q and error %v, want it to stop at that line", text, err)
	}
	if _, err := output(t, "run", file+"x"); err == nil {
		t.Error("run of a missing file succeeded, want an error")
	}
	if _, err := output(t, "run"); err == nil {
		t.Error("run without a file succeeded, want an error")
	}
}

// TestFlagsWithoutEffect checks that a flag is rejected, with a reason, if it needs a missing flag or contradicts
// another flag.
func TestFlagsWithoutEffect(t *testing.T) {
	users := filepath.Join(t.TempDir(), "users")
	if err := os.WriteFile(users, []byte("main secret\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ line, want string }{
		{"serve --kafka-super-users main", "--kafka-super-users has no effect without --kafka-users"},
		{"serve --kafka-tls-cert a.pem", "--kafka-tls-cert has no effect without --kafka-tls-key"},
		{"serve --kafka-tls-key a.pem", "--kafka-tls-key has no effect without --kafka-tls-cert"},
		{"serve --kafka= --kafka-open", "--kafka-open has no effect with --kafka \"\""},
		{"serve --kafka-open", "--kafka-open has no effect without --kafka"},
		{"serve --kafka 127.0.0.1:0 --kafka-open --kafka-users " + users, "cannot be combined"},
		{"serve --addr 127.0.0.1:0 --kafka 127.0.0.1:0 --kafka-super-users mian --kafka-users " + users, "names no such user"},
		{"serve --addr 127.0.0.1:0 --kafka 127.0.0.1:0 --kafka-advertised example.org", "is not host:port"},
		{"serve --addr 127.0.0.1:0 --kafka 127.0.0.1:0 --kafka-advertised a:1,b:2", "2 addresses for 1 brokers"},
		{"serve --addr 127.0.0.1:0 --brokers 3 --kafka 127.0.0.1:0 --kafka-advertised a:65534", "leaves no room for 3 consecutive ports"},
		{"serve --tls-cert a.pem", "--tls-cert has no effect without --tls-key"},
		{"serve --tls-key a.pem", "--tls-key has no effect without --tls-cert"},
		{"serve --addr 127.0.0.1:0 --kafka= --presenter-key-file " + users, "--presenter-key-file has no effect: only this machine"},
		{"serve --topic orders", "--topic has no effect without --bootstrap-server"},
	} {
		if _, err := output(t, strings.Fields(c.line)...); err == nil || !strings.Contains(err.Error(), c.want) {
			t.Errorf("partita %s: got the error %v, want %s", c.line, err, c.want)
		}
	}
}

// TestKafkaPortTaken checks that serve fails if a port given with --kafka is in use. If the default port is in
// use, for example by a running Kafka, serve only logs a warning.
func TestKafkaPortTaken(t *testing.T) {
	l, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		t.Fatal(err)
	}
	defer l.Close()
	if _, err := output(t, "serve", "--addr", "127.0.0.1:0", "--kafka", l.Addr().String()); err == nil || !strings.Contains(err.Error(), "choose another port with --kafka") {
		t.Errorf("--kafka with a port in use: got the error %v, want a hint to choose another port", err)
	}
	log := &strings.Builder{}
	usual := kafkaFlags{addr: l.Addr().String()}
	rooms, err := host.NewRooms(slog.New(slog.DiscardHandler))
	if err != nil {
		t.Fatal(err)
	}
	defer rooms.Stop(t.Context())
	end, err := usual.serve(rooms, slog.New(slog.NewTextHandler(log, nil)))
	if err != nil || !strings.Contains(log.String(), "Stop the program that listens there, or choose another port with --kafka") {
		t.Fatalf("default port in use: got the error %v and the log %s, want only a warning", err, log)
	}
	end()
}

func TestUnknown(t *testing.T) {
	for _, args := range [][]string{{"fly"}, {"serve", "--fly"}, {"serve", "more"}, {"serve", "--addr", "nowhere"}, {"serve", "--addr", "127.0.0.1:0", "--kafka", "0.0.0.0:0"},
		{"serve", "--addr", "127.0.0.1:0", "--brokers", "10"}, {"serve", "--addr", "127.0.0.1:0", "--kafka-users", "/nothing"}} {
		if _, err := output(t, args...); err == nil {
			t.Errorf("partita %v succeeded, want an error", args)
		}
	}
}
