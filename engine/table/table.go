// Package table formats output exactly like Kafka's command line tools. The page's console and the command line
// program both use it.
package table

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// Columns formats cells as left-aligned rows of n columns, and returns one line per row. Each column is as wide as
// its widest cell, and at least as wide as its entry in least. The default minimum is 15, as in Kafka's tools.
// A column with a negative minimum is left out; see ShownIf.
func Columns(cells []string, n int, least ...int) (lines []string) {
	width, last := make([]int, n), 0 // last is the last column that is shown
	for i := range width {
		if width[i] = 15; i < len(least) {
			width[i] = least[i]
		}
	}
	for i, cell := range cells {
		if width[i%n] >= 0 {
			width[i%n], last = max(width[i%n], utf8.RuneCountInString(cell)), max(last, i%n)
		}
	}
	line := ""
	for i, cell := range cells {
		if i%n == last {
			lines = append(lines, line+cell)
			line = ""
		} else if width[i%n] >= 0 {
			line += cell + strings.Repeat(" ", width[i%n]-utf8.RuneCountInString(cell)+1)
		}
	}
	return lines
}

// ShownIf returns the minimum width of an optional column for Columns: least if shown is true, and -1 otherwise.
func ShownIf(shown bool, least int) int {
	if shown {
		return least
	}
	return -1
}

// OrNone formats a number, or returns "-" if the number is negative.
func OrNone(n int64) string {
	if n < 0 {
		return "-"
	}
	return strconv.FormatInt(n, 10)
}

func orDash(text string) string {
	if text == "" {
		return "-"
	}
	return text
}
