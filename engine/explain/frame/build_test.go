package frame_test

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/cluster"
	"partita/engine/console"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/history"
)

// stage is a test fixture that runs script lines in a new world and builds its frames.
type stage struct {
	t testing.TB
	w *sim.World
	r *script.Runner
	b *frame.Builder
	f frame.Frame
}

func newStage(t testing.TB, lines string) *stage {
	w := sim.New(sim.Config{Seed: 1})
	s := &stage{t: t, w: w, r: &script.Runner{Console: console.New(), World: w}, b: frame.NewBuilder(w)}
	w.OnSent = s.b.NoteSent
	s.run(lines)
	return s
}

func (s *stage) run(lines string) *frame.Frame {
	s.t.Helper()
	for line := range strings.SplitSeq(lines, "\n") {
		if _, err := s.r.Run(line); err != nil {
			s.t.Fatalf("line %s failed: %v", line, err)
		}
	}
	s.b.Build(&s.f, frame.Viewport{Cells: 16})
	return &s.f
}

func (s *stage) member(group, name string) *frame.Member {
	s.t.Helper()
	for g := range s.f.Groups {
		for m := range s.f.Groups[g].Members {
			if s.f.Groups[g].Name == group && s.f.Groups[g].Members[m].Name == name {
				return &s.f.Groups[g].Members[m]
			}
		}
	}
	s.t.Fatalf("member %s not found in group %s; the groups are %+v", name, group, s.f.Groups)
	return nil
}

func TestLogsShowTheNewestRecords(t *testing.T) {
	s := newStage(t, "topic create orders partitions=2")
	for range 20 {
		s.run("send orders v key=truck-7 partition=0")
	}
	f := s.run("send orders v partition=1\nsend orders v key=a partition=1\nadvance 1s")
	first, second := &f.Logs[0], &f.Logs[1]
	if first.First != 4 || len(first.Cells) != 16 || first.LEO != 20 || first.HW != 20 {
		t.Errorf("got log 0 %+v, want 16 cells for offsets 4 to 19", first)
	}
	for i, cell := range first.Cells {
		if cell != (frame.Cell{Kind: frame.CellRecord, Key: "truck-7", Value: "v"}) {
			t.Errorf("cell %d is %v, want the cell for key truck-7", i, cell)
		}
	}
	if len(second.Cells) != 2 || second.Cells[0].Key != "" || second.Cells[1].Key != "a" {
		t.Errorf("got cells %v in log 1, want one without a key and one for key a", second.Cells)
	}
	if f.Topics[0].Records != 22 || len(f.Topics) != 1 {
		t.Errorf("got topics %+v, want one topic with 22 records", f.Topics)
	}
}

func TestTombstonesLookDifferent(t *testing.T) {
	if frame.NewCell([]byte("k"), nil).Kind != frame.CellTombstone || frame.NewCell([]byte("k"), []byte{}).Kind != frame.CellRecord {
		t.Error("want CellTombstone for a null value and not for an empty value")
	}
}

func TestCompactionLeavesGaps(t *testing.T) {
	s := newStage(t, `cluster brokers=1 log.cleaner.backoff.ms=1s
topic create places partitions=1 cleanup.policy=compact segment.ms=5s min.cleanable.dirty.ratio=0.01
send places "depot" key=truck-1
send places "road" key=truck-1
advance 6s`)
	gone := func(o int) bool { return s.f.Logs[0].Cells[o].Kind == frame.CellGap }
	if gone(0) || gone(1) {
		t.Fatal("a cell is a gap before compaction, want both records")
	}
	s.run(`send places "road" key=truck-2` + "\nadvance 3s")
	if !gone(0) || gone(1) || gone(2) {
		t.Errorf("after compaction: got cells %v, want a gap only for the older record of truck-1", s.f.Logs[0].Cells)
	}
}

