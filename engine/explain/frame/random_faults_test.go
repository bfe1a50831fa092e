package frame_test

import (
	"flag"
	"fmt"
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis/troubletest"
	"partita/engine/explain/frame"
)

// stormSeeds is the number of test runs with random faults. The build tag swarm raises it.
var stormSeeds = flag.Int("storm-seeds", 2*len(stormFaults), "how many random storms the tests of contradictions and remedies play")

// stormFaults lists the faults that a random test run can inject. The placeholders BROKER and OTHER stand for two
// different brokers. CONSUMER stands for a member of the group billing.
var stormFaults = [...]string{
	"broker crash BROKER",
	"broker stop BROKER",
	"broker crash BROKER\nadvance 12s\nbroker crash OTHER",
	"broker crash 101 unsynced\nbroker crash 102 unsynced\nbroker crash 103 unsynced\nadvance 3s\nbroker start BROKER\nbroker start OTHER",
	"broker disk-full BROKER",
	"broker pause BROKER",
	"broker slow BROKER 3s",
	"link cut BROKER",
	"link cut BROKER OTHER",
	"link cut CONSUMER",
	"link cut CONSUMER BROKER",
	"link cut p1",
	"link drop CONSUMER 40%",
	"consumer crash CONSUMER",
	"consumer restart CONSUMER",
	"consumer freeze CONSUMER",
	"consumer stop CONSUMER\nconsumer add c7 SETTINGS",
	"consumer leave CONSUMER",
	"consumer set CONSUMER process=1s max.poll.records=20 max.poll.interval.ms=8s\nproducer set p1 rate=12/s",
	"consumer set CONSUMER process=900ms max.poll.records=2",
	"consumer set CONSUMER fail.key=truck-3 on.error=retry\nsend orders bad key=truck-3",
	"consumer set CONSUMER fail.key=truck-3 on.error=crash\nsend orders bad key=truck-3",
	"consumer set CONSUMER deploy.every=15s",
	"producer add hot topic=orders rate=30/s keys=truck-1",
	"producer add t1 topic=orders rate=0 transactional.id=t\nadvance 2s\nproducer begin t1\nproducer send t1 one key=truck-2",
	"producer add t2 topic=orders rate=0 transactional.id=u\nadvance 2s\nproducer add t3 topic=orders rate=0 transactional.id=u",
	"quota p1 producer_byte_rate=100",
	"quota CONSUMER consumer_byte_rate=100",
	"consumer add c4 SETTINGS\nconsumer add c5 SETTINGS\nconsumer add c6 SETTINGS",
	"consumer add s1 group=crew topics=orders share=true process=100ms\nconsumer add s2 group=crew topics=orders share=true\nadvance 12s\nconsumer crash s1",
	"consumer add s3 SETTINGS group.instance.id=s3\nadvance 9s\nconsumer crash s3",
	"reassign orders-0 BROKER,OTHER\nbroker slow OTHER 2s",
	"topic partitions orders 8",
	"consumer add x1 group=export topics=orders\nadvance 8s\nconsumer stop x1\nconsumer seek x1 orders-0 50000\nconsumer commit x1\nadvance 1s\nconsumer remove x1",
	"consumer add m1 group=mail topics=mails allow.auto.create.topics=false",
}

// countStorms returns the number of random storms to play. WebAssembly runs the short tests, and is slow.
func countStorms() int {
	if testing.Short() {
		return 8
	}
	return *stormSeeds
}

const stormStart = `cluster brokers=3
topic create orders partitions=3 replication=1
producer add p1 topic=orders rate=6/s keys=truck-1..truck-12
consumer add c1 group=billing topics=orders `

