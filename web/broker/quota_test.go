package broker

import (
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/batch"
)

// backlog creates a topic and writes n batches to each partition. Each batch has one record and about 200 bytes.
func (p *testServer) backlog(topic string, partitions int32, n int) {
	p.t.Helper()
	p.topic(topic + " partitions=" + string('0'+partitions))
	c := p.franz(kgo.RecordPartitioner(kgo.ManualPartitioner()), kgo.ProducerBatchCompression(kgo.NoCompression()), kgo.ProducerLinger(0))
	for i := range n * int(partitions) {
		record := &kgo.Record{Topic: topic, Partition: int32(i) % partitions, Value: []byte(strings.Repeat("x", 130))}
		if err := c.ProduceSync(within(p.t), record).FirstErr(); err != nil {
			p.t.Fatal(err)
		}
	}
}

// offsetsIn returns the first offset of each batch.
func offsetsIn(t *testing.T, records []byte) (list []int64) {
	t.Helper()
	for len(records) > 0 {
		h, err := batch.Parse(records)
		if err != nil {
			t.Fatal(err)
		}
		list, records = append(list, h.BaseOffset), records[h.Size():]
	}
	return list
}

// fetchFrom returns a version 12 Fetch request for up to 1 MiB. All partitions start at the same offset.
func fetchFrom(topic string, offset int64, partitions ...int32) *kmsg.FetchRequest {
	q := kmsg.NewPtrFetchRequest()
	q.Version, q.MaxBytes, q.Topics = 12, 1<<20, []kmsg.FetchRequestTopic{{Topic: topic}}
	for _, n := range partitions {
		part := kmsg.NewFetchRequestTopicPartition()
		part.Partition, part.FetchOffset, part.PartitionMaxBytes = n, offset, 1<<20
		q.Topics[0].Partitions = append(q.Topics[0].Partitions, part)
	}
	return q
}

// TestThrottledFetchSkipsNothing checks that a fetch under a quota skips no records when the log spans several
// memory blocks. A response must begin at the requested offset or have no records.
func TestThrottledFetchSkipsNothing(t *testing.T) {
	for _, quota := range []string{"consumer_byte_rate=1000", "consumer_byte_rate=7000", "request_percentage=1", "request_percentage=0.5"} {
		t.Run(quota, func(t *testing.T) {
			p := start(t)
			p.backlog("slow", 1, 400)
			p.script("quota user=<default> " + quota)
			r, got := p.dial(), 0
			for range 100_000 {
				a := roundTrip(r, fetchFrom("slow", 0, 0), kmsg.NewPtrFetchResponse())
				offsets := offsetsIn(t, a.Topics[0].Partitions[0].RecordBatches)
				if a.ThrottleMillis > 0 {
					if len(offsets) > 0 || got == 0 {
						t.Fatalf("%d batches came before the throttled reply, which has offsets %v; want some before it, and none in it", got, offsets)
					}
					return
				}
				for i, offset := range offsets {
					if got++; offset != int64(i) {
						t.Fatalf("batch %d has offset %d, want consecutive offsets from 0", i, offset)
					}
				}
			}
			t.Fatal("the client was never throttled")
		})
	}
}

// TestFetchSessionTakesTurns checks that a fetch session serves its partitions in turn when each response has room
// for only one batch.
func TestFetchSessionTakesTurns(t *testing.T) {
	p := start(t)
	p.backlog("busy", 3, 2)
	r, q := p.dial(), fetchFrom("busy", 0, 0, 1, 2)
	q.MaxBytes, q.SessionEpoch = 1, 0
	for turn := range int32(6) {
		a := roundTrip(r, q, kmsg.NewPtrFetchResponse())
		for _, part := range a.Topics[0].Partitions {
			if (len(part.RecordBatches) > 0) != (part.Partition == turn%3) {
				t.Fatalf("fetch %d has %d bytes of partition %d; want records of partition %d only", turn, len(part.RecordBatches), part.Partition, turn%3)
			}
		}
		q.SessionID, q.SessionEpoch, q.Topics = a.SessionID, turn+1, nil
	}
}
