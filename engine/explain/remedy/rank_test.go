//go:build !js

package remedy_test

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/explain/remedy"
)

// TestBestRemedy checks which remedy comes first, and that no wish comes before a real action that works.
func TestBestRemedy(t *testing.T) {
	const shop = "topic create orders partitions=3; producer add shop topic=orders rate=2/s keys=truck-*; "
	for _, c := range []struct{ name, script, best string }{
		{"another client is throttled", "cluster authorizer.class.name=StandardAuthorizer allow.everyone.if.no.acl.found=true; " + shop +
			"topic create clicks; producer add web topic=clicks rate=10/s value=" + strings.Repeat("x", 60) + "; consumer add c1 @b; user c1 alice; advance 15s; " +
			"acl allow ANONYMOUS All topic:orders; quota web producer_byte_rate=100; advance 60s", "Grant Read"},
		{"retention deletes unread records", "cluster log.retention.check.interval.ms=5s; " + shop + "topic config orders retention.ms=30s segment.ms=10s; " +
			"consumer add c1 @b process=2s max.poll.records=2 max.partition.fetch.bytes=200; advance 2m", "records for a day"},
		{"duplicates weigh more than time", shop + "consumer add c1 group=billing topics=orders; consumer add c2 group=billing topics=orders deploy.every=20s; advance 106s", "Close consumers"},
		{"one member is slow", shop + "consumer add c1 @b process=50ms; consumer add c2 @b process=4s max.poll.records=2; advance 90s", "Replace c2"},
		{"a group id is mistyped", shop + "consumer add c1 @b; advance 20s; consumer remove c1; consumer add c2 group=biling topics=orders commit=after auto.offset.reset=earliest; advance 30s", "Move c2 to billing"},
		{"a topic is mistyped", "cluster auto.create.topics.enable=false; " + shop + "consumer add c1 group=billing topics=order; advance 20s", "Subscribe to orders"},
	} {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			report := playTrials(t, newRun(t, 1, c.script), remedy.Options{})
			if best := report.Results[0]; best.Outcome != remedy.Works || best.Lost > 0 || !strings.Contains(texts.Plain(best.Label), c.best) {
				t.Errorf("want %q first, without a loss:\n%s", c.best, describe(&report))
			}
			if report.Cause.Kind == diagnosis.Deleted {
				wantOutcome(t, &report, "Keep records for a day", remedy.Works)
			}
			wished := false
			for _, r := range report.Results {
				if isWish := diagnosis.IsWish(r.Lines); wished && !isWish && r.Outcome == remedy.Works || strings.Contains(r.Lines, "topic create order") {
					t.Errorf("%q comes after a wish, or creates a typo:\n%s", texts.Plain(r.Label), describe(&report))
				} else if isWish {
					wished = true
				}
			}
		})
	}
}

// TestLossIsWorseThanWaiting checks that a fast remedy that loses records does not come before doing nothing.
func TestLossIsWorseThanWaiting(t *testing.T) {
	r := newRun(t, 1, "topic create orders; producer add shop topic=orders rate=1/s; consumer add c1 @b; advance 10s; consumer stop c1; consumer add c2 @b; advance 60s")
	report := playTrials(t, r, only("consumer leave c1; consumer leave c2; advance 2s; group reset billing orders-0 latest; consumer restart c2"))
	wantOutcome(t, &report, "Do nothing", remedy.Works)
	wantOutcome(t, &report, "consumer leave", remedy.Worse)
}

// TestPromisesJudgeRemedies checks that no remedy works while it leaves a promise broken, or breaks another promise.
func TestPromisesJudgeRemedies(t *testing.T) {
	r := newRun(t, 1, "topic create orders; producer add shop topic=orders rate=1/s; consumer add c1 @b; advance 10s; "+
		`promise "A spare is ready" group billing members>=2; promise "One partition" topic orders partitions=1`)
	for lines, want := range map[string]remedy.Outcome{"consumer add c2 @b": remedy.Works, "consumer add c2 @b; topic partitions orders 2": remedy.NoHelp} {
		report := playTrials(t, r, remedy.Options{Promises: true}, lines)
		wantOutcome(t, &report, "Do nothing", remedy.NoHelp)
		wantOutcome(t, &report, "Your line", want)
	}
}
