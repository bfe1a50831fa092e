package frame_test

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/history"
)

// wantHeadline runs script lines and checks that the headline then contains want.
func (s *stage) wantHeadline(lines, want string) {
	s.t.Helper()
	s.run(lines)
	if got := texts.Plain(s.f.Headline.Text); !strings.Contains(got, want) {
		s.t.Errorf("after %s: got headline %q, want it to contain %q", lines, got, want)
	}
}

// TestHeadlines checks the headlines for an ISR change, a rebalance and a missing topic. They must be clear to a
// user who does not know Kafka.
func TestHeadlines(t *testing.T) {
	s := newStage(t, "cluster brokers=3 latency=2ms replica.lag.time.max.ms=300 auto.create.topics.enable=false")
	s.w.History.OnNote = func(protocol.Time, history.Tone, string) {} // The world creates event sentences only if OnNote is set.
	s.run(`topic create orders partitions=1 replication=3
producer add p1 topic=orders rate=10/s acks=all
advance 1s
broker slow 103 450ms
advance 3s`)
	for _, c := range []struct{ lines, want string }{
		{"advance 1ms", "Broker 103 is too far behind: partition 0 does not wait for it any more."},
		{"broker slow 103 0\nadvance 10s\nconsumer add c1 group=billing topics=orders auto.offset.reset=earliest\nadvance 1s", "c1 joined. Rebalance: the partitions are dealt out again."},
		{"advance 10s", "c1 joined billing: c1 reads 1 partition."},
		{"consumer add c9 group=billing topics=rides\nadvance 14s", "c9 has nothing to read: topic rides does not exist."},
	} {
		s.wantHeadline(c.lines, c.want)
	}
}

// TestMembersWithoutPartitions checks that no headline says "0 partitions" when a subscription matches no topic.
func TestMembersWithoutPartitions(t *testing.T) {
	for _, protocolName := range []string{"classic", "consumer"} {
		for _, topics := range []string{"ordres", "rides.*", "orders"} {
			s := newStage(t, "cluster brokers=3 latency=20ms auto.create.topics.enable=false")
			s.w.History.OnNote = func(protocol.Time, history.Tone, string) {}
			options := " group=billing topics=" + topics + " group.protocol=" + protocolName
			for _, line := range []string{"topic create orders", "consumer add c1" + options, "consumer add c2" + options, "topic delete orders"} {
				s.run(line)
				for range 160 {
					s.run("advance 50ms")
					if got := texts.Plain(s.f.Headline.Text + " " + s.f.Headline.News); strings.Contains(got, "0 partitions") {
						t.Fatalf("protocol %s, topics %s, after %s: got headline %q, want no \"0 partitions\"", protocolName, topics, line, got)
					}
				}
			}
		}
	}
}

// TestSilentMember checks the headline after a session timeout. It must mention a replacement only if the crashed
// consumer was restarted.
func TestSilentMember(t *testing.T) {
	s := newStage(t, "cluster")
	s.w.History.OnNote = func(protocol.Time, history.Tone, string) {}
	s.run("topic create orders partitions=2\nconsumer add c1 group=billing topics=orders\nconsumer add c2 group=billing topics=orders\nadvance 10s")
	s.wantHeadline("consumer crash c2\nadvance 50s", "c2 crashed. c1 took partition 1.")
	s.run("consumer restart c2\nadvance 10s")
	s.wantHeadline("consumer crash c2\nconsumer restart c2\nadvance 50s", "c2 restarted. billing shares its partitions anew")
}

// TestOwnRecordIsFollowed checks that the headline tells a user which groups will read their record, and later
// which groups have read it.
func TestOwnRecordIsFollowed(t *testing.T) {
	s := newStage(t, "cluster")
	s.w.History.OnNote = func(protocol.Time, history.Tone, string) {}
	s.run("topic create orders partitions=1")
	for _, c := range []struct{ lines, want string }{
		{"send orders hello key=alice\nadvance 1s", "and stays there: nobody reads it yet."},
		{"consumer add c1 group=billing topics=orders process=2s auto.offset.reset=earliest\nadvance 8s\nsend orders hello key=alice\nadvance 500ms", "billing will read it."},
		{"advance 4s", "billing has read it, and it stays there."},
		{"consumer add a1 group=audit topics=orders process=500ms auto.offset.reset=earliest\nadvance 8s\nsend orders hello key=alice\nadvance 100ms", "Each group will read it."},
		{"advance 1500ms", "audit has read it, and billing will."},
		{"advance 4s", "Each group has read it, and it stays there."},
	} {
		s.wantHeadline(c.lines, c.want)
	}
}

