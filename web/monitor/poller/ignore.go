package poller

import (
	"slices"
	"strings"
)

// GroupPatterns selects groups by name. In a pattern, * stands for any text, and every other character for itself.
type GroupPatterns []string

// Match reports whether a pattern matches the whole name of a group.
func (patterns GroupPatterns) Match(group string) bool {
	return slices.ContainsFunc(patterns, func(pattern string) bool {
		parts := strings.Split(pattern, "*")
		rest, ok := strings.CutPrefix(group, parts[0])
		if len(parts) == 1 {
			return ok && rest == ""
		}
		for _, part := range parts[1 : len(parts)-1] {
			var found bool
			_, rest, found = strings.Cut(rest, part)
			ok = ok && found
		}
		return ok && strings.HasSuffix(rest, parts[len(parts)-1])
	})
}
