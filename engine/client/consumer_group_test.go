package client_test

import (
	"fmt"
	"strings"
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

func TestThreeConsumersShareSixPartitions(t *testing.T) {
	for _, latency := range []protocol.Time{0, 20} {
		w := newWorld(t)
		w.latency = latency
		w.topic("orders", 6)
		a, b, c := w.start("a"), w.start("b"), w.start("c")
		w.run(10_000)
		w.wantPartitionCounts(6, 2, 2, 2)
		for p := range protocol.Partition(6) {
			w.produce("orders", p, 10)
		}
		w.run(12_000)
		for p := range protocol.Partition(6) {
			w.count("orders", p, 10, 0, 0)
		}
		for _, m := range []*member{a, b, c} {
			if len(m.log) != 20 || m.did[client.FactJoined] == 0 {
				t.Errorf("%s processed %d records, want 20 after joining the group", m.name, len(m.log))
			}
		}
	}
}

func TestLeaveRebalancesAtOnce(t *testing.T) {
	w := newWorld(t)
	w.latency = 5
	w.topic("orders", 6)
	w.start("a")
	w.start("b")
	c := w.start("c")
	w.run(10_000)
	w.produce("orders", 5, 7)
	w.run(11_000)
	c.c.Close(w.now)
	w.run(15_000) // enough for a heartbeat of each other member; far below the session timeout
	if !c.c.Closed() || c.see().State != client.Closed {
		t.Errorf("state of c after Close: got %d, want Closed", c.see().State)
	}
	w.wantPartitionCounts(6, 3, 3)
	if at := w.committedAt("orders", 5); at != 7 {
		t.Errorf("Close committed offset %d, want 7, the number of processed records", at)
	}
	w.count("orders", 5, 7, 0, 0)
}

func TestCrashIsNoticedAfterTheSessionTimeout(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 6)
	a, b := w.start("a", "session.timeout.ms=6000"), w.start("b", "session.timeout.ms=6000")
	w.run(10_000)
	w.wantPartitionCounts(6, 3, 3)
	deadline := a.see().SessionDeadline
	w.crash(a)
	w.run(deadline - 1)
	if got := len(b.see().Partitions); got != 3 {
		t.Errorf("b owns %d partitions before a's session has expired, want 3", got)
	}
	w.run(deadline + 4_000)
	w.wantPartitionCounts(6, 6)
	if fmt.Sprint(w.removed) != "[1]" {
		t.Errorf("got removal reasons %v, want one session timeout", w.removed)
	}
}

func TestFrozenConsumerFindsItsPartitionsLost(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 2)
	a, b := w.start("a", "session.timeout.ms=6000"), w.start("b", "session.timeout.ms=6000")
	w.run(10_300) // just after the fetch of consumer "a" was answered
	w.lose = func(m *member, _ protocol.Command) (bool, bool) { return m == a, m == a }
	for len(w.flights) > 0 {
		w.deliverFlight()
	}
	w.disconnectSession(a.session) // disconnect consumer "a", so that it gets no replies while frozen
	a.frozen = true
	w.run(30_000)
	w.lose = nil
	if got := b.owns(); got != "orders-0 orders-1" {
		t.Errorf("b owns %q while a is frozen, want both partitions", got)
	}
	a.frozen = false
	w.run(45_000)
	w.wantPartitionCounts(2, 1, 1)
	a.has(t, "rejoining UNKNOWN_MEMBER_ID")
	a.has(t, "lost NONE orders-")
}

func TestSlowHandlerIsPutOutAfterMaxPollInterval(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 2)
	slow := w.start("slow", "max.poll.interval.ms=10000", "process=4s")
	w.run(2_000)
	w.produce("orders", 0, 5)
	w.run(3_000)
	other := w.start("other", "max.poll.interval.ms=10000")
	w.run(11_900)
	if len(other.see().Partitions) != 0 || other.see().State != client.Joining {
		t.Error("the other member finished joining, want the slow member to delay the rebalance")
	}
	w.run(14_000)
	if s := slow.see(); s.State != client.OutOfGroup || s.Generation != -1 || s.InHand == 0 {
		t.Errorf("got slow member %+v, want it out of the group and still processing records", s)
	}
	slow.has(t, "12000 poll timeout")
	if got := other.owns(); got != "orders-0 orders-1" {
		t.Errorf("the other member owns %q, want both partitions", got)
	}
	w.run(40_000)
	slow.has(t, "commit failed UNKNOWN_MEMBER_ID")
	slow.has(t, "lost NONE orders-0")
	w.wantPartitionCounts(2, 1, 1)
	w.count("orders", 0, 5, 0, 5) // Both members processed all five records.
}

func TestSlowStaticMemberIsMissedOnlyAfterItsSession(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 1)
	slow := w.start("slow", "max.poll.interval.ms=10000", "process=60s", "group.instance.id=one")
	w.run(2_000)
	w.produce("orders", 0, 1)
	w.run(30_000)
	slow.has(t, "12000 poll timeout")
	if n := len(w.group("g").Members); n != 1 {
		t.Errorf("got %d members, want 1: a static member must not leave at a poll timeout", n)
	}
	w.run(60_000)
	if n := len(w.group("g").Members); n != 0 {
		t.Errorf("the static member is still in the group after its session timeout")
	}
}

