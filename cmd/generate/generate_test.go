package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// definition is a small sample of the frame types in engine/explain/frame.
const definition = `package frame

import "strings"

var _ = strings.ToUpper // what is not read does not matter

// Frame is what a stage shows.
type Frame struct {
	Time    Now
	Members []Member // by name
	Cells   []uint32
	Words   []string
}

type Now = int64

// Member is one member.
type Member struct {
	ID    string
	State State
	Kind  Kind
	Poll  Countdown
}

type Countdown struct{ Left, Total int32 }

// State is how it is.
type State uint8

const (
	StateActive State = iota
	StateGone // left
)

type Kind string

const KindShare Kind = "Share"
`

func layoutOf(t *testing.T, text string) (*layout, error) {
	t.Helper()
	root := t.TempDir()
	dir := filepath.Join(root, "engine", "explain", "frame")
	if err := os.MkdirAll(dir, 0o755); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "frame.go"), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	return readLayout(newLoader(root), "Frame")
}

func TestWhatIsMadeOfADefinition(t *testing.T) {
	l, err := layoutOf(t, definition)
	if err != nil {
		t.Fatal(err)
	}
	encoder, err := l.encoder()
	if err != nil {
		t.Fatal(err)
	}
	for text, lines := range map[string][]string{
		string(encoder): {"e.now(f.Time)", "e.putMember(&f.Members[i])", "e.u32(f.Cells[i])", "e.text(f.Words[i])",
			"e.u8(uint8(m.State))", "e.text(string(m.Kind))", "e.countdown(m.Poll)"},
		string(l.types()): {"  active: 0,\n  /** left */\n  gone: 1,\n",
			"  share: \"Share\",", "/** Member is one member. */\nexport interface Member {\n  id: string;\n  state: State;\n",
			"  /** by name */\n  members: Member[];", "  poll: Countdown;", "  cells: number[];", "  words: string[];"},
		string(l.decoder()): {"  time: r.now(),\n  members: r.list(readMember),\n  cells: r.list(() => r.u32()),\n  words: r.list(() => r.text()),\n",
			"r.u8() as frame.State", "r.text() as frame.Kind", "r.countdown()"},
	} {
		for _, line := range lines {
			if !strings.Contains(text, line) {
				t.Errorf("%q is missing in\n%s", line, text)
			}
		}
	}
}

// TestVersionFollowsTheDefinition checks that the frame version changes whenever the encoding changes, but not
// when only a comment changes.
func TestVersionFollowsTheDefinition(t *testing.T) {
	version := func(old, new string) uint32 {
		if !strings.Contains(definition, old) {
			t.Fatalf("no %q in the definition", old)
		}
		l, err := layoutOf(t, strings.Replace(definition, old, new, 1))
		if err != nil {
			t.Fatal(err)
		}
		return l.version("Frame")
	}
	as := version("", "")
	if version("// by name", "// by lag") != as {
		t.Error("a comment changes the version")
	}
	for old, new := range map[string]string{
		"\tStateActive State = iota\n\tStateGone // left\n": "\tStateGone State = iota\n\tStateActive\n",
		"\tID    string\n": "\tID    string\n\tHost  string\n",
		"[]uint32":         "[]uint8",
		`"Share"`:          `"share"`,
		"\tCells   []uint32\n\tWords   []string\n": "\tWords   []string\n\tCells   []uint32\n",
	} {
		if version(old, new) == as {
			t.Errorf("the version did not change after the definition was changed to %q", new)
		}
	}
}

func TestWhatHasNoRuleIsRefused(t *testing.T) {
	for old, new := range map[string]string{
		"[]string":          "map[string]int",
		"ID    string":      "ID    float64",
		"State State":       "State missing",
		"State = iota":      "uint8 = iota", // leaves the enum type without constants
		"type Frame struct": "type Picture struct",
	} {
		if _, err := layoutOf(t, strings.Replace(definition, old, new, 1)); err == nil {
			t.Errorf("a definition with %q was accepted, want an error", new)
		}
	}
}

func TestNamesForThePage(t *testing.T) {
	for name, want := range map[string]string{"ID": "id", "MinISR": "minIsr", "LeaderEpoch": "leaderEpoch", "LEO": "leo",
		"TransactionalID": "transactionalId", "HWMark": "hwMark", "First": "first"} {
		if got := camel(name); got != want {
			t.Errorf("camel(%s) = %s, want %s", name, got, want)
		}
	}
}
