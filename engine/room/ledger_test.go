package room_test

import (
	"encoding/binary"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/client"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
)

// wantAccount checks the numbers of lost and duplicated records in the frame. The parameter doubts holds texts
// about uncertain counts; the frame and the console must show each of them.
func (a *audit) wantAccount(lost, duplicated int64, doubts ...string) {
	a.t.Helper()
	l := a.r.Picture(24, "").Ledger
	text := texts.Plain(strings.Join(l.Doubts, " "))
	if l.Lost != lost || l.Duplicated != duplicated || l.Clean != (lost+duplicated+l.Skipped == 0 && len(doubts) == 0) || (len(doubts) == 0) != (text == "") {
		a.t.Errorf("want %d lost, %d duplicated and the doubts %q; got %+v", lost, duplicated, doubts, l)
	}
	for _, want := range doubts {
		if console := a.shows("show ledger"); !strings.Contains(text, want) || !strings.Contains(console, want) {
			a.t.Errorf("want %q in the frame and the console; got %q and %q", want, text, console)
		}
	}
}

func (a *audit) send(n int) {
	for range n {
		a.script("send orders v key=truck-1")
	}
	a.run(500)
}

// truck is the partition of the key "truck-1". The test helper send writes to this partition.
var truck = protocol.Partition(protocol.PartitionForKey([]byte("truck-1"), 6))

func TestAFrozenSeatIsCounted(t *testing.T) {
	for _, kind := range []string{"", "group.protocol=consumer"} {
		a := newAudit(newHall(t))
		ann, _ := a.sit("ann", kind+" process=200ms"), a.sit("bob", kind+" process=1ms")
		a.run(8_000)
		a.script("producer add p1 topic=orders rate=20/s keys=truck-1..truck-30")
		a.run(8_500)
		a.wantAccount(0, 0)
		ann.frozen = true
		a.run(16_000)
		_, before := a.truth()
		a.wantAccount(0, before, "have not reported", "No report yet from ann")
		ann.frozen = false
		a.run(10_000)
		_, after := a.truth()
		if a.wantAccount(0, after); before == 0 || after <= before {
			t.Errorf("%q: got %d duplicates while ann was frozen and %d at the end, want at least one while frozen and more at the end", kind, before, after)
		}
		a.wantSameInReplay()
	}
}

// TestASeatCrashesAfterItsCommit crashes a tab's consumer that commits before it processes (commit=before). Its
// unprocessed records must count as lost. If the browser kills the tab, the tab cannot report, so its records
// count only as uncertain.
func TestASeatCrashesAfterItsCommit(t *testing.T) {
	for _, killed := range []bool{false, true} {
		a := newAudit(newHall(t))
		a.send(5)
		ann := a.sit("ann", "commit=before process=1s")
		for times := map[place]int{}; len(times) < 2; times, _ = a.truth() {
			a.run(50)
		}
		if killed {
			ann.gone = true
			a.r.Close(a.now, ann.session, false)
		} else if err := ann.seat.Order(a.now, "crash"); err != nil {
			t.Fatal(err)
		}
		a.sit("bob", "")
		a.run(15_000)
		record := a.shows("show record " + protocol.TopicPartition{Topic: "orders", Partition: truck}.String() + " 4")
		why, _ := a.r.Ask("why record " + protocol.TopicPartition{Topic: "orders", Partition: truck}.String() + " 4")
		if strings.Contains(record, "processed in billing: 0 or more") != killed || strings.Contains(why, "It is not known whether") != killed {
			t.Errorf("killed=%v: the last record must be shown as uncertain only if the tab was killed; got\n%s\n%s", killed, record, why)
		}
		if killed {
			a.wantAccount(0, 0, "Tabs got up to 3 records")
		} else if a.wantAccount(3, 0); !strings.Contains(a.shows("show ledger"), "commit=before") {
			t.Errorf("show ledger does not mention commit=before: %s", a.shows("show ledger"))
		}
		a.wantSameInReplay()
	}
}

