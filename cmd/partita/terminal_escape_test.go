package main

import (
	"bytes"
	"io"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

func TestEscaper(t *testing.T) {
	t.Parallel()
	for text, want := range map[string]string{
		"주문\tcafé \ufffd\n":     "주문\tcafé \ufffd\n",
		"evil\x1b]0;PWNED\x07":  `evil\u001b]0;PWNED\u0007`,
		"lag 9\rlag 0\b\x7f":    `lag 9\u000dlag 0\u0008\u007f`,
		"\u009b2J \x9b2J":       `\u009b2J \x9b2J`,
		"\u202egnillib\u2066":   `\u202egnillib\u2066`,
		"half a character \xc2": `half a character \xc2`,
	} {
		var got strings.Builder
		if n, err := io.WriteString(escaper{&got}, text); got.String() != want || n != len(text) || err != nil {
			t.Errorf("%q: wrote %q and returned %d, %v; want %q and %d", text, got.String(), n, err, want, len(text))
		}
	}
}

// TestRecordsOnATerminal checks that consume escapes records for a terminal, and leaves them unchanged for a pipe.
func TestRecordsOnATerminal(t *testing.T) {
	t.Parallel()
	const evil = "\x1b]52;c;UFdORUQ=\x07\u009b"
	server := kfakeTarget(t).server
	mustRun(t, server, evil+"\n", "produce", "orders", "--partition", "0", "--key", evil, "--header", "trace="+evil)
	for _, format := range []string{"value", "key", "full", "json", `%h\n`} {
		for _, isTerminal := range []bool{true, false} {
			var out bytes.Buffer
			p := program{out: &out, errors: io.Discard, outIsTerminal: isTerminal}
			if err := p.run(t.Context(), "consume", "orders", "--from-beginning", "--max-messages", "1", "--format", format, "--bootstrap-server", server); err != nil {
				t.Fatal(err)
			}
			if got := out.String(); !strings.Contains(got, "UFdORUQ=") || strings.ContainsAny(got, "\x1b\x07\u009b") == isTerminal {
				t.Errorf("--format %s, terminal %t: got %q, want control characters only in a pipe", format, isTerminal, got)
			}
		}
	}
}

// TestNoOutputBypassesTheEscaper checks that only main uses the standard streams of the process.
func TestNoOutputBypassesTheEscaper(t *testing.T) {
	t.Parallel()
	direct := regexp.MustCompile(`os\.Std(out|err)|fmt\.Print`)
	files, _ := filepath.Glob("*.go")
	for _, file := range files {
		text, err := os.ReadFile(file)
		if err != nil {
			t.Fatal(err)
		}
		if found := direct.Find(text); found != nil && file != "main.go" && !strings.HasSuffix(file, "_test.go") {
			t.Errorf("%s uses %s. Write to p.out or p.errors, which escape the text of a cluster", file, found)
		}
	}
}
