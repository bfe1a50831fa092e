package api

import (
	"encoding/json"
	"strings"
	"testing"

	"partita/engine/scene"
	"partita/engine/script"
	"partita/engine/sim"
)

// TestTroublesAreThePages checks that the API describes a cluster problem with the same text as the page.
func TestTroublesAreThePages(t *testing.T) {
	w := sim.New(sim.Config{Seed: 1})
	r := &script.Runner{World: w}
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
	var f scene.Frame
	scene.NewBuilder(w).Build(&f, scene.Viewport{Cells: 8})
	if len(view.Troubles) != 1 || view.Troubles[0].Kind != "unread" || view.Troubles[0].Since != view.Time-1000 || view.Troubles[0].Text != sim.Plain(f.Headline.Text) {
		t.Errorf("the API reports %+v, want one problem of kind unread with the page's text %q", view.Troubles, sim.Plain(f.Headline.Text))
	}
	if _, err := r.Run("advance 15s"); err != nil {
		t.Fatal(err)
	}
	if view, _ := viewRoom("main", w); len(view.Troubles) != 0 {
		t.Errorf("got problems %+v, want none after c2 has taken over the partitions", view.Troubles)
	}
}

// TestTroublesOfARealCluster checks that the response for a real cluster has only the room code, the time, the
// problems and the recent events.
func TestTroublesOfARealCluster(t *testing.T) {
	var view map[string]any
	request(t, serve(t), "GET", "/api/rooms/cluster", "", 200, &view)
	text, _ := json.Marshal(view)
	if want := `{"code":"cluster","lastHour":["it went"],"time":3000,"troubles":[{"ends":"","kind":"down","since":2000,"text":"Broker 2 is down."}]}`; string(text) != want {
		t.Errorf("got %s, want %s", text, want)
	}
}