// TestASeatProcessesLate freezes and resumes a tab's consumer with commit=before. The consumer then processes its
// records after newer records with the same key, so its records must count as out of order.
func TestASeatProcessesLate(t *testing.T) {
	a := newAudit(newHall(t))
	a.send(8)
	ann := a.sit("ann", "commit=before process=1s")
	for times := map[place]int{}; len(times) < 2; times, _ = a.truth() {
		a.run(50)
	}
	ann.frozen = true
	a.sit("bob", "")
	a.run(20_000)
	ann.frozen = false
	a.run(10_000)
	if l := a.r.Picture(24, "").Ledger; l.Disordered != 3 || l.Clean || len(l.Doubts) > 0 {
		t.Errorf("want 3 records out of order, got %+v", l)
	}
}

func TestAKafkaClientIsNeverKnownToBeWell(t *testing.T) {
	a := newAudit(newHall(t))
	app := a.wire("app", "enable.auto.commit=false")
	a.run(5_000)
	a.wantAccount(0, 0)
	a.send(7)
	a.wantAccount(0, 0, "Kafka clients fetched up to 7 records.")
	app.consumer.Close(a.now)
	a.wire("next", "")
	a.run(15_000)
	a.wantAccount(0, 0, "up to 7 records", "Groups of Kafka clients fetched 7 records a second time.")
	a.wantSameInReplay()
}

// TestTwoGroupsWithOneClientID lets clients of two groups fetch with the same client id. A Fetch request names no
// group, but the room must not count the second group's fetch as a repeat.
func TestTwoGroupsWithOneClientID(t *testing.T) {
	a := newAudit(newHall(t))
	a.wire("rdkafka", "")
	a.wire("rdkafka", "group.id=other")
	a.run(5_000)
	a.send(7)
	if d := a.r.World().Ledger.Uncertainty(); d.Resent != 0 || d.Fetched != 14 {
		t.Errorf("got the doubts %+v, want 14 fetched records and none resent", d)
	}
}

// TestAKafkaClientStartsAtLatest checks that the broker's view shows the records that a new group skips, from its
// first fetch or from its first commit. A later fetch of these records takes them out of the count.
func TestAKafkaClientStartsAtLatest(t *testing.T) {
	for later, settings := range []string{"", "enable.auto.commit=false", "group.protocol=consumer"} {
		a := newAudit(newHall(t))
		a.send(4)
		app := a.wire("app", "auto.offset.reset=latest "+settings)
		a.run(12_000)
		a.send(later)
		if n, f := a.r.World().Ledger.HarmlessSkips(), a.r.Picture(24, ""); n != 4 || len(f.Troubles) > 0 {
			t.Errorf("%q: got %d skipped records and the troubles %+v, want 4 and no trouble", settings, n, f.Troubles)
		}
		if err := app.consumer.Seek(a.now, "orders", truck, 0); err != nil {
			t.Fatal(err)
		}
		if a.run(3_000); a.r.World().Ledger.Totals().Skipped != 0 || a.r.World().Ledger.HarmlessSkips() != 0 {
			t.Errorf("%q: the records still count as skipped after the client has fetched them", settings)
		}
		a.wantSameInReplay()
	}
}

func TestAKafkaClientMistypesItsTopic(t *testing.T) {
	for _, protocolName := range []string{"classic", "consumer"} {
		a := newAudit(newHall(t))
		a.send(1)
		cfg := client.DefaultConsumerConfig()
		cfg.ClientID, cfg.GroupID, cfg.Topics, cfg.GroupProtocol = "app", "billing", []string{"ordres"}, protocolName
		a.wires = append(a.wires, &wired{consumer: client.NewConsumer(cfg), session: a.connect("app")})
		a.run(10_000)
		if list := a.r.Picture(24, "").Troubles; len(list) == 0 || !strings.Contains(texts.Plain(list[0].Follows), "orders has almost the same name") {
			t.Errorf("%s: got the troubles %+v, want the similar topic", protocolName, list)
		}
	}
}

func TestAKafkaClientCommitsWithoutFetching(t *testing.T) {
	a := newAudit(newHall(t))
	app := a.wire("app", "")
	a.run(5_000)
	a.send(2)
	if err := app.consumer.Pause(a.now, "orders", truck); err != nil {
		t.Fatal(err)
	}
	a.run(1_000) // let the pending fetch finish
	a.send(5)
	if err := app.consumer.Seek(a.now, "orders", truck, 7); err != nil {
		t.Fatal(err)
	}
	a.run(6_000)
	a.wantAccount(5, 0, "up to 2 records")
	a.wantSameInReplay()
}

