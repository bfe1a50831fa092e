package main

import (
	"context"
	"errors"
	"fmt"
	"io"

	"partita/engine/diagnosis"
	"partita/engine/sim"
	"partita/web/remote"
	"partita/web/watch"
)

// triedMost is the number of causes for which "health --what-helps" tries remedies.
const triedMost = 3

// printWhatHelps tries the remedies of the most severe causes on twins of the cluster, and prints the results. A
// cause that cannot be copied gets the reason instead.
func printWhatHelps(ctx context.Context, out io.Writer, cluster *remote.Cluster, status *watch.Status) {
	tried := 0
	for i := range status.Causes {
		cause := &status.Causes[i]
		if !cause.Kind.Harms() {
			continue
		}
		if tried++; tried > triedMost {
			fmt.Fprintf(out, "\nRemedies were tried only for the %d most severe causes.\n", triedMost)
			return
		}
		fmt.Fprintf(out, "\nWhat helps? %s\n", sim.Plain(cause.Text))
		if err := printRemedies(ctx, out, cluster, status, cause); err != nil {
			if _, refused := errors.AsType[sim.Refusal](err); !refused {
				fmt.Fprint(out, "No remedy was tried: ")
			}
			fmt.Fprintln(out, err)
		}
	}
}

func printRemedies(ctx context.Context, out io.Writer, cluster *remote.Cluster, status *watch.Status, cause *diagnosis.Cause) error {
	t, err := status.TwinOf(ctx, cluster, cause)
	if err != nil {
		return err
	}
	for !t.Step(100_000) {
		if err := ctx.Err(); err != nil {
			return err
		}
	}
	_, err = io.WriteString(out, t.String())
	return err
}
