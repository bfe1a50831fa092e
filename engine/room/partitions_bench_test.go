package room_test

import (
	"math"
	"strconv"
	"strings"
	"testing"
	"time"

	"partita/engine/room"
	"partita/engine/room/full"
)

// growths lists the benchmark scenarios. In their scripts, # is replaced with the number of partitions. Only the
// script in the field work is measured, not the script in the field setup.
var growths = []struct{ name, setup, work string }{
	{"join", "", "consumer add c1 group=g topics=t\nadvance 6s"},
	{"cooperative", "consumer add c1 group=g topics=t partition.assignment.strategy=cooperative-sticky\nadvance 6s",
		"consumer add c2 group=g topics=t partition.assignment.strategy=cooperative-sticky\nadvance 10s"},
	{"kip848", "", "consumer add c1 group=g topics=t group.protocol=consumer\nadvance 2s\nconsumer add c2 group=g topics=t group.protocol=consumer\nadvance 12s"},
	{"share", "", "consumer add c1 group=g topics=t share=true\nadvance 12s"},
	{"new-leaders", "consumer add c1 group=g topics=t auto.offset.reset=earliest\nproducer add p1 topic=t rate=#/s keys=k1..k9999\nadvance 2s\nproducer pause p1\nadvance 8s", "broker stop 102\nadvance 6s"},
	{"burst", "consumer add c1 group=g topics=t\nadvance 6s", "producer add p1 topic=t rate=#/s keys=k1..k9999\nadvance 1s\nproducer pause p1\nadvance 1s"},
	{"produce", "", "producer add p1 topic=t rate=1000/s keys=k1..k9999\nadvance 4s"},
	{"fifty-members", "", fiftyConsumers("") + "advance 10s"},
	{"fifty-kip848", "", fiftyConsumers("group.protocol=consumer") + "advance 16s"},
	{"fifty-sticky", "", fiftyConsumers("partition.assignment.strategy=cooperative-sticky") + "advance 10s\nconsumer leave c1\nadvance 10s"},
	{"share-burst", "consumer add c1 group=g topics=t share=true\nadvance 12s", "producer add p1 topic=t rate=#/s keys=k1..k9999\nadvance 1s\nproducer pause p1\nadvance 1s"},
	{"crash", "consumer add c1 group=g topics=t\nconsumer add c2 group=g topics=t\nadvance 6s", "broker crash 102\nconsumer restart c1\nadvance 60s"},
	{"leave", "consumer add c1 group=g topics=t\nadvance 6s", "consumer leave c1\nadvance 1s"},
}

// fiftyConsumers returns the script lines that add fifty consumers with the given settings.
func fiftyConsumers(settings string) (lines string) {
	for i := range 50 {
		lines += "consumer add c" + strconv.Itoa(i) + " group=g topics=t " + settings + "\n"
	}
	return lines
}

// grow runs the setup script in a room with the given number of partitions. It returns the room and a function
// that runs the work script.
func grow(t testing.TB, setup, work string, partitions int) (r *room.Room, run func()) {
	sized := func(text string) string { return strings.ReplaceAll(text, "#", strconv.Itoa(partitions)) }
	r, err := room.New(room.Config{Features: full.Features(), Seed: 1, Script: sized("cluster brokers=3\ntopic create t partitions=# replication=2\nadvance 1s\n" + setup)})
	if err != nil {
		t.Fatal(err)
	}
	return r, func() {
		for _, result := range r.Script(0, sized(work)) {
			if result.Error != "" {
				t.Fatal(result.Text, ": ", result.Error)
			}
		}
		r.Frame(nil, 32, "")
	}
}

// BenchmarkPartitions measures each scenario with 250, 1,000 and 4,000 partitions. The metric "exponent" compares
// the cost with that of the previous size: 1 means linear growth, 2 means quadratic growth.
func BenchmarkPartitions(b *testing.B) {
	for _, g := range growths {
		var before time.Duration
		for _, partitions := range []int{250, 1000, 4000} {
			var each time.Duration
			b.Run(g.name+"/"+strconv.Itoa(partitions), func(b *testing.B) {
				for range b.N {
					b.StopTimer()
					_, run := grow(b, g.setup, g.work, partitions)
					b.StartTimer()
					run()
				}
				if each = b.Elapsed() / time.Duration(b.N); before > 0 {
					b.ReportMetric(math.Log(float64(each)/float64(before))/math.Log(4), "exponent")
				}
			})
			before = each
		}
	}
}