func TestStoppedPollingStillBeats(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 2)
	a := w.start("a", "max.poll.interval.ms=20000")
	w.run(5_000)
	a.c.StopPolling(true)
	w.produce("orders", 0, 3)
	w.run(24_000)
	if v := a.see(); v.State != client.Stable || v.Polling || len(a.log) != 0 {
		t.Errorf("got %+v and %d processed records, want a stable member that does not poll or process", v, len(a.log))
	}
	w.run(26_000)
	if v := a.see(); v.State != client.OutOfGroup {
		t.Errorf("got the consumer %+v, want it out of the group", v)
	}
	a.c.StopPolling(false)
	w.run(30_000)
	w.wantPartitionCounts(2, 2)
	w.count("orders", 0, 3, 0, 0)
}

func TestStaticMemberRestartsWithoutARebalance(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 4)
	a, b := w.start("a", "group.instance.id=one"), w.start("b", "group.instance.id=two")
	w.run(10_000)
	w.wantPartitionCounts(4, 2, 2)
	before, owned, kept := w.rebalances, a.owns(), b.did[client.FactRevoked]
	w.crash(a)
	w.run(12_000)
	again := w.start("a", "group.instance.id=one")
	w.run(20_000)
	if w.rebalances != before || again.owns() != owned || b.did[client.FactRevoked] != kept {
		t.Errorf("restart of a static member: got %d rebalances and partitions %s, want no rebalance and %s", w.rebalances-before, again.owns(), owned)
	}
}

func TestFencedByAnotherInstance(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 2)
	a := w.start("a", "group.instance.id=one")
	w.run(10_000)
	w.start("b", "group.instance.id=one")
	w.run(20_000)
	if v := a.see(); v.State != client.Fenced || v.Fatal != protocol.FencedInstanceID || len(v.Partitions) != 0 {
		t.Errorf("got the consumer %+v, want it fenced with FENCED_INSTANCE_ID and without partitions", v)
	}
	a.has(t, "fatal FENCED_INSTANCE_ID")
	w.wantPartitionCounts(2, 2)
}

// TestEagerAgainstCooperative checks how many partitions eager and cooperative members revoke when a new member
// joins.
func TestEagerAgainstCooperative(t *testing.T) {
	revoked := func(assignor string) (int, *world) {
		w := newWorld(t)
		w.topic("orders", 6)
		strategy := "partition.assignment.strategy=" + assignor
		a, b := w.start("a", strategy), w.start("b", strategy)
		w.run(10_000)
		w.wantPartitionCounts(6, 3, 3)
		before := a.did[client.FactRevoked] + b.did[client.FactRevoked]
		w.start("c", strategy)
		w.run(25_000)
		w.wantPartitionCounts(6, 2, 2, 2)
		return a.did[client.FactRevoked] + b.did[client.FactRevoked] - before, w
	}
	for _, eager := range []string{"range", "roundrobin", "sticky", "range,cooperative-sticky"} {
		if n, _ := revoked(eager); n != 6 {
			t.Errorf("%s: got %d revoked partitions, want all 6", eager, n)
		}
	}
	if n, w := revoked("cooperative-sticky"); n != 2 {
		t.Errorf("cooperative-sticky: got %d revoked partitions, want only the 2 that move", n)
	} else if g := w.group("g"); g.Protocol != "cooperative-sticky" {
		t.Errorf("got group protocol %s, want cooperative-sticky", g.Protocol)
	}
}

func TestCooperativeKeepsProcessingDuringARebalance(t *testing.T) {
	w := newWorld(t)
	w.latency = 10
	w.topic("orders", 2)
	strategy := "partition.assignment.strategy=cooperative-sticky"
	a := w.start("a", strategy)
	slow := w.start("slow", strategy, "process=8s")
	w.run(10_000)
	w.wantPartitionCounts(2, 1, 1)
	slowPart, freePart := protocol.Partition(0), protocol.Partition(1)
	if slow.owns() == "orders-1" {
		slowPart, freePart = 1, 0
	}
	w.produce("orders", slowPart, 1) // Consumer "slow" needs 8 s for this record, which delays the rebalance.
	w.run(10_100)
	w.start("c", strategy)
	w.run(14_000)
	if a.see().State != client.Joining {
		t.Fatalf("state of a: got %d, want Joining", a.see().State)
	}
	w.produce("orders", freePart, 5)
	w.run(15_000)
	if len(a.log) != 5 {
		t.Errorf("member a processed %d records during the rebalance, want 5", len(a.log))
	}
	w.run(30_000)
	w.wantPartitionCounts(2, 0, 1, 1)
}

