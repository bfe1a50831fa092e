package script

import (
	"strings"
	"testing"

	"partita/engine/cluster"
	"partita/engine/sim"
)

// TestFull checks that script lines and Kafka's tools report the reason when the cluster is out of memory, and
// that deleting a topic still works.
func TestFull(t *testing.T) {
	w := sim.New(sim.Config{Seed: 1})
	r := &Runner{Console: NewTestConsole(), World: w}
	for _, line := range []string{"topic create orders partitions=1", "group reset billing orders-0 0"} {
		if _, err := r.Run(line); err != nil {
			t.Fatal(err)
		}
	}
	w.SetFull(true)
	for _, line := range []string{
		"topic create more partitions=1", "topic partitions orders 2", "group reset audit orders-0 0", "quota app producer_byte_rate=1",
		"kafka-topics --create --topic more", "kafka-consumer-groups --reset-offsets --group audit --topic orders --to-earliest --execute",
	} {
		if out, err := r.Run(line); !strings.Contains(out, cluster.NoMemory) && (err == nil || !strings.Contains(err.Error(), cluster.NoMemory)) {
			t.Errorf("%s: got error %v and output %s, want the out-of-memory message", line, err, out)
		}
	}
	if _, err := r.Run("topic delete orders"); err != nil {
		t.Error(err)
	}
	w.SetFull(false)
	if _, err := r.Run("topic create more partitions=1"); err != nil {
		t.Error(err)
	}
}

// TestKeysAreBounded checks that a short line cannot create long keys, that the keys count as the world's memory,
// and that a removed producer releases its keys.
func TestKeysAreBounded(t *testing.T) {
	r := NewStandalone(1, NewTestConsole(), sim.Limits{})
	run := func(line string) {
		t.Helper()
		if _, err := r.Run(line); err != nil {
			t.Fatal(err)
		}
	}
	run("topic create orders")
	run("producer add p topic=orders rate=0")
	prefix := strings.Repeat("y", 64)
	for _, keys := range []string{"y" + prefix + "1..y" + prefix + "9", "y" + prefix + "*", "a," + strings.Repeat("y", 1025)} {
		if _, err := r.Run("producer set p keys=" + keys); err == nil || !strings.Contains(err.Error(), "at most") {
			t.Errorf("keys=%.80s: got error %v, want the limit", keys, err)
		}
	}
	before := r.World.MeasureMemory(0)
	run("producer set p keys=" + prefix + "1.." + prefix + "10000")
	if grown := r.World.MeasureMemory(0) - before; grown < 10_000*64 {
		t.Errorf("10,000 keys of 64 bytes weigh %d bytes", grown)
	}
	old := r.World.Producer("p")
	if run("producer set p linger.ms=1"); len(old.Generator().Keys) > 0 || len(r.World.Producer("p").Generator().Keys) != 10_000 {
		t.Error("after a restart, want the keys only in the new producer")
	}
}

// TestGeneratedKeysAreWork checks that the search for keys that reach every partition counts against the work limit
// of a line. For 3,000 partitions, the search tries more than 20,000 keys.
func TestGeneratedKeysAreWork(t *testing.T) {
	worked := func(keys string) int64 {
		r := NewStandalone(1, NewTestConsole(), sim.Limits{})
		for _, line := range []string{"topic create wide partitions=3000", "producer add p topic=wide rate=1/s keys=" + keys, "advance 1s"} {
			if _, err := r.Run(line); err != nil {
				t.Fatal(err)
			}
		}
		return r.World.Worked()
	}
	if extra := worked("a*") - worked("a"); extra < 20_000 {
		t.Errorf("the generated keys count as %d units of work, want at least 20,000", extra)
	}
}
