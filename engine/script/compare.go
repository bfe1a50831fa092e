package script

import (
	"partita/engine/base/texts"
	"partita/engine/kafka/protocol"
	"partita/engine/sim"
	"partita/engine/sim/timeline"
)

func compareVerbs() []verb {
	return []verb{
		{words: "compare set", settings: "*", time: true, run: compareSet},
		{words: "compare begin", time: true, run: compareBegin},
		{words: "compare fork", form: "w", time: true, run: compareFork},
		{words: "compare show", time: true, run: compareShow},
		{words: "show events", time: true, run: showEvents},
		{words: "compare end", time: true, run: func(r *Runner, _ *args) { r.comparisonRun = nil }},
		{words: "other", form: anyWords, settings: "*", time: true,
			// Runner.Run normally handles the command "other" itself, before it parses the line. This function
			// only reports an error.
			run: func(r *Runner, _ *args) { r.failNoOther() }},
	}
}

// maxComparisonBytes is the memory limit for the timeline of the comparison run.
const maxComparisonBytes = 16 << 20

// comparisonRun is the comparison run: a second simulated world that runs at the same simulated time as the main world.
// Script lines run in both worlds.
type comparisonRun struct {
	run    *Runner
	what   string    // describes how this run differs from the main run
	change []Setting // settings that this run uses instead of the settings in the script lines
	forked bool      // true if this run was started from a fork of the timeline
	only   []timed   // script lines that ran only in this run, sorted by time
}

type timed struct {
	at   protocol.Time
	line string
}

// Other returns the world of the comparison run and a description of how it differs. The world is nil if no
// comparison is active.
func (r *Runner) Other() (w *sim.World, what string) {
	if r.comparisonRun == nil {
		return nil, ""
	}
	return r.comparisonRun.run.World, r.comparisonRun.what
}

// SyncOther moves the comparison run to the time of the main run. It does about budget units of work at most. It
// reports whether the comparison run has reached that time.
func (r *Runner) SyncOther(budget int) bool {
	if r.comparisonRun == nil {
		return true
	}
	w, now := r.comparisonRun.run.World, r.World.Now()
	if w.Now() > now {
		return timeline.Of(w).Seek(now, budget) == nil
	}
	return w.Advance(now, budget) == now
}

// syncOtherOrFail moves the comparison run to the current time, within the work budget of one script line. The
// line fails if that budget is not enough.
func (r *Runner) syncOtherOrFail() bool {
	if !r.SyncOther(r.Budget()) {
		r.Fail(texts.Say("Too much happens in the other run. Its time stopped at {0}.", seconds(r.comparisonRun.run.World.Now())))
	}
	return r.err == nil
}

// compareSet starts a comparison run. That run repeats the main run's script lines, but with the given settings.
func compareSet(r *Runner, a *args) {
	if len(a.Settings) == 0 {
		r.Fail(texts.Say("compare set needs a setting. Example: compare set acks=all"))
		return
	}
	what := ""
	for _, s := range a.Settings {
		what += " " + s.Name + "=" + s.Value
	}
	r.compare(&comparisonRun{what: what[1:], change: a.Settings}, -1)
}

func compareBegin(r *Runner, _ *args) {
	r.compare(&comparisonRun{what: "the same so far"}, -1)
}

func compareFork(r *Runner, a *args) {
	n := r.Number("a fork", a.words[0], 1, 1<<31-1)
	if r.err == nil {
		r.compare(&comparisonRun{what: "fork " + a.words[0], forked: true}, int(n)-1)
	}
}

// compare starts a comparison run. It replays the lines of a timeline branch in a new world, up to the current
// time.
func (r *Runner) compare(b *comparisonRun, branch int) {
	t := r.tape()
	if t == nil {
		return
	}
	w := r.World.NewBeside()
	b.run = r.ForWorld(w)
	b.run.MaxWork = r.MaxWork
	save, load := func() any { return nil }, func(any) {}
	if r.Beside != nil {
		save, load = r.Beside(w)
	}
	b.run.Record(maxComparisonBytes, save, load)
	now, differ := r.World.Now(), 0
	there := t.Edits(branch, func(at protocol.Time, line string) {
		if at > now || r.err != nil {
			return
		}
		w.Advance(at, r.Budget())
		changed, err := b.runRewritten(line)
		r.Check(err)
		if changed {
			differ++
		}
	})
	if !there {
		r.Fail(texts.Say("That fork does not exist. Use: fork list"))
	}
	if r.err != nil {
		return
	}
	r.comparisonRun = b
	if r.syncOtherOrFail() && b.change != nil {
		r.Print(texts.Say("{0} of this run so far would be different", texts.Count(int64(differ), "{0} line", "{0} lines")))
	}
}

