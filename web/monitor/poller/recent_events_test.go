package poller

import (
	"encoding/json"
	"fmt"
	"strings"
	"testing"
	"time"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/kafka/protocol"
	"partita/web/monitor/client"
)

// hourFixture feeds cluster snapshots into the event history of the last hour, in virtual time.
type hourFixture struct {
	hour hour
	last *snapshot
	told Hour
}

// observe adds a sample snapshot to the history. The parameter after is its time since the start, and the function
// change modifies it.
func (n *hourFixture) observe(after time.Duration, change func(p *snapshot, g *group)) {
	next := sampleSnapshot(after, change)
	next.listed = next.at
	next.diagnose(n.last)
	n.told = n.hour.update(n.last, next)
	n.last = next
}

// formatEvents returns one line per event, newest first. Times are in seconds since the start.
func (n *hourFixture) formatEvents() string {
	s := func(ms int64) string {
		if ms == 0 {
			return "?"
		}
		return fmt.Sprint(ms/1000 - 1_000_000)
	}
	var lines []string
	for _, e := range n.told.Events {
		line := s(e.After) + ".." + s(e.At)
		if e.Lasts {
			line += " lasts"
		} else if e.Over > 0 {
			line += " over " + s(e.OverAfter) + ".." + s(e.Over)
		}
		if e.Times > 1 {
			line += fmt.Sprintf(" %d times", e.Times)
		}
		lines = append(lines, line+": "+texts.Plain(e.Text)+" ["+e.About+"]")
	}
	return strings.Join(lines, "\n")
}

// TestLastHour checks that the history reports each kind of event with its time range and with the topic, broker
// or group that it affects.
func TestLastHour(t *testing.T) {
	t.Parallel()
	cut := func(p *snapshot, _ *group) { p.topics[0].Partitions = p.topics[0].Partitions[:1] }
	for _, one := range []struct {
		name          string
		before, since func(p *snapshot, g *group)
		says          string
	}{
		{name: "nothing"},
		{name: "a broker ends, and others lead", since: func(p *snapshot, _ *group) {
			p.brokers = p.brokers[:1]
			p.topics[0].Partitions[1].Leader, p.topics[0].Partitions[1].InSync = 1, []int32{1}
		}, says: "87..120: Broker 2 leads orders-1 now; it was broker 1. [topic orders]\n" +
			"27..60 over 87..120: Broker 2 is down. [broker 2]\n27..60: Broker 1 leads orders-1 now; it was broker 2. [topic orders]"},
		{name: "a broker without replicas comes", since: func(p *snapshot, _ *group) { p.brokers = append(p.brokers, protocol.BrokerMetadata{ID: 3}) },
			says: "87..120: Broker 3 is gone. [broker 3]\n27..60: Broker 3 is there. [broker 3]"},
		{name: "nobody leads", since: func(p *snapshot, _ *group) { p.topics[0].Partitions[1].Leader = -1 },
			says: "27..60 over 87..120: Nobody can write to or read orders-1: the partition leader is missing. [topic orders]"},
		{name: "too few are in sync", since: func(p *snapshot, _ *group) {
			p.minISRs, p.topics[0].Partitions[0].InSync = map[string]int{"orders": 2}, []int32{1}
		}, says: "27..60 over 87..120: Broker 2 is too far behind in orders-0: it is out of the ISR. [topic orders]\n" +
			"27..60 over 87..120: Producers with acks=all cannot write to orders-0: 1 replica in sync, and min.insync.replicas is 2. [topic orders]"},
		{name: "a broker hangs", since: func(p *snapshot, _ *group) { p.silent = []int32{2} },
			says: "27..60 over 87..120: Nobody can write to or read orders-1: the partition leader does not answer. [topic orders]\n" +
				"27..60 over 87..120: Broker 2 does not answer. [broker 2]"},
		{name: "a disk fails", since: func(p *snapshot, _ *group) { p.topics[0].Partitions[0].Offline = []int32{2} },
			says: "27..60 over 87..120: A disk of broker 2 has failed or is full. [broker 2]"},
		{name: "a broker is slow", since: func(p *snapshot, _ *group) { p.slow = map[int32]time.Duration{2: time.Second} },
			says: "27..60 over 87..120: Broker 2 is slow: each answer takes more than half a second. [broker 2]"},
		{name: "two brokers are slow", since: func(p *snapshot, _ *group) { p.slow = map[int32]time.Duration{1: time.Second, 2: time.Second} },
			says: "27..60 over 87..120: Broker 2 is slow: each answer takes more than half a second. [broker 2]\n" +
				"27..60 over 87..120: Broker 1 is slow: each answer takes more than half a second. [broker 1]"},
		{name: "there is no controller", since: func(p *snapshot, _ *group) { p.headless = true },
			says: "27..60 over 87..120: No controller answers. []"},
		{name: "a topic comes", since: func(p *snapshot, _ *group) { p.topics = append(p.topics, client.Topic{Name: "places"}) },
			says: "87..120: Deleted: topic places. []\n27..60: New: topic places. [topic places]"},
		{name: "a topic is deleted and made again", since: func(p *snapshot, _ *group) { p.topics[0].ID[0] = 7 },
			says: "87..120: Deleted and made again: topic orders. [topic orders]\n27..60: Deleted and made again: topic orders. [topic orders]"},
		{name: "a topic gets a partition", before: cut, says: "-3..30: orders has 1 more partition. [topic orders]"},
		{name: "a group falls behind", since: func(p *snapshot, _ *group) {
			p.progress = []groupProgress{{ListedGroup: protocol.ListedGroup{Group: "billing", State: "Stable"}, read: true, members: []diagnosis.Member{{ID: "a-1", Name: "a"}},
				partitions: []diagnosis.Progress{{TopicPartition: protocol.TopicPartition{Topic: "orders"}, Processed: -1, End: 9, Waiting: true, WaitingSince: startTimeAt(p.at.Add(-3*time.Minute), true)}}}}
		}, says: "?..-120 over 87..120: billing is behind: records wait for long in orders-0. [group billing]"},
	} {
		n := hourFixture{}
		n.observe(0, one.before)
		n.observe(30*time.Second, nil)
		n.observe(60*time.Second, one.since)
		n.observe(90*time.Second, one.since)
		n.observe(120*time.Second, nil)
		if got := n.formatEvents(); got != one.says {
			t.Errorf("%s: got the events\n%s\nwant\n%s", one.name, got, one.says)
		}
	}
}

