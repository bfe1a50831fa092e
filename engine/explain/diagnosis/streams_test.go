package diagnosis_test

import (
	"testing"

	"partita/engine/kafka/protocol"
)

// TestStreamsGroupIsNotReady follows an application that joins two topics, from a missing topic to its first tasks.
func TestStreamsGroupIsNotReady(t *testing.T) {
	w := newWorld(t, "cluster group.streams.initial.rebalance.delay.ms=0\ntopic create orders partitions=2")
	join := &protocol.StreamsGroupHeartbeat{Group: "shop", Member: "a", Owns: true, HasTopology: true, Topology: protocol.Topology{
		Subtopologies: []protocol.Subtopology{{Sources: []string{"orders", "customers"}, Changelogs: []protocol.InternalTopic{{Name: "shop-changelog"}},
			Copartitions: []protocol.Copartition{{Sources: []int16{0, 1}}}}}}}
	for _, step := range []struct{ line, want string }{
		{"advance 1s", "shop gets no tasks: its source topic customers does not exist.\n"},
		{"topic create customers partitions=1",
			"shop gets no tasks. Its coordinator says: Following topics do not have the same number of partitions: [{customers=1, orders=2}]\n"},
		{"topic partitions customers 2", ""}, // the coordinator creates the changelog
		{"advance 2s", ""},
	} {
		w.run(step.line)
		if code := w.World.Call(join, nil); code != protocol.None {
			t.Fatalf("after %q, the heartbeat got %v", step.line, code)
		}
		if got := describe(w.run("advance 1s")); got != step.want {
			t.Errorf("after %q, got the causes %q, want %q", step.line, got, step.want)
		}
	}
}
