package e2e

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"partita/static"
	"partita/static/statictest"
)

// coldStarts is how many fresh browsers are measured.
const coldStarts = 7

// watchPicture marks the first animation frame in which a record in flight of the first
// picture, which the server drew, is elsewhere than in the one before.
const watchPicture = `(() => {
	let from;
	const look = () => {
		const flight = document.querySelector(".first-stage.wide .flight")?.getBoundingClientRect();
		if (flight && from && (flight.x !== from.x || flight.y !== from.y)) {
			performance.mark("picture-moves");
			return;
		}
		from ??= flight;
		if (!performance.getEntriesByName("partita-first-frame").length) requestAnimationFrame(look);
	};
	requestAnimationFrame(look);
})()`

// BenchmarkColdStart measures a first visit to the playground, each with an empty profile
// in a browser that runs already: the time from the start of the navigation to the first
// picture, which the server drew, to the first in which a record in flight has moved, to
// the first that the page's own script drew, and to the first of the visitor's own engine.
func BenchmarkColdStart(b *testing.B) {
	b.Run("here", func(b *testing.B) { benchmarkColdStart(b, "/", 1) })
	b.Run("page-4x-slower", func(b *testing.B) { benchmarkColdStart(b, "/", 4) })          // its main thread: a browser slows no worker
	b.Run("lesson", func(b *testing.B) { benchmarkColdStart(b, "/learn/next-offset", 1) }) // whose clock stands until one guesses
}

func benchmarkColdStart(b *testing.B, path string, slower float64) {
	measured := map[string][]float64{}
	for b.Loop() {
		s := serve(b)
		for range coldStarts {
			for name, ms := range coldStart(b, s, path, slower) {
				measured[name] = append(measured[name], ms)
			}
		}
	}
	for name, list := range measured {
		slices.Sort(list)
		b.ReportMetric(list[len(list)/2], "ms-"+name+"-median")
		b.ReportMetric(list[0], "ms-"+name+"-min")
	}
	b.ReportMetric(0, "ns/op") // of seven visits: it says nothing
}

// coldStart is one visit. It gives milliseconds since the start of the navigation.
func coldStart(b *testing.B, s *server, path string, slower float64) (measured map[string]float64) {
	v := visit(b, s)
	v.looks = append(v.looks, func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: slower})
		return chromedp.Void{}, err
	}, func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: watchPicture})
		return chromedp.Void{}, err
	})
	tab := v.attachFor(b, path)
	tab.do(unwatched)
	tab.goTo(path)
	if path == "/" {
		tab.untilMoving()
	} else {
		tab.comesTo("the question")
		tab.click("partita-lesson .bets button", "")
		tab.until("its own engine runs", `performance.getEntriesByName("partita-running").length > 0`)
	}
	tab.eval(&measured, `(() => {
		const at = (name) => performance.getEntriesByName(name)[0]?.startTime ?? 1e9;
		const picture = at("first-contentful-paint");
		return {
			picture, script: at("partita-first-frame"), running: at("partita-running"),
			moving: Math.max(picture, Math.min(at("picture-moves"), at("partita-moving"))), // it is seen when it is painted
		};
	})()`)
	tab.leave()
	return measured
}

// unwatched stops what a browser tells about a page while it loads: a visitor has no debugger, and
// this one takes a third of the time to the first picture.
func unwatched(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
	for _, domain := range []cdp.Command[cdp.Empty, cdp.Empty]{css.Disable, dom.Disable, log.Disable, network.Disable} {
		if _, err := cdp.Call(ctx, t, domain, cdp.Empty{}); err != nil {
			return chromedp.Void{}, err
		}
	}
	return chromedp.Void{}, nil
}

// TestFirstVisitIsLight adds up what a first visit loads besides the engine: what is asked for
// before the stage is drawn, and what comes when one first asks about something on it.
func TestFirstVisitIsLight(t *testing.T) {
	t.Parallel()
	const shellMost, panelsMost = 60_000, 40_000
	b := playground(t)
	b.click(".member", "c1")
	b.until("it is told", about("c1"))
	var loaded []struct {
		Name string
		Size int  // of the body, as it came
		Late bool // asked for after the first picture
	}
	b.eval(&loaded, `(() => {
		const drawn = performance.getEntriesByName("partita-first-frame")[0].startTime;
		return [...performance.getEntriesByType("navigation"), ...performance.getEntriesByType("resource")]
			.map((r) => ({ Name: r.name, Size: r.encodedBodySize, Late: r.startTime >= drawn }));
	})()`)
	shell, panels := 0, 0
	for _, file := range loaded {
		if strings.HasSuffix(file.Name, ".wasm") {
			continue // cmd/bundle weighs it
		}
		size := file.Size
		if _, built, ok := strings.Cut(file.Name, static.Prefix); ok {
			size = statictest.PackedSize(t, built)
		}
		if file.Late {
			panels += size
		} else {
			shell += size
		}
	}
	if shell < 10_000 || shell > shellMost {
		t.Errorf("the page shell takes %d bytes, want at most %d", shell, shellMost)
	}
	if panels < 5_000 || panels > panelsMost {
		t.Errorf("what tells of the stage takes %d bytes, want at most %d", panels, panelsMost)
	}
	t.Logf("shell %d bytes, panels %d bytes", shell, panels)
}
