package client_test

import (
	"fmt"
	"slices"
	"strconv"
	"testing"

	"partita/engine/client"
	"partita/engine/cluster"
	"partita/engine/kafka/protocol"
)

// newCluster returns a test cluster with several brokers and 5 ms of latency between clients and brokers.
func newCluster(t *testing.T, brokers int) *world {
	w := newWorld(t)
	w.e = cluster.New(cluster.Config{Seed: 1, Brokers: brokers, LatencyMs: 1, Racks: []string{"a", "b", "c"},
		Defaults: []protocol.ConfigEntry{{Name: "group.initial.rebalance.delay.ms", Value: "0"},
			{Name: "replica.selector.class", Value: "org.apache.kafka.common.replica.RackAwareReplicaSelector"}}})
	w.latency, w.anyValue = 5, true
	return w
}

// createReplicatedTopic creates the topic orders with replication factor 3 and min.insync.replicas=2.
func (w *world) createReplicatedTopic(partitions int32) {
	w.t.Helper()
	r := w.do(&protocol.CreateTopic{Name: "orders", Partitions: partitions, ReplicationFactor: 3,
		Config: []protocol.ConfigEntry{{Name: "min.insync.replicas", Value: "2"}}})
	w.topics["orders"] = r.Body.(*protocol.CreateTopicReply).Topic
}

// feed runs the test cluster and produces one record every 20 ms. The records have the numbers in [from, to). Each
// record's key is its partition number.
func (w *world) feed(m *member, from, to int, partitions int32) {
	for i := from; i < to; i++ {
		p := int32(i) % partitions
		if err := m.p.Send(w.now, "orders", p, []byte(strconv.Itoa(int(p))), []byte(strconv.Itoa(i)), nil); err != nil {
			w.t.Fatal(err)
		}
		m.p.Tick(w.now)
		w.collectOutput(m)
		w.run(w.now + 20)
	}
}

func (w *world) leader(p protocol.Partition) int32 {
	v, _ := w.e.Partition(w.topics["orders"], p)
	return v.Leader
}

// checkProcessedOnce checks that the records 0 to n-1 were each processed once, and in order within each
// partition.
func (w *world) checkProcessedOnce(m *member, n int, partitions int) {
	w.t.Helper()
	last := make([]int, partitions)
	for i := range last {
		last[i] = -1
	}
	for _, v := range m.values {
		i, _ := strconv.Atoi(v)
		if i <= last[i%partitions] {
			w.t.Errorf("out of order: record %d was processed after record %d", i, last[i%partitions])
		}
		last[i%partitions] = i
	}
	got := slices.Sorted(slices.Values(m.values))
	want := slices.Sorted(slices.Values(numbers(n)))
	if !slices.Equal(got, want) {
		w.t.Errorf("processed %d records, want each of %d exactly once: %v", len(got), n, m.values)
	}
}

// TestClientsOutliveBrokers checks that every acknowledged record is processed once and in order while each broker
// in turn crashes and restarts.
func TestClientsOutliveBrokers(t *testing.T) {
	for seed := range 3 {
		w := newCluster(t, 3)
		w.createReplicatedTopic(3)
		producer := w.startProducer("p", "request.timeout.ms=3000")
		consumer := w.start("c", "request.timeout.ms=3000", "session.timeout.ms=20000", "metadata.max.age.ms=10000")
		w.feed(producer, 0, 60, 3)
		var down int32
		for i := range 3 {
			down = 101 + int32(i+seed)%3
			w.do(&protocol.CrashBroker{Broker: down})
			w.feed(producer, 60+40*i, 80+40*i, 3)
			w.run(w.now + 12_000)
			w.do(&protocol.StartBroker{Broker: down})
			w.feed(producer, 80+40*i, 100+40*i, 3)
			w.run(w.now + 12_000)
		}
		w.run(w.now + 20_000)
		if v := producer.p.View(); v.Acked != 180 || v.Failed != 0 || !producer.p.Idle() {
			t.Errorf("got producer %+v, want it idle with 180 acknowledged and no failed records", v)
		}
		w.checkProcessedOnce(consumer, 180, 3)
		if consumer.see().State != client.Stable {
			t.Errorf("got consumer %+v, want state Stable; facts:\n%v", consumer.see(), consumer.facts)
		}
	}
}

// TestASuspendedBrokerIsWaitedForAndThenLeft checks that clients time out and switch to other brokers when a
// broker is paused. A paused broker keeps its connections open but never responds.
func TestASuspendedBrokerIsWaitedForAndThenLeft(t *testing.T) {
	w := newCluster(t, 3)
	w.createReplicatedTopic(3)
	producer := w.startProducer("p", "request.timeout.ms=3000")
	consumer := w.start("c", "request.timeout.ms=3000", "session.timeout.ms=20000")
	w.feed(producer, 0, 30, 3)
	w.do(&protocol.PauseBroker{Broker: w.leader(0)})
	w.feed(producer, 30, 60, 3)
	w.run(w.now + 40_000)
	w.feed(producer, 60, 90, 3)
	w.run(w.now + 20_000)
	if v := producer.p.View(); v.Acked != 90 || v.Failed != 0 {
		t.Errorf("got producer %+v, want 90 acknowledged and no failed records", v)
	}
	w.checkProcessedOnce(consumer, 90, 3)
}

