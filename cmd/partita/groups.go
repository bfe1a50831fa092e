package main

import (
	"fmt"
	"strings"
	"time"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"

	"partita/engine/reset"
	"partita/web/remote"
)

func (p *program) groups() *cobra.Command {
	cmd := family(&cobra.Command{Use: "groups", Short: "List, describe, reset and delete consumer groups of a cluster"})
	o := remoteFlags(cmd)
	cmd.AddCommand(p.groupsList(o), p.groupsDescribe(o), p.groupsReset(o), p.groupsDelete(o))
	return cmd
}

func (p *program) groupsList(o *remote.Options) *cobra.Command {
	var states []string
	var format *format
	cmd := &cobra.Command{
		Use: "list", Short: "List groups",
		RunE: func(cmd *cobra.Command, more []string) error {
			withState := cmd.Flags().Changed("state")
			switch {
			case len(more) > 0 && withState: // --state Stable, as Kafka's tool takes it
				states = strings.Split(strings.Join(more, ","), ",")
			case len(more) > 0:
				return fmt.Errorf("groups list takes no name: `partita groups describe %s` shows one group", more[0])
			}
			if len(states) == 1 && states[0] == allStates {
				states = nil
			}
			return withCluster(cmd.Context(), o, func(c *remote.Cluster) error {
				if format.json() {
					return c.ListGroupsJSON(cmd.Context(), p.out, states)
				}
				return c.ListGroups(cmd.Context(), p.out, states, withState)
			})
		},
	}
	format = asJSON(cmd)
	cmd.Flags().StringSliceVar(&states, "state", nil, "show states; with a list only groups in them, as in --state=Stable,Empty")
	cmd.Flags().Lookup("state").NoOptDefVal = allStates
	return cmd
}

// allStates is what --state means without a list.
const allStates = "all"

func (p *program) groupsDescribe(o *remote.Options) *cobra.Command {
	var members, state, verbose bool
	var format *format
	cmd := &cobra.Command{
		Use: "describe [GROUP…]", Short: "Show committed offsets and lag, members or the state; of all groups without a name",
		ValidArgsFunction: groupNames(o),
		RunE: func(cmd *cobra.Command, names []string) error {
			view := remote.GroupOffsets
			switch {
			case format.json() && (members || state):
				return fmt.Errorf("--format json has the members and the state: leave out --members and --state")
			case format.json():
				view = remote.GroupJSON
			case members && state:
				return fmt.Errorf("--members and --state are two tables: ask for one")
			case members:
				view = remote.GroupMembers
			case state:
				view = remote.GroupState
			}
			return withCluster(cmd.Context(), o, func(c *remote.Cluster) error {
				return c.DescribeGroups(cmd.Context(), p.out, names, view, verbose)
			})
		},
	}
	format = asJSON(cmd)
	cmd.Flags().BoolVar(&members, "members", false, "the members")
	cmd.Flags().BoolVar(&state, "state", false, "the group's state and coordinator")
	cmd.Flags().BoolVar(&verbose, "verbose", false, "with --members: their partitions too")
	needs(cmd.Flags(), "verbose", "it shows the members' partitions", "members")
	return cmd
}

func (p *program) groupsReset(o *remote.Options) *cobra.Command {
	cmd := &cobra.Command{
		Use: "reset-offsets GROUP", Short: "Commit other offsets for a group without members", Args: names(1, 1, "group"),
		Example: `  partita groups reset-offsets billing --topic orders --to-earliest --execute
  partita groups reset-offsets billing --topic orders:0,1 --shift-by -10`,
		ValidArgsFunction: groupNames(o),
	}
	f := cmd.Flags()
	f.StringArray("topic", nil, "a topic, or some of its partitions as in orders:0,1; may be given again")
	f.Bool("all-topics", false, "all partitions for which the group has committed")
	f.Bool("execute", false, "commit the new offsets")
	f.Bool("dry-run", false, "only show the new offsets; this is the default")
	f.Bool("to-earliest", false, "the log start offset")
	f.Bool("to-latest", false, "the high watermark")
	f.Bool("to-current", false, "the committed offset, or the high watermark where none is committed")
	f.StringArray("to-offset", nil, "this `offset`")
	f.StringArray("shift-by", nil, "add this `number`, which can be negative, to the committed offset")
	f.StringArray("to-datetime", nil, "the first record since this `time`: 2006-01-02T15:04:05.000, in UTC unless a zone such as +09:00 follows")
	f.StringArray("by-duration", nil, "the first record within this `duration` before now: PT1H30M or 1h30m")
	given := func(name string) []string {
		if on, _ := f.GetBool(name); on {
			return []string{""}
		}
		if list, ok := f.Lookup(name).Value.(pflag.SliceValue); ok {
			return list.GetSlice()
		}
		return nil
	}
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		q, err := reset.Parse(given, false, time.Now().UnixMilli())
		if err != nil {
			return err
		}
		return withCluster(cmd.Context(), o, func(c *remote.Cluster) error {
			return c.ResetOffsets(cmd.Context(), p.out, p.errors, args[0], q)
		})
	}
	return cmd
}

func (p *program) groupsDelete(o *remote.Options) *cobra.Command {
	return &cobra.Command{
		Use: "delete GROUP…", Short: "Remove groups without members, with their offsets", Args: names(1, -1, "group"),
		Example:           "partita groups delete billing",
		ValidArgsFunction: groupNames(o),
		RunE: func(cmd *cobra.Command, names []string) error {
			return withCluster(cmd.Context(), o, func(c *remote.Cluster) error { return c.DeleteGroups(cmd.Context(), p.out, names) })
		},
	}
}
