package room_test

import (
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/room"
	"partita/engine/room/full"
)

// speaker is a page in the projector view, which has only a clicker.
type speaker struct {
	*hall
	scene string
}

// newSpeaker returns a speaker in a live room that nobody has used.
func newSpeaker(t *testing.T) *speaker {
	h := &hall{t: t, now: 1_000_000}
	var err error
	if h.r, err = room.NewLive(room.Config{Features: full.Features(), Code: "main", Seed: 1, Start: h.now}); err != nil {
		t.Fatal(err)
	}
	return &speaker{hall: h, scene: stage.SceneTopic}
}

// newStartedSpeaker returns a speaker in a room in which three consumers read.
func newStartedSpeaker(t *testing.T) *speaker {
	s := newSpeaker(t)
	s.next("Next: start three consumers")
	return s
}

func (s *speaker) look() *frame.Stage { return &s.r.Picture(24, "\n864 384 "+s.scene+" ").Stage }

func (s *speaker) press(a frame.Action) {
	s.t.Helper()
	switch {
	case a.Value == "":
		s.t.Fatalf("the button %q does nothing in the scene %s", texts.Plain(a.Label), s.scene)
	case a.Kind == frame.ActionShow:
		s.scene = a.Value
	default:
		s.script(a.Value)
		if a.Next != "" {
			s.scene = a.Next
		}
	}
}

// wantNext checks the label of the button Next, and returns its action.
func (s *speaker) wantNext(label string) frame.Action {
	s.t.Helper()
	a := s.look().Talk.Next
	if got := texts.Plain(a.Label); got != label {
		s.t.Fatalf("got the button %q in the scene %s, want %q", got, s.scene, label)
	}
	return a
}

func (s *speaker) next(label string) {
	s.t.Helper()
	s.press(s.wantNext(label))
}

func (s *speaker) back() {
	s.t.Helper()
	a := s.look().Talk.Back
	if a.Kind != frame.ActionShow {
		s.t.Fatalf("Back runs %q, want it to show a picture", a.Value)
	}
	s.press(a)
}

// wait lets time pass until Next does something. It returns the labels that the button has had meanwhile.
func (s *speaker) wait() (labels []string) {
	s.t.Helper()
	for range 900 {
		a := s.look().Talk.Next
		if a.Value != "" {
			return slices.Compact(labels)
		}
		labels = append(labels, texts.Plain(a.Label))
		s.run(100)
	}
	s.t.Fatalf("the talk still says %q after 90 s", labels[len(labels)-1])
	return nil
}

func (s *speaker) wantWait(labels ...string) {
	s.t.Helper()
	if got := s.wait(); !slices.Equal(got, labels) {
		s.t.Fatalf("the button said %q while it waited, want %q", got, labels)
	}
}

// replay opens the replay of a consumer's close, and presses Next until its last step.
func (s *speaker) replay(name string) {
	s.t.Helper()
	if strings.HasPrefix(texts.Plain(s.look().Title), name+" closed.") {
		s.next("Next: replay it slowly")
	} else { // The headline is about something else.
		s.next("Next: replay the close of " + name)
	}
	if got := texts.Plain(s.look().Title); !strings.HasPrefix(got, name+" left the group") {
		s.t.Fatalf("the replay begins with %q, want the close of %s", got, name)
	}
	for step := int32(1); step < s.look().Steps; step++ {
		s.next("Next step")
	}
}

const waitsForRebalance = "Waits for the rebalance to end"

// finish gives the talk from the last step of the replay up to its end.
func (s *speaker) finish(victim string) {
	s.t.Helper()
	s.next("Next: crash " + victim)
	s.wantWait("Waits for "+victim+"'s session timeout", waitsForRebalance)
	if got := texts.Plain(s.look().Title); !strings.HasPrefix(got, victim+" crashed.") {
		s.t.Fatalf("got the headline %q, want the receipt of the crash", got)
	}
	s.next("Next: compare the protocols")
	s.next("Next: compare with a busy member")
	s.next("Next: start again")
}

func TestTalk(t *testing.T) {
	for _, protocol := range []string{"eager", "cooperative", "consumer"} {
		t.Run(protocol, func(t *testing.T) {
			s := newStartedSpeaker(t)
			s.script("group protocol billing " + protocol)
			s.run(10_000)
			s.next("Next: close Lynx")
			s.wantWait(waitsForRebalance)
			s.replay("Lynx")
			s.finish("Otter")
			s.wantNext("Next: close Lynx")
		})
	}
}

// TestTalkGoesBack goes from the last picture back to the first, and forward again. No press may change the room.
func TestTalkGoesBack(t *testing.T) {
	s := newStartedSpeaker(t)
	s.next("Next: close Lynx")
	s.wait()
	s.next("Next: replay it slowly")
	s.back()
	s.replay("Lynx")
	closed, steps := s.look().Rebalance, int(s.look().Steps)
	s.next("Next: crash Otter")
	s.wait()
	s.next("Next: compare the protocols")
	if got := s.look().Rebalance; got != closed {
		t.Errorf("the talk compares rebalance %d, want the close, which is %d", got, closed)
	}
	s.next("Next: compare with a busy member")
	var stops []int32
	for s.look().Talk.Back.Value != "" {
		s.back()
		stops = append(stops, s.look().Talk.Stop)
	}
	if want := append([]int32{4, 3}, slices.Repeat([]int32{2}, steps)...); !slices.Equal(stops, want) {
		t.Fatalf("Back led to the stops %v, want %v", stops, want)
	}
	for range stops {
		a := s.look().Talk.Next
		if a.Kind != frame.ActionShow {
			t.Fatalf("Next runs %q in the scene %s, want it to show a picture", a.Value, s.scene)
		}
		s.press(a)
	}
	s.wantNext("Next: start again")
}

