package client_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

var rebalanceProtocols = []string{"partition.assignment.strategy=range", "partition.assignment.strategy=cooperative-sticky", "group.protocol=consumer"}

// TestCallbacksDelayTheNextRequest lets a second member join, and checks what the first member sends during and after
// each callback.
func TestCallbacksDelayTheNextRequest(t *testing.T) {
	want := [][]string{
		{"4 revoked in 24 s, then *protocol.JoinGroup", "2 assigned in 14 s, then *protocol.OffsetFetch"},
		{"2 revoked in 12 s, then *protocol.JoinGroup"},
		{"2 revoked in 12 s, then acknowledgement"},
	}
	for i, setting := range rebalanceProtocols {
		w := newWorld(t)
		w.latency = 5
		w.topic("orders", 4)
		a := w.start("a", setting, "on.assigned=7s", "on.revoked=6s", "process=100", "max.poll.records=1")
		for p := range protocol.Partition(4) {
			w.produce("orders", p, 500)
		}
		w.run(40_000)
		var sent []string
		w.lose = func(m *member, cmd protocol.Command) (_, _ bool) {
			if beat, ok := cmd.(*protocol.ConsumerGroupHeartbeat); m == a && ok && beat.Owns {
				sent = append(sent, "acknowledgement")
			} else if _, classic := cmd.(*protocol.Heartbeat); m == a && (ok || classic) {
				sent = append(sent, "heartbeat")
			} else if m == a {
				sent = append(sent, fmt.Sprintf("%T", cmd))
			}
			return
		}
		w.start("b", setting)
		var got []string
		for ; w.now < 100_000; w.run(w.now + 1) {
			if !a.c.InCallback() {
				continue
			}
			began, processed, revoked, assigned := w.now, len(a.log), a.did[client.FactRevoked], a.did[client.FactAssigned]
			during := 0
			for sent = nil; a.c.InCallback(); w.run(w.now + 1) {
				during = len(sent)
			}
			if others := slices.Compact(slices.Clone(sent[:during])); len(a.log) != processed || !slices.Equal(others, []string{"heartbeat"}) {
				t.Errorf("%s: during a callback, a processed %d records and sent %v; want only heartbeats", setting, len(a.log)-processed, others)
			}
			what := fmt.Sprint(a.did[client.FactRevoked]-revoked, " revoked")
			if n := a.did[client.FactAssigned] - assigned; n > 0 {
				what = fmt.Sprint(n, " assigned")
			}
			took := (w.now - began + 500) / 1000
			w.run(w.now + 150) // A commit and a record can come first.
			next := slices.DeleteFunc(sent, func(s string) bool {
				return s == "heartbeat" || s == "*protocol.Fetch" || s == "*protocol.OffsetCommit"
			})
			got = append(got, fmt.Sprintf("%s in %d s, then %s", what, took, strings.Join(next[:min(1, len(next))], "")))
		}
		if !slices.Equal(got, want[i]) {
			t.Errorf("%s: got the callbacks %q, want %q", setting, got, want[i])
		}
		w.wantPartitionCounts(4, 2, 2)
	}
}

// TestCallbackCountsAgainstThePollInterval also closes the consumer in the middle of a callback.
func TestCallbackCountsAgainstThePollInterval(t *testing.T) {
	for _, setting := range rebalanceProtocols {
		w := newWorld(t)
		w.topic("orders", 4)
		a := w.start("a", setting, "on.assigned=3s", "on.revoked=1s", "max.poll.interval.ms=10000")
		w.run(11_000)
		if a.did[client.FactPollTimeout] != 1 || a.did[client.FactAssigned] != 0 {
			t.Errorf("%s: got the facts %v, want a poll timeout inside onPartitionsAssigned", setting, a.facts)
		}
		a.c.Close(w.now)
		if w.run(15_000); a.c.Closed() {
			t.Errorf("%s: close returned before both callbacks: %v", setting, a.facts)
		}
		if w.run(17_000); !a.c.Closed() || a.did[client.FactLost] != 4 {
			t.Errorf("%s: got the facts %v, want a closed consumer that lost 4 partitions", setting, a.facts)
		}
	}
}
