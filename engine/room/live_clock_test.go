package room

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/kafka/batch"
	"partita/engine/kafka/protocol"
)

// newSlowRoom creates a live room with ten producers of 10,000 records per second each. The returned function
// advances the room by ms milliseconds. Its parameter work is the work budget per millisecond.
func newSlowRoom(t *testing.T) (r *Room, run func(ms, work int)) {
	t.Helper()
	now := protocol.Time(1_000_000)
	r, err := New(Config{Live: true, Start: now, Script: "topic create orders partitions=1"})
	if err != nil {
		t.Fatal(err)
	}
	for i := range 10 {
		if got := r.Script(now, "producer add p"+itoa(int32(i))+" topic=orders rate=10000/s"); got[0].Error != "" {
			t.Fatal(got[0].Error)
		}
	}
	return r, func(ms, work int) {
		for range ms {
			now++
			r.Advance(now, work)
		}
	}
}

// TestFallsBehind checks that an overloaded room falls behind, reports this, and catches up at twice the normal
// speed when the load drops.
func TestFallsBehind(t *testing.T) {
	r, run := newSlowRoom(t)
	run(1000, 1000)
	if r.BehindMs() != 0 || r.Trouble() != "" {
		t.Fatalf("with enough budget: got %d ms behind and trouble %q, want neither", r.BehindMs(), r.Trouble())
	}
	run(10_000, 50)
	behind := r.BehindMs()
	if behind < 4000 || !strings.Contains(r.Trouble(), "producer") {
		t.Fatalf("after 10 s with half the budget: got %d ms behind and trouble %q, want at least 4000 ms and a message about producers", behind, r.Trouble())
	}
	for i := range 9 {
		r.Script(0, "producer pause p"+itoa(int32(i)))
	}
	run(1000, 1000)
	if got := r.BehindMs(); got < behind-1000-maxCatchUpStepMs || got > behind-900 {
		t.Errorf("in one second the delay went from %d to %d ms, want about 1000 ms less", behind, got)
	}
	run(int(behind), 1000)
	if r.BehindMs() != 0 || r.Trouble() != "" {
		t.Errorf("after catching up: got %d ms behind and trouble %q, want neither", r.BehindMs(), r.Trouble())
	}
}

// TestPacketsDoNotCatchUp checks that handling a script runs only a small part of the room's overdue work.
func TestPacketsDoNotCatchUp(t *testing.T) {
	r, _ := newSlowRoom(t)
	before := r.World().Now()
	r.Script(before+60_000, "show topics")
	if got := r.World().Now() - before; got > 100 {
		t.Errorf("one script line advanced a late room by %d ms, want at most 100", got)
	}
}

// TestLongOpening checks that a long opening script runs in steps, reports its progress, and can be paused and
// resumed. It must end in the same state as a script that runs at once.
func TestLongOpening(t *testing.T) {
	script := "topic create orders partitions=2\nproducer add p1 topic=orders rate=1000/s\nadvance 10s\nadvance 20s\nproducer pause p1\nadvance 5s\npause"
	whole, err := New(Config{Script: script, Seed: 1})
	if err != nil {
		t.Fatal(err)
	}
	r, err := New(Config{Script: script, Seed: 1, Patience: 2000})
	if err != nil {
		t.Fatal(err)
	}
	now := protocol.Time(0)
	tick := func() bool { now += 4; return r.Advance(now, 2000) }
	for range 5 {
		tick()
	}
	if line, lines, done := r.OpeningProgress(); done || line != 2 || lines != 7 || !strings.Contains(r.Trouble(), "line") {
		t.Fatalf("after 5 ticks: got line %d of %d and trouble %q, want line 3 of 7 and a progress message", line+1, lines, r.Trouble())
	}
	r.Script(now, "pause")
	at := r.World().Now()
	if tick() || r.World().Now() != at {
		t.Error("the opening script continued after pause, want it to stop")
	}
	r.Script(now, "play")
	for ticks := 0; tick(); ticks++ {
		if ticks > 1000 {
			t.Fatal("the opening script did not finish within 1000 ticks")
		}
	}
	if r.Trouble() != "" || r.World().Engine().Digest() != whole.World().Engine().Digest() {
		t.Errorf("the run in steps ended at %d ms and the run at once at %d ms, with trouble %q; want equal digests and no trouble", r.World().Now(), whole.World().Now(), r.Trouble())
	}

	r, _ = New(Config{Script: "topic create orders partitions=2\nproducer add p1 topic=orders rate=1000/s\nadvance 10s\nnonsense", Patience: 100})
	for r.Advance(0, 2000) {
	}
	if err := r.OpeningError(); err == nil || !strings.Contains(err.Error(), "line 4") {
		t.Errorf("got opening error %v, want an error for line 4", err)
	}
}

// TestFullRoom checks that a room with full memory answers Produce requests like a broker with a full disk, and
// accepts records again when memory is free.
func TestFullRoom(t *testing.T) {
	r, err := New(Config{Live: true, Script: "topic create orders partitions=1"})
	if err != nil {
		t.Fatal(err)
	}
	topic, _ := r.World().Engine().Topic("orders")
	var b batch.Builder
	b.Reset(nil)
	b.Add(1, nil, []byte("v"), nil)
	records := b.Finish()
	var codes []protocol.Code
	r.OnWire = func(reply *protocol.Reply) { codes = append(codes, reply.Code) }
	wire := r.OpenWire()
	for i, full := range []bool{false, true, false} {
		r.World().SetFull(full)
		r.Submit(1, 0, wire, protocol.Token(i+1), &protocol.Produce{Topic: topic.ID, Acks: 1, Batch: records})
		if full != (r.Trouble() != "") {
			t.Errorf("full=%t: got trouble %q, want a message only while the memory is full", full, r.Trouble())
		}
	}
	if want := []protocol.Code{protocol.None, protocol.KafkaStorageError, protocol.None}; !slices.Equal(codes, want) {
		t.Errorf("got reply codes %v, want %v", codes, want)
	}
}
