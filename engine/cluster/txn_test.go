package cluster

import (
	"slices"
	"testing"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// transactor is a minimal transactional producer that builds the requests of a real client.
type transactor struct {
	t    *testing.T
	e    *Engine
	id   string
	now  *protocol.Time
	p    testProducer
	seqs map[protocol.TopicPartition]int32
}

// txnCluster is a test cluster with one topic, for the tests of transactions.
type txnCluster struct {
	t     *testing.T
	e     *Engine
	topic protocol.TopicID
	now   protocol.Time
}

func newTxnCluster(t *testing.T, entries ...protocol.ConfigEntry) *txnCluster {
	e := New(Config{Seed: 1, Defaults: entries})
	r := request(t, e, 0, &protocol.CreateTopic{Name: "orders", Partitions: 3, ReplicationFactor: 1})
	return &txnCluster{t: t, e: e, topic: r.Body.(*protocol.CreateTopicReply).Topic}
}

func (b *txnCluster) request(cmd protocol.Command) protocol.Reply {
	b.t.Helper()
	r := request(b.t, b.e, b.now, cmd)
	if err := b.e.Check(); err != nil {
		b.t.Fatal(err)
	}
	return r
}

// must sends a request and fails the test if the reply has an error code.
func (b *txnCluster) must(cmd protocol.Command) protocol.Reply {
	b.t.Helper()
	r := b.request(cmd)
	if r.Code != protocol.None {
		b.t.Fatalf("%T failed with %v", cmd, r.Code)
	}
	return r
}

func (b *txnCluster) tick(at protocol.Time) {
	b.now = at
	b.e.Tick(at)
	b.e.Advance()
	if err := b.e.Check(); err != nil {
		b.t.Fatal(err)
	}
}

func (b *txnCluster) producer(id string) *transactor {
	b.t.Helper()
	r := b.must(&protocol.InitProducerID{TransactionalID: id, TimeoutMs: 60_000, ProducerID: -1, Epoch: -1})
	x := &transactor{t: b.t, e: b.e, id: id, now: &b.now}
	x.setIdentity(r.Body.(*protocol.InitProducerIDReply).ProducerID, r.Body.(*protocol.InitProducerIDReply).Epoch)
	return x
}

// setIdentity sets the producer id and epoch, and restarts all sequence numbers at 0.
func (x *transactor) setIdentity(id int64, epoch int16) {
	x.p, x.seqs = testProducer{id: id, epoch: epoch, txn: true}, map[protocol.TopicPartition]int32{}
}

func (x *transactor) produce(topic protocol.TopicID, partition protocol.Partition, values ...string) *protocol.Produce {
	tp := protocol.TopicPartition{Topic: "", Partition: partition}
	x.p.seq = x.seqs[tp]
	cmd := &protocol.Produce{Topic: topic, Partition: partition, Acks: -1, TransactionalID: x.id, Batch: x.p.batch(int64(*x.now), values...)}
	x.seqs[tp] = x.p.seq
	return cmd
}

func (x *transactor) end(commit bool) *protocol.EndTxn {
	return &protocol.EndTxn{TransactionalID: x.id, ProducerID: x.p.id, Epoch: x.p.epoch, Commit: commit}
}

// applyEndTxnReply copies the new producer id and epoch from an EndTxn reply. It fails the test on an error.
func (x *transactor) applyEndTxnReply(r protocol.Reply) {
	x.t.Helper()
	body, ok := r.Body.(*protocol.EndTxnReply)
	if r.Code != protocol.None || !ok {
		x.t.Fatalf("EndTxn failed with %v", r.Code)
	}
	x.setIdentity(body.ProducerID, body.Epoch)
}

func (b *txnCluster) state(id string) protocol.DescribedTransaction {
	b.t.Helper()
	return b.must(&protocol.DescribeTransactions{TransactionalIDs: []string{id}}).Body.(*protocol.DescribeTransactionsReply).Transactions[0]
}

// stateNow returns the state of a transaction without sending a request, so no timers fire.
func (b *txnCluster) stateNow(id string) TxnState { return b.e.txnNamed(id).state }

func (b *txnCluster) read(partition protocol.Partition) []protocol.Offset {
	part := b.e.readPart(0, &protocol.FetchPart{Topic: b.topic, Partition: partition, MaxBytes: 1 << 20}, 1<<20, true, true, "")
	return visibleOffsets(part, 0)
}

func (b *txnCluster) view(partition protocol.Partition) PartitionView {
	v, _ := b.e.Partition(b.topic, partition)
	return v
}

func TestTransactionCommits(t *testing.T) {
	b := newTxnCluster(t)
	x := b.producer("tx")
	b.must(x.produce(b.topic, 0, "a", "b"))
	b.must(x.produce(b.topic, 1, "c"))
	b.must(&protocol.Produce{Topic: b.topic, Partition: 1, Acks: 1, Batch: records(0, "plain")})
	if d := b.state("tx"); d.State != "Ongoing" || !slices.Equal(d.Partitions, []protocol.TopicPartition{{Topic: "orders", Partition: 0}, {Topic: "orders", Partition: 1}}) {
		t.Fatalf("got the transaction %+v, want Ongoing with orders-0 and orders-1", d)
	}
	if v := b.view(1); v.LastStable != 0 || v.HighWatermark != 2 || len(b.read(1)) != 0 {
		t.Errorf("the open transaction must block read_committed consumers: got %+v, want last stable offset 0 and high watermark 2", v)
	}
	for committed, want := range map[bool]protocol.Offset{true: 0, false: 2} {
		if r := b.must(&protocol.ListOffsets{Topic: b.topic, Partition: 1, Timestamp: protocol.TimestampLatest, Committed: committed}); r.Offset != want {
			t.Errorf("ListOffsets with read_committed=%v: got offset %d, want %d", committed, r.Offset, want)
		}
	}
	fetch := &protocol.Fetch{Parts: []protocol.FetchPart{{Topic: b.topic, Partition: 1, MaxBytes: 1000}}, MinBytes: 1, MaxBytes: 1000, MaxWaitMs: 60_000, Committed: true}
	if got := replies(b.e, b.now, fetch); len(got) != 0 {
		t.Fatalf("the read_committed fetch was answered during the open transaction: got %+v, want no reply", got)
	}
	r := b.request(x.end(true))
	if b.stateNow("tx") != TxnPrepareCommit {
		t.Errorf("state after EndTxn: got %v, want PrepareCommit", b.stateNow("tx"))
	}
	x.applyEndTxnReply(r)
	b.e.Tick(b.now) // writes the transaction markers
	got := drain(b.e)
	if len(got) != 1 || len(got[0].Body.(*protocol.FetchReply).Parts[0].Records) == 0 {
		t.Errorf("replies after the commit: got %+v, want one fetch reply with records", got)
	}
	if d := b.state("tx"); d.State != "CompleteCommit" || len(d.Partitions) != 0 || d.Epoch != 1 {
		t.Errorf("got the transaction %+v, want CompleteCommit at epoch 1 without partitions", d)
	}
	if v := b.view(1); v.LastStable != 3 || !slices.Equal(b.read(1), []protocol.Offset{0, 1}) || !slices.Equal(b.read(0), []protocol.Offset{0, 1}) {
		t.Errorf("after the commit: got partition %+v and visible offsets %v and %v, want last stable offset 3 and [0 1] twice", v, b.read(0), b.read(1))
	}
}

func TestTransactionAborts(t *testing.T) {
	b := newTxnCluster(t)
	x := b.producer("tx")
	b.must(x.produce(b.topic, 0, "a", "b"))
	b.must(&protocol.Produce{Topic: b.topic, Acks: 1, Batch: records(0, "plain")})
	x.applyEndTxnReply(b.request(x.end(false)))
	b.tick(b.now)
	b.must(x.produce(b.topic, 0, "c")) // The new epoch starts again at sequence number 0.
	x.applyEndTxnReply(b.request(x.end(true)))
	b.tick(b.now)
	if got := b.read(0); !slices.Equal(got, []protocol.Offset{2, 4}) {
		t.Errorf("offsets visible with read_committed: got %v, want [2 4]", got)
	}
	want := []TxnRange{{x.p.id, 0, 3}}
	if got := b.e.AbortedTransactions(b.topic, 0, 0, 6); !slices.Equal(got, want) {
		t.Errorf("aborted transactions: got %+v, want one from offset 0 to 3", got)
	}
	if got := b.e.AbortedTransactions(b.topic, 0, 4, 6); len(got) != 0 {
		t.Errorf("aborted transactions after the abort marker: got %+v, want none", got)
	}
}

// TestTransactionEvents checks the kinds and the order of the events that a transaction emits.
func TestTransactionEvents(t *testing.T) {
	b := newTxnCluster(t)
	var kinds []protocol.Kind
	watch := func(cmd protocol.Command) {
		b.e.Apply(b.now, client, 1, cmd)
		b.e.Tick(b.now)
		for _, ev := range b.e.Ready().Events {
			if ev.Kind != protocol.KindAppended && ev.Kind != protocol.KindTopicCreated && ev.Kind != protocol.KindGroupCreated {
				kinds = append(kinds, ev.Kind)
			}
		}
		b.e.Advance()
	}
	watch(&protocol.InitProducerID{TransactionalID: "tx", TimeoutMs: 1000, ProducerID: -1, Epoch: -1})
	x := &transactor{t: t, e: b.e, id: "tx", now: &b.now}
	x.setIdentity(0, 0)
	watch(x.produce(b.topic, 0, "a"))
	watch(x.produce(b.topic, 0, "b"))
	watch(&protocol.TxnOffsetCommit{TransactionalID: "tx", Group: "g", ProducerID: 0, Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: 1}}})
	watch(x.end(true))
	want := []protocol.Kind{protocol.KindProducerID, protocol.KindTxnBegun, protocol.KindTxnPartition, protocol.KindTxnPartition, protocol.KindOffsetPending,
		protocol.KindTxnPrepareCommit, protocol.KindCommitMarker, protocol.KindLastStableMoved, protocol.KindOffsetCommitted, protocol.KindCommitMarker, protocol.KindLastStableMoved, protocol.KindTxnCommitted}
	// Markers are written in partition order: __consumer_offsets before orders.
	want[8], want[7] = want[7], want[8]
	if len(kinds) != len(want) {
		t.Fatalf("wrong number of events: got %v\nwant %v", kinds, want)
	}
	slices.Sort(kinds[6:11])
	slices.Sort(want[6:11])
	if !slices.Equal(kinds, want) {
		t.Errorf("event kinds: got %v\nwant %v", kinds, want)
	}
}

