//go:build hosts

package browser

import (
	"encoding/json"
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// packages is the folder where "make install-tools" installs the npm packages of the publishing tools.
const packages = "testdata/hosts/node_modules"

// TestHosts builds pages with real publishing tools and reaches the goals of the embedded figures. It needs the
// build tag "hosts", because the tools are installed from package registries.
func TestHosts(t *testing.T) {
	t.Parallel()
	from, err := filepath.Abs(packages)
	if err == nil {
		_, err = os.Stat(from)
	}
	if err != nil {
		t.Fatalf("the publishing tools are not installed (%v): run make install-tools", err)
	}
	dir := t.TempDir()
	if err := os.Symlink(from, filepath.Join(dir, "node_modules")); err != nil {
		t.Fatal(err)
	}
	for name, try := range map[string]func(t *testing.T, dir string){
		"mdBook":              mdBook,
		"VitePress":           vitePress,
		"MkDocs":              mkDocs,
		"MkDocs Material":     mkDocsMaterial,
		"Hugo":                hugo,
		"Jupyter Book":        jupyterBook,
		"Reveal.js":           revealJS,
		"Jupyter":             jupyter,
		"a learning platform": learningPlatform,
		"a lesson on one":     lessonOnPlatform,
	} {
		t.Run(name, func(t *testing.T) { try(t, dir) })
	}
}

// mdBook tests a figure in mdBook, which highlights code in the browser and adds a button to each code block.
func mdBook(t *testing.T, dir string) {
	putFolder(t, dir, "book", "src")
	write(t, "[book]\ntitle = \"A book\"\n", dir, "book", "book.toml")
	write(t, recipe(t, "mdBook"), dir, "book", "theme", "head.hbs")
	write(t, "- [One](part/one.md)\n", dir, "book", "src", "SUMMARY.md")
	write(t, "# One\n\nText.\n\n"+fmt.Sprintf(block, sharingScript(3, 2)+threeShare), dir, "book", "src", "part", "one.md")
	runPythonTool(t, filepath.Join(dir, "book"), "mdbook", "build")
	b := openAuthorPage(t, serveCourse(t, filepath.Join(dir, "book", "book")), "/part/one.html")
	b.solveFigure("partita-embed", "partita-solved")
}

// vitePress tests figures in VitePress, which renders its pages again in the browser and navigates without a page
// load.
func vitePress(t *testing.T, dir string) {
	putFolder(t, dir, "site", "public")
	write(t, recipe(t, "VitePress"), dir, "site", ".vitepress", "config.mts")
	write(t, "# One\n\n"+fmt.Sprintf(block, sharingScript(3, 2)+threeShare)+"\n[On](./two)\n", dir, "site", "index.md")
	write(t, "# Two\n\nText.\n\n"+fmt.Sprintf(block, sharingScript(2, 2)+threeShare), dir, "site", "two.md")
	write(t, "", dir, "site", "public", "favicon.ico")
	runInFolder(t, dir, filepath.Join("node_modules", ".bin", "vitepress"), "build", "site")
	b := openAuthorPage(t, serveCourse(t, filepath.Join(dir, "site", ".vitepress", "dist")), "/")
	b.solveFigure("partita-embed", "partita-solved")
	b.click("main a", "On")
	b.until("the next page is there", `partitaTest.find("h1", "Two") && document.querySelectorAll("partita-embed").length === 1`)
	b.solveFigure("partita-embed", "partita-solved")
	b.eval(nil, `history.back()`)
	b.until("the first page is back", `partitaTest.find("h1", "One") && document.querySelectorAll("partita-embed").length === 1`)
	b.solveFigure("partita-embed", "partita-solved")
}

// slides is a format string for the HTML of a Reveal.js presentation. The first %s is the Markdown of the second
// slide, and the second %s is the embedding snippet.
const slides = `<!doctype html><html lang="en"><meta charset="utf-8"><title>Slides</title><link rel="icon" href="data:,">
<link rel="stylesheet" href="node_modules/reveal.js/dist/reveal.css">
<div class="reveal"><div class="slides">
<section><h2>One</h2></section>
<section data-markdown><textarea data-template>
%s</textarea></section>
</div></div>
<script src="node_modules/reveal.js/dist/reveal.js"></script>
<script src="node_modules/reveal.js/dist/plugin/markdown.js"></script>
<script src="node_modules/reveal.js/dist/plugin/highlight.js"></script>
<script>Reveal.initialize({ plugins: [RevealMarkdown, RevealHighlight] })</script>
%s`

// revealJS tests a figure in Reveal.js, which scales its slides and stacks them vertically for printing.
func revealJS(t *testing.T, dir string) {
	putFolder(t, dir)
	write(t, fmt.Sprintf(slides, fmt.Sprintf(block, sharingScript(3, 2)+threeShare), recipe(t, "Reveal.js")), dir, "slides.html")
	host := serveCourse(t, dir)
	b := openAuthorPage(t, host, "/slides.html")
	b.until("the slides are there", `partitaTest.find("h2", "One") && document.querySelector("partita-embed")`)
	b.typeKeys(" ")
	b.solveFigure("partita-embed", "partita-solved")
	paper := openAuthorPage(t, host, "/slides.html?print-pdf")
	paper.until("the figure is on its page", `partitaTest.find(".pdf-page partita-embed")`)
	paper.eval(nil, `document.querySelector("partita-embed").scrollIntoView()`)
	paper.until("the figure is drawn", `heard.includes("ready")`)
	paper.until("the slide is in the middle of its page", `(() => {
		const figure = document.querySelector(".pdf-page partita-embed");
		const [slide, page] = ["section", ".pdf-page"].map((s) => figure.closest(s).getBoundingClientRect());
		return slide.bottom <= page.bottom && Math.abs(slide.top - page.top - (page.bottom - slide.bottom)) < 3;
	})()`)
	paper.checkPrinted(".pdf-page partita-embed")
}

// jupyter runs the embedding snippet for Jupyter as a notebook cell, converts the notebook to HTML, and tests the
// figure in that file.
func jupyter(t *testing.T, dir string) {
	s := serve(t)
	before, rest, _ := strings.Cut(strings.ReplaceAll(recipe(t, "Jupyter"), "https://partita.example", s.url), "\"\"\"\n")
	_, after, _ := strings.Cut(rest, "\n\"\"\"")
	notebook, err := json.Marshal(map[string]any{"nbformat": 4, "nbformat_minor": 4, "metadata": struct{}{}, "cells": []any{map[string]any{
		"cell_type": "code", "metadata": struct{}{}, "execution_count": nil, "outputs": []any{},
		"source": before + "\"\"\"\n" + sharingScript(3, 2) + threeShare + "\n\"\"\"" + after,
	}}})
	if err != nil {
		t.Fatal(err)
	}
	write(t, string(notebook), dir, "notebook.ipynb")
	runInFolder(t, dir, "/usr/bin/python3", "-m", "nbconvert", "--execute", "--to", "html", "notebook.ipynb")
	b := openAuthorPage(t, &server{url: "file://" + filepath.ToSlash(dir)}, "/notebook.html")
	b.watch.expect("asked another host: " + s.url)
	b.watch.expect("/usr/share/javascript/") // scripts for formulas, which this test does not need
	b.solveFigure("iframe", "solved")
}
