package e2e

import (
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"partita/web"
)

// serveExport exports the site and serves it as static files under /some/where.
func serveExport(t testing.TB) *httptest.Server {
	t.Helper()
	dir := t.TempDir()
	if err := web.Export(t.Context(), dir); err != nil {
		t.Fatal(err)
	}
	files := httptest.NewServer(http.StripPrefix("/some/where", http.FileServer(http.Dir(dir))))
	t.Cleanup(files.Close)
	return files
}

// TestExport checks that the exported playground works as static files under a path prefix. A link to a shared
// simulation must produce the same digest there as on the server.
func TestExport(t *testing.T) {
	t.Parallel()
	files := serveExport(t)
	s := serve(t)
	v := visit(t, s)
	const run = "#script=topic%20create%20orders%20partitions%3D3%0Aproducer%20add%20p1%20topic%3Dorders%20rate%3D5%2Fs%0Aconsumer%20add%20c1%20group%3Dbilling%20topics%3Dorders%0Aadvance%209s%0Apause"
	digest := func(b *tab) (digest string) {
		b.until("the run is there", `partitaTest.frame?.groups.length === 1`)
		b.line("digest")
		b.until("the digest is there", `/^[0-9a-f]{16}$/.test(document.querySelector(".console .answer")?.innerText.trim())`)
		b.eval(&digest, `document.querySelector(".console .answer").innerText.trim()`)
		return digest
	}
	want := digest(v.open("/" + run))
	elsewhere := &server{url: files.URL + "/some/where"}
	alone := visit(t, elsewhere).open("/" + run)
	if got := digest(alone); got != want {
		t.Errorf("got digest %s from the exported files, want %s as on the server", got, want)
	}
	alone.chooseInMenu("한국어")
	alone.until("the page is Korean, and the run came along", `document.documentElement.lang === "ko" && partitaTest.frame?.groups.length === 1 && partitaTest.find(".of-run button", "콘솔")`)
	alone.audit("as a file, in Korean")
	var links []string
	alone.eval(&links, `[...document.querySelectorAll("a[href]")].map((a) => a.href)`)
	for _, link := range links {
		if strings.Contains(link, "/room/") || !strings.HasPrefix(link, elsewhere.url) {
			t.Errorf("the exported page links to %s, which is a live room or outside the export", link)
		}
	}
	for _, page := range []string{"/about.html", "/differences.html"} {
		alone.goTo(page)
		alone.until("it is complete", `partitaTest.find("h1")`)
		alone.audit("as a file, " + page)
	}
}
