package main

import (
	"context"
	"errors"
	"fmt"
	"log/slog"
	"time"

	"github.com/spf13/pflag"

	"partita/web/kafka"
	"partita/web/remote"
	"partita/web/watch"
)

// clusterFlags holds the flags that select a real cluster for the server to show.
type clusterFlags struct {
	remote.Options
	watch.Seats
	file    string // path of the --command-config file
	records string
	masks   []string
	every   time.Duration
	ignored watch.GroupPatterns
}

func (f *clusterFlags) register(flags *pflag.FlagSet) {
	f.Options = remote.Options{Timeout: 10 * time.Second, ClientID: "partita", Later: true, Only: remote.Looking}
	flags.StringSliceVar(&f.Servers, "bootstrap-server", nil, "`brokers` of a cluster of yours, host:port,…: the room cluster shows it, and changes nothing in it")
	flags.StringVar(&f.file, "command-config", "", "`file` of settings for it, as Kafka's own tools take it: security.protocol, sasl.jaas.config and the like")
	flags.StringVar(&f.Group, "seats", "", "`group` in which tabs may be real consumers; they take its partitions and commit what they read, so name one that nobody needs")
	flags.StringSliceVar(&f.Seats.Topics, "seat-topics", nil, "`topics` that they read; of their records a tab gets what --records and --mask show")
	flags.BoolVar(&f.Shared, "seats-among-others", false, "let tabs into that group also while it has members of others, whose partitions they take")
	flags.StringVar(&f.records, "records", "none", "what anybody sees of records, on the stage and in seats: none, keys or values")
	flags.StringArrayVar(&f.masks, "mask", nil, "`topic:$.field` of JSON values that nobody sees: orders:$.card; may be given again")
	flags.DurationVar(&f.every, "look-every", 30*time.Second, "look at the cluster so often while nobody does, so that the page can tell what happened in the last hour; 0: never")
	registerIgnoreGroup(flags, &f.ignored)
	requireOneOf(flags, "ignore-group", "only the groups of a real cluster can be left out", "bootstrap-server")
	requireOneOf(flags, "look-every", "there is no cluster to look at", "bootstrap-server")
	requireOneOf(flags, "records", "there is no cluster to read", "bootstrap-server")
	requireOneOf(flags, "mask", "no values are shown", "records")
	requireOneOf(flags, "seats", "tabs join a real group", "bootstrap-server")
	requireOneOf(flags, "seat-topics", "nobody reads them without a group", "seats")
	requireOneOf(flags, "seats-among-others", "there is no group for tabs", "seats")
	requireOneOf(flags, "command-config", "these settings are for a cluster", "bootstrap-server")
}

// minLookInterval is the smallest value of --look-every, the polling interval while no page shows the cluster.
const minLookInterval = 5 * time.Second

// open returns the room that shows the real cluster, or nil if --bootstrap-server is not set.
func (f *clusterFlags) open(ctx context.Context, log *slog.Logger) (*watch.Room, error) {
	if f.Servers == nil {
		return nil, nil
	}
	if f.Group != "" && f.Seats.Topics == nil {
		return nil, errors.New("--seats: name what tabs read with --seat-topics")
	}
	if f.every != 0 && f.every < minLookInterval {
		return nil, fmt.Errorf("--look-every %s: it is at least %s, or 0 for never", f.every, minLookInterval)
	}
	if servers := f.Servers; f.file != "" {
		if err := f.ReadFile(f.file); err != nil {
			return nil, fmt.Errorf("--command-config: %w", err)
		}
		f.Servers = servers // the flag overrides the servers in the file
	}
	var err error
	if f.Shown, err = f.recordVisibility(); err != nil {
		return nil, err
	}
	if f.Shown.Keys {
		f.Only = remote.Reading
	}
	cluster, err := remote.Dial(ctx, f.Options)
	if err != nil {
		return nil, fmt.Errorf("--bootstrap-server: %w", err)
	}
	r, err := watch.New(ctx, cluster, watch.Config{Log: log, Seats: f.Seats, Every: f.every, Ignored: f.ignored})
	if err != nil {
		cluster.Close()
		return nil, fmt.Errorf("--bootstrap-server: %w", err)
	}
	return r, nil
}

// recordVisibility returns which parts of records users may see, according to --records and --mask.
func (f *clusterFlags) recordVisibility() (r remote.Shown, err error) {
	r.Open = kafka.Open
	switch f.records {
	case "none":
	case "keys", "values":
		r.Keys, r.Values = true, f.records == "values"
	default:
		return r, fmt.Errorf("--records is none, keys or values, not %q", f.records)
	}
	for _, text := range f.masks {
		m, err := remote.ParseMask(text)
		if err != nil {
			return r, fmt.Errorf("--mask %s: %w", text, err)
		}
		r.Masks = append(r.Masks, m)
	}
	return r, nil
}
