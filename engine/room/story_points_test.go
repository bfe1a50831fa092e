package room_test

import (
	"fmt"
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/explain/stage"
	"partita/engine/sim/rebalance"
)

// The tests of this file press the buttons of a story, and read its point in the headline and in the replay.

func (a *audit) stage() *frame.Stage { return &a.r.Picture(24, "\n1224 480 topic billing").Stage }

// press runs the action with a label, from the buttons or their menu, and lets some time pass.
func (a *audit) press(label string, ms int64) {
	a.t.Helper()
	s := a.stage()
	var labels []string
	for _, action := range slices.Concat(s.Actions, s.More, s.Switch) {
		if labels = append(labels, texts.Plain(action.Label)); texts.Plain(action.Label) == label {
			a.must(strings.Split(action.Value, "\n")...)
			a.run(ms)
			return
		}
	}
	a.t.Fatalf("no action is called %q: %q", label, labels)
}

// pressNext is like press, and the action must be the red button.
func (a *audit) pressNext(label string, ms int64) {
	a.t.Helper()
	if got := texts.Plain(a.stage().Actions[0].Label); got != label {
		a.t.Fatalf("the red button is %q, want %q", got, label)
	}
	a.press(label, ms)
}

func (a *audit) wantInOrder(what, text string, parts []string) {
	a.t.Helper()
	rest := text
	for _, part := range parts {
		var found bool
		if _, rest, found = strings.Cut(rest, part); !found {
			a.t.Fatalf("%s lacks %q at its place:\n%s", what, part, text)
		}
	}
}

func (a *audit) wantHeadline(parts ...string) {
	a.t.Helper()
	s := a.stage()
	a.wantInOrder("the headline", texts.Plain(s.Title)+" | "+texts.Plain(s.Detail), parts)
}

// wantReplay reads all steps of the newest replay. A link to the replay must say the same.
func (a *audit) wantReplay(parts ...string) {
	a.t.Helper()
	h := a.r.World().Ledger.GroupHistory("billing")
	shared, text := rebalance.ParseShared(h.Share(h.Last())), ""
	for step := range h.Replay(h.Last()) {
		scene := fmt.Sprintf("replay:%d:%d", h.Last().Number, step+1)
		s, linked := &a.r.Picture(24, "\n1224 480 "+scene+" billing").Stage, frame.Stage{}
		if stage.LayoutShared(&linked, shared, stage.View{Width: 1224, Height: 480, Scene: scene}, false); linked.Title != s.Title {
			a.t.Errorf("the link says %q, and the room says %q", texts.Plain(linked.Title), texts.Plain(s.Title))
		}
		text += texts.Plain(s.Title) + " | " + texts.Plain(s.Detail) + "\n"
	}
	a.wantInOrder("the replay", text, parts)
}

func (a *audit) wantShape(id, text string) {
	a.t.Helper()
	if !slices.ContainsFunc(a.stage().Shapes, func(s frame.Shape) bool { return s.ID == id && strings.Contains(texts.Plain(s.Text), text) }) {
		a.t.Errorf("the shape %q does not say %q", id, text)
	}
}

// eachCast runs a story under some protocols, once with simulated consumers and once with tabs of the same names.
func eachCast(t *testing.T, names []string, story func(a *audit, protocol string, tabs bool)) {
	for _, p := range names {
		t.Run(p+" simulated", func(t *testing.T) { story(startedRoom(t, p), p, false) })
		t.Run(p+" tabs", func(t *testing.T) {
			a := startedRoom(t, p)
			a.must("consumer remove Heron", "consumer remove Lynx", "consumer remove Otter")
			a.run(5000)
			for _, name := range []string{"Heron", "Lynx", "Otter"} {
				a.openSeat(name, "")
			}
			a.run(12_000)
			story(a, p, true)
		})
	}
}

