package room_test

import (
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
)

// TestBeside checks that a comparison run (a second simulation) advances in step with the main simulation and has
// its own frame. Script lines must reach both, and the comparison must not change the main simulation.
func TestBeside(t *testing.T) {
	const script = `topic create orders partitions=2
producer add p1 topic=orders rate=5/s keys=truck-1..truck-4 acks=1
consumer add c1 group=billing topics=orders process=20ms
advance 3s`
	alone, err := room.New(room.Config{Features: full.Features(), Seed: 7, Script: script})
	if err != nil {
		t.Fatal(err)
	}
	r, err := room.New(room.Config{Features: full.Features(), Seed: 7, Script: script + "\ncompare set process=900ms"})
	if err != nil {
		t.Fatal(err)
	}
	for at := range 200 {
		if at == 100 {
			for _, each := range []*room.Room{r, alone} {
				for _, result := range each.Script(1600, "consumer add c2 group=billing topics=orders process=20ms") {
					if result.Error != "" {
						t.Fatal(result.Error)
					}
				}
			}
		}
		for r.Advance(1600+16*protocol.Time(at-100), 50) {
		}
		for alone.Advance(1600+16*protocol.Time(at-100), 50) {
		}
	}
	f := r.Picture(24, "")
	if f.Compared != "process=900ms" || len(f.Figures) == 0 {
		t.Fatalf("got comparison %q with %d figures, want process=900ms and at least one figure", f.Compared, len(f.Figures))
	}
	differs := false
	for _, d := range f.Figures {
		differs = differs || d.Here != d.There
	}
	if !differs {
		t.Errorf("the figures of both runs are equal, although processing takes 45 times as long in the comparison run: %+v", f.Figures)
	}
	here, there := string(r.Frame(nil, 24, "")), string(r.AppendComparisonFrame(nil, 24, ""))
	if there == "" || here[0] != room.FromFrame || there[0] != room.FromBeside || here[1:] == there[1:] {
		t.Error("want a FromFrame packet and a FromBeside packet with different frames")
	}
	if !strings.Contains(there, "c2") {
		t.Error("consumer c2 is missing from the comparison run's frame: the script line did not reach that run")
	}
	if got, want := r.World().Engine().Digest(), alone.World().Engine().Digest(); got != want {
		t.Errorf("got digest %x with a comparison run, want %x as without it", got, want)
	}
	r.Script(5000, "compare end")
	if len(r.AppendComparisonFrame(nil, 24, "")) > 0 || r.Picture(24, "").Compared != "" {
		t.Error("the comparison run still exists after \"compare end\"")
	}
}