func TestMembersSayWhereTheyStand(t *testing.T) {
	const add = "consumer add %c group=billing topics=orders session.timeout.ms=6s heartbeat.interval.ms=2s auto.offset.reset=earliest\n"
	lines := "topic create orders partitions=2\n"
	for _, name := range []string{"c1", "c2", "c3"} {
		lines += strings.ReplaceAll(add, "%c", name)
	}
	s := newStage(t, lines+"advance 20s")
	if m := s.member("billing", "c3"); m.State != frame.MemberIdle || texts.Plain(m.Status) != "idle: 2 partitions, 3 members" {
		t.Errorf("got c3 %+v, want it idle with 2 partitions for 3 members", m)
	}
	if m := s.member("billing", "c1"); m.State != frame.MemberActive || len(m.Chips) != 1 || texts.Plain(m.Status) != "caught up" ||
		m.Session.Total != 6000 || m.Session.Left <= 0 || m.Kind != frame.MemberSim {
		t.Errorf("got c1 %+v, want it active and caught up, with one partition and a 6 s session", m)
	}
	s.run("consumer crash c1\nadvance 1s")
	if m := s.member("billing", "c1"); m.State != frame.MemberCrashed || len(m.Chips) != 1 {
		t.Errorf("1 s after the crash: got c1 %+v, want it crashed and still owning its partition", m)
	}
	s.run("advance 9s")
	if m := s.member("billing", "c1"); m.State != frame.MemberGone || len(m.Chips) != 0 || !strings.Contains(m.Status, "session") {
		t.Errorf("after the session timeout: got c1 %+v, want it gone and without partitions", m)
	}
	if m := s.member("billing", "c3"); m.State != frame.MemberActive || len(m.Chips) != 1 {
		t.Errorf("after the session timeout of c1: got c3 %+v, want it active with one partition", m)
	}
	s.run("consumer freeze c2\nadvance 1s")
	if m := s.member("billing", "c2"); m.State != frame.MemberFrozen {
		t.Errorf("after the freeze: got c2 %+v, want it frozen", m)
	}
}

// TestMembersSayTheirRack checks that a member shows its client.rack with both group protocols, and also after it
// has left.
func TestMembersSayTheirRack(t *testing.T) {
	s := newStage(t, `topic create orders partitions=1
consumer add c1 group=billing topics=orders client.rack=b
consumer add c2 group=audit topics=orders group.protocol=consumer client.rack=c
advance 10s`)
	if c1, c2 := s.member("billing", "c1"), s.member("audit", "c2"); c1.Rack != "b" || c2.Rack != "c" {
		t.Errorf("got members %+v and %+v, want racks b and c", c1, c2)
	}
	s.run("consumer leave c1\nadvance 1s")
	if m := s.member("billing", "c1"); m.State != frame.MemberGone || m.Rack != "b" {
		t.Errorf("after c1 left: got %+v, want it gone and still in rack b", m)
	}
}

// TestProcessedAreRecords checks that Member.Processed does not count transaction markers or offsets that
// compaction removed. The count must continue after a restart.
func TestProcessedAreRecords(t *testing.T) {
	s := newStage(t, `topic create places partitions=1 cleanup.policy=compact segment.ms=10s min.cleanable.dirty.ratio=0.01
send places a key=k1
producer add p1 topic=places rate=0 transactional.id=t1
settle
producer begin p1
producer send p1 b key=k2
producer send p1 c key=k1
producer commit p1
advance 20s
send places d key=k3
advance 1m
consumer add c1 group=billing topics=places auto.offset.reset=earliest
advance 10s`)
	if got := s.member("billing", "c1").Processed; got != 3 {
		t.Errorf("got %d processed records, want 3; the logs are %+v", got, s.f.Logs)
	}
	s.run("consumer restart c1\nsend places e key=k4\nadvance 1m")
	if got := s.member("billing", "c1").Processed; got != 4 {
		t.Errorf("after a restart: got %d processed records, want 4", got)
	}
}

