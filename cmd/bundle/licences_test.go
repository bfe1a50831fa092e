package main

import (
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// files writes the named files into a temporary folder and returns its path.
func files(t *testing.T, named map[string]string) string {
	t.Helper()
	dir := t.TempDir()
	for name, text := range named {
		path := filepath.Join(dir, name)
		if err := os.MkdirAll(filepath.Dir(path), 0o755); err != nil {
			t.Fatal(err)
		}
		if err := os.WriteFile(path, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	return dir
}

// TestLicences checks that licences are collected from the used packages and their parent folders, that equal
// texts appear only once, and that a dependency without a licence fails the build.
func TestLicences(t *testing.T) {
	one := files(t, map[string]string{
		"LICENSE": "do as you like\r\n", "NOTICE.txt": "made by One", "license.go": "package one", "used/deep/COPYING": "another's", "not/used/LICENSE": "a secret licence",
	})
	all := licences{}
	for name, c := range map[string][]string{"one v1": {one, filepath.Join(one, "used", "deep")}, "two v2": {files(t, map[string]string{"LICENCE-MIT": "do as you like"})}} {
		if err := all.addFolders(name, c[0], c[1:]...); err != nil {
			t.Fatal(err)
		}
	}
	text := string(all.text())
	for _, want := range []string{"one v1\ntwo v2\n\ndo as you like\n", "one v1\n\nmade by One\n", "one v1\n\nanother's\n"} {
		if strings.Count(text, want) != 1 {
			t.Errorf("want %q exactly once in the licences file:\n%s", want, text)
		}
	}
	if strings.Contains(text, "secret") || strings.Contains(text, "package one") {
		t.Errorf("the licences file includes an unused package's licence or a Go file:\n%s", text)
	}
	if string(all.text()) != text {
		t.Error("two calls of text returned different results")
	}
	if err := all.addFolders("three v3", files(t, map[string]string{"README.md": "ours"})); err == nil || !strings.Contains(err.Error(), "three v3 has no licence") {
		t.Errorf("module without a licence: got error %v, want one that says it has no licence", err)
	}
	if !all.addSameAs("Go", "two") || all.addSameAs("Go", "golang.org/x/") {
		t.Error("addSameAs must return true for a known module and false for an unknown one")
	}
}

// TestLinkedParts checks that the list contains the program's dependencies, but not those of tests and build
// tools.
func TestLinkedParts(t *testing.T) {
	parts, err := linkedParts(filepath.Join("..", ".."), "linux")
	if err != nil {
		t.Fatal(err)
	}
	names := ""
	for _, p := range parts {
		names += p.name + "\n"
	}
	for name, want := range map[string]bool{"github.com/gorilla/websocket v": true, "github.com/prometheus/common v": true, "github.com/evanw/esbuild": false, "github.com/chromedp": false, "partita": false} {
		if strings.Contains(names, name) != want {
			t.Errorf("%s is listed: got %v, want %v", name, !want, want)
		}
	}
}
