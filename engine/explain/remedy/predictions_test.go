//go:build !js

package remedy_test

import (
	"fmt"
	"os"
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/console"
	"partita/engine/explain/diagnosis"
	"partita/engine/explain/remedy"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/history"
	"partita/engine/sim/ledger"
)

// TestPromisesHold provokes each cause and tries its remedies. It then does each working remedy for real, and
// compares the run with the trial's counts. A planted wrong remedy must be shown as not helping.
//
// With PARTITA_SEEDS=20 it plays all candidates of each cause on 20 seeds. Otherwise each cause gets one seed of its
// own, and only the first candidate that is expected to work. These tests are too slow as WebAssembly, where the
// golden scripts what_helps*.txt check the results.
// With -short it takes every fourth trouble.
func TestPromisesHold(t *testing.T) {
	seeds, _ := strconv.Atoi(os.Getenv("PARTITA_SEEDS"))
	for i, tr := range troubles {
		if seeds == 0 && (i%4 == 0 || !testing.Short()) {
			t.Run(tr.name, func(t *testing.T) { prove(t, tr, uint64(1+i%20), false) })
		}
		for seed := range uint64(seeds) {
			t.Run(fmt.Sprint(tr.name, "/", seed+1), func(t *testing.T) { prove(t, tr, seed+1, true) })
		}
	}
}

func prove(t *testing.T, tr trouble, seed uint64, all bool) {
	t.Parallel()
	// A seed only chooses keys and delays. The extra wait also moves the start of the trials against all timers.
	r := newRun(t, seed, fmt.Sprint(tr.script, "; advance ", (seed-1)*73, "ms"))
	before, digest := r.World.Capture(), r.World.Engine().Digest()
	works, useless := splitLabels(tr.works), splitLabels(tr.useless)
	var options remedy.Options
	if !all {
		works, useless = works[:1], slices.DeleteFunc(useless, func(label string) bool { return label != "Do nothing" })
		options.Remedies = slices.DeleteFunc(candidatesOf(r), func(c diagnosis.Remedy) bool {
			label := texts.Plain(c.Label)
			return !strings.HasPrefix(label, works[0]) && !(strings.HasPrefix(tr.planted, "consumer set ") && strings.HasPrefix(c.Lines, "consumer restart "))
		})
	}
	report := playTrials(t, r, options, tr.planted)
	if r.World.Engine().Digest() != digest {
		t.Fatal("the trials have changed the run")
	}
	for _, label := range slices.Concat(works, useless, []string{"Your line"}) {
		if result := resultNamed(t, &report, label); (result.Outcome == remedy.Works) != slices.Contains(works, label) || result.Outcome == remedy.Undecided {
			t.Errorf("%s has the wrong outcome:\n%s", label, describe(&report))
		}
	}
	for i := range report.Results {
		if result := &report.Results[i]; result.Outcome == remedy.Works {
			r.World.Restore(before)
			for _, broken := range brokenPromises(t, r, &report, result) {
				t.Errorf("%s, done for real: %s\n%s", texts.Plain(result.Label), broken, describe(&report))
			}
		}
	}
}

// brokenPromises does a remedy in the run itself, and returns the differences from the trial's result. It reads
// the run without the code of package remedy.
func brokenPromises(t *testing.T, r *script.Runner, report *remedy.Report, result *remedy.Result) (broken []string) {
	w := r.World
	check := func(name string, got, promised int64) {
		if got != promised {
			broken = append(broken, fmt.Sprintf("%s at %d s: got %d, promised %d", name, (w.Now()-report.At)/1000, got, promised))
		}
	}
	start, gap, gone := w.Ledger.Totals(), w.Ledger.UnreadMs("billing"), neverProcessed(w)
	if report.Cause.Kind == diagnosis.Missed {
		gone = 0 // the skipped records are the trouble itself
	}
	checkCounts := func() {
		now := w.Ledger.Totals()
		check("processed twice", now.Duplicated-start.Duplicated, result.Twice)
		check("refused", now.Failed-start.Failed, result.Refused)
		check("lost", neverProcessed(w)-gone, result.Lost)
	}
	mustRun(t, r, result.Lines)
	w.Advance(report.At+protocol.Time(result.WorksMs), 0)
	failed, lag := w.Ledger.Totals().Failed, lagOf(w)

	w.Advance(report.At+protocol.Time(result.PlayedMs), 0)
	checkCounts()
	check("lag", lagOf(w), result.Lag)
	check("time without a reader", w.Ledger.UnreadMs("billing")-gap, result.GapMs)

	w.Advance(report.At+remedy.AheadMs, 0)
	if !result.Partial {
		checkCounts()
	}
	check("writes refused after it works", w.Ledger.Totals().Failed-failed, 0)
	if end := lagOf(w); end > max(lag, normalLag) || result.CaughtUpMs >= 0 && end > normalLag {
		broken = append(broken, fmt.Sprintf("the lag was %d when it worked, and is %d after ten minutes", lag, end))
	}
	if harm := lastingHarm(w); harm != "" && (result.Remains == "" || !strings.HasPrefix(harm, texts.Plain(result.Remains))) {
		broken = append(broken, "after ten minutes: "+harm)
	}
	return broken
}

