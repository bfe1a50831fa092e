package cluster

import (
	"testing"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

func fetchOf(id protocol.TopicID, offset protocol.Offset, minBytes, maxWait int32) *protocol.Fetch {
	return &protocol.Fetch{Parts: []protocol.FetchPart{{Topic: id, Offset: offset, MaxBytes: 1 << 20}},
		MinBytes: minBytes, MaxBytes: 1 << 20, MaxWaitMs: maxWait}
}

func TestFetchParksUntilMinBytes(t *testing.T) {
	e, id := newTopic(t, 1)
	one := records(0, "a")
	if got := replies(e, 0, fetchOf(id, 0, int32(2*len(one)), 500)); len(got) != 0 {
		t.Fatalf("a fetch on an empty partition was answered at once: %+v", got)
	}
	if got := replies(e, 10, &protocol.Produce{Topic: id, Batch: one}); len(got) != 0 {
		t.Fatalf("the fetch was answered before MinBytes were available: %+v", got)
	}
	got := replies(e, 20, &protocol.Produce{Topic: id, Batch: one})
	if len(got) != 1 || len(got[0].Body.(*protocol.FetchReply).Parts[0].Records) != 2*len(one) {
		t.Fatalf("got replies %+v, want one reply with both batches", got)
	}
	e.Tick(1000)
	if got := drain(e); len(got) != 0 {
		t.Fatalf("the fetch was answered a second time: %+v", got)
	}
}

func TestFetchGivesUpAfterMaxWait(t *testing.T) {
	e, id := newTopic(t, 1)
	replies(e, 0, fetchOf(id, 0, 1, 500))
	if at, ok := e.Deadline(); !ok || at != 500 {
		t.Fatalf("Deadline() = %d, %v, want 500, true", at, ok)
	}
	e.Tick(499)
	if got := drain(e); len(got) != 0 {
		t.Fatalf("the fetch was answered before MaxWaitMs: %+v", got)
	}
	e.Tick(500)
	got := drain(e)
	if len(got) != 1 || got[0].Body.(*protocol.FetchReply).Parts[0].Records != nil {
		t.Fatalf("got replies %+v after MaxWaitMs, want one reply without records", got)
	}
}

func TestFetchLimits(t *testing.T) {
	e, id := newTopic(t, 2)
	one := int32(len(records(0, "a")))
	for range 10 {
		for p := range protocol.Partition(2) {
			request(t, e, 0, &protocol.Produce{Topic: id, Partition: p, Acks: 1, Batch: records(0, "a")})
		}
	}
	fetch := func(offset protocol.Offset, perPart, all int32) (first, second int32) {
		r := request(t, e, 0, &protocol.Fetch{Parts: []protocol.FetchPart{
			{Topic: id, Partition: 0, Offset: offset, MaxBytes: perPart},
			{Topic: id, Partition: 1, Offset: offset, MaxBytes: perPart}}, MaxBytes: all})
		parts := r.Body.(*protocol.FetchReply).Parts
		return int32(len(parts[0].Records)) / one, int32(len(parts[1].Records)) / one
	}
	for _, c := range []struct {
		name          string
		offset        protocol.Offset
		perPart, all  int32
		first, second int32
	}{
		{"all", 0, 1 << 20, 1 << 20, 10, 10},
		{"from the middle", 7, 1 << 20, 1 << 20, 3, 3},
		{"three batches each", 0, 3*one + 1, 1 << 20, 3, 3},
		{"the whole reply is bounded", 0, 1 << 20, 4 * one, 4, 0},
		{"the first batch always comes", 0, 1, 1, 1, 0},
		{"nothing at the end", 10, 1 << 20, 1 << 20, 0, 0},
	} {
		if first, second := fetch(c.offset, c.perPart, c.all); first != c.first || second != c.second {
			t.Errorf("%s: %d and %d batches, want %d and %d", c.name, first, second, c.first, c.second)
		}
	}
}

func TestFetchReadsEveryOffsetAcrossSegments(t *testing.T) {
	e, id := newTopic(t, 1, protocol.ConfigEntry{Name: "internal.segment.bytes", Value: "250"})
	for i := range 50 {
		request(t, e, 0, &protocol.Produce{Topic: id, Acks: 1, Batch: records(int64(i), "a", "b", "c")[:]})
	}
	for start := range protocol.Offset(150) {
		next := start
		for next < 150 {
			got, code := e.Read(id, 0, next, 1)
			h, err := batch.Parse(got)
			if code != protocol.None || err != nil || protocol.Offset(h.BaseOffset) > next || protocol.Offset(h.NextOffset()) <= next {
				t.Fatalf("Read at offset %d: got code %v, error %v and header %+v, want the batch with that offset", next, code, err, h)
			}
			next = protocol.Offset(h.NextOffset())
		}
	}
}

func TestDeletedTopicAnswersParkedFetch(t *testing.T) {
	e, id := newTopic(t, 1)
	replies(e, 0, fetchOf(id, 0, 1, 60_000))
	got := replies(e, 1, &protocol.DeleteTopic{Name: "orders"})
	if len(got) != 2 || got[1].Body.(*protocol.FetchReply).Parts[0].Code != protocol.UnknownTopicOrPartition {
		t.Fatalf("got replies %+v, want the DeleteTopic reply and a fetch reply with UnknownTopicOrPartition", got)
	}
}

func TestDisconnectDropsParkedFetches(t *testing.T) {
	e, id := newTopic(t, 1)
	replies(e, 0, fetchOf(id, 0, 1, 500))
	replies(e, 0, &protocol.Disconnect{})
	e.Tick(10_000)
	if got := drain(e); len(got) != 0 {
		t.Fatalf("a disconnected session got replies: %+v", got)
	}
}

func TestProduceAllocatesNothing(t *testing.T) {
	e, id := newTopic(t, 1, protocol.ConfigEntry{Name: "retention.bytes", Value: "1000000"})
	cmd := &protocol.Produce{Topic: id, Acks: 1, Batch: records(0, string(make([]byte, 100)))}
	at := protocol.Time(0)
	run := func() {
		for range 100 {
			e.Apply(at, client, 1, cmd)
		}
		at += 1000
		e.Advance()
	}
	for range 1000 {
		run()
	}
	// The only expected allocations are log segments, 64 kB at a time.
	if perBatch := testing.AllocsPerRun(1000, run) / 100; perBatch > 0.05 {
		t.Errorf("got %.3f allocations per one-record batch, want at most 0.05. Remove the new allocation from the produce path", perBatch)
	}
}

func BenchmarkProduce(b *testing.B) {
	for _, n := range []int{1, 100} {
		b.Run(map[int]string{1: "1record", 100: "100records"}[n], func(b *testing.B) {
			e := New(Config{Defaults: []protocol.ConfigEntry{{Name: "log.retention.check.interval.ms", Value: "1000"}}})
			e.Apply(0, client, 1, &protocol.CreateTopic{Name: "orders", Partitions: 6,
				Config: []protocol.ConfigEntry{{Name: "retention.bytes", Value: "1000000"}, {Name: "internal.segment.bytes", Value: "65536"}}})
			id := e.Ready().Replies[0].Body.(*protocol.CreateTopicReply).Topic
			e.Advance()
			values := make([]string, n)
			for i := range values {
				values[i] = string(make([]byte, 100))
			}
			cmd := &protocol.Produce{Topic: id, Acks: 1, Batch: records(0, values...)}
			b.ReportAllocs()
			i := 0
			for b.Loop() {
				cmd.Partition = protocol.Partition(i % 6)
				e.Apply(protocol.Time(i), client, 1, cmd) // retention runs once per 1,000 batches
				if i++; i%64 == 0 {
					e.Advance()
				}
			}
			b.ReportMetric(float64(b.N*n)/b.Elapsed().Seconds(), "records/s")
		})
	}
}