// TestDeadLetterIsTold checks that the headline reports a record that a share group gave up on. That headline has
// priority over a member's join, and over the headline that says where the user's record is.
func TestDeadLetterIsTold(t *testing.T) {
	s := newStage(t, "cluster")
	s.w.History.OnNote = func(protocol.Time, history.Tone, string) {}
	s.run(`topic create photos
topic create dlq.photos errors.deadletterqueue.group.enable=true
group config crew share.auto.offset.reset=earliest errors.deadletterqueue.topic.name=dlq.photos
share add s1 group=crew topics=photos fail.key=truck-7
share add s2 group=crew topics=photos fail.key=truck-7
advance 3s`)
	s.wantHeadline("send photos half key=truck-7\nadvance 3s", "crew gives up on offset 0 of photos-0, and writes a dead letter to dlq.photos-0.")
	if len(s.f.Answers) != 0 {
		t.Errorf("got answers %+v, want none for a record with a dead letter", s.f.Answers)
	}
	i := slices.IndexFunc(s.f.Logs[0].Ranges, func(r frame.Range) bool { return r.Kind == frame.RangeHandedOver })
	if i < 0 || s.f.Topics[s.f.Logs[0].Ranges[i].Count].Name != "dlq.photos" {
		t.Errorf("got ranges %+v, want a RangeHandedOver that refers to dlq.photos", s.f.Logs[0].Ranges)
	}
	s.run("group config crew errors.deadletterqueue.topic.name=")
	s.wantHeadline("send photos half key=truck-7\nadvance 3s", "crew gives up on offset 1 of photos-0: it was delivered 5 times.")
	s.run("group config crew errors.deadletterqueue.topic.name=dlq.photos\ntopic delete dlq.photos")
	s.wantHeadline("send photos half key=truck-7\nadvance 3s", "crew gives up on 1 record of photos-0 without a dead letter: topic dlq.photos does not exist.")
	if n := len(s.f.Logs[0].Ranges); n != 3 || s.f.Logs[0].Ranges[0].Count != -1 || s.f.Logs[0].Ranges[2].Kind != frame.RangeGivenUp {
		t.Errorf("after dlq.photos was deleted: got ranges %+v, want 3, the first with Count -1 and the last a RangeGivenUp", s.f.Logs[0].Ranges)
	}
}

// TestTroubleThatIsOver checks that the headline shows a problem only while the problem lasts.
func TestTroubleThatIsOver(t *testing.T) {
	s := newStage(t, "cluster brokers=3 latency=2ms broker.session.timeout.ms=5s")
	s.w.History.OnNote = func(protocol.Time, history.Tone, string) {}
	s.run("topic create orders\nadvance 1s")
	s.wantHeadline("broker crash 101\nadvance 8s", "Broker 101 is down.")
	s.wantHeadline("broker start 101\nadvance 8s", "Broker 101 now leads partition 0")
}

// TestAnswerGoesWithItsRecord checks that the explanation of a user's record disappears when compaction removes
// the record.
func TestAnswerGoesWithItsRecord(t *testing.T) {
	s := newStage(t, "cluster log.cleaner.backoff.ms=1s")
	s.w.History.OnNote = func(protocol.Time, history.Tone, string) {}
	s.run("topic create places partitions=1 cleanup.policy=compact segment.ms=1s min.cleanable.dirty.ratio=0.01\nsend places one key=truck-1\nadvance 500ms")
	if len(s.f.Answers) != 1 {
		t.Fatal("the frame has no answer for the user's record, want one")
	}
	s.run("producer add p1 topic=places rate=10/s keys=truck-1 value=two")
	for range 20 {
		s.run("advance 500ms")
	}
	if len(s.f.Answers) != 0 {
		t.Errorf("got answer %v for a record that compaction removed, want none", s.f.Answers[0])
	}
}