func TestNotEnoughReplicasIsTriedAgain(t *testing.T) {
	w := newCluster(t, 3)
	w.createReplicatedTopic(1)
	producer := w.startProducer("p")
	w.feed(producer, 0, 5, 1)
	leader := w.leader(0)
	var others []int32
	for b := int32(101); b <= 103; b++ {
		if b != leader {
			others = append(others, b)
			w.do(&protocol.CrashBroker{Broker: b})
		}
	}
	w.run(w.now + 15_000)
	w.feed(producer, 5, 10, 1)
	w.run(w.now + 5_000)
	if v := producer.p.View(); v.Acked != 5 || v.Failed != 0 {
		t.Errorf("with one of three replicas in sync: got %+v, want 5 acknowledged and no failed records", v)
	}
	w.do(&protocol.StartBroker{Broker: others[0]})
	w.run(w.now + 20_000)
	if v := producer.p.View(); v.Acked != 10 || v.Failed != 0 {
		t.Errorf("with two of three replicas in sync: got %+v, want 10 acknowledged and no failed records", v)
	}
}

func TestAFollowerInTheSameRackIsFetchedFrom(t *testing.T) {
	w := newCluster(t, 3)
	w.createReplicatedTopic(1)
	producer := w.startProducer("p")
	w.feed(producer, 0, 3, 1)
	rack := map[int32]string{101: "b", 102: "c", 103: "a"}[w.leader(0)]
	want := map[string]int32{"a": 101, "b": 102, "c": 103}[rack]
	fetched := map[int32]int{}
	w.lose = func(m *member, cmd protocol.Command) (bool, bool) { return false, false }
	consumer := w.start("c", "client.rack="+rack)
	w.seen = func(broker int32, cmd protocol.Command) {
		if _, ok := cmd.(*protocol.Fetch); ok {
			fetched[broker]++
		}
	}
	w.feed(producer, 3, 50, 1)
	w.run(w.now + 2_000)
	w.checkProcessedOnce(consumer, 50, 1)
	if fetched[w.leader(0)] > 2 || fetched[want] < 5 {
		t.Errorf("fetches per broker: got %v, want at most 2 from leader %d and at least 5 from broker %d in the client's rack", fmt.Sprint(fetched), w.leader(0), want)
	}
}

// TestWithoutAcksRecordsWaitForALeader checks that a producer with acks=0 detects a lost broker, although it gets
// no responses. The producer must queue its records until there is a new leader, and lose only the records in
// flight.
func TestWithoutAcksRecordsWaitForALeader(t *testing.T) {
	crash := func(broker int32) protocol.Command { return &protocol.CrashBroker{Broker: broker} }
	pause := func(broker int32) protocol.Command { return &protocol.PauseBroker{Broker: broker} }
	leave := func(broker int32) protocol.Command { return &protocol.StopBroker{Broker: broker} }
	for _, c := range []struct {
		name    string
		before  int // number of records sent before the failure
		trouble func(broker int32) protocol.Command
		waits   bool // whether records must queue up until there is a new leader
		lost    int  // maximum number of lost records
	}{
		{"the leader crashes", 10, crash, true, 1},
		{"it has crashed before the first record", 0, crash, true, 0},
		{"it says nothing from the first record on", 0, pause, true, 0},
		{"another broker leads at once", 10, leave, false, 2},
	} {
		w := newCluster(t, 3)
		w.createReplicatedTopic(1)
		producer := w.startProducer("p", "acks=0", "enable.idempotence=false")
		w.feed(producer, 0, c.before, 1)
		w.do(c.trouble(w.leader(0)))
		total := c.before + 100
		w.feed(producer, c.before, total, 1)
		if v := producer.p.View(); (v.Queued > 10) != c.waits {
			t.Errorf("%s: wrong number of queued records shortly after the failure: %+v", c.name, v)
		}
		w.run(w.now + 40_000)
		log, _ := w.e.Partition(w.topics["orders"], 0)
		if lost := total - int(log.LogEnd); lost < 0 || lost > c.lost {
			t.Errorf("%s: %d of %d records are lost, want at most %d", c.name, lost, total, c.lost)
		}
		if v := producer.p.View(); v.Acked != int64(total) || producer.acked["orders-0"] != total || !producer.p.Idle() {
			t.Errorf("%s: got producer %+v and acknowledgements %v, want an idle producer with all records acknowledged", c.name, v, producer.acked)
		}
	}
}
