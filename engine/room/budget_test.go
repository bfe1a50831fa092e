package room

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
)

// TestPageAsksForMoreWork checks that a page pauses a script at its limit of work, names the line, and goes on after Play.
func TestPageAsksForMoreWork(t *testing.T) {
	text := "topic create orders\nproducer add p1 topic=orders rate=20000/s\nadvance 3s"
	r, err := New(Config{Script: text, Patience: 2_000_000, MemoryBudget: LinkMemory, Limits: sim.Limits{Work: 50_000}})
	if err != nil {
		t.Fatal(err)
	}
	if said := texts.Plain(r.Trouble()); !strings.HasPrefix(said, "line 3 ") || !strings.Contains(said, "Press Play") {
		t.Errorf("the page says %q, want line 3 and Press Play", said)
	}
	r.Script(0, "play")
	r.Advance(0, 2_000_000)
	if _, _, done := r.OpeningProgress(); !done {
		t.Errorf("after Play the script has not ended: %s", r.Trouble())
	}
}

// TestPageLowersTheLimitsOfAHeader checks that a page opens the run of a generous server, but keeps its own limits.
func TestPageLowersTheLimitsOfAHeader(t *testing.T) {
	r, err := New(Config{Script: RunMark + "topics=5000 partitions=50000 buffer=99999999\n10 .", MemoryBudget: LinkMemory})
	if err != nil {
		t.Fatal(err)
	}
	if c, want := r.World().Config(), (sim.Limits{}).OrUsual(); c.Topics != want.Topics || c.Partitions != want.Partitions || c.Buffer != want.Buffer() {
		t.Errorf("got %d topics, %d partitions and a buffer of %d bytes, want the usual limits", c.Topics, c.Partitions, c.Buffer)
	}
}

// TestMemoryBudget checks that a simulation pauses near its memory budget, with any command that advances time. A
// "play" line in the script must not resume it. When the user presses Play, the budget must double.
func TestMemoryBudget(t *testing.T) {
	const budget, overshoot = 24 << 20, 24 << 20
	start := "topic create orders partitions=2\nproducer add p1 topic=orders rate=20000/s value=" + strings.Repeat("x", 1000) + "\n"
	for _, rest := range []string{"advance 1m\nplay\nadvance 1m", strings.Repeat("advance 10ms\nplay\n", 1000), "play"} {
		r, err := New(Config{Script: start + rest, Seed: 1, Patience: 2_000_000, MemoryBudget: budget})
		if err != nil {
			t.Fatalf("%.20q: %v", rest, err)
		}
		now := protocol.Time(0)
		for _, limit := range []int64{budget, 2 * budget} {
			for range 100 {
				now += 100
				r.Advance(now, 2000)
			}
			if held := r.World().MeasureMemory(0); held < limit || held > limit+overshoot || !r.paused || !strings.Contains(r.Trouble(), "Press Play") {
				t.Errorf("%.20q: the run holds %d bytes and says %q, want it paused just above %d bytes", rest, held, r.Trouble(), limit)
			}
			r.Script(now, "play")
		}
	}
}
