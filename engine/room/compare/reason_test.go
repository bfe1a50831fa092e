package compare

import (
	"os"
	"regexp"
	"slices"
	"strconv"
	"strings"
	"testing"

	"partita/engine/base/texts"
	"partita/engine/explain/stage"
	"partita/engine/kafka/protocol"
	"partita/engine/sim/rebalance"
)

// slackMs is the time for the requests of one rebalance.
const slackMs = 50

// claim is the runs of one choice, for the checks of its sentences.
type claim struct {
	*stage.Comparison
	choice                     stage.CompareChoice
	eager, cooperative, modern *stage.ComparedRun
	intervals                  [protocols]int64 // between heartbeats, in ms
}

// claims has a check for each sentence of a reason, by a part of its text. The checks read only the ribbons.
var claims = map[string]func(c *claim) bool{
	"most of the pause is the wait for the session timeout of 45 s": func(c *claim) bool {
		return c.each(func(r *stage.ComparedRun) bool {
			return r.TimeoutMs >= 45_000-c.intervals[r.Protocol] && r.TimeoutMs <= 45_000+slackMs && r.LongestMs >= r.TimeoutMs && r.LongestMs < 2*r.TimeoutMs
		})
	},
	"The other members learn of the change with their next heartbeat": func(c *claim) bool {
		return c.each(func(r *stage.ComparedRun) bool {
			return r.LongestMs >= c.intervals[r.Protocol]/3 && r.LongestMs <= c.intervals[r.Protocol]+c.callbacksMs()
		})
	},
	"Eager hands the partitions over in one round": func(c *claim) bool { return c.eager.LongestMs <= c.callbacksMs() },
	"Under the other two, a partition that was given up waits for the next heartbeat of Lynx": func(c *claim) bool {
		// Lynx has sent its first request at 0, so its heartbeats come at multiples of the interval.
		return c.choice.Callback > 0 || c.choice.Busy || c.cooperative.LongestMs >= c.intervals[1]-slackMs && !slices.ContainsFunc(moved(c.modern), func(row []rebalance.Span) bool {
			return int64(row[len(row)-1].At)%c.intervals[2] > slackMs
		})
	},
	"By default, heartbeats come every 3 s, but under KIP-848 every 5 s": func(c *claim) bool { return c.choice.HeartbeatMs() == 0 },
	"Classic heartbeats are in step": func(c *claim) bool {
		return c.choice.Callback > 0 || c.cooperative.LongestMs <= c.intervals[1]/2+slackMs
	},
	"Those of KIP-848 are not, and the latest one counts": func(c *claim) bool { return c.choice.Callback > 0 || c.modern.LongestMs > c.intervals[2]*6/10 },
	"polls again, and Eager stops the other members meanwhile": func(c *claim) bool {
		return !slices.ContainsFunc(moved(c.cooperative), func(row []rebalance.Span) bool { return row[len(row)-1].At < busyEnd(c.cooperative) }) &&
			!slices.ContainsFunc(c.eager.Rows, func(row []rebalance.Span) bool {
				return row[0].Reader.Name != c.Busy && readerAt(row, busyEnd(c.eager)-1) != nil
			})
	},
	"Under KIP-848, only a partition that moves to or from": func(c *claim) bool {
		// Any other partition needs at most two heartbeats and its callbacks. With short intervals, that is less than the busy time.
		return !slices.ContainsFunc(c.modern.Rows, func(row []rebalance.Span) bool {
			owner := row[len(row)-1].Reader
			taken := row[slices.IndexFunc(row, func(s rebalance.Span) bool { return s.Reader == owner })].At
			return row[0].Reader.Name != c.Busy && owner.Name != c.Busy && int64(taken) > c.modern.TimeoutMs+2*c.intervals[2]+c.callbacksMs()
		})
	},
	"is left, and it takes no partition until it polls again": func(c *claim) bool {
		return len(c.Members) == 2 && c.each(func(r *stage.ComparedRun) bool { return r.LongestMs >= int64(busyEnd(r)) })
	},
	"on taking each partition, the other two only on those that move": func(c *claim) bool {
		ms := c.choice.CallbackMs()
		return c.eager.Paused == len(c.Rows) && c.eager.SumMs >= ms*int64(len(c.Rows)) && keepsBystanders(c.cooperative) && keepsBystanders(c.modern)
	},
	"A member reads nothing during that time": func(c *claim) bool {
		return c.each(func(r *stage.ComparedRun) bool {
			return !slices.ContainsFunc(moved(r), func(row []rebalance.Span) bool {
				last := row[len(row)-1]
				return slices.ContainsFunc(r.Rows, func(other []rebalance.Span) bool { return readerAt(other, last.At-slackMs) == last.Reader })
			})
		})
	},
}

func (c *claim) each(is func(r *stage.ComparedRun) bool) bool {
	return is(c.eager) && is(c.cooperative) && is(c.modern)
}

// callbacksMs returns the longest time that callbacks can add: Lynx and one other member give up all their partitions,
// and that member takes all.
func (c *claim) callbacksMs() int64 { return 2*int64(len(c.Rows))*c.choice.CallbackMs() + slackMs }

// moved returns the rows that end with another reader.
func moved(r *stage.ComparedRun) [][]rebalance.Span {
	return slices.DeleteFunc(slices.Clone(r.Rows), func(row []rebalance.Span) bool { return row[0].Reader == row[len(row)-1].Reader })
}

