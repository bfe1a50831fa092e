package browser

import (
	"context"
	"fmt"
	"os"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/heapprofiler"
	"github.com/chromedp/cdproto/systeminfo"
	"github.com/chromedp/chromedp"
)

// BenchmarkFigures measures pages with one and with ten figures, each with two consumers and a producer. It
// scrolls to the end of the page and back. It reports the bytes downloaded, the frame rate during the scrolling,
// and the figures' memory use afterwards.
func BenchmarkFigures(b *testing.B) {
	for _, figures := range []int{1, 10} {
		b.Run(fmt.Sprint(figures), func(b *testing.B) { benchmarkFigures(b, figures) })
	}
}

// addFigures is JavaScript that adds figures to a same-origin page. It waits until all figures have loaded and
// returns the bytes that they downloaded.
const addFigures = `(async () => {
	const script = document.createElement("script");
	script.src = "/embed.js";
	document.head.append(script);
	for (let i = 0; i < %d; i++) {
		const text = document.createElement("p"), figure = document.createElement("partita-embed");
		text.textContent = "Text between figures. ".repeat(150);
		figure.textContent = %s;
		document.querySelector("main").append(text, figure);
	}
	await customElements.whenDefined("partita-embed");
	const figures = [...document.querySelectorAll("partita-embed")];
	for (const figure of figures) { figure.scrollIntoView(); await figure.state(); }
	return figures.flatMap((figure) => [...figure.querySelector("iframe").contentWindow.performance.getEntries()])
		.reduce((sum, entry) => sum + (entry.transferSize ?? 0), 0);
})()`

// scrollAll is JavaScript that scrolls to the end of the page and back in 600 animation frames. It returns the
// frame rate and the 99th percentile of the frame time.
const scrollAll = `(async () => {
	const count = 600, far = document.documentElement.scrollHeight - innerHeight, took = [];
	let before = await new Promise(requestAnimationFrame);
	for (let i = 0; i < count; i++) {
		scrollTo({ top: far * (1 - Math.abs(1 - 2 * i / count)), behavior: "instant" });
		const now = await new Promise(requestAnimationFrame);
		took.push(now - before);
		before = now;
	}
	took.sort((a, b) => a - b);
	return { Rate: count * 1000 / took.reduce((a, b) => a + b), Worst: took[Math.floor(count * 0.99)] };
})()`

func benchmarkFigures(b *testing.B, figures int) {
	var bytes, memory float64
	var scrolled struct{ Rate, Worst float64 }
	for b.Loop() {
		browser, stop, err := launch() // a separate browser, so that only this page's memory is measured
		if err != nil {
			b.Fatal(err)
		}
		tab := visitIn(b, serve(b), browser).on(screen{1000, 700}).open("/about")
		before := pageMemory(b, browser, tab)
		tab.eval(&bytes, fmt.Sprintf(addFigures, figures, quote(sharingScript(3, 2))))
		tab.eval(&scrolled, scrollAll)
		memory = pageMemory(b, browser, tab) - before
		tab.leave()
		stop()
	}
	b.ReportMetric(bytes/1000, "kB-loaded")
	b.ReportMetric(memory, "MB-more")
	b.ReportMetric(scrolled.Rate, "frames/s")
	b.ReportMetric(scrolled.Worst, "ms-frame-p99")
	b.ReportMetric(0, "ns/op")
}

// pageMemory returns the memory of the browser's renderer processes in MB, after a garbage collection in page. It
// uses PSS, which divides shared memory among the processes.
func pageMemory(b *testing.B, browser context.Context, page *tab) (mb float64) {
	b.Helper()
	page.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, heapprofiler.CollectGarbage, cdp.Empty{})
		return chromedp.Void{}, err
	})
	all, err := chromedp.CallBrowser(browser, systeminfo.GetProcessInfo, cdp.Empty{})
	if err != nil {
		b.Fatal(err)
	}
	for _, process := range all.ProcessInfo {
		if process.Type != "renderer" {
			continue
		}
		text, err := os.ReadFile(fmt.Sprintf("/proc/%d/smaps_rollup", process.ID))
		if err != nil {
			b.Fatal(err)
		}
		_, size, _ := strings.Cut(string(text), "\nPss:")
		var kb float64
		if _, err := fmt.Sscan(size, &kb); err != nil {
			b.Fatal(err)
		}
		mb += kb / 1024
	}
	return mb
}
