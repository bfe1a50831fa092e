package frame_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/why"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// This file checks that a headline agrees with the ledger, the marks and the present state.

const shop = "topic create orders partitions=2\nproducer add p1 topic=orders rate=4/s keys=truck-*\n"

// newStageWithNotes returns a stage whose world creates event sentences.
func newStageWithNotes(t *testing.T, lines string) *stage {
	s := newStage(t, "")
	s.w.History.OnNote = func(protocol.Time, history.Tone, string) {}
	s.run(lines)
	return s
}

func TestEndedStatesLeaveTheHeadline(t *testing.T) {
	const group = shop + "consumer add c1 group=billing topics=orders\nconsumer add c2 group=billing topics=orders group.instance.id=two commit=after\nadvance 50s\n"
	const brokers = "cluster brokers=3\ntopic create orders partitions=1 replication=3\nproducer add p1 topic=orders rate=4/s\nadvance 50s\n"
	for stale, lines := range map[string]string{
		"c1 freezes":       group + "consumer freeze c1\nadvance 2s\nconsumer thaw c1\nadvance 13s",
		"c2 crashes":       group + "consumer crash c2\nadvance 2s\nconsumer restart c2\nadvance 13s",
		"is slow":          brokers + "broker slow 103 100ms\nadvance 2s\nbroker slow 103 0\nadvance 5s",
		"catches up first": brokers + "broker stop 103\nadvance 20s\nbroker start 103\nadvance 15s",
	} {
		if got := texts.Plain(newStageWithNotes(t, lines).f.Headline.Text); strings.Contains(got, stale) {
			t.Errorf("got the headline %q, but that state has ended", got)
		}
	}
}

func TestHeadlineHasTheLedgersCount(t *testing.T) {
	for _, lines := range []string{
		shop + "consumer add c1 group=billing topics=orders fail.every=20 on.error=skip\nadvance 60s",
		"cluster log.retention.check.interval.ms=5s\n" + shop + "topic config orders retention.ms=30s segment.ms=10s\n" +
			"consumer add c1 group=billing topics=orders process=1s max.poll.records=5 max.partition.fetch.bytes=500 auto.offset.reset=earliest\nadvance 2m",
		shop + "consumer add c1 group=billing topics=orders process=1s max.poll.records=5\nadvance 60s\nproducer pause p1\ntopic delete orders\nadvance 100ms",
	} {
		f := &newStageWithNotes(t, lines).f
		text := texts.Plain(f.Headline.Text)
		if len(f.Troubles) > 0 {
			text += " " + texts.Plain(f.Troubles[0].Follows)
		}
		if f.Ledger.Lost < 2 || !strings.Contains(text, fmt.Sprintf(" %d ", f.Ledger.Lost)) {
			t.Errorf("the ledger has %d lost records, but the page says %q after:\n%s", f.Ledger.Lost, text, lines)
		}
	}
}

func TestLedgerIsNotCleanAfterUnnoticedLosses(t *testing.T) {
	f := &newStageWithNotes(t, "cluster log.retention.check.interval.ms=5s\n"+shop+"topic config orders retention.ms=20s segment.ms=5s\n"+
		"consumer add c1 group=billing topics=orders\nadvance 10s\nconsumer leave c1\nadvance 60s").f
	if !strings.Contains(texts.Plain(f.Troubles[0].Follows), "has deleted") || f.Ledger.Clean || len(f.Ledger.Doubts) == 0 {
		t.Errorf("got the trouble %q beside the ledger %+v, want the deleted records in both", texts.Plain(f.Troubles[0].Follows), f.Ledger)
	}
}

// TestOutlookHasTheCardsTime checks that a rebalance ends for the text when it ends for the member's countdown.
func TestOutlookHasTheCardsTime(t *testing.T) {
	s := newStageWithNotes(t, shop+"consumer add c1 group=billing topics=orders max.poll.interval.ms=60s\nconsumer add c2 group=billing topics=orders\nadvance 10s\n"+
		"consumer stop c1\nadvance 20s\nconsumer add c3 group=billing topics=orders\nadvance 10s")
	left := texts.Plain(texts.Span(int64(s.f.Groups[0].Members[0].Awaited.Left)))
	if outlook := texts.Plain(s.f.Troubles[0].Outlook); !strings.Contains(outlook, " in "+left) {
		t.Errorf("the card counts down from %s, but the outlook is %q", left, outlook)
	}
}

