package browser

import (
	"context"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"strings"
	"sync/atomic"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"

	"partita/web"
)

// TestPresenter checks that the pages work behind a reverse proxy with a path prefix. A visitor starts as a
// participant with limited controls, and joins as a consumer. The visitor then becomes a presenter with the link
// that the server printed.
func TestPresenter(t *testing.T) {
	t.Parallel()
	var behind atomic.Pointer[url.URL]
	proxy := httptest.NewServer(&httputil.ReverseProxy{Rewrite: func(r *httputil.ProxyRequest) { r.SetURL(behind.Load()) }})
	t.Cleanup(proxy.Close) // runs after the tabs are closed
	public, err := web.ParsePublic(proxy.URL + "/lab/")
	if err != nil {
		t.Fatal(err)
	}
	s := serveAs(&server{t: t, reach: web.Reach{Public: public}})
	behind.Store(&url.URL{Scheme: "http", Host: s.addr})

	v := visit(t, s)
	room := v.open("/room/main")
	room.until("it says what one is", `partitaTest.find("header a", "Participant")`)
	room.until("only records can be sent", `document.querySelectorAll(".group-actions button:not(.views *)").length === 1 && partitaTest.find(".group-actions button", "Send a record")`)
	room.click(".group-actions button", "Send a record")
	room.check("nothing else can be added", `document.querySelectorAll("partita-forms form").length === 1 && !document.querySelector("partita-forms [role=tab]")`)
	room.untilText("You are a participant")
	room.audit("for a participant")
	room.click("partita-forms button", "Send the record")
	s.untilRoom("main", "the record is there", func(v roomView) bool {
		n := int64(0)
		for _, p := range v.Topics["orders"].Partitions {
			n += p.EndOffset
		}
		return n == 1
	})
	seat := v.open("/room/main/seat")
	seat.untilText("You own 6 of 6 partitions.")

	form := v.open(strings.TrimPrefix(s.link, s.url))
	form.check("the key is in the form and nowhere else", `document.querySelector("[name=key]")?.value.length > 15 && location.hash === ""`)
	form.audit("with a key")
	form.click("button", "Present")
	form.until("a presenter is in the room, and may do more than send", `location.pathname === "/lab/room/main" && partitaTest.find(".group-actions button", "Cooperative")`)
	form.until("all forms are there", `document.querySelectorAll("partita-forms [role=tab]").length === 4`)
	form.untilText("Presenter")
	if r, err := http.Get(s.url + "/metrics"); err != nil || r.StatusCode != http.StatusUnauthorized {
		t.Errorf("GET /metrics without the presenter key: got %v, error %v, want status 401", r, err)
	}
}

// TestExtraLinksOfPresenters checks that the printed presenter link works only once, and that its secret is removed
// from the address bar at once. A presenter can create another link, with a QR code, for a phone. A presenter who
// opens the used link again is still a presenter.
func TestExtraLinksOfPresenters(t *testing.T) {
	t.Parallel()
	s := serveClass(t)
	printed := strings.TrimPrefix(s.link, s.url)
	laptop := visit(t, s).present(printed)
	laptop.check("she is in the room", `location.pathname === "/room/main"`)
	laptop.goTo(printed)
	laptop.check("she is a presenter still, and the secret is gone", `partitaTest.find("h2", "Your other devices") && location.hash === ""`)

	laptop.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		past, err := cdp.Call(ctx, t, page.GetNavigationHistory, cdp.Empty{})
		for _, entry := range past.Entries {
			if strings.Contains(entry.URL, "#") {
				laptop.t.Errorf("the tab's history contains %s, want no URL with the secret", entry.URL)
			}
		}
		return chromedp.Void{}, err
	})

	late := visit(t, s).present(printed)
	late.watch.expect("403")
	late.checkText("That key or link does not work")

	laptop.click("button", "Make a link")
	laptop.check("there is a code", `document.querySelector(".code svg")?.getBoundingClientRect().width > 100`)
	laptop.audit("with a link")
	var link string
	laptop.eval(&link, `document.querySelector(".code a").href`)
	visit(t, s).on(phone).present(link).check("her phone is in the room", `location.pathname === "/room/main"`)
}

// present opens a presenter's link and submits its form.
func (v *visitor) present(link string) *tab {
	v.t.Helper()
	b := v.open(strings.TrimPrefix(link, v.server.url))
	b.check("the secret is in the form and nowhere else", `document.querySelector("[name=key]").value.length > 15 && location.hash === ""`)
	b.click("button", "Present")
	return b
}