func TestAProducerWithoutIdempotenceIsADoubt(t *testing.T) {
	a := newAudit(newHall(t))
	var b batch.Builder
	b.Reset(nil)
	b.Add(int64(a.now), nil, []byte("v"), nil)
	topic, _ := a.r.World().Engine().Topic("orders")
	a.r.Submit(a.now, 0, a.connect("app"), 1, &protocol.Produce{Topic: topic.ID, Acks: 1, Batch: b.Finish()})
	a.wantAccount(0, 0, "wrote 1 record without idempotence")
}

// claim builds a ToReport packet in which a tab reports processed records of the topic "orders". Each element of
// runs is an offset range: {partition, first offset, count}.
func claim(before uint64, runs ...[3]uint64) []byte {
	packet := append([]byte{room.ToReport}, make([]byte, 14)...)
	packet[9] = 1 // flag: the report is incomplete, so the tab may still process its other records
	packet = append(binary.LittleEndian.AppendUint64(packet, before), byte(len(runs)))
	for _, run := range runs {
		packet = binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint32(packet, 1), uint32(run[0]))
		packet = binary.LittleEndian.AppendUint32(binary.LittleEndian.AppendUint64(packet, run[1]), uint32(run[2]))
	}
	return packet
}

// TestAGuestReportsOnlyWhatItGot checks that a tab's report counts only for records that were sent to that tab,
// and only once per delivery.
func TestAGuestReportsOnlyWhatItGot(t *testing.T) {
	a := newAudit(newHall(t))
	a.sit("ann", "")
	a.run(3_000)
	a.send(5)
	eve, told := a.guest("eve", ""), uint64(0)
	lie := func(runs ...[3]uint64) {
		t.Helper()
		if err := a.r.Receive(a.now, eve.session, claim(told, runs...)); err != nil {
			t.Fatal(err)
		}
		for _, run := range runs {
			told += run[2]
		}
	}
	all := [3]uint64{uint64(truck), 0, 1<<32 - 1}
	eve.request(&protocol.JoinGroup{Group: "billing", ProtocolType: "consumer", SessionTimeoutMs: 10_000, Protocols: []protocol.JoinProtocol{{Name: "range"}}})
	lie(all, [3]uint64{1<<32 - 1, 0, 5}, [3]uint64{1 << 30, 0, 5}, [3]uint64{uint64(truck), 1<<64 - 1, 5})
	a.wantAccount(0, 0)
	fetch := &protocol.Fetch{MaxBytes: 1 << 20, Parts: []protocol.FetchPart{{Topic: 1, Partition: truck, Offset: 3, MaxBytes: 1 << 20}}}
	eve.request(fetch)
	a.wantAccount(0, 0, "up to 2 records", "from eve")
	lie(all, all, all)
	a.wantAccount(0, 2)

	for range 5_000 {
		eve.request(fetch)
	}
	if n := len(a.r.World().Ledger.UnreportedRanges()); n > 4096 {
		t.Errorf("the room tracks %d unreported deliveries (Loans), want at most 4096", n)
	}
	for _, broken := range [][]byte{{room.ToReport}, claim(0, all)[:30], append(claim(0), 1), claim(0, make([][3]uint64, 9)...)} {
		if a.r.Receive(a.now, eve.session, broken) == nil {
			t.Errorf("the room accepted the malformed report %x, want an error", broken)
		}
	}
}

// TestRepeatsBeyondTheWindow repeats records that are older than the 65,536 offsets that the room tracks per
// partition. These repeats must count as uncertain, not as first deliveries.
func TestRepeatsBeyondTheWindow(t *testing.T) {
	p := newTape(t)
	for _, line := range []string{"pause", "topic create orders partitions=1", "consumer add c1 group=billing topics=orders auto.offset.reset=earliest",
		"producer add p1 topic=orders rate=20000/s", "advance 5s", "producer remove p1", "advance 5s", "consumer seek c1 orders-0 0", "advance 5s"} {
		p.do(line)
	}
	l, d := p.r.Picture(24, "").Ledger, p.r.World().Ledger.Uncertainty()
	if l.Duplicated != 65_536 || l.Duplicated+d.Forgotten != l.Acked || len(l.Doubts) != 1 {
		t.Errorf("got ledger %+v and doubts %+v, want 65,536 duplicates and all other records as Forgotten", l, d)
	}
}
