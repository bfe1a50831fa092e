package room_test

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/script"
	"partita/engine/sim"
)

const threeSteps = `cluster group.initial.rebalance.delay.ms=0
topic create orders partitions=2
consumer add Heron group=billing topics=orders auto.offset.reset=earliest
consumer add Lynx group=billing topics=orders auto.offset.reset=earliest
settle owners
# start
send orders tea key=ann
# caption: One order.
consumer crash Lynx
# caption: Lynx has crashed.
settle owners
# caption:
`

func openSteps(t testing.TB, text string) *room.Room {
	t.Helper()
	r, err := room.New(room.Config{Seed: 1, Script: text})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// do runs lines that must succeed, and returns the frame after them.
func do(t testing.TB, r *room.Room, lines string) *frame.Frame {
	t.Helper()
	for _, result := range r.Script(0, lines) {
		if result.Error != "" {
			t.Fatalf("%s: %s", result.Text, result.Error)
		}
	}
	return r.Picture(24, "\n768 400 auto ")
}

func TestCaptionWaitsForItsRecord(t *testing.T) {
	r := openSteps(t, threeSteps)
	if f := do(t, r, "story go 1"); f.Topics[0].Records != 1 || f.Headline.Text != "One order." {
		t.Errorf("step 1 has %d records and says %q, want the record and its caption", f.Topics[0].Records, f.Headline.Text)
	}
	if f := do(t, r, "story go 0"); f.Topics[0].Records != 0 || f.Headline.Text != "" {
		t.Errorf("the start has %d records and says %q, want neither", f.Topics[0].Records, f.Headline.Text)
	}
}

// TestStepsAreOneRun checks that a story ends as "partita run" ends, however the reader gets there.
func TestStepsAreOneRun(t *testing.T) {
	plain := script.NewStandalone(1, nil, sim.Limits{})
	for line := range strings.Lines(threeSteps) {
		if _, err := plain.Run(strings.TrimSpace(line)); err != nil {
			t.Fatal(err)
		}
	}
	check := func(way string, r *room.Room) {
		if w := r.World(); w.Now() != plain.World.Now() || w.Engine().Digest() != plain.World.Engine().Digest() {
			t.Errorf("%s: the story ends at %d ms, want %d ms and the same digest", way, w.Now(), plain.World.Now())
		}
	}
	for _, tick := range []protocol.Time{7, 277} {
		r := openSteps(t, threeSteps)
		for now := tick; now < 20_000; now += tick {
			r.Advance(now, 50)
		}
		check("watching", r)
	}
	r := openSteps(t, threeSteps)
	do(t, r, "story go 3\nstory go 1\nconsumer crash Heron\nadvance 1m\nstory line 7\nstory go 3")
	check("jumping", r)
}

func TestStepPlaysForFourSeconds(t *testing.T) {
	for text, wantMs := range map[string]int{threeSteps: 4000, "speed 5\n" + threeSteps: 9000} {
		r := openSteps(t, text)
		ms := 0
		for f := do(t, r, "story go 2\nstory next"); f.Story.Moves; f = do(t, r, "") {
			if f.Headline.Text != "" {
				t.Fatalf("the caption %q stands over a picture that moves", f.Headline.Text)
			}
			r.CatchUp(1000)
			ms += 1000
		}
		if f := do(t, r, ""); ms/2000 != wantMs/2000 && ms/2000 != wantMs/2000+1 || !f.Paused || f.Story.Step != 3 {
			t.Errorf("a session timeout plays for %d ms, and ends at step %d; want about %d ms and a pause at step 3", ms, f.Story.Step, wantMs)
		}
	}
}

func TestReaderLeavesTheSteps(t *testing.T) {
	for line, leaves := range map[string]bool{"pause": false, "show groups": false, "expect topic orders records=1": false, "advance 1s": true, "consumer crash Heron": true} {
		f := do(t, openSteps(t, threeSteps), "story go 1\n"+line)
		if f.Story.Left != leaves || (f.Story.Caption == "") != leaves {
			t.Errorf("after %q: left is %v and the caption is %q, want %v and a caption only in the story", line, f.Story.Left, f.Story.Caption, leaves)
		}
	}
}

func TestOwnCaptions(t *testing.T) {
	for lines, want := range map[string]string{
		"send orders tea key=ann":            "A record with the key ann goes to partition 0.",
		"topic partitions orders 3":          "orders has 3 partitions now.",
		"consumer leave Lynx\nsettle owners": "Lynx closed. Heron took partition 1",
		"consumer pause Heron orders-0":      "Heron gets no records of orders-0",
		"send orders a\nsend orders b":       "The producer has sent 2 records.",
		"send orders key=ann value=null":     "A tombstone marks the key ann",
		"advance 5s":                         "5 s later.",
	} {
		scene, _, _ := strings.Cut(threeSteps, "# start")
		got := texts.Plain(do(t, openSteps(t, scene+"# start\n"+lines+"\n# caption:"), "story go 1").Story.Caption)
		if !strings.HasPrefix(got, want) {
			t.Errorf("after %q the caption is %q, want %q", lines, got, want)
		}
	}
}

func TestCaptionsReplaceTheLegend(t *testing.T) {
	isLegend := func(s frame.Shape) bool { return strings.HasPrefix(s.ID, "legend") }
	for text, want := range map[string]bool{threeSteps: false, "picture show=legend\n" + threeSteps: true} {
		if got := slices.ContainsFunc(do(t, openSteps(t, text), "story go 1").Stage.Shapes, isLegend); got != want {
			t.Errorf("the picture has a legend: %v, want %v, for\n%s", got, want, text)
		}
	}
}

func TestPageTellsAStory(t *testing.T) {
	scene, steps, _ := strings.Cut(threeSteps, "# start")
	r := openSteps(t, scene+"pause")
	session := r.Open(room.Visitor{})
	r.Receive(0, session, room.AppendHello(nil, room.Hello{}))
	r.Receive(0, session, append([]byte{room.ToScript, 1, 0, 0, 0}, "# start"+steps...))
	if f := do(t, r, ""); len(f.Story.Captions) != 3 || f.Story.Step != 0 || f.Paused {
		t.Fatalf("got the story %+v and Paused %v, want three steps that begin to play", f.Story, f.Paused)
	}
	r.CatchUp(20_000)
	if f := do(t, r, ""); f.Story.Step != 3 || !f.Paused {
		t.Errorf("got the story %+v and Paused %v, want a pause at the last step", f.Story, f.Paused)
	}
	if f := do(t, r, "fork forget"); len(f.Story.Captions) != 0 {
		t.Error("the steps have outlasted their past")
	}
}
