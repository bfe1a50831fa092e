package main

import (
	"bytes"
	"os"
	"path/filepath"
	"regexp"
	"strings"
	"testing"

	"github.com/twmb/franz-go/pkg/kgo"

	"partita/engine/room"
	"partita/engine/room/full"
)

// saveRunWith returns the saved run of a test in which a client writes records of 500 kB, and a broker then crashes.
func saveRunWith(t *testing.T, records int, flags ...string) (file string) {
	file = filepath.Join(t.TempDir(), "failed.partita")
	s := serveForTest(t, append(flags, "--save", file)...)
	createTopic(t, s.brokers[0], "orders", -1)
	client, err := kgo.NewClient(kgo.SeedBrokers(s.brokers...), kgo.ProducerBatchCompression(kgo.NoCompression()))
	if err != nil {
		t.Fatal(err)
	}
	defer client.Close()
	for range records {
		if err := client.ProduceSync(t.Context(), &kgo.Record{Topic: "orders", Value: bytes.Repeat([]byte("x"), 500_000)}).FirstErr(); err != nil {
			t.Fatal(err)
		}
	}
	if _, err := s.run("broker crash 101"); err != nil {
		t.Fatal(err)
	}
	if err := s.stop(); err != nil {
		t.Fatal(err)
	}
	return file
}

// TestSavedRunTellsItsStory checks that "partita run" prints each event of a saved run once, with its time of day. The
// last event must be there, also if the run was too long to record, and after the playground has saved the run again.
func TestSavedRunTellsItsStory(t *testing.T) {
	for name, records := range map[string]int{"short": 1, "too long": 20} {
		file := saveRunWith(t, records)
		story, err := output(t, "run", file)
		if err != nil || !strings.Contains(story, "orders") || strings.Contains(story, "recording was full") != (name == "too long") {
			t.Errorf("%s: got the error %v and the story:\n%s", name, err, story)
		}
		if crashes := regexp.MustCompile(`(?m)^\d\d:\d\d:\d\d\.\d{3} UTC Broker 101 crash`).FindAllString(story, -1); len(crashes) != 1 {
			t.Errorf("%s: the story has the crash %d times, want once:\n%s", name, len(crashes), story)
		}
		saved, _ := os.ReadFile(file)
		r, err := room.New(room.Config{Features: full.Features(), Script: string(saved)})
		if err != nil {
			t.Fatal(err)
		}
		again := writeFile(t, r.Script(0, "seek 2001ms\nshow script")[1].Output)
		if got, err := output(t, "run", again); err != nil || got != story {
			t.Errorf("%s: saved again at an earlier moment, the run has the error %v and the story:\n%s\nwant:\n%s", name, err, got, story)
		}
		if _, err := output(t, "run", "--check", file); err == nil {
			t.Errorf("%s: --check of a saved run succeeded, want an error", name)
		}
	}
}
