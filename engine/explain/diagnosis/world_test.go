package diagnosis_test

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/console"
	"partita/engine/explain/diagnosis"
	"partita/engine/explain/diagnosis/troubletest"
	"partita/engine/explain/why"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim/history"
)

// world runs scripts on a simulated cluster.
type world struct {
	t *testing.T
	*script.Runner
}

func newWorld(t *testing.T, lines string) world {
	t.Helper()
	w := world{t, console.NewRunner(1)}
	w.World.History.OnNote = func(protocol.Time, history.Tone, string) {}
	w.run(lines)
	return w
}

// run runs script lines and returns the causes afterwards.
func (w world) run(lines string) []diagnosis.Cause {
	w.t.Helper()
	for line := range strings.Lines(lines) {
		if _, err := w.Run(strings.TrimSpace(line)); err != nil {
			w.t.Fatalf("%s: %v", strings.TrimSpace(line), err)
		}
	}
	return diagnosis.Of(w.World).Causes
}

// describe returns the English text of each cause with its consequences, one on a line.
func describe(causes []diagnosis.Cause) (text string) {
	for i := range causes {
		text += strings.TrimSpace(texts.Plain(causes[i].Text+" "+causes[i].Follows)) + "\n"
	}
	return text
}

// TestCausesAndRemedies checks the first cause of each test scenario, and runs each of its remedies on a copy of
// the cluster. Every remedy must run without an error. The first remedy must remove the reported cause.
func TestCausesAndRemedies(t *testing.T) {
	for _, row := range slices.Concat(troubletest.Storm, troubletest.Causes) {
		t.Run(row.Name, func(t *testing.T) {
			w := newWorld(t, row.Begin)
			report := diagnosis.Of(w.World)
			if report.Verdict != diagnosis.Wrong {
				t.Fatalf("got verdict %s with causes %q, want wrong", report.Verdict, describe(report.Causes))
			}
			c, first := report.Causes[0], ""
			if len(c.Remedies) > 0 {
				first = texts.Plain(c.Remedies[0].Label)
			}
			text, follows, outlook := texts.Plain(c.Text), texts.Plain(c.Follows), texts.Plain(c.Outlook)
			if !strings.HasPrefix(text, row.Says) || !strings.Contains(follows, row.Follows) || !strings.Contains(outlook, row.Outlook) || first != row.Remedy {
				t.Fatalf("got %q, %q, %q and first remedy %q\nwant %q, %q, %q and first remedy %q", text, follows, outlook, first, row.Says, row.Follows, row.Outlook, row.Remedy)
			}
			for _, remedy := range c.Remedies {
				if label := texts.Plain(remedy.Label); strings.Contains(text+follows+outlook, label) {
					t.Errorf("the cause's texts propose %q without a trial. Leave the proposal to Cause.Remedies", label)
				}
			}
			if answer, err := (&why.Asker{World: w.World}).Why(c.Why); err != nil || !strings.Contains(why.Text(answer), text) {
				t.Errorf("why %s: got %q and error %v, want an answer that contains the headline", c.Why, why.Text(answer), err)
			}
			before := w.World.Capture()
			for i, remedy := range c.Remedies {
				w.World.Restore(before)
				w.run(remedy.Lines)
				if i == 0 && slices.ContainsFunc(w.run("advance 60s"), func(left diagnosis.Cause) bool { return left.Text == c.Text }) {
					t.Errorf("the cause %q is still there a minute after:\n%s", text, remedy.Lines)
				}
			}
		})
	}
}

// TestSymptomsAreFolded checks that a fault that makes a group lag is reported as one cause. The lag must not
// become a second cause.
func TestSymptomsAreFolded(t *testing.T) {
	for _, row := range slices.Concat(troubletest.Storm, troubletest.Causes) {
		if slices.Contains([]string{"open-transaction", "poison-pill", "slow-follower", "consumer-quota", "hung", "too-few-partitions", "joins-behind-a-crash"}, row.Name) {
			if causes := newWorld(t, row.Begin).run("advance 20s"); len(causes) != 1 {
				t.Errorf("%s: got %d causes, want 1:\n%s", row.Name, len(causes), describe(causes))
			}
		}
	}
}

