//go:build slowhosts

package e2e

import (
	"fmt"
	"os"
	"path/filepath"
	"strings"
	"testing"
)

// slowPackages are those of tools that are made of more than a thousand packages each.
const slowPackages = "testdata/slow-hosts"

// siteFolder is a new folder for a site, beside its tool: these look for their parts from where the
// site is, and follow no links.
func siteFolder(t *testing.T, tool string) string {
	t.Helper()
	from, err := filepath.Abs(slowPackages)
	if err == nil {
		_, err = os.Stat(filepath.Join(from, "node_modules", ".bin", tool))
	}
	if err != nil {
		t.Fatalf("%s is missing, make install-slow-tools installs it: %v", tool, err)
	}
	dir, err := os.MkdirTemp(from, tool)
	if err != nil {
		t.Fatal(err)
	}
	t.Cleanup(func() { os.RemoveAll(dir) })
	return dir
}

// TestDocusaurus: it draws its pages once more in the browser, colours code there, and goes from one page
// to the next without loading anything but text.
func TestDocusaurus(t *testing.T) {
	s, dir := serve(t), siteFolder(t, "docusaurus")
	write(t, `module.exports = {
	title: "A course", url: "https://course.example", baseUrl: "/", onBrokenLinks: "throw",
	presets: [["classic", { docs: { routeBasePath: "/" }, blog: false }]],
	`+recipe(t, "Docusaurus", s)+`
};`, dir, "docusaurus.config.js")
	write(t, "---\nslug: /\n---\n# One\n\n"+fmt.Sprintf(block, share(3, 2)+threeShare)+"\n[On](./two.md)\n", dir, "docs", "one.md")
	write(t, "# Two\n\nText.\n\n"+fmt.Sprintf(block, share(2, 2)+threeShare), dir, "docs", "two.md")
	inFolder(t, dir, filepath.Join("..", "node_modules", ".bin", "docusaurus"), "build")
	b := author(t, files(t, filepath.Join(dir, "build")), "/", s)
	b.plays("partita-embed", "partita-solved")
	b.click("article a", "On")
	b.until("the next page is there", `partitaTest.find("h1", "Two") && document.querySelectorAll("partita-embed").length === 1`)
	b.plays("partita-embed", "partita-solved")
}

// TestSlidev: slides are parts of a program in which a figure is an element like any other.
func TestSlidev(t *testing.T) {
	s, dir := serve(t), siteFolder(t, "slidev")
	write(t, recipe(t, "Slidev", s), dir, "index.html")
	write(t, "---\nfonts: { provider: none }\nwakeLock: false\n---\n# One\n\n---\n\n# Two\n\n<partita-embed><pre>\n"+share(3, 2)+threeShare+"\n</pre></partita-embed>\n", dir, "slides.md")
	inFolder(t, dir, filepath.Join("..", "node_modules", ".bin", "slidev"), "build", "slides.md")
	b := author(t, files(t, filepath.Join(dir, "dist")), "/", s)
	b.until("the slides are there", `partitaTest.find("h1", "One")`)
	b.keys(" ")
	b.plays("partita-embed", "partita-solved")
}

// TestQuarto: Quarto itself cannot be installed everywhere. What writes its pages is Pandoc, to which it hands
// what stands in include-in-header.
func TestQuarto(t *testing.T) {
	s, dir := serve(t), t.TempDir()
	_, head, found := strings.Cut(recipe(t, "Quarto", s), "text: |\n")
	if !found {
		t.Fatal("the recipe has no text for the head")
	}
	write(t, head, dir, "head.html")
	write(t, "---\ntitle: One\n---\n\nText.\n\n"+fmt.Sprintf(block, share(3, 2)+threeShare), dir, "one.md")
	inFolder(t, dir, "pandoc", "--standalone", "--include-in-header=head.html", "--output=index.html", "one.md")
	b := author(t, files(t, dir), "/", s)
	b.watch.expect("/favicon.ico")
	b.plays("partita-embed", "partita-solved")
}
