package sim_test

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/history"
)

func addConsumer(t testing.TB, w *sim.World, name string) *sim.Consumer {
	t.Helper()
	cfg := client.DefaultConsumerConfig()
	cfg.ClientID, cfg.GroupID, cfg.Topics = name, "billing", []string{"orders"}
	cfg.SessionTimeoutMs, cfg.HeartbeatIntervalMs = 6_000, 1_000
	c, err := w.AddConsumer(cfg, "")
	if err != nil {
		t.Fatal(err)
	}
	return c
}

func settle(t testing.TB, w *sim.World) {
	t.Helper()
	if done, why := w.Settle(0); !done {
		t.Fatal(why)
	}
}

// TestFrozenConsumerFindsItsRepliesLater checks that a frozen consumer neither sends nor receives, and that it
// gets the buffered responses when it resumes.
func TestFrozenConsumerFindsItsRepliesLater(t *testing.T) {
	w := newWorld(t, 100)
	c := addConsumer(t, w, "c1")
	settle(t, w)
	var facts []client.FactKind
	w.OnFact = func(_ *sim.Consumer, f *client.Fact) { facts = append(facts, f.Kind) }
	if err := w.Send("orders", 0, nil, []byte("a"), -1); err != nil {
		t.Fatal(err)
	}
	w.Advance(w.Now()+350, 0) // the record is in the log, and the fetch response is in flight
	c.Freeze()
	w.Advance(w.Now()+3_000, 0)
	if len(facts) != 0 || c.State() != sim.Frozen {
		t.Fatalf("got facts %v while frozen, want none and the state Frozen", facts)
	}
	c.Thaw()
	settle(t, w)
	if len(facts) == 0 || facts[0] != client.FactPolled {
		t.Errorf("got facts %v after the thaw, want FactPolled first", facts)
	}
	if _, in := c.Member(); !in {
		t.Error("the consumer was removed from its group before its session timed out")
	}
	if n := w.Ledger.Processed("billing", 1, 0, 0); n != 1 {
		t.Errorf("the record was processed %d times, want 1", n)
	}
}

// TestGoneConsumersLeaveThePicture checks when a crashed consumer becomes hidden, that it can still be restarted,
// and that its name can be reused.
func TestGoneConsumersLeaveThePicture(t *testing.T) {
	w := newWorld(t, 10)
	c := addConsumer(t, w, "c1")
	settle(t, w)
	c.Crash()
	w.Advance(w.Now()+5_000, 0)
	if _, in := c.Member(); !in || c.Hidden() {
		t.Error("5 s after the crash: want the consumer still in its group and not hidden")
	}
	w.Advance(w.Now()+5_000, 0)
	if _, in := c.Member(); in || c.Hidden() {
		t.Error("10 s after the crash: want the consumer out of its group, but not hidden yet")
	}
	w.Advance(w.Now()+10_000, 0)
	if !c.Hidden() || w.Consumer("c1") != c {
		t.Error("20 s after the crash: want the consumer hidden, but still found by name")
	}
	if !c.Shown() {
		t.Error("the last consumer of a group must stay shown, so that the user can restart it")
	}
	c.Restart()
	settle(t, w)
	if c.Hidden() || c.State() != sim.Running || c.View().State != client.Stable {
		t.Error("after Restart: want the consumer visible, running and stable")
	}
	if _, err := w.AddConsumer(c.Config(), ""); err == nil {
		t.Error("AddConsumer accepted a second consumer with the same name")
	}
	c.Close()
	settle(t, w)
	w.Advance(w.Now()+10_000, 0)
	if again := addConsumer(t, w, "c1"); again == c || len(w.Consumers()) != 1 {
		t.Error("AddConsumer did not replace the hidden consumer of the same name")
	}
}

func TestRemoveLeavesTheGroup(t *testing.T) {
	w := newWorld(t, 10)
	c1, c2 := addConsumer(t, w, "c1"), addConsumer(t, w, "c2")
	settle(t, w)
	c1.Remove()
	settle(t, w)
	g, _ := w.Engine().Group("billing")
	if len(w.Consumers()) != 1 || g.MemberCount != 1 {
		t.Errorf("after removing a running consumer: got %d consumers and %d members, want 1 and 1", len(w.Consumers()), g.MemberCount)
	}
	c2.Freeze()
	c2.Remove()
	w.Advance(w.Now()+10_000, 0)
	g, _ = w.Engine().Group("billing")
	if len(w.Consumers()) != 0 || g.MemberCount != 0 {
		t.Errorf("after removing a frozen consumer: got %d consumers and %d members, want 0 and 0", len(w.Consumers()), g.MemberCount)
	}
}

