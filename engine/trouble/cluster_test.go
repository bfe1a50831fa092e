package trouble_test

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/engine/trouble"
)

// TestSeveralBrokers checks that messages about two brokers use the plural.
func TestSeveralBrokers(t *testing.T) {
	var c trouble.Cluster
	for _, h := range []*trouble.Affected{&c.Led, &c.Down, &c.Slow, &c.Late, &c.Moving} {
		h.Add(protocol.TopicPartition{Topic: "orders"}, 0, 103, 102)
	}
	var said []string
	for _, one := range c.Troubles(nil) {
		said = append(said, sim.Plain(one.Text))
	}
	for _, want := range []string{
		"Nobody can write to or read partition 0: the partition leaders, brokers 102, 103, do not answer.",
		"Brokers 102, 103 are down.",
		"Brokers 102, 103 are slow: each answer takes more than half a second.",
		"Brokers 102, 103 are too far behind in partition 0: they are out of the ISR.",
		"A reassignment moves partition 0: brokers 102, 103 copy the records.",
	} {
		if !slices.Contains(said, want) {
			t.Errorf("message %q is missing; got:\n%s", want, strings.Join(said, "\n"))
		}
	}
}
