package room

import (
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
)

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
