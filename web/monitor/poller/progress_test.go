package poller

import (
	"context"
	"strings"
	"testing"
	"time"

	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
	"partita/web/monitor/poller/pollertest"
)

// surveyFixture feeds surveys of the group billing in partition orders-0 to a poller, in virtual time.
type surveyFixture struct {
	poller poller
	change func(s *survey, g *surveyedGroup, log *surveyedLog) // changes each survey; may be nil
}

// observe returns the snapshot at the given time after the start. A negative committed offset means no commit.
func (f *surveyFixture) observe(after time.Duration, committed, end int64) *snapshot {
	at := protocol.TopicPartition{Topic: "orders"}
	next := sampleSnapshot(after, nil)
	g := &surveyedGroup{ListedGroup: protocol.ListedGroup{Group: "billing", State: "Stable", Type: client.Classic}, described: &next.groups["billing"].Group,
		partitions: []protocol.TopicPartition{at}}
	if committed >= 0 {
		g.commits.Offsets = map[protocol.TopicPartition]int64{at: committed}
	}
	s := &survey{at: next.at, groups: map[string]*surveyedGroup{"billing": g}, logs: map[protocol.TopicPartition]*surveyedLog{at: {stable: end, end: end}}}
	if f.change != nil {
		f.change(s, g, s.logs[at])
	}
	p := &f.poller
	p.config, p.listed = &Config{}, map[string]*listing{"billing": {ListedGroup: g.ListedGroup}}
	p.updatePeers(next.brokers)
	p.surveyor.last, p.surveyor.covered = s, true
	p.surveyor.tracker.record(s, p.last == nil)
	p.addSurvey(next)
	next.diagnose(p.last)
	p.last = next
	return next
}

// TestProgressOverTime surveys a group every five seconds for ten minutes, while one record arrives each second.
// It checks when the verdict changes, and that the onset of a cause never moves.
func TestProgressOverTime(t *testing.T) {
	t.Parallel()
	never := func(int64) int64 { return -1 }
	for _, one := range []struct {
		name      string
		committed func(second int64) int64
		change    func(s *survey, g *surveyedGroup, log *surveyedLog)
		unknown   int64 // the second from which the verdict is CannotTell; 0: never
		wrong     int64 // the second from which the verdict is Wrong; 0: never
		says      string
	}{
		{name: "a group commits once a minute", committed: func(s int64) int64 { return s / 60 * 60 }},
		{name: "a group stops", committed: func(s int64) int64 { return min(s, 60) }, wrong: 190, says: "billing is behind"},
		{name: "a group reads at half speed", committed: func(s int64) int64 { return s / 2 }, wrong: 250, says: "billing is behind"},
		{name: "a group never commits", committed: never, unknown: 20, wrong: 130, says: "billing has never committed an offset in orders-0."},
		{name: "retention deletes the waiting records", committed: func(int64) int64 { return 0 }, wrong: 40, says: "billing is losing records",
			change: func(_ *survey, _ *surveyedGroup, log *surveyedLog) { log.start = max(0, log.end-30) }},
		{name: "a transaction stays open", committed: func(int64) int64 { return 0 }, wrong: 130, says: "A transaction is still open.",
			change: func(_ *survey, _ *surveyedGroup, log *surveyedLog) { log.stable = 0 }},
		{name: "a share group stops", committed: func(int64) int64 { return 0 }, wrong: 130, says: "billing is behind",
			change: func(_ *survey, g *surveyedGroup, _ *surveyedLog) { g.Type = client.Share }},
		{name: "a streams group stops", committed: func(int64) int64 { return 0 }, wrong: 130, says: "billing is behind",
			change: func(_ *survey, g *surveyedGroup, _ *surveyedLog) { g.Type = client.Streams }},
	} {
		f := surveyFixture{change: one.change}
		var unknown, wrong int64
		var startTime diagnosis.StartTime
		for second := int64(0); second <= 600; second += 5 {
			report := f.observe(time.Duration(second)*time.Second, one.committed(second), second).report
			switch {
			case wrong == 0 && report.Verdict == diagnosis.Wrong:
				wrong, startTime = second, report.Causes[0].Since
			case wrong == 0 && unknown == 0 && report.Verdict == diagnosis.CannotTell:
				unknown = second
			case wrong > 0 && (len(report.Causes) != 1 || report.Causes[0].Since != startTime || !strings.Contains(pollertest.Sentences(&report), one.says)):
				t.Fatalf("%s, second %d: got %+v, want only the cause %q with the onset %v", one.name, second, report.Causes, one.says, startTime)
			}
		}
		if unknown != one.unknown || wrong != one.wrong {
			t.Errorf("%s: the verdict is unknown from second %d and wrong from second %d, want %d and %d", one.name, unknown, wrong, one.unknown, one.wrong)
		}
	}
}