// TestZombieIsFenced checks that a second producer with the same transactional id fences the first producer.
func TestZombieIsFenced(t *testing.T) {
	b := newTxnCluster(t)
	old := b.producer("tx")
	b.must(old.produce(b.topic, 0, "a"))
	init := &protocol.InitProducerID{TransactionalID: "tx", TimeoutMs: 60_000, ProducerID: -1, Epoch: -1}
	if r := b.request(init); r.Code != protocol.ConcurrentTransactions || b.stateNow("tx") != TxnPrepareAbort {
		t.Fatalf("InitProducerID during the old transaction: got %v and state %v, want CONCURRENT_TRANSACTIONS and PrepareAbort", r.Code, b.stateNow("tx"))
	}
	b.tick(b.now)
	r := b.must(init)
	if body := r.Body.(*protocol.InitProducerIDReply); body.ProducerID != old.p.id || body.Epoch != 2 {
		t.Errorf("second InitProducerID: got %+v, want the same producer id and epoch 2 (epoch 1 fenced the zombie)", body)
	}
	if r := b.request(old.produce(b.topic, 0, "zombie")); r.Code != protocol.InvalidProducerEpoch {
		t.Errorf("the zombie's Produce: got %v, want INVALID_PRODUCER_EPOCH", r.Code)
	}
	if r := b.request(old.end(true)); r.Code != protocol.ProducerFenced {
		t.Errorf("the zombie's EndTxn: got %v, want PRODUCER_FENCED", r.Code)
	}
	if r := b.request(&protocol.AddOffsetsToTxn{TransactionalID: "tx", ProducerID: old.p.id, Epoch: old.p.epoch, Group: "g"}); r.Code != protocol.ProducerFenced {
		t.Errorf("the zombie's AddOffsetsToTxn: got %v, want PRODUCER_FENCED", r.Code)
	}
	commit := &protocol.TxnOffsetCommit{TransactionalID: "tx", Group: "g", ProducerID: old.p.id, Epoch: old.p.epoch, Generation: -1,
		Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: 1}}}
	if r := b.request(commit); r.Code != protocol.InvalidProducerEpoch {
		t.Errorf("the zombie's TxnOffsetCommit: got %v, want INVALID_PRODUCER_EPOCH", r.Code)
	}
	if got := b.read(0); len(got) != 0 {
		t.Errorf("the zombie's records are visible with read_committed: got offsets %v, want none", got)
	}
}

