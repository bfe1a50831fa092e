// Package pattern matches topic names against regular expressions, for subscriptions by pattern (KIP-848). It
// replaces package regexp, which would double the download size of the page.
package pattern

import (
	"unicode/utf8"
)

// Pattern is a regular expression compiled to NFA instructions. Matching tracks all states at once, so its cost is
// linear in the length of the name.
//
// Pattern supports the syntax that is common in subscriptions: characters, dot, classes, groups, |, the repeats *
// + ? and {n,m}, anchors, and escapes such as \d \w \s \. Kafka uses RE2/J, whose other features are rejected
// here.
type Pattern struct{ code []step }

// step is one instruction. A character class is stored as a bitmap of its ASCII characters (ascii) and as lo, hi
// pairs for all other characters (set).
type step struct {
	op    stepOp
	neg   bool
	a, b  int // jump targets of a stepSplit
	ascii [2]uint64
	set   []rune
}

type stepOp uint8

const (
	stepSet   stepOp = iota // consume one character of the set
	stepSplit               // continue at both a and b
	stepStart               // match only at the start of the name
	stepEnd                 // match only at the end of the name
	stepDone
)

// These limits bound the cost of a pattern, which is untrusted input. maxText limits the length in bytes, and so
// also the recursion depth of nested parentheses. maxPattern limits the number of instructions, because nested
// repeats multiply that number. maxOthers limits the number of non-ASCII ranges in a class.
const (
	maxText    = 16 << 10
	maxPattern = 2000
	maxOthers  = 32
)

// maxRepeats limits a repeat count, and the product of nested repeat counts, as in RE2.
const maxRepeats = 1000

// Match reports whether the regular expression s matches the whole name. ok is false if s is invalid or
// unsupported.
func Match(s, name string) (fits, ok bool) {
	p := Compile(s)
	return p.Match(name), p != nil
}

// Compile compiles a regular expression. It returns nil if the expression is invalid or unsupported.
func Compile(s string) *Pattern {
	if len(s) > maxText {
		return nil
	}
	c := &compiler{rest: []rune(s), bad: !utf8.ValidString(s)}
	c.alternatives()
	if c.bad || len(c.rest) > 0 {
		return nil
	}
	c.emit(step{op: stepDone})
	return &Pattern{c.code}
}

type compiler struct {
	rest []rune
	code []step
	bad  bool
	deep int // product of the nested repeat counts in the last compiled piece
	work int // instructions that were written so far, including those that a repeat has copied or dropped
}

// maxCompileWork limits compiler.work. Nested repeats such as ((x){1}){1} copy a program without making it longer.
const maxCompileWork = 10 * maxPattern

//go:noinline
func (c *compiler) emit(s step) {
	if c.work++; len(c.code) >= maxPattern || c.work > maxCompileWork {
		c.bad = true
		return
	}
	c.code = append(c.code, s)
}

//go:noinline
func (c *compiler) peek() rune {
	if len(c.rest) == 0 || c.bad {
		return -1
	}
	return c.rest[0]
}

//go:noinline
func (c *compiler) accept(r rune) bool {
	if c.peek() == r {
		c.rest = c.rest[1:]
		return true
	}
	return false
}

//go:noinline
func (c *compiler) next() rune {
	r := c.peek()
	if r < 0 {
		c.bad = true
		return 0
	}
	c.rest = c.rest[1:]
	return r
}

// chars emits a character class. set holds the class's ranges as lo, hi pairs.
func (c *compiler) chars(neg bool, set ...rune) {
	s := step{op: stepSet, neg: neg}
	for i := 0; i < len(set); i += 2 {
		for r := set[i]; r <= set[i+1] && r < utf8.RuneSelf; r++ {
			s.ascii[r/64] |= 1 << (r % 64)
		}
		if set[i+1] >= utf8.RuneSelf {
			s.set = append(s.set, set[i], set[i+1])
		}
	}
	c.bad = c.bad || len(s.set) > 2*maxOthers
	c.emit(s)
}

