package browser

import (
	"context"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/debugger"
	"github.com/chromedp/chromedp"
)

// TestSignal checks the attribute data-busy, on which all other tests rely. The test holds the answers of the room
// back, so it does not depend on the speed of the machine.
func TestSignal(t *testing.T) {
	t.Parallel()
	const isBusy = `document.documentElement.hasAttribute("data-busy")`
	const staysBusy = `(async () => {
		for (let i = 0; i < 10; i++) await new Promise(requestAnimationFrame);
		return ` + isBusy + `;
	})()`
	const isNarrow = `document.querySelector("svg.picture").viewBox.baseVal.width <= 1000`
	b := playground(t)
	b.check("the page has started", `partitaTest.find(".member", "Heron") && `+isPaused)
	for _, c := range []struct {
		name, result string
		act          func()
	}{
		{"a line", `partitaTest.find(".actions button", "Start Heron again")`, func() { b.pressMouse(".actions button", "Crash Heron") }},
		{"a view", `document.querySelector(".paper[data-view=brokers]")`, func() { b.pressMouse(".views button", "Brokers") }},
		{"a resize", isNarrow, func() { b.do(screen{1000, 700}.resize) }},
	} {
		resume := b.pauseWorker()
		c.act()
		b.check("the page is busy while the room has not answered "+c.name, staysBusy)
		// Look at the result in the same task in which the attribute goes.
		b.eval(nil, `new MutationObserver((_, observer) => {
			globalThis.wasDrawn = Boolean(`+c.result+`);
			observer.disconnect();
		}).observe(document.documentElement, { attributeFilter: ["data-busy"] })`)
		resume()
		b.untilDrawn()
		b.check("the result of "+c.name+" was drawn when the signal ended", "wasDrawn")
	}

	t.Log("the frames of a running room do not make the page busy")
	b.click("button.play", "Play")
	b.check("the clock runs", "!"+isPaused)
}

// pauseWorker pauses the tab's newest web worker with the debugger. The worker's thread stops, but the browser still
// answers WebSocket pings. The returned function resumes the worker.
func (b *tab) pauseWorker() (resume func()) {
	b.t.Helper()
	worker, cancel := workerContext(b.ctx, b.watch.worker())
	call := func(command func(ctx context.Context, t *chromedp.Target) error) {
		b.t.Helper()
		if err := chromedp.Do(worker, chromedp.Func(command)); err != nil {
			b.t.Fatal("a debugger command for the worker failed: ", err)
		}
	}
	paused := make(chan struct{}, 1)
	call(func(ctx context.Context, t *chromedp.Target) error {
		if err := chromedp.Listen(ctx, func(event any) {
			if _, ok := event.(*debugger.EventPaused); ok {
				paused <- struct{}{}
			}
		}); err != nil {
			return err
		}
		if _, err := cdp.Call(ctx, t, debugger.Enable, debugger.EnableParams{}); err != nil {
			return err
		}
		_, err := cdp.Call(ctx, t, debugger.Pause, cdp.Empty{})
		return err
	})
	select {
	case <-paused:
	case <-time.After(patience):
		b.t.Fatal("the worker did not pause")
	}
	return func() {
		call(func(ctx context.Context, t *chromedp.Target) error {
			_, err := cdp.Call(ctx, t, debugger.Disable, cdp.Empty{})
			return err
		})
		cancel()
	}
}
