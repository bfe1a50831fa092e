package client_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

// transactional returns a bench whose producer has completed InitTransactions.
func transactional(t *testing.T, id string) *bench {
	cfg := idempotentConfig()
	cfg.TransactionalID, cfg.RequestTimeoutMs = id, 2_000
	b := newBench(t, cfg, 1)
	b.must(b.p.InitTransactions(0))
	b.runBetween(0, 200)
	if b.state() != client.Ready {
		t.Fatalf("after InitTransactions: got %+v, want state READY", b.p.View())
	}
	return b
}

func (b *bench) must(err error) {
	b.t.Helper()
	if err != nil {
		b.t.Fatal(err)
	}
}

func (b *bench) state() client.TxnState { return b.p.View().State }

// world returns a world for consumers on the bench's cluster.
func (b *bench) world() *world {
	return &world{t: b.t, e: b.e, now: b.e.Now(), topics: map[string]protocol.TopicID{"orders": b.topic}, times: map[string]int{}, anyValue: true}
}

// read returns the values of orders-0 that a consumer with the given isolation level sees.
func (b *bench) read(isolation string) (values []string) {
	w := b.world()
	m := w.start("reader", "isolation.level="+isolation, "group.id="+isolation)
	w.run(w.now + 5_000)
	v := m.see()
	if end := v.Partitions[0].Position; isolation == "read_uncommitted" && end != b.end() {
		b.t.Errorf("got position %d, want the log end offset %d", end, b.end())
	}
	return m.values
}

func (b *bench) end() protocol.Offset { v, _ := b.e.Partition(b.topic, 0); return v.LogEnd }

// factKinds returns the kinds of the producer's transaction facts, separated by spaces.
func (b *bench) factKinds() string {
	var list []string
	names := map[client.FactKind]string{client.FactProducerID: "id", client.FactTxnBegun: "begun", client.FactTxnCommitted: "committed",
		client.FactTxnAborted: "aborted", client.FactTxnError: "error", client.FactFatal: "fatal", client.FactTxnOffset: "offset", client.FactSendFailed: "failed"}
	for _, f := range b.p.Facts() {
		if name := names[f.Kind]; name != "" {
			list = append(list, name)
		}
	}
	return strings.Join(list, " ")
}

func TestTransactionsCommitAndAbort(t *testing.T) {
	b := transactional(t, "t")
	at := protocol.Time(1_000)
	for i := range 6 {
		b.must(b.p.Begin(at))
		b.send(at, "", fmt.Sprint(i))
		b.run(at)
		b.send(at+1, "", fmt.Sprint(10+i))
		b.run(at + 1)
		if i%3 == 1 {
			b.must(b.p.Abort(at + 2))
		} else {
			b.must(b.p.Commit(at + 2))
		}
		b.runBetween(at+2, at+200)
		if b.state() != client.Ready {
			t.Fatalf("after transaction %d: got %+v, want state READY", i, b.p.View())
		}
		at += 1_000
	}
	if got, want := b.read("read_committed"), []string{"0", "10", "2", "12", "3", "13", "5", "15"}; !slices.Equal(got, want) {
		t.Errorf("read_committed reads %v, want %v", got, want)
	}
	if got := b.read("read_uncommitted"); len(got) != 12 {
		t.Errorf("read_uncommitted reads %v, want 12 records", got)
	}
	if v := b.p.View(); v.Epoch != 6 || v.Acked != 12 {
		t.Errorf("got %+v, want 12 acknowledged records and epoch 6: every commit or abort bumps the epoch (KIP-890)", v)
	}
	if got := b.factKinds(); got != "id begun committed begun aborted begun committed begun committed begun aborted begun committed" {
		t.Errorf("got facts [%s], want a producer id and six transactions, with the second and fifth aborted", got)
	}
}

func TestAnOpenTransactionIsNotReadYet(t *testing.T) {
	b := transactional(t, "t")
	b.must(b.p.Begin(300))
	b.send(300, "", "0")
	b.runBetween(300, 400)
	if got := b.read("read_committed"); len(got) != 0 {
		t.Errorf("read_committed reads %v from an open transaction, want nothing", got)
	}
}

func TestAnEmptyTransactionCostsNothing(t *testing.T) {
	b := transactional(t, "t")
	before := b.end()
	b.must(b.p.Begin(300))
	b.must(b.p.Commit(300))
	if b.state() != client.Ready || b.end() != before {
		t.Errorf("after an empty transaction: got %+v and log end offset %d, want state READY and an unchanged log", b.p.View(), b.end())
	}
}

