package script

import (
	"slices"
	"testing"
)

// TestPartlyDoneToolLine: a line that has changed one group and was refused for another belongs to the run.
// A line that was only refused does not.
func TestPartlyDoneToolLine(t *testing.T) {
	r := Alone(1, 10)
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
			t.Errorf("%s was not refused", line)
		}
	}
	if !slices.Equal(edits, []string{"fails " + partly}) {
		t.Errorf("the run has the lines %q", edits)
	}
}
