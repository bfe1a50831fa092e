package browser

import (
	"context"
	"fmt"
	"io"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/input"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
	"github.com/chromedp/chromedp/kb"
)

// article is a format string for a third-party page with a fenced code block between two links. Its arguments are
// the script and the URL of the Partita server.
const article = `<!doctype html><html lang="en"><meta charset="utf-8"><title>An article</title><link rel="icon" href="data:,">
<h1>Who reads what</h1><p><a id="before" href="#">before</a></p>
<div class="highlight"><pre><code class="language-partita">%s</code></pre></div>
<p><a id="after" href="#">after</a></p><p style="height: 3000px"></p>
<script>globalThis.told = []; for (const name of ["ready", "asked", "goal", "solved", "error"]) addEventListener("partita-" + name, (e) => told.push([name, e.detail]));</script>
<script src="%s/embed.js"></script>`

// serveForeignPage serves page from another origin than the Partita server. header holds pairs of header names and
// values.
func serveForeignPage(t *testing.T, page string, header ...string) *server {
	t.Helper()
	host := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/html; charset=utf-8")
		for i := 0; i < len(header); i += 2 {
			w.Header().Set(header[i], header[i+1])
		}
		io.WriteString(w, page)
	}))
	t.Cleanup(host.Close)
	return &server{url: host.URL}
}

// openForeignPage opens a third-party page in a new tab. The parameter partita is the URL of the Partita server.
// The page is allowed to load figures from there.
func openForeignPage(t *testing.T, page string, partita string, header ...string) *tab {
	t.Helper()
	return openForeignPageAt(t, serveForeignPage(t, page, header...), "/", partita)
}

func openForeignPageAt(t *testing.T, host *server, path, partita string) *tab {
	t.Helper()
	b := visit(t, host).on(screen{1000, 700}).attachFor(t, "somebody else's page")
	b.watch.expect("asked another host: " + partita)
	b.goTo(path)
	return b
}

// addConsumer clicks the "Add a consumer" button inside a figure's iframe. It clicks by coordinates: the button
// follows the buttons for play and start again.
func (b *tab) addConsumer(figure string) {
	b.t.Helper()
	b.until("the figure can be reached", `partitaTest.still(partitaTest.find(`+quote(figure)+`))`)
	var at [2]float64
	b.eval(&at, fmt.Sprintf(`(() => {
		const figure = partitaTest.find(%s), box = figure.getBoundingClientRect(), scale = box.width / figure.offsetWidth;
		return [box.x + 140 * scale, box.bottom - 22 * scale];
	})()`, quote(figure)))
	b.clickAt(at)
}

// emulateMedia returns an action that emulates a CSS media type, such as "print". An empty name ends the
// emulation.
func emulateMedia(name string) chromedp.Action[chromedp.Void] {
	return func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, emulation.SetEmulatedMedia, emulation.SetEmulatedMediaParams{Media: name})
		return chromedp.Void{}, err
	}
}

// checkPrinted takes a screenshot of a figure in print mode and checks that it is not blank.
func (b *tab) checkPrinted(figure string) {
	b.t.Helper()
	b.do(emulateMedia("print"))
	b.until("the figure is printed", `partitaTest.find(`+quote(figure)+`)`)
	var box struct{ X, Y, Width, Height float64 }
	b.eval(&box, `(async () => {
		const figure = partitaTest.find(`+quote(figure)+`);
		figure.scrollIntoView({ block: "center", behavior: "instant" });
		await partitaTest.painted();
		const { x, y, width, height } = figure.getBoundingClientRect();
		return { x: Math.ceil(x + scrollX), y: Math.ceil(y + scrollY), width: Math.floor(width) - 1, height: Math.floor(height) - 1 };
	})()`)
	picture, err := chromedp.Run(b.ctx, func(ctx context.Context, t *chromedp.Target) ([]byte, error) {
		answer, err := cdp.Call(ctx, t, page.CaptureScreenshot, page.CaptureScreenshotParams{Clip: &page.Viewport{X: box.X, Y: box.Y, Width: box.Width, Height: box.Height, Scale: 1}})
		return answer.Data, err
	})
	if err != nil {
		b.t.Fatal(err)
	}
	b.do(emulateMedia(""))
	checkScreenshot(b.t, b.name+" in print", picture, screen{int64(box.Width), int64(box.Height)}, "light")
}

