package twin

import (
	"fmt"
	"slices"
	"strings"
	"testing"
	"time"

	"partita/engine/diagnosis"
	"partita/engine/protocol"
	"partita/engine/setting"
	"partita/engine/table"
	"partita/web/remote"
)

// sample is an invented real cluster. Its brokers are numbered from 1, unlike the brokers of a twin.
type sample struct {
	Source
	facts  diagnosis.Cluster
	config map[string][]protocol.DescribedConfig
	rate   float64 // of each partition; -1: not known
	bytes  int64   // of each partition; -1: hidden
}

const sampleNow = 1_800_000_000_000

var anHourAgo = diagnosis.Onset{At: sampleNow - 3_600_000}

// newSample returns a cluster with the given number of brokers, of which some are down.
func newSample(brokers int32, down ...int32) *sample {
	s := &sample{facts: diagnosis.Cluster{Now: sampleNow, Live: true}, config: map[string][]protocol.DescribedConfig{}, rate: 2, bytes: -1}
	s.Facts, s.Groups, s.Paces = &s.facts, map[string]*remote.Group{}, map[string]*Pace{}
	for id := int32(1); id <= brokers; id++ {
		b := diagnosis.Broker{ID: id}
		if slices.Contains(down, id) {
			b.State = diagnosis.BrokerDown
		} else {
			s.Brokers = append(s.Brokers, remote.Broker{ID: id})
		}
		s.facts.Brokers = append(s.facts.Brokers, b)
	}
	return s
}

// addTopic adds a topic with one partition for each list of replicas. The replicas on running brokers are in sync.
func (s *sample) addTopic(name string, minISR int32, replicas ...[]int32) {
	topic := remote.Topic{Name: name, Internal: strings.HasPrefix(name, "__")}
	for i, ids := range replicas {
		meta := remote.Partition{Leader: -1, Replicas: ids, InSync: slices.DeleteFunc(slices.Clone(ids), func(id int32) bool { return !s.answers(id) })}
		if len(meta.InSync) > 0 {
			meta.Leader = meta.InSync[0]
		}
		p := diagnosis.Partition{TopicPartition: protocol.TopicPartition{Topic: name, Partition: protocol.Partition(i)}, Leader: meta.Leader, MinISR: minISR}
		for _, id := range ids {
			p.Replicas = append(p.Replicas, diagnosis.Replica{Broker: id, InSync: s.answers(id)})
		}
		topic.Partitions, s.facts.Partitions = append(topic.Partitions, meta), append(s.facts.Partitions, p)
	}
	s.Topics, s.facts.Topics = append(s.Topics, topic), append(s.facts.Topics, diagnosis.Topic{Name: name, Partitions: int32(len(replicas)), Internal: topic.Internal})
	s.config[name] = []protocol.DescribedConfig{{Name: "min.insync.replicas", Value: fmt.Sprint(minISR), Source: setting.StaticBroker}}
}

// addGroup adds a group that reads the first topic, with the same lag in each partition. Each member has committed
// speed records a second.
func (s *sample) addGroup(name string, members int, lag, speed int64) {
	g := diagnosis.Group{Name: name, Since: anHourAgo}
	described := &remote.Group{Kind: remote.Classic, Group: &table.Group{Name: name, Assignor: "range", Members: make([]table.Member, members)}}
	for i := range members {
		id := fmt.Sprint("worker-", i+1)
		g.Members = append(g.Members, diagnosis.Member{ID: id, Name: id})
		for age := time.Minute; age >= 0; age -= 5 * time.Second {
			s.Paces[id] = s.Paces[id].With(s.now().Add(-age), 5*speed)
		}
	}
	topic := &s.Topics[0]
	for i := range topic.Partitions {
		p := diagnosis.Progress{TopicPartition: protocol.TopicPartition{Topic: topic.Name, Partition: protocol.Partition(i)}, Owner: -1, Processed: -1,
			End: protocol.Offset(lag), Waiting: lag > 0, WaitingSince: anHourAgo}
		if members > 0 {
			p.Owner = i * members / len(topic.Partitions)
		}
		g.Progress = append(g.Progress, p)
	}
	s.facts.Groups, s.Groups[name] = append(s.facts.Groups, g), described
}

// build returns the twin of s.Cause, or of the cluster's first cause.
func (s *sample) build() (*Twin, error) {
	if s.Cause == nil {
		s.Cause = &diagnosis.Diagnose(&s.facts).Causes[0]
	}
	if err := checkKind(&s.Source); err != nil {
		return nil, err
	}
	c := newCut(&s.Source)
	for _, p := range c.parts {
		if p.meta.Leader >= 0 {
			p.rate, p.bytes = s.rate, s.bytes
		}
	}
	return (&Plan{c, details{server: "kafka:9092", topicConfig: s.config}}).Build()
}

// payments returns a cluster in which broker 3 is down, so that the topic payments refuses writes.
func payments() *sample {
	s := newSample(3, 3)
	s.addTopic("payments", 2, []int32{1, 3}, []int32{2, 3}, []int32{3, 1})
	return s
}

