package poller

import (
	"strings"
	"testing"
	"time"

	"partita/engine/base/texts"
	"partita/engine/console/table"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// sampleSnapshot returns a snapshot with two brokers, a topic with two partitions, and a group. The optional
// function `change` then modifies the snapshot.
func sampleSnapshot(after time.Duration, change func(p *snapshot, g *group)) *snapshot {
	at := time.Unix(1_000_000, 0).Add(after)
	part := func(leader int32, inSync ...int32) client.Partition {
		return client.Partition{Leader: leader, Replicas: []int32{1, 2}, InSync: inSync}
	}
	places := func(p protocol.Partition) []protocol.TopicPartition {
		return []protocol.TopicPartition{{Topic: "orders", Partition: p}}
	}
	g := &group{Group: client.Group{Group: &table.Group{Type: client.Classic, Name: "billing", State: "Stable", Epoch: -1, Members: []table.Member{
		{ID: "a-1", Client: "a", Now: places(0)}, {ID: "b-1", Client: "b", Now: places(1)}}}}}
	p := &snapshot{at: at, lived: []int32{1, 2}, brokers: []protocol.BrokerMetadata{{ID: 1}, {ID: 2}}, topics: []client.Topic{{Name: "orders", Partitions: []client.Partition{part(1, 1, 2), part(2, 1, 2)}}},
		places: map[protocol.TopicPartition]*logState{places(0)[0]: {}}, groups: map[string]*group{"billing": g}}
	if change != nil {
		change(p, g)
	}
	return p
}

// TestNews checks that each change between two polls produces one sentence, which includes the interval between
// the polls.
func TestNews(t *testing.T) {
	t.Parallel()
	for want, change := range map[string]func(p *snapshot, g *group){
		"": nil,
		"Broker 2 does not answer. (seen within 1.5 s)":                                       func(p *snapshot, _ *group) { p.silent = []int32{2} },
		"Broker 2 is gone. (seen within 1.5 s)":                                               func(p *snapshot, _ *group) { p.brokers = p.brokers[:1] },
		"Broker 1 leads orders-1 now; it was broker 2. (seen within 1.5 s)":                   func(p *snapshot, _ *group) { p.topics[0].Partitions[1].Leader = 1 },
		"Nobody leads orders-1, so nothing can be written there or read. (seen within 1.5 s)": func(p *snapshot, _ *group) { p.topics[0].Partitions[1].Leader = -1 },
		"Broker 2 is not in sync any more for 2 partitions of orders. (seen within 1.5 s)": func(p *snapshot, _ *group) {
			p.topics[0].Partitions[0].InSync, p.topics[0].Partitions[1].InSync = []int32{1}, []int32{1}
		},
		"b is not in billing any more. 1 partition changed hands. (seen within 1.5 s)": func(_ *snapshot, g *group) {
			g.Members = g.Members[:1]
			g.Members[0].Now = append(g.Members[0].Now, protocol.TopicPartition{Topic: "orders", Partition: 1})
		},
		"billing has no member any more, so nobody reads for it. (seen within 1.5 s)": func(_ *snapshot, g *group) { g.Members = nil },
		"billing is in a rebalance. (seen within 1.5 s)":                              func(_ *snapshot, g *group) { g.State = "PreparingRebalance" },
	} {
		p := &poller{}
		was := sampleSnapshot(0, nil)
		p.trackOwners(was)
		p.last = was
		is := sampleSnapshot(1500*time.Millisecond, change)
		p.trackOwners(is)
		var told []string
		for _, n := range changeNotes(was, is) {
			told = append(told, texts.Plain(n.Text))
		}
		if got := strings.Join(told, "\n"); got != want {
			t.Errorf("want news %q, got\n%q", want, got)
		}
	}
}

// TestMovedTogether moves partitions in several steps of one rebalance. It checks that the moves are reported
// once, when the rebalance ends.
func TestMovedTogether(t *testing.T) {
	t.Parallel()
	p := &poller{}
	var told []string
	for i, change := range []func(p *snapshot, g *group){nil,
		func(_ *snapshot, g *group) { g.State, g.Members[0].Now = "Reconciling", nil },
		func(_ *snapshot, g *group) {
			g.State, g.Members[0].Now, g.Members[1].Now = "Reconciling", g.Members[1].Now, nil
		},
		func(_ *snapshot, g *group) { g.Members[0].Now, g.Members[1].Now = g.Members[1].Now, g.Members[0].Now },
	} {
		next := sampleSnapshot(time.Duration(i)*time.Second, change)
		p.trackOwners(next)
		for _, n := range changeNotes(p.last, next) {
			told = append(told, texts.Plain(n.Text))
		}
		p.last = next
	}
	if got, want := strings.Join(told, "\n"), "billing is in a rebalance. (seen within 1.0 s)\nbilling shares its work in another way: 2 partitions changed hands. (seen within 1.0 s)"; got != want {
		t.Errorf("want one item for the start of the rebalance and one for both moved partitions, got\n%s", got)
	}
}

// TestManyViews checks that the limit maxPartitions applies to each topic separately when viewers select
// different large topics.
func TestManyViews(t *testing.T) {
	t.Parallel()
	p := &snapshot{topics: []client.Topic{{Name: "a", Partitions: make([]client.Partition, 40)}, {Name: "b", Partitions: make([]client.Partition, 100)}}}
	if n := len(p.parts(p.topicsInView([]string{"a", "b"}))); n != 40+maxPartitions {
		t.Errorf("%d partitions are polled, want 40 + maxPartitions", n)
	}
}
