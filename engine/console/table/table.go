// Package table formats output exactly like Kafka's command line tools.
package table

import (
	"strconv"
	"strings"
	"unicode/utf8"
)

// Columns formats cells as left-aligned rows of n columns, and returns one line per row. Each column is as wide as
// its widest cell. The parameter least gives the minimum width of each column; the default is 15, as in Kafka's
// tools. A column with a negative minimum is left out; see ShownIf.
func Columns(cells []string, n int, minimum ...int) (lines []string) {
	width, last := make([]int, n), 0 // the variable last is the index of the last visible column
	for i := range width {
		if width[i] = 15; i < len(minimum) {
			width[i] = minimum[i]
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

// ShownIf returns the minimum width to pass to Columns for an optional column. It returns the given width if shown
// is true. Otherwise it returns -1, which hides the column.
func ShownIf(shown bool, minimum int) int {
	if shown {
		return minimum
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
