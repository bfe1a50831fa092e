package e2e

import (
	"net/url"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"partita/engine/lesson"
	"partita/web"
	"partita/web/lang"
)

// drawnFigures is a JavaScript expression that is true when the page has figures and all of them are drawn.
const drawnFigures = `Promise.all([...document.querySelectorAll("partita-embed")].map((e) => e.state())).then((all) => all.length > 0 && all.every((s) => s.groups.length > 0))`

// TestRecipes checks that the /embed page draws its figures. The page's code examples must use the URL of the site
// that serves the page, whether that is a server or an exported site.
func TestRecipes(t *testing.T) {
	t.Parallel()
	files := serveExport(t)
	for _, at := range []*server{serve(t), {url: files.URL + "/some/where"}} {
		b := visit(t, at).open("/embed")
		b.until("its figures are drawn", drawnFigures)
		b.until("its examples name this address", `partitaTest.find("pre.example", '<script src="`+at.url+`/embed.js"')`)
		b.audit("the page about figures")
		b.chooseInMenu("한국어")
		b.until("it is Korean, and so are its figures", `document.documentElement.lang === "ko" && `+drawnFigures)
		b.fits()
	}
}

// TestEmbedCode checks the embed code that the playground's menu generates. The code must show the current
// simulation on another website.
func TestEmbedCode(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open("/#script=" + url.PathEscape(sharingScript(1, 1)))
	b.until("the run is there", `partitaTest.frame?.logs.length === 1`)
	b.click(".of-run button[aria-haspopup=dialog]", "")
	b.click("dialog.run button", "Copy embed code")
	b.until("there is a preview, and a block of Markdown", `partitaTest.find(".embed-code iframe") && partitaTest.find(".embed-code textarea").value.startsWith("`+"```partita"+`\n")`)
	b.eval(nil, `(() => { const kind = document.querySelector(".embed-code select"); kind.selectedIndex = 2; kind.dispatchEvent(new Event("change")) })()`)
	b.until("the frame is as high as the preview needs, and less than usual", `(({ width, height }) => {
		const [, asked] = partitaTest.find(".embed-code textarea").value.match(/^<iframe .* width="100%" height="(\d+)"/);
		return Number(asked) < 400 && Math.abs(height / width - asked / 1000) < 0.01;
	})(partitaTest.find(".embed-code iframe").getBoundingClientRect())`)
	var code string
	b.eval(&code, `document.querySelector(".embed-code textarea").value`)
	page := `<!doctype html><html lang="en"><title>A wiki</title><link rel="icon" href="data:,"><script>globalThis.told = []; addEventListener("message", (e) => told.push(e.data.partita))</script>` + code
	other := openForeignPage(t, page, b.visitor.server.url)
	other.until("the figure is there", `told.includes("ready")`)
}

// TestSingleFigure checks that a shared run can be exported as one HTML file, and that the file plays from disk in
// a sandboxed iframe.
func TestSingleFigure(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.line(`topic create mine partitions=2`)
	b.click("header button", "Share")
	b.until("the address carries the run", `location.hash.startsWith("#run=")`)
	var link string
	b.eval(&link, `location.href`)
	script, err := web.ScriptFromLink(link)
	if err != nil || !strings.Contains(script, "topic create mine partitions=2") {
		t.Fatalf("ScriptOf returned error %v and script %q, want a script that creates the topic", err, script)
	}
	if _, err := web.ScriptFromLink(link[:len(link)-20]); err == nil {
		t.Error("ScriptOf accepted a truncated link, want an error")
	}
	if _, err := web.SingleFigure(lang.English, "nonsense"); err == nil || !strings.Contains(err.Error(), "line 1") {
		t.Errorf("SingleFigure with an invalid script: got error %v, want an error that names line 1", err)
	}
	one, err := web.SingleFigure(lang.English, script+"\nsend mine \"</script>\"")
	if err != nil {
		t.Fatal(err)
	}
	figure, err := one.HTML()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	frame := `<!doctype html><html lang="en"><title>A disk</title><script>globalThis.told = []; addEventListener("message", (e) => told.push(e.data.partita))</script><iframe sandbox="allow-scripts" width="700" height="400" src="figure.html"></iframe>`
	for name, text := range map[string]string{"figure.html": string(figure), "page.html": frame} {
		if err := os.WriteFile(filepath.Join(dir, name), []byte(text), 0o666); err != nil {
			t.Fatal(err)
		}
	}
	alone := visit(t, &server{url: "file://" + filepath.ToSlash(dir)}).open("/page.html")
	alone.until("the figure is there", `told.includes("ready")`)
}

// TestSingleLesson exports a lesson as one HTML file and plays it from disk to its end. This includes the review
// question from an earlier lesson. The file must use the lesson's language and contain no links.
func TestSingleLesson(t *testing.T) {
	t.Parallel()
	text, err := lesson.Read(lesson.Built(), "idle-consumer", "ko")
	if err != nil {
		t.Fatal(err)
	}
	one, err := web.SingleLesson("ko", text)
	if err != nil {
		t.Fatal(err)
	}
	page, err := one.HTML()
	if err != nil {
		t.Fatal(err)
	}
	dir := t.TempDir()
	if err := os.WriteFile(filepath.Join(dir, "lesson.html"), page, 0o666); err != nil {
		t.Fatal(err)
	}
	b := visit(t, &server{url: "file://" + filepath.ToSlash(dir)}).on(laptop).open("/lesson.html")
	b.untilLessonPart("the question")
	b.picture(t, "lesson-single", laptop, "light")
	b.audit("a lesson that is one file")
	b.click("partita-lesson .bets button", "")
	b.untilLessonPart("the task")
	b.click("partita-lesson [data-do=hint]", "")
	b.click("partita-lesson [data-do=hint]", "")
	b.click("partita-lesson .hint [role=button]", "topic partitions orders 4")
	b.until("one goal is reached", `document.querySelectorAll("partita-lesson .goals .met").length === 1`)
	b.click("partita-lesson .row button", "건너뛰기")
	b.click("partita-lesson .earlier", "")
	b.untilLessonPart("the question")
	b.until("it leads nowhere", `document.links.length === 0`)
}
