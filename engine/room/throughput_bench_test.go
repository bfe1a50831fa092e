package room_test

import (
	"fmt"
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
)

// BenchmarkMillion produces, stores, fetches and processes a million records per simulated second in a playground.
// The room also records its timeline for seeks, and builds a frame every 16 ms. The benchmark reports the
// end-to-end nanoseconds per record.
func BenchmarkMillion(b *testing.B) {
	lines := "topic create orders partitions=64\n"
	for i := range 10 {
		lines += fmt.Sprintf("producer add p%d topic=orders rate=100000/s acks=1\n", i+1)
	}
	lines += "consumer add c1 group=billing topics=orders process=0ms max.poll.records=10000 auto.offset.reset=latest"
	r, err := room.New(room.Config{Features: full.Features(), Code: "playground", Seed: 1, Script: lines})
	if err != nil {
		b.Fatal(err)
	}
	var frame []byte
	now := protocol.Time(0)
	step := func() {
		now += 16
		for r.Advance(now, 2000) {
		}
		frame = r.Frame(frame[:0], 24, "")
	}
	for range 200 {
		step()
	}
	for b.Loop() {
		step()
	}
	b.ReportMetric(float64(b.Elapsed().Nanoseconds())/float64(b.N)/16_000, "ns/record")
}
