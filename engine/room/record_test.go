package room_test

import (
	"bytes"
	"fmt"
	"strings"
	"testing"

	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/sim"
	"partita/engine/sim/history"
)

// describeWorld returns a world's cluster events and current state as text, for comparison. Event times are
// relative to from.
func describeWorld(w *sim.World, from protocol.Time) (text string) {
	for _, h := range w.History.Entries {
		if h.What == history.ByCluster {
			ev := h.Event
			text += fmt.Sprintf("%d %v %s %s %d-%d %d %d %q\n", ev.At-from, ev.Kind, h.Group, h.Who, ev.Topic, ev.Partition, ev.Offset, ev.End, ev.Bytes)
		}
	}
	e := w.Engine()
	g, _ := e.Group("billing")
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

// opened loads the file of a recorded run into a new playground.
func opened(t testing.TB, file []byte) *room.Room {
	t.Helper()
	r, err := room.New(room.Config{Features: full.Features(), Code: "playground", Seed: 99, Script: string(file)})
	if err != nil {
		t.Fatal(err)
	}
	return r
}

// TestRunsAreTakenHome checks that a playground replays a recorded live room event by event. The user can then
// seek back, ask "why", change the past, and save the result.
func TestRunsAreTakenHome(t *testing.T) {
	h := newHall(t)
	h.runAs(teacher, "producer add p1 topic=orders rate=20/s keys=truck-*")
	hana, bo := h.seatVisitor(student, "a", "Hana"), h.seatVisitor(room.Visitor{Standing: room.Participant, Browser: "theirs"}, "b", "Bo")
	h.script("consumer add c1 group=billing topics=orders")
	h.run(5000)
	bo.frozen = true
	h.run(13_000)
	bo.frozen = false
	h.runAs(teacher, "seat rename Hana Anna")
	h.run(3000)
	h.runAs(teacher, "topic partitions orders 9")
	h.run(6000)
	hana.gone = true
	h.r.Close(h.now, hana.session, true)
	h.run(4000)
	pieces, from, to := h.record.File()
	file := bytes.Join(pieces, nil)
	if to != h.now || len(file) == 0 {
		t.Fatalf("got a recording of %d bytes that ends at %d, want a non-empty one that ends at %d", len(file), to, h.now)
	}
	t.Logf("%d bytes for %d s", len(file), (to-from)/1000)

	r := opened(t, file)
	want, got := strings.Split(describeWorld(h.r.World(), from), "\n"), strings.Split(describeWorld(r.World(), 0), "\n")
	for i := range want {
		if i >= len(got) || got[i] != want[i] {
			t.Fatalf("the replay differs at line %d of %d: got\n%s\nwant\n%s", i, len(want), got[min(i, len(got)-1)], want[i])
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
		t.Errorf("at 9 s: got members %s, want Hana under her old name", names)
	}
	if answer, err := r.Ask("why group billing"); err != nil || answer == "" {
		t.Errorf("why group billing: got %q and error %v, want an answer", answer, err)
	}
	again := opened(t, []byte(run("show script")))
	if again.World().Now() != 9000 {
		t.Errorf("a run saved at 9 s opens at %d ms, want 9000", again.World().Now())
	}
	run(fmt.Sprintf("seek %dms", end))
	if now := strings.Split(describeWorld(r.World(), 0), "\n"); strings.Join(now, "\n") != strings.Join(got, "\n") {
		t.Error("after seeking back to the end, the events differ from the first replay")
	}
	run("seek 9s")
	run("topic create more partitions=1")
	run("advance 1s")
	if saved := opened(t, []byte(run("show script"))); !strings.Contains(saved.Script(0, "show topics")[0].Output, "more") {
		t.Error("the saved run lacks the topic that was created at 9 s")
	}
}

// TestBrokenRuns checks that a damaged run file either loads into a consistent cluster or is refused with a line
// number.
func TestBrokenRuns(t *testing.T) {
	h := newHall(t)
	h.seatVisitor(student, "a", "Hana")
	h.run(2000)
	file, _, _ := h.record.File()
	lines := strings.Split(string(bytes.Join(file, nil)), "\n")
	for i := 1; i < len(lines)-1; i++ {
		for _, wrong := range []string{"", "x", "5 #99999", "5 #-1", "-5 .", "5 !1", "5 !1 0 zz", "5 !0 0 00", "5 =", "5 =p 0", "5 =n 0 z 00", "5 =f 0 1 9999 0 5 0", "99999999999999999999 .", "words before=settings"} {
			changed := append([]string{}, lines...)
			changed[i] = wrong
			if r, err := room.New(room.Config{Features: full.Features(), Script: strings.Join(changed, "\n")}); err == nil && r.World().Engine().Check() != nil {
				t.Errorf("with line %d replaced by %q, the file loads but the cluster fails its Check", i+1, wrong)
			} else if err != nil && !strings.Contains(err.Error(), "of the script") {
				t.Errorf("with line %d replaced by %q: got error %v, want one with a line number", i+1, wrong, err)
			}
		}
	}
}
