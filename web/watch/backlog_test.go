package watch

import (
	"testing"
	"time"

	"partita/engine/protocol"
	"partita/engine/sim"
	"partita/web/remote"
)

// TestRecordsThatWait checks that lag alone is not reported, but records that wait for a long time are. The report
// names the member that should have read them.
func TestRecordsThatWait(t *testing.T) {
	t.Parallel()
	now := time.Unix(1_000_000, 0)
	at := protocol.TopicPartition{Topic: "orders"}
	ago := func(d time.Duration, offset int64) offsetSample { return offsetSample{now.Add(-d), offset} }
	minutes := []offsetSample{ago(longAgo, 0), ago(waitsMost, 10), ago(time.Second, 90)}
	for _, one := range []struct {
		name, state string
		committed   int64
		stands      []offsetSample
		start       int64
		left        time.Time
		says        string
		since       time.Duration
	}{
		{name: "who commits now and then keeps up", state: "Stable", committed: 10, stands: minutes},
		{name: "who hangs does not", state: "Stable", committed: 9, stands: minutes, since: waitsMost,
			says: "billing is behind: records wait for long in orders-0. If its lag does not shrink, look at c1: does it hang, fail at a record, or is it too slow?"},
		{name: "a rebalance is told as such", state: "PreparingRebalance", committed: 9, stands: minutes},
		{name: "nobody waits for what is deleted", state: "Stable", committed: 9, stands: minutes, start: 90},
		{name: "the end of a transaction is no record", state: "Stable", committed: 9, stands: []offsetSample{ago(waitsMost, 10), ago(0, 10)}},
		{name: "the last member went a while ago", state: "Empty", committed: 20, stands: minutes, left: now.Add(-time.Minute)},
		{name: "and now something waits", state: "Empty", committed: 9, stands: minutes, left: now.Add(-time.Minute), since: time.Minute,
			says: "Nobody reads for billing: it has no members, and records wait in orders-0. Start its consumers again, or delete the group if nobody needs it."},
		{name: "nobody has looked before", state: "Empty", committed: 9, stands: minutes, since: waitsMost,
			says: "Nobody reads for billing: it has no members, and records wait in orders-0. Start its consumers again, or delete the group if nobody needs it."},
		{name: "a group of last week", state: "Empty", committed: 9, stands: []offsetSample{ago(longAgo, 50), ago(0, 90)}},
	} {
		b := backlog{stands: map[protocol.TopicPartition][]offsetSample{at: one.stands}}
		b.last.starts = map[protocol.TopicPartition]int64{at: one.start}
		b.last.committed = map[string]map[protocol.TopicPartition]int64{"billing": {at: one.committed}}
		list := b.troubles(map[string]*listing{"billing": {Listed: remote.Listed{Name: "billing", State: one.state, Kind: remote.Classic},
			left: one.left, rest: &group{settled: map[protocol.TopicPartition]owner{at: {name: "c1"}}}}}, now)
		says, since := "", time.Duration(0)
		for i := range list {
			says, since = sim.Plain(list[i].Text)+" "+sim.Plain(list[i].Ends), now.Sub(time.UnixMilli(int64(list[i].Since)))
		}
		if says != one.says || since != one.since {
			t.Errorf("%s: got the report %q with age %v, want %q with age %v", one.name, says, since, one.says, one.since)
		}
	}
}

// TestLogBeginsAnew checks that the waiting time of records restarts when their topic is deleted and recreated.
func TestLogBeginsAnew(t *testing.T) {
	t.Parallel()
	at := protocol.TopicPartition{Topic: "orders"}
	var b backlog
	for i, end := range []int64{100, 200, 20} {
		b.applyAnswer(backlogAnswer{at: time.Unix(int64(i), 0), groupOffsets: groupOffsets{ends: map[protocol.TopicPartition]int64{at: end},
			committed: map[string]map[protocol.TopicPartition]int64{"billing": {at: 10}}}})
	}
	if since := b.waitingSince(at, 10); !since.Equal(time.Unix(2, 0)) {
		t.Errorf("got records waiting since %v, want the time of the first poll after the topic was recreated", since)
	}
}

// TestSlowBroker checks that a single late response does not mark a broker as slow, and that a slow broker gets a
// longer timeout.
func TestSlowBroker(t *testing.T) {
	t.Parallel()
	const quick = time.Millisecond
	for _, one := range []struct {
		pongs         []time.Duration
		slow, settled bool
	}{
		{nil, false, false},
		{[]time.Duration{quick}, false, true},
		{[]time.Duration{slowFrom}, false, false},
		{[]time.Duration{quick, slowFrom, quick}, false, true},
		{[]time.Duration{slowFrom, quick, slowFrom}, true, true},
	} {
		b := peer{pongs: one.pongs}
		if b.isSlow() != one.slow || b.isStatusKnown() != one.settled {
			t.Errorf("response times %v: got slow=%t and settled=%t, want the values in the test table", one.pongs, b.isSlow(), b.isStatusKnown())
		}
	}
	if b := (peer{pongs: []time.Duration{4 * time.Second}}); b.pingTimeout() <= 4*time.Second {
		t.Errorf("got a timeout of %v for a broker whose last response took 4s, want more than 4s", b.pingTimeout())
	}
}
