package browser

import (
	"fmt"
	"net/http"
	"net/http/httptest"
	"os"
	"path/filepath"
	"testing"
)

// TestEmbedBehindPolicy checks figures on a page with a strict Content-Security-Policy. If frame-src allows the
// Partita server, the figure runs. Otherwise the element shows its script and names the missing directive.
func TestEmbedBehindPolicy(t *testing.T) {
	t.Parallel()
	s := serve(t)
	page := `<!doctype html><html lang="en"><title>Strict</title><body><partita-embed><pre>topic create orders</pre></partita-embed><script src="` + s.url + `/embed.js"></script>`
	const policy = "Content-Security-Policy"
	b := openForeignPage(t, page, s.url, policy, "default-src 'none'; img-src 'self'; script-src "+s.url+"; frame-src "+s.url)
	b.watch.expect("favicon")
	b.until("the figure is there", `document.querySelector("partita-embed").state().then((s) => s.topics.length === 1)`)

	b = openForeignPage(t, page, s.url, policy, "default-src 'none'; img-src 'self'; script-src "+s.url)
	b.watch.expect("favicon")
	b.watch.expect("Content Security Policy")
	b.watch.expect("a request failed")
	b.until("the text is there", `partitaTest.find("pre", "topic create orders")`)
	b.until("it says what is missing", `document.querySelector("partita-embed").shadowRoot.querySelector("p").innerText.includes("frame-src")`)
}

// TestFigureBehindPolicy serves the exported site with a Content-Security-Policy that blocks WebAssembly. The
// figure must say what to add to the policy.
func TestFigureBehindPolicy(t *testing.T) {
	t.Parallel()
	files := serveExport(t)
	strict := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		w.Header().Set("Content-Security-Policy", "default-src 'self'")
		files.Config.Handler.ServeHTTP(w, r)
	}))
	t.Cleanup(strict.Close)
	b := visit(t, &server{url: strict.URL + "/some/where"}).attachFor(t, "a strict site")
	b.watch.expect("Content Security Policy")
	b.goTo(figure("", "topic create orders"))
	b.until("it says what is missing", `partitaTest.find(".news", "Add 'self' 'wasm-unsafe-eval' to its script-src")`)
}

// TestEmbedInSandbox checks a figure in a sandboxed iframe without embed.js, as a learning platform shows it. The
// figure is loaded from a static file server, and must report its goal to the parent page with postMessage.
func TestEmbedInSandbox(t *testing.T) {
	t.Parallel()
	files := serveExport(t)
	b := openForeignPage(t, `<!doctype html><html lang="en"><title>A course</title><link rel="icon" href="data:,">
<script>globalThis.told = []; addEventListener("message", (e) => told.push(e.data))</script>
<iframe sandbox="allow-scripts" width="700" height="400" src="`+files.URL+"/some/where"+figure("", sharingScript(3, 2)+threeShare)+`"></iframe>`, files.URL)
	b.until("it says that it is there, and its height to Canvas", `told.some((m) => m.partita === "ready") && told.some((m) => m.subject === "lti.frameResize" && m.height > 200)`)
	b.addConsumer("iframe")
	b.until("the page hears of the goal", `told.some((m) => m.partita === "goal" && m.id === 1) && told.some((m) => m.partita === "solved")`)
	b.checkPrinted("iframe")
}

// TestEmbedFromAFile checks that an exported site, and an article that embeds it, work from file:// URLs without a
// server.
func TestEmbedFromAFile(t *testing.T) {
	t.Parallel()
	dir := t.TempDir()
	if err := os.CopyFS(dir, os.DirFS(exportedSite(t))); err != nil {
		t.Fatal(err)
	}
	if err := os.WriteFile(filepath.Join(dir, "article.html"), fmt.Appendf(nil, article, sharingScript(3, 2)+threeShare, "."), 0o666); err != nil {
		t.Fatal(err)
	}
	b := visit(t, &server{url: "file://" + filepath.ToSlash(dir)}).open("/article.html")
	b.until("the figure is there", `told.some((t) => t[0] === "ready")`)
	b.until("it has the consumers", `document.querySelector("partita-embed").state().then((s) => s.groups[0].members.length === 2)`)
	b.addConsumer("partita-embed")
	b.until("the page hears of the goal", `told.some((t) => t[0] === "solved")`)
	b.checkPrinted("partita-embed")
}
