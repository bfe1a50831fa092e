package browser

import (
	"fmt"
	"math"
	"testing"

	"github.com/chromedp/chromedp/kb"
)

// askInConsole types a line and waits until its answer is on the page.
func (b *tab) askInConsole(line string) {
	b.t.Helper()
	b.fill(".console input", "", line+kb.Escape+kb.Enter)
	b.until(line+" is answered", `(({ commands, isUpdatePending }) => !isUpdatePending && commands.entries.at(-1)?.lines === `+quote(line)+
		` && commands.entries.at(-1).results)(document.querySelector("partita-console")) && `+value+` === ""`)
}

// TestLongAnswer checks that the console shows only the beginning of a long output, and can save all of it as a
// file.
func TestLongAnswer(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.console()
	for _, line := range []string{"pause", "advance 2m", "show events"} {
		b.askInConsole(line)
	}
	b.until("300 lines are shown, and are copied as 300 lines", `(getSelection().selectAllChildren([...document.querySelectorAll(".console .answer")].at(-1)),
		getSelection().toString().trim().split("\n").length === 300)`)
	b.until("the way to the rest is in sight", `(({ top, bottom }, list) => top >= list.top - 1 && bottom <= list.bottom + 1)(
		partitaTest.find(".console .long", "only the beginning").getBoundingClientRect(), document.querySelector(".console .lines").getBoundingClientRect())`)
	b.audit("a long answer")
	b.eval(nil, `URL.createObjectURL = (blob) => { blob.text().then((text) => { globalThis.saved = text; }); return "#"; }; HTMLAnchorElement.prototype.click = () => {}`)
	b.click(".console .long button", "Save all as a file")
	b.until("the file has the whole answer", `document.querySelector("partita-console").commands.look("show events").then(({ text }) => text.length > 40000 && globalThis.saved === text + "\n")`)
	for _, size := range []screen{laptop, phone} {
		b.picture(t, "console-long", size, "light")
		b.picture(t, "console-long", size, "dark")
	}
}

// frameTime is a JavaScript expression for the mean duration of 120 animation frames, in ms.
const frameTime = `(async () => {
	for (let i = 0; i < 20; i++) await new Promise(requestAnimationFrame);
	const start = performance.now();
	for (let i = 0; i < 120; i++) await new Promise(requestAnimationFrame);
	return (performance.now() - start) / 120;
})()`

// BenchmarkFramesByConsoleText logs the frame rate after three "show events" commands. It uses simulations of
// three lengths, which give different amounts of console text. It also logs the exponent k in: frame time ~ (text
// length)^k. If k is 0, the amount of text does not affect the frame rate.
func BenchmarkFramesByConsoleText(b *testing.B) {
	for b.Loop() {
		var lastMs, lastLength float64
		for _, run := range []string{"1m", "10m", "120m"} {
			tab := visit(b, serve(b)).open("/")
			tab.untilMoving()
			tab.console()
			for _, line := range []string{"advance " + run, "show events", "help", "show events", "help", "show events"} {
				tab.askInConsole(line)
			}
			var ms, length, shown float64
			tab.eval(&ms, frameTime)
			tab.eval(&shown, `document.querySelector(".console .lines").textContent.length`)
			tab.eval(&length, `document.querySelector("partita-console").commands.look("show events").then(({ text }) => 3 * text.length)`)
			tab.leave()
			exponent := ""
			if lastMs > 0 {
				exponent = fmt.Sprintf(", exponent %.2f", math.Log(ms/lastMs)/math.Log(length/lastLength))
			}
			b.Logf("%s: %.0f characters answered, %.0f in the page, %.1f frames/s%s", run, length, shown, 1000/ms, exponent)
			lastMs, lastLength = ms, length
		}
	}
}
