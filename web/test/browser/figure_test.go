package browser

import (
	"fmt"
	"net/url"
	"strings"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// figure returns the URL path of a figure that runs script.
func figure(query, script string) string {
	return "/embed.html?" + query + "#script=" + url.PathEscape(script)
}

// sharingScript returns a script in which the given number of consumers share the partitions of one topic.
func sharingScript(partitions, consumers int) string {
	lines := []string{fmt.Sprintf("topic create orders partitions=%d", partitions), "producer add p1 topic=orders rate=9/s keys=truck-10..truck-39"}
	for i := range consumers {
		lines = append(lines, fmt.Sprintf("consumer add c%d group=billing topics=orders", i+1))
	}
	return strings.Join(append(lines, "advance 12s"), "\n")
}

const threeShare = "\ngoal \"Three consumers share the partitions\" group billing members=3 state=Stable\n# button: consumer add"

// TestFigureIsPlayed checks the controls of a figure. A click on a consumer shows its actions, and a second click
// hides them. The test crashes the consumer, and then continues the same run in the playground.
func TestFigureIsPlayed(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).on(screen{760, 400}).open(figure("start=click&lang=ko", sharingScript(3, 2)))
	b.check("it stands still, in Korean", `document.documentElement.lang === "ko" && partitaTest.find(".row button", "재생")`)
	b.checkTextLayout("a figure")
	b.audit("a figure")
	b.click(".member", "c2")
	b.check("it asks", `partitaTest.find(".news", "c2") && document.querySelector(".member[aria-pressed=true]")`)
	b.click(".member", "c2")
	b.check("it asks no more", `!document.querySelector(".row.asks")`)
	b.click(".member", "c2")
	b.click(".row.asks button", "c2 강제 종료")
	b.check("c2 has crashed", `document.querySelector(".picture .is-stopped")`)
	b.focus(".row a")
	b.until("the link has the run", `partitaTest.find(".row a").hash !== location.hash`)
	playground := b.followNewTab("the playground", func() { b.click(".row a", "") })
	playground.line("show script")
	playground.checkAnswer("consumer crash c2")
	playground.close()

	b.watch.expect("no verb")
	b.goTo(figure("", "topic create orders\nnonsense"))
	b.check("it says what is wrong with a script, and where", `partitaTest.find(".news.grave", "› nonsense")`)
}

// TestFigureSteps pauses a figure, goes back and goes on. The author's button must wait for the last step.
func TestFigureSteps(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).withMotion().open(figure("", sharingScript(2, 2)+
		"\n# caption: Both read.\nconsumer crash c2\n# caption: c2 is dead.\nsettle owners\n# caption: c1 reads all.\n# button: consumer add"))
	b.click(".player .toggle", "Pause")
	b.click(".player .dots button", "Step 2")
	b.until("the second step stands", `partitaTest.find(".news", "c2 is dead.") && document.querySelector(".picture .is-stopped")`)
	b.typeKeys(kb.ArrowLeft)
	b.until("c2 runs again", `partitaTest.find(".news", "Both read.") && !document.querySelector(".picture .is-stopped, .act:enabled")`)
	b.typeKeys(".")
	b.until("it has played to its end", `partitaTest.find(".news", "c1 reads all.") && document.querySelector(".act:enabled")`)
}

// TestExtraNamedButtons checks that a figure has exactly the buttons that its author lists. A quoted text before a
// script line becomes the button's label, and a line that fails shows its error.
func TestExtraNamedButtons(t *testing.T) {
	t.Parallel()
	b := visit(t, serve(t)).open(figure("buttons="+strings.ReplaceAll(`"Rush <b>hour</b>" producer set p1 rate=50/s; ;broker crash 101; consumer crash nobody`, " ", "%20"), sharingScript(3, 2)+"\npause"))
	b.check("there are three", `document.querySelectorAll(".row .act").length === 3`)
	b.click(".row .act", "Rush <b>hour</b>")
	b.check("the line has run, and has started the clock", `partitaTest.find(".row button", "Pause") && !partitaTest.find(".news.grave")`)
	b.click(".row .act", "Crash nobody")
	b.check("it says what is wrong", `partitaTest.find(".news.grave", "nobody")`)
	b.click(".row .act", "Crash broker 101")
	b.check("the button is the way back", `partitaTest.find(".row .act", "Start broker 101")`)
	b.click(".row .act", "Start broker 101")
	b.until("it runs again", `partitaTest.find(".row .act", "Crash broker 101")`)
}

