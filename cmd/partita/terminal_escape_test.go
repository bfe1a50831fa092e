package main

import (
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