// TestMembersFromOutsideHaveNames checks that the sentences shown to users name an external client by its client
// id, never by its member id.
func TestMembersFromOutsideHaveNames(t *testing.T) {
	w := newWorld(t, 10)
	var notes []string
	w.History.OnNote = func(_ protocol.Time, _ history.Tone, text string) { notes = append(notes, text) }
	member := ""
	w.OnReply = func(r *protocol.Reply) {
		if body, ok := r.Body.(*protocol.JoinGroupReply); ok {
			member = body.Member
		}
	}
	join := protocol.JoinGroup{Group: "billing", ClientID: "tab-7", ProtocolType: "consumer",
		Protocols: []protocol.JoinProtocol{{Name: "range"}}, SessionTimeoutMs: 6_000, RebalanceTimeoutMs: 6_000}
	w.Submit(protocol.ExternalSessions, 1, &join)
	join.Member = member
	w.Submit(protocol.ExternalSessions, 2, &join)
	w.Advance(20_000, 0)
	text := texts.Plain(strings.Join(notes, "\n"))
	for _, want := range []string{"tab-7 joins billing.", "No heartbeat from tab-7 within its session timeout: the coordinator removes it from billing."} {
		if !strings.Contains(text, want) {
			t.Errorf("missing sentence %s; got:\n%s", want, text)
		}
	}
	if strings.Contains(text, member) || member == "" {
		t.Errorf("the member id %q is empty or appears in the sentences:\n%s", member, text)
	}
}

// TestFlightsOfFetches checks that Flights reports fetched records while they are in flight to a consumer.
func TestFlightsOfFetches(t *testing.T) {
	w := newWorld(t, 200)
	c := addConsumer(t, w, "c1")
	settle(t, w)
	if err := w.Send("orders", 2, []byte("truck-10"), nil, -1); err != nil {
		t.Fatal(err)
	}
	seen := false
	for range 100 {
		w.Advance(w.Now()+20, 0)
		w.Flights(func(f *sim.Flight) {
			if f.Consumer == nil {
				return
			}
			seen = true
			if f.Consumer != c || f.Partition != 2 || f.Offset != 0 || f.Records != 1 || f.Value != nil || string(f.Key) != "truck-10" {
				t.Errorf("got flight %+v, want one tombstone with key truck-10 at offset 0 of partition 2, to c1", *f)
			}
		})
	}
	if !seen {
		t.Error("Flights never reported a fetch response")
	}
}

// frozenClient runs an external consumer in the group "billing". The parameter leave is the time at which it closes
// the consumer.
func frozenClient(t *testing.T, w *sim.World, leave protocol.Time) {
	t.Helper()
	cfg := client.DefaultConsumerConfig()
	cfg.ClientID, cfg.GroupID, cfg.Topics = "tab", "billing", []string{"orders"}
	m := client.NewConsumer(cfg)
	var replies []protocol.Reply
	w.OnReply = func(r *protocol.Reply) { replies = append(replies, *r) }
	for end := w.Now() + 60_000; !m.Closed(); {
		if w.Now() > end {
			t.Fatal("the external consumer did not close within 60 s")
		}
		m.Tick(w.Now())
		for _, r := range m.Requests() {
			w.Submit(protocol.ExternalSessions, r.Token, r.Command)
		}
		m.Sent()
		if len(replies) == 0 {
			w.Advance(w.Now()+10, 0)
		}
		for _, r := range replies {
			m.Reply(w.Now(), &r)
		}
		if replies = nil; w.Now() >= leave && leave > 0 {
			m.Close(w.Now())
			leave = 0
		}
	}
}

// TestOthersProcessToo checks that records consumed by an external client do not count as lost when the partition
// returns to a simulated consumer.
func TestOthersProcessToo(t *testing.T) {
	w := newWorld(t, 1)
	write := func() {
		for range 5 {
			if err := w.Send("orders", 0, nil, []byte("a"), -1); err != nil {
				t.Fatal(err)
			}
		}
	}
	c := addConsumer(t, w, "c1")
	settle(t, w)
	write()
	settle(t, w)
	c.Close()
	settle(t, w)
	write()
	frozenClient(t, w, w.Now()+10_000)
	write()
	c = addConsumer(t, w, "c2")
	settle(t, w)
	c.Close()
	settle(t, w)
	if got := w.Ledger.Tally("billing"); w.Ledger.Processed("billing", 1, 0, 12) != 1 || got.Lost != 0 || got.Skipped != 0 {
		t.Errorf("got the tally %+v, want offset 12 processed once, and nothing lost or skipped", got)
	}
	if d := w.Ledger.Uncertainty(); d.Unknown() != 5 {
		t.Errorf("got doubts %+v, want 5 unknown records: the external client committed past them", d)
	}
}
