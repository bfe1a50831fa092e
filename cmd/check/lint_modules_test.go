package main

import (
	"os"
	"regexp"
	"slices"
	"strings"
	"testing"
)

// TestModulesOfTests checks that go.mod lists test-only modules in a separate require block, and that each module
// is in the right block.
func TestModulesOfTests(t *testing.T) {
	inRoot(t)
	text, err := os.ReadFile("go.mod")
	if err != nil {
		t.Fatal(err)
	}
	rest, tests, found := strings.Cut(string(text), "// Only tests need these.\nrequire (")
	if !found {
		t.Fatal("go.mod has no block of test-only modules. Restore the comment \"// Only tests need these.\" above that require block")
	}
	tests, _, _ = strings.Cut(tests, "\n)")
	_, rest, _ = strings.Cut(rest, "require (")

	var program []string // import paths used by non-test code
	for _, p := range project(t) {
		if !slices.Contains(testSupport, p.relativePath()) {
			program = append(program, p.Imports...)
		}
	}
	module := regexp.MustCompile(`(?m)^\t(\S+) v`)
	for what, list := range map[string]string{"tests": tests, "the program": rest} {
		for _, m := range module.FindAllStringSubmatch(list, -1) {
			used := slices.ContainsFunc(program, func(path string) bool { return path == m[1] || strings.HasPrefix(path, m[1]+"/") })
			if used != (what == "the program") {
				t.Errorf("go.mod lists %s in the block for %s, which is wrong. Move it to the other require block", m[1], what)
			}
		}
	}
}