func TestTransactionTimesOut(t *testing.T) {
	b := newTxnCluster(t)
	x := b.producer("tx")
	b.must(x.produce(b.topic, 0, "a"))
	b.tick(60_000)
	if b.stateNow("tx") != TxnOngoing {
		t.Fatalf("state before the timeout has passed: got %v, want Ongoing", b.stateNow("tx"))
	}
	b.tick(60_001)
	if b.stateNow("tx") != TxnCompleteAbort || len(b.read(0)) != 0 || b.view(0).LastStable != 2 {
		t.Errorf("after the timeout: got state %v and partition %+v, want CompleteAbort, no visible records and last stable offset 2", b.stateNow("tx"), b.view(0))
	}
	if r := b.request(x.end(true)); r.Code != protocol.InvalidTxnState {
		t.Errorf("commit after the timeout: got %v, want INVALID_TXN_STATE", r.Code)
	}
	x.applyEndTxnReply(b.request(x.end(false))) // After an abort, the producer can start its next transaction.
	b.must(x.produce(b.topic, 0, "b"))
	x.applyEndTxnReply(b.request(x.end(true)))
	if b.tick(b.now); b.stateNow("tx") != TxnCompleteCommit || len(b.read(0)) != 1 {
		t.Errorf("transaction after the timeout: got state %v and visible offsets %v, want CompleteCommit and one offset", b.stateNow("tx"), b.read(0))
	}
	for _, ms := range []int32{0, -1, 900_001} {
		if r := b.request(&protocol.InitProducerID{TransactionalID: "other", TimeoutMs: ms, ProducerID: -1, Epoch: -1}); r.Code != protocol.InvalidTransactionTimeout {
			t.Errorf("transaction.timeout.ms=%d: got %v, want INVALID_TRANSACTION_TIMEOUT", ms, r.Code)
		}
	}
}

