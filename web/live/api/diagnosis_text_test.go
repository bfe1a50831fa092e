package api

import (
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/console"
	"partita/engine/explain/frame"
	"partita/engine/script"
	"partita/engine/sim"
)

// TestTroublesAreThePages checks that the API describes a cluster problem with the same text as the page.
func TestTroublesAreThePages(t *testing.T) {
	w := sim.New(sim.Config{Seed: 1})
	r := &script.Runner{Console: console.New(), World: w}
	for line := range strings.SplitSeq(`topic create orders partitions=2
consumer add c1 group=billing topics=orders session.timeout.ms=10s
consumer add c2 group=billing topics=orders session.timeout.ms=10s
advance 12s
consumer crash c1
advance 1s`, "\n") {
		if _, err := r.Run(line); err != nil {
			t.Fatal(err)
		}
	}
	view, _ := viewRoom("main", w)
	var f frame.Frame
	frame.NewBuilder(w).Build(&f, frame.Viewport{Cells: 8})
	if view.Verdict != "wrong" || len(view.Causes) != 1 {
		t.Fatalf("got %+v, want the verdict wrong and one cause", view.Diagnosis)
	}
	if c := view.Causes[0]; c.Kind != "stopped" || c.Since != view.Time-1000 || c.Text != texts.Plain(f.Headline.Text) ||
		c.Effects[0].Kind != "unread" || c.Groups[0] != "billing" || c.Outlook != texts.Plain(f.Troubles[0].Outlook) {
		t.Errorf("got the cause %+v, want a stopped consumer with the page's text %q and the page's outlook", c, texts.Plain(f.Headline.Text))
	}
	if _, err := r.Run("consumer restart c1"); err != nil {
		t.Fatal(err)
	}
	if _, err := r.Run("advance 20s"); err != nil {
		t.Fatal(err)
	}
	if view, _ := viewRoom("main", w); view.Verdict != "well" || len(view.Causes) != 0 {
		t.Errorf("got %+v, want the verdict well after c1 has restarted", view.Diagnosis)
	}
}
