package protocol

import (
	"os"
	"regexp"
	"testing"
)

// TestKindNames checks that kindNames matches the constants in event.go.
func TestKindNames(t *testing.T) {
	source, err := os.ReadFile("event.go")
	if err != nil {
		t.Fatal(err)
	}
	found := regexp.MustCompile(`(?m)^\tKind([A-Za-z0-9]+) +(?:// .*)?$|^\tKind([A-Za-z0-9]+)$`).FindAllStringSubmatch(string(source), -1)
	if len(found) < 60 {
		t.Fatalf("found only %d kinds in event.go, want at least 60. If the layout of event.go changed, update this test's regular expression", len(found))
	}
	for i, match := range found {
		if got := Kind(i + 1).String(); got != match[1]+match[2] {
			t.Errorf("kind %d is named %q, want %s%s. Update kindNames in engine/kafka/protocol/event_name.go", i+1, got, match[1], match[2])
		}
	}
	if got := Kind(len(found) + 1).String(); got != "" {
		t.Errorf("kindNames has the extra name %q. Remove it in engine/kafka/protocol/event_name.go", got)
	}
}
