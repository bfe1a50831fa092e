package conformance

import (
	"context"
	"fmt"
	"os/exec"
	"slices"
	"strings"
	"sync"
	"testing"
	"time"

	"partita/engine/kafka/assignor"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/sim"
	"partita/web/live/host"
)

// seat is the consumer of a browser tab, running without a browser.
type seat struct {
	mu sync.Mutex
	*room.Seat
}

// Send delivers a packet from the room to the seat.
func (s *seat) Send(packet []byte) {
	packet = slices.Clone(packet)
	go func() {
		s.mu.Lock()
		defer s.mu.Unlock()
		s.Receive(protocol.Time(time.Now().UnixMilli()), packet)
	}()
}

// Show does nothing, because this seat has no page to draw.
func (s *seat) Show([]byte) {}

// End does nothing, because the session ends only with the test.
func (s *seat) End(error) {}

// tab starts a simulated browser tab that consumes a topic until the test ends. Its group has the same name as the
// topic.
func tab(t *testing.T, h *host.Host, topic, groupProtocol string) {
	t.Helper()
	config := "room=main\nname=tab-" + topic + "\ntopics=" + topic + "\ngroup.id=" + topic + "\ngroup.protocol=" + groupProtocol
	if groupProtocol == "classic" { // with KIP-848, the broker controls these settings
		config += "\npartition.assignment.strategy=range\nsession.timeout.ms=6000\nheartbeat.interval.ms=500"
	}
	made, err := room.NewSeat(config)
	if err != nil {
		t.Fatal(err)
	}
	s := &seat{Seat: made}
	id, err := h.Open(s, room.Visitor{Host: "/tab"})
	if err != nil {
		t.Fatal(err)
	}
	ctx, stop := context.WithCancel(context.Background())
	done := make(chan struct{})
	t.Cleanup(func() { stop(); <-done })
	go func() {
		defer close(done)
		tick := time.NewTicker(20 * time.Millisecond)
		defer tick.Stop()
		for first := true; ctx.Err() == nil; first = false {
			s.mu.Lock()
			now := protocol.Time(time.Now().UnixMilli())
			if first {
				s.Order(now, "online")
			}
			s.Tick(now)
			var packets [][]byte
			for packet := s.Output(); packet != nil; packet = s.Output() {
				if packet[0] != room.ToPage {
					packets = append(packets, slices.Clone(packet))
				}
			}
			s.mu.Unlock()
			for _, packet := range packets {
				h.Receive(id, packet)
			}
			select {
			case <-tick.C:
			case <-ctx.Done():
			}
		}
	}()
}

// waitForOwners waits until the group's members have the client ids in want, and each partition has exactly one
// owner.
func waitForOwners(t *testing.T, h *host.Host, group string, partitions int, want ...string) {
	t.Helper()
	last := ""
	for limit := time.After(testTimeout); ; {
		var names []string
		owned, total := map[int32]bool{}, 0
		h.Look(func(w *sim.World) {
			g, _ := w.Engine().Group(group)
			for _, m := range w.Engine().Members(g.ID, nil) {
				names = append(names, m.ClientID)
				if a, err := assignor.ParseAssignment(m.Assignment); err == nil && g.State == protocol.GroupStable {
					for _, tp := range a.Partitions {
						for _, part := range tp.Partitions {
							owned[int32(part)], total = true, total+1
						}
					}
				}
			}
		})
		slices.Sort(names)
		if slices.Equal(names, want) && len(owned) == partitions && total == partitions {
			return
		}
		last = fmt.Sprint(names, owned)
		select {
		case <-time.After(20 * time.Millisecond):
		case <-limit:
			t.Fatalf("timed out waiting for group %s to have the members %v with one owner per partition; last state: %s", group, want, last)
		}
	}
}

