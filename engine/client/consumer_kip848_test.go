package client_test

import (
	"fmt"
	"strings"
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

func TestModernGroupDividesAndRebalances(t *testing.T) {
	for _, assignor := range []string{"uniform", "range"} {
		w := newWorld(t)
		w.latency = 5
		w.topic("orders", 6)
		for p := range protocol.Partition(6) {
			w.produce("orders", p, 50)
		}
		pairs := []string{"group.protocol=consumer", "group.remote.assignor=" + assignor, "process=20", "max.poll.records=5", "commit=after"}
		a := w.start("a", pairs...)
		w.run(10_000)
		w.wantPartitionCounts(6, 6)
		b := w.start("b", pairs...)
		w.run(30_000)
		w.wantPartitionCounts(6, 3, 3)
		c := w.start("c", pairs...)
		w.run(60_000)
		w.wantPartitionCounts(6, 2, 2, 2)
		b.c.Close(w.now)
		w.run(90_000)
		w.wantPartitionCounts(6, 3, 3)
		if !b.c.Closed() {
			t.Error("b has not finished closing")
		}
		w.crash(c)
		w.run(200_000)
		w.wantPartitionCounts(6, 6)
		for p := range protocol.Partition(6) {
			for o := range 50 {
				if w.times[fmt.Sprintf("orders-%d@%d", p, o)] != 1 {
					t.Errorf("%s: record %d of orders-%d was processed %d times, want once", assignor, o, p, w.times[fmt.Sprintf("orders-%d@%d", p, o)])
				}
			}
			if got := w.committedAt("orders", p); got != 50 {
				t.Errorf("committed offset of orders-%d: got %d, want 50", p, got)
			}
		}
		if strings.Contains(strings.Join(a.facts, " "), "lost") || a.did[client.FactCommitFailed] > 0 {
			t.Errorf("member a lost partitions or had a failed commit; facts: %v", a.facts)
		}
	}
}

func TestModernMemberThatDoesNotPollIsOutAndComesBack(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 2)
	a := w.start("a", "group.protocol=consumer", "max.poll.interval.ms=10000")
	b := w.start("b", "group.protocol=consumer", "max.poll.interval.ms=10000")
	w.run(20_000)
	w.wantPartitionCounts(2, 1, 1)
	a.c.StopPolling(true)
	w.run(40_000)
	if got := b.owns(); got != "orders-0 orders-1" {
		t.Errorf("b owns %q after a stopped polling, want both partitions", got)
	}
	if a.did[client.FactPollTimeout] != 1 || a.see().State != client.OutOfGroup {
		t.Errorf("member a: got state %d and facts %v, want OutOfGroup after one poll timeout", a.see().State, a.facts)
	}
	a.c.StopPolling(false)
	w.run(70_000)
	w.wantPartitionCounts(2, 1, 1)
	a.has(t, "lost NONE orders-0")
}

func TestModernMemberThatIsFencedJoinsAgain(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 2)
	a := w.start("a", "group.protocol=consumer")
	w.run(10_000)
	cut := true
	w.lose = func(m *member, cmd protocol.Command) (bool, bool) { return cut, false }
	w.run(80_000)
	cut = false
	w.run(200_000)
	w.wantPartitionCounts(2, 2)
	a.has(t, "lost NONE orders-0")
	a.has(t, "rejoining UNKNOWN_MEMBER_ID")
}

func TestModernStaticMemberComesBackToItsPartitions(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 4)
	pairs := []string{"group.protocol=consumer"}
	a := w.start("a", append(pairs, "group.instance.id=one")...)
	w.start("b", append(pairs, "group.instance.id=two")...)
	w.run(20_000)
	w.wantPartitionCounts(4, 2, 2)
	had := a.owns()
	a.c.Close(w.now)
	w.run(25_000)
	again := w.start("a2", append(pairs, "group.instance.id=one")...)
	w.run(40_000)
	w.wantPartitionCounts(4, 2, 2)
	if again.owns() != had {
		t.Errorf("the restarted static member owns %s, want its previous partitions %s", again.owns(), had)
	}
}

func TestModernSubscriptionChanges(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 2)
	w.topic("others", 1)
	a := w.start("a", "group.protocol=consumer")
	w.run(10_000)
	a.c.SetTopics([]string{"others"})
	w.run(20_000)
	if got := a.owns(); got != "others-0" {
		t.Errorf("the member owns %s after the subscription change, want others-0", got)
	}
}

