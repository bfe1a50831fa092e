package browser

import (
	"context"
	"encoding/base64"
	"fmt"
	"testing"

	"github.com/chromedp/cdproto/cdp"
	"github.com/chromedp/cdproto/emulation"
	"github.com/chromedp/cdproto/performance"
	"github.com/chromedp/chromedp"

	"partita/engine/explain/frame"
)

// The load that the stage must be able to draw. benchScreen is a screen that is large enough to show all these
// record cells.
const (
	benchLogs    = 16 // with more partitions, the stage shows a list
	benchCells   = 40 // minimum number of record cells drawn for each log
	benchFlights = 500
	benchFrames  = 60 // number of distinct frames, shown in a loop
	benchShown   = 240
)

var benchScreen = screen{2720, 1240}

// crowdedFrame returns one frame of a series; the parameter step is the frame's index. From frame to frame, every
// partition grows and every in-flight record moves.
func crowdedFrame(logs, step int) *frame.Frame {
	f := &frame.Frame{Room: "main", Speed: 1000, Time: 60_000 + int64(step)*16, Viewers: 1,
		Brokers: []frame.Broker{{ID: 101, Up: true, Controller: true}},
		Topics:  []frame.Topic{{Name: "orders", Partitions: int32(logs), InView: true, Replicas: 1, MinISR: 1}},
	}
	for i := range 4 {
		f.Producers = append(f.Producers, frame.Producer{Name: fmt.Sprintf("p%d", i+1), Topic: "orders", Lines: []string{"no key", "acks=1"}, Rate: 1_000_000, ProducerID: -1})
	}
	group := frame.Group{Name: "billing", State: "Stable", Generation: 1, Protocol: "range", Hue: 1, Kind: "classic"}
	for i := range 8 {
		m := frame.Member{Name: fmt.Sprintf("c%d", i+1), ID: fmt.Sprintf("c%d-1", i+1), Status: "reading", Epoch: -1,
			Session: frame.Countdown{Left: int32(45_000 - step*16), Total: 45_000}, Poll: frame.Countdown{Left: 299_000, Total: 300_000}, InHand: int32(step)}
		for p := i * logs / 8; p < (i+1)*logs/8; p++ {
			m.Chips = append(m.Chips, frame.Chip{Partition: uint16(p)})
		}
		group.Members = append(group.Members, m)
	}
	for p := range logs {
		end := int64(1000 + step*(1+p%3))
		s := frame.Log{Partition: uint16(p), Leader: 101, LEO: end, HW: end - 1, LSO: end - 1, First: end - 200, LogStart: 0,
			Replicas: []frame.Replica{{Broker: 101, LEO: end, InSync: true, State: frame.ReplicaLeads, Diverged: -1}}}
		for o := s.First; o < end; o++ {
			k := uint32(o*7+int64(p)*3) % 6
			s.Cells = append(s.Cells, (k+1)<<16|uint32('1'+k))
		}
		f.Logs = append(f.Logs, s)
		f.Marks = append(f.Marks, frame.Mark{Log: uint16(p), Member: int32(p * 8 / logs), Committed: end - 20, Position: end - 4, Processed: end - 9, Lag: 20})
	}
	for i := range benchFlights {
		f.Flights = append(f.Flights, frame.Flight{Producer: uint16(i % 4), Log: uint16(i % logs), Records: 1, Lasts: 800,
			Progress: uint16((i*131 + step*1300) % 65536), Cell: uint32(1+i%6)<<16 | 'a'})
	}
	f.Groups = []frame.Group{group}
	return f
}

// loadCrowdedFrames encodes the series of frames from crowdedFrame, and stores it in the page's global variable
// "crowd".
func (b *tab) loadCrowdedFrames(logs int) {
	b.t.Helper()
	b.eval(nil, `globalThis.crowd = []`)
	for i := range benchFrames {
		b.eval(nil, fmt.Sprintf(`void crowd.push(Uint8Array.from(atob(%q), (c) => c.charCodeAt(0)))`, base64.StdEncoding.EncodeToString(frame.AppendFrame(nil, crowdedFrame(logs, i)))))
	}
}

