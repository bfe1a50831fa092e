//go:build packed

package main

import (
	"io/fs"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"
)

// TestSameFilesAnywhere checks that the build does not depend on the path of the work tree. It builds the site
// here and in a copy, and compares file names and contents.
func TestSameFilesAnywhere(t *testing.T) {
	root, err := filepath.Abs(filepath.Join("..", ".."))
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	other, here, there := filepath.Join(dir, "a", "folder", "far", "away"), filepath.Join(dir, "here"), filepath.Join(dir, "there")
	if err := buildSite(root, here, false); err != nil {
		t.Fatal(err)
	}
	copyTree(t, root, other)
	if err := buildSite(other, there, false); err != nil {
		t.Fatal(err)
	}
	for _, name := range folder(t, here) {
		want, _ := os.ReadFile(filepath.Join(here, name))
		if got, err := os.ReadFile(filepath.Join(there, name)); err != nil || string(got) != string(want) {
			t.Errorf("%s differs or is missing in the build from another path (error: %v). Keep absolute paths out of the build", name, err)
		}
	}
	if n, m := len(folder(t, here)), len(folder(t, there)); n != m || n < 20 {
		t.Errorf("got %d files in this work tree and %d in the copy, want the same number and at least 20", n, m)
	}
}

// copyTree copies the work tree, except for files that git ignores. It also copies node_modules, without
// TypeScript and Biome.
func copyTree(t *testing.T, root, to string) {
	t.Helper()
	list, err := exec.Command("git", "-C", root, "ls-files", "-z", "--cached", "--others", "--exclude-standard").Output()
	if err != nil {
		t.Fatal(err)
	}
	put := func(name string) {
		text, err := os.ReadFile(filepath.Join(root, name))
		if os.IsNotExist(err) {
			return // the file was deleted, but git still lists it
		}
		if err == nil {
			err = os.MkdirAll(filepath.Dir(filepath.Join(to, name)), 0o755)
		}
		if err == nil {
			err = os.WriteFile(filepath.Join(to, name), text, 0o644)
		}
		if err != nil {
			t.Fatal(err)
		}
	}
	for name := range strings.SplitSeq(strings.TrimRight(string(list), "\x00"), "\x00") {
		put(name)
	}
	packages := filepath.Join("web", "ui", "node_modules")
	err = fs.WalkDir(os.DirFS(root), filepath.ToSlash(packages), func(name string, item fs.DirEntry, err error) error {
		switch base := filepath.Base(name); {
		case err != nil:
			return err
		case item.IsDir() && (base == ".bin" || strings.HasSuffix(base, "typescript") || base == "@biomejs"):
			return fs.SkipDir
		case item.Type().IsRegular():
			put(name)
		}
		return nil
	})
	if err != nil {
		t.Fatal(err)
	}
}
