package shell

import (
	"cmp"
	"strconv"
	"strings"

	"partita/engine/base/texts"
)

// word is a word of a command before its expansion.
type word []part

// part is a piece of a word: literal text, a variable, or a command whose output is inserted.
type part struct {
	kind   byte   // 0 for literal text, '$' for a variable, '(' for a command
	text   string // the literal text, or the variable's name
	list   []pipeline
	quoted bool // blanks in the part do not split the word
}

func endsWord(c byte) bool { return strings.IndexByte(" \t\r\n|&;<>()", c) >= 0 }

func isNameByte(c byte) bool { return c == '_' || isDigit(c) || c|0x20 >= 'a' && c|0x20 <= 'z' }

func isDigit(c byte) bool { return c >= '0' && c <= '9' }

// nameLength returns the length of the variable name at the start of text.
func nameLength(text string) (n int) {
	for n < len(text) && isNameByte(text[n]) && !isDigit(text[0]) {
		n++
	}
	return n
}

func isName(text string) bool { return text != "" && nameLength(text) == len(text) }

func (p *parser) name() string {
	from := p.at
	p.at += nameLength(p.text[from:])
	return p.text[from:p.at]
}

// literal consumes one byte, and then all bytes up to the next one from stops.
func (p *parser) literal(stops string, quoted bool) part {
	from := p.at
	for p.at++; p.at < len(p.text) && strings.IndexByte(stops, p.text[p.at]) < 0; {
		p.at++
	}
	return part{text: p.text[from:p.at], quoted: quoted}
}

