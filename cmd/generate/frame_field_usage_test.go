package main

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"partita/engine/script"
)

// unreadFields lists the frame fields that the page deliberately ignores, each with a reason.
var unreadFields = map[string]string{
	"Frame.room": "a page knows its room; who keeps a frame, as for a report, does not",
}

// TestPageReadsEverything checks that the page reads every field of the frame. An unread field is either useless
// or was forgotten in the UI. The test makes all fields private, so that the TypeScript compiler reports each
// read.
func TestPageReadsEverything(t *testing.T) {
	l, err := readLayout(newLoader("../.."), "Frame", "Seat")
	if err != nil {
		t.Fatal(err)
	}
	ui, err := filepath.Abs("../../web/ui")
	if err != nil {
		t.Fatal(err)
	}
	compiler := filepath.Join(ui, "node_modules/.bin/tsc")
	if _, err := os.Stat(compiler); err != nil {
		t.Fatal("the TypeScript compiler is missing. Run make site: ", err)
	}
	dir := t.TempDir()
	copyScripts(t, ui, dir)
	if err := os.Symlink(filepath.Join(ui, "node_modules"), filepath.Join(dir, "node_modules")); err != nil {
		t.Fatal(err)
	}
	text := string(l.types())
	text = regexp.MustCompile(`(?m)^export interface (\w+) \{`).ReplaceAllString(text, "export declare class $1 {")
	for _, s := range l.structs {
		from := strings.Index(text, "export declare class "+s.name+" {")
		to := from + strings.Index(text[from:], "\n}\n")
		text = text[:from] + regexp.MustCompile(`(?m)^  (\w+): `).ReplaceAllString(text[from:to], "  private $1: ") + text[to:]
	}
	if err := os.WriteFile(filepath.Join(dir, "source/frame.ts"), []byte(text), 0o644); err != nil {
		t.Fatal(err)
	}
	read := map[string]bool{}
	for _, project := range []string{"tsconfig.json", "tsconfig.worker.json"} {
		out, _ := exec.Command(compiler, "--noEmit", "--pretty", "false", "-p", filepath.Join(dir, project)).CombinedOutput()
		for _, m := range regexp.MustCompile(`Property '(\w+)' is private and only accessible within class '(\w+)'`).FindAllStringSubmatch(string(out), -1) {
			read[m[2]+"."+m[1]] = true
		}
	}
	if len(read) < 50 {
		t.Fatalf("tsc reported reads of only %d fields, want at least 50. Check whether the format of its errors has changed", len(read))
	}
	for _, s := range l.structs {
		for _, f := range s.fields {
			name := s.name + "." + camel(f.name)
			if _, excused := unreadFields[name]; excused == read[name] {
				t.Error(fmt.Sprintf("%s: read by a page is %t, and it has an excuse is %t", name, read[name], excused))
			}
		}
	}
}

// TestDrawersEndFaults checks that the page's inspector panel has a button to end each fault of a broker or a
// consumer.
func TestDrawersEndFaults(t *testing.T) {
	// For each noun: the file that has its buttons, the text after which they begin, and the pattern before a verb.
	drawers := map[string]struct{ file, start, before string }{
		"consumer": {"web/ui/common/consumer-actions.ts", "  inspector: {", `\[[^\]]*`},
		"broker":   {"web/ui/drawers/inspector.ts", "function aboutBroker(", `say\(words\.\w+, `},
	}
	for _, f := range script.Faults {
		for line := range strings.Lines(f.Ends) {
			words := strings.Fields(line)
			drawer, has := drawers[words[0]]
			if !has {
				continue
			}
			text, err := os.ReadFile("../../" + drawer.file)
			_, buttons, ok := strings.Cut(string(text), drawer.start)
			if !ok {
				t.Fatalf("%s lacks %q (error: %v). If it was renamed, update this test", drawer.file, drawer.start, err)
			}
			buttons, _, _ = strings.Cut(buttons, "} as const")
			if !regexp.MustCompile(drawer.before + `"` + words[1] + `"`).MatchString(buttons) {
				t.Errorf("fault %s: no button sends %s. Add one in %s", f.Line, strings.TrimSpace(line), drawer.file)
			}
		}
	}
}

// copyScripts copies the TypeScript and JSON files. It skips tests, because they read every field of a frame.
func copyScripts(t *testing.T, from, to string) {
	t.Helper()
	err := filepath.WalkDir(from, func(path string, d os.DirEntry, err error) error {
		name := strings.TrimPrefix(path, from)
		switch {
		case err != nil:
			return err
		case d.IsDir() && d.Name() == "node_modules":
			return filepath.SkipDir
		case d.IsDir():
			return os.MkdirAll(to+name, 0o755)
		case strings.HasSuffix(name, ".test.ts") || !strings.HasSuffix(name, ".ts") && !strings.HasSuffix(name, ".json"):
			return nil
		}
		text, err := os.ReadFile(path)
		if err != nil {
			return err
		}
		return os.WriteFile(to+name, text, 0o644)
	})
	if err != nil {
		t.Fatal(err)
	}
}
