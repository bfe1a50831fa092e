package cluster

import (
	"slices"
	"testing"

	"partita/engine/kafka/protocol"
)

func (b *txnCluster) committed(group string, stable bool) protocol.FetchedOffset {
	b.t.Helper()
	r := b.must(&protocol.OffsetFetch{Group: group, Partitions: []protocol.TopicPartition{{Topic: "orders", Partition: 0}}, RequireStable: stable})
	return r.Body.(*protocol.OffsetFetchReply).Offsets[0]
}

func (x *transactor) commit(group string, offset protocol.Offset) *protocol.TxnOffsetCommit {
	return &protocol.TxnOffsetCommit{TransactionalID: x.id, Group: group, ProducerID: x.p.id, Epoch: x.p.epoch, Generation: -1,
		Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: offset, LeaderEpoch: -1}}}
}

func (b *txnCluster) fill(n int) {
	for range n {
		b.must(&protocol.Produce{Topic: b.topic, Acks: 1, Batch: records(0, "in")})
	}
}

func TestTransactionalOffsets(t *testing.T) {
	for _, commit := range []bool{true, false} {
		b := newTxnCluster(t)
		b.fill(5)
		x := b.producer("tx")
		b.must(&protocol.OffsetCommit{Group: "g", Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: 1, LeaderEpoch: -1}}})
		b.must(x.commit("g", 4))
		if f := b.committed("g", false); f.Offset != 1 {
			t.Errorf("OffsetFetch during the transaction returned %+v, want the old offset 1", f)
		}
		if f := b.committed("g", true); f.Code != protocol.UnstableOffsetCommit || f.Offset != -1 {
			t.Errorf("OffsetFetch with RequireStable returned %+v, want UnstableOffsetCommit and offset -1", f)
		}
		if r := b.must(&protocol.OffsetFetch{Group: "g", All: true, RequireStable: true}); r.Body.(*protocol.OffsetFetchReply).Offsets[0].Code != protocol.UnstableOffsetCommit {
			t.Errorf("OffsetFetch for all partitions with RequireStable returned %+v, want UnstableOffsetCommit", r.Body)
		}
		x.applyEndTxnReply(b.request(x.end(commit)))
		b.tick(b.now)
		want := protocol.Offset(1)
		if commit {
			want = 4
		}
		if f := b.committed("g", true); f.Code != protocol.None || f.Offset != want {
			t.Errorf("commit=%v: OffsetFetch after the transaction returned %+v, want offset %d", commit, f, want)
		}
	}
}

// TestLaterCommitWins checks that a transaction's offset does not replace an offset that was committed later
// (KAFKA-5600).
func TestLaterCommitWins(t *testing.T) {
	b := newTxnCluster(t)
	b.fill(9)
	x := b.producer("tx")
	b.must(x.commit("g", 3))
	b.must(x.commit("g", 4))
	b.must(&protocol.OffsetCommit{Group: "g", Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: 9, LeaderEpoch: -1}}})
	x.applyEndTxnReply(b.request(x.end(true)))
	b.tick(b.now)
	if f := b.committed("g", true); f.Offset != 9 {
		t.Errorf("got the committed offset %+v, want 9", f)
	}
	b.must(x.commit("g", 5))
	b.must(x.commit("g", 6))
	x.applyEndTxnReply(b.request(x.end(true)))
	b.tick(b.now)
	if f := b.committed("g", true); f.Offset != 6 {
		t.Errorf("got the committed offset %+v, want 6", f)
	}
}