// TestTalkWithAudience lets tabs join, close, crash and freeze between the presses. The talk keeps its place.
func TestTalkWithAudience(t *testing.T) {
	for _, protocol := range []string{"eager", "cooperative", "consumer"} {
		t.Run(protocol, func(t *testing.T) {
			s := newStartedSpeaker(t)
			s.script("group protocol billing " + protocol)
			s.run(10_000)
			order := func(c *chair, line string) {
				if err := c.seat.Order(s.now, line); err != nil {
					t.Fatal(err)
				}
				s.run(300)
			}
			ann, bo := s.seatVisitor(student, "a", "Ann"), s.seatVisitor(student, "b", "Bo")
			s.wait()
			order(ann, "leave")
			s.wantWait(waitsForRebalance)
			s.next("Next: close Lynx")
			s.wait()
			order(bo, "crash")
			s.replay("Lynx")
			s.wantWait("Waits for Bo's session timeout", waitsForRebalance)
			s.wantNext("Next: crash Otter")

			t.Log("after a reload, the talk goes on with the replay")
			s.scene = stage.SceneTopic
			zoe := s.seatVisitor(student, "z", "Zoe")
			s.run(5000)
			order(zoe, "freeze")
			s.replay("Lynx")
			s.wait()
			s.finish("Otter")
		})
	}
}

// TestTalkOutlivesItsRecord lets the audience cause more rebalances than the history keeps.
func TestTalkOutlivesItsRecord(t *testing.T) {
	s := newStartedSpeaker(t)
	s.next("Next: close Lynx")
	s.wait()
	for i := range 9 {
		s.takeSeat("name=Zoe" + strconv.Itoa(i))
		s.run(5000)
	}
	s.finish("Otter")
}

// TestTalkWithOnlyTabs checks that a talk closes one tab, and no second one.
func TestTalkWithOnlyTabs(t *testing.T) {
	s := newSpeaker(t)
	for _, name := range []string{"a", "b", "c"} {
		s.seatVisitor(student, name, strings.ToUpper(name))
	}
	s.wait()
	s.next("Next: keep records coming")
	s.run(3000)
	s.next("Next: close B")
	s.run(300)
	s.wait()
	s.replay("B")
	s.wantNext("Next: crash C")
}

// TestTalkKeepsARealClientsCluster checks that the talk begins again without the line "room start".
func TestTalkKeepsARealClientsCluster(t *testing.T) {
	s := newStartedSpeaker(t)
	s.r.OpenWire()
	for range 2 {
		s.next("Next: close Lynx")
		s.wait()
		s.replay("Lynx")
		s.finish("Otter")
		s.wantWait(waitsForRebalance)
	}
}

// TestTalkSparesTheLastReader checks that the talk compares the close if no consumer could take over after a crash.
func TestTalkSparesTheLastReader(t *testing.T) {
	s := newSpeaker(t)
	s.script("group add billing")
	s.run(5000)
	s.next("Next: keep records coming")
	s.next("Next: add a consumer")
	s.run(5000)
	s.next("Next: close Otter")
	s.wait()
	s.replay("Otter")
	s.next("Next: compare the protocols")
	s.next("Next: compare with a busy member")
	s.wantNext("Next: start again")
}

// TestTalkDoesNotWaitForEver crashes a consumer whose session lasts for ten minutes.
func TestTalkDoesNotWaitForEver(t *testing.T) {
	s := newStartedSpeaker(t)
	s.script("consumer add Wren group=billing topics=orders session.timeout.ms=600s")
	s.wait()
	s.script("consumer crash Wren")
	s.wantWait("Waits for Wren's session timeout")
	if s.r.World().Ledger.GroupHistory("billing").Last().Done {
		t.Error("the rebalance has ended, so the test has not seen the limit")
	}
}

func TestTalkLetsAFrozenConsumerGoOn(t *testing.T) {
	for name, freeze := range map[string]string{"Lynx": "consumer freeze Lynx", "Zoe": "member freeze billing Zoe"} {
		s := newStartedSpeaker(t)
		s.seatVisitor(student, "z", "Zoe")
		s.wait()
		s.script(freeze)
		s.run(14_000)
		s.next("Next: Let " + name + " go on")
		s.run(5000)
		s.wantNext("Next: close Lynx")
	}
}

// TestRealClientsColourIsExplained checks each size of a projector, also those that have no room for the legend.
func TestRealClientsColourIsExplained(t *testing.T) {
	s := newStartedSpeaker(t)
	s.script("group protocol billing consumer")
	s.run(10_000)
	s.joinClient("billing", "kcat")
	for _, size := range []string{"864 384", "720 408", "720 432", "1224 480"} {
		shapes := s.r.Picture(24, "\n"+size+" topic ").Stage.Shapes
		if !slices.ContainsFunc(shapes, func(shape frame.Shape) bool { return strings.Contains(shape.Text, "fetched") }) {
			t.Errorf("%s: no text says that the colour of a real client means fetched", size)
		}
	}
}
