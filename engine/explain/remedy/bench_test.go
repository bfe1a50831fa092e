package remedy_test

import (
	"slices"
	"testing"
	"time"

	"partita/engine/console"
	"partita/engine/explain/remedy"
)

// pageStep is the work that a page does between two frames.
const pageStep = 3000

// BenchmarkWhatHelps measures the time until the first remedy is shown as working, the time until all trials have
// ended, and the longest step. As WebAssembly, an ordinary cluster must need at most 3 s and 10 s.
func BenchmarkWhatHelps(b *testing.B) {
	const ordinary = "cluster brokers=3; topic create orders partitions=6 replication=3 min.insync.replicas=2; producer add shop topic=orders rate=40/s keys=truck-*; " +
		"consumer add c1 @b process=40ms; consumer add c2 @b process=40ms; consumer add c3 @b process=40ms; advance 2m; "
	for _, c := range []struct{ name, script string }{
		{"ordinary/behind", ordinary + "consumer set c1 process=100ms; consumer set c2 process=100ms; consumer set c3 process=100ms; advance 3m"},
		{"ordinary/hanging-consumer", ordinary + "consumer stop c1; advance 30s"},
		{"ordinary/frozen-broker", ordinary + "broker pause 102; advance 3s"},
		{"ordinary/slow-broker", ordinary + "broker slow 102 2s; advance 60s"},
		{"ordinary/two-brokers-down", ordinary + "broker crash 102; advance 30s; broker crash 103; advance 60s"},
		{"busy/behind", busyCluster},
	} {
		b.Run(c.name, func(b *testing.B) {
			r := newRun(b, 1, c.script)
			var first, longest time.Duration
			for b.Loop() {
				began, shown := time.Now(), false
				set := console.Trials(r, remedy.Options{})
				for done := false; !done; {
					before := time.Now()
					done = set.Step(pageStep)
					results := set.Report().Results
					longest = max(longest, time.Since(before))
					if !shown && slices.ContainsFunc(results, func(r remedy.Result) bool { return r.ID > 0 && r.Outcome == remedy.Works }) {
						first, shown = first+time.Since(began), true
					}
				}
			}
			b.ReportMetric(first.Seconds()/float64(b.N), "s-to-first")
			b.ReportMetric(b.Elapsed().Seconds()/float64(b.N), "s-to-all")
			b.ReportMetric(float64(longest.Milliseconds()), "ms-longest-step")
		})
	}
}