func TestTransactionCallsInTheWrongState(t *testing.T) {
	cfg := idempotentConfig()
	b := newBench(t, cfg, 1)
	if err := b.p.Begin(0); err == nil || err.Error() != "Cannot use transactional methods without enabling transactions by setting the transactional.id configuration property" {
		t.Errorf("Begin without transactional.id: got the error %v, want Kafka's message about that setting", err)
	}
	cfg.TransactionalID = "t"
	b = newBench(t, cfg, 1)
	for _, c := range []struct{ got, want error }{
		{b.p.Begin(0), fmt.Errorf("TransactionalId t: Invalid transition attempted from state UNINITIALIZED to state IN_TRANSACTION")},
		{b.p.Send(0, "orders", -1, nil, nil, nil), fmt.Errorf("Cannot add partition orders to transaction before completing a call to initTransactions")},
		{b.p.InitTransactions(0), nil},
	} {
		if fmt.Sprint(c.got) != fmt.Sprint(c.want) {
			t.Errorf("got error %v, want %v", c.got, c.want)
		}
	}
	b.runBetween(0, 300)
	for _, c := range []struct{ got, want error }{
		{b.p.Send(0, "orders", -1, nil, nil, nil), fmt.Errorf("Cannot add partition orders to transaction while in state  READY")},
		{b.p.Commit(0), fmt.Errorf("TransactionalId t: Invalid transition attempted from state READY to state COMMITTING_TRANSACTION")},
	} {
		if fmt.Sprint(c.got) != fmt.Sprint(c.want) {
			t.Errorf("got error %v, want %v", c.got, c.want)
		}
	}
}

func TestAZombieIsFenced(t *testing.T) {
	b := transactional(t, "t")
	b.must(b.p.Begin(300))
	b.send(300, "", "zombie")
	b.runBetween(300, 400)
	zombie := b.p
	cfg := *zombie.Config()
	b.p = client.NewProducer(cfg, 2)
	b.must(b.p.InitTransactions(1_000))
	b.runBetween(1_000, 1_500)
	b.must(b.p.Begin(1_500))
	b.send(1_500, "", "new")
	b.must(b.p.Commit(1_500))
	b.runBetween(1_500, 2_000)
	fresh := b.p
	b.p = zombie
	b.must(b.p.Commit(2_000))
	b.runBetween(2_000, 2_500)
	if v := b.p.View(); v.State != client.FatalError || v.Fault != protocol.ProducerFenced {
		t.Errorf("the old producer has view %+v, want FATAL_ERROR with PRODUCER_FENCED", v)
	}
	if err := b.p.Begin(2_500); err == nil || err.Error() != "Cannot execute transactional method because we are in an error state" {
		t.Errorf("Begin after an error: got the error %v, want Kafka's message about the error state", err)
	}
	b.p = fresh
	if got := b.read("read_committed"); !slices.Equal(got, []string{"new"}) {
		t.Errorf("read_committed reads %v, want [new]", got)
	}
}

func TestARecordThatFailsMakesTheTransactionAbortable(t *testing.T) {
	b := transactional(t, "t")
	b.must(b.p.Begin(300))
	b.e.Apply(300, 1, 1, &protocol.AlterConfig{Topic: "orders", Entries: []protocol.ConfigEntry{{Name: "max.message.bytes", Value: "300"}}})
	b.e.Advance()
	b.send(300, "", "small")
	b.run(300)
	b.send(301, "", strings.Repeat("x", 400))
	b.run(301)
	b.runBetween(302, 400)
	if v := b.p.View(); v.State != client.AbortableError || v.Fault != protocol.MessageTooLarge {
		t.Fatalf("got the producer %+v, want an abortable error with MESSAGE_TOO_LARGE", v)
	}
	if err := b.p.Commit(400); err == nil {
		t.Error("Commit succeeded after a record failed, want an error")
	}
	b.must(b.p.Abort(400))
	b.runBetween(400, 600)
	b.must(b.p.Begin(600))
	b.send(600, "", "again")
	b.must(b.p.Commit(600))
	b.runBetween(600, 900)
	if got := b.read("read_committed"); !slices.Equal(got, []string{"again"}) {
		t.Errorf("read_committed reads %v, want [again]", got)
	}
}