// insert inserts an instruction at the given index, and adjusts the jump targets of the instructions that move.
func (c *compiler) insert(at int, s step) {
	c.emit(step{})
	if c.bad {
		return
	}
	c.work += copy(c.code[at+1:], c.code[at:]) / 64 // moving an instruction is much cheaper than writing it
	for i := at + 1; i < len(c.code); i++ {
		c.code[i].shift(at, 1)
	}
	c.code[at] = s
}

// shift moves each jump target that is >= from. The parameter "by" is the distance.
func (s *step) shift(from, by int) {
	if s.op == stepSplit {
		if s.a >= from {
			s.a += by
		}
		if s.b >= from {
			s.b += by
		}
	}
}

// alternatives compiles one or more sequences separated by |.
func (c *compiler) alternatives() {
	at := len(c.code)
	c.sequence()
	deepest := c.deep
	for c.accept('|') {
		c.insert(at, step{op: stepSplit})
		jump := len(c.code)
		c.emit(step{op: stepSplit})
		other := len(c.code)
		c.sequence()
		deepest = max(deepest, c.deep)
		if c.bad {
			return
		}
		c.code[at].a, c.code[at].b = at+1, other
		c.code[jump].a, c.code[jump].b = len(c.code), len(c.code)
	}
	c.deep = deepest
}

func (c *compiler) sequence() {
	deepest := 1
	for r := c.peek(); r >= 0 && r != '|' && r != ')'; r = c.peek() {
		at := len(c.code)
		c.deep = 1
		c.atom()
		c.repeats(at)
		deepest = max(deepest, c.deep)
	}
	c.deep = deepest
}

func (c *compiler) atom() {
	switch r := c.next(); r {
	case '(':
		if c.accept('?') && !c.accept(':') { // lookaround, flags and named groups are not supported
			c.bad = true
		}
		c.alternatives()
		c.bad = c.bad || !c.accept(')')
	case '[':
		c.class()
	case '.':
		c.chars(true, '\n', '\n')
	case '^':
		c.emit(step{op: stepStart})
	case '$':
		c.emit(step{op: stepEnd})
	case '\\':
		c.escape()
	case '*', '+', '?', '{': // a repeat operator with nothing to repeat
		c.bad = true
	default:
		c.chars(false, r, r)
	}
}

// escape compiles an escape sequence, after its backslash.
func (c *compiler) escape() {
	set, neg, bad := escaped(c.next(), c.bad)
	c.bad = bad
	c.chars(neg, set...)
}

// escaped returns the character ranges for a backslash followed by the rune r. The result wrong is true if the
// escape is unsupported, or if the parameter bad is true.
func escaped(r rune, bad bool) (set []rune, neg, wrong bool) {
	switch r {
	case 'd', 'D':
		set = []rune{'0', '9'}
	case 'w', 'W':
		set = []rune{'0', '9', 'A', 'Z', '_', '_', 'a', 'z'}
	case 's', 'S':
		set = []rune{'\t', '\n', '\f', '\r', ' ', ' '}
	default:
		letter := r >= '0' && r <= '9' || r >= 'a' && r <= 'z' || r >= 'A' && r <= 'Z'
		return []rune{r, r}, false, bad || letter || r >= utf8.RuneSelf
	}
	return set, r < 'a', bad
}

// class compiles a character class, after its opening bracket.
func (c *compiler) class() {
	neg, all := c.accept('^'), []rune(nil)
	for first := true; first || c.peek() != ']'; first = false {
		lo := c.next()
		if c.bad {
			return
		}
		if lo == '[' && c.peek() == ':' { // POSIX classes such as [:alpha:] are not supported
			c.bad = true
			return
		}
		if lo == '\\' {
			set, neg, bad := escaped(c.next(), c.bad)
			if c.bad = bad || neg; len(set) > 2 || set[0] != set[1] {
				all = append(all, set...)
				continue
			}
			lo = set[0]
		}
		hi := lo
		if len(c.rest) > 1 && c.rest[0] == '-' && c.rest[1] != ']' {
			c.next()
			if hi = c.next(); hi == '\\' {
				set, _, bad := escaped(c.next(), c.bad)
				c.bad, hi = bad || len(set) > 2 || set[0] != set[1], set[0]
			}
			c.bad = c.bad || hi < lo
		}
		all = append(all, lo, hi)
	}
	c.next()
	c.chars(neg, all...)
}

