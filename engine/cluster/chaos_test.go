package cluster

import (
	"math/rand/v2"
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/statetest"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// chaos runs random faults and requests, then heals the cluster and checks that no record acknowledged with
// acks=all is lost. It returns the engine's digest.
func chaos(t *testing.T, seed uint64, halfway func(*Engine) *Engine) uint64 {
	c := startCluster(t, 3+int(seed%3), int64(seed%4)*3, "offsets.topic.num.partitions=2", "default.replication.factor=3")
	random := rand.New(rand.NewPCG(seed, 1))
	id := c.topic("orders", 1, 3, protocol.ConfigEntry{Name: "min.insync.replicas", Value: strconv.Itoa(1 + int(seed/3%2))})
	sent := map[protocol.Token]string{}
	broker := func() int32 { return protocol.FirstBroker + int32(random.IntN(len(c.e.cluster.brokers))) }
	for step := range 150 {
		if step == 75 {
			c.e = halfway(c.e)
		}
		switch n := random.IntN(20); {
		case n < 8:
			value := "v" + strconv.Itoa(step)
			acks := int16(-1)
			if n == 0 {
				acks = 1
			}
			tok := c.produce(int32(random.IntN(2))*broker(), id, acks, value)
			if acks < 0 {
				sent[tok] = value
			}
		case n == 8:
			c.at(0, &protocol.CrashBroker{Broker: broker()})
		case n == 9:
			c.at(0, &protocol.StopBroker{Broker: broker()})
		case n < 13:
			c.at(0, &protocol.StartBroker{Broker: broker()})
		case n == 13:
			c.at(0, &protocol.PauseBroker{Broker: broker()})
		case n == 14:
			c.at(0, &protocol.ResumeBroker{Broker: broker()})
		case n == 15:
			c.at(0, &protocol.CutLink{From: broker(), To: broker()})
		case n == 16:
			c.at(0, &protocol.HealLink{From: int32(random.IntN(2)) * broker(), To: int32(random.IntN(2)) * broker()})
		case n == 17:
			c.at(broker(), &protocol.OffsetCommit{Group: "g" + strconv.Itoa(random.IntN(3)), Generation: -1,
				Offsets: []protocol.CommitOffset{{Topic: "orders", LeaderEpoch: -1}}})
		case n == 18:
			c.at(0, &protocol.AlterReassignments{Partitions: []protocol.Reassignment{{Topic: "orders", Partition: 0, Replicas: c.e.placeReplicas(protocol.TopicID(random.IntN(9)+1), 0, 3)}}})
		default:
			c.at(0, &protocol.ElectLeaders{})
		}
		c.wait(protocol.Time(random.IntN(4000)))
	}
	c.at(0, &protocol.HealLink{})
	for _, b := range c.e.Brokers(nil) {
		c.at(0, &protocol.ResumeBroker{Broker: b.ID})
	}
	c.wait(5000) // let controlled shutdowns finish
	for _, b := range c.e.Brokers(nil) {
		c.at(0, &protocol.StartBroker{Broker: b.ID})
	}
	c.wait(120_000)
	acked := ""
	for tok := range c.token {
		if v := sent[tok]; v != "" && c.codes[tok] == protocol.None && c.bodies[tok].Token == tok {
			acked += v + " "
		}
	}
	got := c.values(id)
	for _, v := range strings.Fields(acked) {
		if !slices.Contains(got, v) {
			t.Fatalf("seed %d: record %s was acknowledged but is lost; the log has %v", seed, v, got)
		}
	}
	for _, r := range c.e.Replicas(id, 0, nil) {
		if !r.InSync || r.LEO != c.view(id).LogEnd || r.Diverged >= 0 || c.view(id).HighWatermark != r.LEO {
			t.Fatalf("seed %d: replica %+v has not caught up with partition %+v after all faults were healed", seed, r, c.view(id))
		}
	}
	return c.e.Digest()
}

func TestChaos(t *testing.T) {
	for seed := range statetest.Runs(40) {
		one := chaos(t, seed, func(e *Engine) *Engine { return e })
		if two := chaos(t, seed, func(e *Engine) *Engine {
			other := New(Config{})
			other.Restore(e.Snapshot())
			return other
		}); one != two {
			t.Fatalf("seed %d: the digest is %x without a snapshot and %x with a snapshot restored halfway, want equal digests", seed, one, two)
		}
	}
}

// TestWildChaos is like TestChaos, with faults that can lose records: power failures, unclean elections,
// retention, and deletion of records and topics. It checks that the invariants hold and that the cluster recovers.
func TestWildChaos(t *testing.T) {
	for seed := range statetest.Runs(60) {
		runWildChaos(t, seed)
	}
}

func runWildChaos(t *testing.T, seed uint64) {
	c := startCluster(t, 2+int(seed%4), int64(seed%3)*7, "offsets.topic.num.partitions=2", "default.replication.factor=2",
		"unclean.leader.election.enable="+strconv.FormatBool(seed%2 == 0), "log.retention.check.interval.ms=5000", "replica.fetch.max.bytes=200",
		"replica.selector.class=org.apache.kafka.common.replica.RackAwareReplicaSelector")
	random := rand.New(rand.NewPCG(seed, 2))
	for i := range c.e.cluster.brokers {
		c.e.cluster.brokers[i].rack = string(rune('a' + i%2))
	}
	settings := []protocol.ConfigEntry{{Name: "internal.segment.bytes", Value: "400"}, {Name: "retention.bytes", Value: "1500"}}
	id := c.topic("orders", 1, 2, settings...)
	broker := func() int32 { return protocol.FirstBroker + int32(random.IntN(len(c.e.cluster.brokers))) }
	maybe := func() int32 { return int32(random.IntN(2)) * broker() }
	sequence := int32(0)
	for step := range 200 {
		switch n := random.IntN(28); n {
		case 0, 1, 2, 3, 4:
			c.produce(maybe(), id, int16(random.IntN(3)-1), strings.Repeat("x", 1+random.IntN(90)), strconv.Itoa(step))
		case 5:
			var b batch.Builder
			b.Reset(nil)
			b.Header.ProducerID, b.Header.BaseSequence = 5, sequence
			b.Add(int64(c.now), nil, []byte("y"), nil)
			sequence++
			c.at(maybe(), &protocol.Produce{Topic: id, Acks: -1, Batch: b.Finish()})
		case 6, 7:
			c.at(0, &protocol.CrashBroker{Broker: broker(), LoseUnsynced: n == 6})
		case 8:
			c.at(0, &protocol.StopBroker{Broker: broker()})
		case 9, 10, 11:
			c.at(0, &protocol.StartBroker{Broker: broker()})
		case 12:
			c.at(0, &protocol.PauseBroker{Broker: broker()})
		case 13:
			c.at(0, &protocol.ResumeBroker{Broker: broker()})
		case 14:
			c.at(0, &protocol.CutLink{From: maybe(), To: maybe()})
		case 15, 16:
			c.at(0, &protocol.HealLink{From: maybe(), To: maybe()})
		case 17:
			c.at(0, &protocol.SlowBroker{Broker: broker(), DelayMs: int64(random.IntN(3)) * 300})
		case 18:
			c.e.cluster.latency = protocol.Time(random.IntN(50))
		case 19:
			c.at(0, &protocol.AlterReassignments{Partitions: []protocol.Reassignment{{Topic: "orders", Partition: 0, Replicas: c.e.placeReplicas(protocol.TopicID(random.IntN(9)+1), 0, 1+random.IntN(len(c.e.cluster.brokers)))}}})
		case 20:
			c.at(0, &protocol.ElectLeaders{Unclean: random.IntN(2) == 0})
		case 21:
			c.at(maybe(), &protocol.DeleteRecords{Topic: id, Before: -1})
		case 22:
			c.at(0, &protocol.DeleteTopic{Name: "other"})
			c.at(maybe(), &protocol.CreateTopic{Name: "other", Partitions: 2, ReplicationFactor: -1})
		case 23, 24:
			c.at(maybe(), &protocol.Fetch{Parts: []protocol.FetchPart{{Topic: id, Offset: c.view(id).HighWatermark, MaxBytes: 500, CheckEpoch: n == 23, LeaderEpoch: c.view(id).LeaderEpoch}},
				MinBytes: 1, MaxBytes: 500, MaxWaitMs: 3000, Rack: string(rune('a' + random.IntN(2)))})
		case 25:
			c.at(maybe(), &protocol.OffsetCommit{Group: "g" + strconv.Itoa(random.IntN(3)), Generation: -1, Offsets: []protocol.CommitOffset{{Topic: "orders", LeaderEpoch: -1}}})
		case 26:
			c.at(maybe(), &protocol.InitProducerID{TransactionalID: "t", TimeoutMs: 1000, ProducerID: -1, Epoch: -1})
		default:
			c.at(maybe(), &protocol.Metadata{All: true})
			c.at(maybe(), &protocol.ListOffsets{Topic: id, Timestamp: protocol.TimestampLatest})
		}
		c.wait(protocol.Time(random.IntN(3000)))
	}
	c.at(0, &protocol.HealLink{})
	for _, b := range c.e.Brokers(nil) {
		c.at(0, &protocol.ResumeBroker{Broker: b.ID})
	}
	c.wait(5000) // let controlled shutdowns finish
	for _, b := range c.e.Brokers(nil) {
		c.at(0, &protocol.StartBroker{Broker: b.ID})
		c.at(0, &protocol.SlowBroker{Broker: b.ID})
	}
	c.wait(120_000)
	for _, r := range c.e.Replicas(id, 0, nil) {
		if !r.InSync || r.LEO != c.view(id).LogEnd || r.Diverged >= 0 || c.view(id).HighWatermark != r.LEO {
			t.Fatalf("seed %d: replica %+v has not caught up with partition %+v after all faults were healed", seed, r, c.view(id))
		}
	}
	if open := len(c.e.fetches.delayed); open > 0 {
		t.Fatalf("seed %d: %d fetches are still delayed", seed, open)
	}
	for tok := protocol.Token(1); tok <= c.token; tok++ {
		if _, ok := c.codes[tok]; !ok && !c.silent[tok] {
			t.Fatalf("seed %d: command %d was never answered", seed, tok)
		}
	}
}
