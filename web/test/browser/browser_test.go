package browser

import (
	"context"
	"fmt"
	"net/http"
	"os"
	"os/exec"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/browser"
	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/target"
	"github.com/chromedp/chromedp"
)

// browsers lists the executable names under which Chromium can be installed.
var browsers = []string{"chromium-headless-shell", "chromium", "chromium-browser", "google-chrome"}

// chromium returns the path of the browser. If no browser is installed, the tests fail instead of being skipped.
func chromium() (string, error) {
	for _, name := range browsers {
		if path, err := exec.LookPath(name); err == nil {
			return path, nil
		}
	}
	return "", fmt.Errorf("no Chromium is installed, and these tests need one: apt-get install chromium, or make install-browser")
}

// flags are the command-line flags for every test browser. They make rendering predictable and turn off background
// requests.
//
// Only localhost resolves, so a request to another host fails even if no test notices it. The address bar's
// suggestion popups are disabled, because each window would load two of them, which costs a second of CPU time.
// Visitors prefer reduced motion unless a test calls withMotion, because animations without a GPU cost most of a core.
// Most tabs live for seconds, so V8 optimizes only the hottest functions of the engine.
var flags = map[string]any{
	"headless":                      true,
	"no-sandbox":                    true,
	"disable-gpu":                   true,
	"disable-quic":                  true,
	"no-first-run":                  true,
	"no-default-browser-check":      true,
	"disable-background-networking": true,
	"disable-component-update":      true,
	"disable-sync":                  true,
	"disable-default-apps":          true,
	"disable-extensions":            true,
	"disable-breakpad":              true,
	"disable-dev-shm-usage":         true,
	"disable-popup-blocking":        true,
	"disable-features":              "WebUIOmniboxPopup,WebUIOmniboxAimPopup,AutofillServerCommunication",
	"force-prefers-reduced-motion":  true,
	"hide-scrollbars":               true,
	"js-flags":                      "--wasm-lazy-validation --wasm-tiering-budget=200000000",
	"mute-audio":                    true,
	"force-color-profile":           "srgb",
	"host-resolver-rules":           "MAP * ~NOTFOUND, EXCLUDE 127.0.0.1, EXCLUDE localhost",
	"window-size":                   "1440,900",
}

// launch starts a browser with a temporary profile. The returned function ends the browser and deletes the
// profile.
func launch() (ctx context.Context, stop func(), err error) {
	path, err := chromium()
	if err != nil {
		return nil, nil, err
	}
	options := []chromedp.ExecAllocatorOption{chromedp.ExecPath(path)}
	for name, value := range flags {
		options = append(options, chromedp.Flag(name, value))
	}
	allocated, release := chromedp.NewExecAllocator(context.Background(), options...)
	ctx, cancel := chromedp.NewContext(allocated, chromedp.WithErrorf(func(string, ...any) {}))
	stop = func() { cancel(); release() }
	if err := chromedp.Do(ctx); err != nil {
		stop()
		return nil, nil, fmt.Errorf("starting %s: %w", path, err)
	}
	return ctx, stop, nil
}

// shared is the browser that all tests use. Each visitor has a separate profile in it.
var shared struct {
	once sync.Once
	ctx  context.Context
	stop func()
	err  error
}

func TestMain(m *testing.M) {
	// Tests restart servers on the same port. A kept connection would lead to the stopped server, and net/http does
	// not repeat a POST that fails on such a connection.
	http.DefaultTransport.(*http.Transport).DisableKeepAlives = true
	code := m.Run()
	os.RemoveAll(exported.dir)
	if shared.stop != nil {
		shared.stop()
	}
	os.Exit(code)
}

// visitor is a simulated user with a separate browser profile. Only the tabs of the same visitor share storage.
type visitor struct {
	t            testing.TB
	server       *server
	ctx          context.Context
	profile      cdp.BrowserContextID
	media        map[string]string                // the CSS media features of each new tab
	setupActions []chromedp.Action[chromedp.Void] // actions that run in each new tab before it navigates
}

// visit returns a visitor with an empty profile, in the shared browser.
func visit(t testing.TB, s *server) *visitor {
	t.Helper()
	shared.once.Do(func() { shared.ctx, shared.stop, shared.err = launch() })
	if shared.err != nil {
		t.Fatal(shared.err)
	}
	return visitIn(t, s, shared.ctx)
}

func visitIn(t testing.TB, s *server, ctx context.Context) *visitor {
	t.Helper()
	made, err := chromedp.CallBrowser(ctx, target.CreateBrowserContext, target.CreateBrowserContextParams{
		ProxyServer: s.proxy, ProxyBypassList: "<-loopback>", // use the proxy for localhost, too
	})
	if err != nil {
		t.Fatal("creating a browser profile:", err)
	}
	// Grant clipboard access in advance, because a headless browser cannot show a permission prompt.
	copies := browser.SetPermissionParams{
		BrowserContextID: made.BrowserContextID, Setting: browser.PermissionSettingGranted,
		Permission: &browser.PermissionDescriptor{Name: "clipboard-write"},
	}
	if _, err := chromedp.CallBrowser(ctx, browser.SetPermission, copies); err != nil {
		t.Fatal("granting clipboard access:", err)
	}
	t.Cleanup(func() {
		params := target.DisposeBrowserContextParams{BrowserContextID: made.BrowserContextID}
		if _, err := chromedp.CallBrowser(ctx, target.DisposeBrowserContext, params); err != nil && ctx.Err() == nil {
			t.Error("closing a profile:", err)
		}
	})
	return &visitor{t: t, server: s, ctx: ctx, profile: made.BrowserContextID, media: map[string]string{}}
}