// TestJavaInGroup checks that a Java consumer shares a group with a tab and with kcat. Each partition must have
// exactly one owner, before and after the Java consumer is killed. The test covers the classic protocol, KIP-848,
// and a Java KIP-848 member among classic members.
func TestJavaInGroup(t *testing.T) {
	t.Parallel()
	at, err := startPartita()
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct{ name, java, tab string }{{"classic", "classic", "classic"}, {"consumer", "consumer", "consumer"}, {"mixed", "consumer", "classic"}} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			javaInGroup(t, at, "java-"+c.name, c.java, c.tab)
		})
	}
}

func javaInGroup(t *testing.T, at *target, topic, javaProtocol, tabProtocol string) {
	h, err := at.rooms.Visit(host.MainCode)
	if err != nil {
		t.Fatal(err)
	}
	if results, err := h.Script("topic create " + topic + " partitions=6"); err != nil || results[0].Error != "" {
		t.Fatal(err, results)
	}
	args := []string{"--bootstrap-server", at.addr, "--topic", topic, "--group", topic, "--consumer-property", "client.id=java", "--consumer-property", "group.protocol=" + javaProtocol}
	if javaProtocol == "classic" {
		args = append(args, "--consumer-property", "partition.assignment.strategy=org.apache.kafka.clients.consumer.RangeAssignor",
			"--consumer-property", "session.timeout.ms=6000", "--consumer-property", "heartbeat.interval.ms=500")
	}
	consumer, err := java(t.Context(), tools["kafka-console-consumer"], args...)
	if err != nil {
		t.Fatal(err)
	}
	var out strings.Builder
	consumer.Stdout, consumer.Stderr = &out, &out
	kcat := exec.CommandContext(t.Context(), "kcat", "-q", "-b", at.addr, "-G", topic, "-X", "client.id=kcat", "-X", "partition.assignment.strategy=range",
		"-X", "session.timeout.ms=6000", "-X", "heartbeat.interval.ms=500", topic)
	for _, cmd := range []*exec.Cmd{consumer, kcat} {
		if err := cmd.Start(); err != nil {
			t.Fatalf("cannot start a client: %v; %s", err, installHint)
		}
		t.Cleanup(func() { cmd.Process.Kill(); cmd.Wait() })
	}
	tab(t, h, topic, tabProtocol)
	defer func() {
		if t.Failed() {
			consumer.Process.Kill()
			consumer.Wait()
			t.Log(out.String())
		}
	}()
	waitForOwners(t, h, topic, 6, "java", "kcat", "tab-"+topic)
	consumer.Process.Kill()
	consumer.Wait()
	waitForOwners(t, h, topic, 6, "kcat", "tab-"+topic)
}

// TestToolShare checks that kafka-console-share-consumer and kafka-share-groups print the same output for Apache
// Kafka and Partita.
func TestToolShare(t *testing.T) {
	t.Parallel()
	compareTool(t, "", "kafka-topics", "--create", "--topic", "shared", "--partitions", "1")
	compareTool(t, "", "kafka-configs", "--alter", "--entity-type", "groups", "--entity-name", "sharers", "--add-config", "share.auto.offset.reset=earliest")
	compareTool(t, "a\nb\nc\n", "kafka-console-producer", "--topic", "shared")
	compareTool(t, "", "kafka-console-share-consumer", "--topic", "shared", "--group", "sharers", "--max-messages", "3", "--timeout-ms", "30000")
	compareTool(t, "", "kafka-share-groups", "--list")
	describe := []string{"--describe", "--group", "sharers"}
	read := []string{"--topic", "shared", "--group", "sharers", "--max-messages", "3", "--timeout-ms", "30000"}
	compareTool(t, "", "kafka-share-groups", describe...)
	for _, to := range []string{"--to-earliest", "--to-latest", "--to-earliest"} {
		compareTool(t, "", "kafka-share-groups", "--reset-offsets", "--group", "sharers", "--topic", "shared", to, "--execute")
		compareTool(t, "", "kafka-share-groups", describe...)
	}
	compareTool(t, "", "kafka-console-share-consumer", read...)
	compareTool(t, "", "kafka-share-groups", describe...)
	compareTool(t, "d\n", "kafka-console-producer", "--topic", "shared")
	compareTool(t, "", "kafka-share-groups", describe...)
}
