package browser

import (
	"context"
	"fmt"
	"math"
	"strings"
	"sync"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"
)

// measured holds the results of one measurement in the page.
type measured struct {
	Rate    float64 // frames of data per second
	Records float64 // records per second
	Pace    float64 // speed of the room's clock relative to real time
}

// busyScript returns a script with three brokers and two consumers that keep up.
func busyScript(partitions, rate int) string {
	return fmt.Sprintf(`clear
cluster brokers=3 latency=100ms
link latency=200ms
topic create orders partitions=%d replication=3
producer add p1 topic=orders rate=%d/s keys=truck-*
consumer add c1 group=billing topics=orders process=1ms auto.offset.reset=earliest
consumer add c2 group=billing topics=orders process=1ms auto.offset.reset=earliest
advance 20s`, partitions, rate)
}

// BenchmarkFrame measures the time of the page's main thread for each 1/60 s, in each view. It includes scripts,
// layout and painting. The case "million" measures whether the room keeps its pace at a million records a second.
func BenchmarkFrame(b *testing.B) {
	for _, c := range []struct {
		name             string
		partitions, rate int
	}{{"ordinary", 3, 6}, {"dense", 12, 400}, {"64-partitions", 64, 400}} {
		for _, view := range []string{"topic", "brokers"} {
			b.Run(c.name+"/"+view, func(b *testing.B) { benchmarkFrame(b, view, busyScript(c.partitions, c.rate)) })
		}
	}
	b.Run("million", func(b *testing.B) {
		lines := "clear\ntopic create orders partitions=64\n"
		for i := range 10 {
			lines += fmt.Sprintf("producer add p%d topic=orders rate=100000/s acks=1\n", i+1)
		}
		benchmarkFrame(b, "topic", lines+"consumer add c1 group=billing topics=orders process=0ms max.poll.records=10000 auto.offset.reset=latest\nadvance 4s")
	})
}

func benchmarkFrame(b *testing.B, view, lines string) {
	var m measured
	var busy float64
	for b.Loop() {
		tab := visit(b, serve(b)).on(laptop).open("/playground?view=" + view)
		tab.play(strings.TrimSpace(lines))
		before := tab.mainThreadMs()
		tab.eval(&m, watchFrames)
		busy = tab.mainThreadMs() - before
		tab.leave()
	}
	b.ReportMetric(busy/600, "ms/frame") // watchFrames takes 600 frames of the browser
	b.ReportMetric(m.Rate, "lists/s")
	b.ReportMetric(m.Records, "records/s")
	b.ReportMetric(m.Pace, "pace")
	b.ReportMetric(0, "ns/op")
}

// mainThreadMs returns the time for which the main thread of the tab has worked, in ms.
func (b *tab) mainThreadMs() (ms float64) {
	b.t.Helper()
	b.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		if _, err := cdp.Call(ctx, t, performance.Enable, performance.EnableParams{}); err != nil {
			return chromedp.Void{}, err
		}
		got, err := cdp.Call(ctx, t, performance.GetMetrics, cdp.Empty{})
		if err != nil {
			return chromedp.Void{}, err
		}
		for _, m := range got.Metrics {
			if m.Name == "TaskDuration" {
				ms = m.Value * 1000
			}
		}
		return chromedp.Void{}, nil
	})
	return ms
}

// watchFrames is a JavaScript expression that measures for ten seconds. It returns the frames drawn per second,
// the records appended per second, and the ratio of simulated to real time. The page shows none of these numbers, so
// this benchmark reads them from the session. No test may do that.
const watchFrames = `(async () => {
	const stage = document.querySelector("partita-stage"), { session } = document.querySelector("partita-app");
	let frames = 0;
	const draw = stage.draw.bind(stage);
	stage.draw = (frame) => {
		frames++;
		return draw(frame);
	};
	const records = () => session.frame.topics[0].records;
	const start = performance.now(), time = session.frame.time, first = records();
	await new Promise((done) => setTimeout(done, 10_000));
	const took = performance.now() - start;
	return { Rate: frames / took * 1000, Records: (records() - first) / took * 1000, Pace: (session.frame.time - time) / took };
})()`

// BenchmarkSharedRoom opens three tabs that show the same room without a server, and measures the frame rate of
// the slowest tab. The room produces and consumes 100,000 records a second.
func BenchmarkSharedRoom(b *testing.B) {
	lines := ""
	for i := range 10 {
		lines += fmt.Sprintf("producer add p%d topic=orders rate=10000/s acks=1\n", i+1)
	}
	lines += "consumer add c1 group=billing topics=orders process=0ms max.poll.records=10000 auto.offset.reset=latest"
	var worst measured
	for b.Loop() {
		v := visit(b, plainFiles(b)).on(editor)
		tabs := []*tab{v.open("/room.html"), v.open("/room.html?2"), v.open("/room.html?3")}
		tabs[0].play(lines)
		for _, tab := range tabs {
			tab.until("the records are read", `document.querySelector("partita-app").session.frame.marks.some((m) => m.position > 10_000 && m.lag < 100_000)`)
		}
		all := make([]measured, len(tabs))
		var wait sync.WaitGroup
		for i, tab := range tabs {
			wait.Go(func() { tab.eval(&all[i], watchFrames) })
		}
		wait.Wait()
		worst = all[0]
		for _, m := range all[1:] {
			worst = measured{Rate: min(worst.Rate, m.Rate), Records: min(worst.Records, m.Records), Pace: min(worst.Pace, m.Pace)}
		}
		for _, tab := range tabs {
			tab.leave()
		}
	}
	b.ReportMetric(worst.Rate, "frames/s")
	b.ReportMetric(worst.Records, "records/s")
	b.ReportMetric(worst.Pace, "pace")
	b.ReportMetric(0, "ns/op")
}

// frameTime is a JavaScript expression for the mean duration of 120 animation frames, in ms.
const frameTime = `(async () => {
	for (let i = 0; i < 20; i++) await new Promise(requestAnimationFrame);
	const start = performance.now();
	for (let i = 0; i < 120; i++) await new Promise(requestAnimationFrame);
	return (performance.now() - start) / 120;
})()`

// BenchmarkFramesByConsoleText logs the frame rate after three "show events" commands. It uses simulations of
// three lengths, which give different amounts of console text. It also logs the exponent k in: frame time ~ (text
// length)^k. If k is 0, the amount of text does not affect the frame rate.
func BenchmarkFramesByConsoleText(b *testing.B) {
	for b.Loop() {
		var lastMs, lastLength float64
		for _, run := range []string{"1m", "10m", "120m"} {
			tab := visit(b, serve(b)).open("/playground")
			for _, line := range []string{"advance " + run, "show events", "help", "show events", "help", "show events"} {
				tab.line(line)
			}
			var ms, length, shown float64
			tab.eval(&ms, frameTime)
			tab.eval(&shown, `document.querySelector(".console .lines").textContent.length`)
			length = float64(3 * len(tab.savedFile(".console .long button", "")))
			tab.leave()
			exponent := ""
			if lastMs > 0 {
				exponent = fmt.Sprintf(", exponent %.2f", math.Log(ms/lastMs)/math.Log(length/lastLength))
			}
			b.Logf("%s: %.0f characters answered, %.0f in the page, %.1f frames/s%s", run, length, shown, 1000/ms, exponent)
			lastMs, lastLength = ms, length
		}
	}
}
