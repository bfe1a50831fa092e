//go:build slowhosts

package browser

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// slowPackages is the folder with the site generators that need more than a thousand npm packages each.
const slowPackages = "testdata/slow-hosts"

// siteFolder creates a temporary folder for a site next to the tool's node_modules. The tools resolve their
// packages from the site's location and do not follow symlinks.
func siteFolder(t *testing.T, tool string) string {
	t.Helper()
	from, err := filepath.Abs(slowPackages)
	if err == nil {
		_, err = os.Stat(filepath.Join(from, "node_modules", ".bin", tool))
	}
	if err != nil {
		t.Fatalf("%s is not installed (%v); run make install-slow-tools", tool, err)
	}
	dir, err := os.MkdirTemp(from, tool)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}

// TestDocusaurus checks that figures work in a Docusaurus site. Docusaurus renders each page again in the browser,
// highlights code there, and navigates between pages without a full page load.
func TestDocusaurus(t *testing.T) {
	dir := siteFolder(t, "docusaurus")
	putFolder(t, dir, "static")
	write(t, `module.exports = {
	title: "A course", url: "https://course.example", onBrokenLinks: "throw",
	presets: [["classic", { docs: { routeBasePath: "/" }, blog: false }]],
	`+recipe(t, "Docusaurus")+`
};`, dir, "docusaurus.config.js")
	write(t, "---\nslug: /\n---\n# One\n\n"+fmt.Sprintf(block, sharingScript(3, 2)+threeShare)+"\n[On](./two.md)\n", dir, "docs", "one.md")
	write(t, "# Two\n\nText.\n\n"+fmt.Sprintf(block, sharingScript(2, 2)+threeShare), dir, "docs", "two.md")
	runInFolder(t, dir, filepath.Join("..", "node_modules", ".bin", "docusaurus"), "build")
	b := openAuthorPage(t, serveCourse(t, filepath.Join(dir, "build")), "/")
	b.solveFigure("partita-embed", "partita-solved")
	b.click("article a", "On")
	b.until("the next page is there", `partitaTest.find("h1", "Two") && document.querySelectorAll("partita-embed").length === 1`)
	b.solveFigure("partita-embed", "partita-solved")
}

// TestSlidev checks that a figure works in a Slidev presentation. Slidev compiles the slides into an app, in which
// the figure is an ordinary HTML element.
func TestSlidev(t *testing.T) {
	dir := siteFolder(t, "slidev")
	putFolder(t, dir, "public")
	write(t, recipe(t, "Slidev"), dir, "index.html")
	write(t, "---\nfonts: { provider: none }\nwakeLock: false\n---\n# One\n\n---\n\n# Two\n\n<partita-embed><pre>\n"+sharingScript(3, 2)+threeShare+"\n</pre></partita-embed>\n", dir, "slides.md")
	runInFolder(t, dir, filepath.Join("..", "node_modules", ".bin", "slidev"), "build", "--base", "/course/", "slides.md")
	b := openAuthorPage(t, serveCourse(t, filepath.Join(dir, "dist")), "/")
	b.until("the slides are there", `partitaTest.find("h1", "One")`)
	b.typeKeys(" ")
	b.solveFigure("partita-embed", "partita-solved")
}

// TestQuarto checks the embedding instructions for Quarto. It runs Pandoc directly, because Quarto cannot be
// installed everywhere. Quarto uses Pandoc to write its pages and passes include-in-header to it.
func TestQuarto(t *testing.T) {
	dir := t.TempDir()
	_, head, found := strings.Cut(recipe(t, "Quarto"), "text: |\n")
	if !found {
		t.Fatal("the Quarto example on the /embed page has no \"text: |\" block; restore the block or update this test")
	}
	putFolder(t, dir)
	write(t, head, dir, "head.html")
	write(t, "---\ntitle: One\n---\n\nText.\n\n"+fmt.Sprintf(block, sharingScript(3, 2)+threeShare), dir, "one.md")
	runInFolder(t, dir, "pandoc", "--standalone", "--include-in-header=head.html", "--output=index.html", "one.md")
	b := openAuthorPage(t, serveCourse(t, dir), "/")
	b.solveFigure("partita-embed", "partita-solved")
}
