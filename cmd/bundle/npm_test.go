//go:build unix

package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// TestInstallPackages checks when and how npm runs in a sequence of builds and checks. A fake npm records its
// arguments.
func TestInstallPackages(t *testing.T) {
	ui, bin := t.TempDir(), t.TempDir()
	write := func(path, text string) {
		t.Helper()
		if err := os.WriteFile(path, []byte(text), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	write(filepath.Join(bin, "npm"), "#!/bin/sh\necho \"$@\" > called\n")
	t.Setenv("PATH", bin)
	write(filepath.Join(ui, "package.json"), "{}")
	if err := os.Mkdir(filepath.Join(ui, "node_modules"), 0o755); err != nil {
		t.Fatal(err)
	}
	for _, step := range []struct {
		what, lock string
		tools      bool
		want       string // npm's arguments; empty if npm must not run
	}{
		{"the first build", "1", false, "ci --ignore-scripts --omit=dev"},
		{"the second build", "1", false, ""},
		{"a build with a new lock file", "2", false, "ci --ignore-scripts --omit=dev"},
		{"the first check", "2", true, "ci --ignore-scripts --include=dev"},
		{"the second check", "2", true, ""},
		{"a build after a check", "2", false, ""},
		{"a build after a check, with a new lock file", "3", false, "ci --ignore-scripts --include=dev"},
	} {
		write(filepath.Join(ui, "package-lock.json"), step.lock)
		write(filepath.Join(ui, "called"), "")
		if err := installPackages(ui, step.tools); err != nil {
			t.Fatal(err)
		}
		if called, _ := os.ReadFile(filepath.Join(ui, "called")); strings.TrimSpace(string(called)) != step.want {
			t.Errorf("%s ran npm with %q, want %q", step.what, called, step.want)
		}
	}
}
