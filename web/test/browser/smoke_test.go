//go:build browsers

package browser

import (
	"bytes"
	_ "embed"
	"fmt"
	"image/png"
	"io"
	"net/http"
	"net/http/httptest"
	"net/http/httputil"
	"net/url"
	"os"
	"os/exec"
	"path/filepath"
	"strings"
	"sync"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/room/capture"
	"partita/web/site/page"
)

// TestSmoke checks the main function of each page in Firefox and WebKit. All other browser tests run in Chromium.
func TestSmoke(t *testing.T) {
	for name, start := range map[string]func(testing.TB) remote{"firefox": startFirefox, "webkit": startWebKit} {
		t.Run(name, func(t *testing.T) {
			s := serve(t)
			g := &guest{t, name, start(t), startFaultProxy(t, s)}

			t.Log("the first view takes an order, and leads to the playground")
			b := g.open("/")
			b.click(".order:not([inert]) button", "Send your order")
			b.untilText("Add a second reader")
			b.click("header a", "Playground")
			b.until("the playground is drawn", `partitaTest.find(".member", "Lynx")`)

			t.Log("the playground moves, and answers what is typed")
			b.eval(nil, `globalThis.picture = document.querySelector("svg.picture").innerHTML`)
			b.until("the picture changes", `document.querySelector("svg.picture").innerHTML !== picture`)
			b.line("kafka-topics --list")
			b.until("the console answers", `partitaTest.find(".console .answer", "orders")`)
			b.click("button.play", "Pause")
			g.checkLayout(b, "playground")
			b.leave() // each animating window slows down the other windows

			t.Log("two windows share the partitions of a room, and process its records")
			stage := g.open("/room/main")
			first, second := g.open(longSeat), g.open(longSeat)
			s.untilShares(3, 3)
			s.script("main", "producer add p1 topic=orders rate=20/s keys=truck-10..truck-15")
			stage.until("the stage shows both", shares(3, 3))
			for _, seat := range []*tab{first, second} {
				seat.untilText("You own 3 of 6 partitions.")
				seat.until("it has processed records", `partitaTest.processed() > 3`)
			}
			s.script("main", "producer remove p1")
			g.checkLayout(stage, "room")
			g.checkLayout(second, "seat")
			second.leave()
			// The consumer of the closed tab left the group explicitly, so the rebalance does not wait for its
			// session timeout.
			s.untilShares(6)
			first.untilText("You own 6 of 6 partitions.")
			first.leave()
			stage.leave()

			for _, path := range []string{"/about", "/differences"} {
				b := g.open(path)
				b.eval(nil, `document.querySelectorAll("details").forEach((e) => (e.open = true))`)
				g.checkLayout(b, path[1:])
				b.leave()
			}

			t.Log("the first picture of a page moves under the page's policy")
			b = g.open("/about")
			b.eval(nil, `fetch("/learn/read-again").then((r) => r.text()).then((text) => void (document.body.innerHTML = /<svg class="first-stage shapes wide.*?<\/svg>/s.exec(text)[0]))`)
			b.until("its records have arrived", `[...document.querySelectorAll(".moving .record")].filter((e) => getComputedStyle(e).visibility === "visible").length === 6`)
			b.leave()

			t.Log("a picture moves as an image")
			b = g.open("/about")
			b.eval(nil, `void (document.body.innerHTML = '<img src="/figures/rebalance.svg">')`)
			b.until("the picture is there", `document.querySelector("img").naturalWidth`)
			w := b.hands.(window)
			seen := map[string]bool{} // Loading can cause a few different screenshots, but not six.
			moves := func() bool {
				picture, err := w.picture(w.name)
				if err != nil {
					t.Fatal(err)
				}
				seen[string(picture)] = true
				return len(seen) >= 6
			}
			if !poll(moves) {
				t.Fatal("the picture stands still")
			}
			b.leave()

			t.Log("what goes wrong is heard")
			b = g.open("/about")
			b.eval(nil, `void (console.error("on purpose"), Promise.reject("on purpose"), setTimeout(() => { throw "on purpose" }))`)
			b.until("three faults are noted", `partitaFaults.length === 3 && partitaFaults.splice(0)`)
		})
	}
}

