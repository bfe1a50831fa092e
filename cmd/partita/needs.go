package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// dependencyAnnotation is the key of a flag annotation. Its value is a reason, followed by the flags that the flag
// depends on.
const dependencyAnnotation = "partita_needs"

// requireOneOf declares that flag may be used only together with at least one of others. why appears in the error.
func requireOneOf(flags *pflag.FlagSet, flag, why string, others ...string) {
	_ = flags.SetAnnotation(flag, dependencyAnnotation, append([]string{why}, others...))
}

// checkFlagDependencies returns an error if a flag is set without any of the flags that it depends on.
func checkFlagDependencies(cmd *cobra.Command) error {
	missing := map[string]error{}
	cmd.Flags().Visit(func(f *pflag.Flag) {
		if at := f.Annotations[dependencyAnnotation]; at != nil && !slices.ContainsFunc(at[1:], cmd.Flags().Changed) {
			missing[f.Name] = fmt.Errorf("--%s has no effect without --%s: %s", f.Name, strings.Join(at[1:], " or --"), at[0])
		}
	})
	for _, name := range slices.Sorted(maps.Keys(missing)) {
		return missing[name]
	}
	return nil
}
