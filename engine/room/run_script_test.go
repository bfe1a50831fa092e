package room

import (
	"strings"
	"testing"

	"partita/engine/console"
)

// TestLooking checks that a read-only line does not invalidate the cached frames.
func TestLooking(t *testing.T) {
	r, err := New(Config{Features: Features{Console: console.New()}, Code: "own", Seed: 1, Script: "topic create orders\nproducer add p1 topic=orders rate=5/s\nconsumer add c1 group=billing topics=orders\nadvance 9s"})
	if err != nil {
		t.Fatal(err)
	}
	for _, c := range []struct {
		lines  string
		looked bool
	}{
		{"kafka-topics --describe", true},
		{"kafka-consumer-groups --describe --group billing --members --verbose", true},
		{"kafka-consumer-groups --list --state\nkafka-transactions list\nshow groups\nhelp\n# nothing", true},
		{"kafka-topics --create --topic b", false},
		{"show groups\ntopic create c\nshow groups", false},
		{"advance 10ms", false},
		{"pause", false},
		{"kafka-topics --describe\nsend orders hello", false},
	} {
		r.Frame(nil, 24, "")
		before := r.World().Engine().Digest()
		for _, result := range r.Script(0, c.lines) {
			if result.Error != "" {
				t.Errorf("line %s failed: %s", result.Text, result.Error)
			}
		}
		if r.changed == c.looked || r.WasReadOnly() != c.looked {
			t.Errorf("%q: cached frames kept = %v, want %v", c.lines, !r.changed, c.looked)
		}
		if c.looked && r.World().Engine().Digest() != before {
			t.Errorf("%q changed the digest, want it to be read-only", c.lines)
		}
	}
}

// TestFull checks that a room pauses when its memory is full and shows one message about this. The room must
// continue after the command "play".
func TestFull(t *testing.T) {
	r, err := New(Config{Features: Features{Console: console.New()}, Code: "own", Seed: 1, Script: "topic create orders\nproducer add p1 topic=orders rate=5/s"})
	if err != nil {
		t.Fatal(err)
	}
	r.Advance(1_000, 0)
	stood := r.World().Now()
	r.SetFull(true)
	r.SetFull(true)
	r.Advance(5_000, 0)
	f := r.Picture(24, "")
	told := 0
	for i := range f.Notes {
		if strings.Contains(f.Notes[i].Text, "memory") {
			told++
		}
	}
	if !f.Paused || f.Time != int64(stood) || told != 1 {
		t.Errorf("with full memory: got paused=%v at %d ms and %d notes about memory, want a pause and 1 note", f.Paused, f.Time, told)
	}
	r.Script(6_000, "play")
	r.Advance(7_000, 0)
	if now := r.World().Now(); now == stood {
		t.Errorf("after play: the time is still %d ms, want it to advance", now)
	}
}

// BenchmarkFrame measures the cost of a frame after a read-only line and after a line that changes the room.
func BenchmarkFrame(b *testing.B) {
	for name, line := range map[string]string{"looked": "kafka-topics --describe --topic orders", "changed": "pause"} {
		b.Run(name, func(b *testing.B) {
			r, err := New(Config{Features: Features{Console: console.New()}, Code: "own", Seed: 1, Script: "topic create orders partitions=32\nproducer add p1 topic=orders rate=500/s\nadvance 9s"})
			if err != nil {
				b.Fatal(err)
			}
			var frame []byte
			for b.Loop() {
				b.StopTimer()
				r.Script(0, line)
				b.StartTimer()
				frame = r.Frame(frame[:0], 96, "")
			}
		})
	}
}