// TestSmokeWithoutAnimation checks that a program which cannot animate draws the last moment of each picture.
func TestSmokeWithoutAnimation(t *testing.T) {
	draw := func(file string) []byte {
		cmd := exec.Command("rsvg-convert")
		cmd.Stdin = strings.NewReader(file)
		picture, err := cmd.Output()
		if err != nil {
			t.Fatal("rsvg-convert:", err)
		}
		return picture
	}
	for _, p := range page.Pictures()[:12] {
		stills, _ := capture.Script(p.Script, capture.Options{})
		stills.Translate(texts.Plain)
		frames, picture := stills.Frames(), draw(stills.File())
		if !bytes.Equal(picture, draw(frames[len(frames)-1])) || bytes.Equal(picture, draw(frames[0])) {
			t.Errorf("rsvg-convert does not draw the last moment of %s", p.Name)
		}
		size, _ := png.DecodeConfig(bytes.NewReader(picture))
		checkScreenshot(t, p.Name, picture, screen{int64(size.Width), int64(size.Height)}, "light")
	}
}

// guest is a test user whose browser is controlled through WebDriver.
type guest struct {
	t       *testing.T
	browser string
	remote  remote
	url     string
}

// open opens a path of the server in a new window.
func (g *guest) open(path string) *tab {
	g.t.Helper()
	name, err := g.remote.open()
	if err != nil {
		g.t.Fatal(err)
	}
	b := &tab{t: g.t, hands: window{g.remote, name}, name: path}
	b.leave = sync.OnceFunc(func() {
		var faults []string
		b.eval(&faults, "partitaFaults")
		for _, fault := range faults {
			g.t.Errorf("page %s in %s %s", path, g.browser, fault)
		}
		if err := g.remote.close(name); err != nil {
			g.t.Error(err)
		}
	})
	g.t.Cleanup(b.leave)
	if err := g.remote.visit(name, g.url+path); err != nil {
		g.t.Fatal(err)
	}
	b.untilDrawn()
	return b
}

// checkLayout checks that the page fits a desktop window and a phone-sized window, or the smallest window that the
// browser allows. If PARTITA_SCREENSHOTS names a folder, it saves screenshots there.
func (g *guest) checkLayout(b *tab, page string) {
	g.t.Helper()
	w := b.hands.(window)
	for _, size := range []screen{phone, editor} {
		if err := w.resize(w.name, size); err != nil {
			g.t.Fatal(err)
		}
		b.untilDrawn()
		b.fits()
		folder := os.Getenv("PARTITA_SCREENSHOTS")
		if folder == "" {
			continue
		}
		picture, err := w.picture(w.name)
		if err == nil {
			name := fmt.Sprintf("%s-%s-%d.png", g.browser, page, size.width)
			err = os.WriteFile(filepath.Join(folder, name), picture, 0o644)
		}
		if err != nil {
			g.t.Error(err)
		}
	}
}

// faults is a script that records the errors of a page in the global partitaFaults.
//
//go:embed testdata/faults.js
var faults string

// startFaultProxy starts a reverse proxy for the server and returns its URL. The proxy injects the test scripts at
// the top of every page, because WebDriver does not report a page's errors.
func startFaultProxy(t *testing.T, s *server) string {
	server, err := url.Parse(s.url)
	if err != nil {
		t.Fatal(err)
	}
	mux := http.NewServeMux()
	mux.HandleFunc("/watch.js", func(w http.ResponseWriter, _ *http.Request) {
		w.Header().Set("Content-Type", "text/javascript")
		io.WriteString(w, faults+helpers)
	})
	mux.Handle("/", &httputil.ReverseProxy{
		Rewrite: func(r *httputil.ProxyRequest) {
			r.SetURL(server)
			r.Out.Host = r.In.Host // keep the proxy's host, because the page's security policy must name it
			if strings.Contains(r.In.Header.Get("Accept"), "text/html") {
				r.Out.Header.Del("Accept-Encoding")
			}
		},
		ModifyResponse: func(r *http.Response) error {
			if !strings.HasPrefix(r.Header.Get("Content-Type"), "text/html") {
				return nil
			}
			page, err := io.ReadAll(r.Body)
			r.Body.Close()
			r.Body = io.NopCloser(bytes.NewReader(bytes.Replace(page, []byte("<head>"), []byte(`<head><script src="/watch.js"></script>`), 1)))
			r.Header.Del("Content-Length")
			return err
		},
	})
	pages := httptest.NewServer(mux)
	t.Cleanup(pages.Close)
	return pages.URL
}