func TestMixedAssignors(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 4)
	w.start("a", "partition.assignment.strategy=roundrobin,range")
	w.start("b", "partition.assignment.strategy=range")
	w.run(10_000)
	w.wantPartitionCounts(4, 2, 2)
	if g := w.group("g"); g.Protocol != "range" {
		t.Errorf("got group protocol %s, want range, the only assignor that both members support", g.Protocol)
	}
	c := w.start("c", "partition.assignment.strategy=sticky")
	w.run(20_000)
	c.has(t, "fatal INCONSISTENT_GROUP_PROTOCOL")
	if c.see().State != client.Failed {
		t.Errorf("state of c: got %d, want Failed", c.see().State)
	}
	w.wantPartitionCounts(4, 2, 2)
}

func TestNewPartitionsAreNoticed(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 2)
	w.start("a", "metadata.max.age.ms=5000")
	w.start("b", "metadata.max.age.ms=5000")
	w.run(10_000)
	w.do(&protocol.CreatePartitions{Name: "orders", Count: 5})
	w.run(20_000)
	w.wantPartitionCounts(5, 2, 3)
}

func TestTopicThatAppears(t *testing.T) {
	w := newWorld(t)
	w.start("a", "allow.auto.create.topics=false")
	w.run(10_000)
	w.wantPartitionCounts(0, 0)
	w.topic("orders", 3)
	w.produce("orders", 1, 4)
	w.run(13_000)
	w.wantPartitionCounts(3, 3)
	w.count("orders", 1, 4, 0, 0)
}

func TestTopicDeletedWhileConsuming(t *testing.T) {
	for _, strategy := range []string{"range", "cooperative-sticky"} {
		w := newWorld(t)
		w.topic("orders", 2)
		w.topic("bills", 2)
		// The group leader may own no partition of the deleted topic. It then detects the deletion only after
		// metadata.max.age.ms, so keep that short.
		a := w.start("a", "topics=orders,bills", "metadata.max.age.ms=5000", "allow.auto.create.topics=false", "partition.assignment.strategy="+strategy)
		b := w.start("b", "topics=orders,bills", "metadata.max.age.ms=5000", "allow.auto.create.topics=false", "partition.assignment.strategy="+strategy)
		w.run(10_000)
		w.wantPartitionCounts(4, 2, 2)
		w.do(&protocol.DeleteTopic{Name: "orders"})
		w.run(30_000)
		w.wantPartitionCounts(2, 1, 1)
		w.produce("bills", 0, 3)
		w.produce("bills", 1, 3)
		w.run(31_000)
		w.count("bills", 0, 3, 0, 0)
		w.count("bills", 1, 3, 0, 0)
		if a.did[client.FactFatal]+b.did[client.FactFatal] > 0 {
			t.Error(a.facts, b.facts)
		}
	}
}

func TestLeaderWatchesTopicsOfOthers(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 2)
	w.topic("bills", 2)
	w.start("a")
	w.start("b", "topics=bills", "metadata.max.age.ms=300000")
	w.run(10_000)
	w.wantPartitionCounts(4, 2, 2)
}

func TestSubscriptionChanges(t *testing.T) {
	for _, strategy := range []string{"range", "cooperative-sticky"} {
		w := newWorld(t)
		w.topic("orders", 2)
		w.topic("bills", 2)
		a := w.start("a", "partition.assignment.strategy="+strategy)
		w.run(10_000)
		a.c.SetTopics([]string{"bills"})
		w.run(20_000)
		if got := a.owns(); got != "bills-0 bills-1" {
			t.Errorf("%s: a owns %q after the subscription change, want bills-0 bills-1", strategy, got)
		}
	}
}

func TestFiftyMembersSettle(t *testing.T) {
	for _, strategy := range []string{"range", "roundrobin", "sticky", "cooperative-sticky"} {
		w := newWorld(t)
		w.latency = 3
		w.topic("orders", 60)
		for i := range 50 {
			w.start(fmt.Sprintf("c%d", i), "partition.assignment.strategy="+strategy)
			w.run(w.now + 7)
		}
		w.run(40_000)
		want := make([]int, 50)
		for i := range want {
			want[i] = 1
			if i < 10 {
				want[i] = 2
			}
		}
		w.wantPartitionCounts(60, want...)
		if g := w.group("g"); g.State != "Stable" || len(g.Members) != 50 || g.Protocol != strategy {
			t.Errorf("got protocol %s, state %s and %d members; want the chosen assignor, Stable and 50", g.Protocol, g.State, len(g.Members))
		}
	}
}

func TestLostRequestsAreSentAgain(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 2)
	lost := map[string]bool{}
	w.lose = func(_ *member, cmd protocol.Command) (bool, bool) {
		kind := fmt.Sprintf("%T", cmd)
		if first := !lost[kind]; first && !strings.Contains(kind, "JoinGroup") {
			lost[kind] = true
			return len(lost)%2 == 0, len(lost)%2 == 1 // lose the request or only its reply, alternately
		}
		return false, false
	}
	w.produce("orders", 0, 10)
	w.start("a", "request.timeout.ms=2000", "auto.offset.reset=earliest")
	w.run(60_000)
	w.wantPartitionCounts(2, 2)
	w.count("orders", 0, 10, 0, 0)
	if len(lost) < 6 {
		t.Errorf("lost only the request types %v, want at least 6 types", lost)
	}
}
