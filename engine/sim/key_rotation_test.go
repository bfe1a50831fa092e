package sim_test

import (
	"slices"
	"testing"

	"partita/engine/console"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
)

// TestAKeyForEachPartition checks that keys=truck-* sends records to every partition, including partitions that
// are added later.
func TestAKeyForEachPartition(t *testing.T) {
	w := sim.New(sim.Config{Seed: 1})
	r := script.Runner{Console: console.New(), World: w}
	run := func(line string) {
		t.Helper()
		if _, err := r.Run(line); err != nil {
			t.Fatal(err)
		}
	}
	ends := func() (list []protocol.Offset) {
		top, _ := w.Engine().Topic("orders")
		for p := range protocol.Partition(top.Partitions) {
			view, _ := w.Engine().Partition(top.ID, p)
			list = append(list, view.HighWatermark)
		}
		return list
	}
	run("topic create orders partitions=30")
	run("producer add p1 topic=orders rate=30/s keys=truck-* metadata.max.age.ms=3s")
	run("advance 3s")
	if list := ends(); len(list) != 30 || slices.Min(list) == 0 || slices.Max(list)-slices.Min(list) > 1 {
		t.Errorf("records per partition after 3 s: got %v, want 30 nonzero counts that differ by at most 1", list)
	}
	run("topic partitions orders 47")
	run("advance 8s")
	if list := ends(); len(list) != 47 || slices.Min(list) == 0 {
		t.Errorf("records per partition after adding partitions: got %v, want 47 nonzero counts", list)
	}
	run("producer set p1 keys=null")
	run("producer set p1 keys=*,a") // in a list, * is an ordinary key
	run("advance 1s")
}
