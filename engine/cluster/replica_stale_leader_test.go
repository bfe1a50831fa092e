package cluster

import (
	"testing"

	"partita/engine/kafka/protocol"
)

// TestProducersAreEachReplicasOwn cuts off a leader. It checks that the old and the new leader each track producer
// sequences from their own log. After the old leader truncates its log, its sequences must match that log again.
func TestProducersAreEachReplicasOwn(t *testing.T) {
	c := startCluster(t, 3, 1)
	id := c.must(&protocol.CreateTopic{Name: "orders", Replicas: [][]int32{{103, 101, 102}}}).Body.(*protocol.CreateTopicReply).Topic
	c.wait(1000)
	producer := c.must(&protocol.InitProducerID{}).Body.(*protocol.InitProducerIDReply).ProducerID
	send := func(to int32, sequence int32, want protocol.Code) {
		t.Helper()
		tok := c.at(to, &protocol.Produce{Topic: id, Acks: 1, Batch: (&testProducer{id: producer, seq: sequence}).batch(0, "x")})
		c.wantCode(tok, want)
	}
	sequenceAt := func(broker int32) int32 {
		t.Helper()
		tok := c.at(broker, &protocol.DescribeProducers{Topic: id})
		c.wantCode(tok, protocol.None)
		return c.bodies[tok].Body.(*protocol.DescribeProducersReply).Producers[0].LastSequence
	}
	send(103, 0, protocol.None)
	c.wait(100)
	c.must(&protocol.CutLink{From: 103})
	c.must(&protocol.CutLink{To: 103})
	send(103, 1, protocol.None) // no follower receives this batch
	c.wait(12_000)
	now := c.leader(id)
	if now == 103 {
		t.Fatal("broker 103 is still the leader after it was cut off")
	}
	send(103, 2, protocol.None)
	send(now, 3, protocol.OutOfOrderSequenceNumber)
	send(now, 1, protocol.None)
	send(103, 2, protocol.None) // a duplicate
	send(103, 3, protocol.None)
	if a, b := sequenceAt(103), sequenceAt(now); a != 3 || b != 1 {
		t.Fatalf("the last sequence is %d at the late leader and %d at the new leader, want 3 and 1", a, b)
	}
	if r := c.replica(id, 103); r.LEO != 4 {
		t.Fatalf("the replica on broker 103 is %+v, want log end offset 4", r)
	}

	c.must(&protocol.HealLink{})
	c.wait(2000)
	c.must(&protocol.ElectLeaders{})
	c.wait(1000)
	if c.leader(id) != 103 {
		t.Fatal("broker 103 is not the leader again after the preferred election")
	}
	send(103, 4, protocol.OutOfOrderSequenceNumber)
	send(103, 2, protocol.None)
}

// TestLateLeaderHasFollowers cuts off a leader and one follower from the other brokers. It checks that these two
// continue to replicate, but do not advance the high watermark.
func TestLateLeaderHasFollowers(t *testing.T) {
	c := startCluster(t, 5, 1)
	id := c.must(&protocol.CreateTopic{Name: "orders", Replicas: [][]int32{{103, 102, 104}}}).Body.(*protocol.CreateTopicReply).Topic
	c.wait(1000)
	send := func(to int32) {
		t.Helper()
		c.wantCode(c.at(to, &protocol.Produce{Topic: id, Acks: 1, Batch: batchOf(0, "x")}), protocol.None)
	}
	send(103)
	c.wait(1000)
	for _, away := range []int32{102, 103} {
		for _, other := range []int32{101, 104, 105} {
			c.must(&protocol.CutLink{From: away, To: other})
			c.must(&protocol.CutLink{From: other, To: away})
		}
	}
	c.wait(12_000)
	if now := c.leader(id); now != 104 {
		t.Fatal(now, "leads")
	}
	for range 3 {
		send(103)
		c.wait(1000)
	}
	for _, broker := range []int32{103, 102} {
		if r := c.replica(id, broker); r.LEO != 4 || r.HW != 1 || r.LogStart != 0 {
			t.Errorf("the replica on broker %d is %+v, want log end offset 4, high watermark 1 and log start 0", broker, r)
		}
	}
}