// TestConsumerStartsAtTheEnd checks that old records without a commit are reported as unknown, not as a problem.
// The consumer may have started after them.
func TestConsumerStartsAtTheEnd(t *testing.T) {
	t.Parallel()
	var f surveyFixture
	for after := time.Duration(0); after < time.Hour; after += time.Minute {
		if verdict := f.observe(after, -1, 100).report.Verdict; verdict != diagnosis.CannotTell {
			t.Fatalf("after %v: got the verdict %s, want unknown", after, verdict)
		}
	}
	if verdict := f.observe(time.Hour, 101, 101).report.Verdict; verdict != diagnosis.Well {
		t.Errorf("after the first commit: got the verdict %s, want well", verdict)
	}
}

// TestLogBeginsAnew checks that the waiting time of records restarts when their topic is created again, even if
// the new log is already longer than the old one.
func TestLogBeginsAnew(t *testing.T) {
	t.Parallel()
	var f surveyFixture
	f.observe(0, 0, 100)
	f.change = func(_ *survey, _ *surveyedGroup, log *surveyedLog) { log.topic[0] = 1 }
	if report := f.observe(time.Hour, 0, 200).report; report.Verdict != diagnosis.Well {
		t.Errorf("got %s, want the verdict well for records that were just written", pollertest.Sentences(&report))
	}
}

// TestGroupIsReadLate lets the first poll fail to read a group whose members have no partitions. The second poll
// must report the problem at once, and must not treat the group as newly started.
func TestGroupIsReadLate(t *testing.T) {
	t.Parallel()
	f := surveyFixture{change: func(_ *survey, g *surveyedGroup, _ *surveyedLog) { g.err = errNoBroker }}
	f.observe(0, 0, 0)
	f.change = func(_ *survey, g *surveyedGroup, _ *surveyedLog) {
		g.partitions, g.described.Members[0].Now, g.described.Members[1].Now = nil, nil, nil
	}
	if report := f.observe(time.Second, 0, 0).report; report.Verdict != diagnosis.Wrong {
		t.Errorf("got the verdict %s, want wrong", report.Verdict)
	}
}

// TestOldSurveyIsAGap checks that a survey that does not finish leads to the verdict CannotTell and to no lag.
func TestOldSurveyIsAGap(t *testing.T) {
	t.Parallel()
	f := surveyFixture{change: func(s *survey, _ *surveyedGroup, _ *surveyedLog) { s.at = s.at.Add(-2 * surveyValid) }}
	if status := f.observe(0, 0, 0).status(); status.Verdict != diagnosis.CannotTell || len(status.Lags) > 0 {
		t.Errorf("got the verdict %s and the lags %v, want unknown and no lag", status.Verdict, status.Lags)
	}
}