// TestNewGroupAtTheEndIsNoHarm checks that the page marks and explains the records before a new group's start, and
// raises no alarm.
func TestNewGroupAtTheEndIsNoHarm(t *testing.T) {
	for _, add := range []string{"consumer add", "share add"} {
		s := newStageWithNotes(t, "topic create orders\nsend orders one\nsend orders two\nadvance 20s\n"+add+" c1 group=billing topics=orders\nadvance 12s")
		marked := slices.ContainsFunc(s.f.Logs[0].Ranges, func(r frame.Range) bool { return r.Kind == frame.RangeBeforeStart && r.First == 0 && r.End == 2 })
		answer, _ := (&why.Asker{World: s.w}).Why("record orders-0 1")
		if text := why.Text(answer); !marked || !strings.Contains(text, "was new in this partition") {
			t.Errorf("%s: got the ranges %+v and the answer:\n%s", add, s.f.Logs[0].Ranges, text)
		}
		if l := &s.f.Ledger; l.Skipped != 0 || len(l.Alarms) > 0 || len(s.f.Troubles) > 0 || s.f.Headline.Tone != history.TonePlain {
			t.Errorf("%s: got the ledger %+v, the troubles %+v and the headline %+v, want no harm", add, l, s.f.Troubles, s.f.Headline)
		}
		if got := texts.Plain(s.f.Headline.Text); got != "billing starts after the 2 records in partition 0, and reads only new records." {
			t.Errorf("%s: got the headline %q", add, got)
		}
	}
}

// TestSecondStartAtTheEndIsHarm lets a consumer crash before its first commit. Its successor skips records that the
// group should have read.
func TestSecondStartAtTheEndIsHarm(t *testing.T) {
	s := newStageWithNotes(t, "topic create orders\nconsumer add c1 group=billing topics=orders\nadvance 4s\nconsumer crash c1\n"+
		"send orders one\nsend orders two\nadvance 60s\nconsumer restart c1\nadvance 12s")
	marked := slices.ContainsFunc(s.f.Logs[0].Ranges, func(r frame.Range) bool { return r.Kind == frame.RangeSkipped })
	if got := texts.Plain(s.f.Headline.Text); got != "billing has skipped 2 records of partition 0." || !marked || s.f.Ledger.Skipped != 2 {
		t.Errorf("got the headline %q, the ranges %+v and %d skipped records", got, s.f.Logs[0].Ranges, s.f.Ledger.Skipped)
	}
}

func TestRecreatedTopicIsToBlame(t *testing.T) {
	s := newStageWithNotes(t, "topic create orders partitions=3\nproducer add p1 topic=orders rate=5/s keys=truck-*\n"+
		"consumer add c1 group=billing topics=orders process=300ms group.protocol=consumer\n"+
		"consumer add c2 group=billing topics=orders process=900ms group.protocol=consumer max.poll.records=5\nadvance 42s\ntopic delete orders\nadvance 6s")
	if got := texts.Plain(s.f.Headline.Cause); !strings.Contains(got, "deleted and created again") {
		t.Errorf("got the headline %q with the cause %q, want the new topic as the cause", texts.Plain(s.f.Headline.Text), got)
	}
}

// TestOldTroubleYieldsToNews checks that a group that was left long ago does not hide a rebalance of another group.
func TestOldTroubleYieldsToNews(t *testing.T) {
	s := newStageWithNotes(t, shop+"consumer add a1 group=audit topics=orders\nconsumer add c1 group=billing topics=orders\nadvance 10s\nconsumer remove a1")
	s.wantHeadline("advance 60s", "audit has no members.")
	s.wantHeadline("consumer add c2 group=billing topics=orders\nadvance 5s", "c2 joined billing")
	s.wantHeadline("advance 20s", "audit has no members.")
}

func TestGroupInTheHeadlineIsOnTheStage(t *testing.T) {
	lines := shop + "consumer add c1 group=billing topics=orders\n"
	for i := range 20 {
		lines += fmt.Sprintf("consumer add o%d group=other-%d topics=orders\n", i, i)
	}
	s := newStageWithNotes(t, lines+"advance 10s\nconsumer remove c1")
	if s.wantHeadline("advance 30s", "billing has no members."); !slices.ContainsFunc(s.f.Groups, func(g frame.Group) bool { return g.Name == "billing" }) {
		t.Error("the stage does not show billing")
	}
}
