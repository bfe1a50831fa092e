package main

import (
	"errors"
	"fmt"
	"io"
	"os"
	"slices"
	"strconv"
	"time"

	"github.com/spf13/cobra"

	"partita/engine/tools"
	"partita/web/remote"
)

// toolCommand is a subcommand of "partita topics" or "partita groups". It runs one action of a Kafka tool from
// package tools, and offers the action's options as flags.
type toolCommand struct {
	*cobra.Command
	p       *program
	cluster *remote.Options
	action  []string // the tool's name and action, such as kafka-topics --list
	given   []string // the options that the user has set, as --name=value
	format  *format  // nil if the command has no --format flag
}

// toolCommand wraps cmd and adds a flag for each option of the tool's action, except for the options in except.
func (p *program) toolCommand(o *remote.Options, cmd *cobra.Command, tool, action string, except ...string) *toolCommand {
	t := &toolCommand{Command: cmd, p: p, cluster: o, action: []string{tool, "--" + action}}
	for _, option := range tools.Find(tool).OptionsOf(action) {
		if slices.Contains(except, option.Name) {
			continue
		}
		flag := cmd.Flags().VarPF(toolFlag{t, option}, option.Name, "", tools.Help(option.Name))
		if option.Kind == tools.Switch || option.Kind == tools.OptionalValue {
			flag.NoOptDefVal = "true"
		}
	}
	return t
}

// toolFlag is a flag whose value is passed to the Kafka tool, which validates it.
type toolFlag struct {
	of *toolCommand
	tools.Option
}

func (f toolFlag) String() string { return "" }

func (f toolFlag) Type() string {
	if f.Kind == tools.Switch || f.Kind == tools.OptionalValue {
		return "bool"
	}
	return "string"
}

func (f toolFlag) Set(value string) (err error) {
	on := true
	if f.Kind == tools.Switch {
		on, err = strconv.ParseBool(value)
	}
	if f.Kind == tools.Switch || f.Kind == tools.OptionalValue && value == "true" {
		value = ""
	}
	if on {
		f.of.given = append(f.of.given, "--"+f.Name+"="+value)
	}
	return err
}

// line returns the tool's command line, with --option=value appended for each value.
func (t *toolCommand) line(option string, values ...string) []string {
	line := slices.Concat(t.action, t.given)
	for _, value := range values {
		line = append(line, "--"+option+"="+value)
	}
	return line
}

// run runs tool command lines against the cluster. If there are several, it first runs all of them in
// validate-only mode, so that a rejected line does not leave the change half done.
func (t *toolCommand) run(lines ...[]string) error {
	ctx := t.Context()
	return withCluster(ctx, t.cluster, func(c *remote.Cluster) error {
		cluster := c.ForTools(ctx)
		all := func(out, warnings io.Writer) (failed error) {
			console := t.console(cluster, out, warnings, &failed)
			for i := 0; i < len(lines) && failed == nil; i++ {
				err := console.RunArgs(lines[i]...)
				failed = errors.Join(failed, err)
			}
			return failed
		}
		if cluster.ValidateOnly = len(lines) > 1; cluster.ValidateOnly {
			if err := all(io.Discard, io.Discard); err != nil {
				return err
			}
		}
		cluster.ValidateOnly = false
		return all(t.p.out, t.p.errors)
	})
}

// console returns a tools.Console that prints to out and warnings. It stores the first write error of out in
// *failed.
func (t *toolCommand) console(cluster tools.Cluster, out, warnings io.Writer, failed *error) *tools.Console {
	c := &tools.Console{Cluster: cluster, Literal: true,
		Print: func(line string) bool {
			if *failed == nil {
				_, *failed = fmt.Fprintln(out, line)
			}
			return *failed == nil
		},
		Warn: func(line string) { fmt.Fprintln(warnings, line) },
		Hint: func(kind, _ string) string { return "`partita " + kind + "s list` shows the " + kind + "s" },
		ReadFile: func(name string) (string, error) {
			text, err := os.ReadFile(name)
			return string(text), err
		},
	}
	if t.format != nil && t.format.json() {
		printJSON(c, t.Name() == "describe")
	}
	return c
}

// completer returns a shell completion function that offers the names that the tool command list prints. It offers
// nothing if the cluster does not answer.
func completer(o *remote.Options, list ...string) cobra.CompletionFunc {
	return func(cmd *cobra.Command, _ []string, _ string) (names []string, _ cobra.ShellCompDirective) {
		quick := *o
		quick.Timeout = time.Second
		_ = withCluster(cmd.Context(), &quick, func(c *remote.Cluster) error {
			console := tools.Console{Cluster: c.ForTools(cmd.Context()), Print: func(name string) bool {
				names = append(names, name)
				return true
			}}
			return console.RunArgs(list...)
		})
		return names, cobra.ShellCompDirectiveNoFileComp
	}
}

func topicNames(o *remote.Options) cobra.CompletionFunc {
	return completer(o, "kafka-topics", "--list", "--exclude-internal")
}

func groupNames(o *remote.Options) cobra.CompletionFunc {
	return completer(o, "kafka-consumer-groups", "--list")
}
