package class

import (
	"strings"
	"testing"

	"partita/engine/course/lesson"
	"partita/engine/kafka/protocol"
)

// openNight opens an on-call exercise and runs it until the alert.
func openNight(t *testing.T, name string) *classroom {
	t.Helper()
	c := open(t, name)
	c.wantPhase(Call)
	for range 100_000 {
		if c.night.Since >= 0 {
			return c
		}
		c.now += 20
		c.Advance(c.now, 10_000)
	}
	t.Fatal(name, "does not begin")
	return nil
}

// untilRecovered runs the on-call exercise until the service has recovered. It fails the test if that takes longer
// than the given time.
func (c *classroom) untilRecovered(limit protocol.Time) {
	c.t.Helper()
	for end := c.now + limit; c.phase == Call && c.now < end; {
		c.now += 20
		c.Advance(c.now, 0)
	}
	c.wantPhase(Seen)
}

// TestNightRefusesLongWork checks that a typed line cannot replay or copy the run while the room is locked.
func TestNightRefusesLongWork(t *testing.T) {
	t.Parallel()
	c := openNight(t, "nobody-can-order")
	for line, refused := range map[string]bool{
		"what helps": true, "settle": true, "seek 0": true, "compare begin": true, "pause\nadvance 1m": true,
		"pause": false, "play": false, "speed 2": false,
	} {
		if err := c.Type("Ines", line); err != nil {
			t.Fatal(err)
		}
		if last := c.night.Typed[len(c.night.Typed)-1]; last.Failed != refused {
			t.Errorf("%q: got %+v, want refused=%v", line, last, refused)
		}
	}
}

// TestNightSurvivesClear checks that "clear" empties only the shared console, and that the closing text names the
// repair in production.
func TestNightSurvivesClear(t *testing.T) {
	t.Parallel()
	c := openNight(t, "nobody-can-order")
	for _, line := range []string{"undo", "clear", "kafka-topics --list"} {
		if err := c.Type("Ines", line); err != nil {
			t.Fatal(err)
		}
	}
	if typed := c.night.Typed; len(typed) != 1 || !strings.Contains(typed[0].Told, "orders") || c.night.Tried != 0 {
		t.Errorf("got the night %+v, want only the list with the topic orders, and no tries", c.night)
	}
	if seen := c.question().seen["en"].Seen; !strings.Contains(seen, "The same repair at work") {
		t.Errorf("got the closing text %q, want the repair in production in it", seen)
	}
}

// TestNight checks that a presenter can repair the service in an on-call exercise by typing commands. Viewers must
// see the commands, and a replay of the exercise must work.
func TestNight(t *testing.T) {
	t.Parallel()
	c := openNight(t, "nobody-can-order")
	if v := c.View(viewer); v.Night.Typed[0].Line != "kafka-topics --describe --topic orders" || v.Night.Typed[0].Told == "" || len(v.Texts["en"].Hints) > 0 {
		t.Errorf("got the night %+v, want the typed line with its output, and no hints", v.Night)
	}
	if v := c.View(seat("a")); v.Night.Typed != nil || v.Votes != nil {
		t.Error("a seat's view has typed lines or vote counts, which a phone does not show")
	}
	for _, line := range []string{"broker start 101", "broker disk-free 101", "show brokers", "broker start 101"} {
		if err := c.Type("Ines", line); err != nil {
			t.Fatal(err)
		}
	}
	typed := c.night.Typed
	if !typed[1].Failed || typed[2].Failed || typed[2].By != "Ines" || c.night.Tried != 2 {
		t.Errorf("got the night %+v, want a failed second line, a third line by Ines, and 2 tries", c.night)
	}
	c.say("wait")
	c.untilRecovered(60_000)
	if n := c.View(viewer).Night; n.Took <= 0 || n.Took > 60_000 || n.Lost != 0 || n.Shown {
		t.Errorf("got the night %+v, want a repair within a minute, without losses and without a shown solution", n)
	}
	if err := c.Type("Ines", "broker stop 101"); err != ErrNight {
		t.Error("Type after the end of the night should return ErrNight, got", err)
	}
	c.say("repair") // ignored: only lessons have a repair phase
	c.wantPhase(Seen)
	c.say("slowly")
	if now := c.World().Now(); now != c.night.Since {
		t.Errorf("the replay starts at %d, want the time of the alert, %d", now, c.night.Since)
	}
	if took := c.playToEnd(); took == 0 || c.World().Now() < c.night.Since.Plus(c.night.Took) || strings.Contains(c.View(viewer).Texts["en"].Title, "<p>") {
		t.Error("the replay did not reach the recovery, or the title contains <p>; replay time in ms:", took)
	}
	c.say("next")
	if !c.Over() {
		t.Error("the class is not over after its only night")
	}
}

// TestNightAgain checks that an on-call exercise starts from the beginning when it is restored after a server
// restart.
func TestNightAgain(t *testing.T) {
	t.Parallel()
	c := openNight(t, "nobody-can-order")
	c.say("next")
	c.say("next")
	kept := c.Snapshot()
	questions, err := kept.Questions(lesson.Built())
	if err != nil {
		t.Fatal(err)
	}
	back, err := Restore(0, questions, kept)
	if err != nil || back.phase != Call || back.night.Since >= 0 || back.hints() != 0 || back.step != c.step {
		t.Fatalf("got restored class %+v, error %v; want the same step, before the alert and without open hints", back, err)
	}
}

// TestHelp checks every on-call exercise of the course. The hints must appear one by one, and the built-in
// solution must then repair the service.
func TestHelp(t *testing.T) {
	t.Parallel()
	course, err := lesson.Load(lesson.Built(), "")
	if err != nil {
		t.Fatal(err)
	}
	for _, night := range course.Nights() {
		t.Run(night.Name, func(t *testing.T) {
			t.Parallel()
			c := openNight(t, night.Name)
			for i := range night.Hints {
				was := c.TextKey()
				c.say("next")
				if v := c.View(viewer); len(v.Texts["ko"].Hints) != i+1 || c.TextKey() == was {
					t.Errorf("got %d open hints, want %d and a changed TextKey", len(v.Texts["ko"].Hints), i+1)
				}
			}
			c.say("next")
			c.untilRecovered(120_000)
			if !c.night.Shown || c.View(viewer).Texts["en"].Learned == "" {
				t.Errorf("got the night %+v, want the solution shown, with the closing text", c.night)
			}
		})
	}
}
