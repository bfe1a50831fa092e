package main

import (
	"bytes"
	"context"
	"errors"
	"io"
	"os"
	"path/filepath"
	"strings"
	"testing"

	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/simtest"
)

// TestRunEveryScript runs all of the engine's test scripts with "partita run --check" and expects their recorded
// output.
func TestRunEveryScript(t *testing.T) {
	files, err := filepath.Glob("../../engine/script/testdata/*.txt")
	if err != nil || len(files) == 0 {
		t.Fatal("found no scripts in engine/script/testdata: ", err)
	}
	for _, file := range files {
		if text, err := output(t, "run", "--check", file); err != nil || text != "" {
			t.Errorf("%s does not print its recorded output: %v\n%s", file, err, text)
		}
	}
}

// TestRunRecorded checks that recorded output in a script is never run as a command, and that --check compares it.
func TestRunRecorded(t *testing.T) {
	file := filepath.Join(t.TempDir(), "recorded.txt")
	write := func(text string) {
		if err := os.WriteFile(file, []byte(text), 0o644); err != nil {
			t.Fatal(err)
		}
	}
	write("topic create orders partitions=2\nshow topics\n    nonsense\nadvance 1s\nseek 500ms\n")
	printed, err := output(t, "run", file)
	if err != nil || !strings.Contains(printed, "orders") || strings.Contains(printed, "nonsense") {
		t.Errorf("run: got %q and error %v, want the topics and not the recorded output", printed, err)
	}
	text, err := output(t, "run", "--check", file)
	if err == nil || !strings.Contains(err.Error(), "1 of 4 lines") || !strings.Contains(text, file+":2: show topics\n") || !strings.Contains(text, "file:   nonsense\n") {
		t.Errorf("run --check: got %q and error %v, want a difference at line 2", text, err)
	}
	write("topic create orders\n    topic create others\n")
	var told bytes.Buffer
	p := program{out: io.Discard, errors: &told}
	if err := p.run(t.Context(), "run", file); err != nil || !strings.Contains(told.String(), file+":1: the indented text") {
		t.Errorf("indented command: got stderr %q and error %v, want a warning", told.String(), err)
	}
}

// stopper is a fake terminal that cancels the run when the progress of a given script line is shown.
type stopper struct {
	line string
	stop func()
}

func (s *stopper) Write(b []byte) (int, error) {
	if strings.Contains(string(b), s.line+": ") {
		s.stop()
	}
	return len(b), nil
}

// TestRunStops checks that a long-running script line shows its progress and stops when the context is cancelled.
func TestRunStops(t *testing.T) {
	const producers = "topic create orders partitions=6\nproducer add p1 topic=orders rate=100000/s\nproducer add p2 topic=orders rate=100000/s\n"
	for _, line := range []string{"advance 30d", "seek 500h"} {
		ctx, stop := context.WithCancel(t.Context())
		p := program{in: strings.NewReader(producers + line + "\nnonsense\n"), out: io.Discard, errors: io.Discard, screen: &stopper{line, stop}}
		if err := p.run(ctx, "run", "-"); err == nil || !strings.Contains(err.Error(), "stopped at ") {
			t.Errorf("%s: got the error %v, want \"stopped at …\"", line, err)
		}
	}
}

// TestRunChecksSwarmScripts checks that the script of a seed runs with the swarm's checks. No line of the second
// script fails by itself, but a replica is missing at the end.
func TestRunChecksSwarmScripts(t *testing.T) {
	run := func(text string) error {
		p := program{in: strings.NewReader(text), out: io.Discard, errors: io.Discard}
		return p.run(t.Context(), "run", "-")
	}
	seed := simtest.Run(3, simtest.Options{Keep: true})
	text := strings.Join(seed.Script, "\n")
	if err := errors.Join(seed.Err, run(text)); err != nil {
		t.Errorf("the script of a seed that passes: %v", err)
	}
	first, _, _ := strings.Cut(text, "\n")
	const lines = "\ncluster brokers=3\ntopic create t replication=3\nbroker crash 103\nadvance 20s\nsettle\n"
	if err := run(lines); err != nil {
		t.Errorf("without the first line of a seed's script: %v", err)
	}
	if err := run(first + lines); err == nil || !strings.Contains(err.Error(), "replica 103 is behind") {
		t.Errorf("with the first line of a seed's script: got %v, want an error about replica 103", err)
	}
}

// TestRunSaved saves a failing script with --save. It checks that the playground replays the saved file up to the
// failure.
func TestRunSaved(t *testing.T) {
	dir := t.TempDir()
	bug, saved := filepath.Join(dir, "bug.txt"), filepath.Join(dir, "bug.partita")
	lines := "cluster brokers=3\ntopic create orders partitions=3 replication=3\nproducer add p1 topic=orders rate=50/s keys=a,b,c\n" +
		"consumer add c1 group=billing topics=orders\nadvance 7s\nconsumer crash c1\nadvance 1s\ndigest\n"
	if err := os.WriteFile(bug, []byte(lines+"expect group billing members=2\nadvance 1h\n"), 0o644); err != nil {
		t.Fatal(err)
	}
	printed, err := output(t, "run", "--save", saved, bug)
	if err == nil || !strings.Contains(err.Error(), "bug.txt:9") {
		t.Fatal("want the script to fail at bug.txt:9, got: ", err)
	}
	text, err := os.ReadFile(saved)
	if err != nil {
		t.Fatal(err)
	}
	r, err := room.New(room.Config{Features: full.Features(), Seed: 1, Script: string(text)})
	if err != nil {
		t.Fatal(err)
	}
	if digest := r.Script(0, "digest")[0].Output; r.World().Now() != 8000 || !strings.Contains(printed, digest) || digest == "" {
		t.Errorf("the replay is at %d ms with the digest %s, want 8000 ms and the digest in\n%s", r.World().Now(), digest, printed)
	}
	if _, err := output(t, "run", "--seed", "7", "--save", saved, bug); err == nil || !strings.Contains(err.Error(), "--save") {
		t.Errorf("--save with --seed 7: got the error %v, want a refusal of --save", err)
	}
}
