package script

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/diagnosis"
	"partita/engine/explain/remedy"
	"partita/engine/sim"
)

func trialVerbs() []verb {
	return []verb{{words: "what helps", form: "|wwww", time: true, run: whatHelps}}
}

// Trials copies the world and prepares the trials of a cause's remedies. It returns nil if the selected cause does
// not exist or does no harm. The world can go on while the trials play.
func (r *Runner) Trials(o remedy.Options) *remedy.Set {
	cluster, open := r.Cluster, r.Open
	return remedy.Start(r.World, func(w *sim.World, line string) error {
		_, err := (&Runner{World: w, Cluster: cluster, Open: open, inTrial: true}).Run(line)
		return err
	}, o)
}

// notInTrial lists the first words of lines that are useful only in a watched run.
const notInTrial = " goal promise "

// checkTrial fails a line of a trial that moves time or replaces the run. The trial owns the clock of its copy.
func (r *Runner) checkTrial(v *verb) {
	if r.inTrial && (v.time || strings.Contains(notInTrial, " "+v.words+" ")) {
		r.fail(texts.Say("{0} is not a remedy. Try a line that changes the cluster or a client.", v.words))
	}
}

// whatHelps runs "what helps", which tries the remedies of the most severe cause and prints the results. Each
// argument is a further remedy. A semicolon separates the lines of one remedy.
func whatHelps(r *Runner, a *args) {
	set := r.Trials(remedy.Options{Promises: true})
	if set == nil {
		text := texts.Say("Nothing is wrong, so no remedy is needed.")
		if causes := diagnosis.Of(r.World).Causes; len(causes) > 0 {
			text = texts.Say("{0} {1}", causes[0].Text, texts.Say("No record is lost or held up by that, so no remedy was tried."))
		}
		r.say(text)
		return
	}
	for _, lines := range a.words {
		r.check(set.Add(strings.ReplaceAll(lines, ";", "\n")))
	}
	for r.err == nil && !set.Step(haltEvery) {
		if r.World.Halt != nil && r.World.Halt() {
			r.fail(texts.Say("The trials were stopped before they ended."))
		}
	}
	if r.err != nil {
		return
	}
	report := set.Report()
	r.say(report.Cause.Text)
	r.say(texts.Say("Tried on copies of this run, ten minutes ahead. Nothing has changed here."))
	for _, note := range report.Notes {
		r.say(note)
	}
	for i := range report.Results {
		r.sayResult(&report.Results[i])
	}
}

// haltEvery is the work that "what helps" does between two calls of the world's Halt hook.
const haltEvery = 20_000

// linesShown is the number of lines of one remedy that "what helps" prints.
const linesShown = 8

// sayResult prints the outcome and the counts of one remedy, and its lines if the user may want to run them.
func (r *Runner) sayResult(result *remedy.Result) {
	r.say(texts.Say("{0}: {1}", result.Label, result.Text))
	counts := texts.Say("{0} lost, {1} processed twice, {2} refused, lag {3}", itoa(result.Lost), itoa(result.Twice), itoa(result.Refused), itoa(result.Lag))
	if result.Partial {
		counts = texts.Say("{0} (after {1})", counts, texts.Span(result.PlayedMs))
	}
	r.sayIndented(counts)
	if result.SingleReplica {
		r.sayIndented(texts.Say("Only one replica gets new records."))
	}
	if result.Lines == "" || result.Outcome != remedy.Works && !result.Own {
		return
	}
	lines := strings.Split(result.Lines, "\n")
	for _, line := range lines[:min(len(lines), linesShown)] {
		r.say("  > " + line)
	}
	if more := len(lines) - linesShown; more > 0 {
		r.sayIndented(texts.Count(int64(more), "and {0} more line", "and {0} more lines"))
	}
}
