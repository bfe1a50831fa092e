package main

import (
	"errors"
	"fmt"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// requireName returns a validator for a command that takes one name. The parameter what is the named thing in error
// messages, such as "lesson".
func requireName(what string) cobra.PositionalArgs {
	return func(cmd *cobra.Command, args []string) error {
		switch {
		case len(args) == 0:
			return fmt.Errorf("%s needs the name of a %s. Example: %s", path(cmd), what, firstExample(cmd))
		case len(args) > 1:
			return fmt.Errorf("%s takes one %s, and does not expect %q. Example: %s", path(cmd), what, args[1], firstExample(cmd))
		}
		return nil
	}
}

// path returns the command's path without the program name, such as "lesson check".
func path(cmd *cobra.Command) string {
	_, rest, _ := strings.Cut(cmd.CommandPath(), " ")
	return rest
}

func firstExample(cmd *cobra.Command) string {
	line, _, _ := strings.Cut(strings.TrimSpace(cmd.Example), "\n")
	return line
}

// parentCommand sets up a command that only groups subcommands. Without arguments it prints its help. With an
// unknown subcommand it returns an error that lists the valid ones.
func parentCommand(cmd *cobra.Command) *cobra.Command {
	cmd.Args = cobra.ArbitraryArgs
	cmd.RunE = func(cmd *cobra.Command, args []string) error {
		if len(args) == 0 {
			return cmd.Help()
		}
		var there []string
		for _, c := range cmd.Commands() {
			if c.IsAvailableCommand() {
				there = append(there, c.Name())
			}
		}
		return fmt.Errorf("no command is called %s %s. Choose from: %s", path(cmd), args[0], strings.Join(there, ", "))
	}
	return cmd
}

// flagError rewrites a flag parsing error into a message that shows the correct usage.
func flagError(cmd *cobra.Command, err error) error {
	var unknown *pflag.NotExistError
	var wrong *pflag.InvalidValueError
	var bare *pflag.ValueRequiredError
	switch {
	case errors.As(err, &unknown) && unknown.GetSpecifiedShortnames() == "":
		text := "no flag is called --" + unknown.GetSpecifiedName()
		if near := nearestFlag(cmd, unknown.GetSpecifiedName()); near != "" {
			return fmt.Errorf("%s. Did you mean --%s?", text, near)
		}
		return fmt.Errorf("%s. To list the flags, use: %s --help", text, cmd.CommandPath())
	case errors.As(err, &wrong):
		how := map[string]string{
			"int": "a whole number", "int16": "a whole number", "int32": "a whole number", "int64": "a whole number", "uint64": "a whole number",
			"float64": "a number", "duration": "a duration with its unit, such as 500ms, 30s or 1h30m", "bool": "true or false",
		}[wrong.GetFlag().Value.Type()]
		if how != "" {
			return fmt.Errorf("--%s %s is not valid. Use %s", wrong.GetFlag().Name, wrong.GetValue(), how)
		}
	case errors.As(err, &bare):
		return fmt.Errorf("--%s needs a value: %s", bare.GetSpecifiedName(), bare.GetFlag().Usage)
	}
	return err
}

// nearestFlag returns the flag that shares the longest prefix with name, or "" if no flag shares at least four
// characters.
func nearestFlag(cmd *cobra.Command, name string) (near string) {
	maximum := 3
	cmd.Flags().VisitAll(func(f *pflag.Flag) {
		same := 0
		for same < min(len(name), len(f.Name)) && name[same] == f.Name[same] {
			same++
		}
		if same > maximum {
			near, maximum = f.Name, same
		}
	})
	return near
}

// addGroup adds commands that the help text lists under a title.
func addGroup(parent *cobra.Command, title string, commands ...*cobra.Command) {
	parent.AddGroup(&cobra.Group{ID: title, Title: title})
	for _, cmd := range commands {
		cmd.GroupID = title
	}
	parent.AddCommand(commands...)
}

// flagGroups divides a command's flags into sections with headings in the help text.
type flagGroups struct {
	names []string
	flags []*pflag.FlagSet
}

// add starts a section and returns its flag set.
func (g *flagGroups) add(name string) *pflag.FlagSet {
	flags := pflag.NewFlagSet(name, pflag.ContinueOnError)
	flags.SortFlags = false
	g.names, g.flags = append(g.names, name), append(g.flags, flags)
	return flags
}

// attach adds the flags of all sections to a command without subcommands. Its help text lists the common flags first,
// and not again in their sections.
func (g *flagGroups) attach(cmd *cobra.Command, common ...string) {
	var shown flagGroups
	first := shown.add("Common flags")
	for i, all := range g.flags {
		cmd.Flags().AddFlagSet(all)
		section := shown.add(g.names[i])
		all.VisitAll(func(f *pflag.Flag) {
			if !slices.Contains(common, f.Name) {
				section.AddFlag(f)
			}
		})
	}
	for _, name := range common {
		first.AddFlag(cmd.Flags().Lookup(name))
	}
	cmd.SetUsageFunc(func(*cobra.Command) error {
		text := "Usage:\n  " + cmd.UseLine() + "\n\nExamples:\n" + cmd.Example + "\n"
		for i, name := range shown.names {
			text += "\n" + name + ":\n" + shown.flags[i].FlagUsagesWrapped(120)
		}
		_, err := fmt.Fprint(cmd.OutOrStdout(), text)
		return err
	})
}
