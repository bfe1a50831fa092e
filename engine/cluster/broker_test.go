package cluster

import (
	"slices"
	"testing"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// leader returns the leader of partition 0 as the controller sees it.
func (c *testCluster) leader(id protocol.TopicID) int32 { return c.view(id).Leader }

// replica returns a broker's replica of partition 0.
func (c *testCluster) replica(id protocol.TopicID, broker int32) ReplicaView {
	c.t.Helper()
	for _, r := range c.e.Replicas(id, 0, nil) {
		if r.Broker == broker {
			return r
		}
	}
	c.t.Fatalf("broker %d has no replica", broker)
	return ReplicaView{}
}

func (c *testCluster) isr(id protocol.TopicID) []int32 {
	p := c.e.partitionAt(id, 0)
	isr := slices.Clone(p.replication().reg().isr)
	slices.Sort(isr)
	return isr
}

// lastEventOf returns the last event of a kind, or nil. It searches only c.events[from:].
func (c *testCluster) lastEventOf(kind protocol.Kind, from int) *protocol.Event {
	for i := len(c.events) - 1; i >= from; i-- {
		if c.events[i].Kind == kind {
			return &c.events[i]
		}
	}
	return nil
}

// values returns the values of all records in partition 0 below the high watermark.
func (c *testCluster) values(id protocol.TopicID) (list []string) {
	c.t.Helper()
	for at := c.view(id).LogStart; at < c.view(id).HighWatermark; {
		raw, code := c.e.Read(id, 0, at, 1<<20)
		if code != protocol.None {
			c.t.Fatalf("read at %d: %v", at, code)
		}
		for len(raw) > 0 {
			h := mustParse(raw)
			var r batch.Record
			for it := batch.Records(raw[:h.Size()]); it.Next(&r); {
				list = append(list, string(r.Value))
			}
			at = protocol.Offset(h.NextOffset())
			raw = raw[h.Size():]
		}
	}
	return list
}

func (c *testCluster) metadata(broker int32, name string) protocol.PartitionMetadata {
	c.t.Helper()
	r := c.bodies[c.at(broker, &protocol.Metadata{Names: []string{name}})]
	return r.Body.(*protocol.MetadataReply).Topics[0].Partitions[0]
}

func TestReplicasArePlacedAroundBrokersAndRacks(t *testing.T) {
	c := startCluster(t, 4, 0)
	id := c.topic("orders", 8, 3)
	leads, has := map[int32]int{}, map[int32]int{}
	for p := range protocol.Partition(8) {
		for i, r := range c.e.Replicas(id, p, nil) {
			if has[r.Broker]++; i == 0 {
				leads[r.Broker]++
			}
		}
	}
	for b := protocol.FirstBroker; b < protocol.FirstBroker+4; b++ {
		if leads[b] != 2 || has[b] != 6 {
			t.Errorf("broker %d leads %d partitions and has %d replicas, want 2 and 6", b, leads[b], has[b])
		}
	}
	c = &testCluster{t: t, e: New(Config{Brokers: 6, Racks: []string{"a", "a", "b", "b", "c", "c"}}), codes: map[protocol.Token]protocol.Code{}, bodies: map[protocol.Token]protocol.Reply{}}
	id = c.topic("orders", 12, 3)
	for p := range protocol.Partition(12) {
		racks := map[string]bool{}
		for _, r := range c.e.Replicas(id, p, nil) {
			racks[c.e.brokerAt(r.Broker).rack] = true
		}
		if len(racks) != 3 {
			t.Errorf("the replicas of partition %d are in %d racks, want 3", p, len(racks))
		}
	}
	for _, bad := range []protocol.CreateTopic{
		{Name: "x", Partitions: 1, ReplicationFactor: 7},
		{Name: "x", Replicas: [][]int32{{101, 101}}},
		{Name: "x", Replicas: [][]int32{{101, 110}}},
		{Name: "x", Replicas: [][]int32{{101, 102}, {103}}},
	} {
		if r := c.do(&bad); r.Code != protocol.InvalidReplicationFactor && r.Code != protocol.InvalidReplicaAssignment {
			t.Errorf("CreateTopic %+v: got %v, want InvalidReplicationFactor or InvalidReplicaAssignment", bad, r.Code)
		}
	}
}

// TestCrashOfALeader checks that another replica becomes the leader only after broker.session.timeout.ms, and that
// records acknowledged with acks=all survive the crash.
func TestCrashOfALeader(t *testing.T) {
	c := startCluster(t, 3, 5)
	id := c.topic("orders", 1, 3)
	c.wait(1500)
	acked := c.produce(101, id, -1, "a", "b")
	c.wait(20)
	c.wantCode(acked, protocol.None)
	pending := c.produce(101, id, -1, "c")
	delayed := c.at(101, &protocol.Fetch{Parts: []protocol.FetchPart{{Topic: id, Offset: 2, MaxBytes: 1000}}, MinBytes: 1, MaxBytes: 1000, MaxWaitMs: 60_000})
	c.must(&protocol.CrashBroker{Broker: 101})
	c.wantCode(pending, protocol.NetworkException)
	c.wantCode(delayed, protocol.NetworkException)
	c.wantCode(c.produce(101, id, 1, "d"), protocol.NetworkException)
	c.wantCode(c.produce(102, id, 1, "d"), protocol.NotLeaderOrFollower)
	if c.do(&protocol.CrashBroker{Broker: 101}).Code != protocol.BrokerNotAvailable {
		t.Error("crashing a broker that is already down did not return BrokerNotAvailable")
	}
	start := c.now
	c.wait(6_000)
	if c.leader(id) != 101 {
		t.Fatal("the leader changed before the session of the crashed broker timed out")
	}
	// Broker 101 was also the controller, so the wait includes the election of a new controller.
	c.wait(9_000)
	if v := c.view(id); v.Leader != 102 || v.LeaderEpoch != 1 || !slices.Equal(c.isr(id), []int32{102, 103}) {
		t.Fatalf("%d ms after the crash: got %+v and ISR %v, want leader 102 in epoch 1 and ISR [102 103]", c.now-start, v, c.isr(id))
	}
	c.wait(1000)
	if got := c.values(id); !slices.Equal(got, []string{"a", "b"}) && !slices.Equal(got, []string{"a", "b", "c"}) {
		t.Fatalf("got records %v after the crash, want [a b] or [a b c]", got)
	}
	if m := c.metadata(103, "orders"); m.Leader != 102 || m.LeaderEpoch != 1 {
		t.Fatalf("broker 103 has the metadata %+v, want leader 102 in epoch 1", m)
	}
	c.must(&protocol.StartBroker{Broker: 101})
	c.wait(1000)
	if !slices.Equal(c.isr(id), []int32{101, 102, 103}) || c.leader(id) != 102 {
		t.Fatalf("after broker 101 restarted: got ISR %v and leader %d, want all three brokers and leader 102", c.isr(id), c.leader(id))
	}
	c.wait(300_000) // wait for the automatic leader rebalance (auto.leader.rebalance.enable)
	if c.leader(id) != 101 {
		t.Fatal("the preferred replica did not become the leader again")
	}
}

// TestControlledShutdown checks that a stopping broker serves requests until its partitions have new leaders.
func TestControlledShutdown(t *testing.T) {
	c := startCluster(t, 3, 5)
	id := c.topic("orders", 1, 3)
	c.must(&protocol.StopBroker{Broker: 101})
	if tok := c.produce(101, id, 1, "a"); c.codes[tok] != protocol.None {
		t.Fatal("the broker rejected a Produce during its controlled shutdown")
	}
	c.wait(50)
	if c.leader(id) != 102 || c.lastEventOf(protocol.KindLeaderChanged, 0) == nil {
		t.Fatalf("got leader %d after the shutdown, want 102 and a LeaderChanged event", c.leader(id))
	}
	c.wantCode(c.produce(102, id, 1, "b"), protocol.None)
	c.wantCode(c.produce(101, id, 1, "b"), protocol.NetworkException)
	if ev := c.lastEventOf(protocol.KindBrokerChanged, 0); protocol.BrokerChange(ev.Epoch) != protocol.BrokerFenced && protocol.BrokerChange(ev.Epoch) != protocol.BrokerStopped {
		t.Errorf("the last broker change is %v, want BrokerFenced or BrokerStopped", ev.Epoch)
	}
}

// TestControllerShutsDown checks that the next controller fences a controller that shuts down, with and without
// network latency.
func TestControllerShutsDown(t *testing.T) {
	for _, latency := range []int64{0, 5} {
		c := startCluster(t, 3, latency)
		b := c.e.brokerAt(c.e.cluster.controller)
		c.must(&protocol.StopBroker{Broker: b.id})
		c.wait(100)
		if b.state != BrokerDown || !b.fenced {
			t.Errorf("latency %d: got state %v and fenced %v, want a broker that is down and fenced", latency, b.state, b.fenced)
		}
	}
}

// TestLeaderThatIsCutOff checks that an isolated leader still accepts acks=1 writes after it was replaced. When
// the network heals, the old leader truncates these records and emits an event.
func TestLeaderThatIsCutOff(t *testing.T) {
	c := startCluster(t, 3, 5)
	id := c.must(&protocol.CreateTopic{Name: "orders", Replicas: [][]int32{{103, 101, 102}}}).Body.(*protocol.CreateTopicReply).Topic
	c.wait(1000)
	tok := c.produce(103, id, -1, "kept")
	c.wait(1000)
	c.wantCode(tok, protocol.None)
	c.must(&protocol.CutLink{From: 103})
	c.must(&protocol.CutLink{To: 103})
	late := c.produce(103, id, -1, "late")
	c.wait(12_000)
	if c.leader(id) == 103 {
		t.Fatal("the isolated broker 103 is still the leader")
	}
	c.wantPending(late)
	c.wantCode(c.produce(103, id, 1, "lost 1", "lost 2"), protocol.None) // 103 still acts as the leader
	if m := c.metadata(103, "orders"); m.Leader != 103 {
		t.Fatalf("the isolated broker 103 has the metadata %+v, want stale metadata with leader 103", m)
	}
	tok = c.produce(c.leader(id), id, -1, "new")
	c.wait(1000)
	c.wantCode(tok, protocol.None)
	if r := c.replica(id, 103); r.LEO != 4 || r.Diverged != 1 {
		t.Fatalf("the replica on 103 is %+v, want log end 4 and divergence at offset 1", r)
	}
	from := len(c.events)
	c.must(&protocol.HealLink{})
	c.wait(2000)
	c.wantCode(late, protocol.NotLeaderOrFollower)
	ev := c.lastEventOf(protocol.KindTruncated, from)
	if ev == nil || ev.Aux != 103 || ev.Offset != 1 || ev.End != 4 {
		t.Fatalf("got the truncation event %+v, want broker 103 to remove offsets 1 to 3", ev)
	}
	if got := c.values(id); !slices.Equal(got, []string{"kept", "new"}) || !slices.Equal(c.isr(id), []int32{101, 102, 103}) {
		t.Fatalf("got records %v and ISR %v, want [kept new] and all three brokers", got, c.isr(id))
	}
	if r := c.replica(id, 103); r.LEO != 2 || r.Diverged != -1 {
		t.Fatalf("the replica on 103 is %+v after the network healed, want log end 2 and no divergence", r)
	}
}

func TestPausedAndSlowBrokers(t *testing.T) {
	c := startCluster(t, 3, 5)
	id := c.must(&protocol.CreateTopic{Name: "orders", Replicas: [][]int32{{103, 101, 102}}}).Body.(*protocol.CreateTopicReply).Topic
	c.wait(1000)
	c.must(&protocol.SlowBroker{Broker: 103, DelayMs: 40})
	tok := c.produce(103, id, 1, "a")
	c.wantPending(tok)
	c.wait(40)
	c.wantCode(tok, protocol.None)
	c.must(&protocol.SlowBroker{Broker: 103})
	c.must(&protocol.PauseBroker{Broker: 103})
	held := c.produce(103, id, 1, "b")
	c.wait(6_000)
	c.wantPending(held)
	c.must(&protocol.ResumeBroker{Broker: 103})
	c.wantCode(held, protocol.None)
	c.wait(1000)
	if c.leader(id) != 103 {
		t.Fatal("the broker lost its leadership in a pause shorter than its session timeout")
	}
	c.must(&protocol.PauseBroker{Broker: 103})
	held = c.produce(103, id, 1, "lost")
	c.wait(12_000)
	if c.leader(id) != 101 {
		t.Fatalf("got leader %d after a long pause of broker 103, want 101", c.leader(id))
	}
	c.must(&protocol.ResumeBroker{Broker: 103})
	c.wantCode(held, protocol.None) // 103 has not yet received the metadata with the new leader
	c.wait(1000)
	c.wantCode(c.produce(103, id, 1, "c"), protocol.NotLeaderOrFollower)
	if got := c.values(id); !slices.Equal(got, []string{"a", "b"}) {
		t.Fatalf("got records %v, want [a b]", got)
	}
}

func TestMinInsyncReplicas(t *testing.T) {
	c := startCluster(t, 3, 5)
	id := c.topic("orders", 1, 3, protocol.ConfigEntry{Name: "min.insync.replicas", Value: "2"})
	for _, b := range []int32{102, 103} {
		c.must(&protocol.CrashBroker{Broker: b})
	}
	tok := c.at(101, &protocol.Produce{Topic: id, Acks: -1, TimeoutMs: 2000, Batch: batchOf(0, "a")})
	c.wait(2000)
	c.wantCode(tok, protocol.RequestTimedOut) // the ISR has not shrunk yet, so the leader accepted the append
	c.wait(10_000)
	if !slices.Equal(c.isr(id), []int32{101}) {
		t.Fatalf("got ISR %v after both followers crashed, want [101]", c.isr(id))
	}
	c.wantCode(c.produce(101, id, -1, "b"), protocol.NotEnoughReplicas)
	c.wantCode(c.produce(101, id, 1, "c"), protocol.None)
	if v := c.view(id); v.HighWatermark != 0 || v.LogEnd != 2 {
		t.Fatalf("below min.insync.replicas: got %+v, want high watermark 0 and log end 2", v)
	}
	c.must(&protocol.StartBroker{Broker: 102})
	c.wait(1000)
	if v := c.view(id); v.HighWatermark != 2 {
		t.Fatalf("after broker 102 restarted: got %+v, want high watermark 2", v)
	}
	p := c.e.partitionAt(id, 0)
	p.rep.main.lead.isr = []int32{101}
	p.rep.main.hw = 1
	c.e.delayProduceReply(p, p.rep.main, delayedProduce{end: 1, reply: protocol.Reply{To: 7, Token: 999}}, 1000)
	c.e.completeProduces(p, p.rep.main)
	if r := c.e.Ready().Replies; r[len(r)-1].Code != protocol.NotEnoughReplicasAfterAppend {
		t.Fatalf("the ISR shrank after the append: got %v, want NotEnoughReplicasAfterAppend", r[len(r)-1].Code)
	}
}

// TestUncleanElection checks both values of unclean.leader.election.enable. With true, a replica outside the ISR
// becomes the leader and records are lost. With false, the partition stays without a leader.
func TestUncleanElection(t *testing.T) {
	for _, unclean := range []string{"false", "true"} {
		c := startCluster(t, 4, 5) // brokers 103 and 104 have no replica and stay up, so a controller exists
		id := c.must(&protocol.CreateTopic{Name: "orders", Replicas: [][]int32{{101, 102}},
			Config: []protocol.ConfigEntry{{Name: "unclean.leader.election.enable", Value: unclean}}}).Body.(*protocol.CreateTopicReply).Topic
		c.wait(1000)
		c.must(&protocol.CrashBroker{Broker: 102})
		c.wait(15_000)
		tok := c.produce(101, id, -1, "a", "b")
		c.wait(100)
		c.wantCode(tok, protocol.None) // the ISR contains only broker 101
		c.must(&protocol.CrashBroker{Broker: 101})
		c.must(&protocol.StartBroker{Broker: 102})
		c.wait(30_000)
		if unclean == "false" {
			if v := c.view(id); v.Leader != -1 || c.metadata(103, "orders").Code != protocol.LeaderNotAvailable {
				t.Fatalf("got the partition %+v, want no leader and LEADER_NOT_AVAILABLE", v)
			}
			c.wantCode(c.at(0, &protocol.Produce{Topic: id, Acks: 1, Batch: batchOf(0, "x")}), protocol.LeaderNotAvailable)
			c.must(&protocol.StartBroker{Broker: 101})
			c.wait(2000)
			if got := c.values(id); !slices.Equal(got, []string{"a", "b"}) {
				t.Fatalf("got records %v without an unclean election, want [a b]", got)
			}
			continue
		}
		if ev := c.lastEventOf(protocol.KindLeaderChanged, 0); c.leader(id) != 102 || protocol.Election(ev.Aux) != protocol.ElectedUnclean {
			t.Fatalf("got leader %d and event %+v, want an unclean election of 102", c.leader(id), ev)
		}
		c.wantCode(c.produce(102, id, 1, "c"), protocol.None)
		c.must(&protocol.StartBroker{Broker: 101})
		c.wait(5000)
		if got := c.values(id); !slices.Equal(got, []string{"c"}) {
			t.Fatalf("got records %v after the unclean election, want [c]", got)
		}
		if ev := c.lastEventOf(protocol.KindTruncated, 0); ev == nil || ev.Aux != 101 || ev.Offset != 0 || ev.End != 2 {
			t.Fatalf("got the truncation event %+v, want broker 101 to remove offsets 0 and 1", ev)
		}
	}
}

func TestControllerMoves(t *testing.T) {
	c := startCluster(t, 3, 5)
	if c.e.cluster.controller != 101 {
		t.Fatalf("the first controller is %d, want 101", c.e.cluster.controller)
	}
	c.must(&protocol.CrashBroker{Broker: 101})
	if r := c.do(&protocol.CreateTopic{Name: "x", Partitions: 1}); r.Code != protocol.RequestTimedOut {
		t.Fatalf("CreateTopic without a controller: got %v, want RequestTimedOut", r.Code)
	}
	c.wait(2100)
	ev := c.lastEventOf(protocol.KindControllerMoved, 0)
	if c.e.cluster.controller != 102 || ev.Aux != 102 || ev.Epoch != 1 {
		t.Fatalf("got controller %d and event %+v, want 102 in epoch 1", c.e.cluster.controller, ev)
	}
	r := c.bodies[c.at(103, &protocol.DescribeCluster{})].Body.(*protocol.DescribeClusterReply)
	if r.Controller != 102 || len(r.Brokers) != 3 {
		t.Fatalf("DescribeCluster on broker 103: got %+v, want controller 102 and 3 brokers", r)
	}
	c.wait(9_100)
	if r = c.bodies[c.at(103, &protocol.DescribeCluster{})].Body.(*protocol.DescribeClusterReply); len(r.Brokers) != 2 {
		t.Fatalf("DescribeCluster after the session of broker 101 timed out: got %+v, want 2 brokers", r)
	}
	// A controller resigns when it cannot reach the other two brokers.
	c.must(&protocol.StartBroker{Broker: 101})
	c.wait(1000)
	c.must(&protocol.CutLink{From: 102})
	if c.e.cluster.controller != -1 {
		t.Fatal("the controller did not resign although it reaches no other broker")
	}
	c.wait(2100)
	if c.e.cluster.controller != 101 && c.e.cluster.controller != 103 {
		t.Fatalf("got controller %d after 102 resigned, want 101 or 103", c.e.cluster.controller)
	}
}

func TestReassignment(t *testing.T) {
	c := startCluster(t, 5, 5)
	id := c.topic("orders", 1, 2)
	tok := c.produce(101, id, -1, "a", "b")
	c.wait(100)
	c.wantCode(tok, protocol.None)
	move := func(to ...int32) protocol.Code {
		r := c.must(&protocol.AlterReassignments{Partitions: []protocol.Reassignment{{Topic: "orders", Partition: 0, Replicas: to}}})
		return r.Body.(*protocol.AlterReassignmentsReply).Partitions[0].Code
	}
	if move() != protocol.NoReassignmentInProgress || move(101, 101) != protocol.InvalidReplicaAssignment {
		t.Fatal("cancelling a reassignment that does not exist, or naming a broker twice, did not return the expected error")
	}
	c.must(&protocol.CrashBroker{Broker: 104})
	if code := move(104, 105); code != protocol.None {
		t.Fatal(code)
	}
	c.wait(500)
	list := c.must(&protocol.ListReassignments{}).Body.(*protocol.ListReassignmentsReply).Partitions
	if len(list) != 1 || !slices.Equal(list[0].Adding, []int32{104, 105}) || !slices.Equal(list[0].Removing, []int32{101, 102}) {
		t.Fatalf("got the reassignments %+v, want one that adds [104 105] and removes [101 102]", list)
	}
	if move() != protocol.None || len(c.must(&protocol.ListReassignments{}).Body.(*protocol.ListReassignmentsReply).Partitions) != 0 {
		t.Fatal("the reassignment could not be cancelled")
	}
	c.must(&protocol.StartBroker{Broker: 104})
	c.wait(500)
	move(104, 105)
	c.wait(1000)
	var now []int32
	for _, r := range c.e.Replicas(id, 0, nil) {
		now = append(now, r.Broker)
	}
	if !slices.Equal(now, []int32{104, 105}) || c.leader(id) != 104 || !slices.Equal(c.isr(id), []int32{104, 105}) {
		t.Fatalf("got replicas %v, leader %d and ISR %v, want [104 105], 104 and [104 105]", now, c.leader(id), c.isr(id))
	}
	c.wait(1000)
	if got := c.values(id); !slices.Equal(got, []string{"a", "b"}) || c.e.partitionAt(id, 0).rep.at(101) != nil {
		t.Fatalf("got records %v after the reassignment, want [a b] and no replica left on broker 101", got)
	}
	c.wantCode(c.produce(101, id, 1, "c"), protocol.NotLeaderOrFollower)
}

// TestCoordinatorMoves checks that a group and its offsets move to the next leader of the group's partition of
// __consumer_offsets.
func TestCoordinatorMoves(t *testing.T) {
	c := startCluster(t, 3, 5, "offsets.topic.num.partitions=1")
	c.topic("orders", 1, 3)
	find := func(at int32) int32 {
		c.wait(100)
		r := c.bodies[c.at(at, &protocol.FindCoordinator{Key: "g"})]
		if r.Code != protocol.None {
			return -1
		}
		return r.Body.(*protocol.FindCoordinatorReply).Broker
	}
	find(103)
	at := find(103)
	if at < 0 || find(101) != at {
		t.Fatalf("broker 103 names coordinator %d, want a valid broker id that broker 101 also names", at)
	}
	commit := func(broker int32, offset protocol.Offset) protocol.Token {
		return c.at(broker, &protocol.OffsetCommit{Group: "g", Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: offset, LeaderEpoch: -1}}})
	}
	elsewhere := int32(101)
	if at == 101 {
		elsewhere = 102
	}
	c.wantCode(commit(elsewhere, 0), protocol.NotCoordinator)
	c.produce(101, 1, 1, "a", "b", "c")
	tok := commit(at, 2)
	c.wantPending(tok) // the reply waits until the commit is replicated
	c.wait(11)
	c.wantCode(tok, protocol.None)
	last := commit(at, 3)
	c.must(&protocol.CrashBroker{Broker: at})
	c.wantCode(last, protocol.NetworkException)
	c.wantCode(commit(at, 3), protocol.NetworkException)
	c.wait(15_000)
	next := find(elsewhere)
	if next == at || next < 0 {
		t.Fatalf("the coordinator was %d before its crash and is %d now, want another broker", at, next)
	}
	r := c.bodies[c.at(next, &protocol.OffsetFetch{Group: "g", Partitions: []protocol.TopicPartition{{Topic: "orders", Partition: 0}}})]
	if r.Code != protocol.None || r.Body.(*protocol.OffsetFetchReply).Offsets[0].Offset != 3 {
		t.Fatalf("OffsetFetch on the new coordinator: got %v %+v, want offset 3", r.Code, r.Body) // the last commit was already in flight to the followers at the crash
	}
}