// orders returns a healthy cluster with the topic orders.
func orders(partitions int) *sample {
	s := newSample(3)
	s.addTopic("orders", 1, slices.Repeat([][]int32{{1}}, partitions)...)
	return s
}

var cases = []struct {
	name    string
	cluster func() *sample
	// Parts of the printed results, or of the refusal. A part that begins with "!" must not occur.
	says []string
}{
	{"too few replicas are in sync", func() *sample {
		s := payments()
		s.addTopic("orders", 2, []int32{1, 2, 3})
		s.bytes = 13_700_000_000
		return s
	}, []string{"+ Restart broker 3: works once the start has finished", "+ Move the replicas to brokers 1, 2: works once 41 GB are copied",
		`{"topic":"payments","partition":2,"replicas":[1,2]}`, "+ Accept a single replica: works again after", "only one replica",
		"kafka-configs --bootstrap-server kafka:9092", "- Do nothing: the trouble stays", "8 records a second", `!"topic":"orders"`, "!103", "!Left out"}},
	{"the size of the logs is hidden", payments, []string{"works once the records are copied"}},
	{"no replica runs", func() *sample {
		s := newSample(3, 2, 3)
		s.addTopic("payments", 1, []int32{2, 3})
		return s
	}, []string{"+ Restart brokers 2, 3: works once", "!Restart broker 2", "which of the brokers was the last in sync", "some records refused", "how many records payments would get"}},
	{"the coordinator is down", func() *sample {
		s := newSample(3, 3)
		s.addTopic("orders", 1, []int32{1})
		s.addTopic(protocol.OffsetsTopic, 2, []int32{2, 3})
		s.addGroup("billing", 1, 0, 2)
		return s
	}, []string{"+ Restart broker 3", `{"topic":"__consumer_offsets","partition":0,"replicas":[2,1]}`, "- Do nothing"}},
	{"the cluster is large", func() *sample {
		s := newSample(30, 30)
		for topic := range 50 {
			var replicas [][]int32
			for i := range int32(200) {
				replicas = append(replicas, []int32{i%30 + 1, (i+1)%30 + 1})
			}
			s.addTopic(fmt.Sprint("t", topic), 2, replicas...)
		}
		s.rate = 5000
		return s
	}, []string{"+ Restart broker 30", "of the 200 partitions of t0", "no command covers them: t10, t11", "Left out: 21 brokers, 48 topics.",
		"stands for 3000 real records", `"topic":"t0","partition":58,`}},
	{"a group has too few members", func() *sample {
		s := orders(6)
		s.addGroup("billing", 2, 200, 4)
		return s
	}, []string{"touched.\n\n+ Add 4 consumers: works again after", "from 2 to 6", "+ Process 2.2 times as fast: works once the new code runs", "- Restart the consumers of billing",
		"- Skip all that waits", "a lag of 1200"}},
	{"a member does not commit", func() *sample {
		s := orders(2)
		s.addGroup("billing", 1, 300, 0)
		return s
	}, []string{"+ Restart the consumers of billing: works if the consumer only hangs", "why worker-1 has not committed in 1 min", "- Do nothing", "!poll again"}},
	{"a rebalance waits", func() *sample {
		s := orders(2)
		s.addGroup("billing", 2, 10, 0)
		g := &s.facts.Groups[0]
		g.Phase, g.Members[1].Late, g.Progress[0].Owner, g.Progress[1].Owner = diagnosis.Joining, true, -1, -1
		return s
	}, []string{"+ Kill worker-2: works if", "+ Do nothing: works once max.poll.interval.ms has passed"}},
	{"a broker is slow", func() *sample {
		s := newSample(3)
		s.addTopic("orders", 2, []int32{1, 2, 3}, []int32{2, 3, 1})
		s.facts.Brokers[1].DelayMs = 2000
		return s
	}, []string{"+ Stop broker 2: works again after", "kafka-server-stop  # on broker 2", "- Do nothing", "!Speed up"}},
	{"a group with a hostile name has no members", func() *sample {
		s := orders(2)
		s.addGroup("a'; rm x #", 0, 1e9, 0)
		return s
	}, []string{"works once the consumers run", `--group 'a'\''; rm x #' --topic orders:0,1 --reset-offsets --to-latest`, "2000000000 records are never processed",
		"some lost or skipped", "instead of 2000000000"}},

	{"a group catches up", func() *sample {
		s := orders(2)
		s.addGroup("billing", 2, 1000, 5)
		return s
	}, []string{"No remedy was tried", "the lag of billing does not grow"}},
	{"a member has committed once", func() *sample {
		s := orders(2)
		s.addGroup("billing", 1, 1000, 0)
		s.Paces["worker-1"] = s.Paces["worker-1"].With(s.now(), 500)
		return s
	}, []string{"worker-1 has committed only once in 1 min"}},
	{"a second replica is out of sync for an unknown reason", func() *sample {
		s := newSample(3, 3)
		s.addTopic("payments", 2, []int32{1, 2, 3})
		s.Topics[0].Partitions[0].InSync, s.facts.Partitions[0].Replicas[1].InSync = []int32{1}, false
		return s
	}, []string{"the twin differs from your cluster. The ISR of payments-0 has the size 1 in your cluster, and 2 in the twin."}},
	{"no controller answers", func() *sample {
		s := payments()
		s.facts.NoController = true
		return s
	}, []string{"No remedy was tried: no controller answers"}},
}