// runRewritten runs a script line in the comparison run. It applies that run's changed settings if the line
// accepts them. The result changed reports whether it did so.
func (b *comparisonRun) runRewritten(line string) (changed bool, err error) {
	if other, certain := b.rewrite(line); other != line {
		if _, err = b.run.Run(other); err == nil || certain {
			return true, err
		}
	}
	_, err = b.run.Run(line)
	return false, err
}

// rewrite applies the comparison run's settings to a script line. The result certain is true if the line already
// had one of these settings. Otherwise the settings were only added, and the line's command may reject them.
func (b *comparisonRun) rewrite(line string) (other string, certain bool) {
	l, err := Parse(line)
	if err != nil || len(b.change) == 0 || len(l.Words) == 0 || b.run.isShellLine(line) {
		return line, false
	}
	adds := l.Words[0] == "cluster" || l.word(1) == "add" || l.word(1) == "create"
	for _, s := range b.change {
		at := -1
		for i := range l.Settings {
			if l.Settings[i].Name == s.Name {
				at = i
			}
		}
		switch {
		case at >= 0 && l.Settings[at].Value != s.Value:
			l.Settings[at].Value, certain = s.Value, true
		case at < 0 && adds:
			l.Settings = append(l.Settings, s)
		default:
			continue
		}
		other = l.String()
	}
	if other == "" {
		other = line
	}
	return other, certain
}

// runInOther takes a script line that has changed the main world, and repeats it in the comparison run. The line
// "clear" ends the comparison instead.
func (r *Runner) runInOther(line string) {
	if line == "clear" {
		r.comparisonRun = nil
		return
	}
	if r.syncOtherOrFail() {
		if _, err := r.comparisonRun.runRewritten(line); err != nil {
			r.Print(texts.Say("in the other run: {0}", texts.ErrorPhrase(err)))
		}
	}
}

func (r *Runner) failNoOther() {
	r.Fail(texts.Say("No second run has started. Use compare set acks=all or compare begin."))
}

// runOnlyInOther runs a line in the comparison run only.
func (r *Runner) runOnlyInOther(line string) {
	b := r.comparisonRun
	if b == nil {
		r.failNoOther()
		return
	}
	if l, err := Parse(line); err == nil && len(l.Words) > 0 && (l.Words[0] == "compare" || l.Words[0] == "other") {
		r.Fail(texts.Say("Only two runs can be compared at a time."))
		return
	}
	if !r.syncOtherOrFail() {
		return
	}
	output, err := b.run.Run(line)
	if output != "" {
		r.Print(output)
	}
	if r.Check(err) {
		b.addExclusiveLine(timed{r.World.Now(), "other " + line})
		r.syncOtherOrFail()
	}
}

// addExclusiveLine records a line that ran only in the comparison run. It keeps b.only sorted by time.
func (b *comparisonRun) addExclusiveLine(t timed) {
	i := len(b.only)
	for i > 0 && b.only[i-1].at > t.at {
		i--
	}
	b.only = append(b.only[:i], append([]timed{t}, b.only[i:]...)...)
}

// lines returns the script line that would start this comparison again. It also returns the lines that ran only in
// the comparison run. Both results are empty if b is nil, or if the comparison was started from a fork of the
// timeline.
func (b *comparisonRun) lines() (begin string, only []timed) {
	switch {
	case b == nil || b.forked:
		return "", nil
	case b.change == nil:
		return "compare begin", b.only
	}
	set := Line{Words: []string{"compare", "set"}, Settings: b.change}
	return set.String(), b.only
}

// compareShow prints the statistics of both runs side by side.
func compareShow(r *Runner, _ *args) {
	if r.comparisonRun == nil {
		r.failNoOther()
		return
	}
	r.row("", "this run", "the other", r.comparisonRun.what)
	here, there := r.World.Ledger.Figures(), r.comparisonRun.run.World.Ledger.Figures()
	for i := range here {
		mark := ""
		if here[i].Value != there[i].Value {
			mark = "differs"
		}
		r.row(here[i].Name, itoa(here[i].Value), itoa(there[i].Value), mark)
	}
	r.table(4)
}
