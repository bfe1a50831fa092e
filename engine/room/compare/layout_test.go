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
		choice.WhatIf = stage.WhatIf(i / len(events))
		var s Set
		for !s.Step(w, "billing", choice, 500) && len(s.Picture(w, "billing", choice).Runs) == 0 {
		}
		for _, size := range [][2]int32{{1224, 480}, {360, 432}} {
			f := &frame.Frame{Groups: []frame.Group{{Name: "billing"}}}
			stage.Layout(stage.Source{Frame: f, History: w.Ledger.GroupHistory, Comparison: func(group string, c stage.CompareChoice) *stage.Comparison { return s.Picture(w, group, c) }},
				stage.View{Width: size[0], Height: size[1], Scene: "compare:" + itoa(int(choice.Record)) + ":" + itoa(int(choice.WhatIf))})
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
