package script

import (
	"strings"
	"testing"

	"partita/engine/sim"
)

// TestWithoutConsole checks that the language works alone, and says so when a line needs the console.
func TestWithoutConsole(t *testing.T) {
	r := NewStandalone(1, nil, sim.Limits{})
	for _, line := range SplitLines("topic create orders \\\n partitions=2\nconsumer add c1 group=g topics=orders\nadvance 5s\nexpect group g members=1\nhelp", 9, nil) {
		if _, err := r.Run(line); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
	for _, line := range []string{"why group g", "what helps", "kafka-topics --list", "consumer add c2 group=g topics=ord.*"} {
		if _, err := r.Run(line); err == nil || !strings.Contains(err.Error(), "needs the console") {
			t.Errorf("%s: got the error %v, want one about the console", line, err)
		}
	}
}
