package room_test

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/explain/frame"
)

// TestWhoIsWaitedForHasAName stops the polling of one tab and lets another tab join. The first tab then blocks the
// rebalance. The headline and the tabs' pages must name that tab.
func TestWhoIsWaitedForHasAName(t *testing.T) {
	h := newHall(t)
	a := h.takeSeat("client.id=Hana\n")
	b := h.takeSeat("")
	h.run(5000)
	if !a.showsText("No records have arrived yet") {
		t.Errorf("got page %q, want it to say that the topic has no records yet", a.page)
	}
	if err := a.seat.Order(h.now, "stop"); err != nil {
		t.Fatal(err)
	}
	h.run(1000)
	h.takeSeat("")
	h.run(9000)
	f := h.r.Picture(24, "")
	if got := texts.Plain(f.Headline.Text); !strings.HasPrefix(got, "billing cannot finish its rebalance: it waits for Hana") || !strings.Contains(texts.Plain(f.Troubles[0].Outlook), "or without it in 51 s") {
		t.Errorf("got headline %q and troubles %+v, want the rebalance to wait for Hana for another 51 s", got, f.Troubles)
	}
	if !b.showsText("its rebalance: it waits for \x02Hana") || !b.showsText("or without it in ") || !a.showsText("The others wait for you, because you have stopped polling.") {
		t.Errorf("got pages %q and %q, want both to say that the group waits for Hana", b.page, a.page)
	}
	if err := a.seat.Order(h.now, "poll"); err != nil {
		t.Fatal(err)
	}
	h.run(8000)
	if f := h.r.Picture(24, ""); len(f.Troubles) != 0 {
		t.Errorf("after Hana polls again: got troubles %+v, want none", f.Troubles)
	}
	if b.showsText("waits for") || a.showsText("wait for you") {
		t.Errorf("after Hana polls again: got pages %q and %q, want no message about waiting", b.page, a.page)
	}
}

// TestSilenceIsToldSoon checks that the room names a crashed tab within 2.5 s. Tabs send a heartbeat every 300 ms,
// so the room does not have to wait for most of the 10 s session timeout.
func TestSilenceIsToldSoon(t *testing.T) {
	for _, protocol := range []string{"eager", "consumer"} {
		t.Run(protocol, func(t *testing.T) {
			h := newHall(t)
			h.seatVisitor(student, "a", "Bo")
			hers := h.seatVisitor(student, "b", "Hana")
			h.seatVisitor(student, "c", "Ann")
			h.runAs(teacher, "group protocol billing "+protocol)
			h.script("producer add p1 topic=orders rate=4/s")
			h.run(8000)
			if err := hers.seat.Order(h.now, "crash"); err != nil {
				t.Fatal(err)
			}
			h.run(1500)
			if f := h.r.Picture(24, ""); len(f.Troubles) != 0 {
				t.Errorf("1.5 s after the crash: got troubles %+v, want none, because a network can stall for that long", f.Troubles)
			}
			h.run(1000)
			f := h.r.Picture(24, "")
			if got := texts.Plain(f.Headline.Text); got != "No heartbeat comes from Hana." || !strings.HasPrefix(texts.Plain(f.Troubles[0].Follows), "Nobody in billing reads partitions ") ||
				!strings.HasPrefix(texts.Plain(f.Troubles[0].Outlook), "The session ends in 8 s.") {
				t.Errorf("2.5 s after the crash: got headline %q and troubles %+v, want Hana's missing heartbeat and 8 s left", got, f.Troubles)
			}
			for _, m := range f.Groups[0].Members {
				if silent := m.State == frame.MemberCrashed; silent != (m.Name == "Hana") {
					t.Errorf("%s has state %d (%s), want only Hana to be shown as crashed", m.Name, m.State, texts.Plain(m.Status))
				}
			}
			h.run(9000)
			if f := h.r.Picture(24, ""); len(f.Troubles) != 0 || len(f.Groups[0].Members) != 2 {
				t.Errorf("after the session timeout: got troubles %+v, want none and 2 members", f.Troubles)
			}
		})
	}
}

