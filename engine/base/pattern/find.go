package pattern

import "unicode/utf8"

// threads holds the active instructions of a search, ordered by the index at which their match began.
type threads struct {
	order []int
	began []int // for each instruction, 1 + the index at which its earliest match began; 0 if it is not active
}

// Find returns the byte range of the leftmost longest match in s, as POSIX defines it. The match begins at or after
// the index from. start is -1 if the pattern matches nowhere. The cost is that of Match.
func (p *Pattern) Find(s string, from int) (start, end int) {
	now, next := &threads{began: make([]int, len(p.code))}, &threads{began: make([]int, len(p.code))}
	start, end = -1, -1
	for at := from; ; {
		if start < 0 {
			p.addThread(now, 0, at, at, len(s))
		}
		if began := now.began[len(p.code)-1] - 1; began >= 0 && (start < 0 || began <= start) {
			start, end = began, at
		}
		r, size := utf8.DecodeRuneInString(s[at:])
		if size == 0 || len(now.order) == 0 {
			return start, end
		}
		at += size
		for _, pc := range now.order {
			if p.code[pc].matchesRune(r) {
				p.addThread(next, pc+1, now.began[pc]-1, at, len(s))
			}
			now.began[pc] = 0
		}
		now.order = now.order[:0]
		now, next = next, now
	}
}

// addThread is like enter, but also stores where the match began.
func (p *Pattern) addThread(t *threads, pc, began, pos, end int) {
	if t.began[pc] > 0 {
		return
	}
	t.order, t.began[pc] = append(t.order, pc), began+1
	switch s := &p.code[pc]; {
	case s.op == stepSplit:
		p.addThread(t, s.a, began, pos, end)
		p.addThread(t, s.b, began, pos, end)
	case s.op == stepStart && pos == 0, s.op == stepEnd && pos == end:
		p.addThread(t, pc+1, began, pos, end)
	}
}