func TestZombieStory(t *testing.T) {
	eachCast(t, protocols, func(a *audit, _ string, _ bool) {
		a.press("Make Lynx a zombie", 11_000)
		for a.r.World().Ledger.GroupHistory("billing").IsOpen() {
			a.run(50)
		}
		a.pressNext("Let Lynx go on", 6000) // at once, while the others still repeat what Lynx had not committed
		if r := a.r.World().Ledger.GroupHistory("billing").Last(); r.Protocol == rebalance.Eager && r.Again() != r.Zombies[0].Records {
			a.t.Errorf("the receipt counts %d repeats, and the zombie has processed %d records", r.Again(), r.Zombies[0].Records)
		}
		a.wantHeadline("Lynx came back as a zombie. Lynx processed ", "which it no longer owned. |", "Because of that, the group processes ", " twice.",
			"The coordinator refused the commit of Lynx with UNKNOWN_MEMBER_ID. Then it joined again.")
		a.wantShape("zombie", "also processed by the zombie Lynx")
		a.wantReplay("Lynx went on.", "which it no longer owned.", "refused the commit of Lynx with UNKNOWN_MEMBER_ID", "Lynx asked to join")

		a.t.Log("after max.poll.interval.ms, the zombie's own client ends the membership")
		a.press("Make Lynx a zombie", 35_000)
		a.pressNext("Let Lynx go on", 6000)
		a.wantHeadline("which it no longer owned. |", "so its own client refused to commit. Then it joined again.")
	})
}

func TestRealClientAsZombie(t *testing.T) {
	a := startedRoom(t, "eager")
	a.must("consumer crash Otter")
	a.run(13_000)
	kcat := a.wire("kcat", "")
	a.run(6000)
	kcat.frozen = true
	a.run(7000)
	a.wantHeadline("No heartbeat comes from kcat. | The coordinator cannot tell") // and nothing of the old crash
	a.wantShape("status kcat", "silent")
	a.run(7000)
	kcat.frozen = false
	a.run(5000)
	a.wantHeadline("kcat came back as a zombie. |", "UNKNOWN_MEMBER_ID", "A broker cannot see what a real client has processed.")
	if detail := texts.Plain(a.stage().Detail); strings.Contains(detail, "no record was") {
		t.Errorf("the headline claims what a broker cannot know: %s", detail)
	}
}

func TestStaticMemberStory(t *testing.T) {
	eachCast(t, protocols, func(a *audit, _ string, tabs bool) {
		a.press("Make Lynx static", 6000)
		a.wantHeadline("Lynx restarted as a static member. |", "Its next restart needs no rebalance.")
		a.wantShape("status Lynx", "static")
		generation := a.generation()
		a.pressNext("Restart Lynx", 4000)
		a.wantHeadline("Lynx restarted. It has its partitions again, without a rebalance.")
		a.wantReplay("keeps its partitions for it for 10 s", "came back with the same group.instance.id", "The group did not rebalance.")
		if tabs {
			a.closeTab(a.seats[1])
			a.run(1000)
			a.wantHeadline("Lynx closed.", "Lynx is a static member")
			a.openSeat("Lynx", a.seats[1].seat.Picture().Instance)
			a.run(4000)
			a.wantHeadline("Lynx restarted. It has its partitions again, without a rebalance.")
		}
		if a.generation() != generation {
			a.t.Error("the group has rebalanced")
		}
	})
}

// TestReloadOfADynamicTab checks that the receipt does not hide the cost that static membership saves.
func TestReloadOfADynamicTab(t *testing.T) {
	a := startedRoom(t, "eager")
	a.must("consumer remove Heron", "consumer remove Lynx", "consumer remove Otter")
	ann, bo := a.openSeat("Ann", ""), a.openSeat("Bo", "")
	a.run(10_000)
	a.closeTab(bo)
	a.run(2000)
	a.openSeat("Bo", "")
	a.run(5000)
	a.wantHeadline("Bo restarted. Ann read partitions ", " in between. | Bo is no static member, so its restart made the group rebalance.")
	if !ann.showsPlainText("in between") {
		t.Errorf("Ann's page says %q", texts.Plain(ann.page))
	}
}

