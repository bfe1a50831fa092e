package conformance

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
)

// TestRetriableCodes checks that package protocol agrees with Kafka's exception classes on each error code: its
// name, whether it is retriable, and whether it needs a metadata refresh.
func TestRetriableCodes(t *testing.T) {
	t.Parallel()
	cmd, err := java(timeoutContext(t), filepath.Join("testdata", "Codes.java"))
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.Output()
	if err != nil || strings.Count(string(out), "\n") < 130 {
		t.Fatalf("listing Kafka's error codes failed (%v), or gave fewer than 130:\n%s", err, out)
	}
	for line := range strings.Lines(string(out)) {
		var code protocol.Code
		var name string
		var retriable, refresh bool
		if _, err := fmt.Sscan(line, &code, &name, &retriable, &refresh); err != nil {
			t.Fatal(line, err)
		}
		if code.Retriable() != retriable || code.RefreshMetadata() != refresh {
			t.Errorf("%s: Retriable is %v and RefreshMetadata is %v, but Kafka has %v and %v; fix the code's entry in engine/kafka/protocol", name, code.Retriable(), code.RefreshMetadata(), retriable, refresh)
		}
		if ours := code.String(); ours != name && !strings.HasPrefix(ours, "error ") {
			t.Errorf("code %d is named %s, but Kafka calls it %s; fix the name in engine/kafka/protocol", int(code), ours, name)
		}
	}
}