func TestTransactionalOffsetsRefusals(t *testing.T) {
	b := newTxnCluster(t)
	b.fill(3)
	x := b.producer("tx")
	old := x.commit("g", 1)
	for version, want := range map[int16]protocol.Code{3: protocol.InvalidTxnState, 4: protocol.TransactionAbortable} {
		old.Version = version
		if r := b.request(old); r.Code != want || r.Body.(*protocol.OffsetCommitReply).Codes[0] != want {
			t.Errorf("version %d without AddOffsetsToTxn returned %v %v, want InvalidTxnState in version 3 and TransactionAbortable in 4", version, r.Code, r.Body)
		}
	}
	b.must(&protocol.AddOffsetsToTxn{TransactionalID: "tx", ProducerID: x.p.id, Epoch: x.p.epoch, Group: "g"})
	b.must(old)
	if d := b.state("tx"); !slices.Equal(d.Partitions, []protocol.TopicPartition{{Topic: protocol.OffsetsTopic, Partition: protocol.Partition(protocol.CoordinatorPartition("g", 50))}}) {
		t.Errorf("got the transaction %+v, want the group's partition of __consumer_offsets in it", d)
	}
	wrong := x.commit("g", 1)
	wrong.Generation, wrong.Member = 5, "nobody"
	if r := b.request(wrong); r.Code != protocol.UnknownMemberID && r.Code != protocol.IllegalGeneration {
		t.Errorf("a commit by an unknown member returned %v, want UnknownMemberID or IllegalGeneration", r.Code)
	}
	unknown := x.commit("g", 1)
	unknown.Offsets[0].Topic = "none"
	if r := b.request(unknown); r.Body.(*protocol.OffsetCommitReply).Codes[0] != protocol.UnknownTopicOrPartition {
		t.Errorf("a commit for an unknown topic returned %+v, want UnknownTopicOrPartition", r.Body)
	}
}

func TestDescribeProducers(t *testing.T) {
	b := newTxnCluster(t)
	x := b.producer("tx")
	b.must(x.produce(b.topic, 0, "a", "b"))
	p := testProducer{id: 900}
	b.must(&protocol.Produce{Topic: b.topic, Acks: 1, Batch: p.batch(7, "c")})
	got := b.must(&protocol.DescribeProducers{Topic: b.topic}).Body.(*protocol.DescribeProducersReply).Producers
	want := []protocol.DescribedProducer{{ProducerID: x.p.id, Epoch: 0, LastSequence: 1, LastTimestamp: 0, CoordinatorEpoch: -1, TxnStart: 0}, {ProducerID: 900, Epoch: 0, LastSequence: 0, LastTimestamp: 7, CoordinatorEpoch: -1, TxnStart: -1}}
	if !slices.Equal(got, want) {
		t.Errorf("DescribeProducers returned %+v, want %+v", got, want)
	}
	if r := b.request(&protocol.DescribeProducers{Topic: b.topic, Partition: 9}); r.Code != protocol.UnknownTopicOrPartition {
		t.Errorf("got the code %v, want UNKNOWN_TOPIC_OR_PARTITION", r.Code)
	}
	if open := b.e.OpenTransactions(b.topic, 0); !slices.Equal(open, []TxnRange{{x.p.id, 0, -1}}) {
		t.Errorf("got open transactions %+v, want one that starts at offset 0", open)
	}
	y := b.producer("idle")
	for _, c := range []struct {
		cmd  protocol.ListTransactions
		want []string
	}{
		{protocol.ListTransactions{}, []string{"idle", "tx"}},
		{protocol.ListTransactions{States: []string{"Ongoing"}}, []string{"tx"}},
		{protocol.ListTransactions{ProducerIDs: []int64{y.p.id}}, []string{"idle"}},
		{protocol.ListTransactions{OlderThanMs: 50}, nil},
	} {
		var names []string
		for _, one := range b.must(&c.cmd).Body.(*protocol.ListTransactionsReply).Transactions {
			names = append(names, one.TransactionalID)
		}
		if !slices.Equal(names, c.want) {
			t.Errorf("ListTransactions with the filter %+v returned the wrong ids %v", c.cmd, names)
		}
	}
}

// TestPendingCommitPreventsExpiry checks that an offset does not expire while an open transaction has a commit for
// its partition (Kafka: OffsetMetadataManager.cleanupExpiredOffsets).
func TestPendingCommitPreventsExpiry(t *testing.T) {
	const checkMs = 600_000 // offsets.retention.check.interval.ms
	b := newTxnCluster(t, protocol.ConfigEntry{Name: "offsets.retention.minutes", Value: "1"})
	b.fill(5)
	b.must(&protocol.OffsetCommit{Group: "g", Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: 1, LeaderEpoch: -1}}})
	b.tick(checkMs - 1000)
	x := b.producer("tx")
	b.must(x.commit("g", 4))
	b.tick(checkMs + 1000)
	if f := b.committed("g", false); f.Offset != 1 {
		t.Errorf("during the transaction: got the committed offset %d, want 1", f.Offset)
	}
	b.must(x.end(false))
	b.tick(2*checkMs + 1000)
	if f := b.committed("g", false); f.Offset != -1 {
		t.Errorf("after the abort: got the committed offset %d, want it expired", f.Offset)
	}
}