// TestTurnsOfAGroup checks that the history reports a rebalance when it has ended, and merges many repeated
// rebalances of a group into one event.
func TestTurnsOfAGroup(t *testing.T) {
	t.Parallel()
	n, l := hourFixture{}, &listing{}
	turn := func(after time.Duration, change func(p *snapshot, g *group)) {
		n.hour.recordGroupChanges(l, &sampleSnapshot(after, change).groups["billing"].Group, time.Unix(1_000_000, 0).Add(after))
		n.observe(after, nil)
	}
	turn(0, nil)
	without := func(_ *snapshot, g *group) { g.Members = g.Members[1:] }
	turn(30*time.Second, func(_ *snapshot, g *group) { g.State, g.Members = "PreparingRebalance", g.Members[1:] })
	for i := range time.Duration(4) {
		turn((60+i*60)*time.Second, without)
		turn((90+i*60)*time.Second, nil)
	}
	turn(300*time.Second, func(_ *snapshot, g *group) { g.Members, g.State = nil, "Empty" })
	const want = "270..300: billing has no member any more, so nobody reads for it. [group billing]\n" +
		"90..270 6 times: a is in billing now. [group billing]\n" +
		"60..90: a is in billing now. [group billing]\n" +
		"0..60: a is not in billing any more. [group billing]"
	if got := n.formatEvents(); got != want {
		t.Errorf("got the events\n%s\nwant\n%s", got, want)
	}
}

