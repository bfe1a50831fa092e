package browser

import (
	"io"
	"net/http"
	"net/http/httptest"
	"net/url"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// JavaScript expressions about the editor.
const (
	editorText     = `document.querySelector("partita-take").text`
	editorReviewed = `document.querySelector("partita-desk").ariaBusy === "false"`
	editorCode     = `document.querySelector(".save-picture textarea").value`
)

// foreignPage is a third-party page that records the messages of its figures. The code of a figure follows it.
const foreignPage = `<!doctype html><html lang="en"><meta charset="utf-8"><title>A course</title><link rel="icon" href="data:,">
<script>globalThis.told = []; addEventListener("message", (e) => told.push(e.data.partita))</script>`

// untilReviewed waits until the editor has reviewed a draft that contains the text.
func (b *tab) untilReviewed(text string) {
	b.t.Helper()
	b.until("the editor has reviewed "+text, editorText+`.includes(`+quote(text)+`) && `+editorReviewed)
}

// TestEditorFromNothing follows an author from an empty page to a figure in another site. On the way, the goal is
// reached first by waiting and then by no button, and the author accepts each repair.
func TestEditorFromNothing(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := visit(t, s).on(laptop).open("/embed")
	b.click(".segments button", "Script")
	b.click(".tools button", "Open")
	b.click("#examples button", "An empty page")
	for _, next := range [][2]string{{"A topic", "topic create"}, {"A producer", "producer add"}, {"A consumer", "consumer add c1"}} {
		b.click(".gloss button", next[0])
		b.until("the draft has "+next[1], editorText+`.includes(`+quote(next[1])+`)`)
	}
	b.paste("advance soon")
	b.until("the line is marked as wrong", `partitaTest.find(".editor .error", "advance soon") && partitaTest.find(".gloss .error", "soon is not a duration")`)
	b.typeKeys(kb.Backspace + kb.Backspace + kb.Backspace + kb.Backspace)
	b.paste("1s\ngoal \"One reads\" topic orders partitions=3\n# button: none")
	b.untilReviewed("# button: none")
	b.click(".others button", "Line 5: No button reaches this goal.")
	b.click(".gloss button", "Leave it")
	b.until("the warning is gone", `!partitaTest.find("partita-desk .warning")`)

	b.eval(nil, `(() => { const field = document.querySelector(".editor textarea"); field.focus(); field.select() })()`)
	b.paste("topic create orders partitions=3\nconsumer add c1 group=billing topics=orders\n# button: consumer add\ngoal \"One reads\" group billing members=1")
	b.untilReviewed("members=1")
	b.until("the goal is reached by waiting", `partitaTest.find(".editor .warning", "members=1") && partitaTest.find(".gloss h2", "reached by waiting")`)
	b.click(".gloss .primary", "Ask for members=2")
	b.untilReviewed(`goal "Two reads" group billing members=2`)
	b.click(".editable button", "Remove the button “Add a consumer”")
	b.untilReviewed("# button: none")
	b.until("no button reaches the goal", `partitaTest.find(".gloss h2", "No button reaches")`)
	b.click(".gloss .primary", "Add the button “Add a consumer”")
	b.untilReviewed("# button: consumer add")
	b.until("the goal is good", `partitaTest.find(".gloss .good + p", "consumer add") && partitaTest.find("partita-take .primary")`)

	b.goTo("/embed")
	b.untilReviewed("# button: consumer add\ngoal \"Two reads\"")
	b.saveFor("page")
	b.click(".save-picture [role=group] button", "HTML")
	b.until("the code is HTML", editorCode+`.startsWith("<partita-embed>")`)
	var code string
	b.eval(&code, editorCode)
	b.close()
	element, _, found := strings.Cut(code, `<script src="partita/embed.js"`)
	if !found || strings.Contains(code, "127.0.0.1") {
		t.Fatalf("the code does not load the downloaded folder:\n%s", code)
	}
	other := visit(t, &server{url: figureSite(t, false, element, func(string) {}).URL}).open("/")
	other.until("the figure is there", `told.includes("ready")`)
	other.until("its goal is open", `document.querySelector("partita-embed").state().then((s) => s.groups[0].members.length === 1 && !told.includes("goal"))`)
	other.eval(nil, `document.querySelector("partita-embed").run("consumer add c2 group=billing topics=orders")`)
	other.until("the goal is reached", `told.includes("solved")`)
}

// TestExtraEditorInAnExport opens the editor on a phone, in an exported site under a sub-path. Only this machine can open
// that site, so the editor's code must name the downloaded folder.
func TestExtraEditorInAnExport(t *testing.T) {
	t.Parallel()
	b := visit(t, &server{url: serveExport(t).URL + "/some/where"}).on(phone).open("/embed/")
	b.click(".step .said", "Heron starts")
	b.click(".segments button", "Script")
	b.until("the selected line is explained", `partitaTest.find(".gloss h2", "Heron") && partitaTest.find(".gloss code", "kafka-console-consumer")`)
	b.until("its consumer has a ring", `partitaTest.find(".member[data-lit]", "Heron") && !partitaTest.find(".member[data-lit]", "Lynx")`)
	b.saveFor("page")
	b.until("the code names the folder", editorCode+`.includes('<script src="partita/embed.js"')`)
	b.click(".save-picture header form button", "")
	b.fits()
	b.audit("the script")
	b.click(".segments button", "Steps")
	b.fits()
	b.audit("the steps")
	b.chooseInMenu("한국어")
	b.until("the editor and its example are Korean", `partitaTest.find(".step .said", "키 ann") && partitaTest.find("partita-figure .title", "파티션")`)
}

// TestExtraEditorLesson checks that the editor shows a lesson's scenes and problems, and keeps the figure's draft meanwhile.
func TestExtraEditorLesson(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(laptop).open("/embed#script=" + url.PathEscape("topic create mine"))
	b.untilReviewed("topic create mine")
	b.click(".tools button", "Open")
	b.click("#examples button", "A lesson")
	b.untilReviewed("partita solution")
	b.until("the lesson is checked", `partitaTest.find(".others .good") && partitaTest.find(".scene", "Where will it be?")`)
	b.eval(nil, `(() => {
		const field = document.querySelector(".editor textarea"), at = field.value.indexOf("orders-0 end=2") + "orders-0 end=".length;
		field.focus();
		field.setSelectionRange(at, at + 1);
		field.dispatchEvent(new Event("selectionchange"));
	})()`)
	b.until("the right answer is marked", `partitaTest.find(".scene .right", "In the same one as before.")`)
	b.paste("3")
	b.untilReviewed("orders-0 end=3")
	b.until("the problem is in its line", `partitaTest.find(".gloss .error", "expected 3") && partitaTest.find(".others button", "none of these answers is right")`)
	b.click(".write button", "Write a figure")
	b.untilReviewed("topic create mine")
	b.click(".tools button", "Open")
	b.click("#examples button", "A broker dies")
	b.until("the example replaces the draft", editorText+`.includes("cluster brokers=3")`)
	b.click(".tools button", "Open")
	b.click("#examples button", "Your figure")
	b.until("the draft is back", editorText+`.includes("topic create mine")`)
}

// TestExtraEditorFromPlayground checks that the playground's menu opens its run in the editor, and that the code for an
// iframe shows this run in another site.
func TestExtraEditorFromPlayground(t *testing.T) {
	t.Parallel()
	s := serve(t)
	b := visit(t, s).open("/playground#script=" + url.PathEscape(sharingScript(1, 1)))
	b.click(".actions button", "Send")
	b.click(".site-menu-button", "")
	editor := b.followNewTab("the editor", func() { b.click("#site-menu button", "Make a figure") })
	editor.untilReviewed("topic create orders")
	editor.untilReviewed("# view: topic")
	editor.until("the record is a step", `partitaTest.find(".step:nth-child(3) .said", "Send cake with the key ann")`)
	editor.saveFor("page")
	editor.click(".save-picture [role=group] button", "iframe")
	editor.until("the iframe is lower than usual", `Number(/^<iframe .* height="(\d+)"/.exec(`+editorCode+`)?.[1]) < 400`)
	var code string
	editor.eval(&code, editorCode)
	file := editor.savedPicture(".html")
	editor.close()
	b.close()
	site := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.URL.Path == "/figure.html" {
			w.Write(file)
		} else {
			io.WriteString(w, foreignPage+code)
		}
	}))
	t.Cleanup(site.Close)
	other := visit(t, &server{url: site.URL}).open("/")
	other.until("the figure is there", `told.includes("ready")`)
}