// TestRemedies checks the results for invented clusters, and the reasons for which a twin is refused.
func TestRemedies(t *testing.T) {
	for _, c := range cases {
		t.Run(c.name, func(t *testing.T) {
			t.Parallel()
			twin, err := c.cluster().build()
			text := fmt.Sprint(err)
			if err == nil {
				twin.Step(0)
				text = twin.String()
			}
			t.Log(text)
			for _, part := range c.says {
				if unwanted, not := strings.CutPrefix(part, "!"); strings.Contains(text, unwanted) == not {
					t.Errorf("the text does not satisfy %q", part)
				}
			}
		})
	}
}

// TestOwnLines checks that a user's line has real broker ids, and that it cannot enlarge the twin.
func TestOwnLines(t *testing.T) {
	twin, err := payments().build()
	if err != nil {
		t.Fatal(err)
	}
	for _, line := range []string{"", "broker start 103", "advance 100h", "producer set to-payments rate=100000/s", "kafka-topics --create --topic a --partitions 9999",
		"kafka-configs --describe --topic payments\nadvance 100h", "kafka-configs --alter --topic missing --add-config retention.ms=1"} {
		if _, err := twin.Add(line); err == nil {
			t.Errorf("the line %q was accepted", line)
		}
	}
	for _, line := range []string{"broker start 3", "kafka-configs.sh --bootstrap-server a:1 --alter --topic payments --add-config retention.ms=9999999"} {
		if _, err := twin.Add(line); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
	twin.Step(0)
	if text := twin.String(); !strings.Contains(text, "+ Your line: works once") || !strings.Contains(text, "- Your line: doesn't help") {
		t.Errorf("want one line that works and one that does not help, got:\n%s", text)
	}
	for range ownMost {
		_, err = twin.Add("broker start 3")
	}
	if err == nil {
		t.Errorf("more than %d lines were accepted", ownMost)
	}
}

// TestRateOf checks that a blocked partition gets the rate from before the trouble.
func TestRateOf(t *testing.T) {
	const day = 24 * time.Hour
	for _, c := range []struct {
		began, stopped time.Duration // the ages between which the partition got 10 records a second
		blocked        bool
		want           float64
	}{
		{day, 0, false, 10}, {day, 0, true, 10}, {day, 30 * time.Second, true, 10}, {day, 3 * time.Hour, true, 10},
		{190 * time.Second, 130 * time.Second, true, 10}, {15 * time.Second, 0, true, 10}, {150 * time.Second, 115 * time.Second, true, 5},
		{day, 3 * time.Hour, false, 0}, {3 * day, 2 * day, true, 0},
	} {
		var marks []mark
		rate := -1.0
		for age := firstAge; rate < 0; age *= 2 {
			oldest := min(age, c.began)
			marks = append(marks, mark{int64(10 * max(0, oldest-c.stopped).Seconds()), oldest})
			rate = rateOf(marks, c.blocked)
		}
		if rate != c.want {
			t.Errorf("%+v: got the rate %v", c, rate)
		}
	}
}

// TestKindsOfGroups checks that each kind of consumer group gets a twin with the same diagnosis, also while a broker
// is down.
func TestKindsOfGroups(t *testing.T) {
	for _, kind := range []string{remote.Consumer, remote.Share, "static", "cooperative-sticky"} {
		for trouble, of := range map[string]struct{ members, speed int64 }{"no members": {0, 0}, "hangs": {2, 0}, "too slow": {1, 1}} {
			t.Run(kind+" "+trouble, func(t *testing.T) {
				t.Parallel()
				s := newSample(3, 3)
				s.rate = 1
				s.addTopic("orders", 1, []int32{1, 3}, []int32{3, 2})
				s.addGroup("billing", int(of.members), 150, of.speed)
				switch g := s.Groups["billing"]; kind {
				case "static":
					for i := range g.Members {
						g.Members[i].Instance = "pod"
					}
				case "cooperative-sticky":
					g.Assignor = kind
				default:
					g.Kind, s.facts.Groups[0].Share = kind, kind == remote.Share
				}
				causes := diagnosis.Diagnose(&s.facts).Causes
				s.Cause = &causes[slices.IndexFunc(causes, func(c diagnosis.Cause) bool { return c.Kind != diagnosis.Down })]
				if _, err := s.build(); (err != nil) != (kind == remote.Share) {
					t.Errorf("got the error %v, want a refusal only for a share group", err)
				}
			})
		}
	}
}
