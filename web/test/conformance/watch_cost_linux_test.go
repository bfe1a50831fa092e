package conformance

import (
	"fmt"
	"log/slog"
	"os"
	"strconv"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"

	"partita/engine/room"
	"partita/web/monitor/client"
	"partita/web/monitor/poller"
	"partita/web/monitor/poller/pollertest"
)

// BenchmarkWatch measures how much extra CPU an Apache Kafka broker uses while Partita watches it, in percent of
// one core. The broker has 10,000 partitions and 500 groups. Run it with:
//
//	go test ./web/test/conformance -run '^$' -bench Watch -benchtime 1x
func BenchmarkWatch(b *testing.B) {
	const topics, groups, long = 1000, 500, 30 * time.Second
	ctx := b.Context() // no timeout, because the benchmark takes several minutes
	a, err := startApache(ctx)
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(a.stop)
	admin := kadm.NewClient((&target{name: nameApache, addr: a.addr}).franz(b))
	name := func(i int) string { return fmt.Sprintf("topic-%04d", i) }
	for i := 0; i < topics; i += 100 {
		var some []string
		for j := range 100 {
			some = append(some, name(i+j))
		}
		if _, err := admin.CreateTopics(ctx, 10, 1, nil, some...); err != nil {
			b.Fatal(err)
		}
	}
	for i := range groups {
		offsets := kadm.Offsets{}
		for p := range 20 {
			offsets.Add(kadm.Offset{Topic: name(2*i + p/10), Partition: int32(p % 10), At: 0, LeaderEpoch: -1})
		}
		pollertest.Until(b, "its coordinator is there", func() bool {
			err := admin.CommitAllOffsets(ctx, fmt.Sprintf("group-%03d", i), offsets)
			if err != nil {
				b.Log(i, err)
			}
			return err == nil
		})
	}
	used := func(viewers int) float64 {
		cluster, err := client.Dial(ctx, client.Options{Servers: []string{a.addr}, Timeout: 10 * time.Second, Only: client.Looking})
		if err != nil {
			b.Fatal(err)
		}
		r, err := poller.New(ctx, cluster, poller.Config{Log: slog.New(slog.DiscardHandler)})
		if err != nil {
			b.Fatal(err)
		}
		defer r.Stop()
		var all []*pollertest.Viewer
		for range viewers {
			all = append(all, pollertest.Enter(b, r, room.RoleViewer, room.Owner, ""))
		}
		before, began := processorTime(b, a), time.Now()
		if viewers == 0 {
			<-time.After(long)
		}
		for time.Since(began) < long && viewers > 0 {
			for i, v := range all {
				v.RequestFrame(name(i % 10))
			}
			for _, v := range all {
				v.Next(room.FromFrame)
			}
		}
		return (processorTime(b, a) - before).Seconds() / time.Since(began).Seconds() * 100
	}
	used(10) // warm up the JVM's JIT compiler
	for b.Loop() {
		idle, ten, hundred := used(0), used(10), used(100)
		b.ReportMetric(idle, "%/idle")
		b.ReportMetric(ten-idle, "%/10-viewers")
		b.ReportMetric(hundred-idle, "%/100-viewers")
	}
}

// processorTime returns the CPU time that the broker's process has used so far.
func processorTime(b *testing.B, a *apache) time.Duration {
	shell := strconv.Itoa(a.cmd.Process.Pid)
	children, err := os.ReadFile("/proc/" + shell + "/task/" + shell + "/children")
	if err != nil {
		b.Fatal(err)
	}
	total := time.Duration(0)
	for _, pid := range strings.Fields(string(children)) {
		stat, err := os.ReadFile("/proc/" + pid + "/stat")
		if err != nil {
			b.Fatal(err)
		}
		fields := strings.Fields(string(stat[strings.LastIndexByte(string(stat), ')')+1:]))
		for _, ticks := range fields[11:13] { // user and system CPU time, in units of 10 ms
			n, _ := strconv.ParseInt(ticks, 10, 64)
			total += time.Duration(n) * 10 * time.Millisecond
		}
	}
	return total
}
