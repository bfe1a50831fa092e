package compare

import (
	"math/rand/v2"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
)

// TestRandomGroupsFit plays one run for each protocol in groups of many shapes. Each must come to rest, and its picture
// must lie inside a laptop's and a phone's stage.
func TestRandomGroupsFit(t *testing.T) {
	events := []string{"consumer leave a", "consumer add z@", "consumer crash a", "consumer stop a", "consumer restart a", "consumer restart a clean",
		"consumer freeze a; advance 15s; consumer thaw a", "consumer crash a; consumer leave b; consumer add z@"}
	chance := rand.New(rand.NewPCG(1, 1))
	for i := range 3 * len(events) {
		names := []string{"a", "a group.instance.id=a"}[chance.IntN(2)] + ",b,c,d,e,f,g"[:2+2*chance.IntN(6)]
		partitions, event := 1+chance.IntN(14), events[i%len(events)]
		w, choice := play(t, partitions, names, event)
		// Guests send scenes, so some digits are out of range.
		view := stage.View{Scene: "compare:" + itoa(int(choice.Record)) + ":" + itoa(chance.IntN(100_000))}
		choice, _ = view.CompareChoice()
		var s Set
		for !s.Step(w, "billing", choice, 500) && len(s.Picture(w, "billing", choice).Runs) == 0 {
		}
		for _, size := range [][2]int32{{1224, 480}, {360, 576}} {
			view.Width, view.Height = size[0], size[1]
			f := &frame.Frame{Groups: []frame.Group{{Name: "billing"}}}
			stage.Layout(stage.Source{Frame: f, History: w.Ledger.GroupHistory, Comparison: func(group string, c stage.CompareChoice) *stage.Comparison { return s.Picture(w, group, c) }}, view)
			wrong, seen := "", map[string]bool{}
			for _, shape := range f.Stage.Shapes {
				if isBox := shape.Form == frame.FormBox; seen[shape.ID] || shape.X < 0 || shape.Y > size[1] || isBox && (shape.W < 0 || shape.X+shape.W > size[0]) {
					wrong = shape.ID
				}
				seen[shape.ID] = true
			}
			for _, mark := range f.Stage.Shapes {
				if mark.Look == frame.LookBusy && strings.HasPrefix(mark.ID, "sample") && !slices.ContainsFunc(f.Stage.Shapes, func(s frame.Shape) bool { return s.ID != mark.ID && s.Look == mark.Look && s.Color == mark.Color }) {
					wrong = "the legend's colour for a busy member"
				}
			}
			if wrong != "" || !seen["run 2 event"] || !strings.HasPrefix(f.Stage.Work, stage.CompareQuestion) {
				t.Errorf("%d partitions, %s, %s, at %v: got %q with the wrong shape %q", partitions, names, event, size, texts.Plain(f.Stage.Title), wrong)
			}
		}
	}
}

// TestConditionsLeadToTheirChoice follows each value of each condition. The new picture must have that value, and must
// keep the other conditions. It must have its conditions before any run is played, so that the lists keep the focus.
func TestConditionsLeadToTheirChoice(t *testing.T) {
	w, choice := play(t, 6, three, "consumer freeze Lynx")
	var s Set
	look := func(scene string) (all []frame.Condition, chosen []string) {
		f := &frame.Frame{Groups: []frame.Group{{Name: "billing"}}}
		source := stage.Source{Frame: f, History: w.Ledger.GroupHistory, Comparison: func(group string, c stage.CompareChoice) *stage.Comparison { return s.Picture(w, group, c) }}
		stage.Layout(source, stage.View{Width: 1224, Height: 480, Scene: scene})
		for _, c := range f.Stage.Conditions {
			for _, value := range c.Values {
				if value.Chosen {
					chosen = append(chosen, texts.Plain(value.Label))
				}
			}
		}
		return f.Stage.Conditions, chosen
	}
	scene := "compare:" + itoa(int(choice.Record))
	_, want := look(scene)
	if got := strings.Join(want, "; "); got != "Lynx froze; 3; Kafka's defaults; No time; Nobody" {
		t.Fatalf("got the defaults %q", got)
	}
	for i := range want {
		all, _ := look(scene)
		for _, value := range all[i].Values {
			scene, want[i] = value.Value, texts.Plain(value.Label)
			if _, got := look(scene); !slices.Equal(got, want) {
				t.Errorf("%s: got %q, want %q", scene, got, want)
			}
		}
	}
}
