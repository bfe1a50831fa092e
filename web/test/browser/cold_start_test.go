package browser

import (
	"context"
	"slices"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/log"
	"github.com/chromedp/cdproto/network"
	"github.com/chromedp/chromedp"

	"partita/static"
	"partita/static/statictest"
)

// coldStarts is the number of first visits that are measured, each with a new browser profile.
const coldStarts = 7

// BenchmarkColdStart measures first visits, each with an empty profile in a browser that is already running. It
// reports the time from the start of the navigation until:
//   - picture: the server-rendered picture is painted
//   - moving: a record first moves
//   - script: the page's JavaScript draws its first frame
//   - running: the engine in the browser produces its first frame
func BenchmarkColdStart(b *testing.B) {
	b.Run("here", func(b *testing.B) { benchmarkColdStart(b, "/", 1) })
	b.Run("page-4x-slower", func(b *testing.B) { benchmarkColdStart(b, "/", 4) }) // slows only the main thread, not the workers
	// A lesson's clock is paused until the user answers.
	b.Run("lesson", func(b *testing.B) { benchmarkColdStart(b, "/learn/next-offset", 1) })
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
	b.ReportMetric(0, "ns/op") // hide ns/op: the total time of seven visits is not useful
}

// coldStart makes one first visit and returns its timings, in milliseconds since the start of the navigation.
func coldStart(b *testing.B, s *server, path string, slower float64) (measured map[string]float64) {
	v := visit(b, s)
	v.setupActions = append(v.setupActions, func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: slower})
		return chromedp.Void{}, err
	})
	tab := v.attachFor(b, path)
	tab.do(disable(log.Disable, network.Disable))
	tab.load(path)
	if path != "/" {
		tab.untilLessonPart("the question")
		tab.click("partita-lesson .bets button", "")
	}
	tab.until("the engine runs", `performance.getEntriesByName("partita-running").length > 0`)
	tab.eval(&measured, `(() => {
		const at = (name) => performance.getEntriesByName(name)[0]?.startTime ?? 1e9;
		const picture = at("first-contentful-paint");
		return {
			picture, script: at("partita-first-frame"), running: at("partita-running"),
			moving: Math.max(picture, performance.getEntriesByType("navigation")[0].loadEventStart), // SVG starts to move at that event
		};
	})()`)
	tab.leave()
	return measured
}

// TestPanelsAreLight checks the download size of the panels that load after the first click on the stage.
// TestShellBudget in package web checks the page itself.
func TestPanelsAreLight(t *testing.T) {
	t.Parallel()
	const maxPanelsBytes = 40_000
	b := playground(t)
	b.eval(nil, `performance.clearResourceTimings()`)
	b.click(".member", "Heron")
	b.check("the member is explained", drawerExplains("Heron"))
	var loaded []string
	b.eval(&loaded, `performance.getEntriesByType("resource").map((r) => r.name)`)
	size := 0
	for _, address := range loaded {
		_, built, _ := strings.Cut(address, static.Prefix)
		size += statictest.PackedSize(t, built)
	}
	if size < 5_000 || size > maxPanelsBytes {
		t.Errorf("the panels have %d bytes, want between 5000 and %d: reduce their code, or change maxPanelsBytes in this test", size, maxPanelsBytes)
	}
}
