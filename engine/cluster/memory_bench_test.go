package cluster

import (
	"strconv"
	"testing"

	"partita/engine/kafka/protocol"
)

// BenchmarkWeigh measures a cluster with many small groups, the slowest case for a given amount of memory.
func BenchmarkWeigh(b *testing.B) {
	e := New(Config{})
	e.Apply(0, 1, 1, &protocol.CreateTopic{Name: "orders", Partitions: 10})
	for i := range 300_000 {
		e.Apply(0, 1, 1, &protocol.OffsetCommit{Group: strconv.Itoa(i), Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders"}}})
		e.Advance()
	}
	b.ReportMetric(float64(e.MeasureMemory(0)), "held-bytes")
	for b.Loop() {
		e.MeasureMemory(0)
	}
}
