package main

import (
	"time"

	"github.com/spf13/cobra"

	"partita/web/remote"
)

func (p *program) bench() *cobra.Command {
	b := remote.Bench{}
	cmd := &cobra.Command{
		Use: "bench", Short: "Measure a cluster's throughput and latency", Args: cobra.NoArgs,
		Long: "Produces records, consumes them again, and then measures latency at 1,000 records/s.\nIf the topic does not exist, bench creates it and deletes it afterwards.",
	}
	o := remoteFlags(cmd)
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		foot := progress{screen: p.screen}
		defer foot.clear()
		b.Tell = func(stage string, done, of int) {
			if done == of {
				foot.clear() // clear the progress line before the result table is printed
				return
			}
			foot.print("%s: %d of %d records", stage, done, of)
		}
		return b.Run(cmd.Context(), *o, p.out)
	}
	f := cmd.Flags()
	f.StringVar(&b.Topic, "topic", "partita-bench", "topic to write to and read from")
	f.Int32Var(&b.Partitions, "partitions", 6, "number of partitions, if bench creates the topic")
	f.IntVar(&b.Records, "records", 1_000_000, "number of records")
	f.IntVar(&b.Size, "size", 100, "size of each value, in bytes")
	f.StringVar(&b.Acks, "acks", "1", "acknowledgements to wait for: 0, 1 or all")
	f.DurationVar(&b.Latency, "latency", 3*time.Second, "how long to measure latency; 0 skips the measurement")
	return cmd
}
