package room_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"partita/engine/protocol"
	"partita/engine/room"
	"partita/engine/sim"
)

// story is all that a world remembers, with times from an instant on, and how it stands.
func story(w *sim.World, from protocol.Time) (text string) {
	for _, h := range w.Happenings() {
		if h.What == sim.ByCluster {
			ev := h.Event
			text += fmt.Sprintf("%d %v %s %s %d-%d %d %d %q\n", ev.At-from, ev.Kind, h.Group, h.Who, ev.Topic, ev.Partition, ev.Offset, ev.End, ev.Bytes)
		}
	}
	e := w.Engine()
	g, _ := e.Group("tabs")
	for _, m := range e.Members(g.ID, nil) {
		text += fmt.Sprintf("%s %s %x\n", m.ClientID, m.Name, m.Assignment)
	}
	top, _ := e.Topic("orders")
	for p := range protocol.Partition(top.Partitions) {
		part, _ := e.Partition(top.ID, p)
		text += fmt.Sprintf("%d: %d to %d, %d bytes\n", p, part.LogStart, part.HighWatermark, part.Bytes)
	}
	return text
}

// opened is a run's file in a playground.
func opened(t *testing.T, file []byte) *room.Room {
	t.Helper()
	r, err := room.New(room.Config{Code: "playground", Seed: 99, Script: string(file)})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// TestRunsAreTakenHome: what a class did happens again in a playground, event by event; one goes back in it,
// asks why, changes the past, and saves that.
func TestRunsAreTakenHome(t *testing.T) {
	h := newHall(t)
	h.says(teacher, "producer add p1 topic=orders rate=20/s keys=truck-*")
	hana, bo := h.sits(student, "a", "Hana"), h.sits(room.Visitor{Standing: room.Participant, Browser: "theirs"}, "b", "Bo")
	h.script("consumer add c1 group=tabs topics=orders")
	h.run(5000)
	bo.frozen = true
	h.run(13_000)
	bo.frozen = false
	h.says(teacher, "seat rename Hana Anna")
	h.run(3000)
	h.says(teacher, "topic partitions orders 9")
	h.run(6000)
	hana.gone = true
	h.r.Close(h.now, hana.session, true)
	h.run(4000)
	pieces, from, to := h.record.File()
	file := bytes.Join(pieces, nil)
	if to != h.now || len(file) == 0 {
		t.Fatalf("%d bytes are recorded until %d, and it is %d", len(file), to, h.now)
	}
	t.Logf("%d bytes for %d s", len(file), (to-from)/1000)

	r := opened(t, file)
	want, got := strings.Split(story(h.r.World(), from), "\n"), strings.Split(story(r.World(), 0), "\n")
	for i := range want {
		if i >= len(got) || got[i] != want[i] {
			t.Fatalf("the playground goes another way at %d of %d:\n%s\nwas\n%s", i, len(want), got[min(i, len(got)-1)], want[i])
		}
	}
	end := r.World().Now()
	run := func(line string) string {
		t.Helper()
		results := r.Script(0, line)
		if results[0].Error != "" {
			t.Fatal(line, ": ", results[0].Error)
		}
		return results[0].Output
	}
	run("seek 9s")
	if names := fmt.Sprint(r.Picture(24, "").Groups[0].Members); !strings.Contains(names, "Hana") {
		t.Errorf("after nine seconds there are %s", names)
	}
	if answer, err := r.Ask("why group tabs"); err != nil || answer == "" {
		t.Errorf("why: %q, %v", answer, err)
	}
	again := opened(t, []byte(run("show script")))
	if again.World().Now() != 9000 {
		t.Errorf("saved at 9 s, it opens at %d ms", again.World().Now())
	}
	run(fmt.Sprintf("seek %dms", end))
	if now := strings.Split(story(r.World(), 0), "\n"); strings.Join(now, "\n") != strings.Join(got, "\n") {
		t.Error("back at the end, it is another one")
	}
	run("seek 9s")
	run("topic create more partitions=1")
	run("advance 1s")
	if saved := opened(t, []byte(run("show script"))); !strings.Contains(saved.Script(0, "show topics")[0].Output, "more") {
		t.Error("what was changed in the past is not in the file")
	}
}

// TestBrokenRuns: a file that was changed by hand is refused with its line, whatever it says.
func TestBrokenRuns(t *testing.T) {
	h := newHall(t)
	h.sits(student, "a", "Hana")
	h.run(2000)
	file, _, _ := h.record.File()
	lines := strings.Split(string(bytes.Join(file, nil)), "\n")
	for i := 1; i < len(lines)-1; i++ {
		for _, wrong := range []string{"", "x", "5 #99999", "5 #-1", "-5 .", "5 !1", "5 !1 0 zz", "5 !0 0 00", "5 =", "5 =p 0", "5 =n 0 z 00", "5 =f 0 1 9999 0 5 0", "99999999999999999999 .", "words before=settings"} {
			changed := append([]string{}, lines...)
			changed[i] = wrong
			if r, err := room.New(room.Config{Script: strings.Join(changed, "\n")}); err == nil && r.World().Engine().Check() != nil {
				t.Errorf("line %d as %q breaks the cluster", i+1, wrong)
			} else if err != nil && !strings.Contains(err.Error(), "of the script") {
				t.Errorf("line %d as %q: %v", i+1, wrong, err)
			}
		}
	}
}
