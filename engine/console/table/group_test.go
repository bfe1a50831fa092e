package table

import (
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
)

// TestGroupInRebalance checks the output for a rebalancing group: a warning, the members' current partitions, and
// the same columns as in Kafka's tool.
func TestGroupInRebalance(t *testing.T) {
	orders := func(p protocol.Partition) protocol.TopicPartition {
		return protocol.TopicPartition{Topic: "orders", Partition: p}
	}
	g := &Group{Name: "billing", State: "PreparingRebalance", Coordinator: 101, Address: "localhost:9092", Epoch: -1, Target: -1, Members: []Member{
		{ID: "c2-1", Host: "/127.0.0.1", Client: "c2", Epoch: -1},
		{ID: "c1-1", Instance: "one", Host: "/127.0.0.1", Client: "c1", Epoch: -1, Now: []protocol.TopicPartition{orders(0), orders(1)}}}}
	of := func(at protocol.TopicPartition) Offset {
		return map[protocol.Partition]Offset{0: {3, 7, 5}, 1: {-1, -1, 5}, 2: {0, 1, 5}}[at.Partition]
	}
	for _, c := range []struct {
		got  []string
		want string
	}{
		{g.StateWarning("Consumer"), " Warning: Consumer group 'billing' is rebalancing."},
		{g.Offsets([]protocol.TopicPartition{orders(0), orders(2)}, of, false),
			"GROUP TOPIC PARTITION CURRENT-OFFSET LOG-END-OFFSET LAG CONSUMER-ID HOST CLIENT-ID " +
				"billing orders 0 7 5 -2 c1-1 /127.0.0.1 c1 billing orders 1 - 5 - c1-1 /127.0.0.1 c1 billing orders 2 1 5 4 - - -"},
		{g.DescribeMembers(true), "GROUP CONSUMER-ID GROUP-INSTANCE-ID HOST CLIENT-ID #PARTITIONS CURRENT-EPOCH CURRENT-ASSIGNMENT TARGET-EPOCH TARGET-ASSIGNMENT " +
			"billing c2-1 /127.0.0.1 c2 0 - - - - billing c1-1 one /127.0.0.1 c1 2 - orders:0,1 - -"},
		{g.Describe(false), "GROUP COORDINATOR (ID) ASSIGNMENT-STRATEGY STATE #MEMBERS billing localhost:9092 (101) - PreparingRebalance 2"},
	} {
		if got := strings.Join(strings.Fields(strings.Join(c.got, " ")), " "); got != strings.TrimSpace(c.want) {
			t.Errorf("got\n%s\nwant\n%s", got, c.want)
		}
	}
	if rows := (&Group{Name: "nobody"}).Offsets(nil, of, true); rows != nil {
		t.Error(rows)
	}
}

// TestColumns checks that a column is as wide as its widest cell, and at least as wide as its minimum.
func TestColumns(t *testing.T) {
	got := strings.Join(Columns([]string{"A", "B", "C", "größer", "2", "3"}, 3, 4, 2), "\n")
	if want := "A      B  C\ngrößer 2  3"; got != want {
		t.Errorf("got %q, want %q", got, want)
	}
}
