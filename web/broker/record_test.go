package broker

import (
	"errors"
	"fmt"
	"strings"
	"testing"
	"time"

	"github.com/twmb/franz-go/pkg/kadm"
	"github.com/twmb/franz-go/pkg/kerr"
	"github.com/twmb/franz-go/pkg/kgo"
	"github.com/twmb/franz-go/pkg/kmsg"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// buildBatch returns a batch with the given keys and timestamps, compressed with the codec. The key "" means a
// null key.
func buildBatch(t *testing.T, codec batch.Codec, keys []string, at ...time.Time) []byte {
	t.Helper()
	var b batch.Builder
	b.Reset(nil)
	for i, key := range keys {
		var k []byte
		if key != "" {
			k = []byte(key)
		}
		b.Add(at[min(i, len(at)-1)].UnixMilli(), k, []byte("value"), nil)
	}
	plain := b.Finish()
	if codec == batch.None {
		return plain
	}
	out, err := compress(plain[:batch.HeaderSize:batch.HeaderSize], codec, plain[batch.HeaderSize:])
	if err != nil {
		t.Fatal(err)
	}
	out[22] |= byte(codec) // byte 22 is the low byte of the batch attributes
	batch.Seal(out)
	return out
}

// produceRaw sends one batch to partition 0 of a topic.
func produceRaw(r *raw, version int16, topic string, records []byte) kmsg.ProduceResponseTopicPartition {
	r.t.Helper()
	q := kmsg.NewPtrProduceRequest()
	q.Version, q.Acks, q.TimeoutMillis = version, 1, 1000
	q.Topics = []kmsg.ProduceRequestTopic{{Topic: topic, Partitions: []kmsg.ProduceRequestTopicPartition{{Records: records}}}}
	return roundTrip(r, q, kmsg.NewPtrProduceResponse()).Topics[0].Partitions[0]
}

// TestRecordErrors checks, for every codec, that a batch with invalid records is rejected and that the response
// lists each invalid record (KIP-467).
func TestRecordErrors(t *testing.T) {
	p := start(t)
	p.topic("keyed partitions=1 cleanup.policy=compact")
	p.topic("timely partitions=1 message.timestamp.after.max.ms=60000 message.timestamp.before.max.ms=60000")
	r, now := p.dial(), time.Now()
	keys, times := []string{"a", "", "b", ""}, []time.Time{now, now.Add(-time.Hour), now, now.Add(time.Hour)}
	for _, codec := range []batch.Codec{batch.None, batch.Gzip, batch.Snappy, batch.LZ4, batch.Zstd} {
		got := produceRaw(r, 9, "keyed", buildBatch(t, codec, keys, now))
		if got.ErrorCode != int16(protocol.InvalidRecord) || blamed(got) != "1 3" || !strings.HasPrefix(text(got.ErrorMessage),
			"One or more records have been rejected due to 2 record errors in total, and only showing the first three errors at most: [RecordError(batchIndex=1, message='Compacted topic cannot accept message without key in topic partition keyed-0')") {
			t.Errorf("%v, records without a key: got code %d, records %s and the message %s; want INVALID_RECORD for records 1 and 3", codec, got.ErrorCode, blamed(got), text(got.ErrorMessage))
		}
		got = produceRaw(r, 8, "timely", buildBatch(t, codec, keys, times...))
		if got.ErrorCode != int16(protocol.InvalidTimestamp) || blamed(got) != "1 3" || text(got.ErrorMessage) != "One or more records have been rejected due to invalid timestamp" {
			t.Errorf("%v, timestamps out of range: got code %d, records %s and the message %s; want INVALID_TIMESTAMP for records 1 and 3", codec, got.ErrorCode, blamed(got), text(got.ErrorMessage))
		}
		if got = produceRaw(r, 9, "timely", buildBatch(t, codec, keys, now)); got.ErrorCode != 0 || len(got.ErrorRecords) != 0 || got.ErrorMessage != nil {
			t.Errorf("%v, valid batch: got %+v, want no error", codec, got)
		}
	}
	if n := p.records("keyed"); n != 0 {
		t.Errorf("the log has %d records from rejected batches, want 0", n)
	}
	if got := produceRaw(r, 7, "keyed", buildBatch(t, batch.None, keys, now)); got.ErrorCode != int16(protocol.InvalidRecord) {
		t.Errorf("Produce version 7, which cannot list records: got code %d, want INVALID_RECORD", got.ErrorCode)
	}
	c := p.franz(kgo.DefaultProduceTopic("keyed"), kgo.ProducerBatchCompression(kgo.SnappyCompression()))
	if err := c.ProduceSync(within(t), kgo.StringRecord(strings.Repeat("x", 1000))).FirstErr(); !errors.Is(err, kerr.InvalidRecord) {
		t.Errorf("franz-go produces without a key to a compacted topic: got %v, want INVALID_RECORD", err)
	}
}

// blamed returns the batch indexes of the rejected records in a response, separated by spaces.
func blamed(a kmsg.ProduceResponseTopicPartition) string {
	var list []string
	for _, r := range a.ErrorRecords {
		list = append(list, fmt.Sprint(r.RelativeOffset))
	}
	return strings.Join(list, " ")
}

// TestCompaction checks that compaction keeps the newest record of each key at its original offset, for every
// codec.
func TestCompaction(t *testing.T) {
	p := startWith(t, 1, Config{}, protocol.ConfigEntry{Name: "log.cleaner.backoff.ms", Value: "100"})
	admin := kadm.NewClient(p.franz())
	made, err := admin.CreateTopic(within(t), 1, 1, map[string]*string{"cleanup.policy": kadm.StringPtr("compact"),
		"min.cleanable.dirty.ratio": kadm.StringPtr("0.01"), "segment.ms": kadm.StringPtr("100")}, "newest")
	if err != nil || made.Err != nil {
		t.Fatal(err, made.Err)
	}
	offset, want := 0, map[string]string{}
	for _, codec := range []kgo.CompressionCodec{kgo.NoCompression(), kgo.GzipCompression(), kgo.SnappyCompression(), kgo.Lz4Compression(), kgo.ZstdCompression()} {
		c := p.franz(kgo.DefaultProduceTopic("newest"), kgo.ProducerBatchCompression(codec))
		for range 2 {
			var all []*kgo.Record
			for i := range 20 {
				key, value := fmt.Sprint("k", i%7), fmt.Sprint(strings.Repeat("value ", 50), offset)
				all = append(all, &kgo.Record{Key: []byte(key), Value: []byte(value)})
				want[key] = fmt.Sprint(offset, " ", value)
				offset++
			}
			if err := c.ProduceSync(within(t), all...).FirstErr(); err != nil {
				t.Fatal(err)
			}
		}
	}
	last := p.franz(kgo.DefaultProduceTopic("newest"))
	for limit := time.After(testTimeout); ; {
		// Produce another record so that the active segment rolls and can be compacted.
		if err := last.ProduceSync(within(t), &kgo.Record{Key: []byte("end"), Value: []byte(fmt.Sprint(offset))}).FirstErr(); err != nil {
			t.Fatal(err)
		}
		offset++
		got, first := map[string]string{}, map[string]int{}
		for _, r := range pollRecords(t, p.franz(kgo.ConsumeTopics("newest"), kgo.ConsumeResetOffset(kgo.NewOffset().AtStart())), 1+len(want)) {
			first[string(r.Key)]++
			got[string(r.Key)] = fmt.Sprint(r.Offset, " ", string(r.Value))
		}
		if delete(got, "end"); first["k0"] == 1 && fmt.Sprint(got) == fmt.Sprint(want) {
			return
		}
		select {
		case <-time.After(100 * time.Millisecond):
		case <-limit:
			t.Fatalf("timed out waiting for compaction; records per key: %v", first)
		}
	}
}