func TestWhoReadsByHandStandsBesideTheMembers(t *testing.T) {
	s := newStage(t, "topic create orders partitions=2\nsend orders v partition=0\nsend orders v partition=1\n"+
		"consumer add c1 group=billing topics=orders commit=none auto.offset.reset=earliest\nsettle\n"+
		"consumer add c2 group=billing assign=orders-1 process=1m auto.offset.reset=earliest\nadvance 1s")
	c2 := s.member("billing", "c2")
	if c2.State != frame.MemberActive || len(c2.Chips) != 1 || c2.Chips[0].Partition != 1 || c2.Poll.Total+c2.Session.Total != 0 || c2.InHand != 1 {
		t.Errorf("consumer that uses assign(): got %+v, want it active on partition 1, without countdowns and with 1 polled record", c2)
	}
	for _, m := range s.f.Marks {
		if s.f.Groups[m.Group].Members[m.Member].Name != "c1" || m.Processed != 1 {
			t.Errorf("got mark %+v, want the group member c1 as its owner, with 1 record processed", m)
		}
	}
	f := s.run("consumer remove c1\nadvance 1s")
	if m := f.Marks[0]; len(f.Marks) != 1 || f.Groups[0].Members[m.Member].Name != "c2" || m.Processed != 0 {
		t.Errorf("after c1 was removed: got marks %+v, want one mark for c2", f.Marks)
	}
	s.run("consumer crash c2")
	if c2 := s.member("billing", "c2"); c2.State != frame.MemberCrashed || len(c2.Chips) != 0 {
		t.Errorf("after the crash: got c2 %+v, want it crashed and without partitions", c2)
	}
}

func TestMarksFollowCommitsAndPositions(t *testing.T) {
	s := newStage(t, "topic create orders partitions=1")
	for range 5 {
		s.run("send orders v partition=0")
	}
	s.run("consumer add c1 group=g topics=orders commit=none process=1s max.poll.records=2 auto.offset.reset=earliest\nadvance 5s")
	mark := s.f.Marks[0]
	if len(s.f.Marks) != 1 || mark.Committed != -1 || mark.Position < 2 || mark.Member != 0 || mark.Lag != 5 {
		t.Errorf("before the commit: got marks %+v, want one with no committed offset and lag 5", s.f.Marks)
	}
	s.run("advance 10s\nconsumer commit c1\nadvance 1s")
	if mark := s.f.Marks[0]; mark.Committed != 5 || mark.Lag != 0 {
		t.Errorf("after the commit: got mark %+v, want committed offset 5 and lag 0", mark)
	}
	if s.f.Groups[0].Lag != 0 || texts.Plain(s.member("g", "c1").Status) != "caught up" {
		t.Errorf("after the commit: got group %+v, want lag 0 and c1 caught up", s.f.Groups[0])
	}
}

func TestFlightsAreOnTheirWay(t *testing.T) {
	s := newStage(t, "link latency=1s\ntopic create orders partitions=1\nproducer add p1 topic=orders rate=1/s keys=truck-3 linger.ms=0 enable.idempotence=false\nadvance 4500ms")
	if len(s.f.Flights) == 0 {
		t.Fatal("the frame has no flights, want at least one")
	}
	fl := s.f.Flights[0]
	if fl.Kind != frame.FlightProduce || fl.Progress == 0 || fl.Progress == 65535 || fl.Producer != 0 || fl.Cell.Key != "truck-3" {
		t.Errorf("got flight %+v, want a batch of producer 0 with key truck-3 in mid-flight", fl)
	}
	if p := s.f.Producers[0]; p.Name != "p1" || p.Rate != 1000 || texts.Plain(p.Lines[0]) != "key truck-3" || p.Lines[1] != "acks=all" {
		t.Errorf("got producer %+v, want p1 with 1 record/s, key truck-3 and acks=all", p)
	}
}

// TestMaskHidesRecordsOnTheirWay checks that a room with hidden records shows no content outside its logs.
func TestMaskHidesRecordsOnTheirWay(t *testing.T) {
	s := newStage(t, "link latency=1s\ntopic create orders partitions=1\nproducer add p1 topic=orders rate=1/s keys=ann values=tea linger.ms=0 enable.idempotence=false\nadvance 4500ms")
	s.w.Mask = func(batches []byte) []byte { return batches }
	flights := s.run("advance 1ms").Flights
	if len(flights) == 0 {
		t.Fatal("the frame has no flights, want at least one")
	}
	for _, fl := range flights {
		if fl.Cell.Key+fl.Cell.Value != "" {
			t.Errorf("got the flight %+v, want no key and no value", fl)
		}
	}
}

