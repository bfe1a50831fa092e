package shell

import (
	"strings"
	"unicode/utf8"

	"partita/engine/base/regex"
	"partita/engine/base/texts"
)

// expression is a POSIX regular expression, or a plain text.
type expression struct {
	x       *execution
	pattern *regex.Regex // nil for a plain text, which is much cheaper to find
	plain   string
	folds   bool // case is ignored
}

// compile compiles an expression of the syntax 'G' (basic), 'E' (extended) or 'F' (plain text).
func (f *filter) compile(text string, syntax byte, folds bool) *expression {
	re := &expression{x: f.x, plain: text, folds: folds}
	if folds {
		re.plain = lowerASCII(text)
	}
	if syntax == 'F' || !strings.ContainsAny(text, `\.[*^$+?|({`) {
		return re
	}
	f.x.spend(50 * commandWork)
	if re.pattern = regex.Compile(extendedSyntax(text, syntax == 'G', folds)); re.pattern == nil {
		f.fail(texts.Refusal(texts.Say("{0} is not a supported regular expression.", texts.Excerpt(text))))
	}
	return re
}

// lowerASCII is like strings.ToLower for A to Z only, so that every byte keeps its index.
func lowerASCII(text string) string {
	b := []byte(text)
	for i, c := range b {
		if c >= 'A' && c <= 'Z' {
			b[i] += 'a' - 'A'
		}
	}
	return string(b)
}

// extendedSyntax converts a POSIX expression for package regex. In a basic expression, a backslash makes the
// characters +?|(){} special instead of plain.
func extendedSyntax(text string, basic, lower bool) string {
	text = texts.Replace(text, "[:space:]", `\s`, "[:blank:]", " \t", "[:digit:]", "0-9", "[:alpha:]", "a-zA-Z", "[:alnum:]", "a-zA-Z0-9", "[:upper:]", "A-Z", "[:lower:]", "a-z")
	var out []byte
	for i := 0; i < len(text); i++ {
		c, escaped := text[i], text[i] == '\\' && i+1 < len(text)
		if escaped {
			i++
			c = text[i]
		} else if lower && c >= 'A' && c <= 'Z' {
			c += 'a' - 'A'
		}
		if escaped && c == 't' {
			c, escaped = '\t', false
		}
		if escaped != (basic && strings.IndexByte("+?|(){}", c) >= 0) {
			out = append(out, '\\')
		}
		out = append(out, c)
	}
	return string(out)
}

// find returns the leftmost longest match that begins at or after the byte index from. start is -1 without a match.
func (re *expression) find(line string, from int) (start, end int) {
	if !re.x.spend(lineWork + 2*len(line) + re.pattern.Work(line[from:])) {
		return -1, -1
	}
	if re.folds {
		line = lowerASCII(line)
	}
	if re.pattern != nil {
		return re.pattern.Find(line, from)
	} else if at := strings.Index(line[from:], re.plain); at >= 0 {
		return from + at, from + at + len(re.plain)
	}
	return -1, -1
}

// visitMatches calls visit for each match in a line, until visit returns false. visit also says whether it accepts
// the match. After a rejected match, the search continues within that match.
func (re *expression) visitMatches(line string, visit func(start, end int) (accepted, more bool)) {
	for from, more := 0, true; more && from <= len(line); {
		start, end := re.find(line, from)
		if start < 0 {
			return
		}
		var accepted bool
		if accepted, more = visit(start, end); accepted && end > start {
			from = end
		} else {
			_, size := utf8.DecodeRuneInString(line[start:])
			from = start + max(1, size)
		}
	}
}

// search is a running grep.
type search struct {
	*filter
	expressions             []*expression
	words, wholeLine, parts bool // -w, -x and -o
}

// matchesIn returns the matching parts of a line. Without -o, it returns at most one part.
func (s *search) matchesIn(line string) (parts []string) {
	for _, re := range s.expressions {
		re.visitMatches(line, func(start, end int) (accepted, more bool) {
			inWord := start > 0 && isNameByte(line[start-1]) || end < len(line) && isNameByte(line[end])
			if accepted = !(s.words && inWord) && !(s.wholeLine && end-start < len(line)); accepted {
				parts = append(parts, line[start:end])
			}
			return accepted, !s.wholeLine && (s.parts || !accepted)
		})
	}
	return parts
}

func newSearch(f *filter) *search {
	f.parse("ivcEFPwxonq", "CABme")
	s := &search{filter: f, words: f.has("w"), wholeLine: f.has("x"), parts: f.has("o")}
	texts, syntax := f.all("e"), byte('G')
	if texts == nil {
		texts = []string{f.operand("-i orders")}
	}
	if f.has("E") || f.has("P") || f.Args[0] == "egrep" {
		syntax = 'E'
	} else if f.has("F") || f.Args[0] == "fgrep" {
		syntax = 'F'
	}
	for i := 0; i < len(texts) && f.ok(); i++ {
		s.expressions = append(s.expressions, f.compile(texts[i], syntax, f.has("i")))
	}
	return s
}

func grep(f *filter) {
	s := newSearch(f)
	around := f.value("C", "0")
	before, after, limit := f.number(f.value("B", around)), f.number(f.value("A", around)), f.number(f.value("m", "999999999"))
	inverts, quiet, numbers, groups := f.has("v"), f.has("q") || f.has("c"), f.has("n"), f.has("A") || f.has("B") || f.has("C")
	lines := f.lines()
	count, next, until := 0, 0, 0 // next is the first line that is not printed yet, and until is the end of the context
	show := func(i int, sign string, texts ...string) {
		if groups && next > 0 && i > next && !quiet {
			f.print("--")
		}
		if next = i + 1; !numbers {
			sign = ""
		} else {
			sign = itoa(next) + sign
		}
		for _, text := range texts {
			if !quiet && (text != "" || !s.parts) {
				f.print(sign + text)
			}
		}
	}
	for i, line := range lines {
		parts := s.matchesIn(line)
		if count < limit && (parts != nil) != inverts {
			for j := max(next, i-before); j < i && !s.parts; j++ {
				show(j, "-", lines[j])
			}
			if count, until = count+1, i+1+after; !s.parts {
				parts = []string{line}
			}
			show(i, ":", parts...)
		} else if i < until && !s.parts {
			show(i, "-", line)
		}
	}
	if f.has("c") && !f.has("q") {
		f.print(itoa(count))
	}
	if count == 0 {
		f.fail(errFalse)
	}
}
