package compare

import (
	"slices"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/stage"
	"partita/engine/script"
	"partita/engine/sim"
	"partita/engine/sim/rebalance"
)

// play returns a world like the live room after an event, and the choice of its last rebalance. Each @ in the event
// stands for the settings of a consumer.
func play(t testing.TB, partitions int, names, event string) (*sim.World, stage.CompareChoice) {
	t.Helper()
	const settings = " group=billing topics=orders process=100ms session.timeout.ms=10s heartbeat.interval.ms=1s max.poll.interval.ms=12s"
	lines := []string{"topic create orders partitions=" + itoa(partitions), "producer add shop topic=orders rate=6/s keys=k-*"}
	for _, name := range strings.Split(names, ",") {
		lines = append(lines, "consumer add "+name+settings)
	}
	lines = slices.Concat(lines, []string{"advance 20s"}, strings.Split(strings.ReplaceAll(event, "@", settings), "; "), []string{"advance 30s"})
	r := &script.Runner{World: sim.New(sim.Config{Seed: 1, LatencyMs: 20})}
	for _, line := range lines {
		if _, err := r.Run(line); err != nil {
			t.Fatalf("%s: %v", line, err)
		}
	}
	return r.World, stage.CompareChoice{Record: r.World.Ledger.GroupHistory("billing").Last().Number}
}

const three, sliceWork = "Heron,Lynx,Otter", 4000

func finish(t testing.TB, w *sim.World, choice stage.CompareChoice) *stage.Comparison {
	t.Helper()
	var s Set
	for range 200 {
		if s.Step(w, "billing", choice, sliceWork) {
			return s.Picture(w, "billing", choice)
		}
	}
	t.Fatalf("%+v: the comparison needs more than 200 slices", choice)
	return nil
}

func owners(rows [][]rebalance.Span, at func(row []rebalance.Span) int) (names []string) {
	for _, row := range rows {
		names = append(names, row[at(row)].Reader.Name)
	}
	return names
}

func eventOf(c *stage.Comparison) string { return texts.Plain(c.Events[c.Event]) }

func firstSpan([]rebalance.Span) int    { return 0 }
func lastSpan(row []rebalance.Span) int { return len(row) - 1 }

// TestEveryEventIsPlayed checks each kind of event with each condition. All protocols must start from the same
// assignment, and end with the same members.
func TestEveryEventIsPlayed(t *testing.T) {
	const static = "Heron,Lynx group.instance.id=lynx,Otter"
	for i, c := range []struct {
		partitions               int
		names, event, label, end string
		longestMs                int64 // with quick members, each protocol pauses at least this long, and less than 4 s more
	}{
		{6, three, "consumer leave Lynx", "Lynx closed", "Heron Otter", 0},
		{7, three, "consumer leave Heron", "Heron closed", "Lynx Otter", 0},
		{5, "Heron,Lynx", "consumer add Otter@", "Otter joined", "Heron Lynx Otter", 0},
		{6, three, "consumer crash Otter", "Otter crashed", "Heron Lynx", 42_000},
		{6, three, "consumer freeze Lynx", "Lynx froze", "Heron Otter", 42_000},
		{6, three, "consumer freeze Lynx; advance 5s; consumer thaw Lynx", "Lynx froze", "Heron Lynx Otter", 5_000},
		{6, three, "consumer stop Lynx", "Lynx did not poll in time", "Heron Otter", 301_000},
		{6, three, "consumer restart Lynx", "Lynx restarted", "Heron Lynx Otter", 42_000},
		{6, three, "consumer restart Lynx clean", "Lynx restarted", "Heron Lynx Otter", 0},
		{6, static, "consumer leave Lynx; advance 5s; consumer restart Lynx", "Lynx restarted", "Heron Lynx Otter", 4_900},
		{6, static, "consumer leave Lynx", "Lynx closed as a static member", "Heron Otter", 43_000},
		{2, three, "consumer leave Heron", "Heron closed", "Lynx Otter", 0},
	} {
		w, plain := play(t, c.partitions, c.names, c.event)
		h := w.Ledger.GroupHistory("billing")
		var start []string
		for _, p := range h.Topics[0].Partitions {
			start = append(start, readerAt(p.Spans, h.Last().Began-1).Name)
		}
		choices := []stage.CompareChoice{plain, {Record: plain.Record, Busy: true}, {Record: plain.Record, Callback: 2}}
		if testing.Short() {
			choices = choices[i%3:][:1]
		}
		for _, choice := range choices {
			got := finish(t, w, choice)
			if eventOf(got) != c.label || len(got.Runs) != protocols {
				t.Fatalf("%s: got %d runs of %q, want 3 of %q", c.event, len(got.Runs), eventOf(got), c.label)
			}
			for _, run := range got.Runs {
				end := strings.Join(slices.Compact(slices.Sorted(slices.Values(owners(run.Rows, lastSpan)))), " ")
				if first := owners(run.Rows, firstSpan); !slices.Equal(first, start) || end != c.end {
					t.Errorf("%s, %+v, protocol %d: from %v to %s, want from %v to %s", c.event, choice, run.Protocol, first, end, start, c.end)
				}
				if choice == plain && (run.LongestMs < c.longestMs || run.LongestMs > c.longestMs+4000) {
					t.Errorf("%s, protocol %d: the longest pause has %d ms, want about %d", c.event, run.Protocol, run.LongestMs, c.longestMs)
				}
			}
		}
	}
}

