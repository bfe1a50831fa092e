package shell

import (
	"cmp"
	"strings"

	"partita/engine/base/lists"
	"partita/engine/base/texts"
)

// headOrTail implements head -n N, head -n -N, tail -n N and tail -n +N.
func headOrTail(f *filter) {
	f.parse("", "n")
	count := f.value("n", "10")
	n, lines := f.number(strings.TrimLeft(count, "+-")), f.lines()
	if f.cut && (n > len(lines) || strings.HasPrefix(count, "-")) {
		f.x.drain(&stream{full: true})
	}
	switch head := f.Args[0] == "head"; {
	case head && strings.HasPrefix(count, "-"):
		lines = lines[:max(0, len(lines)-n)]
	case head:
		lines = lines[:min(n, len(lines))]
	case strings.HasPrefix(count, "+"):
		lines = lines[min(max(0, n-1), len(lines)):]
	default:
		lines = lines[max(0, len(lines)-n):]
	}
	for _, line := range lines {
		f.print(line)
	}
}

// countWords implements wc.
func countWords(f *filter) {
	f.parse("lwc", "")
	text := f.input()
	var cells []string
	for i, n := range [...]int{strings.Count(text, "\n"), len(strings.Fields(text)), len(text)} {
		if f.options == nil || f.has("lwc"[i:i+1]) {
			cells = append(cells, itoa(n))
		}
	}
	for i := 0; len(cells) > 1 && i < len(cells); i++ {
		cells[i] = pad(cells[i], 7)
	}
	f.print(strings.Join(append(cells, f.operands...), " "))
}

// pad aligns ASCII text to the right in a field of the given width.
func pad(text string, width int) string { return strings.Repeat(" ", max(0, width-len(text))) + text }

// sortKey is one -k of sort.
type sortKey struct {
	from, to          int // field numbers from 1; to is 0 for the rest of the line
	numeric, reversed bool
}

func (f *filter) parseSortKeys() (keys []sortKey) {
	for _, text := range f.all("k") {
		flags := ""
		if !strings.ContainsAny(text, "nr") { // a key without flags inherits the global ones
			for _, o := range f.options {
				flags += o.name
			}
		}
		from, to, _ := strings.Cut(texts.Replace(text, "n", "", "r", ""), ",")
		keys = append(keys, sortKey{f.number(from), f.number(cmp.Or(to, "0")), strings.Contains(text+flags, "n"), strings.Contains(text+flags, "r")})
	}
	if keys == nil {
		return []sortKey{{1, 0, f.has("n"), f.has("r")}}
	}
	return keys
}

// of returns the key's part of a line. Without a separator, each field includes the blanks before it, as in POSIX.
func (k *sortKey) of(line, separator string) string {
	start, at := 0, 0
	for field := 1; ; field++ {
		if field == k.from {
			start = at
		}
		end := len(line) - len(strings.TrimLeft(line[at:], " \t"))
		next := strings.IndexAny(line[end:], " \t")
		if separator != "" {
			end, next = at, strings.Index(line[at:], separator)
		}
		switch {
		case next < 0 && field < k.from:
			return ""
		case next < 0:
			return line[start:]
		case field == k.to:
			return line[start : end+next]
		}
		at = end + next + len(separator)
	}
}

// sortLines implements sort.
func sortLines(f *filter) {
	f.parse("nru", "kt")
	keys, separator, lines := f.parseSortKeys(), f.value("t", ""), f.lines()
	compareKeys := func(a, b string) (order int) {
		for i := 0; i < len(keys) && order == 0 && f.x.spend(len(a)+len(b)+1); i++ {
			k := &keys[i]
			if x, y := k.of(a, separator), k.of(b, separator); k.numeric {
				order = cmp.Compare(toNumber(x), toNumber(y))
			} else {
				order = strings.Compare(x, y)
			}
			if k.reversed {
				order = -order
			}
		}
		return order
	}
	unique, reversed, order := f.has("u"), f.has("r"), make([]int, len(lines))
	for i := range order {
		order[i] = i
	}
	lists.SortBy(len(order), func(i, j int) bool {
		a, b := lines[order[i]], lines[order[j]]
		if by := compareKeys(a, b); by != 0 {
			return by < 0
		} else if unique || a == b { // sort -u keeps the first line of each key
			return order[i] < order[j]
		}
		return a < b != reversed
	}, func(i, j int) { order[i], order[j] = order[j], order[i] })
	for i, at := range order {
		if i == 0 || !unique || compareKeys(lines[order[i-1]], lines[at]) != 0 {
			f.print(lines[at])
		}
	}
}

func uniq(f *filter) {
	f.parse("cdu", "")
	counts, repeated, single := f.has("c"), f.has("d"), f.has("u")
	for lines := f.lines(); len(lines) > 0; {
		n := 1
		for n < len(lines) && lines[n] == lines[0] {
			n++
		}
		if shown := (n > 1 || !repeated) && (n == 1 || !single); shown && counts {
			f.print(pad(itoa(n), 7) + " " + lines[0])
		} else if shown {
			f.print(lines[0])
		}
		lines = lines[n:]
	}
}
