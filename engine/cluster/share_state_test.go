package cluster

import (
	"math/rand/v2"
	"strconv"
	"testing"

	"partita/engine/base/statetest"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// TestSharing lets members join, fetch, acknowledge, stall and disappear at random. It checks that no two members
// hold the same record, that no record exceeds the delivery limit, and that every record is finished in the end.
func TestSharing(t *testing.T) {
	for seed := range statetest.Runs(40) {
		r := rand.New(rand.NewPCG(seed, 932))
		l := shareLab(t, 0)
		produced := protocol.Offset(0)
		names := 0
		var list []*sharer
		for range 300 {
			l.wait(protocol.Time(r.IntN(3000)))
			switch n := r.IntN(10); {
			case n == 0 && len(list) < 6:
				names++
				list = append(list, l.sharer("m"+strconv.Itoa(names), "orders"))
			case n == 1 && len(list) > 0:
				i := r.IntN(len(list))
				list = append(list[:i], list[i+1:]...) // the member disappears without leaving the group
			case n < 5:
				l.fill(1)
				produced += 2
			case len(list) > 0:
				s := list[r.IntN(len(list))]
				if code := s.beat("orders"); code != protocol.None {
					s.member, s.session = 0, 0
					s.beat("orders")
				}
				if r.IntN(2) == 0 {
					s.fetch(int32(1 + r.IntN(5)))
					continue
				}
				for _, o := range s.has {
					s.ack(protocol.AckType(r.IntN(4)), o, o)
				}
				s.has = nil
			}
		}
		s := l.sharer("last", "orders")
		for range 200 {
			l.wait(1000)
			s.beat()
			s.fetch(100)
			for _, o := range s.has {
				if code := s.ack(protocol.AckAccept, o, o); code != protocol.None {
					t.Fatal(code)
				}
			}
		}
		l.wantShares(strconv.Itoa(int(produced)) + ":")
		if t.Failed() {
			t.Fatalf("the random run with seed %d failed", seed)
		}
	}
}

// TestShareReadCommitted checks that a read_committed share group never delivers the records of aborted
// transactions, and waits for open transactions to end.
func TestShareReadCommitted(t *testing.T) {
	l := shareLab(t, 1)
	l.do(&protocol.AlterGroupConfig{Group: "s", Entries: []protocol.ConfigEntry{{Name: "share.isolation.level", Value: "read_committed"}}})
	orders := l.e.topics.byName["orders"]
	init := l.do(&protocol.InitProducerID{TransactionalID: "t", TimeoutMs: 10_000, ProducerID: -1, Epoch: -1}).Body.(*protocol.InitProducerIDReply)
	sequence := int32(0)
	send := func() {
		l.do(&protocol.AddPartitionsToTxn{TransactionalID: "t", ProducerID: init.ProducerID, Epoch: init.Epoch, Partitions: []protocol.TopicPartition{{Topic: "orders", Partition: 0}}})
		if r := l.do(&protocol.Produce{Topic: orders, Acks: -1, TransactionalID: "t", Batch: transactional(init.ProducerID, init.Epoch, sequence)}); r.Code != protocol.None {
			t.Fatal(r.Code)
		}
		sequence++
	}
	end := func(commit bool) {
		r := l.do(&protocol.EndTxn{TransactionalID: "t", ProducerID: init.ProducerID, Epoch: init.Epoch, Commit: commit, Version: 4})
		if r == nil || r.Code != protocol.None {
			t.Fatal(r)
		}
		l.wait(100)
	}
	a := l.sharer("a", "orders")
	send()
	end(false)
	send()
	a.fetch(10)
	a.want(0, 1)
	end(true)
	a.fetch(10)
	a.want(4)
	l.fill(1)
	a.fetch(10)
	a.want(6, 7)
	send() // offset 8
	end(false)
	send() // offset 10; delivered even if one fetch reads it together with the aborted record
	end(true)
	a.fetch(10)
	a.want(10)
}

// transactional returns a transactional batch with one record.
func transactional(producer int64, epoch int16, sequence int32) []byte {
	var b batch.Builder
	b.Reset(nil)
	b.Header.Attributes = batch.Transactional
	b.Header.ProducerID, b.Header.ProducerEpoch, b.Header.BaseSequence = producer, epoch, sequence
	b.Add(1, nil, []byte("v"), nil)
	return b.Finish()
}

// TestShareLeaderCrashes checks that a new partition leader has all acknowledgements but no locks.
func TestShareLeaderCrashes(t *testing.T) {
	l := &lab{t: t, e: New(Config{Seed: 1, Brokers: 3, Defaults: []protocol.ConfigEntry{{Name: "default.replication.factor", Value: "3"}}})}
	l.now = 1000
	l.do(&protocol.CreateTopic{Name: "orders", Partitions: 1})
	l.do(&protocol.AlterGroupConfig{Group: "s", Entries: []protocol.ConfigEntry{{Name: "share.auto.offset.reset", Value: "earliest"}}})
	l.wait(3000)
	orders := l.e.topics.byName["orders"]
	for range 3 {
		l.reply(&protocol.Produce{Topic: orders, Acks: -1, Batch: records(int64(l.now), "a", "b")})
	}
	a := &sharer{l: l, id: "a"}
	for a.member == 0 {
		if r := l.reply(&protocol.ShareGroupHeartbeat{Group: "s", Member: "a", Topics: []string{"orders"}}); r.Code == protocol.None {
			a.member = r.Body.(*protocol.ConsumerGroupHeartbeatReply).Epoch
		}
		l.wait(1000)
	}
	a.fetch(10)
	a.want(0, 1, 2, 3, 4, 5)
	a.ack(protocol.AckAccept, 0, 2)
	p := l.e.partitionAt(orders, 0)
	was := p.rep.main.broker
	l.do(&protocol.CrashBroker{Broker: was})
	for range 14 { // 14 s, so the 30 s locks do not expire
		l.wait(1000)
	}
	if p.rep.main.broker == was {
		t.Fatal("the partition has no new leader 14 s after the crash")
	}
	a.fetch(10)
	a.want(3, 4, 5)
	l.wantShares("3: A1 A1 A1")
}

// TestAcknowledgementsAwaitReplication checks that the reply to an acknowledgement waits until the share state is
// replicated. If the share coordinator cannot write the state, the reply is CoordinatorNotAvailable.
func TestAcknowledgementsAwaitReplication(t *testing.T) {
	c := startCluster(t, 3, 10, "share.coordinator.state.topic.num.partitions=1", "offsets.topic.num.partitions=1")
	id := c.topic("orders", 1, 1)
	c.at(0, &protocol.AlterGroupConfig{Group: "s", Entries: []protocol.ConfigEntry{{Name: "share.auto.offset.reset", Value: "earliest"}}})
	c.must(&protocol.Produce{Topic: id, Acks: -1, Batch: records(0, "a", "b", "c", "d")})
	for range 2 { // the first heartbeat creates the group coordinator's topic
		c.at(0, &protocol.ShareGroupHeartbeat{Group: "s", Member: "a", Topics: []string{"orders"}})
		c.wait(1000)
	}
	session := int32(0)
	acknowledge := func(o protocol.Offset) protocol.Token {
		session++
		return c.at(0, &protocol.ShareAcknowledge{Group: "s", Member: "a", SessionEpoch: session, Parts: []protocol.SharePart{{Topic: id, Acks: []protocol.ShareAck{{First: o, Last: o, Types: []protocol.AckType{protocol.AckAccept}}}}}})
	}
	code := func(tok protocol.Token) protocol.Code {
		return c.bodies[tok].Body.(*protocol.ShareAcknowledgeReply).Codes[0]
	}
	c.must(&protocol.ShareFetch{Group: "s", Member: "a", MaxBytes: 1000, MaxRecords: 10, Parts: []protocol.SharePart{{Topic: id}}})
	c.wait(1000)
	tok := acknowledge(0)
	if _, ok := c.codes[tok]; ok {
		t.Fatal("the acknowledgement was answered before its state could be replicated")
	}
	c.wait(100)
	if _, ok := c.codes[tok]; !ok || code(tok) != protocol.None {
		t.Fatalf("got the reply %v, want one without an error", c.bodies[tok])
	}
	p := c.e.partitionAt(c.e.shares.topic, 0)
	leader := c.e.partitionAt(id, 0).actingLeader()
	third := 3*protocol.FirstBroker + 3 - leader - p.actingLeader()
	c.at(0, &protocol.CutLink{From: p.actingLeader(), To: third})
	tok = acknowledge(1)
	c.wait(shareWriteMs + 100)
	if _, ok := c.codes[tok]; !ok || code(tok) != protocol.CoordinatorNotAvailable {
		t.Fatalf("got reply %+v while the state cannot be replicated, want CoordinatorNotAvailable", c.bodies[tok])
	}
	c.at(0, &protocol.HealLink{})
	c.wait(5000)
	tok = acknowledge(2)
	c.at(0, &protocol.CrashBroker{Broker: p.actingLeader()})
	if _, ok := c.codes[tok]; !ok || code(tok) != protocol.CoordinatorNotAvailable {
		t.Fatalf("got reply %+v after the share coordinator crashed, want CoordinatorNotAvailable", c.bodies[tok])
	}
	if tok = acknowledge(3); code(tok) != protocol.CoordinatorNotAvailable || p.actingLeader() == leader {
		t.Fatalf("got reply %+v without a share coordinator, want CoordinatorNotAvailable", c.bodies[tok])
	}
	c.wait(20_000)
	again := New(Config{Brokers: 3})
	again.Restore(c.e.Snapshot())
	g := again.groupNamed("s")
	want := g.shares[0].start
	g.shares = nil
	reloadShares(again)
	if len(g.shares) != 1 || g.shares[0].start != want || want < 3 {
		t.Errorf("the failed writes were not repeated: loaded %+v, want start offset %d and at least 3", g.shares, want)
	}
}

func TestShareGroupThatIsDeletedUnderAFetch(t *testing.T) {
	l := shareLab(t, 0)
	a := l.sharer("a", "orders")
	if code := l.do(&protocol.ShareGroupHeartbeat{Group: "s", Member: "b", Topics: []string{}}).Code; code != protocol.InvalidRequest {
		t.Error("a join without topics must return InvalidRequest, got", code)
	}
	l.do(&protocol.ShareFetch{Group: "s", Member: "a", MaxWaitMs: 500, MinBytes: 1, MaxBytes: 1000, MaxRecords: 10, Parts: []protocol.SharePart{{Topic: l.e.topics.byName["orders"]}}})
	a.member = -1
	a.beat()
	if code := l.do(&protocol.DeleteGroups{Groups: []string{"s"}}).Body.(*protocol.DeleteGroupsReply).Codes[0]; code != protocol.None {
		t.Fatal(code)
	}
	if replies := l.wait(500); len(replies) != 1 || replies[0].Code != protocol.GroupIDNotFound {
		t.Errorf("got the replies %+v, want one with GROUP_ID_NOT_FOUND", replies)
	}
}

// TestShareStateLogIsPruned checks that the records before the last snapshot of each share-partition are deleted.
func TestShareStateLogIsPruned(t *testing.T) {
	l := shareLab(t, 0, protocol.ConfigEntry{Name: "share.coordinator.state.topic.num.partitions", Value: "1"},
		protocol.ConfigEntry{Name: "share.coordinator.state.topic.segment.bytes", Value: "20000"})
	a := l.sharer("a", "orders")
	for range 700 {
		l.e.Apply(l.now, client, 1, &protocol.Produce{Topic: l.e.topics.byName["orders"], Acks: 1, Batch: records(1, "a", "b")})
		a.fetch(10)
		a.ack(protocol.AckAccept, a.has[0], a.has[1])
		l.e.Advance()
	}
	p := l.e.partitionAt(l.e.shares.topic, 0)
	if p.Start != 501 || p.End != 701 {
		t.Errorf("the state log has the offsets %d to %d, want 501 to 701", p.Start, p.End)
	}
	for range 10 { // keep sending heartbeats until retention deletes the pruned segments
		l.wait(30_000)
		a.beat()
	}
	if p.Bytes > 60_000 {
		t.Errorf("the state log has %d bytes after retention, want at most 60,000", p.Bytes)
	}
	reload(t, l.e)
	l.wantShares("1400:")
}
