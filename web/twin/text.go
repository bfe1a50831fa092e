package twin

import (
	"fmt"
	"strings"

	"partita/engine/diagnosis"
	"partita/engine/sim"
	"partita/engine/trial"
)

// String returns the results so far as English text for a terminal. Only a remedy that works has its commands.
func (t *Twin) String() string {
	report, about := t.Report()
	var out strings.Builder
	fmt.Fprint(&out, "Tried on a twin of your cluster, up to 10 minutes ahead. Your cluster was not touched.\n\n")
	for i := range report.Results {
		r := &report.Results[i]
		remedy, mark := about.Remedies[r.ID], "-"
		if r.Outcome == trial.Works {
			mark = "+"
		}
		fmt.Fprintf(&out, "%s %s: %s\n", mark, sim.Plain(r.Label), sim.Plain(r.Text))
		if r.Outcome != trial.Works && r.ID != 0 {
			continue
		}
		fmt.Fprintf(&out, "    %s\n", t.describeCounts(r, about.Uncounted))
		if r.SingleReplica {
			fmt.Fprintln(&out, "    Warning: a new record has only one replica.")
		}
		if remedy.Warning != "" {
			fmt.Fprintf(&out, "    Warning: %s.\n", sim.Plain(remedy.Warning))
		}
		for line := range strings.Lines(remedy.Command) {
			fmt.Fprintf(&out, "      %s\n", strings.TrimSpace(line))
		}
	}
	fmt.Fprintf(&out, "\nThe twin has, from your cluster: %s\n", sim.Plain(about.Has))
	for _, note := range report.Notes {
		fmt.Fprintln(&out, sim.Plain(note))
	}
	fmt.Fprintln(&out, "It cannot know:")
	for _, unknown := range about.Unknown {
		fmt.Fprintf(&out, "  - %s\n", sim.Plain(unknown))
	}
	return out.String()
}

// describeCounts returns a sentence with the counts of a result. If uncounted is true, it says only which counts
// are not zero.
func (t *Twin) describeCounts(r *trial.Result, uncounted bool) string {
	count := func(n int64) string {
		if uncounted && n > 0 {
			return "some"
		}
		return fmt.Sprint(n)
	}
	span := sim.Span(trial.AheadMs)
	if r.Partial {
		span = sim.Span(r.PlayedMs)
	}
	text := fmt.Sprintf("In %s: %s records refused, %s lost or skipped, %s processed twice.", sim.Plain(span), count(r.Refused), count(r.Lost), count(r.Twice))
	switch {
	case t.isAboutBrokers() && r.WorksMs >= 0:
		text += fmt.Sprintf(" Replicas in sync afterwards: %d.", r.Replicas)
	case !t.isAboutBrokers() && !uncounted && (r.WorksMs < 0 || t.Cause.Kind == diagnosis.Behind && !t.hung): // otherwise the speed is assumed
		text += fmt.Sprintf(" The lag is then %d.", r.Lag)
	}
	return text
}
