package room

import (
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
)

// TestNewLive checks that a live room starts with the tabs' topic and group. It also checks that producers wait
// while the memory is full, and continue afterwards.
func TestNewLive(t *testing.T) {
	r, err := NewLive(Config{Code: "main", Seed: 1, Start: 10_000, Script: "producer add p1 topic=orders rate=5/s"})
	if err != nil {
		t.Fatal(err)
	}
	f := r.Picture(24, "")
	if !f.Live || len(f.Logs) != TabsPartitions || len(f.Groups) != 1 || f.Groups[0].Name != TabsGroup || len(f.Groups[0].Members) != 0 {
		t.Errorf("got first frame %+v, want a live room with the tabs' topic and an empty tabs group", f)
	}
	records := func(from, to protocol.Time) (n int64) {
		r.Advance(from, 0)
		before := r.Picture(24, "").Topics[0].Records
		r.Advance(to, 0)
		return r.Picture(24, "").Topics[0].Records - before
	}
	if n := records(12_000, 20_000); n == 0 {
		t.Error("the producer wrote no records, want some")
	}
	r.SetFull(true)
	if n := records(22_000, 30_000); n != 0 {
		t.Errorf("%d records were written while the memory was full, want 0", n)
	}
	r.SetFull(false)
	if n := records(32_000, 40_000); n == 0 {
		t.Error("the producer wrote no records after memory was freed, want some")
	}
}

// TestPrepared checks a room from NewPrepared: the room contains everything that its script creates, and shows no
// headline yet. The error for a wrong script line must have the line number from the script's file.
func TestPrepared(t *testing.T) {
	prepared := func(script string) (*Room, error) {
		return NewPrepared(Config{Code: "main", Seed: 1, Start: 10_000}, script)
	}
	r, err := prepared("# for Monday\n\ntopic create orders partitions=12\nproducer add p1 topic=orders rate=24/s keys=truck-*\ngoal \"Three of you\" group billing members=3")
	if err != nil {
		t.Fatal(err)
	}
	r.Advance(14_000, 0)
	f := r.Picture(24, "")
	if len(f.Logs) != 12 || len(f.Goals) != 1 || f.Headline.Text != "" || f.Topics[0].Records < 24 || f.Groups[0].Name != TabsGroup {
		t.Errorf("got %d partitions, %d goals, %d records and headline %q, want 12, 1, at least 24 and no headline", len(f.Logs), len(f.Goals), f.Topics[0].Records, f.Headline.Text)
	}
	if r, err := prepared("topic partitions orders 8\ntopic create more partitions=1"); err != nil || len(r.Picture(24, "").Logs) != 9 {
		t.Errorf("script that grows the tabs' topic: got error %v, want none and 9 partitions in total", err)
	}
	if _, err := prepared("topic delete orders"); err != nil {
		t.Errorf("script that deletes the tabs' topic: got error %v, want none", err)
	}
	for script, want := range map[string]WrongLine{
		"# a\ntopic crate x":        {2, "topic crate is not a command"},
		"send orders a\nadvance 5s": {2, "This room follows the wall clock"},
	} {
		_, err := prepared(script)
		if wrong, is := err.(*WrongLine); !is || wrong.Line != want.Line || !strings.HasPrefix(wrong.Why, want.Why) {
			t.Errorf("script %q: got error %v, want a WrongLine for line 2", script, err)
		}
	}
}
