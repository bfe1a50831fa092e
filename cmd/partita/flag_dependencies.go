package main

import (
	"fmt"
	"maps"
	"slices"
	"strings"

	"github.com/spf13/cobra"
	"github.com/spf13/pflag"
)

// dependencyAnnotation is the key of the annotation for a flag that needs other flags. The value is a reason,
// followed by the names of those flags.
const dependencyAnnotation = "partita_needs"

// requireOneOf declares that a flag is allowed only together with at least one of the other given flags. The
// parameter why is the reason in the error message.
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