// TestEachProtocolCanWin checks that the verdict follows the runs.
func TestEachProtocolCanWin(t *testing.T) {
	w, real := play(t, 6, three, "consumer leave Lynx")
	for _, c := range []struct {
		choice stage.CompareChoice
		paused []int
		title  string
	}{
		{stage.CompareChoice{}, []int{6, 2, 2}, "Lynx closed: the pause is shortest with Eager and Cooperative."},
		{stage.CompareChoice{Event: stage.JoinEvent}, []int{6, 2, 2}, "Lynx joined: the pause is shortest with Eager."},
		{stage.CompareChoice{Event: stage.CrashEvent}, []int{6, 2, 2}, "Lynx crashed: the three protocols pause about equally long."},
		{stage.CompareChoice{Busy: true}, []int{6, 2, 2}, "Lynx closed: the sum of all pauses is least with KIP-848."},
		{stage.CompareChoice{Busy: true, Members: 6}, []int{6, 1, 1}, "Lynx closed: the pause is shortest with KIP-848."},
		{stage.CompareChoice{Heartbeat: 2, Members: 2}, []int{6, 3, 3}, "Lynx closed: the three protocols pause about equally long."},
		// A member that takes a partition slowly does not read its other partitions either.
		{stage.CompareChoice{Callback: 2}, []int{6, 6, 6}, "Lynx closed: the pause is shortest with Cooperative."},
	} {
		c.choice.Record = real.Record
		got := finish(t, w, c.choice)
		paused := []int{got.Runs[0].Paused, got.Runs[1].Paused, got.Runs[2].Paused}
		if title := texts.Plain(got.Title); title != c.title || !slices.Equal(paused, c.paused) {
			t.Errorf("%+v: got %q with %v paused partitions, want %q with %v", c.choice, title, paused, c.title, c.paused)
		}
	}
}

// TestRoomAddsNoCost checks that the room's short times, its network and its slow consumers change no figure, and that
// the picture names each time of the copy.
func TestRoomAddsNoCost(t *testing.T) {
	w, choice := play(t, 6, three, "consumer leave Lynx")
	want := finish(t, w, choice)
	w.SetLatency(150)
	for i, run := range finish(t, w, choice).Runs {
		if run.SumMs != want.Runs[i].SumMs {
			t.Errorf("protocol %d: got %d ms with a slow network in the room, want %d", i, run.SumMs, want.Runs[i].SumMs)
		}
	}
	for _, part := range []string{"Kafka's defaults: heartbeats every 3 s (KIP-848: 5 s), and a session timeout of 45 s", "The group that you watched has shorter times",
		"The network takes 1 ms", "Processing, and taking or giving up a partition, take no time"} {
		if method := texts.Plain(want.Method); !strings.Contains(method, part) {
			t.Errorf("got %q, want it to say %q", method, part)
		}
	}
}

// TestSmallGroupGetsMembers checks the comparison after the last but one member has crashed, as in the manual's demo.
func TestSmallGroupGetsMembers(t *testing.T) {
	w, choice := play(t, 6, three, "consumer leave Lynx; advance 20s; consumer crash Otter")
	for members, want := range map[int32]string{0: "Heron Lynx Otter", 2: "Heron Otter", 5: "Badger Heron Lynx Otter Wren"} {
		choice.Members = members
		got := finish(t, w, choice)
		colors := map[uint8]bool{}
		for _, m := range got.Members {
			colors[m.Color] = true
		}
		if names := slices.Compact(owners(got.Runs[0].Rows, firstSpan)); strings.Join(names, " ") != want || len(colors) != len(names) {
			t.Errorf("%d members: got %v in %d colours, want %s in different colours", members, names, len(colors), want)
		}
	}
}