// replicatedScript is a figure about two brokers, with a title and two buttons.
const replicatedScript = `# title: Two brokers hold each partition
# button: broker crash 101
# button: "Send tea; then wait" send orders tea
cluster brokers=2
topic create orders partitions=3 replication=2
producer add p1 topic=orders rate=2/s keys=truck-*
consumer add c1 group=billing topics=orders
advance 12s
goal "Broker 102 leads" leader orders-0 102
pause`

// TestExtraBlockOnASmallPhone checks a Markdown block in a text with margins, on a phone of 360 pixels. The figure must
// show its title, its buttons and its brokers, and must keep its colours on paper.
func TestExtraBlockOnASmallPhone(t *testing.T) {
	t.Parallel()
	b := visit(t, serveExportWith(t, "text.html", `<!doctype html><html lang="en"><meta charset="utf-8">
<meta name="viewport" content="width=device-width"><title>A text</title><link rel="icon" href="data:,">
<body style="margin: 0 24px"><pre><code class="language-partita">`+replicatedScript+`</code></pre>
<script src="embed.js"></script>`)).on(screen{360, 740}).attachFor(t, "a text")
	b.goTo("/text.html")
	const texts = `[...(document.querySelector("iframe")?.contentDocument?.querySelectorAll(%q) ?? [])].map((e) => e.textContent.trim()).join("|")`
	b.until("the title is shown", fmt.Sprintf(texts, "partita-figure > .title")+` === "Two brokers hold each partition"`)
	b.until("the author's buttons are shown", fmt.Sprintf(texts, ".act")+` === "Crash broker 101|Send tea; then wait"`)
	b.until("each partition has a leader and a follower", `["leader", "follower"].every((role) => frames[0].document.querySelectorAll(".picture .is-" + role).length === 3)`)
	b.do(emulateMedia("print"))
	b.until("backgrounds are printed", `frames[0].getComputedStyle(frames[0].document.querySelector("partita-stage")).printColorAdjust === "exact"`)
}

// TestExtraWrongButtonIsReported checks that a figure names a mistake in a button before a reader presses the button.
func TestExtraWrongButtonIsReported(t *testing.T) {
	t.Parallel()
	v := visit(t, serve(t))
	for address, want := range map[string]string{
		figure("", "# button: consumer crsh c1\n"+sharingScript(1, 1)): "Did you mean consumer crash?",
		figure("buttons=consumer+crash+c7", sharingScript(1, 1)):       "No consumer is called c7",
	} {
		b := v.attachFor(t, want)
		b.goTo(address)
		b.until("the mistake is shown", `partitaTest.find(".news.grave", `+quote(want)+`)`)
	}
}

// TestExtraArticle reads the article in an exported site. Each figure must run and must have the buttons that the text
// mentions. After Heron crashes, the figure must show four records as read twice, as the text says.
func TestExtraArticle(t *testing.T) {
	t.Parallel()
	b := visit(t, &server{url: serveExport(t).URL + "/some/where"}).on(laptop).open("/learn/")
	b.click(".shelf a", "Do you prefer to read?")
	b.until("its figures run", `Promise.all([...document.querySelectorAll("partita-embed")].map((e) => e.state())).then((all) => all.length === 8 && all.every((s) => s.topics.length === 1))`)
	b.until("the figures have each button that the text mentions", `(() => {
		const named = [...document.querySelectorAll("iframe")].flatMap((e) => [...e.contentDocument.querySelectorAll(".row .act")].map((a) => a.textContent));
		return [...document.querySelectorAll("article em")].map((e) => e.textContent).every((text) => !/^(Add|Crash)/.test(text) || named.includes(text));
	})()`)
	b.eval(nil, `document.querySelectorAll("partita-embed")[5].scrollIntoView({ block: "center", behavior: "instant" })`)
	b.clickInFrame(5, ".dots button", "Step 3")
	b.until("four records are read twice", inFrame(5, ".picture text", "processed twice"))
	b.resize(phone)
	b.fits()
	b.audit("the article on a phone")
}
