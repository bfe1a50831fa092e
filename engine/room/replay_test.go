package room_test

import (
	"bytes"
	"strings"
	"testing"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/sim"
)

const plainHeader = `name="main" seed=1 live=1 date=1798431304290 latency=150 brokers=1 between=1`

// craftedRun returns a saved run with extra settings in its header, and with a line after its first.
func craftedRun(settings, line string) string {
	return room.RunMark + plainHeader + " " + settings + "\n0 topic create orders partitions=6\n10 " + line + "\n10 send orders a\n1000 ."
}

// replayFile opens a saved run, and plays it for a bounded amount of work.
func replayFile(file string) error {
	const work = 20_000
	r, err := room.New(room.Config{Features: full.Features(), Script: file, Patience: work, Limits: sim.Limits{Memory: 64 << 20, Work: 50 * work}})
	if err != nil {
		return err
	}
	r.Advance(0, work)
	r.Picture(16, "")
	return r.OpeningError()
}

// performanceTest advances the clock by itself, so a replay must not run it.
const performanceTest = "kafka-producer-perf-test --topic orders --num-records 500 --record-size 10 --throughput -1 --producer-props acks=1"

// craftedRuns are files that no room saves, with the start of their error.
var craftedRuns = map[string]string{
	craftedRun("log.segment.bytes=1", "send orders b"):   "line 2 of the script: Invalid value 1 for configuration log.segment.bytes",
	craftedRun("no.such.setting=1", "send orders b"):     "line 2 ",
	craftedRun("brokers=10", "send orders b"):            "line 2 ",
	craftedRun("between=9000000000000", "send orders b"): "line 2 ",
	craftedRun("topics=1001", "send orders b"):           "line 2 ",
	craftedRun("", ">"+strings.Repeat("a ", 40_000)):     "line 4 ",
	craftedRun("", "send orders b\n9000000000 ."):        "line 5 ",
	craftedRun("", "fails undo"):                         "line 4 ",
	craftedRun("", "undo"):                               "line 4 ",
	craftedRun("", "advance 1h"):                         "line 4 ",
	craftedRun("", "seek 0s"):                            "line 4 ",
}

func TestCraftedRunsAreRefused(t *testing.T) {
	for _, line := range []string{"send orders b", "fails kafka-topics --delete --topic orders,none", performanceTest} {
		if err := replayFile(craftedRun("num.partitions=3", line)); err != nil {
			t.Errorf("%s: %v", line, err)
		}
	}
	for file, want := range craftedRuns {
		if err := replayFile(file); err == nil || !strings.HasPrefix(err.Error(), want) {
			t.Errorf("got the error %v, want %q, for the file:\n%s", err, want, file)
		}
	}
}

// recordedClass returns a saved run without its first line. It has the requests and the readings of a tab, and the
// request of a Kafka client.
func recordedClass(f *testing.F) string {
	h := newHall(f)
	h.takeSeat("name=Hana")
	h.run(500)
	records := batch.Builder{Header: batch.Header{ProducerID: -1, ProducerEpoch: -1, BaseSequence: -1}}
	records.Reset(nil)
	records.Add(int64(h.now), []byte("pie"), []byte("order 1"), nil)
	topic, _ := h.r.World().Engine().Topic("orders")
	h.r.Submit(h.now, 0, room.WireBase, 0, &protocol.Produce{Topic: topic.ID, Acks: 1, Batch: records.Finish()})
	h.script("send orders a")
	h.run(1500)
	pieces, _, _ := h.record.File()
	file := string(bytes.Join(pieces, nil))
	if err := replayFile(file); err != nil || !strings.Contains(file, " !") || !strings.Contains(file, " =p ") {
		f.Fatalf("got the error %v, want a run with requests and readings:\n%s", err, file)
	}
	return strings.TrimPrefix(file, room.RunMark)
}

// FuzzReplay reads a saved run and replays it. No file may cause a panic.
func FuzzReplay(f *testing.F) {
	for file := range craftedRuns {
		f.Add(strings.TrimPrefix(file, room.RunMark))
	}
	for _, line := range []string{"clear", "terminal 1 undo", "echo a && clear", "cluster brokers=3", "oncall on", "?x", ">x", performanceTest} {
		f.Add(strings.TrimPrefix(craftedRun("", line), room.RunMark))
	}
	f.Add(plainHeader + "\n0 cluster brokers=3\n0 topic create orders\n10 clear\n10 send orders a\n10 clear\n1000 .")
	f.Add(recordedClass(f))
	f.Fuzz(func(_ *testing.T, rest string) { replayFile(room.RunMark + rest) })
}