// TestTransactionVerification checks that older clients must add a partition to the transaction before they write
// to it (KIP-890). Without this verification, a late batch starts a transaction that never ends.
func TestTransactionVerification(t *testing.T) {
	for _, c := range []struct {
		version int16
		enabled string
		want    protocol.Code
	}{{9, "true", protocol.InvalidTxnState}, {11, "true", protocol.TransactionAbortable}, {12, "true", protocol.None}, {11, "false", protocol.None}} {
		b := newTxnCluster(t, protocol.ConfigEntry{Name: "transaction.partition.verification.enable", Value: c.enabled})
		x := b.producer("tx")
		cmd := x.produce(b.topic, 0, "a")
		cmd.Version = c.version
		if r := b.request(cmd); r.Code != c.want {
			t.Errorf("Produce version %d, verification %s: got %v, want %v", c.version, c.enabled, r.Code, c.want)
		}
		if c.enabled == "false" {
			if b.tick(10_000_000); b.view(0).LastStable != 0 {
				t.Errorf("the hanging transaction ended: got %+v, want last stable offset 0", b.view(0))
			}
			continue
		}
		b.must(&protocol.AddPartitionsToTxn{TransactionalID: "tx", ProducerID: x.p.id, Epoch: x.p.epoch, Partitions: []protocol.TopicPartition{{Topic: "orders", Partition: 2}}})
		cmd = x.produce(b.topic, 2, "a")
		cmd.Version = c.version
		b.must(cmd)
	}
	b := newTxnCluster(t)
	x := b.producer("tx")
	cmd := x.produce(b.topic, 0, "a")
	cmd.TransactionalID = ""
	if r := b.request(cmd); r.Code != protocol.TransactionalIDAuthorizationFailed {
		t.Errorf("Produce without a transactional id: got %v, want TRANSACTIONAL_ID_AUTHORIZATION_FAILED", r.Code)
	}
}