// rareStorms holds fault combinations that once failed the tests. Random seeds rarely produce them.
var rareStorms = []troubletest.Row{
	{Name: "deploys-under-kip-848", Begin: stormStart + "group.protocol=consumer deploy.every=15s\nadvance 20s"},
	{Name: "settings-of-a-frozen-consumer", Begin: stormStart + `process=50ms
advance 9s
consumer freeze c1
consumer set c1 max.poll.interval.ms=8s
advance 30s
consumer set c1 process=1s max.poll.records=20
consumer thaw c1`},
	{Name: "bad-record-without-a-leader", Begin: stormStart + `fail.key=truck-3 on.error=retry
advance 9s
send orders bad key=truck-3 partition=0
send orders bad key=truck-3 partition=1
advance 5s
broker crash 102
advance 15s`},
	{Name: "commit-without-a-coordinator", Begin: stormStart + `isolation.level=read_committed
producer add t1 topic=orders rate=0 transactional.id=t
advance 9s
producer begin t1
producer send t1 one key=truck-2
advance 6s
link cut t1
producer commit t1
advance 2s`},
}

// storm is a healthy random cluster into which faults are injected. It remembers its script for failure messages.
type storm struct {
	*stage
	dice      *rand.Rand
	consumers int
	settings  string // the settings of billing's consumers
	script    []string
}

func newStorm(t *testing.T, seed int) *storm {
	s := &storm{stage: newStage(t, ""), dice: rand.New(rand.NewPCG(uint64(seed), 43))}
	pick := func(list ...string) string { return list[s.dice.IntN(len(list))] }
	s.consumers = 1 + s.dice.IntN(3)
	s.settings = "group=billing topics=orders process=50ms " + pick("", "auto.offset.reset=earliest ") +
		pick("session.timeout.ms=10s", "session.timeout.ms=10s partition.assignment.strategy=cooperative-sticky", "group.protocol=consumer")
	s.try("cluster brokers=3\ntopic create orders partitions=" + pick("3", "3", "4", "6") + pick(" replication=1", " replication=2", " replication=3", " replication=3 min.insync.replicas=2"))
	s.try("producer add p1 topic=orders rate=6/s keys=truck-1..truck-12")
	for i := range s.consumers {
		s.try(fmt.Sprint("consumer add c", i+1, " ", s.settings))
	}
	s.try("consumer add a1 group=audit topics=orders process=10ms isolation.level=read_committed\nadvance " + pick("7s", "14s"))
	return s
}

// try runs script lines, and returns the first error. In a storm a line can fail because of an earlier fault.
func (s *storm) try(lines string) error {
	for line := range strings.SplitSeq(lines, "\n") {
		if _, err := s.r.Run(line); err != nil {
			return fmt.Errorf("%s: %s", line, texts.Plain(err.Error()))
		}
		s.script = append(s.script, line)
	}
	return nil
}

// inject injects fault number n. The run with seed n starts with fault n, so a few seeds cover all faults.
func (s *storm) inject(n int) error {
	broker := s.dice.IntN(3)
	return s.try(strings.NewReplacer("BROKER", fmt.Sprint(101+broker), "OTHER", fmt.Sprint(101+(broker+1+s.dice.IntN(2))%3),
		"CONSUMER", fmt.Sprint("c", 1+s.dice.IntN(s.consumers)), "SETTINGS", s.settings).Replace(stormFaults[n%len(stormFaults)]))
}

// watch advances the clock in random steps, and fails the test at the first frame with a contradiction.
func (s *storm) watch(steps int, used map[string]bool) {
	for range steps {
		s.try(fmt.Sprint("advance ", 100+s.dice.IntN(4000), "ms"))
		if list := findContradictions(s.run(""), s.w, used); list != nil {
			s.t.Fatalf("the frame contradicts itself or the engine:\n%s\nScript:\n%s", strings.Join(list, "\n"), strings.Join(s.script, "\n"))
		}
	}
}

// eachStormScript runs a subtest for each row of package troubletest and of rareStorms.
func eachStormScript(t *testing.T, test func(t *testing.T, s *storm)) {
	for _, row := range slices.Concat(troubletest.Storm, troubletest.Causes, troubletest.Rows, rareStorms) {
		t.Run(row.Name, func(t *testing.T) { test(t, playRow(t, &row)) })
	}
}

func playRow(t *testing.T, row *troubletest.Row) *storm {
	return &storm{stage: newStage(t, row.Begin), dice: rand.New(rand.NewPCG(1, 43)), script: []string{row.Begin}}
}

