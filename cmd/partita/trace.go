package main

import (
	"fmt"
	"runtime/debug"
	"slices"

	"github.com/spf13/cobra"

	"partita/engine/kafka/protocol"
	"partita/engine/simtest"
)

func (p *program) trace() *cobra.Command {
	var seed, seeds uint64
	var script bool
	cmd := &cobra.Command{
		Use:    "trace",
		Hidden: true, // the swarm is for maintainers; see CONTRIBUTING.md
		Short:  "Run one seed of the swarm and print what happens",
		Long: "Run the random cluster, settings, clients, load and faults of a seed. Every invariant is\n" +
			"checked throughout. At the end all faults are repaired, and the cluster must settle. trace\n" +
			"prints the notable events and a digest of all events, and fails if an invariant was broken.\n" +
			"With --seeds it runs many seeds quietly, and names each seed that fails.",
		Args: cobra.NoArgs,
		RunE: func(*cobra.Command, []string) error {
			if seeds > 0 {
				return p.swarm(seed, seeds)
			}
			o := simtest.Options{Keep: script}
			if !script {
				o.Note = func(at protocol.Time, text string) { fmt.Fprintf(p.out, "%7d.%03d %s\n", at/1000, at%1000, text) }
			}
			r := simtest.Run(seed, o)
			for _, line := range r.Script {
				fmt.Fprintln(p.out, line)
			}
			if !script {
				fmt.Fprintf(p.out, "seed %d: %d steps, %d events, %d records, digest %016x\n", seed, r.Steps, r.Events, r.Records, r.Digest)
			}
			return r.Err
		},
	}
	cmd.Flags().Uint64Var(&seed, "seed", 1, "the seed, or the first of --seeds")
	cmd.Flags().Uint64Var(&seeds, "seeds", 0, "run `n` seeds and print their totals")
	cmd.Flags().BoolVar(&script, "script", false, "print the run as a script instead; \"partita run\" runs it with the same checks")
	return cmd
}

// swarm runs random simulations with consecutive seeds. It prints each seed that violates an invariant, and then a
// summary.
func (p *program) swarm(from, seeds uint64) error {
	debug.SetGCPercent(1000) // collect garbage less often: each seed discards a whole simulation
	var steps, events, records, broken int64
	excused := map[string]int64{}
	var err error
	for seed := from; seed-from < seeds; seed++ {
		r := simtest.Run(seed, simtest.Options{})
		steps, events, records = steps+r.Steps, events+r.Events, records+r.Records
		for setting, n := range r.Excused {
			excused[setting] += n
		}
		if r.Err != nil {
			broken++
			fmt.Fprintf(p.out, "seed %d: %v\n", seed, r.Err)
			err = fmt.Errorf("to see the last run that failed, use: partita trace --seed %d", seed)
		}
	}
	var settings []string
	for setting := range excused {
		settings = append(settings, setting)
	}
	slices.Sort(settings)
	for _, setting := range settings {
		who := setting
		if who == "" {
			who = "a client that is gone" // the client was removed, so its setting is unknown
		}
		fmt.Fprintf(p.out, "%8d times something was lost, doubled or out of order, as %s permits\n", excused[setting], who)
	}
	found := "nothing broken"
	if err != nil {
		found = fmt.Sprint(broken, " broken")
	}
	fmt.Fprintf(p.out, "%d seeds from %d: %d steps, %d events, %d records: %s\n", seeds, from, steps, events, records, found)
	return err
}
