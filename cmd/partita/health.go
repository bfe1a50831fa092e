package main

import (
	"errors"
	"fmt"

	"github.com/spf13/cobra"

	"partita/engine/sim"
	"partita/web/remote"
	"partita/web/watch"
)

func (p *program) health() *cobra.Command {
	cmd := &cobra.Command{
		Use: "health", Short: "Say what is wrong with a cluster, by a line and by the exit code", Args: cobra.NoArgs,
		Long: "Says what is wrong with a cluster, a line for each trouble, the gravest first: partitions without a\n" +
			"leader, writes that are refused, groups that nobody reads for or that are far behind, a rebalance that\n" +
			"does not end, brokers that are down, slow or behind.\n" +
			"The exit code is 1 then, and 1 when no broker answers; else it is 0. A reassignment has a line, too,\n" +
			"and is no trouble. Only requests that change nothing are sent.",
		Example: "  partita health --bootstrap-server broker:9092 || echo 'wake somebody'",
	}
	o := remoteFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		o.Only = remote.Looking
		return withCluster(cmd.Context(), o, func(c *remote.Cluster) error {
			list, unseen, err := watch.Health(cmd.Context(), c)
			if err != nil {
				return err
			}
			if unseen != "" {
				fmt.Fprintln(p.errors, sim.Plain(unseen))
			}
			wrong := 0
			for i := range list {
				t := &list[i]
				if t.Kind.Tone() != sim.TonePlain {
					wrong++
				}
				fmt.Fprintln(p.out, sim.Plain(t.Text), sim.Plain(t.Ends))
			}
			switch {
			case wrong > 0:
				return logged{errors.New("the cluster is in trouble")} // the details are already printed
			case len(list) == 0:
				fmt.Fprintln(p.out, "Nothing is wrong.")
			}
			return nil
		})
	}
	return cmd
}