func TestSlowMemberStory(t *testing.T) {
	a := startedRoom(t, "eager")
	a.must("consumer set Lynx process=40s")
	a.run(34_000)
	a.wantHeadline("Lynx did not poll in time.", "| Lynx had kept its partitions for 30 s without a poll")
	if !slices.ContainsFunc(a.stage().Shapes, func(s frame.Shape) bool { return s.Look == frame.LookBusy && s.W > 100 }) {
		t.Error("the ribbon does not show that Lynx did not poll")
	}
	a.run(11_000)
	a.wantHeadline("Lynx joined.", "If its next poll is late too, all this repeats.")
}

func TestIdleMemberStory(t *testing.T) {
	eachCast(t, protocols, func(a *audit, _ string, _ bool) {
		a.press("Add more members than partitions", 9000)
		idle := a.r.World().Ledger.GroupHistory("billing").Last().Idle[0].Name
		a.wantHeadline("joined. "+idle+" stays idle. |", "this group has 7 members for 6 partitions")
		a.wantReplay(idle + " stays idle. | A partition has one reader in a group")
		if n := strings.Count(texts.Plain(a.stage().Summary), idle+": idle"); n != 1 {
			a.t.Errorf("the picture does not show %s as idle", idle)
		}
	})
}

func TestDeadMemberStory(t *testing.T) {
	eachCast(t, protocols, func(a *audit, protocol string, _ bool) {
		a.press("Crash Lynx, and add a member", 4000)
		if protocol == "consumer" {
			a.wantHeadline("Lynx crashed.", "Nobody reads partition", "cannot see that Lynx has stopped")
			return
		}
		a.wantHeadline("Lynx crashed.", "The rebalance waits for Lynx.", "A rebalance needs a JoinGroup from every member.")
		if protocol == "eager" {
			a.wantHeadline("Nobody reads partitions 0 to 5.")
		}
		a.run(12_000)
		a.wantReplay("The coordinator waited for Lynx.", "so the others had to wait for it", "The session of Lynx timed out")
	})
}

func TestRollingRestartStory(t *testing.T) {
	for word, to := range map[string]string{"cooperative": "Cooperative", "consumer": "KIP-848"} {
		eachCast(t, protocols[:1], func(a *audit, _ string, _ bool) {
			a.press("Migrate to "+to, 6000)
			a.wantHeadline("Heron restarted with " + to + ". " + to + " runs on 1 of 3 members.")
			a.wantReplay("Heron asked to join the group, with "+to, "gave up partitions", "Eager: ")
			a.wantShape("status Heron", to)
			a.wantShape("status Lynx", "Eager")
			a.pressNext("Restart Lynx with "+to, 6000)
			a.wantHeadline(to + " runs on 2 of 3 members.")
			a.pressNext("Restart Otter with "+to, 6000)
			a.wantHeadline("The rolling restart is complete.")
			a.wantProtocol(word)

			a.press("Eager", 9000)
			a.wantHeadline("restarted with Eager. | This switch is a short cut")
			a.wantSameInReplay()
		})
	}
}

// TestCooperativeRepeatsHaveACause joins until a member gives up records that it has not committed.
func TestCooperativeRepeatsHaveACause(t *testing.T) {
	a := startedRoom(t, "cooperative")
	for range 10 {
		a.must("group add billing")
		if a.run(6100); a.r.World().Ledger.GroupHistory("billing").Last().Again() > 0 {
			a.wantHeadline(" twice. A cooperative member reads on after its automatic commit")
			return
		}
		a.must("consumer remove Wren")
		a.run(4000)
	}
	t.Error("no join has repeated a record")
}

func TestRollingRestartNeedsACommonAssignor(t *testing.T) {
	a := startedRoom(t, "eager")
	a.wire("kcat", "partition.assignment.strategy=range")
	a.run(5000)
	for line, want := range map[string]string{"cooperative Heron": "kcat has no assignor", "consumer kcat": "kcat is a real client", "consumer Zoe": "Zoe"} {
		if wrong := texts.Plain(a.runAs(teacher, "group protocol billing "+line)); !strings.Contains(wrong, want) {
			t.Errorf("%s: got the error %q, want %q", line, wrong, want)
		}
	}
}