// measured holds the results of one measurement in the page. Times are in ms.
type measured struct {
	Frames int
	Cells  int
	// Percentiles of the time to decode and draw one frame. P10 approximates the time on an idle machine.
	P10, P50, P99 float64
	Decode        float64 // mean time to decode one frame
	Rate          float64 // frames per second
	Long          int     // number of tasks longer than 50 ms
	AgeP50, AgeMs float64
	Records       float64 // records per second
	Pace          float64 // speed of the room's clock relative to real time
	Ages          int
}

// showKept is JavaScript that draws a sequence of frames from the global variable "crowd", with time jumps and
// theme changes. It then draws the same sequence without the stage's cache of record cells. It returns the number
// of distinct pictures and the indexes at which the two passes differ.
const showKept = `(async () => {
	const { session } = document.querySelector("partita-app"), stage = document.querySelector("partita-stage");
	session.source.close();
	session.pull = () => {};
	const draw = stage.draw.bind(stage);
	stage.draw = () => {};
	let now = performance.now();
	performance.now = () => now;
	const frames = crowd.map((bytes) => {
		const packet = new Uint8Array(bytes.length + 4).subarray(3);
		packet[0] = 68;
		packet.set(bytes, 1);
		session.receive(packet);
		return session.frame;
	});
	const show = async (anew) => {
		const pictures = [];
		for (const i of [2, 3, 1, 0, "dark", 4, 5, 44, 45, 6, 7, "light", 10, 11]) {
			if (typeof i === "string") {
				document.documentElement.dataset.theme = i;
				await new Promise((done) => setTimeout(done)); // the stage is told
				continue;
			}
			stage.stale ||= anew;
			for (let k = 0; k < 20; k++, now += 100) draw(frames[i], k === 0); // until nothing glides
			pictures.push(stage.querySelector("canvas.tapes").toDataURL());
		}
		return pictures;
	};
	const kept = await show(false), anew = await show(true);
	return { Different: new Set(kept).size, Wrong: kept.flatMap((picture, i) => (picture === anew[i] ? [] : [i])) };
})()`

// TestKeptCells checks that the stage draws the same picture with and without its cache of drawn record cells.
func TestKeptCells(t *testing.T) {
	t.Parallel()
	b := playground(t)
	b.loadCrowdedFrames(benchLogs)
	var got struct {
		Different int
		Wrong     []int
	}
	b.eval(&got, showKept)
	if len(got.Wrong) > 0 || got.Different != 12 {
		t.Errorf("got %d distinct pictures, want 12; pictures %v differ from a redraw without the cache, want none", got.Different, got.Wrong)
	}
}

const showFrames = `(async () => {
	const app = document.querySelector("partita-app"), stage = document.querySelector("partita-stage");
	const session = app.session;
	session.source.close();
	session.pull = () => {};
	session.pulledAt = Infinity; // no frame is late: each is drawn in an animation frame
	const draws = [], decodes = [];
	let long = 0;
	new PerformanceObserver((list) => long += list.getEntries().length).observe({ type: "longtask" });
	const draw = stage.draw.bind(stage);
	let decoded = 0, from = 0;
	stage.draw = (frame, fresh) => {
		const t = performance.now();
		draw(frame, fresh);
		if (fresh) draws.push(performance.now() - t + decoded);
	};
	const show = (i) => {
		const bytes = crowd[i %% crowd.length];
		const packet = new Uint8Array(bytes.length + 4).subarray(3); // as a worker's packets come
		packet[0] = 68;
		packet.set(bytes, 1);
		const t = performance.now();
		session.receive(packet);
		decoded = performance.now() - t;
		decodes.push(decoded);
	};
	// Until it is warm, and the stage has found its layout.
	for (let i = 0; i < 400 && (i < 40 || stage.layout.columns < %d); i++) { show(i); await new Promise(requestAnimationFrame); }
	await new Promise((done) => setTimeout(done, 300));
	draws.length = decodes.length = long = 0;
	const start = performance.now();
	for (let i = 0; i < %d; i++) { show(i); await new Promise(requestAnimationFrame); }
	const took = performance.now() - start;
	draws.sort((a, b) => a - b);
	return {
		Frames: draws.length, Cells: stage.layout.columns * stage.layout.rows.length,
		P10: draws[Math.floor(draws.length / 10)], P50: draws[draws.length >> 1], P99: draws[Math.floor(draws.length * 0.99)],
		Decode: decodes.reduce((a, b) => a + b, 0) / decodes.length, Rate: draws.length / took * 1000, Long: long,
	};
})()`

