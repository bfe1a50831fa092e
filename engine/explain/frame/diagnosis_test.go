package frame_test

import (
	"fmt"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis/troubletest"
	"partita/engine/explain/frame"
	"partita/engine/explain/why"
	"partita/engine/kafka/protocol"
	"partita/engine/script"
	"partita/engine/sim/history"
)

// TestTroubleStaysInSight checks each problem scenario in troubletest.Rows. The problem must be marked on the
// stage and be the headline exactly as long as it lasts. It must also be listed when another topic is in view.
func TestTroubleStaysInSight(t *testing.T) {
	said, ran := "", 0 // The variable said collects all texts that any scenario shows.
	for _, row := range troubletest.Rows {
		t.Run(row.Name, func(t *testing.T) {
			ran++
			s := newStage(t, "")
			s.w.History.OnNote = func(protocol.Time, history.Tone, string) {} // The world creates event sentences only if OnNote is set.
			for line := range strings.Lines(row.Begin) {
				s.run(strings.TrimSpace(line))
				said += texts.Plain(s.f.Headline.Text) + "\n" + secondaryText(&s.f)
			}
			for second := range row.Lasts {
				h := &s.f.Headline
				if problem := mismatch(&s.f, &row); problem != "" {
					t.Fatalf("after %d s: %s", second, problem)
				}
				if _, err := (&why.Asker{World: s.w}).Why(h.Why); err != nil {
					t.Fatalf("the headline's question %q failed: %v", h.Why, err)
				}
				if !row.Stage(&s.f) {
					t.Fatalf("after %d s the stage has no mark for %q", second, row.Says)
				}
				if also := secondaryText(&s.f); row.Never != "" && strings.Contains(also, row.Never) {
					t.Fatalf("after %d s the headline is %q, but the other text contains the row's Never:\n%s", second, row.Says, also)
				}
				s.run("advance 1s")
			}
			if !row.Over {
				s.run("topic create elsewhere partitions=1\nadvance 1ms")
				s.b.Build(&s.f, frame.Viewport{Cells: 8, Topic: "elsewhere"})
				if len(s.f.Troubles) == 0 {
					t.Error("the frame lists no trouble when another topic is in view")
				}
			}
			s.run(row.FixScript)
			if got := texts.Plain(s.f.Headline.Text); strings.HasPrefix(got, row.Says) {
				t.Errorf("after the repair: got headline %q, want the trouble to be gone", got)
			}
			for range 10 {
				said += texts.Plain(s.f.Headline.Text) + "\n" + secondaryText(&s.f)
				s.run("advance 1s")
			}
		})
	}
	for _, row := range troubletest.Rows {
		if ran == len(troubletest.Rows) && !strings.Contains(said, row.Never) {
			t.Errorf("%s: the text %q never appears in any row, so its absence proves nothing. Update Never in troubletest.Rows", row.Name, row.Never)
		}
	}
}

// mismatch compares the headline and the text below it with the expected values in row. It returns ""
// if they match.
func mismatch(f *frame.Frame, row *troubletest.Row) string {
	var first frame.Trouble
	if len(f.Troubles) > 0 && !row.Over {
		first = f.Troubles[0]
	}
	says, follows, outlook := texts.Plain(f.Headline.Text), texts.Plain(first.Follows), texts.Plain(first.Outlook)
	if strings.HasPrefix(says, row.Says) && strings.Contains(follows, row.Follows) && strings.Contains(outlook, row.Outlook) && f.Headline.Why != "" {
		return ""
	}
	return fmt.Sprintf("got headline %q, consequences %q, outlook %q and question %q\nwant %q, %q, %q and a question",
		says, follows, outlook, f.Headline.Why, row.Says, row.Follows, row.Outlook)
}

// secondaryText returns the line below the headline and the status lines of all members.
func secondaryText(f *frame.Frame) string {
	text := texts.Plain(f.Headline.News) + "\n"
	for _, t := range f.Troubles {
		text += texts.Plain(t.Follows) + "\n"
	}
	for _, g := range f.Groups {
		for _, m := range g.Members {
			text += m.Name + ": " + texts.Plain(m.Status) + "\n"
		}
	}
	return text
}

// TestLostRecordsGoFirst checks that a headline about missed records has priority over the warning that the group
// is falling behind.
func TestLostRecordsGoFirst(t *testing.T) {
	s := newStage(t, "")
	s.w.History.OnNote = func(protocol.Time, history.Tone, string) {}
	s.run(`topic create orders partitions=1
producer add p1 topic=orders rate=2/s keys=truck-10..truck-15
consumer add a1 group=audit topics=orders process=1s max.poll.records=1 fail.every=5 on.error=skip
advance 40s`)
	for range 30 {
		if h := &s.f.Headline; strings.Contains(texts.Plain(h.Text), "audit missed ") {
			if len(s.f.Troubles) == 0 || s.f.Troubles[0].Text == h.Text {
				t.Errorf("got the troubles %+v, want a first trouble that differs from the headline", s.f.Troubles)
			}
			return
		}
		s.run("advance 1s")
	}
	t.Errorf("got headline %q, want one about the records that audit missed", texts.Plain(s.f.Headline.Text))
}

// TestLessonsAskFirst checks that a frame hides the outlook for a problem while a lesson asks its question.
func TestLessonsAskFirst(t *testing.T) {
	s := newStage(t, "topic create orders partitions=1\nconsumer add c1 group=billing topics=orders\nconsumer add c2 group=billing topics=orders\nadvance 10s")
	if len(s.f.Troubles) != 1 || s.f.Troubles[0].Outlook == "" {
		t.Fatalf("got the troubles %+v, want one with an outlook", s.f.Troubles)
	}
	s.b.ForgetAnswers()
	if s.run("show brokers"); len(s.f.Troubles) != 1 || s.f.Troubles[0].Outlook != "" {
		t.Errorf("while the lesson asks: got troubles %+v, want one with an empty Outlook", s.f.Troubles)
	}
	if s.run("advance 1s"); s.f.Troubles[0].Outlook == "" {
		t.Error("Outlook is still empty after time has advanced")
	}
}

// TestStaticMemberKeepsItsWork checks that a restarted static member keeps its partition and is not reported as a
// trouble.
func TestStaticMemberKeepsItsWork(t *testing.T) {
	s := newStage(t, "topic create orders partitions=1\nconsumer add c1 group=billing topics=orders group.instance.id=one\nadvance 10s\nconsumer crash c1\nconsumer restart c1\nadvance 5s")
	if len(s.f.Troubles) != 0 {
		t.Errorf("got the troubles %+v, want none", s.f.Troubles)
	}
}

// TestOpeningIsCalm checks that the playground's initial cluster reports no problems, even after a consumer joins.
// The headline must be free to show a new user's own action.
func TestOpeningIsCalm(t *testing.T) {
	s := newStage(t, script.Opening)
	for second := range 600 {
		if s.run("advance 1s"); len(s.f.Troubles) != 0 {
			t.Fatalf("after %d s: got troubles %+v, want none", second+1, s.f.Troubles)
		}
		if second == 300 {
			s.run("consumer add Otter group=billing topics=orders")
		}
	}
}
