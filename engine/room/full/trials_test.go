package full

import (
	"strings"
	"testing"

	"partita/engine/explain/remedy"
)

// TestNamesCannotForgeResults puts the answer's separators into a group's name.
func TestNamesCannotForgeResults(t *testing.T) {
	if got := encodeReport(&remedy.Report{Group: "a\x1er\x1f7"}); strings.Contains(got, "\x1e") {
		t.Errorf("got the answer %q, want a single record", got)
	}
}
