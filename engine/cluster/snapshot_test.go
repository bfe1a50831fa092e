package cluster

import (
	"math/rand/v2"
	"reflect"
	"testing"

	"partita/engine/base/statetest"
	"partita/engine/group"
	"partita/engine/kafka/commitlog"
	"partita/engine/kafka/protocol"
)

// The ways in which Snapshot can treat a field that holds a reference.
const (
	copied = statetest.Copied
	listed = statetest.Listed
	shared = statetest.Shared
	buffer = statetest.Buffer
)

// snapshotFields lists every field of the state that holds a reference. Add each new field of that kind here. A
// field that is marked as copied also needs code that copies it (see Engine.copyTo in snapshot.go).
var snapshotFields = statetest.Fields{
	"Engine.k.Timers.heap":        copied,
	"Engine.topics.byID":          copied,
	"Engine.topics.byName":        copied,
	"Engine.txns.byID":            copied,
	"Engine.txns.byName":          copied,
	"txn.partitions":              copied,
	"Engine.txns.delayed":         copied,
	"delayedTxnCommand.cmd":       shared, // the engine's private copy of the command
	"delayedTxnCommand.timedOut":  shared,
	"txn.written":                 copied,
	"txn.markers":                 copied,
	"Engine.fetches.delayed":      copied,
	"Engine.settings.own":         copied,
	"Engine.settings.texts":       shared,
	"Engine.txns.buffer":          buffer,
	"delayedWrite.then":           shared,
	"Engine.txns.sizeCache":       buffer,
	"Engine.k.Ready":              buffer,
	"Engine.topics.open":          buffer, // a callback, not state
	"delayedFetch.cmd.Parts":      shared, // a client does not modify a fetch while it is delayed
	"topic.partitions":            copied,
	"partition.topic":             copied,
	"partition.Log.segments":      listed,
	"partition.rep":               copied,
	"partition.local":             shared, // replaced, never modified in place
	"replication.regs":            shared, // the slice is append-only, and a registration never changes
	"replication.replicas":        copied,
	"replication.main":            copied,
	"replica.epochs":              shared, // replaced, never modified in place
	"replica.tail":                copied,
	"replica.lead":                copied,
	"Log.segments":                listed,
	"leadership.isr":              shared,
	"leadership.proposed":         shared,
	"leadership.followers":        copied,
	"leadership.delayed":          copied,
	"delayedProduce.reply.Body":   shared,
	"Engine.cluster.brokers":      copied,
	"Engine.topics.memory":        buffer, // a callback, not state
	"delayedFetch.cmd.Into":       buffer,
	"Engine.cluster.metadata":     shared, // the slice is append-only
	"broker.queued":               copied,
	"broker.late":                 copied,
	"broker.unsent":               copied,
	"Reply.Body":                  shared,
	"Engine.access.callers":       copied,
	"Engine.access.acls":          shared, // the slice is copied; an ACL never changes
	"Engine.access.quotas":        shared, // the slice is copied; a quota never changes
	"Engine.access.rates":         copied,
	"caller.held":                 copied,
	"mutedCommand.cmd":            shared,
	"rate.windows":                copied,
	"queuedCommand.cmd":           shared,
	"replica.producers":           copied,
	"Producers.List":              copied,
	"Producers.Open":              copied,
	"Producers.decided":           copied,
	"Producers.Aborted":           copied,
	"partition.producers.List":    copied,
	"partition.producers.Open":    copied,
	"partition.producers.decided": copied,
	"partition.producers.Aborted": copied,
	"segment.data":                shared,
	"segment.batches":             shared,
	"replication.writes":          copied,
	"delayedWrite.reply.Body":     shared,
}

func TestSnapshotCopiesEveryField(t *testing.T) {
	snapshotFields.Check(t, Engine{}, reflect.TypeFor[commitlog.Log]().PkgPath(), reflect.TypeFor[protocol.Reply]().PkgPath(),
		reflect.TypeFor[group.Coordinator]().PkgPath())
}

func randomBytes(seed uint64, n int) []byte {
	r := rand.New(rand.NewPCG(seed, 7))
	in := make([]byte, n)
	for i := range in {
		in[i] = byte(r.Uint32())
	}
	return in
}

// TestSnapshotAnyInstant takes a snapshot at a random point in a run of random commands. It checks that an engine
// restored from the snapshot reaches the same state as the original engine, and that the snapshot never changes.
func TestSnapshotAnyInstant(t *testing.T) {
	t.Parallel()
	for seed := range statetest.Runs(500) {
		f := newMixer(t, randomBytes(seed, 1200))
		f.begin()
		f.run(rand.New(rand.NewPCG(seed, 8)).IntN(200))
		s := f.e.Snapshot()
		then := snapshotFields.Dump(f.e)
		if got := snapshotFields.Dump(s.state); got != then {
			t.Fatalf("seed %d: the snapshot differs from the engine; check how Engine.copyTo copies this field:\n%s", seed, statetest.Difference(then, got))
		}
		snapshotFields.CheckUnshared(t, f.e, s.state)
		again := f.copy(New(Config{}))
		f.run(1000)
		if got := snapshotFields.Dump(s.state); got != then {
			t.Fatalf("seed %d: the snapshot changed while the engine ran on; copy this field in Engine.copyTo:\n%s", seed, statetest.Difference(then, got))
		}
		again.e.Restore(s)
		again.run(1000)
		if a, b := f.e.Digest(), again.e.Digest(); a != b {
			t.Fatalf("seed %d: the original engine has digest %x and the restored engine %x, want them equal", seed, a, b)
		}
		if a, b := snapshotFields.Dump(f.e), snapshotFields.Dump(again.e); a != b {
			t.Fatalf("seed %d: the restored engine reached a different state than the original engine:\n%s", seed, statetest.Difference(a, b))
		}
		if got := snapshotFields.Dump(s.state); got != then {
			t.Fatalf("seed %d: the snapshot changed while the restored engine ran; copy this field in Engine.copyTo:\n%s", seed, statetest.Difference(then, got))
		}
		if t.Failed() {
			t.Fatal("seed", seed)
		}
	}
}

func BenchmarkSnapshot(b *testing.B) {
	e := New(Config{})
	e.Apply(0, 1, 1, &protocol.CreateTopic{Name: "orders", Partitions: 6})
	for i := range 60_000 {
		e.Apply(protocol.Time(i), 1, 2, &protocol.Produce{Topic: 1, Partition: protocol.Partition(i % 6), Acks: 1, Batch: records(int64(i), "some value or other", "and another")})
		e.Advance()
	}
	b.ReportAllocs()
	for b.Loop() {
		e.Restore(e.Snapshot())
	}
}
