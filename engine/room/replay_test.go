package room_test

import (
	"strings"
	"testing"

	"partita/engine/room"
	"partita/engine/room/full"
)

const plainHeader = `name="main" seed=1 live=1 date=1798431304290 latency=150 brokers=1 between=1`

// craftedRun returns a saved run with extra settings in its header, and with a line after its first.
func craftedRun(settings, line string) string {
	return room.RunMark + plainHeader + " " + settings + "\n0 topic create orders partitions=6\n10 " + line + "\n10 send orders a\n1000 ."
}

// replayFile opens a saved run, and plays it for a bounded amount of work.
func replayFile(file string) error {
	const work = 20_000
	r, err := room.New(room.Config{Features: full.Features(), Script: file, Patience: work})
	if err != nil {
		return err
	}
	r.Advance(0, work)
	r.Picture(16, "")
	return r.OpeningError()
}

// craftedRuns are files that no room saves, with the start of their error.
var craftedRuns = map[string]string{
	craftedRun("log.segment.bytes=1", "send orders b"):   "line 2 of the script: Invalid value 1 for configuration log.segment.bytes",
	craftedRun("no.such.setting=1", "send orders b"):     "line 2 ",
	craftedRun("brokers=10", "send orders b"):            "line 2 ",
	craftedRun("between=9000000000000", "send orders b"): "line 2 ",
	craftedRun("", "fails undo"):                         "line 4 ",
	craftedRun("", "undo"):                               "line 4 ",
	craftedRun("", "advance 1h"):                         "line 4 ",
	craftedRun("", "seek 0s"):                            "line 4 ",
}

func TestCraftedRunsAreRefused(t *testing.T) {
	for _, line := range []string{"send orders b", "fails kafka-topics --delete --topic orders,none"} {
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

// FuzzReplay reads a saved run and replays it. No file may cause a panic.
func FuzzReplay(f *testing.F) {
	for file := range craftedRuns {
		f.Add(strings.TrimPrefix(file, room.RunMark))
	}
	for _, line := range []string{"clear", "terminal 1 undo", "echo a && clear", "cluster brokers=3", "oncall on", "?x", ">x"} {
		f.Add(strings.TrimPrefix(craftedRun("", line), room.RunMark))
	}
	f.Add(plainHeader + "\n0 cluster brokers=3\n0 topic create orders\n10 clear\n10 send orders a\n10 clear\n1000 .")
	f.Fuzz(func(_ *testing.T, rest string) { replayFile(room.RunMark + rest) })
}
