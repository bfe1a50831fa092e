//go:build hosts || slowhosts

package browser

import (
	"context"
	"net/http"
	"net/http/httptest"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	cdppage "github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"partita/web"
	"partita/web/site/i18n"
	"partita/web/site/page"
)

// runInFolder runs a command in dir and fails the test if the command fails.
func runInFolder(t *testing.T, dir, name string, args ...string) {
	t.Helper()
	cmd := exec.CommandContext(t.Context(), name, args...)
	cmd.Dir = dir
	if text, err := cmd.CombinedOutput(); err != nil {
		t.Fatalf("%s %s: %v\n%s", name, strings.Join(args, " "), err, text)
	}
}

func write(t *testing.T, text string, path ...string) {
	t.Helper()
	name := filepath.Join(path...)
	err := os.MkdirAll(filepath.Dir(name), 0o777)
	if err == nil {
		err = os.WriteFile(name, []byte(text), 0o666)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// serveFiles starts a static file server for dir.
func serveFiles(t *testing.T, dir string) *server {
	t.Helper()
	host := httptest.NewServer(http.FileServer(http.Dir(dir)))
	t.Cleanup(host.Close)
	return &server{url: host.URL}
}

// serveCourse serves dir under the path /course, as GitHub Pages serves a project. It has nothing outside that path.
func serveCourse(t *testing.T, dir string) *server {
	t.Helper()
	host := httptest.NewServer(http.StripPrefix("/course", http.FileServer(http.Dir(dir))))
	t.Cleanup(host.Close)
	return &server{url: host.URL + "/course"}
}

// putFolder writes the folder for figures into another folder, as the recipes ask.
func putFolder(t *testing.T, path ...string) {
	t.Helper()
	files, err := web.FigureFolder(false)
	if err == nil {
		err = web.WriteFiles(filepath.Join(append(path, "partita")...), files)
	}
	if err != nil {
		t.Fatal(err)
	}
}

// recipe returns the code for a publishing tool, as the editor's help shows it.
func recipe(t *testing.T, tool string) string {
	t.Helper()
	v := page.RecipesIn(i18n.English)
	for _, r := range append(v.Tools, v.Others...) {
		if r.Name == tool {
			return r.Code
		}
	}
	t.Fatalf("the help of the editor has no recipe for %s: add it to page.RecipesIn", tool)
	return ""
}

// block is the format of a Markdown code block that becomes a figure.
const block = "```partita\n%s\n```\n"

// recordFigureEvents is JavaScript that records the iframe messages and partita-solved events of a page's figures.
// It stores them in the global array "heard".
const recordFigureEvents = `globalThis.heard = [];
addEventListener("message", ({ data }) => data?.partita && heard.push(data.partita));
addEventListener("partita-solved", ({ type }) => heard.push(type));`

// openAuthorPage opens a page with embedded figures, and records the figures' events. The tools decide
// whether their pages have an icon.
func openAuthorPage(t *testing.T, host *server, path string) *tab {
	t.Helper()
	v := visit(t, host).on(screen{1000, 700})
	v.setupActions = append(v.setupActions, func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, cdppage.AddScriptToEvaluateOnNewDocument, cdppage.AddScriptToEvaluateOnNewDocumentParams{Source: recordFigureEvents})
		return chromedp.Void{}, err
	})
	b := v.attachFor(t, "a page with figures")
	b.watch.expect("favicon.ico")
	b.goTo(path)
	return b
}

// solveFigure reaches the goal of the visible figure, and waits until the page receives an event. The last
// argument is the name of that event. Then solveFigure checks how the figure is printed.
func (b *tab) solveFigure(figure, solved string) {
	b.t.Helper()
	b.until("there is a figure", `heard.includes("ready") && partitaTest.find(`+quote(figure)+`)`)
	b.addConsumer(figure)
	b.until("the page hears of the goal", `heard.includes(`+quote(solved)+`)`)
	b.checkPrinted(figure)
	b.eval(nil, `heard.length = 0`)
}
