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
func Columns(cells []string, n int, least ...int) (lines []string) {
	width := make([]int, n)
	for i := range width {
		if width[i] = 15; i < len(least) {
			width[i] = least[i]
		}
	}
	for i, cell := range cells {
		width[i%n] = max(width[i%n], utf8.RuneCountInString(cell))
	}
	line := ""
	for i, cell := range cells {
		if i%n == n-1 {
			lines = append(lines, line+cell)
			line = ""
		} else {
			line += cell + strings.Repeat(" ", width[i%n]-utf8.RuneCountInString(cell)+1)
		}
	}
	return lines
}

// table collects cells for Columns. A row can be added at once or in several parts.
type table struct {
	cells []string
	least []int
}

// column adds a column with a title and a minimum width. Call it before adding rows.
func (t *table) column(title string, least int) {
	t.cells, t.least = append(t.cells, title), append(t.least, least)
}

func (t *table) row(cells ...string) { t.cells = append(t.cells, cells...) }

func (t *table) lines() []string { return Columns(t.cells, len(t.least), t.least...) }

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
