package size_test

import (
	"math"
	"runtime"
	"strconv"
	"testing"

	"partita/engine/cluster"
	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// heap returns the bytes in use on Go's heap. The tests of this package do not run in parallel, so the difference
// between two calls is the memory that the test allocated.
func heap() int64 {
	runtime.GC()
	var stats runtime.MemStats
	runtime.ReadMemStats(&stats)
	return int64(stats.HeapAlloc)
}

// compare fails the test unless the estimate is between 0.7 and 1.6 times the measured heap size. The margin
// allows for slices and maps, which grow in steps.
func compare(t *testing.T, what string, counted, taken int64) {
	t.Helper()
	t.Logf("%s: counted %d, heap %d (%.2f)", what, counted, taken, float64(counted)/float64(taken))
	if counted < taken*7/10 || counted > taken*16/10 {
		t.Errorf("%s: estimated %d bytes, but the heap has %d. Correct the constant in size.go, or add the new field where the object's size is computed", what, counted, taken)
	}
}

func name(prefix string, i int) string { return prefix + strconv.Itoa(i) }

// oneRecord returns a batch with one record. Pass -1 for a batch without a producer id.
func oneRecord(producer int64) []byte {
	var b batch.Builder
	b.Reset(nil)
	b.Add(0, nil, []byte("a"), nil)
	b.Header.ProducerID, b.Header.ProducerEpoch, b.Header.BaseSequence = producer, 0, 0
	return b.Finish()
}

func offsets(n int) (list []protocol.CommitOffset) {
	for p := range protocol.Partition(n) {
		list = append(list, protocol.CommitOffset{Topic: "orders", Partition: p})
	}
	return list
}

// things lists the test cases. Each case fills a cluster that has the topic "orders" with 100 partitions. A case
// is named after the size constants that account for most of its memory.
var things = []struct {
	rows       string
	brokers, n int
	next       func(i int) protocol.Command
}{
	{"Topic", 1, 2000, func(i int) protocol.Command {
		return &protocol.CreateTopic{Name: name("t", i), Partitions: 1, ReplicationFactor: 1}
	}},
	{"Partition", 1, 50, func(i int) protocol.Command {
		return &protocol.CreateTopic{Name: name("t", i), Partitions: 100, ReplicationFactor: 1}
	}},
	{"Replica", 3, 10, func(i int) protocol.Command {
		return &protocol.CreateTopic{Name: name("t", i), Partitions: 100, ReplicationFactor: 3}
	}},
	{"Piece", 1, 5000, func(i int) protocol.Command {
		if i == 0 { // tiny segments, so that each batch starts a new one
			return &protocol.AlterConfig{Topic: "orders", Entries: []protocol.ConfigEntry{{Name: "internal.segment.bytes", Value: "100"}}}
		}
		return &protocol.Produce{Topic: 1, Acks: 1, Batch: oneRecord(-1)}
	}},
	{"Sequence", 1, 5000, func(i int) protocol.Command {
		return &protocol.Produce{Topic: 1, Acks: -1, Batch: oneRecord(int64(i))}
	}},
	{"Group", 1, 3000, func(i int) protocol.Command {
		return &protocol.OffsetCommit{Group: name("g", i), Generation: -1, Offsets: offsets(1)}
	}},
	{"committed offsets", 1, 200, func(i int) protocol.Command {
		return &protocol.OffsetCommit{Group: name("g", i), Generation: -1, Offsets: offsets(100)}
	}},
	{"Member, classic", 1, 2000, func(i int) protocol.Command {
		return &protocol.JoinGroup{Group: name("g", i/50), ClientID: name("c", i), Version: 3, ProtocolType: "consumer", SessionTimeoutMs: 10_000, RebalanceTimeoutMs: 10_000,
			Protocols: []protocol.JoinProtocol{{Name: "range", Metadata: make([]byte, 20)}}}
	}},
	{"Member, KIP-848", 1, 2000, func(i int) protocol.Command {
		return &protocol.ConsumerGroupHeartbeat{Group: name("g", i/50), Member: name("m", i), RebalanceTimeoutMs: 1000, Subscribed: true, Topics: []string{"none"}}
	}},
	{"Owned", 1, 200, func(i int) protocol.Command {
		return &protocol.ConsumerGroupHeartbeat{Group: name("g", i), Member: name("m", i), RebalanceTimeoutMs: 1000, Subscribed: true, Topics: []string{"orders"}}
	}},
	{"Share", 1, 15, func(i int) protocol.Command {
		return &protocol.AlterShareOffsets{Group: name("g", i), Offsets: offsets(100)}
	}},
	{"Txn", 1, 5000, func(i int) protocol.Command {
		return &protocol.InitProducerID{TransactionalID: name("x", i), TimeoutMs: 60_000, ProducerID: -1, Epoch: -1}
	}},
	{"Entry, quotas", 1, 1000, func(i int) protocol.Command {
		return &protocol.AlterQuotas{Entries: []protocol.Quota{{ClientID: name("c", i), Key: "producer_byte_rate", Value: 1}}}
	}},
	{"Entry, settings", 1, 3000, func(i int) protocol.Command {
		return &protocol.AlterGroupConfig{Group: name("g", i), Entries: []protocol.ConfigEntry{{Name: "share.isolation.level", Value: "read_committed"}}}
	}},
	{"Waiting", 1, 3000, func(int) protocol.Command {
		return &protocol.Fetch{Parts: []protocol.FetchPart{{Topic: 1, MaxBytes: 1}}, MinBytes: 1, MaxBytes: 1, MaxWaitMs: math.MaxInt32}
	}},
}

// TestTableAgreesWithTheHeap checks that the estimated sizes of a cluster and its snapshot are close to their heap
// use, for each kind of object.
func TestTableAgreesWithTheHeap(t *testing.T) {
	for _, thing := range things {
		e := cluster.New(cluster.Config{Brokers: thing.brokers, Topics: 10_000, Defaults: []protocol.ConfigEntry{{Name: "offsets.topic.num.partitions", Value: "1"},
			{Name: "transaction.state.log.num.partitions", Value: "1"}, {Name: "share.coordinator.state.topic.num.partitions", Value: "1"}}})
		apply := func(cmd protocol.Command) {
			e.Apply(0, 1, 1, cmd)
			for _, r := range e.Ready().Replies {
				if r.Code != protocol.None {
					t.Fatalf("%s: the command failed: %v %s", thing.rows, r.Code, r.Reason)
				}
			}
			e.Advance()
		}
		apply(&protocol.CreateTopic{Name: "orders", Partitions: 100, ReplicationFactor: 1})
		counted, taken := e.MeasureMemory(0), heap()
		for i := range thing.n {
			apply(thing.next(i))
		}
		compare(t, thing.rows, e.MeasureMemory(0)-counted, heap()-taken)
		taken = heap()
		snapshot := e.Snapshot()
		taken = heap() - taken
		compare(t, thing.rows+", snapshot", snapshot.Size(), taken)
		runtime.KeepAlive(e)
	}
}
