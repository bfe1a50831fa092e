package browser

import (
	"fmt"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// course is a format string for a third-party page that loads embed.js. Its arguments are the body and the URL of
// the Partita server.
const course = `<!doctype html><html lang="en"><meta charset="utf-8"><title>A course</title><link rel="icon" href="data:,">
<script>globalThis.told = []; for (const name of ["ready", "error"]) addEventListener("partita-" + name, (e) => told.push([name, e.detail]));</script>
%s<script src="%s/embed.js"></script>`

// TestExtraEmbedInMarkdown checks a <partita-embed> element that Markdown has wrapped in <p>. The browser closes the
// paragraph at <pre>, so the script lines end up after the element. The element must find them there, but must not
// use an unrelated code block as its script.
func TestExtraEmbedInMarkdown(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := openForeignPage(t, fmt.Sprintf(course, `<p><partita-embed title="Who reads trips"><pre>
topic create trips partitions=2</p>
<p>topic create more</pre></partita-embed></p>
<p><partita-embed></partita-embed></p>
<pre>ls -l</pre>`, s.url), s.url)
	b.until("its lines run", `document.querySelector("partita-embed").state().then((s) => s.topics.map((t) => t.name).sort().join() === "more,trips")`)
	b.check("they are not there twice", `!partitaTest.find("pre", "topic create trips")`)
	b.check("a screen reader says what it is", `document.querySelector("iframe").title === "Who reads trips"`)
	b.until("one without lines says so", `document.querySelectorAll("partita-embed")[1].shadowRoot.querySelector("p").innerText.includes("no lines yet")`)
	b.check("other code stays", `partitaTest.find("pre", "ls -l") && document.querySelectorAll("iframe").length === 1`)
}

// TestExtraEmbedLetsSlidesTurn checks that the keys for changing slides still reach the page after a click into a
// figure.
func TestExtraEmbedLetsSlidesTurn(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := openForeignPage(t, fmt.Sprintf(course, `<script>globalThis.pressed = []; document.addEventListener("keydown", (e) => pressed.push(e.key + e.keyCode))</script>
<a id="before" href="#">before</a><partita-embed><pre>`+sharingScript(3, 2)+`</pre></partita-embed>`, s.url), s.url)
	b.until("the figure is there", `told.some(([name]) => name === "ready")`)
	b.addConsumer("partita-embed")
	b.until("it was clicked", `document.activeElement.matches("iframe")`)
	b.typeKeys(kb.PageDown + kb.PageUp + kb.ArrowRight + "x" + kb.Escape)
	b.until("the deck hears its keys, and no others", `pressed.join() === "PageDown34,PageUp33,ArrowRight39,Escape27"`)

	t.Log("whoever goes into it by keyboard walks over its records with the arrows")
	b.eval(nil, `(() => { pressed.length = 0; document.querySelector("#before").focus() })()`)
	b.typeKeys(kb.Tab)
	b.until("the figure has the focus", `document.activeElement.matches("iframe")`)
	b.typeKeys(kb.Enter + kb.ArrowRight + kb.PageDown)
	b.until("only PageDown is the deck's", `pressed.at(-1) === "PageDown34" && !pressed.includes("ArrowRight39")`)
}

// TestExtraEmbedFollowsSwitches checks that a figure immediately follows the dark mode switch of MkDocs Material,
// Docusaurus and Bootstrap.
func TestExtraEmbedFollowsSwitches(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(screen{1000, 700}).open("/about")
	b.eval(nil, fmt.Sprintf(addFigures, 1, quote("topic create trips")))
	for tool, change := range map[string][2]string{
		"MkDocs Material": {`[data-md-color-scheme="slate"]`, `document.body.setAttribute("data-md-color-scheme", "slate")`},
		"Docusaurus":      {`[data-theme="dark"] body`, `document.documentElement.setAttribute("data-theme", "dark")`},
		"Bootstrap":       {`[data-bs-theme="dark"] body`, `document.documentElement.setAttribute("data-bs-theme", "dark")`},
	} {
		const looks = `document.querySelector("partita-embed iframe").contentDocument.documentElement.dataset.theme`
		b.eval(nil, `(() => {
			for (const element of [document.documentElement, document.body])
				for (const name of ["data-md-color-scheme", "data-theme", "data-bs-theme"]) element.removeAttribute(name);
			const sheet = new CSSStyleSheet();
			sheet.replaceSync('body { background: #fff !important } `+change[0]+` { background: #111 !important }');
			document.adoptedStyleSheets = [sheet];
		})()`)
		b.until(tool+" is light", looks+` === "light"`)
		b.eval(nil, change[1])
		b.until(tool+" is dark", looks+` === "dark"`)
	}
	t.Log("paper is white, unless the page prints its backgrounds, as slides do")
	for prints, want := range map[string]string{"economy": "light", "exact": "dark"} {
		b.eval(nil, `document.body.style.setProperty("print-color-adjust", "`+prints+`")`)
		b.until("with "+prints+" it is "+want, `(async () => {
			const page = document.querySelector("partita-embed iframe").contentWindow;
			await document.querySelector("partita-embed").state(); // it has heard of the look
			page.dispatchEvent(new page.Event("beforeprint"));
			const printed = page.document.documentElement.dataset.theme;
			page.dispatchEvent(new page.Event("afterprint"));
			return printed === "`+want+`" && page.document.documentElement.dataset.theme === "dark";
		})()`)
	}
}

// TestExtraEmbedOnPaper checks that every figure is printed as a picture, even if the user never scrolled to it. A
// figure that is not drawn yet is printed as a sentence with its URL. The script lines are never printed.
func TestExtraEmbedOnPaper(t *testing.T) {
	t.Parallel()
	s := serve(t)
	far := `<p style="height: 9000px"></p><partita-embed><pre>` + sharingScript(2, 1) + `</pre></partita-embed>`
	b := openForeignPage(t, fmt.Sprintf(course, `<style>body{background:#111;color:#eee}</style><partita-embed><pre>`+sharingScript(3, 2)+`</pre></partita-embed>`+far, s.url), s.url)
	const last = `[...document.querySelectorAll("partita-embed")].at(-1)`
	b.until("the far one is drawn, too", `partitaTest.shown(`+last+`.querySelector("iframe")) && `+last+`.shadowRoot.querySelector(".drawn")`)
	b.do(emulateMedia("print"))
	b.until("both are printed", `[...document.querySelectorAll("partita-embed")].every((e) => partitaTest.shown(e.querySelector("iframe"))) && !partitaTest.find("pre", "topic create")`)
	b.do(emulateMedia(""))

	b = openForeignPage(t, fmt.Sprintf(course, far, s.url), s.url)
	b.until("it is there", last+`?.querySelector("iframe")`)
	b.do(emulateMedia("print"))
	b.until("it is a sentence", last+`.shadowRoot.querySelector(".unseen").innerText.includes("See it move at http") && partitaTest.shown(`+last+`.shadowRoot.querySelector(".unseen")) && !partitaTest.find("pre", "topic create")`)
}
