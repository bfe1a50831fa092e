package web

import (
	"os"
	"path/filepath"
	"testing"
)

// TestWriteFilesKeepsChangedFiles exports a newer version over an older one, and then over a file that its user has
// changed.
func TestWriteFilesKeepsChangedFiles(t *testing.T) {
	dir := t.TempDir()
	version := func(text string) map[string][]byte {
		return map[string][]byte{"a/embed.js": []byte(text), "index.html": []byte(text)}
	}
	for _, text := range []string{"one", "two"} {
		if err := WriteFiles(dir, version(text)); err != nil {
			t.Fatal(err)
		}
	}
	if err := os.WriteFile(filepath.Join(dir, "index.html"), []byte("mine"), 0o666); err != nil {
		t.Fatal(err)
	}
	if WriteFiles(dir, version("three")) == nil {
		t.Error("the export over a changed file did not fail")
	}
	for name, want := range map[string]string{"a/embed.js": "two", "index.html": "mine"} {
		if got, _ := os.ReadFile(filepath.Join(dir, name)); string(got) != want {
			t.Errorf("%s has %q, want %q", name, got, want)
		}
	}
}
