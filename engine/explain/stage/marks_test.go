package stage_test

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/explain/frame"
	"partita/engine/room"
	"partita/engine/room/full"
)

// pictureOf returns the shapes of a scene after a script.
func pictureOf(t *testing.T, scene, lines string) []frame.Shape {
	t.Helper()
	r, err := room.New(room.Config{Features: full.Features(), Seed: 1, Script: lines})
	if err != nil {
		t.Fatal(err)
	}
	return r.Picture(24, "\n900 190 "+scene+" ").Stage.Shapes
}

// TestRowKeepsEarlierLosses checks that each crash leaves its missed records struck out, with a bar below them.
func TestRowKeepsEarlierLosses(t *testing.T) {
	const crash = "advance 1500ms\nconsumer crash c1\nconsumer restart c1\nadvance 3s\n"
	sends := strings.Repeat("send orders x\n", 3)
	var missed []int64
	bars := 0
	for _, s := range pictureOf(t, "topic", "cluster group.initial.rebalance.delay.ms=0\ntopic create orders partitions=1\n"+sends+"advance 1s\n"+
		"consumer add c1 group=billing topics=orders group.instance.id=a auto.offset.reset=earliest process=1s commit=before\n"+crash+
		"consumer crash c1\n"+sends+"advance 1s\nconsumer restart c1\n"+crash) {
		if s.Look == frame.LookMissed {
			missed = append(missed, s.Offset)
		} else if s.Look == frame.LookHarm {
			bars++
		}
	}
	if want := []int64{1, 2, 4, 5}; !slices.Equal(missed, want) || bars != 2 {
		t.Errorf("got the missed offsets %v and %d bars, want %v and 2", missed, bars, want)
	}
}

// TestOwnRecordIsMarked checks that the user's record has an outline in each view, and on each replica.
func TestOwnRecordIsMarked(t *testing.T) {
	r, err := room.New(room.Config{Features: full.Features(), Seed: 1, Script: "cluster brokers=3\ntopic create orders partitions=1 replication=3"})
	if err != nil {
		t.Fatal(err)
	}
	(&demo{t: t, r: r}).run("send orders mine\nadvance 2s")
	for scene, want := range map[string]int{"topic": 1, "brokers": 3} {
		shapes := slices.Clone(r.Picture(24, "\n1224 480 "+scene+" ").Stage.Shapes)
		if got := len(slices.DeleteFunc(shapes, func(s frame.Shape) bool { return s.Look != frame.LookOutline })); got != want {
			t.Errorf("%s: got %d outlines, want %d", scene, got, want)
		}
	}
}