func TestTopicsOutOfView(t *testing.T) {
	s := newStage(t, "topic create big partitions=60\ntopic create small partitions=10")
	if len(s.f.Logs) != 60 || !s.f.Topics[0].InView || s.f.Topics[1].InView {
		t.Errorf("got %d logs and topics %+v, want 60 logs and only big in view", len(s.f.Logs), s.f.Topics)
	}
	s.b.Build(&s.f, frame.Viewport{Cells: 8, Topic: "small"})
	if len(s.f.Logs) != 10 || s.f.Topics[0].InView || !s.f.Topics[1].InView {
		t.Errorf("viewport on small: got %d logs and topics %+v, want 10 logs and only small in view", len(s.f.Logs), s.f.Topics)
	}
	s.b.Build(&s.f, frame.Viewport{Cells: 8, Topic: "no-such"})
	if len(s.f.Logs) != 0 {
		t.Errorf("viewport on an unknown topic: got %d logs, want 0", len(s.f.Logs))
	}
}

func TestNotesAreBounded(t *testing.T) {
	b := frame.NewBuilder(sim.New(sim.Config{}))
	for range 100 {
		b.Note(protocol.Time(1), history.ToneGood, "text")
	}
	var f frame.Frame
	b.Build(&f, frame.Viewport{Cells: 8})
	if len(f.Notes) != frame.MaxNotes || f.LastNote != 100 || f.Notes[len(f.Notes)-1].Seq != 100 {
		t.Errorf("got %d notes and LastNote %d, want MaxNotes notes that end with number 100", len(f.Notes), f.LastNote)
	}
}

func TestFramesOfACrowdedWorldAllocateLittle(t *testing.T) {
	s := crowded(t)
	var out []byte
	allocs := testing.AllocsPerRun(50, func() {
		s.b.Build(&s.f, frame.Viewport{Cells: 200})
		out = frame.AppendFrame(out[:0], &s.f)
	})
	if allocs > 300 {
		t.Errorf("got %.0f allocations per frame, want at most 300. Reuse buffers in Builder.Build", allocs)
	}
}

func crowded(t testing.TB) *stage {
	s := newStage(t, "topic create orders partitions=64\nproducer add p1 topic=orders rate=5000/s keys=k-1..k-500")
	for i := range 50 {
		s.run("consumer add c" + string(rune('a'+i/10)) + string(rune('0'+i%10)) + " group=g topics=orders process=0 auto.offset.reset=earliest")
	}
	s.run("advance 10s")
	return s
}

func BenchmarkBuildFrame(b *testing.B) {
	s := crowded(b)
	var out []byte
	b.ReportAllocs()
	for b.Loop() {
		s.b.Build(&s.f, frame.Viewport{Cells: 200})
		out = frame.AppendFrame(out[:0], &s.f)
	}
	b.ReportMetric(float64(len(out)), "bytes")
}

func TestClusterInTheFrame(t *testing.T) {
	s := newStage(t, `cluster brokers=3 racks=a,b,c latency=100ms
topic create orders partitions=1 replication=3
producer add p1 topic=orders rate=20/s value="{n}" acks=1
advance 3s
link cut 101 103
advance 2s`)
	if len(s.f.Brokers) != 3 || !s.f.Brokers[0].Controller || s.f.Brokers[1].Rack != "b" {
		t.Fatalf("got brokers %+v, want 3, with 101 as controller and 102 in rack b", s.f.Brokers)
	}
	if cut := []bool{s.f.Brokers[0].Cut, s.f.Brokers[1].Cut, s.f.Brokers[2].Cut}; !slices.Equal(cut, []bool{true, false, true}) {
		t.Errorf("after cutting the link between 101 and 103: got Cut flags %v, want [true false true]", cut)
	}
	s.run("link cut p1 102\nlink cut p1 103 direction=in")
	if !s.f.Brokers[1].Cut {
		t.Error("broker 102 is not marked as cut after its link to p1 was cut")
	}
	s.run("link heal p1")
	r := s.f.Logs[0].Replicas
	if len(r) != 3 || r[0].State != frame.ReplicaLeads || r[1].LEO <= r[2].LEO || !r[2].InSync {
		t.Errorf("got replicas %+v, want a leader and two followers, the last one behind but still in the ISR", r)
	}
	follower := false
	for _, fl := range s.f.Flights {
		follower = follower || fl.Kind == frame.FlightReplica && fl.Broker == 101 && fl.To == 102
	}
	if !follower {
		t.Error("the frame has no replica flight from broker 101 to 102")
	}
	for o, cell := range s.f.Logs[0].Cells {
		if cell.Kind == frame.CellGap {
			t.Errorf("cell %d is a gap, want records above the high watermark to be shown too", o)
		}
	}
	s.run("link cut 101 102\nadvance 1s\nbroker crash 101\nadvance 9s\nproducer pause p1\nadvance 1s")
	if b := s.f.Brokers[0]; b.Up || b.State != cluster.BrokerDown || !b.Fenced {
		t.Errorf("after the crash of 101: got broker %+v, want it down and fenced", b)
	}
	if l := s.f.Ledger; l.Lost == 0 || len(l.Alarms) == 0 || l.Alarms[0].Setting != "acks=1" || l.Alarms[0].Partition != "orders-0" {
		t.Errorf("got ledger %+v, want records lost in orders-0 because of acks=1", l)
	}
	if st := s.f.Logs[0]; st.Leader != 102 || st.Led != 101 || st.LeaderEpoch != 1 || len(st.Ranges) == 0 || st.Ranges[0].Kind != frame.RangeLost {
		t.Errorf("got log %+v, want leader 102 after 101, epoch 1 and a RangeLost", st)
	}
}

