package browser

import (
	"context"
	"net/http"
	"net/http/httptest"
	"strings"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/chromedp"
)

// TestWithoutScripts checks that a page with JavaScript disabled shows the initial state that the server rendered,
// and says that it needs scripts.
func TestWithoutScripts(t *testing.T) {
	t.Parallel()
	s := serve(t)
	s.script("main", "send orders tea", "consumer add c1 group=billing topics=orders", "consumer add c2 group=billing topics=orders")
	s.untilShares(3, 3)
	v := visit(t, s)
	v.setupActions = append(v.setupActions, func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
		return chromedp.Void{}, err
	})
	for path, texts := range map[string][]string{
		"/":               {"switch scripts on", "Group billing: Stable", "orders-0"},
		"/room/main":      {"switch scripts on", "Group billing: Stable", "Live room main", "This is the room as it was when you asked."},
		"/room/main/seat": {"needs scripts", "The group has 2 members now."},
		"/about":          {"About", "Licence"},
	} {
		t.Run(path, func(t *testing.T) {
			b := v.attachFor(t, path)
			b.watch.expect("/static/shared.") // the browser also blocks preloaded modules
			b.load(path)
			b.eval(nil, helpers)
			b.eval(nil, `document.querySelectorAll("details").forEach((d) => (d.open = true))`)
			for _, text := range texts {
				b.checkText(text)
			}
			var shapes int
			b.eval(&shapes, `[...document.querySelectorAll("svg.first-stage *")].filter((e) => partitaTest.shown(e)).length`)
			if path != "/about" && path != "/room/main/seat" && shapes < 20 {
				t.Errorf("the server-rendered picture has %d visible shapes, want at least 20", shapes)
			}
			b.fits()
		})
	}
}

// TestExtraFirstPictureMoves checks that the picture of the first page moves without JavaScript, and stands still with
// prefers-reduced-motion.
func TestExtraFirstPictureMoves(t *testing.T) {
	t.Parallel()
	s := serve(t)
	for _, still := range []bool{false, true} {
		v := visit(t, s)
		v.setupActions = append(v.setupActions, func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
			_, err := cdp.Call(ctx, t, emulation.SetScriptExecutionDisabled, emulation.SetScriptExecutionDisabledParams{Value: true})
			return chromedp.Void{}, err
		})
		if !still {
			v.withMotion()
		}
		b := v.attachFor(t, "still"+map[bool]string{true: " please"}[still])
		b.watch.expect("/static/shared.") // the browser also blocks preloaded modules
		b.load("/")
		var texts [2]string
		for i, second := range []string{"0.1", "8"} {
			b.eval(nil, `(() => { const svg = document.querySelector(".first-stage.wide"); svg.pauseAnimations(); svg.setCurrentTime(`+second+`) })()`)
			b.eval(&texts[i], `[...document.querySelectorAll(".first-stage text")].filter((e) => e.getClientRects().length && getComputedStyle(e).visibility === "visible").map((e) => e.textContent).join()`)
		}
		if texts[0] == "" || (texts[0] == texts[1]) != still {
			t.Errorf("reduced motion=%v: the picture shows %q, and 8 s later %q; want a change only without reduced motion", still, texts[0], texts[1])
		}
	}
}

// TestExtraEngineGoesOnFromThePicture holds the engine back until the picture of the first page has moved for 4 s.
func TestExtraEngineGoesOnFromThePicture(t *testing.T) {
	t.Parallel()
	site, arrives := serveExport(t).Config.Handler, make(chan struct{})
	slow := httptest.NewServer(http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if strings.HasSuffix(r.URL.Path, ".wasm.bin") {
			select {
			case <-arrives:
			case <-t.Context().Done():
			}
		}
		site.ServeHTTP(w, r)
	}))
	t.Cleanup(slow.Close)
	b := visit(t, &server{url: slow.URL + "/some/where"}).on(laptop).withMotion().attachFor(t, "a slow site")
	b.load("/")
	b.until("the picture has moved for 4 s", `partitaTest.find("button.play") && document.querySelector(".first-stage.wide").getCurrentTime() > 4`)
	b.pressMouse(".order button", "Send your order")
	b.until("the click is acknowledged", `partitaTest.find(".loading[role=status]", "Your click waits")`)
	// Note the first time that the engine shows.
	b.eval(nil, `(() => {
		const start = partitaTest.now();
		new MutationObserver(() => (globalThis.ahead ||= partitaTest.now() - start)).observe(document.querySelector(".now"), { subtree: true, characterData: true });
	})()`)
	close(arrives)
	b.until("the engine began at the picture's moment", `ahead >= 4000 && !document.querySelector(".first-stage, .loading")`)
	b.untilText("Add a second reader")
}
