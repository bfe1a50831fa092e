package cluster

import (
	"testing"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// testProducer holds the producer id, epoch and sequence that a test writes into its batches.
type testProducer struct {
	id    int64
	epoch int16
	seq   int32
	txn   bool
}

// batch builds the producer's next batch.
func (p *testProducer) batch(at int64, values ...string) []byte {
	var b batch.Builder
	b.Reset(nil)
	b.Header.ProducerID, b.Header.ProducerEpoch, b.Header.BaseSequence = p.id, p.epoch, p.seq
	if p.txn {
		b.Header.Attributes |= batch.Transactional
	}
	for _, v := range values {
		b.Add(at, []byte("k"), []byte(v), nil)
	}
	p.seq = batch.AddSequence(p.seq, int32(len(values)))
	return b.Finish()
}

func TestProducerIDsAreNeverGivenTwice(t *testing.T) {
	e, _ := newTopic(t, 1)
	seen := map[int64]bool{}
	for range 5 {
		r := request(t, e, 0, &protocol.InitProducerID{ProducerID: -1, Epoch: -1})
		body := r.Body.(*protocol.InitProducerIDReply)
		if r.Code != protocol.None || body.Epoch != 0 || seen[body.ProducerID] {
			t.Errorf("InitProducerID returned %+v %+v, want no error, epoch 0 and an unused id", r, body)
		}
		seen[body.ProducerID] = true
	}
	if r := request(t, e, 0, &protocol.InitProducerID{Transactional: true, ProducerID: -1, Epoch: -1}); r.Code != protocol.InvalidRequest {
		t.Errorf("InitProducerID with an empty transactional id returned %v, want InvalidRequest", r.Code)
	}
}

func TestIdempotentProduce(t *testing.T) {
	e, id := newTopic(t, 1)
	p := testProducer{id: 9}
	send := func(b []byte) protocol.Reply {
		return request(t, e, 0, &protocol.Produce{Topic: id, Acks: -1, Batch: b})
	}
	var sent [][]byte
	for i := range 6 {
		sent = append(sent, p.batch(0, "a", "b"))
		if r := send(sent[i]); r.Code != protocol.None || r.Offset != protocol.Offset(2*i) {
			t.Fatalf("batch %d got the reply %+v, want no error and the next offset", i, r)
		}
	}
	for i := 1; i < 6; i++ {
		if r := send(sent[i]); r.Code != protocol.None || r.Offset != protocol.Offset(2*i) {
			t.Errorf("the retry of batch %d returned %v at offset %d, want its original offset", i, r.Code, r.Offset)
		}
	}
	e.Apply(0, client, 1, &protocol.Produce{Topic: id, Acks: 1, Batch: sent[3]})
	if ev := e.Ready().Events[0]; ev.Kind != protocol.KindDuplicateBatch || ev.Offset != 6 || ev.End != 8 || ev.Aux != 9 {
		t.Errorf("got event %+v for a duplicate, want KindDuplicateBatch from offset 6 to 8 for producer 9", ev)
	}
	e.Advance()
	if r := send(sent[0]); r.Code != protocol.OutOfOrderSequenceNumber {
		t.Errorf("the retry of a batch older than the last five returned %v, want OutOfOrderSequenceNumber", r.Code)
	}
	if view, _ := e.Partition(id, 0); view.LogEnd != 12 {
		t.Errorf("a duplicate was appended: got %+v, want log end 12", view)
	}
	p.seq++
	if r := send(p.batch(0, "c")); r.Code != protocol.OutOfOrderSequenceNumber {
		t.Errorf("a batch after a sequence gap returned %v, want OutOfOrderSequenceNumber", r.Code)
	}
	next := testProducer{id: 9, epoch: 1}
	if r := send(next.batch(0, "c")); r.Code != protocol.None {
		t.Errorf("the first batch of the next epoch returned %v, want no error", r.Code)
	}
	if r := send(sent[5]); r.Code != protocol.InvalidProducerEpoch {
		t.Errorf("a batch of the old epoch returned %v, want InvalidProducerEpoch", r.Code)
	}
}

func TestProduceRefusesBadProducers(t *testing.T) {
	e, id := newTopic(t, 1)
	control := batch.AppendEndTxn(nil, 1, 0, 0, batch.EndTxn{Commit: true})
	noSeq := testProducer{id: 1, seq: -1}
	noID := testProducer{id: -1, txn: true}
	for name, b := range map[string][]byte{"a control batch": control, "no sequence": noSeq.batch(0, "a"), "a transaction without id": noID.batch(0, "a")} {
		if r := request(t, e, 0, &protocol.Produce{Topic: id, Acks: 1, Batch: b}); r.Code != protocol.InvalidRecord {
			t.Errorf("%s: got %v, want InvalidRecord", name, r.Code)
		}
	}
}

// TestProducersExpire checks that a partition removes a producer that is idle for producer.id.expiration.ms, and
// that the expiry timer stops when no producer is left.
func TestProducersExpire(t *testing.T) {
	e, id := newTopic(t, 1)
	p := testProducer{id: 9}
	request(t, e, 0, &protocol.Produce{Topic: id, Acks: 1, Batch: p.batch(0, "a")})
	p.seq = 7
	e.Tick(86_399_999)
	if r := request(t, e, 86_399_999, &protocol.Produce{Topic: id, Acks: 1, Batch: p.batch(0, "a")}); r.Code != protocol.OutOfOrderSequenceNumber {
		t.Errorf("a sequence gap before the producer expired returned %v, want OutOfOrderSequenceNumber", r.Code)
	}
	e.Tick(86_400_000)
	if len(e.partitionAt(id, 0).producers.List) != 0 || e.txns.expiringProducers {
		t.Errorf("got the producers %+v, want none and no pending expiry", e.partitionAt(id, 0).producers)
	}
	p.seq = 7
	if r := request(t, e, 86_400_000, &protocol.Produce{Topic: id, Acks: 1, Batch: p.batch(86_400_000, "a")}); r.Code != protocol.None || !e.txns.expiringProducers {
		t.Errorf("a batch after the producer expired returned %v, want no error and a new expiry timer", r.Code)
	}
}

func BenchmarkProduceIdempotent(b *testing.B) {
	e := New(Config{Defaults: []protocol.ConfigEntry{{Name: "log.retention.check.interval.ms", Value: "1000"}}})
	e.Apply(0, client, 1, &protocol.CreateTopic{Name: "orders", Partitions: 6, Config: []protocol.ConfigEntry{{Name: "retention.bytes", Value: "1000000"}, {Name: "internal.segment.bytes", Value: "65536"}}})
	e.Advance()
	p := testProducer{id: 9}
	cmd := &protocol.Produce{Topic: 1, Acks: 1, Batch: p.batch(0, string(make([]byte, 100)))}
	b.ReportAllocs()
	i := 0
	for b.Loop() {
		cmd.Partition = protocol.Partition(i % 6)
		// Set the base sequence. The CRC can stay stale, because the engine does not verify it.
		batch.PutUint32(cmd.Batch[53:], uint32(i/6))
		e.Apply(protocol.Time(i), client, 1, cmd)
		if i++; i%64 == 0 {
			if r := e.Ready().Replies[63]; r.Code != protocol.None {
				b.Fatal(r.Code)
			}
			e.Advance()
		}
	}
}