// normalLag is ten seconds of the busiest script's records.
const normalLag = 210

// lastingHarm returns the text of a cause that stops records during ten seconds, or "".
func lastingHarm(w *sim.World) (text string) {
	for range 2 {
		causes := diagnosis.Of(w).Causes
		i := slices.IndexFunc(causes, func(c diagnosis.Cause) bool {
			return c.Tone == history.ToneBad || c.Has(diagnosis.Delayed) || c.Kind == diagnosis.LongBatch || c.Kind == diagnosis.OpenTxn
		})
		if i < 0 {
			return ""
		}
		text = texts.Plain(causes[i].Text + " " + causes[i].Follows)
		w.Advance(w.Now()+10_000, 0)
	}
	return text
}

// neverProcessed counts, offset by offset, the records of orders that billing will not process. These are the
// records that the group has passed, that retention has deleted, and that an election has removed from the log.
func neverProcessed(w *sim.World) int64 {
	e, tally := w.Engine(), w.Ledger.Tally("billing")
	records := w.Ledger.Totals().Lost - tally.Lost
	topic, _ := e.Topic("orders")
	group, _ := e.Group("billing")
	for p := range protocol.Partition(topic.Partitions) {
		committed, _ := e.Committed(group.ID, "orders", p)
		view, _ := e.Partition(topic.ID, p)
		aborted := e.AbortedTransactions(topic.ID, p, 0, view.LogEnd)
		for o := range max(committed.Offset, view.LogStart) {
			if w.Ledger.Processed("billing", topic.ID, p, o) == 0 && !isSetAside(w, topic.ID, p, o, len(aborted) > 0) {
				records++
			}
		}
	}
	return records
}

// isSetAside reports whether an offset is no loss although it was never processed: a transaction marker, an
// aborted record, or a record that went to the dead-letter topic.
func isSetAside(w *sim.World, id protocol.TopicID, p protocol.Partition, o protocol.Offset, aborts bool) bool {
	if h, err := batch.Parse(w.Engine().Peek(id, p, o, 1)); err == nil && (h.IsControl() || h.IsTransactional() && aborts) {
		return true
	}
	return slices.ContainsFunc(w.Ledger.Failures("billing", id, p), func(f ledger.Failure) bool { return f.Offset == o && f.Topic != "" })
}

// lagOf returns the lag of billing in all partitions of orders, including partitions without a commit.
func lagOf(w *sim.World) (lag int64) {
	topic, _ := w.Engine().Topic("orders")
	group, _ := w.Engine().Group("billing")
	for p := range protocol.Partition(topic.Partitions) {
		committed, ok := w.Engine().Committed(group.ID, "orders", p)
		if !ok {
			committed.Offset = -1
		}
		lag += w.Ledger.Lag("billing", topic.ID, p, committed.Offset)
	}
	return lag
}

func splitLabels(list string) []string {
	return strings.FieldsFunc(list, func(r rune) bool { return r == ';' })
}

func candidatesOf(r *script.Runner) []diagnosis.Remedy {
	cluster := new(diagnosis.Observer).Observe(r.World)
	return diagnosis.Candidates(cluster, diagnosis.Diagnose(cluster).Causes, 0)
}

// playTrials plays all trials to their end. Each of own is added as a line of the user.
func playTrials(t *testing.T, r *script.Runner, o remedy.Options, own ...string) remedy.Report {
	t.Helper()
	set := console.Trials(r, o)
	if set == nil {
		t.Fatal("the script provokes no trouble")
	}
	for _, lines := range own {
		if err := set.Add(expand(lines)); err != nil {
			t.Fatalf("%s: %v", lines, err)
		}
	}
	set.Step(0)
	return set.Report()
}

// resultNamed returns the result with the shortest label that has the given beginning.
func resultNamed(t *testing.T, report *remedy.Report, label string) (found *remedy.Result) {
	t.Helper()
	for i := range report.Results {
		if r := &report.Results[i]; strings.HasPrefix(texts.Plain(r.Label), label) && (found == nil || len(r.Label) < len(found.Label)) {
			found = r
		}
	}
	if found == nil {
		t.Fatalf("no remedy is called %q. Add the candidate to diagnosis.Candidates.\n%s", label, describe(report))
	}
	return found
}

func describe(report *remedy.Report) string {
	text := texts.Plain(report.Cause.Text) + "\n"
	for _, r := range report.Results {
		text += fmt.Sprintf("  %s: %s; %d lost, %d twice, %d refused, lag %d after %d s\n", texts.Plain(r.Label), texts.Plain(r.Text), r.Lost, r.Twice, r.Refused, r.Lag, r.PlayedMs/1000)
	}
	return text
}