// TestEmbed checks that one script tag turns a fenced code block on another origin into a figure. The test reaches
// a goal with the mouse, and the host page must receive the events.
func TestEmbed(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := openForeignPage(t, fmt.Sprintf(article, sharingScript(3, 2)+threeShare, s.url), s.url)
	b.until("the figure is there", `told.some(([name, { height }]) => name === "ready" && height > 200)`)
	var frame struct{ X, Y, Width, Height float64 }
	b.eval(&frame, `(() => { const { x, y, width, height } = document.querySelector("partita-embed").getBoundingClientRect(); return { x, y, width, height } })()`)
	if frame.Height != 470 || frame.Width < 600 {
		t.Errorf("the figure has %v x %v pixels, want a width of at least 600 and a height of 470", frame.Width, frame.Height)
	}
	b.check("the figure has replaced the code block", `!partitaTest.find("pre")`)

	t.Log("the wheel goes through")
	b.do(func(ctx context.Context, tab *chromedp.Target) (chromedp.Void, error) {
		// DeltaX is not 0, because a zero is omitted from the JSON and Chromium requires the field.
		_, err := cdp.Call(ctx, tab, input.DispatchMouseEvent, input.DispatchMouseEventParams{Type: input.DispatchMouseEventTypeMouseWheel, X: frame.X + 200, Y: frame.Y + 200, DeltaX: 0.01, DeltaY: 120})
		return chromedp.Void{}, err
	})
	b.until("the page has scrolled", `scrollY > 100`)
	b.eval(nil, `scrollTo(0, 0)`)

	t.Log("Tab stops once")
	b.focus("#before")
	b.typeKeys(kb.Tab)
	b.until("the figure has the focus", `document.activeElement.closest("partita-embed")`)
	b.typeKeys(kb.Tab)
	b.until("it was passed", `document.activeElement.id === "after"`)

	t.Log("a goal is reached by pointer")
	b.addConsumer("partita-embed")
	b.until("the page hears of it", `["asked", "goal", "solved"].every((name) => told.some((t) => t[0] === name))`)
	var goal string
	b.eval(&goal, `told.find((t) => t[0] === "goal")[1].says`)
	if goal != "Three consumers share the partitions" {
		t.Errorf("the goal event has the text %q, want \"Three consumers share the partitions\"", goal)
	}

	t.Log("the element's methods")
	b.check("a line runs, a wrong one says so, and the figure begins again", `(async () => {
		const figure = document.querySelector("partita-embed");
		const members = async () => (await figure.state()).groups[0].members.length;
		if (await members() !== 3) return false;
		const ran = await figure.run("consumer add c9 group=billing topics=orders"), wrong = await figure.run("nonsense");
		const more = await members();
		await figure.reset();
		return !ran.failed && wrong.failed && more === 4 && await members() === 2;
	})()`)
}

// TestExtraEmbedOutOfSight checks that a figure's clock stops while the figure is scrolled out of view, and that
// state() still responds.
func TestExtraEmbedOutOfSight(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := openForeignPage(t, fmt.Sprintf(article, sharingScript(3, 2), s.url), s.url)
	const time = `await document.querySelector("partita-embed").state().then((s) => s.time)`
	b.until("it moves", `(async () => { const before = `+time+`; await new Promise(requestAnimationFrame); return before > 12000 && `+time+` > before })()`)
	b.eval(nil, `scrollTo(0, 2500)`)
	b.until("it stands", `(async () => {
		const before = `+time+`;
		for (let i = 0; i < 5; i++) await new Promise(requestAnimationFrame);
		return `+time+` === before;
	})()`)
	b.eval(nil, `scrollTo(0, 0)`)
	b.until("it goes on", `(async () => { const before = `+time+`; for (let i = 0; i < 2; i++) await new Promise(requestAnimationFrame); return `+time+` > before })()`)
}

// TestExtraEmbedsShareTheEngine checks that a page with several figures downloads the engine only once. One of the
// figures contains a link to a shared simulation instead of a script.
func TestExtraEmbedsShareTheEngine(t *testing.T) {
	t.Parallel()
	s := serve(t)
	const figure = `<partita-embed height="200"><pre>%s</pre></partita-embed>`
	figures := strings.Repeat(fmt.Sprintf(figure, "topic create orders"), 2) + fmt.Sprintf(figure, s.url+"/#script=topic%20create%20orders")
	b := openForeignPage(t, `<!doctype html><html lang="en"><title>Three</title><link rel="icon" href="data:,">`+figures+`<script src="`+s.url+`/embed.js"></script>`, s.url)
	b.until("all are there", `Promise.all([...document.querySelectorAll("partita-embed")].map((e) => e.state())).then((all) => all.length === 3 && all.every((s) => s.topics.length === 1))`)
	loaded := 0
	for _, address := range b.watch.requestedURLs() {
		if strings.Contains(address, ".wasm") {
			loaded++
		}
	}
	if loaded != 1 {
		t.Errorf("the engine was downloaded %d times, want once", loaded)
	}
}
