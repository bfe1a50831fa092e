package browser

import (
	"fmt"
	"io"
	"net"
	"strings"
	"sync"
	"testing"
	"time"
)

// BenchmarkSlowLink measures first visits to a host without compression, through a link of limited speed. It reports
// the time until the picture moves, the time until the engine runs, and the bytes. Pack the site first:
// go run ./cmd/bundle -pack
func BenchmarkSlowLink(b *testing.B) {
	const runs = `performance.getEntriesByName("partita-running")[0]?.startTime`
	const loaded = `performance.getEntriesByType("navigation")[0].loadEventStart` // SVG elements start to move then
	site := serveExport(b).URL + "/some/where"
	embedded := figureSite(b, false, fmt.Sprintf(withPicture, sharingScript(3, 2))+
		`<script>addEventListener("partita-ready", () => (globalThis.ready ??= performance.now()))</script>`, func(string) {}).URL
	const image = `performance.getEntriesByType("resource").find((r) => r.name.endsWith(".svg") && r.initiatorType === "img").responseEnd`
	for _, page := range []struct{ name, url, moves, runs string }{
		{"start", site + "/", loaded, runs}, {"figure", embedded + "/", image, "globalThis.ready"},
		{"article", site + "/article.html", image, `document.querySelector("partita-embed").shadowRoot?.querySelector(".drawn") && performance.now()`},
	} {
		for name, speed := range map[string]link{"fast": {bitsPerSecond: 10e6, roundTrip: 40 * time.Millisecond}, "slow": {bitsPerSecond: 1.6e6, roundTrip: 150 * time.Millisecond}} {
			b.Run(page.name+"/"+name, func(b *testing.B) {
				for b.Loop() {
					host, path, _ := strings.Cut(strings.TrimPrefix(page.url, "http://"), "/")
					shaped := &shapedLink{link: speed}
					tab := visit(b, &server{url: "http://" + shaped.start(b, host)}).on(laptop).attachFor(b, page.name)
					tab.load("/" + path)
					tab.until("the engine runs", `globalThis.ranAt = `+page.runs)
					var ms [2]float64
					tab.eval(&ms, `[`+page.moves+`, ranAt]`)
					tab.leave()
					b.ReportMetric(ms[0], "ms-moves")
					b.ReportMetric(ms[1], "ms-runs")
					b.ReportMetric(float64(shaped.bytes)/1000, "kB")
				}
				b.ReportMetric(0, "ns/op")
			})
		}
	}
}

type link struct {
	bitsPerSecond float64
	roundTrip     time.Duration
}

// shapedLink is a TCP proxy whose connections share one link, so that workers and frames are slowed too.
type shapedLink struct {
	link
	mu    sync.Mutex
	free  time.Time // when the link has sent all bytes so far
	bytes int
}

// start returns the address that leads to the given address.
func (l *shapedLink) start(b *testing.B, to string) string {
	listener, err := net.Listen("tcp", "127.0.0.1:0")
	if err != nil {
		b.Fatal(err)
	}
	b.Cleanup(func() { listener.Close() })
	go func() {
		for near, err := listener.Accept(); err == nil; near, err = listener.Accept() {
			if far, err := net.Dial("tcp", to); err == nil {
				go l.pass(far, near, func(int) time.Duration { return l.roundTrip })
				go l.pass(near, far, l.take)
			}
		}
	}()
	return listener.Addr().String()
}

// take returns the time until n more bytes have crossed the link. A timer's delay is not lost.
func (l *shapedLink) take(n int) time.Duration {
	l.mu.Lock()
	defer l.mu.Unlock()
	if time.Since(l.free) > 20*time.Millisecond {
		l.free = time.Now()
	}
	l.bytes, l.free = l.bytes+n, l.free.Add(time.Duration(float64(8*n)/l.bitsPerSecond*float64(time.Second)))
	return time.Until(l.free)
}

func (l *shapedLink) pass(to io.WriteCloser, from io.Reader, delay func(n int) time.Duration) {
	defer to.Close()
	buffer := make([]byte, 8<<10)
	for n, err := from.Read(buffer); err == nil; n, err = from.Read(buffer) {
		<-time.After(delay(n))
		to.Write(buffer[:n])
	}
}