func TestTransactionsInTheFrame(t *testing.T) {
	s := newStage(t, `topic create orders partitions=1
producer add p1 topic=orders rate=0 transactional.id=t1
settle
producer begin p1
producer send p1 one key=truck-1
advance 1s`)
	st := s.f.Logs[0]
	if len(st.Ranges) != 1 || st.Ranges[0].Kind != frame.RangeOpen || st.LSO != 0 || st.HW != 1 {
		t.Errorf("open transaction: got log %+v, want one RangeOpen, LSO 0 and HW 1", st)
	}
	if p := s.f.Producers[0]; p.TransactionalID != "t1" || p.Txn != "IN_TRANSACTION" {
		t.Errorf("got producer %+v, want transactional id t1 in state IN_TRANSACTION", p)
	}
	s.run("producer abort p1\nadvance 1s")
	st = s.f.Logs[0]
	if len(st.Ranges) != 1 || st.Ranges[0].Kind != frame.RangeAborted || len(st.Cells) != 2 || st.Cells[1].Kind != frame.CellAbort {
		t.Errorf("aborted transaction: got log %+v, want one RangeAborted and an abort marker", st)
	}
}

func TestShareGroupsInTheFrame(t *testing.T) {
	s := newStage(t, `topic create jobs partitions=1
share add s1 group=crew topics=jobs process=10s
settle
send jobs one
send jobs two
advance 2s`)
	if g := s.f.Groups[0]; g.Kind != "Share" && g.Kind != "share" {
		t.Errorf("got group %+v, want a share group", g)
	}
	if r := s.f.Logs[0].Ranges; len(r) != 1 || r[0].Kind != frame.RangeAcquired || r[0].End != 2 || r[0].Member != 0 || r[0].Count != 1 {
		t.Errorf("got ranges %+v, want offsets 0 and 1 acquired once by member 0", r)
	}
}

// TestLagEndsAtTheHighWatermark checks that records above the high watermark do not count as lag, either in the
// frame or when two runs are compared.
func TestLagEndsAtTheHighWatermark(t *testing.T) {
	s := newStage(t, `cluster brokers=3 latency=2ms
topic create orders partitions=1 replication=3
consumer add c1 group=billing topics=orders auto.offset.reset=earliest
settle
send orders replicated
advance 6s
link cut 101 102
link cut 101 103
producer add p1 topic=orders rate=2/s acks=1`)
	f := s.run("advance 5s")
	if log := &f.Logs[0]; log.LEO <= log.HW || f.Groups[0].Lag != 0 || s.member("billing", "c1").Lag != 0 || f.Marks[0].Lag != 0 {
		t.Errorf("got log end %d, high watermark %d and lag %d, want unreplicated records and lag 0", log.LEO, log.HW, f.Groups[0].Lag)
	}
	for _, figure := range s.w.Ledger.Figures() {
		if figure.Name == "lag of all groups" && figure.Value != 0 {
			t.Errorf("World.Figures has a total lag of %d, want 0", figure.Value)
		}
	}
}

