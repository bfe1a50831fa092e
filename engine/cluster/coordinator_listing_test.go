package cluster

import (
	"testing"

	"partita/engine/kafka/protocol"
)

// TestOnlyTheCoordinatorTells checks that exactly one broker lists each group and each transaction. In a describe
// request for several ids, a broker must answer NotCoordinator for each id that it does not coordinate.
func TestOnlyTheCoordinatorTells(t *testing.T) {
	c := startCluster(t, 3, 1)
	c.topic("orders", 1, 3)
	names := []string{"a", "b", "c", "d", "e", "f", "g", "h"}
	c.at(0, &protocol.FindCoordinator{Key: "a", Transactional: true}) // creates the coordinators' internal topics
	c.at(0, &protocol.FindCoordinator{Key: "a"})
	c.wait(1000)
	for _, name := range names {
		c.at(0, &protocol.InitProducerID{TransactionalID: name, TimeoutMs: 60_000})
		c.wait(100)
		c.at(0, &protocol.OffsetCommit{Group: name, Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders", Offset: 0}}})
		c.wait(100)
	}
	txns, groups := map[string]int{}, map[string]int{}
	for b := protocol.FirstBroker; b < protocol.FirstBroker+3; b++ {
		ask := func(cmd protocol.Command) protocol.Body { return c.bodies[c.at(b, cmd)].Body }
		for _, x := range ask(&protocol.ListTransactions{}).(*protocol.ListTransactionsReply).Transactions {
			txns[x.TransactionalID]++
		}
		for _, g := range ask(&protocol.ListGroups{}).(*protocol.ListGroupsReply).Groups {
			groups[g.Group]++
		}
		told := ask(&protocol.DescribeTransactions{TransactionalIDs: names}).(*protocol.DescribeTransactionsReply).Transactions
		described := ask(&protocol.DescribeGroups{Groups: names}).(*protocol.DescribeGroupsReply).Groups
		for i, name := range names {
			want := func(transactional bool) protocol.Code {
				if r := c.do(&protocol.FindCoordinator{Key: name, Transactional: transactional}); r.Body.(*protocol.FindCoordinatorReply).Broker == b {
					return protocol.None
				}
				return protocol.NotCoordinator
			}
			if got := told[i].Code; got != want(true) {
				t.Errorf("broker %d described transaction %s with %v, want None at the coordinator and NotCoordinator elsewhere", b, name, got)
			}
			if got := described[i].Code; got != want(false) {
				t.Errorf("broker %d described group %s with %v, want None at the coordinator and NotCoordinator elsewhere", b, name, got)
			}
		}
	}
	for _, name := range names {
		if txns[name] != 1 || groups[name] != 1 {
			t.Errorf("%d brokers list transaction %s and %d list the group of that name, want 1 each", txns[name], name, groups[name])
		}
	}
}

// TestEveryReplicaTellsItsProducers checks that every replica answers DescribeProducers, not only the leader.
func TestEveryReplicaTellsItsProducers(t *testing.T) {
	c := startCluster(t, 3, 1)
	id := c.topic("orders", 1, 2)
	pid := c.must(&protocol.InitProducerID{}).Body.(*protocol.InitProducerIDReply).ProducerID
	c.must(&protocol.Produce{Topic: id, Acks: 1, Batch: (&testProducer{id: pid}).batch(int64(c.now), "a", "b")})
	c.wait(100)
	for b := protocol.FirstBroker; b < protocol.FirstBroker+3; b++ {
		r := c.bodies[c.at(b, &protocol.DescribeProducers{Topic: id})]
		body, _ := r.Body.(*protocol.DescribeProducersReply)
		has := false
		for _, replica := range c.e.Replicas(id, 0, nil) {
			has = has || replica.Broker == b
		}
		switch {
		case !has && r.Code != protocol.NotLeaderOrFollower:
			t.Errorf("broker %d has no replica and answered %v, want NotLeaderOrFollower", b, r.Code)
		case has && (body == nil || len(body.Producers) != 1 || body.Producers[0].LastSequence != 1):
			t.Errorf("broker %d has a replica and answered %v %+v, want one producer with last sequence 1", b, r.Code, body)
		}
	}
}
