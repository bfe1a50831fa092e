package main

import (
	"log/slog"
	"time"

	"github.com/spf13/cobra"

	"partita/web/realkafka"
)

func (p *program) importing() *cobra.Command {
	var im realkafka.Selection
	var flags connectionFlags
	cmd := &cobra.Command{
		Use: "import", Short: "Write a script that rebuilds a cluster in the playground", Args: cobra.NoArgs,
		Long: "Print a script that rebuilds a cluster: its brokers, its topics with their replicas and settings, and its\n" +
			"groups with their members and committed offsets. A large cluster is scaled down. The playground and\n" +
			"`partita run` can run the script.\n\n" +
			"The command changes nothing and reads no record. It needs the right DESCRIBE on the cluster, its topics\n" +
			"and its groups, and DESCRIBE_CONFIGS for settings.",
		Example: "  partita import --bootstrap-server broker:9092 > mine.txt\n" +
			"  partita import --topic 'orders*' --group billing --command-config client.properties > orders.txt",
	}
	cmd.RunE = func(cmd *cobra.Command, _ []string) error {
		connection, err := flags.connection(slog.New(slog.NewTextHandler(p.errors, nil)))
		if err != nil {
			return err
		}
		return realkafka.Import(cmd.Context(), &connection, p.out, im)
	}
	flags.register(cmd.Flags(), []string{"127.0.0.1:9092"}, "`brokers` of the cluster, host:port,…")
	cmd.Flags().StringArrayVar(&im.Topics, "topic", nil, "import only this topic, or the topics that match a pattern such as 'orders*'; can be repeated")
	cmd.Flags().StringArrayVar(&im.Groups, "group", nil, "import only this group, or the groups that match a pattern; can be repeated")
	cmd.Flags().DurationVar(&im.Watch, "watch", 2*time.Second, "how long to measure the rate at which topics grow; 0 skips the measurement")
	return cmd
}
