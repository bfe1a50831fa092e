package script_test

import (
	"partita/engine/base/texts"
	"partita/engine/console"

	_ "embed"
	"os"
	"strings"
	"testing"

	"partita/engine/script"
)

//go:embed doc.go
var doc string

const docStart = `// Code generated from the table of meanings by "go test ./engine/script -run Doc -rewrite". DO NOT EDIT.

// Package script implements Partita's command language. Every user action is one line: buttons emit lines, and the
// console reads lines. Lessons, share links and golden tests are lists of lines.
//
`

// TestDocFollowsTheTable checks that doc.go shows the current table of meanings.
func TestDocFollowsTheTable(t *testing.T) {
	want := docStart
	for _, rule := range script.Syntax() {
		want += wrap("// ", texts.Plain(rule))
	}
	for _, section := range console.Reference() {
		title := texts.Plain(section.Title)
		if section.Settings {
			title = "Settings: " + title
		}
		want += "//\n// # " + title + "\n//\n"
		for _, m := range section.Meanings {
			want += wrap("//\t", m.Example) + wrap("//\t    ", texts.Plain(m.Text))
		}
	}
	want += "package script\n"
	if *rewrite {
		if err := os.WriteFile("doc.go", []byte(want), 0o644); err != nil {
			t.Fatal(err)
		}
	} else if doc != want {
		t.Error("doc.go differs from the table of meanings. Run: go test ./engine/script -run Doc -rewrite")
	}
}

// wrap breaks text into lines of at most 110 bytes, and puts the prefix before each line.
func wrap(prefix, text string) (lines string) {
	for len(text) > 110 {
		end := strings.LastIndexByte(text[:110], ' ')
		lines, text = lines+prefix+text[:end]+"\n", text[end+1:]
	}
	return lines + prefix + text + "\n"
}

// TestGoldenLinesAreExplained checks that Explain accepts and explains every line of the golden scripts that must
// succeed. This covers the settings that a command reads without listing them.
func TestGoldenLinesAreExplained(t *testing.T) {
	files, err := goldens.ReadDir("testdata")
	if err != nil {
		t.Fatal(err)
	}
	r := newRunner()
	for _, f := range files {
		text, _ := goldens.ReadFile("testdata/" + f.Name())
		for _, entry := range console.Entries(string(text)) {
			if entry.Line == "" || strings.HasPrefix(entry.Line, "fails ") || strings.Contains(entry.Line, "expect alarm") {
				continue
			}
			e := r.Explain(entry.Line)
			if e.Text == "" || e.Problem != "" {
				t.Errorf("%s:%d: %q has the meaning %q and the problem %q", f.Name(), entry.Number, entry.Line, texts.Plain(e.Text), texts.Plain(e.Problem))
			}
			for _, s := range e.Settings {
				if s.Value == "" {
					t.Errorf("%s:%d: %s has no meaning: add a row to reference_settings.go", f.Name(), entry.Number, s.Name)
				}
			}
		}
	}
}
