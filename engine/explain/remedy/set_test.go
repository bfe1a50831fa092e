//go:build !js

package remedy_test

import (
	"fmt"
	"reflect"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/console"
	"partita/engine/explain/diagnosis"
	"partita/engine/explain/remedy"
)

// slowBatch is a quiet cluster in which a batch takes longer than max.poll.interval.ms.
const slowBatch = "topic create orders partitions=3; producer add p1 topic=orders rate=1/s keys=truck-*; advance 60s; " +
	"consumer add c1 @b process=250ms max.poll.interval.ms=10s; advance 38s"

// only returns options that try only the given lines. Each remedy has its lines as its label.
func only(remedies ...string) remedy.Options {
	o := remedy.Options{Remedies: []diagnosis.Remedy{}}
	for _, lines := range remedies {
		o.Remedies = append(o.Remedies, diagnosis.Remedy{Label: lines, Lines: expand(lines)})
	}
	return o
}

func wantOutcome(t *testing.T, report *remedy.Report, label string, want remedy.Outcome) *remedy.Result {
	t.Helper()
	result := resultNamed(t, report, label)
	if result.Outcome != want {
		t.Errorf("%s: got %v, want %v\n%s", label, result.Outcome, want, describe(report))
	}
	return result
}

func TestNoTrialsWithoutHarm(t *testing.T) {
	r := newRun(t, 1, "topic create orders partitions=1; consumer add c1 @b; consumer add c2 @b; advance 30s")
	if causes := diagnosis.Of(r.World).Causes; len(causes) != 1 || causes[0].Kind != diagnosis.Idle {
		t.Fatalf("got the causes %v, want one idle member", causes)
	}
	for _, cause := range []int{-1, 0, 1} {
		if console.Trials(r, remedy.Options{Cause: cause}) != nil {
			t.Errorf("cause %d has trials, but nothing does harm", cause)
		}
	}
}

// TestSmallSteps checks what a page relies on while the run itself goes on. Lines only grow, a shown outcome never
// changes, and the final report is the same as after one large step.
func TestSmallSteps(t *testing.T) {
	r := newRun(t, 1, slowBatch)
	o := only("consumer set c1 max.poll.records=5", "consumer leave c1; advance 1500ms; group reset billing orders-0 latest; consumer restart c1", "consumer restart c1")
	whole, set := playTrials(t, r, o), console.Trials(r, o)
	steps, shownEarly := 0, false
	for ; !set.Step(97); steps++ {
		r.World.Advance(r.World.Now()+100, 0)
		for _, got := range set.Report().Results {
			final := &whole.Results[slices.IndexFunc(whole.Results, func(r remedy.Result) bool { return r.ID == got.ID })]
			if !slices.Equal(got.Line, final.Line[:len(got.Line)]) || got.Outcome != remedy.Running && got.Outcome != final.Outcome {
				t.Fatalf("step %d shows %+v, but the final result is %+v", steps, got, final)
			}
			shownEarly = shownEarly || got.Outcome == remedy.Works
		}
	}
	if steps < 100 || !shownEarly {
		t.Errorf("got %d steps, and a working remedy before the end: %v", steps, shownEarly)
	}
	if got := set.Report(); !reflect.DeepEqual(got, whole) {
		t.Errorf("small steps give\n%s\none step gives\n%s", describe(&got), describe(&whole))
	}
}