func TestAddPartitionsRefusals(t *testing.T) {
	b := newTxnCluster(t)
	x := b.producer("tx")
	add := func(id string, producer int64, epoch int16, tps ...protocol.TopicPartition) []protocol.Code {
		return b.request(&protocol.AddPartitionsToTxn{TransactionalID: id, ProducerID: producer, Epoch: epoch, Partitions: tps}).Body.(*protocol.CodesReply).Codes
	}
	good, bad := protocol.TopicPartition{Topic: "orders", Partition: 0}, protocol.TopicPartition{Topic: "orders", Partition: 9}
	for name, c := range map[string]struct{ got, want []protocol.Code }{
		"an unknown partition": {add("tx", x.p.id, 0, good, bad), []protocol.Code{protocol.OperationNotAttempted, protocol.UnknownTopicOrPartition}},
		"an unknown id":        {add("other", x.p.id, 0, good), []protocol.Code{protocol.InvalidProducerIDMapping}},
		"another producer":     {add("tx", 77, 0, good), []protocol.Code{protocol.InvalidProducerIDMapping}},
		"no id":                {add("", x.p.id, 0, good), []protocol.Code{protocol.InvalidRequest}},
		"good":                 {add("tx", x.p.id, 0, good), []protocol.Code{protocol.None}},
	} {
		if !slices.Equal(c.got, c.want) {
			t.Errorf("%s: got codes %v, want %v", name, c.got, c.want)
		}
	}
	plain := testProducer{id: x.p.id, seq: 0}
	b.must(x.produce(b.topic, 0, "a"))
	plain.seq = 1
	if r := b.request(&protocol.Produce{Topic: b.topic, Acks: 1, Batch: plain.batch(0, "b")}); r.Code != protocol.InvalidTxnState {
		t.Errorf("non-transactional Produce during an open transaction: got %v, want INVALID_TXN_STATE", r.Code)
	}
}

// TestEndTxnRaisesTheEpoch checks that EndTxn v5 raises the epoch, and that the producer gets a new id after the
// last epoch. A retried EndTxn gets the same reply.
func TestEndTxnRaisesTheEpoch(t *testing.T) {
	b := newTxnCluster(t)
	x := b.producer("tx")
	b.e.txnNamed("tx").epoch = lastEpoch - 1
	b.e.writeTxn(0, b.e.txnNamed("tx"))
	x.p.epoch = lastEpoch - 1
	for range 2 {
		b.must(x.produce(b.topic, 0, "a"))
		end := x.end(true)
		x.applyEndTxnReply(b.request(end))
		b.e.Apply(b.now-1, client, 2, end) // Retry with an earlier time, so that no timer writes the markers.
		b.tick(b.now)
		if r := b.request(end); r.Code != protocol.None || r.Body.(*protocol.EndTxnReply).ProducerID != x.p.id || r.Body.(*protocol.EndTxnReply).Epoch != x.p.epoch {
			t.Errorf("retried EndTxn: got %v %+v, want producer id %d and epoch %d", r.Code, r.Body, x.p.id, x.p.epoch)
		}
		if r := b.request(&protocol.EndTxn{TransactionalID: "tx", ProducerID: end.ProducerID, Epoch: end.Epoch}); r.Code != protocol.InvalidTxnState {
			t.Errorf("EndTxn retried as an abort: got %v, want INVALID_TXN_STATE", r.Code)
		}
	}
	if x.p.epoch != 0 || b.e.txnNamed("tx").previous == x.p.id {
		t.Errorf("producer after the last epoch: got %+v, want a new id with epoch 0", x.p)
	}
	b.must(x.produce(b.topic, 0, "a"))
	if got := b.read(0); !slices.Equal(got, []protocol.Offset{0, 2}) {
		t.Errorf("offsets visible with read_committed: got %v, want [0 2]", got)
	}
	// An empty transaction can be aborted, but not committed.
	x.applyEndTxnReply(b.request(x.end(true)))
	b.tick(b.now)
	if r := b.request(x.end(true)); r.Code != protocol.InvalidTxnState {
		t.Errorf("commit of an empty transaction: got %v, want INVALID_TXN_STATE", r.Code)
	}
	x.applyEndTxnReply(b.request(x.end(false)))
	if b.tick(b.now); b.stateNow("tx") != TxnCompleteAbort || x.p.epoch != 2 {
		t.Errorf("abort of an empty transaction: got state %v and epoch %d, want CompleteAbort and 2", b.stateNow("tx"), x.p.epoch)
	}
}

