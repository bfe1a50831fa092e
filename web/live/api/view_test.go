package api

import (
	"strings"
	"testing"

	"partita/engine/console"
	"partita/engine/script"
	"partita/engine/sim"
)

// TestGroupInTrouble checks that a group's view matches Kafka's tools. Lag is measured up to the high watermark,
// and members keep their previous assignment during a rebalance.
func TestGroupInTrouble(t *testing.T) {
	w := sim.New(sim.Config{})
	r := &script.Runner{Console: console.New(), World: w}
	for line := range strings.SplitSeq(`cluster brokers=3 latency=2ms
topic create orders partitions=1 replication=3
consumer add c1 group=billing topics=orders auto.offset.reset=earliest
settle
send orders replicated
advance 6s
link cut 101 102
link cut 101 103
producer add p1 topic=orders rate=2/s acks=1
advance 2s
consumer add c2 group=billing topics=orders
advance 100ms
expect group billing state=PreparingRebalance`, "\n") {
		if _, err := r.Run(line); err != nil {
			t.Fatal(line, err)
		}
	}
	g, _ := w.Engine().Group("billing")
	view := viewGroup(w, g, new(maxRows))
	if len(view.Partitions) != 1 || view.Protocol != "" {
		t.Fatalf("got the group %+v, want 1 partition and no protocol", view)
	}
	if p := view.Partitions[0]; p.EndOffset != 1 || p.Lag != 0 || p.Owner == nil || !strings.HasPrefix(*p.Owner, "c1-") {
		t.Errorf("got the partition %+v, want end offset 1, lag 0 and the owner c1", p)
	}
}

// TestTooMuchToTell checks that a group is returned without members and partitions when the row limit is too
// small.
func TestTooMuchToTell(t *testing.T) {
	w := sim.New(sim.Config{Seed: 1, Start: 0})
	r := &script.Runner{Console: console.New(), World: w}
	for _, line := range []string{"topic create orders partitions=8", "consumer add c1 group=billing topics=orders", "advance 20s"} {
		if _, err := r.Run(line); err != nil {
			t.Fatal(line, err)
		}
	}
	g, _ := w.Engine().Group("billing")
	// The group needs 17 rows: 1 member, 8 assigned partitions and 8 positions.
	for left, cut := range map[int]bool{0: true, 7: true, 16: true, 17: false, maxRows: false} {
		view := viewGroup(w, g, &left)
		if view.Cut != cut || cut != (len(view.Members) == 0) || cut != (left < 0) || view.Name != "billing" {
			t.Errorf("got %+v with %d rows left, want Cut and no members exactly when the limit is below 17", view, left)
		}
	}
}