func (p *parser) word() (w word) {
	for !p.ended() && !endsWord(p.text[p.at]) {
		switch {
		case p.acceptContinuation():
		case p.accept(`\`):
			w, p.at = append(w, part{text: p.text[p.at : p.at+1], quoted: true}), p.at+1
		case p.accept("'"):
			w = append(w, part{text: p.singleQuoted(false), quoted: true})
		case p.accept("$'"):
			w = append(w, part{text: unescape(p.singleQuoted(true)), quoted: true})
		case p.accept(`"`):
			w = p.expandable(append(w, part{quoted: true}), `"`)
		case p.sees("$"), p.sees("`"):
			w = append(w, p.expansion(false))
		case p.err == nil:
			w = append(w, p.literal(" \t\r\n|&;<>()\\'\"$`", false))
		}
	}
	return w
}

// singleQuoted returns the text up to the closing quote. If escapes is true, a backslash protects a quote.
func (p *parser) singleQuoted(escapes bool) string {
	for from := p.at; p.at < len(p.text); p.at++ {
		if p.accept("'") {
			return p.text[from : p.at-1]
		} else if escapes && p.sees(`\`) && p.at+1 < len(p.text) {
			p.at++
		}
	}
	p.failAtEnd("'")
	return ""
}

// expandable appends text in which only $ and \ are special, up to the closing quote. If quote is "", it reads the
// rest of the text.
func (p *parser) expandable(w word, quote string) word {
	for !p.ended() {
		switch {
		case quote != "" && p.accept(quote):
			return w
		case p.accept("\\\n"):
		case p.sees(`\`) && p.at+1 < len(p.text) && strings.IndexByte("$`\\"+quote, p.text[p.at+1]) >= 0:
			w, p.at = append(w, part{text: p.text[p.at+1 : p.at+2], quoted: true}), p.at+2
		case p.sees("$"), p.sees("`"):
			w = append(w, p.expansion(true))
		default:
			w = append(w, p.literal("$`\\\"", true))
		}
	}
	if quote != "" {
		p.failAtEnd(quote)
	}
	return w
}

// expansion parses what begins with a dollar sign or a backquote.
func (p *parser) expansion(quoted bool) part {
	switch from := p.at; {
	case p.sees("`"):
		p.failSyntax("`")
	case p.sees("$(("):
		p.failSyntax("$((")
	case p.accept("$("):
		return part{kind: '(', list: p.list(")"), quoted: quoted}
	case p.accept("${"):
		if name := p.name(); name != "" && p.accept("}") {
			return part{kind: '$', text: name, quoted: quoted}
		}
		p.failSyntax(p.text[from:p.at] + "…")
	case p.accept("$"):
		if name := p.name(); name != "" {
			return part{kind: '$', text: name, quoted: quoted}
		} else if !p.ended() && strings.IndexByte("0123456789?$!#@*", p.text[p.at]) >= 0 {
			p.failSyntax(p.text[from : p.at+1])
		}
	}
	return part{text: "$", quoted: quoted}
}

// unescape replaces the backslash escapes of $'…' and echo -e.
func unescape(text string) string {
	var out []byte
	for i := 0; i < len(text); i++ {
		c := text[i]
		if c == '\\' && i+1 < len(text) {
			if at := strings.IndexByte(`ntr\'"`, text[i+1]); at >= 0 {
				c, i = "\n\t\r\\'\""[at], i+1
			} else if code, ok := texts.DecodeHex(text[i+2 : min(i+4, len(text))]); text[i+1] == 'x' && ok && len(code) == 1 {
				c, i = code[0], i+3
			}
		}
		out = append(out, c)
	}
	return string(out)
}

// expand returns the arguments that words stand for. Unquoted variables and commands are split at blanks.
func (x *execution) expand(words []word, c *Command) []string {
	args := arguments{x: x}
	for _, w := range words {
		if first, last, ok := w.numberRange(); ok {
			sequence(first, int64(cmp.Or(cmp.Compare(last, first), 1)), last, args.add)
			continue
		}
		var arg []byte
		open := false
		for _, p := range w {
			text := x.partText(&p, c)
			if p.kind == 0 || p.quoted {
				arg, open = append(arg, text...), true
				continue
			}
			for i := 0; i < len(text) && x.abort == nil; i++ {
				if strings.IndexByte(" \t\n", text[i]) < 0 {
					arg, open = append(arg, text[i]), true
				} else if open {
					args.add(string(arg))
					arg, open = arg[:0], false
				}
			}
		}
		if open {
			args.add(string(arg))
		}
	}
	return args.list
}

// literal returns the texts of a word's parts, and reports whether the word has no variable and no command.
func (w word) literal() (text string, ok bool) {
	var all []byte
	ok = true
	for _, p := range w {
		all, ok = append(all, p.text...), ok && p.kind == 0
	}
	return string(all), ok
}

// numberRange returns the bounds of a word such as {1..5}. It returns false for any other word.
func (w word) numberRange() (first, last int64, ok bool) {
	if len(w) != 1 || w[0].kind != 0 || w[0].quoted || !strings.HasPrefix(w[0].text, "{") || !strings.HasSuffix(w[0].text, "}") {
		return 0, 0, false
	}
	from, to, _ := strings.Cut(w[0].text[1:len(w[0].text)-1], "..")
	first, err1 := strconv.ParseInt(from, 10, 32)
	last, err2 := strconv.ParseInt(to, 10, 32)
	return first, last, err1 == nil && err2 == nil
}

// sequence calls visit with each number from first to last, until visit returns false.
func sequence(first, step, last int64, visit func(number string) bool) {
	for n := first; (step > 0 && n <= last || step < 0 && n >= last) && visit(strconv.FormatInt(n, 10)); {
		n += step
	}
}

// text expands a word without splitting it.
func (x *execution) text(w word, c *Command) string {
	var text []byte
	for _, p := range w {
		text = append(text, x.partText(&p, c)...)
	}
	return string(text)
}

func (x *execution) partText(p *part, c *Command) (text string) {
	switch text = p.text; p.kind {
	case '(':
		out := x.newPipe()
		if err := x.runList(p.list, &Command{out: out, err: c.err}); err != nil && err != errFalse {
			x.stop(phrase(err))
		}
		text = strings.TrimRight(x.drain(out), "\n")
	case '$':
		var ok bool
		x.spend(len(x.variables)) // the search for the name
		if text, ok = lookUp(x.variables, p.text); !ok && p.text == "KAFKA_HOME" {
			text = "/opt/kafka" // manuals begin commands with this folder
		} else if !ok {
			x.stop(texts.Say("The variable {0} is not set. Set it first, as in: {1}", texts.Excerpt(p.text), texts.Excerpt(p.text)+"=localhost:9092"))
		}
	}
	if !x.spend(partWork + byteWork*len(text)) {
		return ""
	}
	return text
}