func TestTransactionalIDExpires(t *testing.T) {
	b := newTxnCluster(t)
	b.producer("tx")
	b.producer("used")
	b.now = 604_000_000
	x := b.producer("used")
	b.must(x.produce(b.topic, 0, "a"))
	b.tick(604_799_999)
	if r := b.request(&protocol.ListTransactions{}); len(r.Body.(*protocol.ListTransactionsReply).Transactions) != 2 {
		t.Errorf("transactional ids before the expiry: got %+v, want two", r.Body)
	}
	b.tick(604_800_000)
	if d := b.state("tx"); d.Code != protocol.TransactionalIDNotFound {
		t.Errorf("got the transaction %+v, want TRANSACTIONAL_ID_NOT_FOUND", d)
	}
	p := b.e.topics.byID[b.e.txns.topic].partitions[protocol.CoordinatorPartition("tx", 50)]
	bytes := readToEnd(p, p.End-1, 1)
	var r batch.Record
	it := batch.Records(bytes)
	if it.Next(&r); r.Value != nil {
		t.Errorf("the last record of the expired transactional id is not a tombstone")
	}
	if d := b.state("used"); d.Code != protocol.None {
		t.Errorf("got the transaction %+v, want it to still exist", d)
	}
}

// TestTransactionRecords checks that the last log record of a transactional id has Kafka's format, as
// kafka-dump-log would show it.
func TestTransactionRecords(t *testing.T) {
	b := newTxnCluster(t)
	x := b.producer("tx")
	b.must(x.produce(b.topic, 2, "a"))
	b.must(x.produce(b.topic, 0, "a"))
	p := b.e.topics.byID[b.e.txns.topic].partitions[protocol.CoordinatorPartition("tx", 50)]
	var r batch.Record
	it := batch.Records(readToEnd(p, p.End-1, 1))
	it.Next(&r)
	if got, want := string(r.Key), "\x00\x00\x00\x02tx"; got != want {
		t.Errorf("record key: got %q, want %q", got, want)
	}
	want := "\x00\x01" + "\x00\x00\x00\x00\x00\x00\x00\x00" + "\x00\x00" + "\x00\x00\xea\x60" + "\x01" + // version, producer id, epoch, timeout, state Ongoing
		"\x02\x07orders\x03\x00\x00\x00\x00\x00\x00\x00\x02\x00" + // one topic with two partitions, no tagged fields
		"\x00\x00\x00\x00\x00\x00\x00\x00" + "\x00\x00\x00\x00\x00\x00\x00\x00" + "\x02\x00\x08\x00\x00\x00\x00\x00\x00\x00\x00" + "\x02\x02\x00\x02" // update time, start time, tagged fields 0 and 2
	if string(r.Value) != want {
		t.Errorf("record value: got\n%q, want\n%q", r.Value, want)
	}
	rec, err := DecodeTransactionRecord(r.Key, r.Value)
	if err != nil || rec.State != TxnOngoing || rec.Previous != 0 || rec.Next != -1 || !slices.Equal(rec.Partitions, []protocol.TopicPartition{{Topic: "orders", Partition: 0}, {Topic: "orders", Partition: 2}}) {
		t.Errorf("DecodeTransactionRecord: got %+v, %v; want an ongoing transaction on orders-0 and orders-2", rec, err)
	}
	for n := range r.Value {
		if _, err := DecodeTransactionRecord(r.Key, r.Value[:n]); err == nil {
			t.Errorf("DecodeTransactionRecord accepted a value truncated to %d bytes, want an error", n)
		}
	}
}