// keepsBystanders reports whether a member never pauses if no partition moves to or from it.
func keepsBystanders(r *stage.ComparedRun) bool {
	involved := slices.Concat(owners(moved(r), firstSpan), owners(moved(r), lastSpan))
	return !slices.ContainsFunc(r.Rows, func(row []rebalance.Span) bool {
		return !slices.Contains(involved, row[0].Reader.Name) && slices.ContainsFunc(row, func(s rebalance.Span) bool { return s.Reader == nil })
	})
}

// busyEnd returns when the busy member polls again, or 0 if the ribbon has no busy member.
func busyEnd(r *stage.ComparedRun) (end protocol.Time) {
	for _, row := range r.Rows {
		if i := slices.IndexFunc(row, func(s rebalance.Span) bool { return s.Busy }); i >= 0 {
			end = row[i].At + stage.BusyMs
		}
	}
	return end
}

// TestReasonsAreTrue plays all combinations of the choices, and checks each sentence of each reason.
func TestReasonsAreTrue(t *testing.T) {
	w, real := play(t, 6, three, "consumer leave Lynx")
	seen, checked := map[stage.CompareChoice]bool{}, map[string]bool{}
	for digits := range 40_000 {
		choice, _ := stage.View{Scene: "compare:" + itoa(int(real.Record)) + ":" + itoa(digits)}.CompareChoice()
		if seen[choice] || choice.Event == stage.RealEvent || choice.Members == 0 {
			continue
		}
		if seen[choice] = true; testing.Short() && len(seen)%13 != 0 {
			continue
		}
		got := finish(t, w, choice)
		c := &claim{got, choice, &got.Runs[0], &got.Runs[1], &got.Runs[2], [protocols]int64{3000, 3000, 5000}}
		if ms := choice.HeartbeatMs(); ms > 0 {
			c.intervals = [protocols]int64{ms, ms, ms}
		}
		for sentence := range strings.SplitSeq(texts.Plain(got.Detail), ". ") {
			holds := false
			for part, check := range claims {
				if strings.Contains(sentence, part) {
					holds, checked[part] = check(c) && busyEnd(c.eager) > 0 == choice.Busy, true
				}
			}
			if !holds {
				t.Errorf("%+v: the runs do not bear out %q", choice, sentence)
			}
		}
	}
	if len(seen) != 450 || !testing.Short() && len(checked) != len(claims) {
		t.Errorf("got %d choices with %d sentences, want 450 with %d", len(seen), len(checked), len(claims))
	}
}

// TestReasonsOfOtherEvents checks the reasons of the events that a user cannot choose.
func TestReasonsOfOtherEvents(t *testing.T) {
	const static = "Heron,Lynx group.instance.id=lynx,Otter"
	for _, c := range []struct {
		partitions           int
		names, event, reason string
		paused               []int
	}{
		{6, three, "consumer freeze Lynx; advance 5s; consumer thaw Lynx", "the group does not rebalance", []int{2, 2, 2}},
		{6, three, "consumer stop Lynx", "max.poll.interval.ms, which is 5 min", []int{6, 2, 2}},
		{6, three, "consumer restart Lynx", "waits for the old one, and Eager stops all partitions", []int{6, 2, 2}},
		{6, three, "consumer restart Lynx clean", "KIP-848 waits only for the members whose partitions change", []int{6, 2, 2}},
		{6, static, "consumer restart Lynx", "KIP-848 refuses that process", []int{2, 2, 2}},
		{2, "Heron,Lynx", "consumer add Otter@", "No partition has to move", []int{2, 0, 0}},
	} {
		w, choice := play(t, c.partitions, c.names, c.event)
		got := finish(t, w, choice)
		paused := []int{got.Runs[0].Paused, got.Runs[1].Paused, got.Runs[2].Paused}
		if reason := texts.Plain(got.Detail); !strings.Contains(reason, c.reason) || !slices.Equal(paused, c.paused) {
			t.Errorf("%s: got %q with %v paused partitions, want %q with %v", c.event, reason, paused, c.reason, c.paused)
		}
	}
}

// TestManualHasOurPauses checks the manual's table, which BenchmarkPauses in web/test/conformance prints. Our column
// must be true, and must lie within half a heartbeat interval of Apache Kafka's median.
func TestManualHasOurPauses(t *testing.T) {
	manual, err := os.ReadFile("../../../web/site/docs/rebalances.md")
	if err != nil {
		t.Fatal(err)
	}
	w, choice := play(t, 6, three, "consumer leave Lynx")
	for event, name := range map[stage.CompareEvent]string{stage.JoinEvent: "join", stage.CloseEvent: "close", stage.CrashEvent: "crash"} {
		choice.Event = event
		rows := regexp.MustCompile(`(?m)^\| `+name+` \|.*?\| ([\d.]+) s \|.*\| ([\d.]+) s \|$`).FindAllStringSubmatch(string(manual), -1)
		if len(rows) != protocols {
			t.Fatalf("the manual has %d rows for a %s, want %d", len(rows), name, protocols)
		}
		for i, run := range finish(t, w, choice).Runs {
			kafka, _ := strconv.ParseFloat(rows[i][1], 64)
			ours, half := float64(run.LongestMs)/1000, [...]float64{1.5, 1.5, 2.5}[i]
			if text := strconv.FormatFloat(ours, 'f', 2, 64); text != rows[i][2] || max(ours-kafka, kafka-ours) > half {
				t.Errorf("Partita pauses for %s s, but the manual has: %s", text, rows[i][0])
			}
		}
	}
}
