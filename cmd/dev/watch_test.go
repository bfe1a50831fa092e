package main

import (
	"os"
	"path/filepath"
	"testing"
	"time"
)

func TestChanges(t *testing.T) {
	for name, want := range map[string]change{
		"web/ui/app/app.ts":                 {scripts: true},
		"web/ui/style.css":                  {styles: true},
		"web/ui/app/app.test.ts":            {},
		"web/site/page/about.templ":         {templates: true},
		"web/site/page/about_templ.go":      {},
		"web/server.go":                     {server: true},
		"web/site/i18n/ko/ui.json":          {scripts: true, server: true},
		"web/server_test.go":                {},
		"engine/log.go":                     {engine: true},
		"wasm/main.go":                      {scripts: true},
		"cmd/partita/serve.go":              {server: true},
		"engine/course/lesson/course/a.txt": {engine: true},
		"web/ui/app/goals.lazy.css":         {scripts: true},
	} {
		root := t.TempDir()
		path := filepath.Join(root, filepath.FromSlash(name))
		for _, dir := range append(watched, filepath.Dir(name)) {
			if err := os.MkdirAll(filepath.Join(root, dir), 0o755); err != nil {
				t.Fatal(err)
			}
		}
		seen := func() files {
			t.Helper()
			all, err := scanFiles(root)
			if err != nil {
				t.Fatal(err)
			}
			return all
		}
		empty := seen()
		if err := os.WriteFile(path, nil, 0o644); err != nil {
			t.Fatal(err)
		}
		made := seen()
		if err := os.Chtimes(path, time.Time{}, time.Unix(1, 0)); err != nil {
			t.Fatal(err)
		}
		written := seen()
		for what, got := range map[string]change{"new": empty.changed(made), "written": made.changed(written), "gone": made.changed(empty)} {
			if got != want {
				t.Errorf("%s is %s: got the change %+v, want %+v", name, what, got, want)
			}
		}
		if got := made.changed(made); got != (change{}) {
			t.Errorf("%s is unchanged: got the change %+v, want none", name, got)
		}
	}
}

// TestBuiltFilesAreNotWatched checks that build output is not watched. Otherwise each build would trigger the next
// one.
func TestBuiltFilesAreNotWatched(t *testing.T) {
	root := t.TempDir()
	for _, dir := range append(watched, "static/dist", "web/ui/node_modules/lit") {
		if err := os.MkdirAll(filepath.Join(root, dir), 0o755); err != nil {
			t.Fatal(err)
		}
	}
	for _, name := range []string{"static/dist/manifest.json", "web/ui/node_modules/lit/index.js"} {
		if err := os.WriteFile(filepath.Join(root, name), nil, 0o644); err != nil {
			t.Fatal(err)
		}
	}
	if all, err := scanFiles(root); err != nil || len(all) > 0 {
		t.Errorf("got the watched files %v and error %v, want none", all, err)
	}
}