func TestOwnLines(t *testing.T) {
	set := console.Trials(newRun(t, 1, slowBatch), only("consumer restart c9"))
	set.Step(0)
	for lines, want := range map[string]string{"": "Type a line", "consumer restart c9": "c9", "clear": "not a remedy", "what helps": "not a remedy", "advance soon": "not a remedy"} {
		if err := set.Add(lines); err == nil || !strings.Contains(err.Error(), want) {
			t.Errorf("Add(%q) = %v, want an error with %q", lines, err, want)
		}
	}
	if report := set.Report(); !report.Done || len(report.Results) != 1 {
		t.Fatalf("refused lines have left results:\n%s", describe(&report))
	}
	for _, lines := range []string{"advance 20s\nconsumer restart c9", "advance 20s\nconsumer set c1 max.poll.records=5"} {
		if err := set.Add(lines); err != nil || set.Report().Done {
			t.Fatalf("Add(%q) = %v, want a new trial that has not ended", lines, err)
		}
	}
	set.Step(0)
	report := set.Report()
	if best, late := report.Results[0], report.Results[2]; best.Outcome != remedy.Works || best.WorksMs < 20_000 || !strings.Contains(late.Text, "c9") {
		t.Errorf("want a remedy that works after its wait, and the error of the other:\n%s", describe(&report))
	}
	for i := 2; set.Add("consumer restart c1") == nil; i++ {
		if i == 20 {
			t.Fatal("Add accepts more than 20 lines")
		}
	}
}

func TestManyStoppedConsumersStartAgain(t *testing.T) {
	adds, crashes := "", ""
	for i := range 16 {
		adds, crashes = adds+fmt.Sprintf("consumer add billing-worker-%d @b; ", i), crashes+fmt.Sprintf("consumer crash billing-worker-%d; ", i)
	}
	r := newRun(t, 1, "topic create orders partitions=16; producer add shop topic=orders rate=1/s; "+adds+"advance 10s; "+crashes+"advance 2m")
	report := playTrials(t, r, remedy.Options{Remedies: candidatesOf(r)[:1]})
	if best := report.Results[0]; best.Outcome != remedy.Works || strings.Count(best.Lines, "consumer restart") != 16 {
		t.Errorf("want a working remedy that restarts 16 consumers, got %q:\n%s", best.Lines, describe(&report))
	}
}

func TestSkippedBacklogCountsBeforeTheFirstPoll(t *testing.T) {
	r := newRun(t, 1, "topic create orders partitions=1; consumer add c1 group=billing topics=orders; advance 4s; consumer crash c1; producer add shop topic=orders rate=1/s; advance 60500ms")
	report := playTrials(t, r, remedy.Options{})
	if lost := wantOutcome(t, &report, "Skip all", remedy.Works).Lost; lost != 60 {
		t.Errorf("got %d lost records, want the 60 that waited", lost)
	}
	if best := report.Results[0]; best.Lost != 0 || !strings.Contains(best.Lines, "auto.offset.reset=earliest") {
		t.Errorf("want a start from the oldest record first:\n%s", describe(&report))
	}
}

func TestKillingAFrozenBrokerLeavesItDown(t *testing.T) {
	r := newRun(t, 1, "cluster brokers=3; topic create orders partitions=1 replication=3; advance 5s; broker pause 102; advance 60s")
	report := playTrials(t, r, remedy.Options{})
	wantOutcome(t, &report, "Restart broker 102", remedy.Works)
	wantOutcome(t, &report, "Kill broker 102", remedy.NoHelp)
}

func TestPartitionsHelpOnlyWithConsumers(t *testing.T) {
	r := newRun(t, 1, "topic create orders partitions=1; producer add shop topic=orders rate=1/s keys=truck-*; consumer add c1 @b process=1200ms max.poll.records=5; advance 5m")
	report := playTrials(t, r, remedy.Options{}, "topic partitions orders 2")
	wantOutcome(t, &report, "Add partitions and consumers", remedy.Works)
	wantOutcome(t, &report, "Add a consumer", remedy.NoHelp)
	wantOutcome(t, &report, "Your line", remedy.NoHelp)
}

