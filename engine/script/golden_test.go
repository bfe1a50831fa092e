package script_test

import (
	"embed"
	"flag"
	"os"
	"path"
	"strings"
	"testing"

	"partita/engine/console"
	"partita/engine/script"
)

//go:embed testdata/*.txt
var goldens embed.FS

var rewrite = flag.Bool("rewrite", false, "write what the goldens print now; commit only what you understand")

// TestGoldens runs every script in testdata and compares the output of each line with the indented text below it.
// Each script ends with a digest of all events. So if a script passes both natively and under js/wasm, both builds
// produce identical events.
func TestGoldens(t *testing.T) {
	files, err := goldens.ReadDir("testdata")
	if err != nil {
		t.Fatal(err)
	}
	for _, f := range files {
		t.Run(strings.TrimSuffix(f.Name(), ".txt"), func(t *testing.T) {
			name := path.Join("testdata", f.Name())
			bytes, err := goldens.ReadFile(name)
			if err != nil {
				t.Fatal(err)
			}
			want := string(bytes)
			got := play(t, name, want)
			switch {
			case got == want:
			case *rewrite && !t.Failed():
				if err := os.WriteFile(name, []byte(got), 0o666); err != nil {
					t.Fatal(err)
				}
			case !t.Failed():
				t.Errorf("%s is not in the canonical format: run go test ./engine/script -run TestGoldens -rewrite", name)
			}
		})
	}
}

func play(t *testing.T, name, text string) string {
	runner := newRunner()
	var out strings.Builder
	last := ""
	for _, e := range console.Entries(text) {
		printed, err := runner.Run(e.Line)
		if err != nil {
			t.Errorf("%s:%d: the line %s failed:\n%s", name, e.Number, e.Line, err)
		}
		if now, had, differs := e.Differs(printed); differs && !*rewrite {
			t.Errorf("%s:%d: %s\n got: %s\nwant: %s\nTo see all differences, run go test ./engine/script -run TestGoldens -rewrite, then git diff.", name, e.Number, e.Line, now, had)
		}
		e.Printed = printed
		out.WriteString(e.String())
		if e.Line != "" {
			last = e.Line
		}
	}
	if last != "digest" {
		t.Errorf("%s does not end with digest: add that line, then run go test ./engine/script -run TestGoldens -rewrite", name)
	}
	if err := runner.World.Engine().Check(); err != nil {
		t.Error(err)
	}
	return out.String()
}

func newRunner() *script.Runner { return console.NewRunner(1) }

func init() { script.NewTestConsole = console.New }
