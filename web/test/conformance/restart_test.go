package conformance

import (
	"bufio"
	"context"
	"errors"
	"log/slog"
	"maps"
	"os"
	"os/exec"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/web/broker"
	"partita/web/live/host"
)

// restartable is a Partita server that can restart at the same address.
type restartable struct {
	t     *testing.T
	addr  string
	rooms *host.Rooms
	stop  func()
}

func (s *restartable) start() {
	quiet := slog.New(slog.DiscardHandler)
	rooms, err := host.NewRoomsOf(host.Config{Log: quiet,
		Settings: []protocol.ConfigEntry{{Name: "group.initial.rebalance.delay.ms", Value: "0"}}})
	if err != nil {
		s.t.Fatal(err)
	}
	listener := broker.New(rooms, broker.Config{Addr: s.addr, Log: quiet})
	if err := listener.Listen(); err != nil {
		s.t.Fatal(err)
	}
	listener.Serve()
	s.addr, s.rooms = listener.Addr(), rooms
	s.stop = func() {
		ctx, cancel := context.WithTimeout(context.Background(), testTimeout)
		defer cancel()
		if err := errors.Join(listener.Close(ctx), rooms.Stop(ctx)); err != nil {
			s.t.Error(err)
		}
	}
}

// main returns the current main room of the server.
func (s *restartable) main() *host.Host {
	h, err := s.rooms.Visit(host.MainCode)
	if err != nil {
		s.t.Fatal(err)
	}
	return h
}

// run runs script lines in the main room, one at a time.
func (s *restartable) run(lines ...string) {
	for _, line := range lines {
		if results, err := s.main().Script(line); err != nil || results[0].Error != "" {
			s.t.Fatal(line, err, results)
		}
	}
}

// printLines starts a client process that runs until the test ends. It sends each line of the process's output to
// the given channel, prefixed with the client's name.
func printLines(t *testing.T, name string, cmd *exec.Cmd, lines chan<- string) {
	out, err := cmd.StdoutPipe()
	cmd.Stderr = cmd.Stdout
	if err = errors.Join(err, cmd.Start()); err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { cmd.Wait() })
	go func() {
		send := func(line string) {
			select {
			case lines <- name + " " + line:
			case <-t.Context().Done():
			}
		}
		for s := bufio.NewScanner(out); s.Scan(); {
			send(s.Text())
		}
		send("FAILED because the program has ended")
	}()
}

// untilAllWork sends records with the given value until every consumer has read such a record and both producers
// have written to their partitions.
func (s *restartable) untilAllWork(value string, lines <-chan string) {
	missing := map[string]bool{"java producer": true, "librdkafka producer": true}
	for _, consumer := range []string{"java classic", "java consumer", "java share", "librdkafka classic", "librdkafka consumer"} {
		missing[consumer+" "+value] = true
	}
	began, limit, tick := time.Now(), time.After(time.Minute), time.Tick(200*time.Millisecond)
	for len(missing) > 0 {
		select {
		case line := <-lines:
			if delete(missing, line); strings.Contains(line, " FAILED ") {
				s.t.Errorf("phase %s: a client failed: %s", value, line)
			}
		case <-tick:
			s.run("send orders " + value + " partition=2")
			s.main().Look(func(w *sim.World) {
				topic, _ := w.Engine().Topic("orders")
				for i, producer := range []string{"java producer", "librdkafka producer"} {
					if p, _ := w.Engine().Partition(topic.ID, protocol.Partition(i)); p.LogEnd > 0 {
						delete(missing, producer)
					}
				}
			})
		case <-limit:
			s.t.Fatalf("phase %s: these clients made no progress within a minute: %q", value, slices.Sorted(maps.Keys(missing)))
		}
	}
	s.t.Logf("%s: all clients work after %v", value, time.Since(began).Round(time.Millisecond))
}

// TestClientsOutliveTheCluster checks that Java and librdkafka producers and consumers continue after a restart of
// the server, and after a restart of the room. After such a restart, the leader epochs in the clients' caches are
// higher than those of the new cluster.
func TestClientsOutliveTheCluster(t *testing.T) {
	t.Parallel()
	s := &restartable{t: t, addr: "127.0.0.1:0"}
	s.start()
	t.Cleanup(func() { s.stop() })
	s.run("broker crash 101", "broker start 101")

	lines := make(chan string)
	cmd, err := java(t.Context(), filepath.Join("testdata", "Restart.java"), s.addr)
	if err != nil {
		t.Fatal(err)
	}
	printLines(t, "java", cmd, lines)
	cache, _ := os.UserCacheDir()
	found, _ := filepath.Glob(filepath.Join(cache, "partita", "confluent-kafka-2.*"))
	if len(found) == 0 {
		t.Fatal("librdkafka is not installed: run make install-clients")
	}
	cmd = exec.CommandContext(t.Context(), "/usr/bin/python3", filepath.Join("testdata", "restart.py"), s.addr)
	cmd.Env = append(os.Environ(), "PYTHONPATH="+found[len(found)-1])
	printLines(t, "librdkafka", cmd, lines)
	s.untilAllWork("first", lines)

	s.stop()
	s.start()
	s.untilAllWork("server", lines)
	s.run("class restart")
	s.untilAllWork("class", lines)
}
