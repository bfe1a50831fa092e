package conformance

import (
	"fmt"
	"log/slog"
	"os/exec"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/web/realkafka"
	"partita/web/test/testkit"
)

// openDemo starts a server's demo on a cluster. The topic and the group have the given name.
func openDemo(t *testing.T, addr, name string) *realkafka.Room {
	t.Helper()
	r, err := realkafka.Open(t.Context(), realkafka.Config{Connection: realkafka.Connection{Servers: []string{addr}},
		Topic: name, Group: name, Log: slog.New(slog.DiscardHandler)})
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(r.Stop)
	return r
}

// waitForShares waits until a room shows a stable group, with the given members, that owns all six partitions.
func waitForShares(t *testing.T, r *realkafka.Room, members ...string) {
	t.Helper()
	testkit.Until(t, fmt.Sprint("the partitions belong to ", members), func() (holds bool) {
		r.Picture(1, func(f *frame.Frame) {
			var readers []string
			owned := 0
			for _, m := range f.Groups[0].Members {
				if len(m.Chips) > 0 {
					readers = append(readers, m.Name)
					owned += len(m.Chips)
				}
			}
			slices.Sort(readers)
			holds = f.Groups[0].State == "Stable" && owned == 6 && slices.Equal(readers, members)
		})
		return holds
	})
}

// TestDemoOnApacheKafka lets three tabs of two servers and kcat share a group at Apache Kafka. A closed tab must leave
// a receipt on both servers. With KIP-848, kcat joins the tabs' group as a classic member.
func TestDemoOnApacheKafka(t *testing.T) {
	t.Parallel()
	kafka, err := theWorker()
	if err != nil {
		t.Fatal(err)
	}
	for protocol, settings := range map[string]string{
		"classic":  "partition.assignment.strategy=range\nheartbeat.interval.ms=500",
		"consumer": "group.protocol=consumer",
	} {
		t.Run(protocol, func(t *testing.T) {
			t.Parallel()
			name := "demo-" + protocol
			first, second := openDemo(t, kafka.addr, name), openDemo(t, kafka.addr, name)
			sit := func(r *realkafka.Room, tab string) *testkit.Tab {
				return testkit.Sit(t, r, tab, name, name, settings+"\nprocess=1ms", nil)
			}
			ann, bob, cat := sit(first, "ann"), sit(first, "bob"), sit(second, "cat")
			waitForShares(t, first, "ann", "bob", "cat")
			kcat := exec.CommandContext(t.Context(), "kcat", "-q", "-b", kafka.addr, "-G", name, "-X", "client.id=kcat", "-X", "heartbeat.interval.ms=500", name)
			if err := kcat.Start(); err != nil {
				t.Fatal(err)
			}
			t.Cleanup(func() { kcat.Wait() })
			waitForShares(t, first, "ann", "bob", "cat", "kcat")
			waitForShares(t, second, "ann", "bob", "cat", "kcat")
			for _, tab := range []*testkit.Tab{ann, bob, cat} {
				testkit.Until(t, "the tab reads an order", func() bool { return strings.Contains(strings.Join(tab.Records(), "\n"), "order-") })
			}

			bob.Close(true)
			for _, r := range []*realkafka.Room{first, second} {
				waitForShares(t, r, "ann", "cat", "kcat")
				r.Picture(1, func(f *frame.Frame) {
					receipt := texts.Plain(f.Notes[len(f.Notes)-1].Text)
					if !strings.Contains(receipt, "bob went away.") || !strings.Contains(receipt, " took ") {
						t.Errorf("got the receipt %q, want bob and who took its partitions", receipt)
					}
				})
			}

			var script strings.Builder
			selection := realkafka.Selection{Topics: []string{name}, Groups: []string{name}}
			if err := realkafka.Import(t.Context(), &realkafka.Connection{Servers: []string{kafka.addr}}, &script, selection); err != nil {
				t.Fatal(err)
			}
			for _, want := range []string{"topic create " + name, "retention.ms=600000", "consumer add kcat group=" + name} {
				if !strings.Contains(script.String(), want) || strings.Contains(script.String(), "not seen") {
					t.Errorf("want %q and nothing unseen in the imported script:\n%s", want, script.String())
				}
			}
		})
	}
}