// BenchmarkFrame measures the cost of decoding and drawing a frame in the page. The cases are:
//   - here: as many growing logs as a large screen draws, and 500 records in flight
//   - 12800-cells: four times as many partitions, which are shown as a list
//   - 4x-slower: the first case with the page's CPU throttled to a quarter
//   - nothing-*: an almost empty screen, which shows the browser's own cost
//   - million: a running world with a million records per second
func BenchmarkFrame(b *testing.B) {
	b.Run("here", func(b *testing.B) { benchmarkFrame(b, benchLogs, 1) })
	b.Run("12800-cells", func(b *testing.B) { benchmarkFrame(b, 64, 1) })
	b.Run("4x-slower", func(b *testing.B) { benchmarkFrame(b, benchLogs, 4) })
	b.Run("nothing-here", func(b *testing.B) { benchmarkNothing(b, 1) })
	b.Run("nothing-4x-slower", func(b *testing.B) { benchmarkNothing(b, 4) })
	b.Run("million", benchmarkMillion)
}

func benchmarkFrame(b *testing.B, logs int, slower float64) {
	var sum measured
	var script float64
	for b.Loop() {
		tab := visit(b, serve(b)).on(benchScreen).open("/")
		tab.untilMoving()
		// The page scales up on a large screen. Reset the font size, so that it shows more cells instead.
		tab.eval(nil, `document.documentElement.style.fontSize = "16px"`)
		tab.loadCrowdedFrames(logs)
		tab.throttle(slower)
		before := tab.scriptMs()
		tab.eval(&sum, fmt.Sprintf(showFrames, benchCells, benchShown))
		script = (tab.scriptMs() - before) / float64(sum.Frames+40)
		tab.throttle(1)
		tab.leave()
	}
	if logs == benchLogs && sum.Cells < benchLogs*benchCells {
		b.Errorf("%d cells are drawn, want at least %d", sum.Cells, benchLogs*benchCells)
	}
	b.ReportMetric(sum.P10, "ms-script-p10")
	b.ReportMetric(sum.P50, "ms-script-p50")
	b.ReportMetric(sum.P99, "ms-script-p99")
	b.ReportMetric(sum.Decode, "ms-decode-mean")
	b.ReportMetric(script, "ms-all-script/frame")
	b.ReportMetric(sum.Rate, "frames/s")
	b.ReportMetric(float64(sum.Long), "long-tasks")
	b.ReportMetric(float64(sum.Cells), "cells")
	b.ReportMetric(0, "ns/op")
}

// showNothing is JavaScript that moves one small rectangle on each of two window-sized canvases and measures the
// frame rate.
const showNothing = `(async () => {
	document.body.replaceChildren();
	const contexts = [0, 1].map(() => {
		const canvas = document.createElement("canvas");
		[canvas.width, canvas.height] = [innerWidth, innerHeight];
		canvas.style.position = "absolute";
		canvas.style.inset = "0";
		document.body.append(canvas);
		return canvas.getContext("2d");
	});
	let long = 0;
	new PerformanceObserver((list) => long += list.getEntries().length).observe({ type: "longtask" });
	const show = (i) => contexts.forEach((ctx, n) => {
		ctx.clearRect((i - 1) * 5, 100 * n, 20, 20);
		ctx.fillRect(i * 5, 100 * n, 20, 20);
	});
	for (let i = 0; i < 40; i++) { show(i); await new Promise(requestAnimationFrame); }
	long = 0;
	const start = performance.now();
	for (let i = 40; i < 40 + %[1]d; i++) { show(i); await new Promise(requestAnimationFrame); }
	return { Frames: %[1]d, Rate: %[1]d / (performance.now() - start) * 1000, Long: long };
})()`

