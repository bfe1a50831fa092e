package script

import (
	"slices"
	"strings"

	"partita/engine/lists"
	"partita/engine/protocol"
	"partita/engine/sim"
)

// A goal is a sentence for people, and what expect would take: it is reached when that holds,
// after it did not (sim.Goal says it exactly). Until then it says what is still missing. A promise
// has to hold all the time.
var goalVerbs = []verb{
	{words: "goal", form: anyWords, settings: "*", run: setGoal, example: `goal "Three consumers share the partitions" group billing members=3 state=Stable`},
	{words: "promise", form: anyWords, settings: "*", run: setGoal, example: `promise "No record is lost" ledger lost=0`},
	{words: "well after", form: "w", run: wellAfter, example: "well after 4m"},
	{words: "show goals", run: showGoals, example: "show goals"},
}

func setGoal(r *Runner, a *args) {
	second := a.Line.word(2)
	if second != "expect" && !expects(second) && !strings.Contains(a.Words[1], " ") { // it was forgotten, or its quotes were
		r.fail(sim.Say(`a {0} begins with a sentence in quotes: {1} "All is read" group billing lag=0`, a.Words[0], a.Words[0]))
	}
	if len(r.World.Goals()) == sim.GoalsMost {
		r.fail(sim.Say("there are 32 goals, and a run has no more"))
	}
	if second == "expect" { // as in a script that checks itself
		a.Words = slices.Delete(append(a.Words[:0:0], a.Words...), 2, 3)
	}
	r.checkBound(a.Words[len(a.Words)-1]) // also of what is not there yet
	for i := range a.Settings {
		r.checkBound(a.Settings[i].Value)
		r.checkCount(a.Settings[i].Name, a.Settings[i].Value)
	}
	if len(a.Words) > 4 {
		r.checkCount(a.Words[2], a.Words[len(a.Words)-1])
	}
	set := r.World.SetGoal
	if a.Words[0] == "promise" {
		set = r.World.Promise
	}
	says, l := a.Words[1], *a.Line
	l.Words = append([]string{"expect"}, l.Words[2:]...)
	judge := &Runner{World: r.World, aims: true} // it is asked while another runner is at work
	if judge.do(&l); !judge.unmet {
		r.check(judge.err)
	}
	if r.err == nil {
		r.World.Missing = judge.missing
		set(says, l.String())
	}
}

func wellAfter(r *Runner, a *args) {
	if ms := r.duration(a.words[0]); r.err == nil {
		r.World.WellAfter(protocol.Time(ms))
	}
}

// counts are what is compared with a number.
const counts = " members generation lag partitions records start end hw lso leo epoch times committed position duplicates lost skipped revoked dropped sent failed acked duplicated disordered disorder "

// checkCount fails where something that is counted is never to be what a goal wants.
func (r *Runner) checkCount(name, want string) {
	if _, bound := signed(want); strings.Contains(counts, " "+name+" ") && bound != "none" && strings.Trim(bound, "0123456789") != "" {
		r.fail(sim.Say("{0} is not a number, and {1} needs one: this goal could never be reached", clip(want), name))
	}
}

// expects reports whether a word may follow expect.
func expects(word string) bool {
	return lists.Any(len(verbs), func(i int) bool {
		first, second, _ := strings.Cut(verbs[i].words, " ")
		return first == "expect" && second == word
	})
}

// missing says what keeps a condition from holding, as a phrase; empty: it holds.
func (r *Runner) missing(condition string) string {
	r.err = nil
	l, err := Parse(condition)
	if r.check(err) {
		r.do(&l)
	}
	if r.err == nil {
		return ""
	}
	return Told(r.err)
}

// showGoals prints the goals in their order, and what is missing.
func showGoals(r *Runner, _ *args) {
	r.row("", "goal", "reached", "missing")
	goals := r.World.Goals()
	for i := range goals {
		g, at := &goals[i], "not yet"
		switch {
		case g.Lasting && g.Reached >= 0:
			at = "kept"
		case g.Lasting:
			at = "broken"
		case g.Reached >= 0:
			at = seconds(g.Reached)
		}
		r.row(itoa(int64(i+1)), g.Says, at, sim.Plain(r.World.Lacks(g)))
	}
	r.table(4)
}

// towardsGoals does a line, and says which goals were reached meanwhile, unless trace has.
func (r *Runner) towardsGoals(line string) {
	var before [sim.GoalsMost]bool
	goals := r.World.Goals()
	for i := range goals {
		before[i] = goals[i].Reached >= 0
	}
	r.runAny(line)
	goals = r.World.Goals()
	for i := range goals {
		g := &goals[i]
		if g.Reached < 0 || g.Lasting || before[i] || r.trace {
			continue
		}
		r.say(sim.Say("{0} {1}", seconds(g.Reached), g.Told()))
	}
}
