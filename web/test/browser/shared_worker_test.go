package browser

import (
	"context"
	"net/http"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/page"
	"github.com/chromedp/chromedp"
)

// Seat URLs in an exported site.
const (
	sharedSeat      = "/seat.html" + longSession
	sharedSeatShort = "/seat.html" + shortSession
)

// plainFiles serves an exported site as static files, and fails the test on any other request. The file server is
// also the browser's proxy, so it sees every request of every worker, including requests to other hosts.
func plainFiles(t testing.TB) *server {
	t.Helper()
	files := serveExport(t)
	var mu sync.Mutex
	strays := map[string]bool{}
	serve, own := files.Config.Handler, files.Listener.Addr().String()
	files.Config.Handler = http.HandlerFunc(func(w http.ResponseWriter, r *http.Request) {
		if r.Host != own || r.Method != http.MethodGet {
			mu.Lock()
			defer mu.Unlock()
			strays[r.Method+" "+r.URL.String()] = true
			http.Error(w, "not here", http.StatusBadGateway)
			return
		}
		serve.ServeHTTP(w, r)
	})
	t.Cleanup(func() {
		mu.Lock()
		defer mu.Unlock()
		for stray := range strays {
			t.Errorf("the exported site sent the request %s, want only GET requests for its own files", stray)
		}
	})
	return &server{t: t, url: files.URL + "/some/where", proxy: files.URL}
}

// TestTabsWithoutAServer checks that the tabs of one browser form a consumer group when the site is served as
// static files. The tabs join, leave, freeze and rejoin as they do with a Partita server.
func TestTabsWithoutAServer(t *testing.T) {
	t.Parallel()
	v := visit(t, plainFiles(t))
	stage := v.open("/index.html")
	stage.click("header a", "Live room")
	stage.untilText("3 consumers share 6 partitions.")
	stage.audit("the room without a server")
	stage.play("consumer remove Heron\nconsumer remove Lynx\nconsumer remove Otter\nproducer remove shop")

	t.Log("three tabs take seats: two partitions each")
	a, b := v.open(sharedSeat), v.open(sharedSeatShort)
	stage.bringToFront()
	c := stage.followNewTab("seat", func() { stage.click("header a", "Take a seat") })
	for _, seat := range []*tab{a, b, c} {
		seat.untilText("You own 2 of 6 partitions.")
	}
	stage.bringToFront()
	stage.until("the stage shows three members with two partitions each", shares(2, 2, 2))
	stage.untilText("1 viewer · 3 tabs")

	t.Log("they process what is sent")
	stage.play(`producer add p1 topic=orders rate=20/s keys=rider-1..rider-60`)
	a.until("records come", `partitaTest.processed() > 10`)

	t.Log("one closes: the others share its partitions at once")
	c.close()
	stage.bringToFront()
	stage.until("two members own three each", shares(3, 3))

	t.Log("one is frozen: its session times out, and the other owns everything")
	b.bringToFront()
	b.click("button", "Freeze")
	stage.bringToFront()
	stage.until("one owns all", shares(6))
	a.untilText("You own 6 of 6 partitions.")
	b.bringToFront()
	b.click("button", "go on")
	b.untilText("You own 3 of 6 partitions.")

	t.Log("one is loaded again: it is the same one, and has its share at once")
	name := a.seatName()
	a.reload()
	a.untilText("You own 3 of 6 partitions.")
	if again := a.seatName(); again != name {
		t.Errorf("the seat's name changed from %s to %s after a reload", name, again)
	}
	stage.bringToFront()
	stage.until("two members own three each", shares(3, 3))
	stage.untilText("1 viewer · 2 tabs")
}

// TestExtraSharedRoomOutlivesTabs checks a room that runs in the browser without a server. The room must survive when
// the tab that created it closes, and when its only tab is reloaded. If the tab that runs the room crashes, the
// other tabs must connect to a new room.
func TestExtraSharedRoomOutlivesTabs(t *testing.T) {
	t.Parallel()
	files := plainFiles(t)
	v := visit(t, files)
	first := v.open("/room.html")
	first.play("topic create mine")
	second := v.open("/room.html")
	const same = `partitaTest.find("button.topic", "mine")`
	second.until("it is the same room", same)
	first.close()
	second.untilText("1 viewer")
	second.reload()
	second.until("it is the same room still", same)

	t.Log("a tab that runs a room crashes")
	v = visit(t, files)
	first = v.open("/room.html")
	seat := v.open(sharedSeat)
	seat.untilText("You own 6 of 6 partitions.")
	first.crash()
	third := v.open("/room.html?third")
	third.until("the seat has come back", shares(6))
	third.untilText("1 viewer · 1 tab")
}

// crash crashes the tab's renderer process.
func (b *tab) crash() {
	b.t.Helper()
	b.watch.leave()
	go chromedp.Do(b.ctx, chromedp.Func(func(ctx context.Context, t *chromedp.Target) error { // Page.crash never responds
		_, err := cdp.Call(ctx, t, page.Crash, cdp.Empty{})
		return err
	}))
}

// TestExtraNoSharedWorker checks that in a browser without SharedWorker the pages suggest "partita serve" instead.
func TestExtraNoSharedWorker(t *testing.T) {
	t.Parallel()
	v := visit(t, plainFiles(t))
	for _, path := range []string{"/room.html", sharedSeat} {
		b := v.attachFor(t, path)
		b.addInitScript(`delete globalThis.SharedWorker`)
		b.goTo(path)
		b.until("it says so", `partitaTest.find("[role=alert]")?.innerText.includes("partita serve")`)
		b.audit("without a SharedWorker")
	}
}