// TestSlowHeartbeatsAreNoSilence checks that a heartbeat every 3 s, Kafka's default, is not reported as a problem.
func TestSlowHeartbeatsAreNoSilence(t *testing.T) {
	h := newHall(t)
	h.takeSeat("")
	h.takeSeat("")
	for range 300 {
		h.run(100)
		if f := h.r.Picture(24, ""); len(f.Troubles) != 0 {
			t.Fatalf("got the troubles %+v, want none", f.Troubles)
		}
	}
}

// TestBacklogIsNotFallingBehind checks that a group is not reported as falling behind while it reduces an old
// backlog. If a group does fall behind, the reported duration must not include an earlier idle period.
func TestBacklogIsNotFallingBehind(t *testing.T) {
	h := newHall(t)
	behind := func() *diagnosis.Cause {
		list := diagnosis.Of(h.r.World()).Causes
		if i := slices.IndexFunc(list, func(one diagnosis.Cause) bool { return one.Kind == diagnosis.Behind }); i >= 0 {
			return &list[i]
		}
		return nil
	}
	order := func(c *chair, line string) {
		t.Helper()
		if err := c.seat.Order(h.now, line); err != nil {
			t.Fatal(err)
		}
	}
	his := h.seatVisitor(student, "a", "Bo")
	order(his, "process=100ms")
	h.script("producer add p1 topic=orders rate=6/s")
	h.run(20_000)
	h.script("producer pause p1")
	h.run(10_000)
	order(his, "leave")
	h.run(7 * 60_000)
	h.script("producer resume p1")
	h.run(25_000)
	order(his, "restart")
	for _, name := range []string{"Hana", "Ann"} {
		order(h.seatVisitor(student, name[:1], name), "process=100ms")
	}
	for range 60 {
		if h.run(500); behind() != nil {
			t.Fatalf("while the group reduces its backlog: got trouble %+v, want none", behind())
		}
	}

	h.script("producer pause p1")
	h.run(8 * 60_000)
	h.script("producer set p1 rate=60/s\nproducer resume p1")
	rush := h.now
	if h.run(20_000); behind() == nil || behind().Since < rush {
		t.Errorf("the group is overloaded since %d: got trouble %+v, want Behind since that time or later", rush, behind())
	}
	h.script("producer set p1 rate=6/s")
	if h.run(11_000); behind() != nil {
		t.Errorf("while the group catches up: got trouble %+v, want none", behind())
	}
	if f := h.r.Picture(24, ""); f.Groups[0].Lag < 100 {
		t.Errorf("got lag %d, want at least 100, or the previous check proves nothing", f.Groups[0].Lag)
	}
}

// TestSeatNamesItsQuota checks that the headline and the page of a throttled tab both mention the quota. The test
// sets the quota for the tabs' Kafka user, because tabs have no client id.
func TestSeatNamesItsQuota(t *testing.T) {
	h := newHall(t)
	hana := h.takeSeat("client.id=Hana\n")
	h.script("producer add p1 topic=orders rate=50/s keys=truck-*\nquota user=ANONYMOUS consumer_byte_rate=100")
	h.run(20_000)
	if f := h.r.Picture(24, ""); texts.Plain(f.Headline.Text) != "Hana is over its quota: consumer_byte_rate is 100." {
		t.Errorf("got headline %q, want it to name Hana's quota", texts.Plain(f.Headline.Text))
	}
	if !hana.showsText("is over its quota: ") {
		t.Errorf("got page %q, want it to name the quota", hana.page)
	}
	h.script("quota user=ANONYMOUS consumer_byte_rate=")
	if h.run(3000); hana.showsText("is over its quota: ") {
		t.Error("the seat still names the quota after it was removed")
	}
}
