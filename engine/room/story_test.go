package room_test

import (
	"bytes"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/script"
)

// openRun opens a script as the playground does: in slices, with a frame after each. It returns the last frame.
func openRun(t *testing.T, text string) (p *tape, frame []byte) {
	t.Helper()
	r, err := room.New(room.Config{Features: full.Features(), Code: "own", Seed: 3, Script: text, Patience: 500})
	if err != nil {
		t.Fatal(err)
	}
	for p = (&tape{t, r}); ; r.Advance(0, 500) {
		frame = p.frame()
		if _, _, done := r.OpeningProgress(); done {
			return p, frame
		}
	}
}

// TestSharedRunKeepsItsStory checks that a saved run opens with its event sentences, its headline and its pause.
func TestSharedRunKeepsItsStory(t *testing.T) {
	p, _ := openRun(t, script.Opening)
	for _, line := range []string{"consumer crash Heron", "advance 20s", "consumer restart Heron", "advance 10s", "broker add", "advance 1s"} {
		p.do(line)
	}
	if playing, _ := openRun(t, p.do("show script")); playing.r.Picture(40, "").Paused {
		t.Error("a run that was playing opens paused")
	}
	p.do("pause")
	again, first := openRun(t, p.do("show script")+"\n")
	if !bytes.Contains(first, []byte("is created with")) {
		t.Error("the frame after the script lacks the first event sentence of the run")
	}
	f := again.r.Picture(40, "")
	if text := texts.Plain(f.Headline.Text); !f.Paused || !strings.HasPrefix(text, "Broker 104 has joined") {
		t.Errorf("got the headline %q and Paused %v, want the new broker and a pause", text, f.Paused)
	}
	if again.do("advance 1ms"); bytes.Contains(again.frame(), []byte("is created with")) {
		t.Error("a later frame repeats all event sentences, want only the newest")
	}
}

// TestScriptBeginsAtClear checks that "show script" leaves out the lines before "clear", and still gives the same run.
func TestScriptBeginsAtClear(t *testing.T) {
	p, _ := openRun(t, script.Opening)
	for _, line := range []string{"clear", "topic create fresh", "producer add p topic=fresh rate=5/s", "consumer add c group=g topics=fresh", "advance 9s", "clear", "seek 34s"} {
		p.do(line)
	}
	text := p.do("show script")
	again, _ := openRun(t, text)
	if strings.Contains(text, "orders") || again.do("digest") != p.do("digest") {
		t.Errorf("got a script with old lines or with another digest:\n%s", text)
	}
}

// TestStepNamesItsEvent checks that the headline of a paused run says what each step did.
func TestStepNamesItsEvent(t *testing.T) {
	p, _ := openRun(t, script.Opening)
	p.do("pause")
	headline := func() string { return texts.Plain(p.r.Picture(40, "").Headline.Text) }
	all := ""
	for i := range 60 {
		if p.do("step"); headline() == "" {
			t.Fatalf("step %d has no headline", i)
		}
		all += headline() + "\n"
	}
	for _, want := range []string{"is appended to orders-", " polls ", " processes ", " commits offset ", "acknowledgement"} {
		if !strings.Contains(all, want) {
			t.Errorf("no headline contains %q:\n%s", want, all)
		}
	}
	was := headline()
	p.do("step")
	if p.do("step back"); headline() != was {
		t.Errorf("after a step and a step back: got %q, want %q", headline(), was)
	}
	if p.do("advance 1s"); headline() == was {
		t.Errorf("a second later, the headline still names the step: %q", was)
	}
}
