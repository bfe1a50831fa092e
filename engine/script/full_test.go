package script

import (
	"strings"
	"testing"

	"partita/engine"
	"partita/engine/sim"
)

// TestFull checks that script lines and Kafka's tools report the reason when the cluster is out of memory, and
// that deleting a topic still works.
func TestFull(t *testing.T) {
	if sim.Plain(sim.NoMemory) != engine.NoMemory {
		t.Error("sim.NoMemory and engine.NoMemory differ: give both the same text")
	}
	w := sim.New(sim.Config{Seed: 1})
	r := &Runner{World: w}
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
		if out, err := r.Run(line); !strings.Contains(out, engine.NoMemory) && (err == nil || !strings.Contains(err.Error(), engine.NoMemory)) {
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