// TestLoadTransactions checks that a new coordinator completes a commit that its predecessor prepared.
func TestLoadTransactions(t *testing.T) {
	b := newTxnCluster(t)
	x := b.producer("tx")
	y := b.producer("open")
	b.must(x.produce(b.topic, 0, "a"))
	b.must(y.produce(b.topic, 1, "b"))
	b.request(x.end(true))
	for p := range protocol.Partition(50) {
		b.e.loadTransactions(p)
	}
	if b.stateNow("tx") != TxnPrepareCommit || b.stateNow("open") != TxnOngoing {
		t.Fatalf("states after loading: got %v and %v, want PrepareCommit and Ongoing", b.stateNow("tx"), b.stateNow("open"))
	}
	b.tick(b.now)
	if b.stateNow("tx") != TxnCompleteCommit || !slices.Equal(b.read(0), []protocol.Offset{0}) {
		t.Errorf("prepared transaction: got state %v and visible offsets %v, want CompleteCommit and [0]", b.stateNow("tx"), b.read(0))
	}
	if b.tick(60_001); b.stateNow("open") != TxnCompleteAbort {
		t.Errorf("open transaction after its timeout: got %v, want CompleteAbort", b.stateNow("open"))
	}
}

// TestTopicIsDeletedInTransaction checks that a transaction still commits after its topic is deleted.
func TestTopicIsDeletedInTransaction(t *testing.T) {
	b := newTxnCluster(t)
	x := b.producer("tx")
	b.must(x.produce(b.topic, 0, "a"))
	b.must(&protocol.TxnOffsetCommit{TransactionalID: "tx", Group: "g", ProducerID: x.p.id, Epoch: x.p.epoch, Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: 1}}})
	b.must(&protocol.DeleteTopic{Name: "orders"})
	x.applyEndTxnReply(b.request(x.end(true)))
	if b.tick(b.now); b.stateNow("tx") != TxnCompleteCommit {
		t.Errorf("got the state %v, want CompleteCommit", b.stateNow("tx"))
	}
	if r := b.must(&protocol.OffsetFetch{Group: "g", All: true}); len(r.Body.(*protocol.OffsetFetchReply).Offsets) != 0 {
		t.Errorf("got the offsets %+v, want none", r.Body)
	}
}

// BenchmarkTransaction measures one transaction: a batch to each of two partitions, the commit and the markers.
func BenchmarkTransaction(b *testing.B) {
	e := New(Config{Defaults: []protocol.ConfigEntry{{Name: "log.retention.check.interval.ms", Value: "1000"}}})
	e.Apply(0, client, 1, &protocol.CreateTopic{Name: "orders", Partitions: 2, Config: []protocol.ConfigEntry{{Name: "retention.bytes", Value: "1000000"}}})
	e.Apply(0, client, 1, &protocol.InitProducerID{TransactionalID: "tx", TimeoutMs: 60_000, ProducerID: -1, Epoch: -1})
	e.Advance()
	var p testProducer
	p.txn = true
	cmd := &protocol.Produce{Topic: 1, Acks: -1, TransactionalID: "tx", Batch: p.batch(0, string(make([]byte, 100)))}
	end := &protocol.EndTxn{TransactionalID: "tx", Commit: true}
	b.ReportAllocs()
	for i := 0; b.Loop(); i++ {
		for part := range protocol.Partition(2) {
			cmd.Partition = part
			batch.PutUint64(cmd.Batch[43:], uint64(end.ProducerID)) // The engine does not check the CRC, so it may be stale.
			batch.PutUint16(cmd.Batch[51:], uint16(end.Epoch))
			e.Apply(protocol.Time(i), client, 1, cmd)
		}
		e.Apply(protocol.Time(i), client, 1, end)
		e.Tick(protocol.Time(i))
		replies := e.Ready().Replies
		body := replies[2].Body.(*protocol.EndTxnReply)
		if replies[0].Code != protocol.None || replies[1].Code != protocol.None || replies[2].Code != protocol.None {
			b.Fatal(replies)
		}
		end.ProducerID, end.Epoch = body.ProducerID, body.Epoch
		e.Advance()
	}
}