// TestGhostsOfMembers checks that a consumer that crashed and restarted is shown as two members for a while. The
// old member keeps its partitions until its session times out, and the new member is joining.
func TestGhostsOfMembers(t *testing.T) {
	for groupProtocol, setting := range map[string]string{"classic": "session.timeout.ms=6s", "consumer": "group.protocol=consumer"} {
		s := newStage(t, "topic create orders partitions=2\nconsumer add c1 group=billing topics=orders "+setting+"\nadvance 12s\nconsumer crash c1")
		total := s.member("billing", "c1").Session.Total
		if total != 6000 && groupProtocol == "classic" || total != 45_000 && groupProtocol == "consumer" {
			t.Errorf("%s: got a session timeout of %d ms, want 6000 for classic and 45000 for consumer", groupProtocol, total)
		}
		f := s.run("consumer restart c1\nadvance 100ms")
		members := f.Groups[0].Members
		if len(members) != 2 || members[0].State != frame.MemberCrashed || members[0].Session.Total != total || members[1].Name != "c1" || members[1].State == frame.MemberCrashed {
			t.Errorf("%s: after the restart: got members %+v, want the crashed member and a new c1", groupProtocol, members)
		}
		if f = s.run("advance 70s"); len(f.Groups[0].Members) != 1 || f.Groups[0].Members[0].State != frame.MemberActive || len(f.Groups[0].Members[0].Chips) != 2 {
			t.Errorf("%s: after the session timeout: got members %+v, want one active member with 2 partitions", groupProtocol, f.Groups[0].Members)
		}
	}
}

// TestNamedConsumersHaveCards checks that each consumer in the headline is on the stage, even long after its crash.
func TestNamedConsumersHaveCards(t *testing.T) {
	s := newStage(t, "")
	s.run(`topic create orders partitions=2
consumer add c1 group=billing topics=orders commit=after fail.key=bad on.error=crash auto.offset.reset=earliest
consumer add c2 group=billing topics=orders commit=after fail.key=bad on.error=crash auto.offset.reset=earliest
advance 10s
send orders fine key=bad
advance 5m`)
	if got, cards := texts.Plain(s.f.Headline.Text), s.f.Groups[0].Members; !strings.Contains(got, "c1, c2") || len(cards) != 2 {
		t.Errorf("got the headline %q and %d cards, want c1 and c2 in both", got, len(cards))
	}
}

// TestChoiceSurvivesANewPartition checks that a record is explained with the number of partitions at its send.
func TestChoiceSurvivesANewPartition(t *testing.T) {
	s := newStage(t, "")
	s.run("topic create orders partitions=2\nsend orders one key=tea\nadvance 1s\ntopic partitions orders 3\nadvance 1s")
	if want := (frame.Choice{Producer: frame.ByHand, AgeMs: s.f.Choices[0].AgeMs, Of: 2, Key: "tea"}); len(s.f.Choices) != 1 || s.f.Choices[0] != want {
		t.Errorf("got the choices %+v, want %+v", s.f.Choices, want)
	}
}

// TestReplacedHeadlineStaysAway checks that news about repeated records does not come back after newer news.
func TestReplacedHeadlineStaysAway(t *testing.T) {
	for _, later := range []string{"send orders three\nadvance 13s", "consumer crash c1\nadvance 1s\nconsumer restart c1\nadvance 1s"} {
		s := newStage(t, "topic create orders partitions=1\nsend orders one\nsend orders two\nadvance 20s")
		s.run("consumer add c1 group=billing topics=orders auto.offset.reset=earliest process=1s commit=after group.instance.id=a\nadvance 4500ms")
		const repeat = "c1 processes 1 record"
		if got := texts.Plain(s.run("consumer crash c1\nconsumer restart c1\nadvance 6s").Headline.Text); !strings.Contains(got, repeat) {
			t.Fatalf("got the headline %q, want %q", got, repeat)
		}
		if got := texts.Plain(s.run(later).Headline.Text); strings.Contains(got, repeat) {
			t.Errorf("%q: the headline %q has come back", later, got)
		}
	}
}