// benchmarkNothing measures the frame rate of an almost empty screen. This is the upper bound for the other
// benchmark cases.
func benchmarkNothing(b *testing.B, slower float64) {
	var m measured
	for b.Loop() {
		tab := visit(b, serve(b)).on(benchScreen).open("/about")
		tab.throttle(slower)
		tab.eval(&m, fmt.Sprintf(showNothing, benchShown))
		tab.throttle(1)
		tab.leave()
	}
	b.ReportMetric(m.Rate, "frames/s")
	b.ReportMetric(float64(m.Long), "long-tasks")
	b.ReportMetric(0, "ns/op")
}

// throttle slows down the page's main thread by the factor rate.
func (b *tab) throttle(rate float64) {
	b.t.Helper()
	b.do(func(ctx context.Context, t *chromedp.Target) (chromedp.Void, error) {
		_, err := cdp.Call(ctx, t, emulation.SetCPUThrottlingRate, emulation.SetCPUThrottlingRateParams{Rate: rate})
		return chromedp.Void{}, err
	})
}

// scriptMs returns the total JavaScript execution time of the tab, in ms.
func (b *tab) scriptMs() (ms float64) {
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
			if m.Name == "ScriptDuration" {
				ms = m.Value * 1000
			}
		}
		return chromedp.Void{}, nil
	})
	return ms
}

// watchAges is JavaScript that measures for ten seconds how old each frame is when it is drawn. Each frame carries
// the room's time. Ages are relative to the frame that arrived with the shortest delay.
//
// The measurement starts three seconds after the consumer has begun to read all partitions. By then records flow
// all the way to the consumer, and the browser has optimized the code.
const watchAges = `(async () => {
	const app = document.querySelector("partita-app"), stage = document.querySelector("partita-stage"), session = app.session;
	const seen = [], draws = [];
	let long = 0, early = Infinity;
	new PerformanceObserver((list) => long += list.getEntries().length).observe({ type: "longtask" });
	const receive = session.receive.bind(session), draw = stage.draw.bind(stage);
	session.receive = (packet) => {
		receive(packet);
		if (packet[0] === 68) early = Math.min(early, performance.now() - session.frame.time);
	};
	stage.draw = (frame, fresh) => {
		draw(frame, fresh);
		if (fresh) seen.push(performance.now() - frame.time);
	};
	const reads = () => { const { marks } = session.frame; return marks.length >= 64 && marks.every((m) => m.position > 0 && m.lag < 100_000); };
	while (!reads()) await new Promise((done) => setTimeout(done, 100));
	await new Promise((done) => setTimeout(done, 3000));
	seen.length = 0; long = 0; early = Infinity;
	const records = () => session.frame.topics[0].records, start = performance.now(), time = session.frame.time, first = records();
	await new Promise((done) => setTimeout(done, 10_000));
	const took = performance.now() - start;
	const ages = seen.map((t) => t - early).sort((a, b) => a - b);
	return {
		Frames: ages.length, Rate: ages.length / took * 1000, Long: long, AgeP50: ages[ages.length >> 1], AgeMs: ages[Math.floor(ages.length * 0.99)],
		Records: (records() - first) / took * 1000, Pace: (session.frame.time - time) / took,
	};
})()`

func benchmarkMillion(b *testing.B) {
	lines := "clear\ntopic create orders partitions=64\n"
	for i := range 10 {
		lines += fmt.Sprintf("producer add p%d topic=orders rate=100000/s acks=1\n", i+1)
	}
	lines += "consumer add c1 group=billing topics=orders process=0ms max.poll.records=10000 auto.offset.reset=latest"
	var m measured
	for b.Loop() {
		tab := visit(b, serve(b)).on(editor).open("/")
		tab.untilMoving()
		tab.play(lines)
		tab.eval(&m, watchAges)
		tab.leave()
	}
	b.ReportMetric(m.Records, "records/s")
	b.ReportMetric(m.Pace, "pace")
	b.ReportMetric(m.AgeP50, "ms-age-p50")
	b.ReportMetric(m.AgeMs, "ms-age-p99")
	b.ReportMetric(m.Rate, "frames/s")
	b.ReportMetric(float64(m.Long), "long-tasks")
	b.ReportMetric(0, "ns/op")
}