// TestModernNewPartition checks that a member refreshes its metadata at once when it is assigned an unknown
// partition. If it waited for metadata.max.age.ms, it would read nothing there for five minutes.
func TestModernNewPartition(t *testing.T) {
	w := newWorld(t)
	w.topic("orders", 1)
	a := w.start("a", "group.protocol=consumer", "commit=after", "auto.offset.reset=earliest")
	w.run(10_000)
	w.do(&protocol.CreatePartitions{Name: "orders", Count: 2})
	w.produce("orders", 1, 3)
	w.run(25_000)
	if got := w.committedAt("orders", 1); got != 3 {
		t.Errorf("committed offset of orders-1: got %d, want 3; the member owns %s", got, a.owns())
	}
}

func TestModernHeartbeatErrors(t *testing.T) {
	for _, c := range []struct {
		code  protocol.Code
		state client.ConsumerState
	}{
		{protocol.CoordinatorLoadInProgress, client.Stable}, {protocol.NotCoordinator, client.Stable}, {protocol.NetworkException, client.Stable},
		{protocol.FencedMemberEpoch, client.Stable}, {protocol.UnknownMemberID, client.Stable},
		{protocol.UnsupportedAssignor, client.Failed}, {protocol.UnreleasedInstanceID, client.Failed}, {protocol.GroupMaxSizeReached, client.Failed},
		{protocol.GroupAuthorizationFailed, client.Failed}, {protocol.InvalidRegularExpression, client.Failed},
	} {
		k := newCoordinator(t, "group.protocol=consumer")
		epoch := int32(0)
		k.answers["ConsumerGroupHeartbeat"] = func(cmd protocol.Command) protocol.Reply {
			beat := cmd.(*protocol.ConsumerGroupHeartbeat)
			body := &protocol.ConsumerGroupHeartbeatReply{Member: "m", Epoch: max(beat.Epoch, epoch), HeartbeatIntervalMs: 1_000}
			if beat.Epoch == 0 {
				epoch++
				body.Epoch, body.Assigned, body.Assignment = epoch, true, []protocol.OwnedTopic{{Topic: 1, Partitions: []protocol.Partition{0}}}
			}
			return protocol.Reply{Body: body}
		}
		k.run(500)
		k.replyOnce("ConsumerGroupHeartbeat", protocol.Reply{Code: c.code})
		k.run(10_000)
		if k.state() != c.state || k.fact(client.FactFatal, c.code) != (c.state == client.Failed) {
			t.Errorf("wrong reaction to heartbeat error %v: got state %d, facts %+v", c.code, k.state(), k.facts)
		}
		var v client.ConsumerView
		if k.c.View(&v); c.state == client.Stable && len(v.Partitions) != 1 {
			t.Errorf("after %v: got %+v, want one assigned partition", c.code, v)
		}
	}
}

func TestGroupProtocolSettings(t *testing.T) {
	for _, c := range []struct{ settings, want string }{
		{"group.protocol=CONSUMER", ""},
		{"group.protocol=consumer group.remote.assignor=range", ""},
		{"group.remote.assignor=range", "group.remote.assignor cannot be set when group.protocol=CLASSIC"},
		{"group.protocol=consumer session.timeout.ms=6000 heartbeat.interval.ms=1000", "heartbeat.interval.ms, session.timeout.ms cannot be set when group.protocol=CONSUMER"},
		{"group.protocol=consumer partition.assignment.strategy=range", "partition.assignment.strategy cannot be set when group.protocol=CONSUMER"},
		{"group.protocol=raft", "Invalid value raft for configuration group.protocol: String must be one of (case insensitive): CLASSIC, CONSUMER"},
	} {
		cfg := client.DefaultConsumerConfig()
		var err error
		for _, pair := range strings.Fields(c.settings) {
			name, value, _ := strings.Cut(pair, "=")
			if err = cfg.Set(name, value); err != nil {
				break
			}
		}
		if err == nil {
			err = cfg.Check()
		}
		if got := fmt.Sprint(err); got != c.want && !(err == nil && c.want == "") {
			t.Errorf("%s: got error %q, want %q", c.settings, got, c.want)
		}
	}
}
