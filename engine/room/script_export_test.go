package room_test

import (
	"fmt"
	"math/rand/v2"
	"strings"
	"testing"

	"partita/engine/room"
	"partita/engine/room/full"
)

// TestScriptAgain runs the output of "show script" in a new room. The new room must produce the same events (the
// same digest).
func TestScriptAgain(t *testing.T) {
	for seed := range uint64(20) {
		random := rand.New(rand.NewPCG(seed, 1))
		p := newTape(t)
		p.do("topic create orders partitions=3")
		p.do("producer add p1 topic=orders rate=9/s keys=a,b value=x")
		names := 0
		for range 30 {
			p.do(fmt.Sprintf("advance %dms", random.IntN(3000)))
			switch random.IntN(5) {
			case 0:
				names++
				p.do(fmt.Sprintf("consumer add c%d group=g topics=orders process=20ms", names))
			case 1:
				p.do("send orders \"a value\" key=k")
			case 2:
				p.do("echo 'k:v' | kafka-console-producer --topic orders --property parse.key=true --property key.separator=:")
			case 3:
				p.do("kafka-configs --alter --topic orders --add-config retention.ms=100000")
			case 4:
				p.do("show groups")
			}
		}
		text := p.do("show script")
		again, err := room.New(room.Config{Features: full.Features(), Code: "own", Seed: 3, Script: text})
		if err != nil {
			t.Fatalf("got error %v for the saved script:\n%s", err, text)
		}
		if a, b := p.r.World().Engine().Digest(), again.World().Engine().Digest(); a != b {
			t.Errorf("seed %d: the original run has digest %x and the replay has %x, want equal digests. Script:\n%s", seed, a, b, text)
		}
	}
}

// TestWrongScript checks that the error for a wrong script includes the line number.
func TestWrongScript(t *testing.T) {
	_, err := room.New(room.Config{Features: full.Features(), Script: "topic create orders partitions=3\n\nnonsense here\n"})
	if err == nil || !strings.HasPrefix(err.Error(), "line 3 of the script: No command is called nonsense") {
		t.Errorf("got the error %v, want one about the unknown command in line 3", err)
	}
}