// TestNoFrameContradictsItself checks that each frame agrees with itself and with the engine about brokers,
// partitions, groups and members. It runs the test cases of package troubletest. It also injects up to three
// random faults, and then presses the remedy buttons as a user would.
func TestNoFrameContradictsItself(t *testing.T) {
	used := map[string]bool{}
	eachStormScript(t, func(t *testing.T, s *storm) {
		for _, line := range findContradictions(&s.f, s.w, used) {
			t.Error(line)
		}
		s.watch(8, used)
	})
	played := 0
	for seed := range countStorms() {
		t.Run(fmt.Sprint(seed), func(t *testing.T) {
			played++
			s := newStorm(t, seed)
			if err := s.inject(seed); err != nil {
				t.Fatal(err)
			}
			s.watch(6, used)
			for range seed % 3 {
				s.inject(s.dice.IntN(len(stormFaults)))
				s.watch(4, used)
			}
			s.watch(6, used)
			for i := 0; i < 2 && len(s.f.Troubles) > 0; i++ {
				if remedies := s.b.Report().Causes[0].Remedies; len(remedies) > 0 {
					s.try(remedies[0].Lines)
				}
				s.watch(4, used)
			}
		})
	}
	complete := played >= 2*len(stormFaults) && !t.Failed()
	for _, c := range claims {
		if complete && !used[c.pattern] {
			t.Errorf("no sentence matched the claim %q. If the sentence was reworded, update claims; otherwise add a fault to stormFaults", c.pattern)
		}
	}
}

// TestPlantedContradictionsAreFound falsifies one part of a correct frame at a time.
func TestPlantedContradictionsAreFound(t *testing.T) {
	card := func(f *frame.Frame, name string) *frame.Member {
		members := f.Groups[slices.IndexFunc(f.Groups, func(g frame.Group) bool { return g.Name == "billing" })].Members
		return &members[slices.IndexFunc(members, func(m frame.Member) bool { return m.Name == name })]
	}
	slowReading := frame.Trouble{Text: "billing falls behind in partitions 0, 1, 2: records come faster than it reads them."}
	for _, c := range []struct {
		script, want string
		plant        func(f *frame.Frame)
	}{
		{"open-transaction", "reason for the lag", func(f *frame.Frame) { f.Troubles[0] = slowReading }},
		{"poison-pill", "reason for the lag", func(f *frame.Frame) { f.Troubles = append(f.Troubles, slowReading) }},
		{"both-replicas-down", "101, down", func(f *frame.Frame) { f.Headline.Text = "Broker 101 is down." }},
		{"wrong-broker-back", "orders-0, leader", func(f *frame.Frame) { f.Headline.News = "Broker 102 now leads partition 0." }},
		{"wrong-broker-back", "available", func(f *frame.Frame) { f.Logs[0].Problem = "" }},
		{"wrong-broker-back", "can read", func(f *frame.Frame) { card(f, "c1").Status = "reading" }},
		{"one-replica-left", "so many have", func(f *frame.Frame) { f.Troubles[0].Follows = "Producers with acks=all cannot write to 5 partitions." }},
		{"group-crashed", "billing, lag", func(f *frame.Frame) { f.Groups[f.Marks[0].Group].Lag = 0 }},
		{"group-crashed", "c2, crashed", func(f *frame.Frame) { card(f, "c2").Status = "caught up" }},
		{"group-crashed", "has a reader", func(f *frame.Frame) { f.Headline.News = "Nobody in audit reads partition 1." }},
		{"out-again-and-again", "c1, crashed", func(f *frame.Frame) { f.Troubles[0].Follows = "c1 has crashed." }},
		{"consumer-cut-off", "leaves out skipped", func(f *frame.Frame) { f.Marks[3].Lag = f.Logs[3].HW }},
		{"consumer-cut-off", "c1, partitions", func(f *frame.Frame) { f.Headline.News = "c1 has nothing to read." }},
	} {
		s := playRow(t, &troubletest.Storm[slices.IndexFunc(troubletest.Storm, func(r troubletest.Row) bool { return r.Name == c.script })])
		c.plant(&s.f)
		if got := strings.Join(findContradictions(&s.f, s.w, nil), "\n"); !strings.Contains(got, c.want) {
			t.Errorf("%s: want a contradiction about %q, got %q", c.script, c.want, got)
		}
	}
}
