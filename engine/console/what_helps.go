package console

import (
	"strings"

	"partita/engine/base/texts"
	"partita/engine/explain/remedy"
	"partita/engine/explain/wait"
	"partita/engine/script"
	"partita/engine/sim"
)

// Trials copies the world and prepares the trials of a cause's remedies. It returns nil if the selected cause does
// not exist or does no harm. The world can go on while the trials play.
func Trials(r *script.Runner, o remedy.Options) *remedy.Set {
	cluster, open := r.Cluster, r.Open
	return remedy.Start(r.World, func(w *sim.World, line string) error {
		_, err := (&script.Runner{World: w, Cluster: cluster, Open: open, InTrial: true, Console: New()}).Run(line)
		return err
	}, o)
}

// WhatHelps implements script.Console. It tries the remedies of the most severe cause and prints the results. Each
// argument is a further remedy. A semicolon separates the lines of one remedy.
func (*Console) WhatHelps(r *script.Runner, words []string) {
	set := Trials(r, remedy.Options{Promises: true})
	if set == nil {
		text := texts.Say("Nothing is wrong, so no remedy is needed.")
		finder := wait.New(r.World)
		if causes := finder.Report.Causes; len(causes) > 0 {
			text = texts.Say("{0} {1}", causes[0].Text, texts.Say("No record is lost or held up by that, so no remedy was tried."))
		}
		r.Print(text)
		for _, reason := range finder.Surprises() {
			r.PrintIndented(reason)
		}
		return
	}
	for _, lines := range words {
		r.Check(set.Add(strings.ReplaceAll(lines, ";", "\n")))
	}
	for r.Err() == nil && !set.Step(haltEvery) {
		r.World.Spend(haltEvery)
		if r.World.ShouldHalt() || r.World.Halt != nil && r.World.Halt() {
			r.Fail(texts.Say("The trials were stopped before they ended."))
		}
	}
	if r.Err() != nil {
		return
	}
	report := set.Report()
	r.Print(report.Cause.Text)
	r.Print(texts.Say("Tried on copies of this run, ten minutes ahead. Nothing has changed here."))
	for _, note := range report.Notes {
		r.Print(note)
	}
	for i := range report.Results {
		printResult(r, &report.Results[i])
	}
}

// haltEvery is the work that "what helps" does between two calls of the world's Halt hook.
const haltEvery = 20_000

// linesShown is the number of lines of one remedy that "what helps" prints.
const linesShown = 8

// printResult prints the outcome and the counts of one remedy, and its lines if the user may want to run them.
func printResult(r *script.Runner, result *remedy.Result) {
	r.Print(texts.Say("{0}: {1}", result.Label, result.Text))
	counts := texts.Say("{0} lost, {1} processed twice, {2} refused, lag {3}", itoa(result.Lost), itoa(result.Twice), itoa(result.Refused), itoa(result.Lag))
	if result.Partial {
		counts = texts.Say("{0} (after {1})", counts, texts.Span(result.PlayedMs))
	}
	r.PrintIndented(counts)
	if result.SingleReplica {
		r.PrintIndented(texts.Say("Only one replica gets new records."))
	}
	if result.Lines == "" || result.Outcome != remedy.Works && !result.Own {
		return
	}
	lines := strings.Split(result.Lines, "\n")
	for _, line := range lines[:min(len(lines), linesShown)] {
		r.Print("  > " + line)
	}
	if more := len(lines) - linesShown; more > 0 {
		r.PrintIndented(texts.Count(int64(more), "and {0} more line", "and {0} more lines"))
	}
}