// TestKilledStaticMember checks the case in which KIP-848 is the slowest protocol.
func TestKilledStaticMember(t *testing.T) {
	w, choice := play(t, 6, "Heron,Lynx group.instance.id=lynx,Otter", "consumer restart Lynx")
	got := finish(t, w, choice)
	if title := texts.Plain(got.Title); !strings.HasSuffix(title, "shortest with Eager and Cooperative.") || !strings.Contains(got.Runs[2].Detail, "old session") {
		t.Errorf("got %q and %q, want a long pause for KIP-848 with its reason", title, got.Runs[2].Detail)
	}
}

func TestLargeGroupIsScaledDown(t *testing.T) {
	w, choice := play(t, 100, "a,b,c,d,e,f,g,h,i,j,k,l,m,n,o", "consumer crash o")
	got := finish(t, w, choice)
	if detail := texts.Plain(got.Method); !strings.Contains(detail, "with 6 members and 12 partitions") || !slices.Contains(owners(got.Runs[0].Rows, firstSpan), "o") {
		t.Errorf("got %q and the owners %v, want a smaller group with o", detail, owners(got.Runs[0].Rows, firstSpan))
	}
}

func TestRefusal(t *testing.T) {
	w, choice := play(t, 2, "Heron", "topic partitions orders 4; advance 6m")
	if got := finish(t, w, choice); !strings.Contains(got.Title, "No member came or went") || len(got.Runs) > 0 {
		t.Errorf("got %q, want a refusal", got.Title)
	}
}

// TestViewersShareTheWork lets two viewers ask for different comparisons in turn. Each must get the result that it
// would get alone, and a finished comparison must cost no more work.
func TestViewersShareTheWork(t *testing.T) {
	w, quick := play(t, 6, three, "consumer leave Lynx")
	busy := stage.CompareChoice{Record: quick.Record, Busy: true}
	var s Set
	for range 2000 {
		s.Step(w, "billing", quick, 300)
		s.Step(w, "billing", busy, 300)
	}
	for _, choice := range []stage.CompareChoice{quick, busy} {
		got, want := s.Picture(w, "billing", choice), finish(t, w, choice)
		if !s.Step(w, "billing", choice, 0) || !slices.EqualFunc(got.Runs, want.Runs, func(a, b stage.ComparedRun) bool { return a.SumMs == b.SumMs }) {
			t.Errorf("%+v: got %+v, want %+v", choice, got.Runs, want.Runs)
		}
	}
}

// BenchmarkComparison measures the first picture, which needs three runs, and all 27 runs. In WebAssembly, the budgets
// are 0.5 s and 4 s.
func BenchmarkComparison(b *testing.B) {
	for _, c := range []struct {
		name         string
		partitions   int
		names, event string
		choice       stage.CompareChoice
	}{
		{"close", 6, three, "consumer leave Lynx", stage.CompareChoice{}},
		{"crash", 6, three, "consumer crash Lynx", stage.CompareChoice{}},
		{"largest", 100, "a,b,c,d,e,f,g", "consumer stop a", stage.CompareChoice{Heartbeat: 1, Callback: 2, Busy: true}},
	} {
		w, real := play(b, c.partitions, c.names, c.event)
		c.choice.Record = real.Record
		b.Run(c.name+"/first", func(b *testing.B) {
			for b.Loop() {
				var s Set
				for !s.Step(w, "billing", c.choice, sliceWork) && len(s.Picture(w, "billing", c.choice).Runs) == 0 {
				}
			}
		})
		b.Run(c.name+"/all", func(b *testing.B) {
			for b.Loop() {
				finish(b, w, c.choice)
			}
		})
	}
}

// TestEventDuringProtocolChange checks that the restarts for a new protocol do not hide what the user did meanwhile.
func TestEventDuringProtocolChange(t *testing.T) {
	for event, want := range map[string]string{"consumer leave Otter": "Otter closed", "consumer crash Otter": "Otter crashed"} {
		w, choice := play(t, 6, three, "group protocol billing cooperative; advance 2s; "+event)
		if got := eventOf(finish(t, w, choice)); got != want {
			t.Errorf("%s: the comparison plays %q, want %q", event, got, want)
		}
	}
}
