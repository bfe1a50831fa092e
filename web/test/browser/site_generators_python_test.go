//go:build hosts

package browser

import (
	"fmt"
	"os"
	"os/exec"
	"path/filepath"
	"testing"
)

// runPythonTool runs a program that cmd/check/install.sh installed from PyPI.
func runPythonTool(t *testing.T, dir, program string, args ...string) {
	t.Helper()
	cache, err := os.UserCacheDir()
	if err != nil {
		t.Fatal(err)
	}
	found, _ := filepath.Glob(filepath.Join(cache, "partita", "*", "bin", program))
	if len(found) == 0 {
		t.Fatalf("%s is not installed: run make install-tools", program)
	}
	newest := found[len(found)-1]
	cmd := exec.CommandContext(t.Context(), newest, args...)
	cmd.Dir, cmd.Env = dir, append(os.Environ(), "PYTHONPATH="+filepath.Dir(filepath.Dir(newest)))
	if text, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s %v: %v\n%s", program, args, err, text)
	}
}

// chapter returns a Markdown page that contains a figure.
func chapter() string {
	return "# One\n\nText.\n\n" + fmt.Sprintf(block, sharingScript(3, 2)+threeShare)
}

// mkDocs tests a figure in MkDocs without any extension.
func mkDocs(t *testing.T, dir string) {
	buildMkDocs(t, filepath.Join(dir, "mkdocs"), "theme:\n  name: mkdocs\n  highlightjs: false\n")
}

// mkDocsMaterial tests a figure in the Material theme, with the extension that most of its sites use.
func mkDocsMaterial(t *testing.T, dir string) {
	buildMkDocs(t, filepath.Join(dir, "material"), "theme:\n  name: material\n  font: false\n"+recipe(t, "MkDocs, pymdownx.superfences")+"\n")
}

func buildMkDocs(t *testing.T, dir, settings string) {
	putFolder(t, dir, "docs")
	write(t, "site_name: Kafka\n"+settings+recipe(t, "MkDocs"), dir, "mkdocs.yml")
	write(t, chapter(), dir, "docs", "one.md")
	runPythonTool(t, dir, "mkdocs", "build", "--quiet")
	b := openAuthorPage(t, serveCourse(t, filepath.Join(dir, "site")), "/one/")
	b.solveFigure("partita-embed", "partita-solved")
}

// hugo tests a figure in a Hugo site with a minimal layout.
func hugo(t *testing.T, dir string) {
	dir = filepath.Join(dir, "hugo")
	putFolder(t, dir, "static")
	write(t, "title = \"Kafka\"\nbaseURL = \"https://school.example/course/\"\n", dir, "hugo.toml")
	write(t, recipe(t, "Hugo"), dir, "layouts", "partials", "head.html")
	write(t, `<!doctype html><html lang="en"><head><title>{{ .Title }}</title><link rel="icon" href="data:,">{{ partial "head.html" . }}</head><body>{{ .Content }}</body></html>`, dir, "layouts", "index.html")
	write(t, chapter(), dir, "content", "_index.md")
	runPythonTool(t, dir, "hugo", "--quiet")
	b := openAuthorPage(t, serveCourse(t, filepath.Join(dir, "public")), "/")
	b.solveFigure("partita-embed", "partita-solved")
}

// jupyterBook tests a figure in a Markdown page of a Jupyter Book.
func jupyterBook(t *testing.T, dir string) {
	dir = filepath.Join(dir, "jupyter-book")
	putFolder(t, dir, "extra")
	write(t, "title: Kafka\n"+recipe(t, "Jupyter Book"), dir, "_config.yml")
	write(t, "format: jb-book\nroot: one\n", dir, "_toc.yml")
	write(t, chapter(), dir, "one.md")
	runPythonTool(t, dir, "jupyter-book", "build", ".")
	b := openAuthorPage(t, serveCourse(t, filepath.Join(dir, "_build", "html")), "/one.html")
	for _, its := range []string{"THEBE_JS_URL", "invalid theme mode"} { // errors that Jupyter Book's own pages log
		b.watch.expect(its)
	}
	b.solveFigure("partita-embed", "partita-solved")
}