// repeats compiles the repeat operator, if any. The operator applies to the instructions in c.code[at:]. It
// ignores the ? of a lazy repeat, because laziness does not change whether a name matches.
func (c *compiler) repeats(at int) {
	least, most := 1, 1
	switch {
	case c.accept('*'):
		least, most = 0, -1
	case c.accept('+'):
		least, most = 1, -1
	case c.accept('?'):
		least, most = 0, 1
	case c.accept('{'):
		if least = c.number(); c.accept('}') {
			most = least
		} else if c.bad = c.bad || !c.accept(','); c.accept('}') {
			most = -1
		} else {
			most = c.number()
			c.bad = c.bad || !c.accept('}') || most < least
		}
		c.deep *= max(1, least, most)
		c.bad = c.bad || c.deep > maxRepeats
	default:
		return
	}
	c.accept('?')
	if r := c.peek(); r == '*' || r == '+' || r == '?' || r == '{' {
		c.bad = true
	}
	c.multiply(at, least, most)
}

func (c *compiler) number() int {
	n, digits := 0, 0
	for r := c.peek(); r >= '0' && r <= '9'; r = c.peek() {
		n = min(n*10+int(c.next()-'0'), maxRepeats+1)
		digits++
	}
	c.bad = c.bad || digits == 0 || n > maxRepeats
	return n
}

// multiply repeats the instructions in c.code[at:]. The parameters least and most are the minimum and maximum
// count. A maximum of -1 means no limit.
func (c *compiler) multiply(at, least, most int) {
	if c.bad {
		return
	}
	piece := append([]step(nil), c.code[at:]...)
	c.code = c.code[:at]
	again := func() {
		by := len(c.code) - at
		for _, s := range piece {
			s.shift(0, by)
			c.emit(s)
		}
	}
	for i := 0; i < least && !c.bad; i++ {
		again()
	}
	if most < 0 {
		split := len(c.code)
		c.emit(step{op: stepSplit, a: split + 1})
		again()
		c.emit(step{op: stepSplit, a: split, b: split})
		if !c.bad {
			c.code[split].b = len(c.code)
		}
	}
	for i := least; i < most && !c.bad; i++ {
		split := len(c.code)
		c.emit(step{op: stepSplit, a: split + 1})
		again()
		if !c.bad {
			c.code[split].b = len(c.code)
		}
	}
}

// Work returns an upper bound on the steps needed to match name. A step takes a few nanoseconds.
func (p *Pattern) Work(name string) int {
	if p == nil {
		return 0
	}
	return len(p.code) * (len(name) + 1)
}

// Match reports whether the pattern matches all of s. A nil pattern matches nothing.
func (p *Pattern) Match(s string) bool {
	if p == nil {
		return false
	}
	runes := []rune(s)
	now, next := make([]bool, len(p.code)), make([]bool, len(p.code))
	p.enter(now, 0, 0, len(runes))
	for i, r := range runes {
		for pc := range now {
			if now[pc] && p.code[pc].matchesRune(r) {
				p.enter(next, pc+1, i+1, len(runes))
			}
		}
		now, next = next, now
		clear(next)
	}
	return now[len(now)-1]
}

// enter marks instruction pc as active, and also every instruction that is reachable from pc without consuming a
// character.
func (p *Pattern) enter(at []bool, pc, pos, end int) {
	if at[pc] {
		return
	}
	at[pc] = true
	switch s := &p.code[pc]; {
	case s.op == stepSplit:
		p.enter(at, s.a, pos, end)
		p.enter(at, s.b, pos, end)
	case s.op == stepStart && pos == 0, s.op == stepEnd && pos == end:
		p.enter(at, pc+1, pos, end)
	}
}

func (s *step) matchesRune(r rune) bool {
	if s.op != stepSet {
		return false
	}
	if r < utf8.RuneSelf {
		return s.ascii[r/64]>>(r%64)&1 == 1 != s.neg
	}
	for i := 0; i < len(s.set); i += 2 {
		if s.set[i] <= r && r <= s.set[i+1] {
			return !s.neg
		}
	}
	return s.neg
}