// TestNobodySaw checks that the history reports the periods in which the cluster did not respond or was not
// polled. Such a period must not look like a period without events.
func TestNobodySaw(t *testing.T) {
	t.Parallel()
	n := hourFixture{}
	at := func(after time.Duration) time.Time { return time.Unix(1_000_000, 0).Add(after) }
	gone := func(p *snapshot, _ *group) { p.brokers, p.topics[0].Partitions[1].Leader = p.brokers[:1], 1 }
	n.told = n.hour.recordSilence(at(0))
	if got := n.formatEvents(); got != "?..0 lasts: The cluster does not answer: what happens there meanwhile is not known. []" {
		t.Errorf("after a failed first poll, got events %s, want one ongoing \"does not answer\" event", got)
	}
	n.observe(30*time.Second, nil)
	for after := time.Minute; after <= 11*time.Minute; after += 30 * time.Second { // no response for ten minutes
		n.told = n.hour.recordSilence(at(after))
	}
	n.observe(690*time.Second, gone)
	n.observe(1000*time.Second, gone)
	const want = "690..1000: Nobody looked at the cluster: what came and went meanwhile is not known. []\n" +
		"27..690 lasts: Broker 2 is down. [broker 2]\n" +
		"27..690: Broker 1 leads orders-1 now; it was broker 2. [topic orders]\n" +
		"30..60 over 660..690: The cluster does not answer: what happens there meanwhile is not known. []\n" +
		"?..0 over 0..30: The cluster does not answer: what happens there meanwhile is not known. []"
	if got := n.formatEvents(); got != want {
		t.Errorf("got the events\n%s\nwant\n%s", got, want)
	}
	if since := n.told.Since; since != at(0).UnixMilli() {
		t.Errorf("the history starts at %d, want the time of the first poll", since)
	}
	for after := 1030 * time.Second; after < 3*time.Hour; after += 30 * time.Second {
		n.observe(after, gone)
	}
	if got := n.formatEvents(); got != "27..690 lasts: Broker 2 is down. [broker 2]" || n.told.Since != n.last.at.Add(-hourLong).UnixMilli() {
		t.Errorf("after three hours, got events %s and history start %d, want only \"Broker 2 is down\" and a start one hour ago", got, n.told.Since)
	}
}

// TestHourIsBounded checks that a leader change in thousands of partitions is a single event. It also checks that
// the history drops the oldest events beyond maxRows, and moves its start time forward.
func TestHourIsBounded(t *testing.T) {
	t.Parallel()
	n := hourFixture{}
	large := func(leader int32, id byte) func(p *snapshot, _ *group) {
		return func(p *snapshot, _ *group) {
			p.topics = nil
			for i := range 1000 {
				topic := client.Topic{Name: fmt.Sprintf("t%03d", i), ID: [16]byte{id}, Partitions: make([]client.Partition, 10)}
				for j := range topic.Partitions {
					topic.Partitions[j] = client.Partition{Leader: leader, Replicas: []int32{1, 2}, InSync: []int32{1, 2}}
				}
				p.topics = append(p.topics, topic)
			}
		}
	}
	n.observe(0, large(1, 0))
	n.observe(30*time.Second, large(2, 0))
	n.observe(60*time.Second, large(-1, 0))
	n.observe(90*time.Second, large(1, 1))
	const want = "57..90: Deleted and made again: 1000 topics. [topic t000]\n" +
		"27..60 over 57..90: Nobody can write to or read 10000 partitions: the partition leader is missing. [topic t999]\n" +
		"-3..30: Broker 2 leads 10000 partitions now; it was broker 1. [broker 1]"
	if got := n.formatEvents(); got != want {
		t.Errorf("got the events\n%s\nwant\n%s", got, want)
	}
	for i := range 1000 { // another topic is created every second
		n.observe(time.Duration(100+i)*time.Second, func(p *snapshot, _ *group) { p.topics[0].Name = fmt.Sprint("orders", i) })
	}
	text, err := json.Marshal(n.told)
	if err != nil || len(n.told.Events) != maxRows || len(text) > 60_000 || n.told.Since < n.told.Events[maxRows-1].At-2000 {
		t.Errorf("got %d events in %d bytes, history start %d, error %v; want maxRows events in at most 60000 bytes, starting at the oldest event", len(n.told.Events), len(text), n.told.Since, err)
	}
}