// TestBrokerStateIsSteady feeds one ping a second to a peer. The state must change only when the broker does.
func TestBrokerStateIsSteady(t *testing.T) {
	t.Parallel()
	const ms = time.Millisecond
	for _, one := range []struct {
		name   string
		silent bool // the broker is silent before the first ping ends
		pings  []time.Duration
		want   string // one letter for each ping: . healthy, s slow, x silent
	}{
		{name: "single late pings", pings: []time.Duration{ms, 900 * ms, ms, ms, 900 * ms, ms}, want: "......"},
		{name: "pings around the threshold", pings: []time.Duration{600 * ms, 550 * ms, 400 * ms, 300 * ms, ms, ms, 700 * ms, 450 * ms, 450 * ms}, want: ".ssssssss"},
		{name: "a recovery", pings: []time.Duration{600 * ms, 600 * ms, ms, ms, ms, ms, ms, ms, ms, ms, ms, ms, ms}, want: ".ssssssssss.."},
		{name: "a broker becomes very slow", silent: true, pings: []time.Duration{3000 * ms, 3000 * ms, 3000 * ms}, want: "xss"},
		{name: "a frozen broker resumes", silent: true, pings: []time.Duration{8000 * ms, ms, ms}, want: "x.."},
	} {
		b, got := peer{silent: one.silent}, ""
		for i, took := range one.pings {
			b.recordPong(pong{took: took}, time.Unix(int64(i), 0))
			switch {
			case b.silent:
				got += "x"
			case b.delay > 0:
				got += "s"
			default:
				got += "."
			}
		}
		if got != one.want {
			t.Errorf("%s: got the states %q, want %q", one.name, got, one.want)
		}
	}
	var b peer
	if b.recordPong(pong{err: context.DeadlineExceeded}, time.Unix(0, 0)); !b.silent {
		t.Error("a broker whose ping timed out is not silent")
	}
}

// TestFrozenController checks that timeouts of forwarded requests stop counting as a missing controller as soon as
// a new controller has fenced the frozen broker.
func TestFrozenController(t *testing.T) {
	t.Parallel()
	p := &poller{headless: true}
	fenced := func(s *snapshot, _ *group) { s.brokers = s.brokers[:1] }
	for _, step := range []struct {
		name   string
		after  time.Duration
		change func(s *snapshot, g *group)
		want   bool
	}{
		{"the controller is frozen", 0, func(s *snapshot, _ *group) { s.silent = []int32{2} }, true},
		{"its broker is fenced", 10 * time.Second, fenced, false},
		{"requests still time out", 30 * time.Second, fenced, false},
		{"another broker falls silent", 31 * time.Second, func(s *snapshot, g *group) { fenced(s, g); s.silent = []int32{1} }, true},
		{"requests time out for too long", time.Minute, fenced, true},
	} {
		next := sampleSnapshot(step.after, step.change)
		if p.noteController(next); next.headless != step.want {
			t.Errorf("%s: got headless = %t, want %t", step.name, next.headless, step.want)
		}
		p.last = next
	}
}

// TestShortLookSeesAMissingCommit checks that an observer who has just begun agrees with a page that has watched for
// long. The group has never committed, its records are old, and new records come.
func TestShortLookSeesAMissingCommit(t *testing.T) {
	t.Parallel()
	f := surveyFixture{change: func(s *survey, _ *surveyedGroup, log *surveyedLog) {
		if log.end == 1000 {
			log.history = []offsetSample{{s.at.Add(-time.Hour), 500}}
		}
	}}
	for second := int64(0); second <= 20; second += 5 {
		now := f.observe(time.Duration(second)*time.Second, -1, 1000+second)
		if text := pollertest.Sentences(&now.report); second >= 15 && !strings.Contains(text, "billing has never committed an offset in orders-0. The lag there is 10") {
			t.Errorf("after %d s: got %q, want the missing commit with the whole lag", second, text)
		} else if second > 0 && second < 15 && !now.awaitsPatience() {
			t.Errorf("after %d s: the health check would not wait for the verdict", second)
		}
	}
}
