package main

import (
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"
)

// TestRecipes checks that every added line in the example diffs of CONTRIBUTING.md exists in the file that the
// diff names.
func TestRecipes(t *testing.T) {
	text, err := os.ReadFile("../../CONTRIBUTING.md")
	if err != nil {
		t.Fatal(err)
	}
	path := regexp.MustCompile(`^ ([\w./-]+\.(?:go|ts|templ|md|json))\b`)
	lines := 0
	for _, block := range strings.Split(string(text), "```diff\n")[1:] {
		diff, _, _ := strings.Cut(block, "```")
		file, source := "", ""
		for line := range strings.Lines(diff) {
			if m := path.FindStringSubmatch(line); m != nil {
				file = m[1]
				b, err := os.ReadFile(filepath.Join("../..", file))
				if err != nil {
					t.Error(err)
				}
				source = collapseSpaces(string(b))
			} else if added, ok := strings.CutPrefix(line, "+"); ok {
				if lines++; !strings.Contains(source, collapseSpaces(added)) {
					t.Errorf("%s does not contain the line %q. Update the example diff in CONTRIBUTING.md", file, strings.TrimSpace(added))
				}
			}
		}
	}
	if lines < 20 {
		t.Errorf("found only %d added lines in the diffs of CONTRIBUTING.md, want at least 20. Check that the diff blocks are intact", lines)
	}
}

// collapseSpaces replaces each run of white space with one space, so that gofmt's alignment does not affect
// comparisons.
func collapseSpaces(text string) string { return strings.Join(strings.Fields(text), " ") }
