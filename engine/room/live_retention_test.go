package room_test

import (
	"bytes"
	"testing"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
)

// TestLiveRetention checks that a live room applies size-based retention within 10 s. Time-based retention follows
// Kafka's schedule: 30 s after a broker starts, and then every 5 minutes.
func TestLiveRetention(t *testing.T) {
	const start, year = 1_800_000_000_000, 365 * 24 * 3_600_000
	r, err := room.NewLive(room.Config{Features: full.Features(), Code: "main", Start: start, Script: "topic create small partitions=1 retention.bytes=1048576\n"})
	if err != nil {
		t.Fatal(err)
	}
	now, wire := protocol.Time(start), r.OpenWire()
	write := func(name string, timestamp protocol.Time, size int) {
		var b batch.Builder
		b.Reset(nil)
		b.AddWithin(batch.MaxSize, &batch.Entry{Timestamp: int64(timestamp), Value: bytes.Repeat([]byte("x"), size)})
		topic, _ := r.World().Engine().Topic(name)
		r.Submit(now, 0, wire, 1, &protocol.Produce{Topic: topic.ID, Acks: 1, Batch: b.Finish()})
	}
	want := func(seconds protocol.Time, name string, first protocol.Offset) {
		t.Helper()
		now = start + 1000*seconds
		for r.Advance(now, 0) {
		}
		topic, _ := r.World().Engine().Topic(name)
		if p, _ := r.World().Engine().Partition(topic.ID, 0); p.LogStart != first {
			t.Errorf("after %d s: log start offset of %s is %d, want %d", seconds, name, p.LogStart, first)
		}
	}
	write("orders", now-year, 1)
	want(25, "orders", 0)
	want(31, "orders", 1)
	write("orders", now-year, 1)
	for range 4 {
		write("small", now, 600_000)
	}
	want(42, "small", 2)
	want(325, "orders", 1)
	want(331, "orders", 2)

	write("orders", now-year, 1)
	r.Script(now, "broker crash 101\nbroker start 101")
	want(355, "orders", 2)
	want(362, "orders", 3)
}
