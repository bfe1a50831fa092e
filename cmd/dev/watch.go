package main

import (
	"errors"
	"io/fs"
	"path/filepath"
	"strings"
	"time"
)

// watched lists the folders with the sources of the program and the site.
var watched = []string{"engine", "wasm", "web", "static", "cmd/partita"}

// files maps the path of each source file to its modification time.
type files map[string]time.Time

// scanFiles returns the files in the watched folders under root.
func scanFiles(root string) (files, error) {
	all := files{}
	for _, dir := range watched {
		err := filepath.WalkDir(filepath.Join(root, dir), func(path string, d fs.DirEntry, err error) error {
			if errors.Is(err, fs.ErrNotExist) {
				return nil // the file was deleted during the scan
			}
			if err != nil {
				return err
			}
			if d.IsDir() {
				if d.Name() == "node_modules" || d.Name() == "dist" || d.Name() == "testdata" {
					return fs.SkipDir
				}
				return nil
			}
			info, err := d.Info()
			if err == nil {
				name, _ := filepath.Rel(root, path)
				all[filepath.ToSlash(name)] = info.ModTime()
			}
			return nil
		})
		if err != nil {
			return nil, err
		}
	}
	return all, nil
}

// change records which kinds of source files have changed.
type change struct {
	styles    bool // style sheets, except .lazy.css
	scripts   bool // other files in web/ui or wasm, including .lazy.css
	engine    bool // engine code, which is part of both the site and the server
	templates bool // .templ files, from which Go code is generated
	server    bool // any other source of bin/partita
}

// affectsSite reports whether static/dist must be rebuilt.
func (c change) affectsSite() bool { return c.styles || c.scripts || c.engine }

// affectsProgram reports whether bin/partita must be rebuilt and the server restarted.
func (c change) affectsProgram() bool { return c.engine || c.templates || c.server }

// changed compares the scan f with a newer scan, and returns the kinds of files that were added, modified or
// removed.
func (f files) changed(now files) (c change) {
	for name, written := range now {
		if before, known := f[name]; !known || !before.Equal(written) {
			c.add(name)
		}
	}
	for name := range f {
		if _, there := now[name]; !there {
			c.add(name)
		}
	}
	return c
}

func (c *change) add(name string) {
	switch {
	case strings.HasSuffix(name, "_test.go") || strings.HasSuffix(name, ".test.ts"):
	case strings.HasSuffix(name, "_templ.go"): // generated from a .templ file, so ignored
	case strings.HasSuffix(name, ".templ"):
		c.templates = true
	case strings.HasPrefix(name, "web/ui/") && strings.HasSuffix(name, ".css") && !strings.HasSuffix(name, ".lazy.css"):
		c.styles = true
	case strings.HasPrefix(name, "web/ui/"), strings.HasPrefix(name, "wasm/"):
		c.scripts = true
	// Both the scripts and the server read the translation files.
	case strings.HasPrefix(name, "web/site/i18n/") && strings.HasSuffix(name, ".json"):
		c.scripts, c.server = true, true
	case strings.HasPrefix(name, "engine/"):
		c.engine = true
	default:
		c.server = true // Go code or embedded files
	}
}
