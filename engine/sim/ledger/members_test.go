package ledger_test

import (
	"slices"
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/ledger"
)

// TestNamesAreForgotten checks that the list of member names stays bounded when many clients join and leave, and
// that current members keep their names.
func TestNamesAreForgotten(t *testing.T) {
	w := sim.New(sim.Config{Seed: 1})
	w.Submit(protocol.WireSessions, 1, &protocol.CreateTopic{Name: "orders", Partitions: 1})
	cfg := client.DefaultConsumerConfig()
	cfg.ClientID, cfg.GroupID, cfg.Topics = "c1", "billing", []string{"orders"}
	c, err := w.AddConsumer(cfg, "")
	if err != nil {
		t.Fatal(err)
	}
	w.Settle(0)
	id, in := c.Member()
	if !in {
		t.Fatal("the consumer did not join its group")
	}
	for i := range 20 * ledger.NamesKept {
		w.Submit(protocol.WireSessions+1, protocol.Token(i+1), &protocol.JoinGroup{Group: "crowd", ClientID: "stranger", ProtocolType: "consumer",
			Protocols: []protocol.JoinProtocol{{Name: "range"}}, SessionTimeoutMs: 6000, RebalanceTimeoutMs: 6000})
		if i%100 == 0 {
			w.Advance(w.Now()+10_000, 0)
		}
	}
	if n := len(w.Ledger.MemberIDs()); n > 5*ledger.NamesKept {
		t.Errorf("got %d stored names, want at most 5*ledger.NamesKept", n)
	}
	if name := w.Ledger.MemberName(id); name != "c1" || w.MemberConsumer(id) != c {
		t.Errorf("the permanent member is named %q, want c1 with its consumer", name)
	}
	if newest := slices.Max(w.Ledger.MemberIDs()); w.Ledger.MemberName(newest) != "stranger" {
		t.Errorf("the newest member is named %q, want stranger", w.Ledger.MemberName(newest))
	}
	if w.Ledger.MemberName(id+2) != "somebody" {
		t.Errorf("a member that left long ago is named %q, want somebody", w.Ledger.MemberName(id+2))
	}
}

// TestNameOfChosenMemberID checks the name of a member that chooses its own random id, as the members of consumer
// and share groups do.
func TestNameOfChosenMemberID(t *testing.T) {
	w := sim.New(sim.Config{Seed: 1})
	w.Submit(protocol.WireSessions, 1, &protocol.CreateTopic{Name: "orders", Partitions: 1})
	w.Submit(protocol.WireSessions, 2, &protocol.Authenticate{Principal: "User:ANONYMOUS", ClientID: "shop-a"})
	w.Submit(protocol.WireSessions, 3, &protocol.ConsumerGroupHeartbeat{Group: "shop", Member: "gXHasHDyQwKC_Z4xcOQ_KQ", ClientID: "shop-a",
		Subscribed: true, Topics: []string{"orders"}, RebalanceTimeoutMs: 6000})
	w.Advance(w.Now()+1000, 0)
	if ids := w.Ledger.MemberIDs(); len(ids) != 1 || w.Ledger.MemberName(ids[0]) != "shop-a" {
		t.Errorf("got the members %+v, want one member named shop-a", ids)
	}
}