// TestSufferingPartitionIsLabelled checks that a hot key and a producer's cut link label only their own partition.
func TestSufferingPartitionIsLabelled(t *testing.T) {
	const cluster = "cluster brokers=2\ntopic create orders replicas=101,102\nconsumer add c1 group=billing topics=orders process=200ms max.poll.records=10\n"
	for label, lines := range map[string]string{
		"hot key":         "producer add p1 topic=orders rate=9/s keys=vip\nproducer add p2 topic=orders rate=1/s keys=k-*",
		"cut off from p1": "producer add p1 topic=orders rate=1/s keys=k-*\nlink cut p1 102",
	} {
		causes := newWorld(t, cluster+lines).run("advance 60s")
		if len(causes) == 0 || !slices.ContainsFunc(causes[0].Effects, func(e diagnosis.Effect) bool {
			return texts.Plain(e.Label) == label && len(e.Partitions) == 1
		}) {
			t.Errorf("got causes %q, want the label %q on one partition", describe(causes), label)
		}
	}
}

// TestSinceIsStored checks that the start time of a cause stays the same after the event history has dropped the
// fault's event.
func TestSinceIsStored(t *testing.T) {
	for _, fault := range []string{"broker crash 103", "broker pause 103", "broker slow 103 1s", "link cut 103", "link cut p1", "consumer stop c1"} {
		w := newWorld(t, "cluster brokers=3\ntopic create orders partitions=2 replication=3\nproducer add p1 topic=orders rate=1/s\nconsumer add c1 group=billing topics=orders\nadvance 10s")
		first := w.run(fault + "\nadvance 20s")[0]
		if first.Since < 9000 || first.Since > 10_000 {
			t.Errorf("%s: the cause began at %d ms, want the time of the fault", fault, first.Since)
		}
		last := w.run(strings.Repeat("topic config orders retention.ms=100000\ntopic config orders retention.ms=200000\n", 600) + "advance 1s")[0]
		if w.World.History.Entries[0].Event.At <= first.Since {
			t.Fatal("the chronicle still has the fault. Run more lines in this test")
		}
		if last.Since != first.Since {
			t.Errorf("%s: the start of the cause moved from %d ms to %d ms", fault, first.Since, last.Since)
		}
	}
}

// TestHandOverIsNotIdleness checks the partition count in the message about idle members. The count must include
// partitions that are moving from one owner to another.
func TestHandOverIsNotIdleness(t *testing.T) {
	w := newWorld(t, script.Opening+`
consumer add Otter group=billing topics=orders group.protocol=consumer
consumer add Wren group=billing topics=orders group.protocol=consumer
advance 10s
consumer crash Heron`)
	for range 150 {
		if text := describe(w.run("advance 100ms")); strings.Contains(text, "2 partitions, ") {
			t.Fatalf("orders has 3 partitions, but the diagnosis is:\n%s", text)
		}
	}
}

// TestPassedRecordIsForgotten checks that a failing record is no longer reported once the group has moved past it.
func TestPassedRecordIsForgotten(t *testing.T) {
	for _, pass := range []string{"consumer seek c1 orders-0 1", "records delete orders-0 1"} {
		w := newWorld(t, "topic create orders\nconsumer add c1 group=billing topics=orders fail.key=bad auto.offset.reset=earliest\nsend orders one key=bad\nsend orders two")
		if causes := w.run("advance 10s"); len(causes) != 1 || causes[0].Kind != diagnosis.BadRecord {
			t.Fatalf("got causes %q, want only the failing record", describe(causes))
		}
		if causes := w.run(pass + "\nadvance 5s"); len(causes) != 0 {
			t.Errorf("after %s: got causes %q, want none", pass, describe(causes))
		}
	}
}

// TestOrdinaryStartsAreCalm checks states that resemble a beginner's mistake, but are none.
func TestOrdinaryStartsAreCalm(t *testing.T) {
	const shop = "topic create orders partitions=2\nproducer add p1 topic=orders rate=5/s keys=truck-*\n"
	for name, lines := range map[string]string{
		"a group starts with its producer":       shop + "consumer add c1 group=billing topics=orders\nadvance 1s\nconsumer add c2 group=billing topics=orders",
		"a share group starts with its producer": shop + "share add s1 group=crew topics=orders",
		"a late group reads from the beginning":  shop + "advance 20s\nconsumer add c1 group=billing topics=orders auto.offset.reset=earliest",
		"a group reads both similar topics":      shop + "topic create order\nconsumer add c1 group=billing topics=orders,order",
		"a similar topic has its own producer":   shop + "topic create order\nproducer add p2 topic=order rate=0\nconsumer add c1 group=billing topics=order",
		"a group has left a finished topic":      shop + "consumer add c1 group=billing topics=orders\nadvance 9s\nproducer pause p1\nadvance 1s\nconsumer leave c1",
	} {
		w := newWorld(t, lines)
		for range 30 {
			if causes := w.run("advance 2s"); len(causes) > 0 || w.World.Ledger.Totals().Skipped > 0 {
				t.Fatalf("%s: got the causes %q and %d skipped records, want none", name, describe(causes), w.World.Ledger.Totals().Skipped)
			}
		}
	}
}
