package frame_test

import (
	"slices"
	"strconv"
	"testing"

	"partita/engine/course/lesson"
	"partita/engine/explain/frame"
)

// played runs a built-in lesson, including the script lines after its question, and returns the test fixture.
func played(t *testing.T, name string) *stage {
	t.Helper()
	l, err := lesson.Read(lesson.Built(), name, "")
	if err != nil {
		t.Fatal(err)
	}
	s := newStage(t, "")
	for _, lines := range [][]lesson.Line{l.Start, l.Ask.Lines} {
		for _, line := range lines {
			s.run(line.Text)
		}
	}
	return s
}

func misprocessed(f *frame.Frame) (list []frame.Range) {
	for _, r := range f.Logs[0].Ranges {
		if r.Kind == frame.RangeRepeated || r.Kind == frame.RangeMissed {
			list = append(list, r)
		}
	}
	return list
}

// TestLessonsShowWhatWentWrong runs lessons that describe repeated or missed records. The frame must mark those
// records.
func TestLessonsShowWhatWentWrong(t *testing.T) {
	for name, want := range map[string]frame.Range{
		"at-least-once": {Kind: frame.RangeRepeated, First: 0, End: 3, Member: -1, Count: 2},
		"commit-first":  {Kind: frame.RangeMissed, First: 3, End: 6, Member: -1},
	} {
		if got := misprocessed(&played(t, name).f); !slices.Equal(got, []frame.Range{want}) {
			t.Errorf("lesson %s: got ranges %+v, want %+v", name, got, want)
		}
	}
}

// TestInHandIsNotMissed checks a consumer that commits before it processes. Its polled records must be marked as
// missed only after it crashes. Transaction markers and aborted records must never be marked. No records may be
// marked for another group.
func TestInHandIsNotMissed(t *testing.T) {
	s := newStage(t, `topic create orders partitions=1
producer add p1 topic=orders rate=0 transactional.id=t1
settle
producer begin p1
producer send p1 a
settle
producer abort p1
settle
producer begin p1
producer send p1 b
producer send p1 c
producer send p1 d
producer commit p1
settle
consumer add a1 group=audit topics=orders auto.offset.reset=earliest isolation.level=read_committed
consumer add c1 group=billing topics=orders auto.offset.reset=earliest isolation.level=read_committed commit=before process=2s session.timeout.ms=6s
advance 5s`)
	if got := misprocessed(&s.f); len(got) != 0 {
		t.Fatalf("before the crash: got ranges %+v, want none (marks: %+v)", got, s.f.Marks)
	}
	s.run("consumer crash c1")
	billing := uint16(slices.IndexFunc(s.f.Groups, func(g frame.Group) bool { return g.Name == "billing" }))
	if got := misprocessed(&s.f); len(got) != 1 || got[0].Kind != frame.RangeMissed || got[0].Group != billing || got[0].End != 5 || got[0].First < 3 {
		t.Errorf("after the crash: got ranges %+v, want one RangeMissed of billing that ends at 5 (log: %+v)", got, s.f.Logs[0])
	}
}

// TestMarksOfHarmAreBounded checks that a frame has a limited number of ranges after a consumer seeks back a
// hundred times.
func TestMarksOfHarmAreBounded(t *testing.T) {
	s := newStage(t, "topic create orders partitions=1\nconsumer add c1 group=billing topics=orders process=0 auto.offset.reset=earliest\nadvance 5s")
	for range 200 {
		s.run("send orders x")
	}
	s.run("advance 2s\nconsumer set c1 max.poll.records=1\nadvance 10s")
	for offset := 0; offset < 200; offset += 2 {
		s.run("consumer seek c1 orders-0 " + strconv.Itoa(offset) + "\nadvance 10ms")
	}
	s.b.Build(&s.f, frame.Viewport{Cells: 200})
	if n := len(misprocessed(&s.f)); n == 0 || n > 32 {
		t.Errorf("got %d ranges of repeated or missed records, want 1 to 32", n)
	}
}
