// Package regex compiles regular expressions from untrusted input. It is package regexp with limits on an
// expression's size, and with an estimate of the cost of a match.
//
// Package regexp adds about 100 kB to a WebAssembly program. So the cluster and the clients do not import this
// package. The program that builds them passes Matcher in.
package regex

import (
	"regexp"
	"regexp/syntax"
)

// Regex is a compiled regular expression in the syntax of RE2, which Kafka also uses. Flags such as (?i), named
// groups, Unicode classes such as \pL, and \b are not supported.
type Regex struct {
	source string
	re     *regexp.Regexp
	inside *regexp.Regexp // like re, but ^ matches nowhere; nil until Find needs it
	size   int            // about the number of instructions
}

// maxText limits an expression's length in bytes. maxSize limits its instructions, because repeats multiply them.
const (
	maxText = 16 << 10
	maxSize = 2000
)

// Compile compiles a regular expression. It returns nil if the expression is invalid, unsupported or too large.
func Compile(expression string) *Regex {
	if len(expression) > maxText || !isSupported(expression) {
		return nil
	}
	tree, err := syntax.Parse(expression, syntax.Perl)
	if err != nil || sizeOf(tree) >= maxSize {
		return nil
	}
	re, err := regexp.Compile(expression)
	if err != nil {
		return nil
	}
	re.Longest()
	return &Regex{source: expression, re: re, size: sizeOf(tree) + 1}
}

// Matcher returns the method Match of a compiled expression, or nil if Compile refuses the expression.
func Matcher(expression string) func(name string) bool {
	if r := Compile(expression); r != nil {
		return r.Match
	}
	return nil
}

// isSupported rejects Unicode classes and flags, because a few bytes of them make the parser build tables of
// thousands of characters. It rejects \b and \B, because Find cannot look at the text before its start.
func isSupported(s string) bool {
	for i := 0; i+1 < len(s); i++ {
		switch next := s[i+1]; {
		case s[i] == '\\' && (next == 'p' || next == 'P' || next == 'b' || next == 'B' || next == 'Q'):
			return false
		case s[i] == '\\':
			i++
		case s[i] == '(' && next == '?' && (i+2 == len(s) || s[i+2] != ':'):
			return false
		}
	}
	return true
}

// sizeOf estimates the instructions of a parsed expression. The result is at most maxSize.
func sizeOf(tree *syntax.Regexp) int {
	size := 1
	switch tree.Op {
	case syntax.OpLiteral:
		size = len(tree.Rune)
	case syntax.OpCharClass:
		size += len(tree.Rune) / 64
	}
	for _, sub := range tree.Sub {
		size += sizeOf(sub)
	}
	if tree.Op == syntax.OpRepeat {
		size = 1 + (size-1)*max(1, tree.Min, tree.Max)
	}
	return min(size, maxSize)
}

// Work returns an upper bound on the steps needed to match a text. A step takes about ten nanoseconds. The work of
// a nil Regex is 0.
func (r *Regex) Work(text string) int {
	if r == nil {
		return 0
	}
	return r.size * (len(text) + 1)
}

// Match reports whether the expression matches all of the text. A nil Regex matches nothing.
func (r *Regex) Match(text string) bool {
	if r == nil {
		return false
	}
	start, end := r.Find(text, 0)
	return start == 0 && end == len(text)
}

// Find returns the byte range of the leftmost longest match that begins at or after the index from, as POSIX
// defines it. start is -1 without a match. Calls with from > 0 are not safe for concurrent use.
func (r *Regex) Find(text string, from int) (start, end int) {
	re := r.re
	if from > 0 {
		re = r.withoutStart()
	}
	if at := re.FindStringIndex(text[from:]); at != nil {
		return from + at[0], from + at[1]
	}
	return -1, -1
}

// withoutStart returns the expression for a search that begins inside a text, where ^ must not match.
func (r *Regex) withoutStart() *regexp.Regexp {
	if r.inside != nil {
		return r.inside
	}
	r.inside = r.re
	if tree, err := syntax.Parse(r.source, syntax.Perl); err == nil && removeStart(tree) {
		if re, err := regexp.Compile(tree.String()); err == nil {
			re.Longest()
			r.inside = re
		}
	}
	return r.inside
}

// removeStart makes each ^ of an expression match nowhere, and reports whether it found one.
func removeStart(tree *syntax.Regexp) (found bool) {
	if found = tree.Op == syntax.OpBeginText; found {
		tree.Op = syntax.OpNoMatch
	}
	for _, sub := range tree.Sub {
		found = removeStart(sub) || found
	}
	return found
}
