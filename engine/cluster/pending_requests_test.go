package cluster

import (
	"testing"

	"partita/engine/kafka/protocol"
)

// TestDeletedTopicAnswersWhoWaits checks that deleting a topic fails its pending produce and fetch requests, as
// Kafka's DelayedProduce does.
func TestDeletedTopicAnswersWhoWaits(t *testing.T) {
	c := startCluster(t, 3, 10)
	id := c.topic("orders", 1, 3)
	lead := c.leader(id)
	fetch := func() protocol.Token {
		return c.at(lead, &protocol.Fetch{Parts: []protocol.FetchPart{{Topic: id, Offset: 0, MaxBytes: 100}}, MinBytes: 1, MaxBytes: 100, MaxWaitMs: 60_000})
	}
	waits := []protocol.Token{c.produce(lead, id, -1, "a"), c.produce(0, id, -1, "b"), fetch()}
	for _, tok := range waits {
		if _, ok := c.codes[tok]; ok {
			t.Fatal("a request was answered immediately, want it to wait")
		}
	}
	c.must(&protocol.DeleteTopic{Name: "orders"})
	c.wantCode(waits[0], protocol.UnknownTopicOrPartition)
	c.wantCode(waits[1], protocol.UnknownTopicOrPartition)
	if part := c.bodies[waits[2]].Body.(*protocol.FetchReply).Parts[0]; part.Code != protocol.UnknownTopicOrPartition {
		t.Errorf("pending fetch after the topic was deleted: got %v, want UNKNOWN_TOPIC_OR_PARTITION", part.Code)
	}
}

// TestPausedBrokerAnswersNothing checks that a paused broker answers none of its pending requests, and answers the
// overdue requests when it resumes.
func TestPausedBrokerAnswersNothing(t *testing.T) {
	for _, brokers := range []int{1, 3} {
		c := startCluster(t, brokers, 1, "group.initial.rebalance.delay.ms=100")
		id := c.topic("orders", 1, int16(brokers))
		other := c.topic("gone", 1, int16(brokers))
		for c.leader(other) != c.leader(id) {
			c.must(&protocol.DeleteTopic{Name: "gone"})
			other = c.topic("gone", 1, int16(brokers))
		}
		lead := c.leader(id)
		at := c.view(id).LogEnd
		waits := map[string]protocol.Token{
			"a fetch that times out":       c.at(lead, &protocol.Fetch{Parts: []protocol.FetchPart{{Topic: id, Offset: at, MaxBytes: 100}}, MinBytes: 1, MaxBytes: 100, MaxWaitMs: 500}),
			"a fetch of a topic that goes": c.at(lead, &protocol.Fetch{Parts: []protocol.FetchPart{{Topic: other, MaxBytes: 100}}, MinBytes: 1, MaxBytes: 100, MaxWaitMs: 90_000}),
		}
		if brokers > 1 {
			waits["a produce that times out"] = c.at(lead, &protocol.Produce{Topic: id, Acks: -1, Batch: batchOf(c.now, "x"), TimeoutMs: 1000})
			waits["a produce to a topic that goes"] = c.produce(lead, other, -1, "y")
		}
		group, home := "", int32(0)
		for _, group = range []string{"a", "b", "c", "d", "e", "f", "g", "h"} {
			if home = c.must(&protocol.FindCoordinator{Key: group}).Body.(*protocol.FindCoordinatorReply).Broker; home == lead {
				break
			}
		}
		if home != lead {
			t.Fatal("test setup: the partition leader coordinates none of the candidate groups")
		}
		waits["a join"] = c.at(lead, &protocol.JoinGroup{Group: group, Version: 3, ProtocolType: "consumer", Protocols: []protocol.JoinProtocol{{Name: "range"}}, SessionTimeoutMs: 6000, RebalanceTimeoutMs: 6000})
		for what, tok := range waits {
			if _, ok := c.codes[tok]; ok {
				t.Fatalf("%s was answered immediately, want it to wait", what)
			}
		}
		c.must(&protocol.PauseBroker{Broker: lead})
		if brokers > 1 {
			c.wait(2500) // long enough for another broker to become the controller
			c.must(&protocol.DeleteTopic{Name: "gone"})
		}
		c.wait(1500)
		for what, tok := range waits {
			if r, ok := c.bodies[tok]; ok {
				t.Errorf("%d brokers: %s was answered with %v while its broker was paused", brokers, what, r.Code)
			}
		}
		c.must(&protocol.ResumeBroker{Broker: lead})
		c.wait(200)
		for what, tok := range waits {
			if _, ok := c.codes[tok]; !ok && (brokers > 1 || what != "a fetch of a topic that goes") {
				t.Errorf("%d brokers: %s was not answered after its broker resumed", brokers, what)
			}
		}
	}
}