func TestTransactionsThroughALossyNetwork(t *testing.T) {
	b := transactional(t, "t")
	n := 0
	b.lose = func(cmd protocol.Command) (bool, bool) {
		n++
		return n%5 == 2, n%7 == 3
	}
	at := protocol.Time(1_000)
	var want []string
	for i := 0; i < 8; i++ {
		b.must(b.p.Begin(at))
		b.send(at, "", fmt.Sprint(i))
		b.run(at)
		b.send(at+1, "", fmt.Sprint(100+i))
		commit := i%2 == 0
		if commit {
			want = append(want, fmt.Sprint(i), fmt.Sprint(100+i))
			b.must(b.p.Commit(at + 1))
		} else {
			b.must(b.p.Abort(at + 1))
		}
		b.runBetween(at+1, at+25_000)
		at += 25_000
		// The first batch was lost and the broker accepted the second. Abort and repeat the transaction.
		if commit && b.state() == client.AbortableError {
			b.must(b.p.Abort(at))
			b.runBetween(at, at+25_000)
			at += 25_000
			want = want[:len(want)-2]
			i--
		}
		if b.state() != client.Ready {
			t.Fatalf("after transaction %d: got %+v, want state READY", i, b.p.View())
		}
	}
	b.lose = nil
	if got := b.read("read_committed"); !slices.Equal(got, want) {
		t.Errorf("read_committed reads %v, want %v", got, want)
	}
}

func TestOffsetsAreCommittedWithTheTransaction(t *testing.T) {
	b := transactional(t, "t")
	for i, commit := range []bool{false, true} {
		at := protocol.Time(1_000 * (i + 1))
		b.must(b.p.Begin(at))
		b.send(at, "", "v")
		b.must(b.p.SendOffsets(at, client.GroupMetadata{Group: "g", Generation: -1},
			[]protocol.CommitOffset{{Topic: "orders", Partition: 0, Offset: protocol.Offset(10 + i), LeaderEpoch: -1}}))
		b.runBetween(at, at+100)
		if commit {
			b.must(b.p.Commit(at + 100))
		} else {
			b.must(b.p.Abort(at + 100))
		}
		b.runBetween(at+100, at+300)
		b.e.Apply(at+300, 1, 9, &protocol.OffsetFetch{Group: "g", Partitions: []protocol.TopicPartition{{Topic: "orders"}}})
		got := b.e.Ready().Replies[0].Body.(*protocol.OffsetFetchReply).Offsets[0]
		b.e.Advance()
		if want := map[bool]protocol.Offset{false: -1, true: 11}[commit]; got.Offset != want || got.Code != protocol.None {
			t.Errorf("commit=%v: OffsetFetch returned %+v, want offset 11 after a commit and -1 after an abort", commit, got)
		}
	}
}

// TestLatestIsLastStableOffset checks that auto.offset.reset=latest means the last stable offset for a consumer with
// read_committed (KIP-98). That consumer therefore gets a transaction that was open when it started.
func TestLatestIsLastStableOffset(t *testing.T) {
	for isolation, want := range map[string]protocol.Offset{"read_committed": 0, "read_uncommitted": 1} {
		b := transactional(t, "t")
		b.must(b.p.Begin(300))
		b.send(300, "", "open")
		b.runBetween(300, 400)
		w := b.world()
		m := w.start("reader", "isolation.level="+isolation, "auto.offset.reset=latest")
		w.run(w.now + 5_000)
		if got := m.see().Partitions[0].Position; got != want || len(m.values) > 0 {
			t.Errorf("%s: got position %d and the records %v, want position %d and no records", isolation, got, m.values, want)
		}
	}
}

// TestReplacedStaticMemberCannotSendOffsets checks that TxnOffsetCommit carries group.instance.id (KIP-447). The
// coordinator needs it to answer a replaced static member with FENCED_INSTANCE_ID.
func TestReplacedStaticMemberCannotSendOffsets(t *testing.T) {
	b := transactional(t, "t")
	w := b.world()
	old := w.start("old", "group.instance.id=a")
	w.run(5_000)
	group := old.c.GroupMetadata()
	w.crash(old)
	successor := w.start("new", "group.instance.id=a")
	w.run(6_000)
	w.crash(successor) // the bench would take replies to the consumer for the producer's
	b.must(b.p.Begin(6_000))
	b.must(b.p.SendOffsets(6_000, group, []protocol.CommitOffset{{Topic: "orders", Offset: 1, LeaderEpoch: -1}}))
	b.runBetween(6_000, 6_200)
	if v := b.p.View(); v.Fault != protocol.FencedInstanceID {
		t.Errorf("got the error %v, want FENCED_INSTANCE_ID", v.Fault)
	}
}
