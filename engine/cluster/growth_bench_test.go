package cluster

import (
	"fmt"
	"testing"

	"partita/engine/kafka/protocol"
)

// growing returns an engine with one topic, and the topic's id.
func growing(b *testing.B, partitions int32, config ...protocol.ConfigEntry) (*Engine, protocol.TopicID) {
	b.Helper()
	e := New(Config{Seed: 1})
	e.Apply(0, client, 1, &protocol.CreateTopic{Name: "orders", Partitions: partitions, Config: config})
	id := e.Ready().Replies[0].Body.(*protocol.CreateTopicReply).Topic
	e.Advance()
	return e, id
}

// BenchmarkGrowthPartitions measures how the cost of an append grows with the number of partitions. It appends to
// the partitions in turn.
func BenchmarkGrowthPartitions(b *testing.B) {
	for _, n := range []int32{10, 100, 1000, 10_000} {
		b.Run(fmt.Sprint(n), func(b *testing.B) {
			e, id := growing(b, n, protocol.ConfigEntry{Name: "retention.bytes", Value: "20000"}, protocol.ConfigEntry{Name: "internal.segment.bytes", Value: "10000"})
			cmd := &protocol.Produce{Topic: id, Acks: 1, Batch: records(0, string(make([]byte, 100)))}
			b.ReportAllocs()
			i := 0
			for b.Loop() {
				cmd.Partition = protocol.Partition(i % int(n))
				e.Apply(protocol.Time(i), client, 1, cmd)
				if i++; i%64 == 0 {
					e.Advance()
				}
			}
		})
	}
}

// BenchmarkGrowthRetained measures how the cost of a fetch of the newest records, and of a snapshot, grows with
// the size of the log.
func BenchmarkGrowthRetained(b *testing.B) {
	for _, n := range []int{1_000, 10_000, 100_000, 1_000_000} {
		e, id := growing(b, 1)
		values := make([]string, 100)
		for i := range values {
			values[i] = string(make([]byte, 100))
		}
		cmd := &protocol.Produce{Topic: id, Acks: 1, Batch: records(0, values...)}
		for range n / 100 {
			e.Apply(0, client, 1, cmd)
			e.Advance()
		}
		b.Run(fmt.Sprint("fetch/", n), func(b *testing.B) {
			fetch := &protocol.Fetch{MaxBytes: 1 << 20, Parts: []protocol.FetchPart{{Topic: id, Offset: protocol.Offset(n - 100), MaxBytes: 1 << 20}}}
			b.ReportAllocs()
			for b.Loop() {
				e.Apply(0, client, 1, fetch)
				e.Advance()
			}
		})
		b.Run(fmt.Sprint("snapshot/", n), func(b *testing.B) {
			for b.Loop() {
				if e.Snapshot() == nil {
					b.Fatal("Snapshot returned nil")
				}
			}
		})
	}
}
