package simtest

import (
	"fmt"
	"hash/crc32"
	"os"
	"runtime/debug"
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/statetest"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
)

// TestMain makes garbage collection less frequent, because each seed turns all its memory into garbage.
func TestMain(m *testing.M) {
	debug.SetGCPercent(1000)
	os.Exit(m.Run())
}

// envNumber returns the number in an environment variable. It returns the second argument if the variable holds no
// number.
func envNumber(name string, or uint64) uint64 {
	if n, err := strconv.ParseUint(os.Getenv(name), 10, 64); err == nil {
		return n
	}
	return or
}

// TestSeeds runs PARTITA_SEEDS seeds (200 by default), starting at PARTITA_FROM.
func TestSeeds(t *testing.T) {
	from, seeds := envNumber("PARTITA_FROM", 1), envNumber("PARTITA_SEEDS", statetest.Runs(200))
	var steps, events, records int64
	for seed := from; seed < from+seeds; seed++ {
		got := Run(seed, Options{})
		steps, events, records = steps+got.Steps, events+got.Events, records+got.Records
		if got.Err != nil {
			t.Errorf("seed %d: %v\n\tto see the run: go run ./cmd/swarm --seed %d", seed, got.Err, seed)
		}
	}
	t.Logf("%d seeds: %d steps, %d events, %d records", seeds, steps, events, records)
}

// TestSeedsThatFoundFaults runs the seeds above 200 that have found a bug in the past.
func TestSeedsThatFoundFaults(t *testing.T) {
	for _, c := range []struct {
		seed  uint64
		fault string
	}{
		{346, "a power cut took a segment that the log cleaner had written"},
		{838, "the ledger applied a late report of a commit to the next transaction"},
		{910595, "the ledger kept batches that an unclean leader had replaced with its own"},
		{7000639, "the swarm held no election for a partition whose eligible leader replicas were cleared"},
		{7701300, "a share consumer reported an acknowledgement with the id of the topic that had replaced its own"},
		{7904034, "the swarm counted a late confirmation for a share group that was deleted"},
		{8003157, "the ledger kept a batch with the epoch of another leader that had written it too"},
		{8007464, "the swarm took a new record for the lost record that a consumer had fetched"},
		{8100212, "the swarm did not allow an idempotent producer a duplicate after an unclean election"},
		{8103828, "the swarm did not allow a downgraded group to lose its rebalance with its coordinator"},
		{8104735, "a coordinator loaded members whose epochs were above the group's epoch"},
		{8108020, "the swarm chose a client when none was left"},
		{8109755, "a closing consumer asked for its coordinator again without a pause"},
		{8301340, "the ledger expected an order between the old and the new process of a producer"},
		{52014344, "the swarm did not allow a transaction to hang after an unclean election took its marker"},
	} {
		if err := Run(c.seed, Options{}).Err; err != nil {
			t.Errorf("seed %d: %v; the bug that this seed found earlier: %s", c.seed, err, c.fault)
		}
	}
}

// TestSwarmMeetsEveryFault checks that each fault in script.Faults is successfully injected by some seed.
func TestSwarmMeetsEveryFault(t *testing.T) {
	verb := func(line string) string {
		noun, rest, _ := strings.Cut(line, " ")
		second, _, _ := strings.Cut(rest, " ")
		return noun + " " + second
	}
	left := map[string]bool{}
	for _, f := range script.Faults {
		left[verb(f.Line)] = true
	}
	for seed := uint64(1); seed <= 200 && len(left) > 0; seed++ {
		for _, line := range Run(seed, Options{Keep: true}).Script {
			if !strings.Contains(line, " 0") { // a line with a zero value ends a fault, so it does not count
				delete(left, verb(line))
			}
		}
	}
	for fault := range left {
		t.Errorf("no seed injects the fault %s: add it to faults.go", fault)
	}
}

// TestSameSeedSameRun checks that a seed gives the same run twice. Neither recording the script nor state left
// from an earlier run may change the result.
func TestSameSeedSameRun(t *testing.T) {
	for seed := uint64(1); seed <= statetest.Runs(20); seed++ {
		a := Run(seed, Options{})
		b := Run(seed, Options{Keep: true})
		if a.Digest != b.Digest || a.Steps != b.Steps || a.Events != b.Events {
			t.Errorf("seed %d: two runs differ in steps, events or digest (%x and %x)", seed, a.Digest, b.Digest)
		}
	}
}

// replay runs the script of a seed up to the first error, and returns the digest of its events.
func replay(lines []string) (digest uint64, err error) {
	p := NewReplay(lines[0])
	for _, line := range lines {
		if _, err = p.Run(line); err != nil {
			break
		}
	}
	return p.Runner().World.Engine().Digest(), err
}

// TestScriptRepeatsItsSeed checks that the script of a seed gives the events of that seed.
func TestScriptRepeatsItsSeed(t *testing.T) {
	for seed := uint64(1); seed <= statetest.Runs(20); seed++ {
		want := Run(seed, Options{Keep: true})
		if digest, err := replay(want.Script); digest != want.Digest || err != nil {
			t.Errorf("seed %d: the script has the digest %x and the error %v, want %x and no error", seed, digest, err, want.Digest)
		}
	}
}

// TestEveryDateIsAlike checks that a seed gives the same numbers of steps, events and records in 1970 and in 2026.
// The start date may affect only timestamps.
func TestEveryDateIsAlike(t *testing.T) {
	for seed := uint64(1); seed <= statetest.Runs(20); seed++ {
		a, b := Run(seed, Options{}), Run(seed, Options{Date: "2026-12-18T09:30"})
		if a.Steps != b.Steps || a.Events != b.Events || a.Records != b.Records || b.Err != nil {
			t.Errorf("seed %d: got %d steps, %d events and %d records in 1970, but %d, %d and %d in 2026 (error: %v)", seed, a.Steps, a.Events, a.Records, b.Steps, b.Events, b.Records, b.Err)
		}
	}
}

// traces returns a text log of 40 seeds: the digest of each seed, and every event of the first six.
func traces() string {
	var b strings.Builder
	for seed := uint64(1); seed <= 40; seed++ {
		o := Options{}
		if seed <= 6 {
			o.Event = func(ev *protocol.Event) {
				bytes := ev.Bytes
				if len(bytes) > 200 {
					bytes = fmt.Appendf(nil, "%08x of %d", crc32.ChecksumIEEE(bytes), len(bytes))
				}
				fmt.Fprintf(&b, "trace %d %d at %d %v code %d session %d topic %d-%d epoch %d group %d member %d offset %d end %d aux %d %q\n", seed, ev.Seq, ev.At,
					ev.Kind, ev.Code, ev.Session, ev.Topic, ev.Partition, ev.Epoch, ev.Group, ev.Member, ev.Offset, ev.End, ev.Aux, bytes)
			}
		}
		r := Run(seed, o)
		fmt.Fprintf(&b, "trace %d %016x %d %d\n", seed, r.Digest, r.Steps, r.Events)
	}
	return b.String()
}

// BenchmarkSwarm measures the steps per second over consecutive seeds.
func BenchmarkSwarm(b *testing.B) {
	steps, seed := int64(0), uint64(0)
	for b.Loop() {
		seed++
		steps += Run(seed, Options{}).Steps
	}
	b.ReportMetric(float64(steps)/b.Elapsed().Seconds(), "steps/s")
}
