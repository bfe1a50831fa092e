package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

func TestImport(t *testing.T) { forEachTarget(t, testImport) }

// testImport checks that "partita import" turns a cluster into a script that runs, and that --topic and --group
// filter it.
func testImport(t *testing.T, c target) {
	s := c.server
	mustRun(t, s, "", "topics", "create", "billing-events", "--partitions", "2", "--config", "retention.ms=3600000")
	mustRun(t, s, strings.Repeat("record\n", 50), "produce", "orders")
	mustRun(t, s, "", "consume", "orders", "--group", "billing", "--from-beginning", "--max-messages", "20")

	text := mustRun(t, s, "", "import", "--watch", "0")
	for _, want := range []string{"cluster brokers=1 date=", "topic create billing-events replicas=101,101 retention.ms=3600000",
		"topic create orders replicas=101,101,101", "producer add to-orders topic=orders", "# billing is 30 records behind there", "group reset billing orders-"} {
		if !strings.Contains(text, want) {
			t.Errorf("want %q in the imported script:\n%s", want, text)
		}
	}
	if strings.Contains(text, "left out:") {
		t.Errorf("the import left something out:\n%s", text)
	}
	file := filepath.Join(t.TempDir(), "mine.txt")
	if err := os.WriteFile(file, []byte(text+"\nexpect topic orders partitions=3\nexpect group billing members=0\n"), 0o600); err != nil {
		t.Fatal(err)
	}
	var p = program{out: &strings.Builder{}, errors: &strings.Builder{}}
	if err := p.run(t.Context(), "run", file); err != nil {
		t.Errorf("the imported script fails: %v\n%s", err, text)
	}

	text = mustRun(t, s, "", "import", "--watch", "0", "--topic", "billing*", "--group", "nobody")
	if !strings.Contains(text, "topic create billing-events") || strings.Contains(text, "orders") || strings.Contains(text, "group reset") {
		t.Errorf("with --topic and --group, want only billing-events and no group, got:\n%s", text)
	}
	if _, err := command(t, s, "", "import", "--topic", "[a"); err == nil || !strings.Contains(err.Error(), "not a valid pattern") {
		t.Errorf("invalid pattern: got the error %v, want \"no pattern\"", err)
	}
}
