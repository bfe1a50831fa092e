package browser

import (
	"context"
	"io"
	"net/http"
	"net/http/httptest"
	"os"
	"sync"
	"testing"

	"partita/web"
	"partita/web/site/docs"
)

// exported is the folder with the exported site, which all tests share. TestMain removes it.
var exported struct {
	once sync.Once
	dir  string
	err  error
}

// exportedSite returns the folder with the exported site.
func exportedSite(t testing.TB) string {
	t.Helper()
	exported.once.Do(func() {
		exported.dir, exported.err = os.MkdirTemp("", "partita-site")
		if exported.err == nil {
			exported.err = web.Export(context.Background(), exported.dir, nil)
		}
	})
	if exported.err != nil {
		t.Fatal(exported.err)
	}
	return exported.dir
}

// serveExport serves the exported site as static files under /some/where.
func serveExport(t testing.TB) *httptest.Server {
	t.Helper()
	files := httptest.NewServer(http.StripPrefix("/some/where", http.FileServer(http.Dir(exportedSite(t)))))
	t.Cleanup(files.Close)
	return files
}

// serveExportWith serves an exported site under /some/where, with one more page in its folder.
func serveExportWith(t testing.TB, name, page string) *server {
	t.Helper()
	site := serveExport(t).Config.Handler
	files := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/some/where/"+name {
			io.WriteString(w, page)
		} else {
			site.ServeHTTP(w, r)
		}
	}))
	t.Cleanup(files.Close)
	return &server{url: files.URL + "/some/where"}
}

// brokenLinks is an expression that fetches every link of the page. It returns the links that leave the exported
// site's folder or that the server cannot answer.
const brokenLinks = `(async () => {
	const links = new Set([...document.querySelectorAll("a[href], iframe[src]")].map((a) => (a.href ?? a.src).split("#")[0]));
	const own = [...links].filter((link) => link.startsWith(location.origin));
	const works = await Promise.all(own.map(async (link) => link.includes("/some/where/") && (await fetch(link, { method: "HEAD" })).ok));
	return own.filter((_, i) => !works[i]);
})()`

// TestExtraExportedLinksOfScripts opens the links that scripts add to each kind of exported page, under a sub-path.
// TestExportedLinks in package web follows the links in the files themselves.
func TestExtraExportedLinksOfScripts(t *testing.T) {
	t.Parallel()
	b := visit(t, &server{url: serveExport(t).URL + "/some/where"}).attachFor(t, "an exported site")
	check := func(what string) {
		t.Helper()
		var broken []string
		if b.eval(&broken, brokenLinks); len(broken) > 0 {
			t.Errorf("%s has the broken links %q: pass the page's address from web/site/page/model.go, and read it with builtUrl", what, broken)
		}
	}
	const drawn = `document.querySelector("svg.picture > *")`
	for _, page := range [][2]string{
		{"/embed.html#script=topic%20create%20orders", drawn}, {"/embed/", `partitaTest.find("h1")`}, {"/learn/idle-consumer.ko.html", drawn},
		{"/learn/late-receipts.html", `partitaTest.find("button", "A hint")`}, {"/room.html", `document.querySelector("partita-stage [data-id=coordinator]")`}, {"/", drawn},
		{"/playground.html?#script=topic%20create%20orders", drawn},
	} {
		b.goTo(page[0])
		b.until(page[0]+" has started", page[1])
		check(page[0])
	}
	b.line("topic create orders")
	b.check("the error is linked", `partitaTest.find(".console a", "TOPIC_ALREADY_EXISTS")`)
	b.eval(nil, `document.activeElement.blur()`)
	b.typeKeys("?")
	b.check("the help is open", `document.querySelector("dialog.help[open] a")`)
	check("the console and the help")
	b.goTo("/")
	b.check("the first view has started", drawn+` && partitaTest.find(".doors a", "Learn Kafka")`)
	check("the first view")
	b.goTo("/learn/")
	b.fill("search input", "", "shut down a consumer")
	b.until("the search has found a line", `partitaTest.find(".found a", "consumer leave")`)
	check("the search")
	b.click(".found a", "consumer leave")
	b.until("the line is explained", `document.querySelector(":target")?.textContent.includes("c1 is shut down cleanly")`)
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
		b.line("digest")
		b.check("the digest is there", `/^[0-9a-f]{16}$/.test(document.querySelector(".console .answer")?.innerText.trim())`)
		b.eval(&digest, `document.querySelector(".console .answer").innerText.trim()`)
		return digest
	}
	want := digest(v.open("/playground" + run))
	elsewhere := &server{url: files.URL + "/some/where"}
	alone := visit(t, elsewhere).open("/playground.html" + run)
	if got := digest(alone); got != want {
		t.Errorf("got digest %s from the exported files, want %s as on the server", got, want)
	}
	alone.chooseInMenu("한국어")
	alone.check("the page is Korean, and the run came along", `document.documentElement.lang === "ko" && partitaTest.find(".member", "c1") && partitaTest.find(".of-run button", "터미널")`)
	alone.audit("as a file, in Korean")
}

// TestExtraManual opens the manual of an exported site from the menu, and its glossary. Every chapter must fit a phone.
func TestExtraManual(t *testing.T) {
	t.Parallel()
	b := visit(t, &server{url: serveExport(t).URL + "/some/where"}).open("/about.html")
	b.chooseInMenu("Manual")
	b.check("the index is open", `partitaTest.find("h1", "Manual") && partitaTest.find("main a", "Kafka clients") && document.readyState === "complete"`)
	b.click("main button", "Glossary")
	b.check("the glossary is open", `document.querySelector("dialog.help[open]")`)
	b.resize(phone)
	for _, name := range docs.Chapters() {
		b.goTo("/docs/" + name + ".html")
		b.check("the chapter is complete", `partitaTest.find("h2")`)
		b.fits()
	}
}