func TestTwoCauses(t *testing.T) {
	const cluster = "cluster brokers=3; topic create orders replicas=101,102; topic create rides replicas=103; producer add shop topic=orders rate=1/s keys=truck-*; " +
		"producer add app topic=rides rate=1/s; consumer add c1 @b; consumer add m1 group=maps topics=rides; advance 30s; "
	t.Run("in different groups", func(t *testing.T) {
		r := newRun(t, 1, cluster+"consumer crash c1; consumer crash m1; advance 60s")
		report := playTrials(t, r, only("consumer restart c1", "consumer restart m1"))
		wantOutcome(t, &report, "consumer restart c1", remedy.Works)
		wantOutcome(t, &report, "consumer restart m1", remedy.NoHelp)
	})
	t.Run("in one group", func(t *testing.T) {
		r := newRun(t, 1, cluster+"consumer stop c1; link cut c1; advance 20s")
		report := playTrials(t, r, remedy.Options{})
		if half := wantOutcome(t, &report, "Let c1 poll again", remedy.Works); !strings.Contains(texts.Plain(half.Text), "another stays: c1 is cut off") {
			t.Errorf("want the trouble that stays in the outcome:\n%s", describe(&report))
		}
		if both := wantOutcome(t, &report, "Repair all 2", remedy.Works); both.Remains != "" {
			t.Errorf("want no trouble after both repairs:\n%s", describe(&report))
		}
	})
	t.Run("in a broker and a group", func(t *testing.T) {
		r := newRun(t, 1, cluster+"consumer crash c1; advance 60s; broker crash 101; advance 30s")
		for cause, label := range []string{"Start broker 101", "Repair all 2"} {
			report := playTrials(t, r, remedy.Options{Cause: cause})
			wantOutcome(t, &report, label, remedy.Works)
		}
	})
}

// TestBusyClusters checks that a coarser copy says so, and comes close to the run itself.
func TestBusyClusters(t *testing.T) {
	r := newRun(t, 1, "topic create orders partitions=4; topic create clicks; producer add web topic=clicks rate=100/s; producer add shop topic=orders rate=100/s keys=truck-*; "+
		"consumer add c1 @b process=25ms; consumer add c2 @b process=25ms; advance 50s")
	const fix = "consumer set c1 process=10ms; consumer set c2 process=10ms"
	report := playTrials(t, r, only(fix, "consumer add c3 @b process=25ms"))
	if notes := texts.Plain(strings.Join(report.Notes, " ")); !strings.Contains(notes, "other topics: web") || !strings.Contains(notes, "100 records together") {
		t.Errorf("the notes do not say how the copy was made smaller: %q", notes)
	}
	result := wantOutcome(t, &report, fix, remedy.Works)
	if other := wantOutcome(t, &report, "consumer add", remedy.NoHelp); !other.Partial || result.Partial || result.PlayedMs > remedy.AheadMs/2 {
		t.Errorf("want both trials to end when they are decided:\n%s", describe(&report))
	}
	mustRun(t, r, expand(fix)+fmt.Sprintf("\nadvance %dms\nexpect lag billing <=1010", result.CaughtUpMs+10_000))
}

func TestTooBusyToTell(t *testing.T) {
	r := newRun(t, 1, "topic create orders partitions=1; consumer add c1 @b; advance 5s; consumer crash c1; producer add shop topic=orders rate=100000/s")
	report := playTrials(t, r, only())
	if result := wantOutcome(t, &report, "Do nothing", remedy.Undecided); !result.Partial || result.WorksMs >= 0 {
		t.Errorf("got %+v, want partial counts and no promise", result)
	}
}

// TestCopiesAreBounded checks that waiting trials hold no copies, and that a trial of large records ends long
// before it has done all its work.
func TestCopiesAreBounded(t *testing.T) {
	set := console.Trials(newRun(t, 1, slowBatch), only())
	before := set.Bytes()
	for _, line := range []string{"producer add large topic=orders rate=5000/s value=" + strings.Repeat("x", 1000), "consumer set c1 process=1ms"} {
		if err := set.Add(line); err != nil {
			t.Fatal(err)
		}
	}
	if set.Bytes() != before {
		t.Errorf("two waiting trials hold %d bytes, want 0", set.Bytes()-before)
	}
	for !set.Step(3000) {
		if set.Bytes() > 192<<20 {
			t.Fatalf("the copies hold %d MB, want little more than maxGrowthBytes", set.Bytes()>>20)
		}
	}
}
