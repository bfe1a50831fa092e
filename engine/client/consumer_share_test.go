package client_test

import (
	"fmt"
	"strings"
	"testing"

	"partita/engine/client"
	"partita/engine/kafka/protocol"
)

// newShares returns a world with records in the topic orders, and a share group that is configured to read them
// from the beginning.
func newShares(t *testing.T, partitions int32, each int) *world {
	w := newWorld(t)
	w.latency = 2
	w.topic("orders", partitions)
	w.do(&protocol.AlterGroupConfig{Group: "g", Entries: []protocol.ConfigEntry{{Name: "share.auto.offset.reset", Value: "earliest"},
		{Name: "share.assignment.interval.ms", Value: "0"}, {Name: "share.record.lock.duration.ms", Value: "15000"}}})
	for p := range protocol.Partition(partitions) {
		for range each { // one batch per record, because a broker delivers whole batches
			w.produce("orders", p, 1)
		}
	}
	return w
}

// processed counts how many records were processed never, once and more than once. total is the number of records.
func (w *world) processed(total int) (never, once, again int) {
	for _, n := range w.times {
		if n == 1 {
			once++
		} else {
			again++
		}
	}
	return total - len(w.times), once, again
}

func TestShareGroupDividesRecordsNotPartitions(t *testing.T) {
	for _, mode := range []string{"implicit", "explicit"} {
		w := newShares(t, 1, 60)
		var members []*member
		for i := range 3 {
			members = append(members, w.start(fmt.Sprint("s", i), "share=true", "share.acknowledgement.mode="+mode, "process=500", "max.poll.records=4"))
		}
		w.run(60_000)
		if never, once, again := w.processed(60); once != 60 {
			t.Errorf("%s: %d records were processed never, %d once, %d more than once; want all 60 once", mode, never, once, again)
		}
		for _, m := range members {
			if len(m.log) < 10 {
				t.Errorf("%s: %s processed %d of the partition's 60 records, want at least 10; facts: %v", mode, m.name, len(m.log), m.facts)
			}
			if m.see().State != client.Stable {
				t.Errorf("state of %s: got %d, want Stable", m.name, m.see().State)
			}
		}
		for _, m := range members {
			m.c.Close(w.now)
		}
		w.run(w.now + 2_000)
		for _, m := range members {
			if !m.c.Closed() {
				t.Errorf("%s has not finished closing", m.name)
			}
		}
		g, _ := w.e.Group("g")
		for _, v := range w.e.SharePartitions(g.ID, nil) {
			if v.Start != 60 {
				t.Errorf("%s: share start offset of orders-%d: got %d, want 60; record states: %+v", mode, v.Partition, v.Start, v.Runs)
			}
		}
	}
}

func TestShareRecordsThatAreReleasedComeAgain(t *testing.T) {
	w := newShares(t, 1, 3)
	m := w.start("s", "share=true", "share.acknowledgement.mode=explicit", "acknowledge=release", "process=10")
	w.run(60_000)
	for o := range 3 { // Each record is delivered 5 times (group.share.delivery.count.limit).
		if n := w.times[fmt.Sprintf("orders-0@%d", o)]; n != 5 {
			t.Errorf("record %d was processed %d times, want 5", o, n)
		}
	}
	if m.did[client.FactAcknowledged] == 0 {
		t.Error("the consumer reported no FactAcknowledged")
	}
}

func TestShareRecordsThatAreRejectedDoNot(t *testing.T) {
	w := newShares(t, 1, 3)
	w.start("s", "share=true", "share.acknowledgement.mode=explicit", "acknowledge=reject", "process=10")
	w.run(60_000)
	if never, once, again := w.processed(3); once != 3 {
		t.Errorf("%d records were processed never, %d once, %d more than once; want all 3 once", never, once, again)
	}
}

func TestShareLocksAreLost(t *testing.T) {
	w := newShares(t, 1, 1)
	slow := w.start("slow", "share=true", "process=20000")
	w.start("next", "share=true", "process=20000")
	w.run(90_000)
	if w.times["orders-0@0"] < 2 {
		t.Errorf("got processing counts %v, want a redelivery after the lock expired", w.times)
	}
	if !strings.Contains(strings.Join(slow.facts, "\n"), "INVALID_RECORD_STATE") {
		t.Errorf("the slow member did not get INVALID_RECORD_STATE for its expired lock; facts: %v", slow.facts)
	}
}

func TestShareMemberThatCrashesGivesItsRecordsBack(t *testing.T) {
	w := newShares(t, 2, 20)
	a := w.start("a", "share=true", "crash.at=polled")
	w.run(10_000)
	if !a.c.Crashed() {
		t.Fatal("the consumer did not crash with crash.at=polled")
	}
	w.crash(a)
	w.start("b", "share=true", "process=10")
	w.run(120_000)
	if never, once, again := w.processed(40); once != 40 {
		t.Errorf("%d records were processed never, %d once, %d more than once; want all 40 once; counts: %v, facts: %v", never, once, again, w.times, w.members[1].facts)
	}
}

func TestShareGroupOutlivesItsBrokers(t *testing.T) {
	w := newCluster(t, 3)
	w.createReplicatedTopic(3)
	w.do(&protocol.AlterGroupConfig{Group: "g", Entries: []protocol.ConfigEntry{{Name: "share.auto.offset.reset", Value: "earliest"}}})
	producer := w.startProducer("p", "request.timeout.ms=3000")
	consumer := w.start("c", "share=true", "request.timeout.ms=3000")
	w.feed(producer, 0, 30, 3)
	w.do(&protocol.CrashBroker{Broker: 102})
	w.feed(producer, 30, 60, 3)
	w.run(w.now + 15_000)
	w.do(&protocol.StartBroker{Broker: 102})
	w.feed(producer, 60, 90, 3)
	w.run(w.now + 60_000)
	if never, _, again := times(consumer.values, 90); never > 0 || again > 10 {
		t.Errorf("%d records were never processed and %d more than once, want 0 and at most 10; facts: %v", never, again, consumer.facts)
	}
}

func TestShareSettings(t *testing.T) {
	cfg := client.DefaultConsumerConfig()
	for _, pair := range []string{"share=true", "acknowledge=reject"} {
		name, value, _ := strings.Cut(pair, "=")
		if err := cfg.Set(name, value); err != nil {
			t.Fatal(err)
		}
	}
	if cfg.Check() == nil {
		t.Error("Check accepted acknowledge=reject in implicit mode, want an error")
	}
	cfg.Set("share.acknowledgement.mode", "explicit")
	if err := cfg.Check(); err != nil {
		t.Error(err)
	}
}
