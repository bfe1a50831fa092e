//go:build hosts

package e2e

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// fromPython runs a program that cmd/check/install.sh has installed from Python's package index.
func fromPython(t *testing.T, dir, program string, args ...string) {
	t.Helper()
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	found, _ := filepath.Glob(filepath.Join(cache, "partita", "*", "bin", program))
	if len(found) == 0 {
		t.Fatalf("%s is missing, make install-tools installs it", program)
	}
	newest := found[len(found)-1]
	cmd := exec.CommandContext(t.Context(), newest, args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "PYTHONPATH="+filepath.Dir(filepath.Dir(newest)))
	if text, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s %v: %v\n%s", program, args, err, text)
	}
}

// chapter is a text with a figure, in Markdown.
func chapter() string {
	return "# One\n\nText.\n\n" + fmt.Sprintf(block, share(3, 2)+threeShare)
}

// mkDocs is MkDocs with the Material theme, which loads pages in place of each other.
func mkDocs(t *testing.T, dir string) {
	dir = filepath.Join(dir, "mkdocs")
	s := serve(t)
	write(t, "site_name: Kafka\ntheme:\n  name: material\n  font: false\n"+recipe(t, "MkDocs", s), dir, "mkdocs.yml")
	write(t, chapter(), dir, "docs", "index.md")
	fromPython(t, dir, "mkdocs", "build", "--quiet")
	b := author(t, files(t, filepath.Join(dir, "site")), "/", s)
	b.plays("partita-embed", "partita-solved")
}

// hugo makes pages with a theme of one file.
func hugo(t *testing.T, dir string) {
	dir = filepath.Join(dir, "hugo")
	s := serve(t)
	write(t, "title = \"Kafka\"\n", dir, "hugo.toml")
	write(t, recipe(t, "Hugo", s), dir, "layouts", "partials", "head.html")
	write(t, `<!doctype html><html lang="en"><head><title>{{ .Title }}</title><link rel="icon" href="data:,">{{ partial "head.html" . }}</head><body>{{ .Content }}</body></html>`, dir, "layouts", "index.html")
	write(t, chapter(), dir, "content", "_index.md")
	fromPython(t, dir, "hugo", "--quiet")
	b := author(t, files(t, filepath.Join(dir, "public")), "/", s)
	b.plays("partita-embed", "partita-solved")
}

// jupyterBook makes a book of notebooks and Markdown.
func jupyterBook(t *testing.T, dir string) {
	dir = filepath.Join(dir, "jupyter-book")
	s := serve(t)
	write(t, "title: Kafka\n"+recipe(t, "Jupyter Book", s), dir, "_config.yml")
	write(t, "format: jb-book\nroot: one\n", dir, "_toc.yml")
	write(t, chapter(), dir, "one.md")
	fromPython(t, dir, "jupyter-book", "build", ".")
	b := author(t, files(t, filepath.Join(dir, "_build", "html")), "/one.html", s)
	for _, its := range []string{"THEBE_JS_URL", "invalid theme mode", "favicon.ico"} { // what its own pages complain about
		b.watch.expect(its)
	}
	b.plays("partita-embed", "partita-solved")
}
