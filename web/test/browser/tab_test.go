package browser

import (
	"context"
	_ "embed"
	"encoding/json"
	"strings"
	"sync"
	"testing"
	"time"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/css"
	"github.com/chromedp/cdproto/dom"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
)

// helpers is a script that defines partitaTest, the helper functions for the JavaScript expressions in tests.
//
//go:embed testdata/helpers.js
var helpers string

// tab is one page in a browser.
type tab struct {
	t       testing.TB
	ctx     context.Context
	hands   tabDriver
	name    string
	watch   *watch
	visitor *visitor
	media   map[string]string // the emulated CSS media features
	leave   func()            // closes the tab and reports its errors to the test
}

// open opens a path of the server in a new tab and waits until it is loaded.
func (v *visitor) open(path string) *tab {
	v.t.Helper()
	name, _, _ := strings.Cut(path, "#")
	b := v.attachFor(v.t, name)
	b.goTo(path)
	return b
}

// attachFor creates an empty tab that belongs to t, which can be a subtest of the visitor's test.
func (v *visitor) attachFor(t testing.TB, name string) *tab {
	t.Helper()
	return v.attach(t, name, chromedp.WithExistingBrowserContext(v.profile))
}

// attach creates an empty tab or connects to an existing tab, depending on the chromedp option. It then starts to
// record the tab's errors.
func (v *visitor) attach(t testing.TB, name string, where chromedp.ContextOption) *tab {
	t.Helper()
	w := newWatch(v.server, name)
	ctx, cancel := chromedp.NewContext(v.ctx, chromedp.WithListener(w.handleEvent), where)
	b := &tab{t: t, ctx: ctx, hands: devtools{ctx}, name: name, watch: w, visitor: v, media: map[string]string{}}
	w.setTab(ctx)
	b.leave = sync.OnceFunc(func() {
		w.leave()
		cancel()
		for _, complaint := range w.complaints() {
			t.Errorf("tab %s: %s", name, complaint)
		}
	})
	t.Cleanup(b.leave)
	if _, measures := t.(*testing.B); measures {
		b.prefer(motion, "no-preference")
	}
	b.addInitScript(helpers)
	b.do(disable(css.Disable, dom.Disable))
	b.do(v.setupActions...)
	for name, value := range v.media {
		b.prefer(name, value)
	}
	return b
}

// addInitScript registers a script that runs in every page that the tab loads, before the page's own scripts.
func (b *tab) addInitScript(script string) {
	b.t.Helper()
	b.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, page.AddScriptToEvaluateOnNewDocument, page.AddScriptToEvaluateOnNewDocumentParams{Source: script})
		return chromedp.Void{}, err
	})
}

// followNewTab calls the callback, which must open a new tab, and returns that tab. The new tab's errors are
// recorded only from the moment when the test attaches to it.
func (b *tab) followNewTab(name string, act func()) *tab {
	b.t.Helper()
	self := chromedp.FromContext(b.ctx).Target.TargetID
	found := chromedp.WaitNewTarget(b.ctx, func(info *target.Info) bool {
		return info.Type == "page" && info.TargetID != self && info.BrowserContextID == b.visitor.profile // parallel tests also open tabs
	})
	act()
	select {
	case id := <-found:
		made := b.visitor.attach(b.t, name, chromedp.WithTargetID(id))
		// Expect cache misses, because the debugger requests the style sheets that were loaded before it attached.
		made.watch.expect("ERR_CACHE_MISS")
		made.until("the new tab has its page", `location.href !== "about:blank"`)
		made.eval(nil, helpers)
		made.untilDrawn()
		return made
	case <-time.After(patience):
		b.t.Fatalf("tab %s: no new tab was opened", b.name)
		return nil
	}
}

// do runs chromedp actions and fails the test if an action fails.
func (b *tab) do(actions ...chromedp.Action[chromedp.Void]) {
	b.t.Helper()
	ctx, cancel := context.WithTimeout(b.ctx, patience)
	defer cancel()
	if chromedp.FromContext(b.ctx).Target == nil {
		// Use no timeout for the first call, because chromedp closes the tab when the context of that call ends.
		ctx = b.ctx
	}
	if err := chromedp.Do(ctx, actions...); err != nil {
		b.t.Fatalf("tab %s: %v", b.name, err)
	}
}

// bringToFront makes the tab the active tab of its window. The browser does not draw background tabs.
func (b *tab) bringToFront() {
	b.t.Helper()
	b.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, page.BringToFront, cdp.Empty{})
		return chromedp.Void{}, err
	})
}

// close closes the tab as a user would.
func (b *tab) close() {
	b.t.Helper()
	b.watch.leave()
	b.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, page.Close, cdp.Empty{})
		return chromedp.Void{}, err
	})
}

// eval evaluates a JavaScript expression in the page, awaits it if it is a promise, and decodes the result into
// the first argument, which can be nil.
func (b *tab) eval(into any, expression string) {
	b.t.Helper()
	if err := b.try(into, expression); err != nil {
		b.t.Fatalf("tab %s: evaluating %s: %v", b.name, expression, err)
	}
}

func (b *tab) try(into any, expression string) error {
	value, err := b.hands.evaluate(expression)
	if err != nil || into == nil {
		return err
	}
	if len(value) == 0 {
		value = []byte("null")
	}
	return json.Unmarshal(value, into)
}

// text returns the page's visible text, for use in failure messages.
func (b *tab) text() (text string) {
	if err := b.try(&text, `document.body.innerText`); err != nil {
		return err.Error()
	}
	return text
}

// quote returns text as a JavaScript string literal.
func quote(text string) string {
	literal, _ := json.Marshal(text)
	return string(literal)
}

// disable returns an action that turns off domains of the DevTools protocol. Their events slow a page down.
func disable(domains ...cdp.Command[cdp.Empty, cdp.Empty]) chromedp.Action[chromedp.Void] {
	return func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		for _, domain := range domains {
			if _, err := cdp.Call(ctx, t, domain, cdp.Empty{}); err != nil {
				return chromedp.Void{}, err
			}
		}
		return chromedp.Void{}, nil
	}
}
