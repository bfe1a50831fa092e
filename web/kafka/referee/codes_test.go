package referee

import (
	"fmt"
	"path/filepath"
	"strings"
	"testing"

	"partita/engine/protocol"
)

// TestRetriableCodes: for every error code of Kafka, our table agrees with the classes of Kafka's exceptions.
func TestRetriableCodes(t *testing.T) {
	t.Parallel()
	cmd, err := java(within(t), filepath.Join("testdata", "Codes.java"))
	if err != nil {
		t.Fatal(err)
	}
	out, err := cmd.Output()
	if err != nil || strings.Count(string(out), "\n") < 130 {
		t.Fatalf("%v\n%s", err, out)
	}
	for line := range strings.Lines(string(out)) {
		var code protocol.Code
		var name string
		var retriable, refresh bool
		if _, err := fmt.Sscan(line, &code, &name, &retriable, &refresh); err != nil {
			t.Fatal(line, err)
		}
		if code.Retriable() != retriable || code.RefreshMetadata() != refresh {
			t.Errorf("%s: retriable %v, new metadata %v; in Kafka %v, %v", name, code.Retriable(), code.RefreshMetadata(), retriable, refresh)
		}
		if ours := code.String(); ours != name && !strings.HasPrefix(ours, "error ") {
			t.Errorf("code %d is %s; in Kafka %s", int(code), ours, name)
		}
	}
}
