//go:build bench

package conformance

import (
	"bufio"
	"cmp"
	"context"
	"fmt"
	"io"
	"os"
	"path/filepath"
	"slices"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"

	"partita/engine/explain/stage"
	"partita/engine/kafka/protocol"
	"partita/engine/room/compare"
	"partita/engine/script"
	"partita/engine/sim"
)

const pausesTopic, pausesPartitions = "pauses", 6

// BenchmarkPauses measures how long a partition has no reader after a join, a close and a crash, with Java consumers
// at Apache Kafka. It prints the table of the manual's chapter on rebalances, which has the figures of "Compare the
// protocols" beside Kafka's. It takes three minutes.
func BenchmarkPauses(b *testing.B) {
	kafka := longestPauses(b, playPauses(b))
	fmt.Println("| event | protocol | Apache Kafka: median | shortest to longest | Partita: median |\n|---|---|---:|---:|---:|")
	for _, event := range []struct{ name, line string }{
		{"join", "consumer add Lynx group=g topics=t"}, {"close", "consumer leave Lynx"}, {"crash", "consumer crash Lynx"},
	} {
		runs := comparedRuns(b, event.line)
		for i, name := range []string{"eager", "cooperative", "consumer"} {
			ms := kafka[event.name+" "+name]
			slices.Sort(ms)
			fmt.Printf("| %s | %s | %.2f s | %.2f to %.2f s | %.2f s |\n", event.name, []string{"eager", "cooperative", "KIP-848"}[i],
				ms[len(ms)/2]/1000, ms[0]/1000, ms[len(ms)-1]/1000, float64(runs[i].LongestMs)/1000)
		}
	}
}

// comparedRuns returns Partita's comparison after a line of script, in a group that has three members with Lynx.
func comparedRuns(b *testing.B, event string) []stage.ComparedRun {
	lines := []string{fmt.Sprint("topic create t partitions=", pausesPartitions), "consumer add Heron group=g topics=t", "consumer add Otter group=g topics=t"}
	if !strings.HasPrefix(event, "consumer add") {
		lines = append(lines, "consumer add Lynx group=g topics=t")
	}
	r := &script.Runner{World: sim.New(sim.Config{Seed: 1})}
	for _, line := range append(lines, "advance 20s", event, "advance 1m") {
		if _, err := r.Run(line); err != nil {
			b.Fatal(err)
		}
	}
	var set compare.Set
	choice := stage.CompareChoice{Record: r.World.Ledger.GroupHistory("g").Last().Number}
	set.Step(r.World, "g", choice, 1<<30)
	return set.Picture(r.World, "g", choice).Runs
}

// startDefaultGroups starts an Apache Kafka whose groups have Kafka's default settings, and returns its address.
func startDefaultGroups(ctx context.Context, b *testing.B) string {
	a, err := startApache(ctx, slices.DeleteFunc(slices.Clone(settings), func(s protocol.ConfigEntry) bool { return strings.HasPrefix(s.Name, "group.") }))
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(a.stop)
	admin := kadm.NewClient((&target{addr: a.addr}).franz(b))
	if _, err := admin.CreateTopic(ctx, pausesPartitions, 1, nil, pausesTopic); err != nil {
		b.Fatal(err)
	}
	// This request fails, but creates __consumer_offsets while Java starts. That must not delay the first members.
	admin.FindGroupCoordinators(ctx, "first")
	return a.addr
}

// playPauses runs both processes of Pauses.java, and returns what they have printed.
func playPauses(b *testing.B) string {
	ctx, cancel := context.WithTimeout(b.Context(), 2*testTimeout)
	defer cancel()
	addr := startDefaultGroups(ctx, b)
	var inputs []io.Writer
	var outputs []io.Reader
	for _, role := range []string{"crashes", "stays"} {
		cmd, err := java(ctx, filepath.Join("testdata", "Pauses.java"), addr, pausesTopic, role)
		if err != nil {
			b.Fatal(err)
		}
		cmd.Stderr = os.Stderr
		in, inErr := cmd.StdinPipe()
		out, outErr := cmd.StdoutPipe()
		if err := cmp.Or(inErr, outErr, cmd.Start()); err != nil {
			b.Fatal(err)
		}
		b.Cleanup(func() { cmd.Wait() })
		lines := bufio.NewReader(out)
		if line, err := lines.ReadString('\n'); line != "ready\n" {
			b.Fatalf("Pauses.java printed %q: %v", line, err)
		}
		inputs, outputs = append(inputs, in), append(outputs, lines)
	}
	fmt.Fprintln(io.MultiWriter(inputs...), time.Now().UnixMilli())
	// A full pipe would stop the consumers, so both are read at once.
	crashed := make(chan []byte)
	go func() {
		text, _ := io.ReadAll(outputs[0])
		crashed <- text
	}()
	text, _ := io.ReadAll(outputs[1])
	return string(append(text, <-crashed...))
}

// change is a line of Pauses.java.
type change struct {
	at                 float64 // ms
	event, group, what string
	partition          int
}

// longestPauses returns one figure for each group, by event and protocol: the time in ms for which its worst partition
// had no reader, in all. ComparedRun.LongestMs is the same figure.
func longestPauses(b *testing.B, log string) map[string][]float64 {
	var changes []change
	for line := range strings.Lines(log) {
		var c change
		if _, err := fmt.Sscan(line, &c.at, &c.event, &c.group, &c.partition, &c.what); err != nil {
			b.Fatalf("%q: %v", line, err)
		}
		if c.event != "none" {
			changes = append(changes, c)
		}
	}
	slices.SortStableFunc(changes, func(a, b change) int { return cmp.Compare(a.at, b.at) })
	type run struct{ event, group string }
	unread, stopped := map[run][pausesPartitions]float64{}, map[run]int{}
	for _, c := range changes {
		r := run{c.event, c.group}
		ms := unread[r]
		if c.what == "stops" {
			ms[c.partition] -= c.at
			stopped[r]++
		} else {
			ms[c.partition] += c.at
			stopped[r]--
		}
		unread[r] = ms
	}
	longest := map[string][]float64{}
	for r, ms := range unread {
		if stopped[r] != 0 {
			b.Fatalf("the group %s was not at rest before or after the %s", r.group, r.event)
		}
		name, _, _ := strings.Cut(r.group, "-")
		longest[r.event+" "+name] = append(longest[r.event+" "+name], slices.Max(ms[:]))
	}
	return longest
}
