package apps

import (
	"cmp"
	"slices"
	"strconv"
	"strings"

	"partita/engine/base/texts"
)

func itoa(n int) string { return strconv.Itoa(n) }

// grouped formats 1234567 as "1,234,567", as the page does.
func grouped(n int64) string {
	text := strconv.FormatInt(n, 10)
	for i := len(text) - 3; i > 0; i -= 3 {
		text = text[:i] + "," + text[i:]
	}
	return text
}

// span formats a duration in ms. Observations are at least a second apart, so the result has whole seconds.
func span(ms int64) string {
	const hourMs = 3_600_000
	switch {
	case ms < 500:
		return texts.Say("under 1 s")
	case ms >= 2*hourMs:
		return texts.Say("{0} h", grouped(ms/hourMs))
	}
	return texts.Span((ms + 500) / 1000 * 1000)
}

// formatRate formats a rate that is given in thousandths of a record per second, as the page does.
func formatRate(thousandths int64) string {
	if tenths := (thousandths + 50) / 100; tenths < 100 && tenths%10 != 0 {
		return grouped(tenths/10) + "." + grouped(tenths%10)
	}
	return grouped((thousandths + 500) / 1000)
}

// joinSentences joins the phrases that are not empty into one phrase.
func joinSentences(phrases ...string) string {
	var parts []string
	for _, phrase := range phrases {
		if phrase != "" {
			parts = append(parts, texts.Enclose(phrase))
		}
	}
	if parts == nil {
		return ""
	}
	return texts.Words + strings.Join(parts, " ")
}

// listNames joins the first few names of a list with commas.
func listNames(names []string) string {
	const maximum = 4
	if len(names) > maximum {
		names = append(names[:maximum:maximum], "…")
	}
	return strings.Join(names, ", ")
}

// compareNames orders shorter names first, so that sub-topology 10 follows sub-topology 9.
func compareNames(a, b string) int { return cmp.Or(cmp.Compare(len(a), len(b)), strings.Compare(a, b)) }

// sortTasks sorts a list in place and removes its duplicates.
func sortTasks(list []Task) []Task {
	slices.SortFunc(list, func(a, b Task) int { return cmp.Or(compareNames(a.Part, b.Part), cmp.Compare(a.Index, b.Index)) })
	return slices.Compact(list)
}

// worse returns the worse of two states.
func worse(a, b State) State {
	order := []State{Fine, Catching, Held, Slow, Stopped}
	return order[max(0, slices.Index(order, a), slices.Index(order, b))]
}
