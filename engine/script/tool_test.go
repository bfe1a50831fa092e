package script

import (
	"slices"
	"testing"
)

// TestPartlyDoneToolLine checks that the timeline records a tool line that changed one group and failed for
// another. A line that failed without any change must not be recorded.
func TestPartlyDoneToolLine(t *testing.T) {
	r := NewStandalone(1, 10)
	for _, line := range []string{"topic create orders", "consumer add c1 group=busy topics=orders", "advance 10s"} {
		if _, err := r.Run(line); err != nil {
			t.Fatal(err)
		}
	}
	var edits []string
	r.Edited = func(line string) { edits = append(edits, line) }
	const partly = "kafka-consumer-groups --reset-offsets --group busy --group idle --topic orders --to-latest --execute"
	for _, line := range []string{"kafka-topics --create --topic orders", "kafka-consumer-groups --delete --group busy", partly} {
		if _, err := r.Run(line); err == nil {
			t.Errorf("%s succeeded, want an error", line)
		}
	}
	if !slices.Equal(edits, []string{"fails " + partly}) {
		t.Errorf("got the recorded lines %q, want only the partly successful line, with the prefix \"fails\"", edits)
	}
}
