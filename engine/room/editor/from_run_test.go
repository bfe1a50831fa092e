package editor

import (
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/frame"
	"partita/engine/kafka/protocol"
	"partita/engine/room"
	"partita/engine/room/full"
	"partita/engine/script"
)

func init() { script.EnableSeatVerbs() }

// checkFigure checks the captions of a run's figure, and returns its script.
func checkFigure(t *testing.T, run string, want ...string) string {
	t.Helper()
	figure, err := FromRun(run)
	if err != nil {
		t.Fatal(err)
	}
	checkCaptions(t, figure, want...)
	return figure
}

// checkCaptions checks that each caption of a figure has a text.
func checkCaptions(t *testing.T, figure string, want ...string) {
	t.Helper()
	var got []string
	if err := eachStill(figure, func(_ int, f *frame.Frame) { got = append(got, texts.Plain(f.Story.Caption)) }); err != nil {
		t.Fatalf("%v in:\n%s", err, figure)
	}
	isWrong := len(got) != len(want)
	for i := 0; i < len(want) && !isWrong; i++ {
		isWrong = !strings.Contains(got[i], want[i])
	}
	if isWrong {
		t.Errorf("got the captions\n%s\nwant %q, of:\n%s", strings.Join(got, "\n"), want, figure)
	}
}

func TestFigureOfThePlayground(t *testing.T) {
	figure := checkFigure(t, "# view: topic\n"+script.Opening+"\nadvance 71s\nconsumer crash Heron\nadvance 95s\nsend orders cake key=ann\nadvance 40s\nconsumer restart Heron\nadvance 1ms",
		"billing", "Heron has crashed", "Lynx took", "key ann", "Heron joined")
	for _, unused := range []string{"max.poll.interval.ms", "acks=all", "advance 71", "advance 95"} {
		if strings.Contains(figure, unused) {
			t.Errorf("the figure keeps %q:\n%s", unused, figure)
		}
	}
}

// TestFigureKeepsAShortWait checks that a restart stays within the session timeout, as it was in the run.
func TestFigureKeepsAShortWait(t *testing.T) {
	if figure, _ := FromRun(script.Opening + "\nconsumer crash Heron\nadvance 3200ms\nconsumer restart Heron\nadvance 1m"); !strings.Contains(figure, "consumer crash Heron\nadvance 3s\n# caption:\nconsumer restart") {
		t.Errorf("the wait between the crash and the restart has changed:\n%s", figure)
	}
}

// TestFigureOfALiveRoom lets a real client join and go silent, and closes a simulated consumer.
func TestFigureOfALiveRoom(t *testing.T) {
	now := protocol.Time(1_000_000)
	r, err := room.NewLive(room.Config{Features: full.Features(), Code: "main", Seed: 1, Start: now})
	if err != nil {
		t.Fatal(err)
	}
	pass := func(ms protocol.Time) {
		for end := now + ms; now < end; now += 100 {
			r.Advance(now, 0)
		}
	}
	r.Script(now, "room start")
	pass(60_000)
	r.Script(now, "consumer leave Lynx")
	pass(60_000)
	r.World().Submit(room.WireBase, 0, &protocol.ConsumerGroupHeartbeat{Group: "audit", Member: "kcat-1", ClientID: "kcat", RebalanceTimeoutMs: 30_000, Subscribed: true, Topics: []string{"orders"}, Owns: true})
	pass(5000)
	audit, _ := r.World().Engine().Group("audit")
	r.World().Submit(room.WireBase, 0, &protocol.ConsumerGroupHeartbeat{Group: "audit", Member: "kcat-1", Epoch: r.World().Engine().Members(audit.ID, nil)[0].Epoch, RebalanceTimeoutMs: -1})
	pass(90_000)
	run, err := r.Ask("actions")
	if err != nil {
		t.Fatal(err)
	}
	checkFigure(t, run, "billing", "Lynx closed", "kcat joined", "kcat", "kcat")
}

// TestFigureKeepsItsRepeats crashes a consumer at several moments. Each repeat that the user has seen must get a caption.
func TestFigureKeepsItsRepeats(t *testing.T) {
	seen := 0
	for ms := 31_000; ms < 37_000; ms += 700 {
		run := script.Opening + "\nadvance " + strconv.Itoa(ms) + "ms\nconsumer crash Heron\nadvance 40s"
		want, figure := harmOfRun(run).repeated > 0, strings.Join(keepHarm(run).lines, "\n")
		captions := ""
		if err := eachStill(figure, func(_ int, f *frame.Frame) { captions += texts.Plain(f.Story.Caption) + "\n" }); err != nil {
			t.Fatal(err)
		}
		if got := strings.Contains(captions, "again") || strings.Contains(captions, "twice"); got != want {
			t.Errorf("the run has repeats: %t. But its figure has the captions\n%sand the script\n%s", want, captions, figure)
		} else if want {
			seen++
		}
	}
	if seen == 0 {
		t.Error("no run has repeats")
	}
}
