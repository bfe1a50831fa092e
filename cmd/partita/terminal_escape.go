package main

import (
	"fmt"
	"io"
	"unicode/utf8"

	"partita/engine/base/texts"
)

// Group names, client ids and records can come from any client of a cluster. Such text can contain escape
// sequences, which make a terminal rewrite the screen or set the clipboard. So all output of the program passes
// through an escaper.

// withEscaping returns a copy of p whose output is safe for a terminal.
func (p program) withEscaping() *program {
	p.out, p.errors = escaper{p.out}, escaper{p.errors}
	return &p
}

// escaper replaces control characters, except tabs and newlines, with escapes such as \u001b, which are also valid
// in JSON. It does the same with characters that change the direction of text. A byte that is not valid UTF-8
// becomes an escape such as \x9b, so each Write must contain whole characters.
type escaper struct{ to io.Writer }

// Write writes the escaped text. After an error it reports that no byte was written.
func (e escaper) Write(text []byte) (int, error) {
	safe := make([]byte, 0, len(text))
	for rest := text; len(rest) > 0; {
		c, size := utf8.DecodeRune(rest)
		switch {
		case c == utf8.RuneError && size == 1:
			safe = fmt.Appendf(safe, `\x%02x`, rest[0])
		case texts.IsInvisible(c) && c != '\t' && c != '\n':
			safe = fmt.Appendf(safe, `\u%04x`, c)
		default:
			safe = append(safe, rest[:size]...)
		}
		rest = rest[size:]
	}
	if _, err := e.to.Write(safe); err != nil {
		return 0, err
	}
	return len(text), nil
}
